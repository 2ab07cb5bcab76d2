//! Judges rows: lost updates, outdated decisions, repeated statements, reservations and lost commits.

use std::rc::Rc;

use super::{Heard, Hearing, Judge};
use crate::judge::data::matches;
use crate::judge::ids::{RowId, Section, Targets};
use crate::judge::report::{Report, RowChange, RowQuery, RowWrite};
use crate::judge::table_state::{Applied, Reservation};
use crate::judge::tasks::AtHand;
use crate::judge::transactions::Transaction;
use crate::judge::unconfirmed::Place;
use crate::judge::verdict::Finding;
use crate::judge::work::{Subject, Work};
use crate::sim::{ConnId, EventId, ProcId};

impl Hearing {
    /// The rules for a database.
    pub(crate) const ROWS: Hearing =
        Hearing { report: Judge::hear_rows, section_end: |_, _, _, _| {} };
}

impl Judge {
    fn hear_rows(&mut self, heard: Heard, report: &Report) {
        if !std::mem::replace(&mut self.tables.are_queued, true) {
            for (id, row) in self.data.rows.clone() {
                self.queue_row(id, Some(&row), None);
            }
        }
        for client in std::mem::take(&mut self.tables.restarted).iter() {
            self.tables.reads.forget(*client);
        }
        match report {
            _ if self.only_asks_lock(report) => {}
            Report::Sends(attempt) => {
                self.note_new_write(attempt.section);
                self.sends(*attempt, heard.msg);
            }
            Report::Finds(query, row) => {
                self.progress.last_reads.insert(query.section.client, heard.at);
                self.find(heard.id, query, row.as_deref());
            }
            Report::Changes(change, transaction) => {
                let RowWrite { query, inserts, .. } = &*change.write;
                if query.returned != 0 && !inserts && !self.is_lock_table(query.table) {
                    self.pick(query, Some(change.id));
                }
                match transaction {
                    Some(conn) => self.tables.uncommitted.push((*conn, heard.id, change.clone())),
                    None => self.commit(heard, vec![(heard.id, change.clone())], None),
                }
            }
            Report::TakesSnapshot => self.tables.reads.keep_commits(),
            Report::Declines(write) => self.decline(heard, write),
            Report::Collides(write, values) => self.collide(heard, write, values),
            Report::Commits(conn, client) => {
                let changes = self.end_transaction(*conn, *client);
                self.progress.victims.remove(client);
                self.commit(heard, changes, Some(*client));
            }
            Report::RollsBack(conn, client) => {
                for (_, change) in self.end_transaction(*conn, *client) {
                    self.forgotten(heard.id, change.write.msg);
                }
            }
            Report::Discards(messages) => {
                self.tables.uncommitted.retain(|u| !messages.contains(&u.2.write.msg));
                messages.iter().for_each(|msg| self.forgotten(heard.id, *msg));
            }
            Report::Sacrifices(client) => {
                self.progress.victims.insert(*client);
                self.fail(heard, *client);
            }
            Report::Fails(client) => self.fail(heard, *client),
            Report::Overflows(client) => {
                self.out.arithmetic_error.get_or_insert(heard.id);
                self.fail(heard, *client);
            }
            Report::Waits(what, conn, client, blockers) => {
                self.progress.wait(heard.at, *what, *conn, *client, blockers);
            }
            Report::Proceeds(conn) => self.waits.extend(self.progress.proceed(heard.at, *conn)),
            Report::Loses(server, kept) => self.lose(heard.id, *server, *kept),
            _ => {}
        }
    }

    fn fail(&mut self, heard: Heard, client: ProcId) {
        self.tasks.of_client(client).for_each(|task| task.has_failed = true);
        for section in Vec::from_iter(self.tasks.of_client(client).filter_map(|task| task.section))
        {
            self.note_failed_attempt(section);
        }
        self.disturbed.insert(client);
        self.waits.extend(self.progress.give_up(heard.at, client));
    }

