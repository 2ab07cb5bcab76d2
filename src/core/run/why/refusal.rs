//! Causes of refused and queued lock requests.

use super::walk::{Walk, answer};
use crate::judge::{Ask, IntervalKind, LockId, Reason, Testimony, TruthEnd};
use crate::run::run::Run;
use crate::sim::{Event, EventId, Outcome, ProcId, What};
use crate::systems::Deployment;

/// The event that kept a client waiting, if its acquire timed out although the service had
/// answered: its place in the queue, or the grant of the holder that it has polled.
pub fn put_off(run: &Run, id: EventId) -> Option<EventId> {
    let event = run.record.events.get(id.0 as usize)?;
    let Testimony::Answer(lock, Ask::Acquire, Outcome::Timeout) = event.note()? else {
        return None;
    };
    let walk = Walk { run, id, event };
    let asks =
        |n: &Testimony| matches!(n, Testimony::Ask { lock: l, ask: Ask::Acquire, .. } if l == lock);
    let asked = walk.said(event.node, asks)?;
    let queued = walk.before().take_while(|(id, _)| *id > asked).find(|(_, e)| {
        matches!(e.note(), Some(Testimony::Queue(l, who, _)) if (l, who) == (lock, &event.node))
    });
    let Some(queued) = queued else { return walk.polled_holder(*lock, asked) };
    // If the client never learned that it was queued, its request counts as unanswered.
    let heard = run.record.event(asked).message().is_none_or(|msg| {
        let answer = answer(run, msg, id).map(|answer| run.record.message(answer));
        answer.is_some_and(|answer| answer.delivered.is_some_and(|at| at < id))
    });
    heard.then_some(queued.0)
}

/// The refusal that made a client give up its acquire, if any.
pub fn refused(run: &Run, id: EventId) -> Option<EventId> {
    let event = run.record.events.get(id.0 as usize)?;
    let Testimony::Answer(lock, Ask::Acquire, Outcome::Refused) = event.note()? else {
        return None;
    };
    let refuses = |e: &Event<Testimony>| match e.note() {
        Some(Testimony::Refuse(l, who, Ask::Acquire, _)) => (l, who) == (lock, &event.node),
        _ => false,
    };
    Walk { run, id, event }.latest(refuses)
}

impl Walk<'_> {
    /// The grant that a client's last poll has found, if the server has answered every request
    /// since. One of several servers may answer with an error, which leaves the outcome open.
    fn polled_holder(&self, lock: LockId, asked: EventId) -> Option<EventId> {
        let (run, record) = (self.run, &self.run.record);
        let poll = record.event(asked).message()?;
        let (client, server) = (self.event.node, record.message(poll).to);
        let reply = |request| {
            let reply = record.message(answer(run, request, self.id)?);
            reply.delivered.filter(|at| *at < self.id).map(|_| reply.sent)
        };
        let mut since = self.before().take_while(|(id, _)| *id > asked);
        let is_open = |(_, e): (EventId, &Event<Testimony>)| match e.what {
            What::Send(sent, _) if (e.node, record.message(sent).to) == (client, server) => {
                reply(sent).is_none()
            }
            _ => false,
        };
        if !matches!(run.names().deployment, Deployment::Primary) || since.any(is_open) {
            return None;
        }
        let id = reply(poll)?;
        let mut truths = Walk { run, id, event: record.event(id) }.truths(lock);
        truths.find(|truth| truth.client != client).map(|truth| truth.began)
    }

    /// Why a request was refused or queued. For an acquire: the blocking grants, or the expiry that
    /// started a lock delay. For other requests: the end of the client's last grant.
    pub(super) fn kept_from(
        &self,
        lock: LockId,
        client: ProcId,
        ask: Ask,
        why: Reason,
    ) -> Vec<EventId> {
        if ask != Ask::Acquire {
            let own =
                self.run.judgement.intervals.iter().filter(|i| {
                    i.kind == IntervalKind::Truth && (i.lock, i.client) == (lock, client)
                });
            let ended = own.filter_map(|i| i.ended).filter(|end| *end < self.id).max();
            return ended.into_iter().collect();
        }
        if let Reason::Delay(_) = why {
            let expired = self.said(self.event.node, |n| match n {
                Testimony::Free(grant, TruthEnd::Expired(_)) => self.lock_of(*grant) == Some(lock),
                _ => false,
            });
            return expired.into_iter().collect();
        }
        let other = self.truths(lock).any(|i| i.client != client);
        // A restarted client may be blocked by its own earlier grant.
        let held = self.truths(lock).filter(|i| !other || i.client != client);
        held.map(|i| i.began).collect()
    }

    /// The vote count that made a client's acquire fail. The later clean-up messages are not the
    /// cause.
    pub(super) fn counted(&self, lock: LockId) -> Option<EventId> {
        let (event, me) = (self.event, self.event.node);
        let counts = |e: &Event<Testimony>| match e.note() {
            Some(Testimony::Count(of, Ask::Acquire, _, _, None)) => *of == lock && e.at == event.at,
            _ => false,
        };
        self.last(me, counts)
    }
}
