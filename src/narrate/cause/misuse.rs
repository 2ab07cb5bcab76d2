//! Explains harm in runs where no client lost its lock: a client worked without the lock, or with a
//! lock that did not exclude the others.

use lockscope_core::judge::{
    Ask, EventMeaning, Finding, Interval, IntervalKind, Mode, Operation, Testimony,
};
use lockscope_core::sim::{EventId, ProcId};

use super::trace::Cause;
use crate::narrator::Narrator;

impl Narrator<'_> {
    /// Describes how a client misused the lock. `None` if a lost lock already explains the harm, or
    /// if no misuse is found.
    pub(crate) fn misuse(&self, cause: &Cause) -> Option<String> {
        if !cause.losses.is_empty() || !self.uses_locks() {
            return None;
        } else if let Some(words) = self.job_before_lock(cause) {
            return Some(words);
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

    /// Says so if a repeated job was named before its client had even asked for the lock.
    fn job_before_lock(&self, cause: &Cause) -> Option<String> {
        let &[start] = &cause.parts[..] else { return None };
        let event = self.run.record.event(start);
        let asks = |note: &Testimony| matches!(note, Testimony::Ask { ask: Ask::Acquire, .. });
        let is_early = matches!(event.note()?, Testimony::Job { .. })
            && !self.notes_of(event.node, start).any(|(_, note)| asks(note))
            && self.notes_of(event.node, self.last()?).any(|(_, note)| asks(note));
        let cited = self.cite(self.line_behind(start, event.node).filter(|_| is_early)?);
        let who = self.name(event.node);
        Some(format!(
            "{who} reached {cited} before it asked for the lock, so the lock does not cover it."
        ))
    }

    /// The two holds in the last overlap up to the event that shows the result, the earlier hold
    /// first.
    fn overlapping_holds(&self, cause: &Cause) -> Option<[&Interval; 2]> {
        let (overlap, lock) =
            self.judged.findings.iter().rev().find_map(|finding| match *finding {
                Finding::Overlap { lock, .. } if Some(finding.event()) <= cause.until => {
                    Some((finding.event(), lock))
                }
                _ => None,
            })?;
        let holds =
            self.open_at(IntervalKind::Truth, overlap).filter(|interval| interval.lock == lock);
        Vec::from_iter(holds).last_chunk().copied()
    }

    /// Says that the second client got the lock while the first held it. Adds a sentence if a
    /// connection pool gave both the same session, since they then share that session's locks.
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

    /// Describes the first read or write in `op`'s critical section that ran without the lock.
    fn unlocked_access(&self, op: &Operation, last: EventId) -> Option<String> {
        let client = op.section.client;
        let accesses = self.notes_of(client, last).filter(|(id, note)| {
            note.operation().is_some_and(|other| other.section == op.section)
                && !self.holds_at(client, op.lock, *id)
        });
        let (access, _) = accesses.last()?;
        let (who, lock) = (self.name(client), self.lock(op.lock));
        let cited = self.cite(self.line_behind(access, client)?);
        let test = self.decision(client, access).unwrap_or_default();
        Some(format!("{who} ran {cited} without {lock}.{test}"))
    }

    /// Explains why a client went on after its last lock request before the event `before`. Returns
    /// a sentence with a leading space: ` After CALL, CONDITION let it go on.` or
    /// ` It went on after CALL without a test.`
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

    /// Says that the client of `op` held the lock only in shared mode at event `id`, if it did.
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

    /// Explains how two clients both came to hold a lock that is a table row. It cites the last two
    /// changes to the table between the two acquisitions. If there were none, it says why the
    /// second client went on.
    fn row_taken_twice(&self, [first, second]: [&Interval; 2]) -> Option<String> {
        let lock = Some(first.lock).filter(|lock| self.run.is_unserved(*lock))?;
        let (taken, row) = self.row_changes(first.began).find(|(_, report)| {
            report.client == Some(first.client) && report.spec.meaning != EventMeaning::Delete
        })?;
        let since = self.row_changes(second.began).take_while(|(id, _)| *id > taken);
        let changes = since.filter(|(_, report)| report.text == row.text).take(2);
        let mut said = Vec::from_iter(changes.filter_map(|(id, report)| {
            let (client, did) = (report.client?, self.row_change(id)?);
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