    fn end_transaction(&mut self, conn: ConnId, client: ProcId) -> Vec<(EventId, RowChange)> {
        self.progress.unblock(client);
        let own = self.tables.uncommitted.extract_if(.., |change| change.0 == conn);
        own.map(|(_, event, change)| (event, change)).collect()
    }

    fn find(&mut self, id: EventId, query: &RowQuery, row: Option<&[i64]>) {
        self.sections.state(query.section).uses_rows = true;
        self.tables.reads.read(query, row);
        self.tables.transactions.read(id, query, row);
        self.pick(query, row.map(|row| row[0]));
        let task = self.tasks.of(query.section);
        (task.has_failed, task.has_just_named) = (false, false);
        if let Some(row) = row {
            let row = RowId { table: query.table, id: row[0] };
            self.note_found_row(query.section, row);
            if query.guards.0.is_none() && self.setup.final_condition.is_none() {
                let as_of = query.snapshot.unwrap_or(id);
                self.tables.split.read(query.section, (row, query.returned & !1, as_of));
            }
        } else {
            self.note_early_lookup(query);
            self.note_late_rows(query);
            self.deciders.insert(query.section.client);
        }
    }

    /// Makes a returned row the task's subject. A row whose key the task asked for comes first.
    fn pick(&mut self, query: &RowQuery, key: Option<i64>) {
        let (section, is_picked) = (query.section, query.returned & 1 == 1);
        let subject = key.map(|id| Subject::Row(RowId { table: query.table, id }));
        let task = self.tasks.of(section);
        let is_settled = task.at_hand.is_some_and(|at_hand| at_hand.is_picked);
        if is_settled && !is_picked {
            return;
        }
        let mut feeds = self.setup.feeds.iter().filter(|feed| feed.client == section.client);
        let has_feed = feeds.clone().next().is_some();
        let feed = feeds.find(|feed| feed.table == query.table);
        if is_settled && has_feed && feed.is_none() {
            return;
        }
        let only_in = query.filter.is_none().then_some(section);
        task.at_hand = subject.map(|subject| AtHand { subject, only_in, is_picked });
        let Some(feed) = feed.filter(|_| is_picked) else { return };
        let work = subject.map(|subject| Work { job: feed.job, subject });
        if work.is_some() && work == task.taken {
            return;
        }
        task.conclude_all(&mut self.ledger);
        task.succeed();
        task.taken = work;
        match work {
            Some(work) => {
                let tally = self.ledger.entry(work).or_default();
                (tally.is_owed, tally.is_passed, tally.is_unpicked) = (true, false, false);
                self.sections.state(section).records = Targets::table(query.table);
            }
            None => {
                let own = self.ledger.iter_mut().filter(|entry| entry.0.job == feed.job);
                own.for_each(|(_, tally)| tally.is_passed = true);
            }
        }
    }

    /// A row that a looping worker would pick is owed. A row that no longer waits is not, unless a
    /// worker has taken it.
    fn queue_row(&mut self, id: RowId, row: Option<&[i64]>, by: Option<Section>) {
        let task = by.map(|section| self.tasks.of(section));
        let own = task.map_or([None; 2], |task| [task.named, task.taken]);
        for feed in self.setup.feeds.iter().filter(|feed| feed.table == id.table && feed.loops) {
            let work = Work { job: feed.job, subject: Subject::Row(id) };
            if !own.iter().flatten().any(|own| own.job == work.job) {
                let tally = self.ledger.entry(work).or_default();
                tally.is_owed = row.is_some_and(|row| matches(feed.filter.as_ref(), row));
                (tally.is_passed, tally.is_unpicked) = (false, true);
            }
        }
    }

