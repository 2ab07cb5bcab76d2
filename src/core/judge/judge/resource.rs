//! Judges reads and writes at the protected resource: finds stale attempts and harm.
//!
//! `accept` asks two separate questions about a write. It is stale if another client has a newer,
//! conflicting grant. It does harm if the `History` of accepted operations says so. A stale write
//! can be harmless, and a write can do harm without being stale.

use super::{Heard, Judge, Overtaker};
use crate::judge::corruption::Effect;
use crate::judge::ids::{Access, Cells, Section, Targets};
use crate::judge::read_sets::Basis;
use crate::judge::table_state::Applied;
use crate::judge::terms::{Operation, Rejection, Unmet, Write};
use crate::judge::testimony::Testimony;
use crate::judge::unconfirmed::Place;
use crate::judge::verdict::Finding;
use crate::judge::work::Subject;
use crate::sim::{EventId, Micros, MsgId, Outcome};

impl Judge {
    /// Processes a report about a read or a write, from a client or from the resource.
    pub(super) fn at_resource(&mut self, heard: Heard, note: &Testimony) {
        let Heard { id, at, msg, .. } = heard;
        if let Testimony::Told(section, Outcome::Timeout | Outcome::Closed, _) = note {
            self.progress.unanswered(section.client, at);
        }
        if let Testimony::Told(section, outcome, _) = *note
            && outcome != Outcome::Ok
        {
            self.note_failed_attempt(section);
        }
        if let Testimony::Told(section, _, Some((cell, value))) = *note {
            self.memory.set_basis(section, cell, Basis { read: id, version: None, value });
        }
        if let Testimony::Read(op) | Testimony::Write(op, _) = note
            && op.grant.is_none()
        {
            self.goes_ahead(at, op.section.client, op.lock);
        }
        match note {
            Testimony::Read(op) => {
                self.acts(op);
                self.track_round(op.section, Access::Read(op.cell));
            }
            Testimony::Claim(op) => self.acts(op),
            Testimony::Mark(op) => self.arrives(id, at, op),
            Testimony::Forward(_, write) => self.passed_on(write.map(|w| w.1), msg),
            Testimony::Void(_, _, msg) => self.forgotten(id, *msg),
            Testimony::Write(op, write) => self.write(op, write, msg),
            Testimony::Serve(op, version, value) => {
                if !self.has_declared_end(op) {
                    self.arrives(id, at, op);
                }
                self.serves.insert(id, (*op, *version, *value));
            }
            Testimony::Learn(served) => {
                self.progress.last_reads.insert(heard.node, at);
                self.learn(id, *served);
            }
            Testimony::Accept(op, write, version, msg) => {
                self.accept(heard, op, (write, *version), *msg)
            }
            Testimony::Reject(op, write, why) => self.reject(id, at, op, write.as_ref(), *why),
            Testimony::Told(section, Outcome::Rejected, _) => self.memory.refused(*section, false),
            Testimony::Told(section, outcome, _) if outcome.unknown() => {
                self.tasks.of(*section).has_failed = true;
            }
            // A token sent by hand writes nothing, and neither does an inquiry. A passed check is
            // judged when its write is applied.
            _ => {}
        }
    }

