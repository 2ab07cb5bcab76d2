//! Looks up earlier events, starting from the event to explain.

use crate::judge::{Grant, Interval, IntervalKind, LockId, Testimony};
use crate::run::run::Run;
use crate::sim::{Event, EventId, MessageInfo, MsgId, ProcId, What};
use crate::systems::Body;

/// The event to explain, in its run.
pub(super) struct Walk<'r> {
    pub(super) run: &'r Run,
    pub(super) id: EventId,
    pub(super) event: &'r Event<Testimony>,
}

impl<'r> Walk<'r> {
    pub(super) fn causes(&self) -> Vec<EventId> {
        self.event.causes.iter().collect()
    }

    /// The events before this one, the latest first.
    pub(super) fn before(&self) -> impl Iterator<Item = (EventId, &'r Event<Testimony>)> + 'r {
        let events = &self.run.record.events[..self.id.0 as usize];
        events.iter().enumerate().rev().map(|(i, e)| (EventId(i as u32), e))
    }

    /// The latest earlier event at any node that matches the predicate.
    pub(super) fn latest(&self, fits: impl Fn(&Event<Testimony>) -> bool) -> Option<EventId> {
        self.before().find(|(_, e)| fits(e)).map(|(id, _)| id)
    }

    /// A node's latest earlier event that matches the predicate.
    pub(super) fn last(
        &self,
        node: ProcId,
        fits: impl Fn(&Event<Testimony>) -> bool,
    ) -> Option<EventId> {
        self.latest(|e| e.node == node && fits(e))
    }

    /// A node's latest earlier testimony that matches the predicate.
    pub(super) fn said(&self, node: ProcId, fits: impl Fn(&Testimony) -> bool) -> Option<EventId> {
        self.last(node, |e| e.note().is_some_and(&fits))
    }

    /// The cut that holds this event's message, if the event is a hold.
    pub(super) fn holding_cut(&self) -> Option<EventId> {
        let What::Hold(msg) = self.event.what else { return None };
        let to = self.run.record.message(msg).to;
        self.last(self.event.node, |e| matches!(e.what, What::Cut(own) if own == to))
    }

    pub(super) fn lock_of(&self, grant: Grant) -> Option<LockId> {
        match self.run.record.events.get(grant.0.0 as usize)?.note()? {
            Testimony::Grant { lock, .. } => Some(*lock),
            _ => None,
        }
    }

    /// The truths of a lock that were open just before this event.
    pub(super) fn truths(&self, lock: LockId) -> impl Iterator<Item = &'r Interval> + use<'r> {
        let id = self.id;
        self.run.judgement.intervals.iter().filter(move |i| {
            let open = i.began < id && i.ended.is_none_or(|end| end > id);
            i.kind == IntervalKind::Truth && i.lock == lock && open
        })
    }
}

/// The message that answers a request, if one was sent before this event.
pub fn answer(run: &Run, asked: MsgId, before: EventId) -> Option<MsgId> {
    let messages = &run.record.messages;
    let request = messages.get(asked.0 as usize)?;
    let answers = |m: &&MessageInfo<Body>| {
        (m.from, m.to, m.body.request) == (request.to, request.from, request.body.request)
    };
    let later = messages.iter().enumerate().skip(asked.0 as usize);
    let sent = later.take_while(|(_, m)| m.sent <= before).filter(|(_, m)| answers(m));
    // A request may be answered in two steps: the last one counts.
    sent.last().map(|(index, _)| MsgId(index as u32))
}

/// The event that ended a grant's truth, if it precedes `before`.
pub fn ended(run: &Run, grant: Grant, before: EventId) -> Option<EventId> {
    let mut truths = run.judgement.intervals.iter();
    truths
        .find(|i| i.kind == IntervalKind::Truth && i.grant == grant)?
        .ended
        .filter(|end| *end < before)
}