    /// `committer` is the client that has sent a `COMMIT`. A statement without one commits by itself.
    fn commit(
        &mut self,
        heard: Heard,
        mut changes: Vec<(EventId, RowChange)>,
        committer: Option<ProcId>,
    ) {
        let (findings, mut whole) =
            (self.out.findings.len(), self.transaction(heard.id, &changes, committer));
        changes.retain(|(event, change)| {
            let is_data = !self.is_lock_table(change.write.query.table);
            match &mut whole {
                Some(whole) if is_data => self.apply(heard, *event, change, whole),
                _ => self.change_lock_row(heard, change),
            }
            is_data
        });
        for (_, change) in &changes {
            let section = change.write.attempt.section;
            let half_seen = self.half_seen_commit(section);
            let cycle = self.tables.reads.cycle(section).or(half_seen);
            self.corrupt_rows(heard.id, cycle);
        }
        // A lost update is such a cycle too, and already has its finding.
        let cycle = whole.and_then(|whole| self.tables.transactions.commit(whole));
        self.corrupt_rows(heard.id, cycle.filter(|_| self.out.findings.len() == findings));
        for (_, change) in &changes {
            self.lands(heard.id, change.write.attempt.section, change.write.msg);
        }
    }

    fn corrupt_rows(&mut self, event: EventId, found: Option<(Vec<Section>, EventId)>) {
        if let Some((cycle, culprit)) = found {
            self.tables.has_cycle = true;
            self.out.verdict.corruption += 1;
            self.out.findings.push(Finding::Corruption { event, culprit, cycle });
        }
    }

    /// The record of a commit, with what it does to cells. `None` if it writes nothing.
    fn transaction(
        &mut self,
        event: EventId,
        changes: &[(EventId, RowChange)],
        committer: Option<ProcId>,
    ) -> Option<Transaction> {
        let sent = self.attempts.values().map(|attempt| attempt.0);
        let writes = Vec::from_iter(sent.filter(|op| Some(op.section.client) == committer));
        let of_rows = changes.first().map(|change| change.1.write.attempt.section);
        let section = of_rows.or_else(|| writes.iter().map(|op| op.section).max())?;
        let computes = changes.iter().any(|change| change.1.write.computed != 0);
        let mut whole =
            self.tables.transactions.begin_commit(section, event, committer.is_some(), computes);
        writes.iter().filter(|op| op.section == section).for_each(|op| whole.write_cell(op.cell));
        let first_looks =
            self.sections.get(section).into_iter().flat_map(|state| state.first_looks.clone());
        let reads = self.memory.of_section(section).chain(first_looks);
        for (cell, version) in reads.filter(|_| committer.is_some()) {
            whole.read_cell(cell, self.history.origin(cell, version).unwrap_or(EventId(0)));
        }
        Some(whole)
    }

    /// Applies a committed change, which its statement made at `made`.
    fn apply(&mut self, heard: Heard, made: EventId, change: &RowChange, whole: &mut Transaction) {
        let write = &*change.write;
        let (section, number) = (write.attempt.section, write.attempt.number);
        let id = RowId { table: write.query.table, id: change.id };
        let old = self.data.put(id, change.values.clone());
        let computed = write.computed & self.tables.reads.returned(change);
        let changed = changed_columns(old.as_deref(), change.values.as_deref());
        let lost = old.as_ref().and_then(|old| self.tables.reads.overwritten(change, old));
        if !lost.as_ref().is_some_and(|lost| lost.is_computed) {
            self.tables.side_effects.push((heard.id, section));
        }
        let late = self.overtaken_row(change, changed, made);
        if let Some(lost) = lost.map(|lost| lost.event).or(late) {
            self.lost_update(heard.id, lost);
        }
        self.tables.reads.change(change, changed | computed, made, heard.id);
        self.note_committed_row(heard.at, made, section, id);
        let existed = old.is_some();
        whole.change(change, old.clone(), changed, made);
        self.journal.push((heard.node, section, Applied::Row(id, old)));
        self.queue_row(id, change.values.as_deref(), Some(section));
        let is_reservation = self.reserve(heard.id, change, computed != 0);
        self.tables.reads.reserve(change, is_reservation && existed);
        // One statement can change several rows.
        let is_copy =
            self.applied(heard.at, section, number) && self.statements.contains_key(&write.msg);
        let is_copy = is_copy && self.tables.last_statement != Some(write.msg) && changed != 0;
        self.tables.last_statement = Some(write.msg);
        let is_preparation = is_reservation && write.attempt.then != Targets::NONE;
        let adds = changed != 0 && (write.inserts || write.additive | computed != 0);
        let place = (Place::Table(write.attempt.target), Subject::Row(id));
        let is_data = !is_copy && !is_reservation;
        self.check_retry(heard.id, section, place, write.attempt.retry, adds && is_data);
        if is_data && self.setup.final_condition.is_none() {
            self.tables.split.change(section, (id, changed, heard.id));
        }
        if is_copy && self.sections.state(section).performs.is_none() {
            self.duplicate(heard.id, section, Work::unnamed(Subject::Row(id)));
        } else if is_copy || !is_preparation && (changed != 0 || !write.inserts) {
            self.perform(heard.id, section, is_copy);
        }
    }

