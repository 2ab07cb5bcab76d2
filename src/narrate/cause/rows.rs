//! Traces a lock that is stored in a table back to the statement that wrote its row. No server
//! tracks the holder of such a lock, so it has to be worked out from the table's history.

use lockscope_core::judge::EventMeaning::{
    Commit, Conflict, Delete, Discard, Disconnect, Insert, NoRow, NotSent, Rollback, Select, Update,
};
use lockscope_core::judge::{OwnEvent, Testimony, WaitFor};
use lockscope_core::sim::{EventId, ProcId, Set, Turn};

use super::loss::between;
use super::obstacle::Waiter;
use crate::narrator::Narrator;

impl<'r> Narrator<'r> {
    /// The system-specific events, such as SQL results, up to the event `last`, the latest first.
    fn reports(&self, last: EventId) -> impl Iterator<Item = (EventId, &'r OwnEvent)> + use<'r> {
        between(self.run, EventId(0), last).filter_map(|(id, event)| match event.note()? {
            Testimony::Own(own) => Some((id, own)),
            _ => None,
        })
    }

    /// The inserts, updates and deletes up to the event `last` that were not rolled back, the
    /// latest first.
    fn row_changes(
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
        let all = &self.run.turns().all;
        let begun = all[..all.partition_point(|turn| turn.events.start <= id)].iter().rev();
        let mut turns = begun
            .take_while(|turn| turn.events.start >= since)
            .filter(|turn| turn.line.client == client);
        turns.find(|turn| {
            let code = self.code(turn.line).to_lowercase();
            code.starts_with("begin") || code.starts_with("start transaction")
        })
    }

    pub(crate) fn has_open_transaction(&self, client: ProcId) -> bool {
        self.last().is_some_and(|last| self.begin_before(client, last).is_some())
    }

    /// What a client's most recent wait in the database was for, such as a row or the pool.
    pub(crate) fn wait_of(&self, client: ProcId) -> Option<WaitFor> {
        self.reports(self.last()?).find_map(|(_, report)| report.wait_of(client))
    }

    /// The last change of the table in which the waiter's last SQL statement matched no row or hit
    /// a duplicate key.
    pub(super) fn blocking_write(&self, &Waiter { client, last, .. }: &Waiter) -> Option<EventId> {
        let results = [Select, Insert, Update, Delete, NoRow, Conflict, NotSent];
        let (failure, failed) = self.reports(last).find(|(id, report)| {
            report.client.unwrap_or(self.run.record.event(*id).node) == client
                && results.contains(&report.spec.meaning)
        })?;
        let (write, _) =
            self.row_changes(failure).find(|(_, report)| report.text == failed.text)?;
        matches!(failed.spec.meaning, NoRow | Conflict).then_some(write)
    }
}