    /// Judges a write that the resource has applied.
    pub(super) fn accept(
        &mut self,
        Heard { id, at, node, .. }: Heard,
        op: &Operation,
        (write, version): (&Write, u32),
        msg: MsgId,
    ) {
        self.arrives(id, at, op);
        let stale = self.grants.is_stale(op);
        let intrudes = stale || self.grants.intrudes(op);
        self.intruders.extend(intrudes.then_some(id));
        if stale {
            self.out.verdict.stale_accepted += 1;
            self.out.findings.push(Finding::StaleAccepted { event: id });
        }
        let attempt = self.attempts.remove(&msg);
        if attempt.is_some() {
            self.sections.landed(op.section);
        }
        let basis = attempt.and_then(|attempt| attempt.1);
        let outdated = basis.and_then(|basis| self.outdated_basis(op, write, basis));
        self.bases.extend(basis.map(|basis| (id, basis.read)));
        let ordinal = op.grant.and_then(|g| self.grants.get(g)).filter(|g| !g.is_declared);
        let ordinal = ordinal.map_or(0, |g| g.ordinal);
        let effect = Effect::Write { number: write.number, ordinal, value: write.value };
        let confirmed = outdated.and(basis).and_then(|basis| self.confirmed(op, write, basis));
        let missed = self.missed_by_older_read(op, write);
        let relied = self.rely(id, op, write, confirmed);
        let ruling = self.history.add(op.section, op.cell, effect, id);
        let cycle = ruling.cycle.or(relied);
        let outdated = outdated.filter(|_| confirmed.is_none() || cycle.is_some()).or(missed);
        self.memory.wrote(op, version);
        if let Some(lost) = ruling.lost.or(outdated).or_else(|| self.overtaken(op)) {
            self.lost_update(id, lost);
        }
        if let Some(cycle) = cycle {
            self.corruption(id, intrudes, cycle);
        }
        let (place, adds) = ((Place::Cell(op.cell), Subject::None), self.is_update(op, write));
        self.check_retry(id, op.section, place, write.retry, adds && outdated.is_none());
        if let Some(cell) = self.data.cells.get_mut(usize::from(op.cell.0)) {
            let old = std::mem::replace(cell, write.value);
            let state = self.sections.state(op.section);
            state.written.join(Cells::one(op.cell));
            if old != write.value {
                state.changed.join(Cells::one(op.cell));
            }
            if self.setup.hears.is_some() {
                self.journal.push((node, op.section, Applied::Cell(op.cell, old)));
            }
        }
        let is_copy = self.applied(at, op.section, write.number);
        self.perform(id, op.section, is_copy);
        self.handles_message(id, op.section, (op.cell, write.value));
        self.settle(id, op.section);
    }

    /// Judges a rejection: it either stopped a stale write, or may have hit the rightful holder.
    pub(super) fn reject(
        &mut self,
        id: EventId,
        at: Micros,
        op: &Operation,
        write: Option<&(Write, MsgId)>,
        why: Rejection,
    ) {
        let msg = write.map(|w| w.1);
        let met = match why {
            Rejection::Version | Rejection::Unmet(Unmet::Version | Unmet::Fresh) => {
                Cells::one(op.cell)
            }
            Rejection::Unmet(Unmet::Cells) => write.map_or(Cells::default(), |w| w.0.tests),
            _ => Cells::default(),
        };
        if let Some((write, _)) = write.filter(|write| write.0.retries_rejection) {
            self.sections.state(op.section).awaits_retry = true;
            self.behind.remove(&(op.section, write.number));
        }
        let is_declined = matches!(why, Rejection::Unmet(Unmet::Cells | Unmet::Fresh));
        if write.is_some_and(|write| !is_declined || self.is_update(op, &write.0)) {
            self.progress.rejected(op.section.client, at, is_declined);
        }
        if is_declined {
            self.declined(op.section);
            let is_earlier = |(other, _): &(Operation, _)| {
                other.section.client == op.section.client && other.section < op.section
            };
            if self.attempts.values().any(is_earlier) {
                self.overtakers.push(Overtaker {
                    section: op.section,
                    cell: op.cell,
                    tests: met,
                    event: id,
                });
            }
        } else if !self.tasks.of(op.section).is_past(op.section) {
            let task = self.tasks.of(op.section);
            (task.has_failed, task.unmade) = (true, msg.and(Some(id)).or(task.unmade));
        }
        let met = met.iter().map(|cell| (cell, self.history.version(cell))).collect();
        self.memory.refuse(op.section, met);
        self.arrives(id, at, op);
        let stale = self.grants.is_stale(op);
        if stale && msg.is_some() {
            self.out.verdict.stale_rejected += 1;
            self.out.findings.push(Finding::StaleRejected { event: id });
        }
        let own = op.grant.and_then(|g| self.grants.get(g));
        // A failed write condition is a rejection that the writer asked for. So is the end of
        // its work with its session.
        let wanted = matches!(why, Rejection::Unmet(_) | Rejection::NoSession);
        if !stale && !wanted && own.is_some_and(|g| g.truth_end.is_none() && !g.is_declared) {
            self.out.verdict.legit_rejected += 1;
            self.out.findings.push(Finding::LegitRejected { event: id });
        }
        if msg.is_some_and(|m| self.attempts.remove(&m).is_some()) {
            self.sections.landed(op.section);
        }
        self.settle(id, op.section);
    }