    /// The task's own later statement that this change undoes, because the change arrived late.
    fn overtaken_row(
        &mut self,
        change: &RowChange,
        changed: u64,
        made: EventId,
    ) -> Option<EventId> {
        let write = &change.write;
        let own = |other: &RowWrite| {
            other.attempt.section.shares_task_with(write.attempt.section)
                && other.query.table == write.query.table
        };
        let place = |write: &RowWrite| (write.attempt.section, write.attempt.number);
        let later = self.tables.latest.iter().find(|(other, key, _)| {
            let is_undone = match (key, &change.values) {
                (Some(key), _) => {
                    *key == change.id && changed & other.assigned & !write.relative != 0
                }
                (None, Some(row)) => !other.inserts && matches(other.query.filter.as_ref(), row),
                (None, None) => false,
            };
            own(other) && place(other) > place(write) && is_undone
        });
        let later = later.map(|later| later.2);
        self.remember(write, Some(change.id), made);
        later
    }

    /// Keeps a task's statement for as long as an earlier one of that task is in flight.
    fn remember(&mut self, write: &Rc<RowWrite>, key: Option<i64>, event: EventId) {
        let statements = &self.statements;
        self.tables.latest.push((write.clone(), key, event));
        self.tables.latest.retain(|(other, ..)| {
            let client = other.attempt.section.client;
            statements.iter().any(|(msg, section)| *msg < other.msg && section.client == client)
        });
    }

    /// Ends the reservations that a change replaces. A constant write to a table that the program writes
    /// again is a new reservation, such as a lock row or a job's state "running".
    fn reserve(&mut self, event: EventId, change: &RowChange, is_computed: bool) -> bool {
        let attempt = change.write.attempt;
        let (section, row) =
            (attempt.section, RowId { table: change.write.query.table, id: change.id });
        let progress = &mut self.progress;
        self.tables.reservations.retain(|reservation| {
            let is_own = reservation.section.shares_task_with(section)
                && reservation.row.table == row.table
                && reservation.stopped.is_none();
            if reservation.row == row {
                progress.unblock(reservation.section.client);
            }
            reservation.row != row && !is_own
        });
        let at_hand = self.tasks.of(section).at_hand;
        let is_picked = at_hand.is_some_and(|at| at.is_picked && at.subject == Subject::Row(row));
        // A worker may count its attempts in the statement that reserves its row.
        let RowWrite { assigned, relative, .. } = *change.write;
        let is_constant = !is_computed && (relative == 0 || is_picked && assigned != relative);
        let is_reservation =
            is_constant && change.values.is_some() && attempt.later.meets(attempt.target);
        let state = self.sections.state(section);
        state.records = match is_reservation {
            true => state.records.with(attempt.target),
            false => state.records.without(attempt.target),
        };
        if let Some(write) = state.writes.get_mut(&attempt.number) {
            write.is_reservation = is_reservation;
        }
        if is_reservation && !is_picked {
            self.tables.maybe_locks.insert(row.table);
        }
        if is_reservation {
            self.tables.reservations.push(Reservation {
                row,
                section,
                event,
                is_picked,
                stopped: None,
            });
        }
        is_reservation
    }

