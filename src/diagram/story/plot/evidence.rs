//! Ranks the rows by how much they explain of a stop.

use lockscope_core::judge::{Operation, Rejection, Testimony};
use lockscope_core::sim::{Event, EventId, MsgId, Set};

use super::draft::Plot;
use super::model::{Bearing, Content, Instant, Note, Row};
use crate::scene::signs::SignKind;

/// A moment at which time waits, and what its words speak of.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryStop {
    /// The last event that has happened.
    pub event: EventId,
    /// Earlier events that the words name. Faults, and the causes of a stale write, count anyway.
    pub evidence: Vec<EventId>,
    /// The stop before this one, if the words speak of all that has happened since.
    pub since: Option<EventId>,
    /// The height that the rows up to the stop may take, with the header.
    pub height: i32,
}

/// How much a row explains. Those that explain least are folded first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Relevance {
    Routine,
    /// It says who has the lock, or what the storage holds.
    Context,
    /// It follows from a fault, such as an expiry, or goes on with a call that the words name.
    Consequence,
    /// It is never folded.
    Evidence,
}

/// Some events, and the messages whose rows show them.
#[derive(Default)]
struct Subjects {
    events: Set<EventId>,
    messages: Set<MsgId>,
}

impl Plot<'_> {
    /// The relevance of each row that has begun by a stop.
    pub fn relevance(&self, stop: &StoryStop) -> Vec<Relevance> {
        let now = self.instant(stop.event);
        let rows = &self.rows[..self.rows.partition_point(|row| row.opens <= now)];
        let mut named = stop.evidence.clone();
        let mut context = Vec::from_iter(self.told.iter().copied());
        if let Some((outcome, operation)) = self.outcome_at(now) {
            self.add_causes(outcome, operation, &mut named, &mut context);
        }
        let (named, context) = (self.subjects(&named, now), self.subjects(&context, now));
        let since = stop.since.map_or(now, |event| self.instant(event));
        let rank = |row: &Row| {
            let is_news = row.when > since && row.fold.is_none();
            let of_notes = self.notes_of(row).map(|note| self.relevance_of_note(note)).max();
            let of_subject = if is_news {
                Relevance::Evidence
            } else if self.is_about(row, &named) {
                if self.only_goes_on(row) { Relevance::Consequence } else { Relevance::Evidence }
            } else if self.is_about(row, &context) {
                Relevance::Context
            } else {
                Relevance::Routine
            };
            of_subject.max(of_notes.unwrap_or(Relevance::Routine))
        };
        let mut ranks = Vec::from_iter(rows.iter().map(rank));
        if let Some(newest) = ranks.last_mut().filter(|_| rows[rows.len() - 1].fold.is_none()) {
            *newest = Relevance::Evidence;
        }
        ranks
    }

    /// The operation that has just done harm or been rejected.
    fn outcome_at(&self, now: Instant) -> Option<(EventId, &Operation)> {
        let recent = self.notes.iter().filter(|note| note.strong && note.instant() <= now);
        let mut recent = recent.rev().take_while(|note| now.at <= note.at.plus(self.slow));
        recent.find_map(|note| {
            Some((note.event, self.run.record.event(note.event).note()?.operation()?))
        })
    }

    /// Adds the events that explain a harmful or rejected write to `evidence`, and lesser ones to
    /// `context`. A stale write is explained by the read that it rests on, and by the other
    /// client's write.
    fn add_causes(
        &self,
        outcome: EventId,
        stale: &Operation,
        evidence: &mut Vec<EventId>,
        context: &mut Vec<EventId>,
    ) {
        context.extend(stale.grant.map(|grant| grant.0));
        let (mut read, mut overwritten) = (None, None);
        for (id, event) in (0..outcome.0).map(EventId).zip(&self.run.record.events) {
            match event.note() {
                Some(Testimony::Serve(op, ..)) if op.section == stale.section => read = Some(id),
                Some(Testimony::Write(op, _)) if op == stale => evidence.push(id),
                Some(Testimony::Accept(op, ..)) if op.section.client != stale.section.client => {
                    overwritten = Some((id, op));
                }
                _ => {}
            }
        }
        // A token is too low whatever its client has read.
        let said = self.run.record.event(outcome).note();
        if matches!(said, Some(Testimony::Reject(.., Rejection::Lower(_)))) {
            context.extend(read);
        } else {
            evidence.extend(read);
        }
        evidence.push(outcome);
        // Either writer may be the one that has lost its lock.
        let grants = [stale.grant, overwritten.and_then(|(_, operation)| operation.grant)];
        let is_loss = |id: &EventId| {
            let said = self.run.record.event(*id).note();
            matches!(said, Some(Testimony::Free(grant, _)) if grants.contains(&Some(*grant)))
        };
        evidence.extend(self.notes.iter().map(|note| note.event).filter(is_loss));
        if let Some((write, operation)) = overwritten {
            evidence.push(write);
            context.extend(operation.grant.map(|grant| grant.0));
        }
    }

    /// Those of these events that have happened by `now`, with the calls that they belong to.
    fn subjects(&self, events: &[EventId], now: Instant) -> Subjects {
        let mut subjects = Subjects::default();
        for id in events.iter().copied().filter(|id| *id <= now.event) {
            let event = self.run.record.event(id);
            subjects.events.insert(id);
            // A session's timeout has no row, but the expiry that follows has.
            if matches!(event.note(), Some(Testimony::Lapse { .. }))
                && let Some(expiry) =
                    self.notes.iter().find(|note| note.event > id && note.sign == SignKind::Expired)
            {
                subjects.events.insert(expiry.event);
            }
            let message = event.message().or_else(|| self.request(id)).or_else(|| self.trigger(id));
            if let Some(message) = message {
                subjects.messages.insert(self.pairs.call(message));
            }
        }
        // A count that a timeout has ended follows no reply, but still belongs to its call.
        for row in self.rows.iter().filter(|row| subjects.events.contains(&row.when.event)) {
            if let Some(call) = row.origin.and_then(|origin| self.rows[origin].call()) {
                subjects.messages.insert(self.pairs.call(call.messages[0]));
            }
        }
        subjects
    }

    /// Whether a row shows one of the subjects' calls or events. The rows of one call go together,
    /// with the conclusion that its client draws.
    fn is_about(&self, row: &Row, subjects: &Subjects) -> bool {
        let has_call = |row: &Row| {
            let first = row.call().map(|call| self.pairs.call(call.messages[0]));
            first.is_some_and(|first| subjects.messages.contains(&first))
        };
        let is_conclusion = matches!(row.content, Content::Note(_));
        has_call(row)
            || is_conclusion && row.origin.is_some_and(|origin| has_call(&self.rows[origin]))
            || self.notes_of(row).any(|note| {
                subjects.events.contains(&note.event) && note.bearing != Bearing::Explains
            })
    }

    /// Whether a row only takes a broadcast to further servers, and sets no key there.
    fn only_goes_on(&self, row: &Row) -> bool {
        let Some(call) = row.call().filter(|_| row.origin.is_some()) else { return false };
        let sets_a_key = |when: &Instant| {
            let next = self.run.record.events.get(when.event.0 as usize + 1);
            matches!(next.and_then(Event::note), Some(Testimony::Keep { of: Some(_), .. }))
        };
        self.pairs.is_broadcast(self.pairs.call(call.messages[0]))
            && !call.times.iter().any(sets_a_key)
    }

    fn relevance_of_note(&self, note: &Note) -> Relevance {
        let is_fault = self.run.edit_events.contains(&Some(note.event));
        match note.bearing {
            Bearing::Happens if is_fault => Relevance::Evidence,
            Bearing::Happens if note.strong => Relevance::Consequence,
            Bearing::Happens | Bearing::Explains => Relevance::Context,
            Bearing::Concludes => Relevance::Routine,
        }
    }
}
