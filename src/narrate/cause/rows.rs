//! Traces a lock that is stored in a table back to the statement that wrote its row. No server
//! tracks the holder of such a lock, so it has to be worked out from the table's history.

use lockscope_core::judge::EventMeaning::{
    Commit, Conflict, Delete, Discard, Disconnect, Insert, NoRow, NotSent, PooledSession, Rollback,
    RowLock, Select, Uncommitted, Update,
};
use lockscope_core::judge::{IntervalKind, OwnEvent, Testimony, WaitFor};
use lockscope_core::sim::{EventId, ProcId, Set, Turn};

use super::loss::between;
use super::obstacle::{Obstacle, Waiter};
use crate::narrator::Narrator;

/// SQL expressions that return the start time of the current transaction.
const TRANSACTION_TIME: [&str; 3] = ["now()", "current_timestamp", "transaction_timestamp()"];

impl<'r> Narrator<'r> {
    /// The system-specific events, such as SQL results, up to the event `last`, the latest first.
    fn reports(&self, last: EventId) -> impl Iterator<Item = (EventId, &'r OwnEvent)> + use<'r> {
        between(self.run, EventId(0), last).filter_map(|(id, event)| match event.note()? {
            Testimony::Own(own) => Some((id, own)),
            _ => None,
        })
    }

    /// The system-specific report in event `id`, if it has one.
    pub(super) fn report(&self, id: EventId) -> Option<&'r OwnEvent> {
        self.reports(id).next().filter(|(at, _)| *at == id).map(|(_, report)| report)
    }

    /// The inserts, updates and deletes up to the event `last` that were not rolled back, the
    /// latest first.
    pub(super) fn row_changes(
        &self,
        last: EventId,
    ) -> impl Iterator<Item = (EventId, &'r OwnEvent)> + use<'r> {
        // Going backwards, `undone` has the clients whose current transaction was rolled back.
        let (narrator, mut undone) = (*self, Set::new());
        self.reports(last).filter(move |(id, report)| {
            let Some(client) = report.client else { return false };
            match report.spec.meaning {
                Rollback | Discard => undone.insert(client),
                Commit => undone.remove(&client),
                _ => false,
            };
            let is_change = matches!(report.spec.meaning, Insert | Update | Delete);
            is_change && !(undone.contains(&client) && narrator.begin_before(client, *id).is_some())
        })
    }

    /// The `BEGIN` of the transaction that a client has open at an event.
    fn begin_before(&self, client: ProcId, id: EventId) -> Option<&'r Turn> {
        let ends = |report: &OwnEvent| {
            report.client == Some(client)
                && matches!(report.spec.meaning, Commit | Rollback | Disconnect)
        };
        let since =
            self.reports(id).find(|(_, report)| ends(report)).map_or(EventId(0), |(end, _)| end);
        let mut turns = self.turns_of(client, id).take_while(|turn| turn.events.start >= since);
        turns.find(|turn| {
            let code = self.code(turn.line).to_lowercase();
            code.starts_with("begin") || code.starts_with("start transaction")
        })
    }

    pub(crate) fn has_open_transaction(&self, client: ProcId) -> bool {
        self.last().is_some_and(|last| self.begin_before(client, last).is_some())
    }

    /// The number of the session that the pool last assigned to a client, up to the event `last`.
    pub(super) fn pooled_session(&self, client: ProcId, last: EventId) -> Option<i64> {
        let mut reports = self.reports(last);
        reports
            .find(|(_, report)| {
                (report.client, report.spec.meaning) == (Some(client), PooledSession)
            })?
            .1
            .value
    }

    /// What a client's most recent wait in the database was for, such as a row or the pool.
    pub(crate) fn wait_of(&self, client: ProcId) -> Option<WaitFor> {
        self.reports(self.last()?).find_map(|(_, report)| report.wait_of(client))
    }