    /// A statement that writes nothing was the program's choice, so its section does not lack it.
    fn decline(&mut self, heard: Heard, write: &Rc<RowWrite>) {
        let (section, table) = (write.attempt.section, write.query.table);
        self.declined(section);
        self.remember(write, None, heard.id);
        if !write.inserts {
            self.tables.reads.read(&write.query, None);
            self.tables.transactions.decline(heard.id, &write.query);
            self.note_early_lookup(&write.query);
            self.note_missed_rows(&write.query);
        }
        // A worker that fails to reserve its row leaves that row's work to another.
        let task = self.tasks.of(section);
        task.taken
            .take_if(|taken| matches!(taken.subject, Subject::Row(row) if row.table == table));
        let state = self.sections.state(section);
        if state.writes.get(&write.attempt.number).is_some_and(|write| !write.is_applied) {
            state.writes.remove(&write.attempt.number);
        }
        state.to_come = Targets::NONE;
        // A delete that only makes room leaves the job to the write that fills the table.
        let deletes = !write.inserts && write.assigned == u64::MAX;
        let makes_room =
            deletes && !write.attempt.is_checked && write.attempt.then.meets(write.attempt.target);
        // An earlier statement of the same transaction may still perform the job.
        if !state.did_job && !state.has_unapplied() && !makes_room {
            state.performs = None;
        }
        let reservations =
            self.tables.reservations.iter().filter(|reservation| reservation.row.table == table);
        let others = reservations.map(|reservation| reservation.section.client);
        self.progress.refuse(heard.at, section.client, others.collect());
        if write.query.returned != 0 && !write.inserts {
            self.pick(&write.query, None);
        }
        self.lands(heard.id, section, write.msg);
    }

    /// An error that the program ignores was not its choice, so its values are missing.
    fn collide(&mut self, heard: Heard, write: &Rc<RowWrite>, values: &[(usize, i64)]) {
        self.decline(heard, write);
        let attempt = write.attempt;
        // A declined write stays in its section only if an earlier copy was applied.
        let is_copy = self.sections.state(attempt.section).writes.contains_key(&attempt.number);
        let is_there = self.data.rows.iter().any(|(id, row)| {
            id.table == write.query.table
                && values.iter().all(|(column, value)| row.get(*column) == Some(value))
        });
        if !attempt.is_checked && !is_copy && !is_there {
            self.tasks.of(attempt.section).unmade = Some(heard.id);
        }
    }

    /// Undoes the writes that a server committed after the last one that its successor has.
    fn lose(&mut self, event: EventId, server: ProcId, kept: usize) {
        let mut count = 0;
        let lost = self.journal.extract_if(.., |entry| {
            count += usize::from(entry.0 == server);
            entry.0 == server && count > kept
        });
        for (_, section, applied) in lost.collect::<Vec<_>>().into_iter().rev() {
            match applied {
                Applied::Cell(cell, old) => self.data.cells[usize::from(cell.0)] = old,
                Applied::Row(id, old) if self.is_lock_table(id.table) => {
                    self.data.put(id, old);
                    continue;
                }
                Applied::Row(id, old) => {
                    self.queue_row(id, old.as_deref(), None);
                    self.tables.reservations.retain(|reservation| reservation.row != id);
                    self.data.put(id, old);
                }
            }
            self.ledger.values_mut().for_each(|tally| tally.performers.retain(|s| *s != section));
            if !self.lost_commits.iter().any(|lost| lost.1 == section) {
                self.lost_commits.push((event, section));
            }
        }
    }
}

/// The columns in which two states of a row differ. An insert or a deletion changes all.
fn changed_columns(old: Option<&[i64]>, new: Option<&[i64]>) -> u64 {
    let (Some(old), Some(new)) = (old, new) else { return u64::MAX };
    let differing = old.iter().zip(new).enumerate().filter(|(_, (old, new))| old != new);
    differing.fold(0, |all, (column, _)| all | 1 << column.min(63))
}
