//! The rules that cells, rows and messages share: when work takes effect, and when an update is
//! half finished.

use super::Judge;
use crate::judge::ids::{CellId, Section, Targets};
use crate::judge::report::Attempt;
use crate::judge::terms::SectionEnd;
use crate::judge::unconfirmed::Place;
use crate::judge::verdict::Finding;
use crate::judge::work::{Subject, Work};
use crate::sim::{EventId, Micros, MsgId};

impl Judge {
    /// A section names its job. Without a write to follow, that performs the job.
    pub(super) fn name_job(
        &mut self,
        (id, at): (EventId, Micros),
        section: Section,
        named: Work,
        writes: bool,
    ) {
        let task = self.tasks.of(section);
        task.conclude_job(&mut self.ledger);
        let at_hand = task.at_hand.filter(|at| at.only_in.is_none_or(|only| only == section));
        let subject = match (named.subject, at_hand) {
            (Subject::None, Some(at_hand)) => at_hand.subject,
            (subject, _) => subject,
        };
        let work = Work { subject, ..named };
        (task.named, task.has_just_named) = (Some(work), writes);
        let tally = self.ledger.entry(work).or_default();
        tally.begin(section.client);
        tally.first_named.get_or_insert(at);
        // A queue owes the work that it has handed out, whatever the program calls it.
        tally.is_owed |= task.taken.is_none();
        let state = self.sections.state(section);
        (state.performs, state.did_job) = (Some(work), false);
        if writes {
            // Whoever completes the job mends this section, if it stops before its next write.
            state.serves[0] = Some(work);
        } else {
            self.progress.worked(section.client, at);
            self.perform(id, section, false);
        }
    }

    pub(super) fn sent(&mut self, section: Section, number: u32, places: [Targets; 2]) {
        let has_worker = self.setup.workers.keys().any(|worker| worker.0 == section.client);
        let to_come = if has_worker { places[1] } else { places[1].without(Targets::TASK) };
        self.sections.sent(section, number, places[0], to_come);
        let task = self.tasks.of(section);
        task.has_just_named = false;
        self.sections.state(section).serves = [task.named, task.taken];
    }

    /// A client sends a write to a table or a queue.
    pub(super) fn sends(&mut self, attempt: Attempt, msg: Option<MsgId>) {
        self.sent(attempt.section, attempt.number, [attempt.target, attempt.then]);
        self.sections.state(attempt.section).uses_rows = true;
        self.resume_job(attempt.section);
        let task = self.tasks.of(attempt.section);
        task.unconfirmed.send(attempt.section, Place::Table(attempt.target));
        self.statements.extend(msg.map(|msg| (msg, attempt.section)));
    }

    /// That write has been applied or declined.
    pub(super) fn lands(&mut self, id: EventId, section: Section, msg: MsgId) {
        if self.statements.remove(&msg).is_some() {
            self.sections.landed(section);
        }
        self.settle(id, section);
    }

    pub(super) fn lost_update(&mut self, event: EventId, lost: EventId) {
        self.out.verdict.lost_updates += 1;
        self.out.findings.push(Finding::LostUpdate { event, lost });
    }

    /// A consumer without a name for its work repeats it if a further delivery of the message writes
    /// another value to the same cell. Writing the same value again is how a repeat is made safe.
    pub(super) fn handles_message(&mut self, id: EventId, section: Section, write: (CellId, i64)) {
        let Some((message, delivery)) = self.tasks.of(section).delivery else { return };
        if self.setup.namers.contains(&section.client) {
            return;
        }
        let first = *self.queue.effects.entry((message, write.0)).or_insert((delivery, write.1));
        if first.0 == delivery {
            self.queue.effects.insert((message, write.0), (delivery, write.1));
        } else if first.1 != write.1 && !self.repeaters.contains(&section) {
            self.duplicate(id, section, message);
        }
    }

    /// Marks a write as applied. Returns whether a copy of it had been applied before.
    pub(super) fn applied(&mut self, at: Micros, section: Section, number: u32) -> bool {
        let task = self.tasks.of(section);
        task.succeed();
        task.has_written_in = task.has_written_in.max(Some(section));
        self.progress.worked(section.client, at);
        let write = self.sections.state(section).writes.get_mut(&number);
        write.is_some_and(|write| std::mem::replace(&mut write.is_applied, true))
    }

    /// A section has an effect. `again` says that this very effect has happened before.
    pub(super) fn perform(&mut self, id: EventId, section: Section, again: bool) {
        let (named, is_first) = self.credit(section);
        if let Some(work) = named.filter(|work| again || is_first && self.is_done_twice(*work)) {
            self.duplicate(id, section, work);
        }
    }

    pub(super) fn is_done_twice(&self, work: Work) -> bool {
        self.ledger.get(&work).is_some_and(|tally| tally.performers.len() > 1)
    }

    /// Counts a section as a performer of its work. Returns the named work, and whether this is the
    /// section's first effect on it.
    pub(super) fn credit(&mut self, section: Section) -> (Option<Work>, bool) {
        let state = self.sections.state(section);
        let named = state.performs;
        let is_first = named.is_some() && !std::mem::replace(&mut state.did_job, true);
        let taken = state.serves[1].or(self.tasks.of(section).taken);
        if let Some(work) = named.filter(|_| is_first) {
            self.ledger.entry(work).or_default().performers.push(section);
        }
        // A row's job takes effect only under its name. Any effect counts for work without one.
        let taken = taken.filter(|work| named.is_some() || work.job == Work::UNNAMED);
        if let Some(tally) = taken.and_then(|work| self.ledger.get_mut(&work))
            && taken != named
            && tally.performers.is_empty()
        {
            // A redelivery need not be shared out as the last delivery was.
            if !tally.is_handed_on {
                tally.parts =
                    tally.parts.iter().filter(|part| *part.1).map(|(k, v)| (*k, *v)).collect();
            }
            tally.excuse(section.task);
            (tally.has_effect, tally.lacks_write) = (true, false);
        }
        (named, is_first)
    }