    /// Notes that a client acts as the holder. A loss that it has not noticed yet counts as
    /// unreported.
    pub(super) fn acts(&mut self, op: &Operation) {
        if let Some(state) = op.grant.and_then(|g| self.grants.get_mut(g)) {
            self.out.verdict.loss_unreported += u64::from(std::mem::take(&mut state.unnoticed));
        }
    }

    /// Begins a section's next round if it repeats an opening access. A write in flight keeps its
    /// round open.
    fn track_round(&mut self, section: Section, access: Access) {
        if !self.setup.openers.contains(&(section.client, section.task, access)) {
            return;
        }
        let state = self.sections.state(section);
        if state.in_flight == 0 && state.openers.contains(&access) {
            state.openers.clear();
            state.first_looks = Default::default();
            state.round += 1;
            // The next round's write can share the number of a failed one, but not its inputs.
            for (number, _) in state.writes.iter().filter(|write| !write.1.is_applied) {
                self.behind.remove(&(section, *number));
            }
            self.looks.remove(&section);
            self.history.end_round(section);
            self.memory.end_round(section);
        }
        state.openers.push(access);
    }

    pub(super) fn write(&mut self, op: &Operation, write: &Write, msg: Option<MsgId>) {
        self.acts(op);
        let is_retry = self.sections.state(op.section).writes.contains_key(&write.number);
        if !is_retry {
            self.track_round(op.section, Access::Write(op.cell));
        }
        self.sections.state(op.section).awaits_retry = false;
        if is_retry && write.retries_rejection {
            self.tasks.of(op.section).failed_attempt = None;
        }
        self.sent(op.section, write.number, [Targets::CELLS, write.to_come()]);
        let behind = self.memory.behind(op, write);
        self.behind.entry((op.section, write.number)).or_insert(behind);
        if let Some(msg) = msg {
            self.attempts.insert(msg, (*op, self.memory.basis(op)));
        }
        self.sections.state(op.section).cells.join(Cells::one(op.cell));
        self.resume_job(op.section);
        self.tasks.of(op.section).unconfirmed.send(op.section, Place::Cell(op.cell));
    }

    /// Tracks a forwarded write under its new message id.
    pub(super) fn passed_on(&mut self, came: Option<MsgId>, goes: Option<MsgId>) {
        let op = came.and_then(|msg| self.attempts.remove(&msg));
        if let (Some(op), Some(goes)) = (op, goes) {
            self.attempts.insert(goes, op);
        }
    }

    /// Whether the operation's client declares its lock, and no longer acts as the holder.
    fn has_declared_end(&self, op: &Operation) -> bool {
        let client = op.section.client;
        self.setup.declarers.contains(&client) && !self.beliefs.contains_key(&(op.lock, client))
    }

    /// Checks whether an operation reaches the resource after its holder's promise ended.
    pub(super) fn arrives(&mut self, id: EventId, at: Micros, op: &Operation) {
        let Some(grant) = op.grant else { return };
        let Some(state) = self.grants.get_mut(grant) else {
            return;
        };
        // A declared lock protects for as long as its service keeps it. Of a row, nobody knows that.
        let may_protect = state.is_declared || state.truth_end.is_none();
        if state.is_assumed || may_protect && self.setup.declarers.contains(&op.section.client) {
            return;
        }
        if !state.outlived && state.promise_end().is_some_and(|end| at >= end) {
            state.outlived = true;
            self.out.verdict.outlived += 1;
            self.out.findings.push(Finding::Outlived { event: id, grant });
        }
    }

