//! Explains harm that no lost lock explains: a client has worked without the lock, or with one that
//! keeps nobody out.

use lockscope_core::judge::{Ask, Finding, Interval, IntervalKind, Mode, Operation, Testimony};
use lockscope_core::sim::{EventId, ProcId};

use super::trace::Cause;
use crate::narrator::Narrator;

impl Narrator<'_> {
    pub(crate) fn misuse(&self, cause: &Cause) -> Option<String> {
        if !cause.losses.is_empty() || !self.uses_locks() {
            return None;
        }
        let operations = cause
            .parts
            .iter()
            .filter_map(|part| Some((*part, self.run.record.event(*part).note()?.operation()?)));
        let holds = self.overlapping_holds(cause);
        holds
            .and_then(|holds| self.row_taken_twice(holds))
            .or_else(|| operations.clone().find_map(|(id, op)| self.unlocked_access(op, id)))
            .or_else(|| operations.clone().find_map(|(id, op)| self.shared_hold(op, id)))
            .or_else(|| self.granted_twice(holds?))
    }

    /// The holds of the last two clients that have had a lock at once, before the result shows.
    fn overlapping_holds(&self, cause: &Cause) -> Option<[&Interval; 2]> {
        let (overlap, lock) =
            self.judged.findings.iter().rev().find_map(|finding| match *finding {
                Finding::Overlap { lock, .. } if Some(finding.event()) <= cause.until => {
                    Some((finding.event(), lock))
                }
                _ => None,
            })?;
        let holds = self.open_at(IntervalKind::Truth, overlap).filter(|own| own.lock == lock);
        Vec::from_iter(holds).last_chunk().copied()
    }

    /// A pooled session grants its lock to each client that gets that session.
    fn granted_twice(&self, [first, second]: [&Interval; 2]) -> Option<String> {
        let (who, holder) = (self.name(second.client), self.name(first.client));
        let (lock, cited) =
            (self.lock(second.lock), self.cite(self.line_behind(second.began, second.client)?));
        let [own, other] = [second, first].map(|hold| self.pooled_session(hold.client, hold.began));
        let pool = own.filter(|_| own == other).map(|session| {
            format!(" The connection pool had given both the same session, number {session}.")
        });
        Some(format!(
            "{who} got {lock} with {cited} while {holder} held it.{}",
            pool.unwrap_or_default()
        ))
    }

    /// The first read or write of an operation's critical section that ran without the lock.
    fn unlocked_access(&self, op: &Operation, last: EventId) -> Option<String> {
        let client = op.section.client;
        let accesses = self.notes_of(client, last).filter(|(id, note)| {
            note.operation().is_some_and(|own| own.section == op.section)
                && !self.holds_at(client, op.lock, *id)
        });
        let (access, _) = accesses.last()?;
        let (who, lock) = (self.name(client), self.lock(op.lock));
        let cited = self.cite(self.line_behind(access, client)?);
        let test = self.decision(client, access).unwrap_or_default();
        Some(format!("{who} ran {cited} without {lock}.{test}"))
    }

    /// A further sentence on the call and the test after which a client has stopped asking for the
    /// lock, and has gone on.
    pub(super) fn decision(&self, client: ProcId, before: EventId) -> Option<String> {
        let mut notes = self.notes_of(client, before);
        let (asked, _) = notes
            .find(|(_, note)| matches!(note, Testimony::Ask { ask, .. } if *ask != Ask::Renew))?;
        let task = self.turns_of(client, before).next()?.line.task;
        let mut turns = self.turns_of(client, before).filter(|turn| turn.line.task == task);
        let mut turn = turns.next()?;
        while turn.events.start > asked {
            let before = turns.next()?;
            let call = self.cite(before.line);
            if let Some(test) = turn.test {
                return Some(format!(" After {call}, {} let it go on.", self.cite(test)));
            } else if before.waiting.is_some() {
                return Some(format!(" It went on after {call} without a test."));
            }
            turn = before;
        }
        None
    }

    fn shared_hold(&self, op: &Operation, id: EventId) -> Option<String> {
        let client = op.section.client;
        let hold = self.holders(op.lock, id).into_iter().find(|truth| truth.client == client)?;
        let line = self.line_behind(hold.began, client).or_else(|| {
            let mut notes = self.notes_of(client, hold.began);
            let (asked, _) = notes.find(|(_, note)| matches!(note, Testimony::Ask { .. }))?;
            self.line_behind(asked, client)
        });
        let (who, lock, with) = (self.name(client), self.lock(op.lock), self.with(line));
        (hold.mode == Mode::Shared)
            .then(|| format!("{who} took {lock}{with}, so other clients could share it."))
    }

    /// A sentence on how two clients came to hold a lock that is a row of a table. It names the last
    /// changes of that table before the second client got the lock.
    fn row_taken_twice(&self, [first, second]: [&Interval; 2]) -> Option<String> {
        let lock = Some(first.lock).filter(|lock| self.run.is_unserved(*lock))?;
        let (taken, row) = self
            .row_changes(first.began)
            .find(|(_, own)| own.client == Some(first.client) && own.spec.kind != "delete")?;
        let since = self.row_changes(second.began).take_while(|(id, _)| *id > taken);
        let changes = since.filter(|(_, own)| own.text == row.text).take(2);
        let mut said = Vec::from_iter(changes.filter_map(|(id, own)| {
            let (client, did) = (own.client?, self.row_change(id)?);
            Some(format!("{} {did}{}", self.name(client), self.with(self.line_behind(id, client))))
        }));
        said.reverse();
        let (holder, lock) = (self.name(first.client), self.lock(lock));
        if said.is_empty() {
            let (who, test) =
                (self.name(second.client), self.decision(second.client, second.began)?);
            return Some(format!("{who} acted as the holder while {holder} held {lock}.{test}"));
        }
        Some(format!("After {holder} had taken {lock}, {}.", said.join(". Then ")))
    }
}