    pub(super) fn duplicate(&mut self, event: EventId, section: Section, work: Work) {
        *self.out.verdict.duplicate_work.get_or_insert(0) += 1;
        let Work { job, subject } = work;
        self.out.findings.push(Finding::Duplicate { event, job, subject });
        self.repeaters.push(section);
    }

    /// A write's own condition found that there is nothing to do.
    pub(super) fn declined(&mut self, section: Section) {
        let task = self.tasks.of(section);
        task.succeed();
        let message = task.taken.filter(|work| work.is_message());
        if let Some(tally) = message.and_then(|message| self.ledger.get_mut(&message)) {
            (tally.is_excused, tally.lacks_write) = (true, false);
        }
        let state = self.sections.state(section);
        state.has_declined_job |= state.performs.is_some() && !state.did_job;
        self.deciders.insert(section.client);
        self.progress.declined(section.client);
    }

    /// Drops a copy of a write that will never be applied.
    pub(super) fn forgotten(&mut self, id: EventId, msg: MsgId) {
        let op = self.attempts.remove(&msg).map(|attempt| attempt.0.section);
        let Some(section) = op.or_else(|| self.statements.remove(&msg)) else { return };
        self.sections.landed(section);
        let (task, state) = (self.tasks.of(section), self.sections.state(section));
        if task.still_lacks(section, state) {
            task.unmade = Some(id);
        }
        self.settle(id, section);
    }

    /// Counts the network's copy of a write as in flight too.
    pub(super) fn copied(&mut self, copy: MsgId, of: MsgId) {
        let section = match (self.attempts.get(&of).copied(), self.statements.get(&of).copied()) {
            (Some(op), _) => self.attempts.entry(copy).or_insert(op).0.section,
            (_, Some(section)) => *self.statements.entry(copy).or_insert(section),
            _ => return,
        };
        self.sections.state(section).in_flight += 1;
    }

    pub(super) fn close_section(
        &mut self,
        id: EventId,
        at: Micros,
        section: Section,
        why: SectionEnd,
    ) {
        if why == SectionEnd::Refused {
            self.memory.refused(section, true);
        }
        let state = self.sections.state(section);
        state.closed.get_or_insert(why);
        self.tasks.of(section).has_failed |= state.is_cut();
        if let Some(hears) = self.setup.hears.filter(|_| self.setup.polls) {
            (hears.section_end)(self, id, at, section);
        }
        self.settle(id, section);
    }

    /// Settles the section if possible. Checks the invariant once its data is at rest.
    pub(super) fn settle(&mut self, id: EventId, section: Section) {
        if let Some(is_torn) = self.sections.settle(section) {
            self.count_as_torn(id, section, is_torn);
            self.mend_earlier_attempts(id, section);
        }
        self.note_repair(id, section);
        let Some(invariant) = &self.setup.invariant else { return };
        let reads_rows = invariant.last_var() > Some(self.data.cells.len());
        if self.sections.are_at_rest(section, invariant, reads_rows) {
            let is_broken = invariant.eval(&self.values()) == 0;
            *self.out.verdict.invariant_judged.get_or_insert(0) += 1;
            if !std::mem::replace(&mut self.is_broken, is_broken) && is_broken {
                *self.out.verdict.invariant_broken.get_or_insert(0) += 1;
                self.out.findings.push(Finding::InvariantBroken { event: id });
            }
        }
    }

    /// Notes a section that turns the final condition true after the data has become inconsistent.
    fn note_repair(&mut self, id: EventId, section: Section) {
        if let Some(condition) =
            self.setup.final_condition.as_ref().filter(|_| self.out.verdict.corruption > 0)
        {
            let holds = condition.eval(&self.values()) != 0;
            if self.did_final_hold.replace(holds) == Some(false) && holds {
                self.repairs.push((id, section));
            }
        }
    }

    pub(super) fn count_as_torn(&mut self, event: EventId, section: Section, is_torn: bool) {
        match (std::mem::replace(&mut self.sections.state(section).is_torn, is_torn), is_torn) {
            (false, true) => {
                self.out.verdict.torn_sections += 1;
                self.out.findings.push(Finding::Torn { event, section });
                self.torn.push(section);
            }
            (true, false) => {
                self.out.verdict.torn_sections -= 1;
                let of_it =
                    |f: &Finding| matches!(f, Finding::Torn { section: s, .. } if *s == section);
                self.out.findings.retain(|f| !of_it(f));
                self.torn.retain(|other| *other != section);
            }
            _ => {}
        }
    }

    /// A section that completes a piece of work mends the half-finished attempts at it. Doing a job on
    /// cells twice mends nothing.
    fn mend_earlier_attempts(&mut self, id: EventId, section: Section) {
        let state = self.sections.state(section);
        let serves = state.serves;
        let repeats = !state.uses_rows && self.repeaters.contains(&section);
        if !state.is_whole() || !state.has_applied() || repeats {
            return;
        }
        for earlier in self.torn.clone() {
            let mut its_work = self.sections.state(earlier).serves.into_iter().flatten();
            if its_work.any(|work| serves.contains(&Some(work))) {
                self.count_as_torn(id, earlier, false);
            }
        }
    }
}