    pub(super) fn learn(&mut self, id: EventId, served: EventId) {
        let Some((op, version, value)) = self.serves.remove(&served) else {
            return;
        };
        // The reads of a rejected attempt count only if they carry over to its retry.
        if std::mem::take(&mut self.sections.state(op.section).awaits_retry) {
            self.sections.state(op.section).first_looks = Default::default();
            self.history.forget_unused_reads(op.section);
            self.memory.refused(op.section, true);
            self.memory.end_round(op.section);
        }
        self.memory.read(&op, version);
        self.memory.set_basis(
            op.section,
            op.cell,
            Basis { read: id, version: Some(version), value },
        );
        if self.setup.read_twice.contains(&(op.section.client, op.cell)) {
            self.sections.state(op.section).first_looks.entry(op.cell).or_insert(version);
        }
        self.progress.has_read(op.section.client);
        let task = self.tasks.of(op.section);
        (task.has_failed, task.has_just_named) = (false, false);
        let mut cycle = None;
        if !self.history.has(op.section) {
            let look = self.looks.remove(&op.section).filter(|look| look.0 != op.cell);
            let Some((cell, seen)) = look else {
                self.looks.insert(op.section, (op.cell, version));
                return;
            };
            cycle = self.history.add(op.section, cell, Effect::Read(seen), id).cycle;
        }
        let ruling = self.history.add(op.section, op.cell, Effect::Read(version), id);
        if let Some(cycle) = ruling.cycle.or(cycle) {
            self.corruption(id, false, cycle);
        }
    }

    pub(super) fn corruption(&mut self, event: EventId, intrudes: bool, cycle: Vec<Section>) {
        // A legitimate section may close the cycle. The culprit is then the illegitimate write in
        // the cycle.
        let late = self.history.last_write(&cycle, |e| self.intruders.binary_search(&e).is_ok());
        let culprit = if intrudes { event } else { late.unwrap_or(event) };
        self.out.verdict.corruption += 1;
        self.out.findings.push(Finding::Corruption { event, culprit, cycle });
    }

    /// Adds a write's dependencies to the history, as reads by its section. These are the task's
    /// earlier reads and the cells that the write's condition tests. Returns the cycle that they
    /// close, if any. The condition replaces the read of a `confirmed` version.
    pub(super) fn rely(
        &mut self,
        id: EventId,
        op: &Operation,
        write: &Write,
        confirmed: Option<u32>,
    ) -> Option<Vec<Section>> {
        let mut reads = self.behind.remove(&(op.section, write.number)).unwrap_or_default();
        reads.extend(std::mem::take(&mut self.sections.state(op.section).first_looks));
        reads.extend(self.looks.remove(&op.section));
        // A value that was computed from a read of its own cell depends on that read, and no test replaces it.
        let tested = write.tests.iter().filter(|cell| *cell != op.cell || !write.from.has(*cell));
        let tested = Vec::from_iter(tested);
        reads.retain(|read| read.0 != op.cell || !tested.contains(&op.cell));
        reads.extend(tested.into_iter().map(|cell| (cell, self.history.version(cell))));
        if let Some(version) = confirmed {
            self.history.forget_read(op.section, op.cell, version);
            reads.retain(|read| *read != (op.cell, version));
            reads.push((op.cell, self.history.version(op.cell)));
        }
        let read =
            |(cell, version)| self.history.add(op.section, cell, Effect::Read(version), id).cycle;
        reads.into_iter().filter_map(read).last()
    }

    /// The task's later write that was rejected, because it tested a cell that this write changes
    /// only now. If the task makes that write again, nothing is lost.
    fn overtaken(&mut self, op: &Operation) -> Option<EventId> {
        let own = |other: &Overtaker| other.section.shares_task_with(op.section);
        let repeats = |other: &mut Overtaker| {
            own(other) && other.cell == op.cell && other.section <= op.section
        };
        for Overtaker { event, .. } in self.overtakers.extract_if(.., repeats) {
            let before = self.out.findings.len();
            self.out
                .findings
                .retain(|f| !matches!(f, Finding::LostUpdate { lost, .. } if *lost == event));
            self.out.verdict.lost_updates -= (before - self.out.findings.len()) as u64;
        }
        let waited = |other: &&Overtaker| other.section > op.section && other.tests.has(op.cell);
        self.overtakers.iter().filter(|other| own(other)).find(waited).map(|other| other.event)
    }

    /// Whether a write would change a cell on the basis of a read of that cell. Any other write
    /// that fails its condition may be an idle poll.
    fn is_update(&self, op: &Operation, write: &Write) -> bool {
        write.from.has(op.cell) && self.data.cells.get(usize::from(op.cell.0)) != Some(&write.value)
    }
}