    /// The event in which `keeper`'s open transaction first locked the row that another client
    /// waits for. `None` if it locked no row or several.
    pub(super) fn row_locking(&self, keeper: ProcId, last: EventId) -> Option<EventId> {
        let own = self.reports(last).filter(|(_, report)| report.client == Some(keeper));
        let open = own.take_while(|(_, report)| !matches!(report.spec.meaning, Commit | Rollback));
        let locks = [Insert, Update, Delete, RowLock, Uncommitted];
        let taken = Vec::from_iter(open.filter(|(_, report)| locks.contains(&report.spec.meaning)));
        let (first, row) = taken.last()?;
        // The events do not say which row a statement waits for, so answer only if there is just
        // one.
        let is_same = |report: &OwnEvent| {
            report.text == row.text && (report.value == row.value || report.detail.is_none())
        };
        taken.iter().all(|(_, report)| is_same(report)).then_some(*first)
    }

    /// If the waiter's last SQL statement matched no row or hit a duplicate key, returns that
    /// failure followed by its causes. Otherwise the list is empty.
    pub(super) fn obstacles_in_table(&self, waiter: &Waiter) -> Vec<Obstacle<'r>> {
        let &Waiter { client, last, .. } = waiter;
        let results = [Select, Insert, Update, Delete, NoRow, Conflict, NotSent];
        let is_clients = |id: EventId, report: &OwnEvent| {
            report.client.unwrap_or(self.run.record.event(id).node) == client
        };
        let mut own = self.reports(last).filter(|(id, report)| {
            is_clients(*id, report) && results.contains(&report.spec.meaning)
        });
        let has_failed = |report: &OwnEvent| matches!(report.spec.meaning, NoRow | Conflict);
        // An attempt can be two statements: delete an expired row, then insert. A delete that
        // matches no row is normal, so prefer the conflict.
        let attempt =
            Vec::from_iter(own.by_ref().take(2).take_while(|(_, report)| has_failed(report)));
        let Some(&(failure, report)) =
            attempt.iter().min_by_key(|(_, report)| report.spec.meaning != Conflict)
        else {
            return Vec::new();
        };
        let mut found = vec![Obstacle::FailedStatement(failure)];
        let frozen = attempt.iter().find_map(|(id, _)| self.frozen_since(client, *id));
        found.extend(frozen.map(Obstacle::FrozenTime));
        let Some(write) = self.blocking_write(report, failure) else { return found };
        found.push(Obstacle::RowWrite(write));
        if let Some(writer) = self.client(write).filter(|writer| *writer != client) {
            let mut later = self.reports(last).take_while(|(id, _)| *id > write);
            let missed = later.find(|(_, next)| {
                (next.client, next.spec.meaning, &next.text) == (Some(writer), NoRow, &report.text)
            });
            found.extend(missed.map(|(id, _)| Obstacle::FailedStatement(id)));
            found.extend(self.inactivity(writer, write));
        }
        found
    }

    /// If the failed statement uses `now()` inside a transaction, returns the `BEGIN` that fixed
    /// the value of `now()`.
    fn frozen_since(&self, client: ProcId, failure: EventId) -> Option<&'r Turn> {
        let code = self.code(self.line_behind(failure, client)?).to_lowercase();
        let uses_now = TRANSACTION_TIME.iter().any(|name| code.contains(name));
        self.begin_before(client, failure).filter(|_| uses_now)
    }

    /// The write that made a statement fail, taken to be the last change to its table. If that is
    /// an update by the lock's holder, it is only a renewal, so this returns the write that took
    /// the lock.
    fn blocking_write(&self, failed: &OwnEvent, failure: EventId) -> Option<EventId> {
        let changes =
            |last| self.row_changes(last).filter(|(_, report)| report.text == failed.text);
        let (latest, change) = changes(failure).next()?;
        let hold = self
            .open_at(IntervalKind::Truth, latest)
            .find(|truth| Some(truth.client) == change.client && self.run.is_unserved(truth.lock));
        let taken = hold.filter(|_| change.spec.meaning == Update).and_then(|hold| {
            changes(hold.began).next().filter(|(_, report)| report.client == change.client)
        });
        Some(taken.map_or(latest, |(id, _)| id))
    }
}
