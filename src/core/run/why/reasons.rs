//! The direct reasons for one event: those that its node knew, and those that only an observer sees.

use super::misled::{lag, look};
use super::refusal::put_off;
use super::walk::{Walk, answer, ended};
use crate::judge::{Ask, LockId, Operation, Rejection, Testimony, TruthEnd};
use crate::run::run::Run;
use crate::sim::{Event, EventId, Micros, MsgId, What, sort};
use crate::systems::resource::check::Check;

/// All reasons for an event: those known to its node, and those that only an observer sees.
pub fn reasons(run: &Run, id: EventId) -> Vec<EventId> {
    let mut found = [known(run, id), observed(run, id)].concat();
    sort(&mut found);
    found.dedup();
    found
}

/// The reasons that had reached the event's node. The event depends causally on them.
pub fn known(run: &Run, id: EventId) -> Vec<EventId> {
    let Some(event) = run.record.events.get(id.0 as usize) else { return Vec::new() };
    let walk = Walk { run, id, event };
    let mut found = match event.note() {
        Some(note) => walk.of_note(note),
        None => walk.of_happening(),
    };
    found.retain(|reason| *reason < id);
    found
}

/// The reasons that only an observer sees. They include the judge's findings, and faults that
/// blocked a message or silenced a client.
pub fn observed(run: &Run, id: EventId) -> Vec<EventId> {
    let Some(event) = run.record.events.get(id.0 as usize) else { return Vec::new() };
    let walk = Walk { run, id, event };
    let mut found = match (&event.what, event.note()) {
        (What::Deliver(msg), _) => walk.delayed(*msg),
        (_, Some(Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome, _)))
            if outcome.unknown() =>
        {
            match put_off(run, id) {
                Some(queued) => vec![queued],
                None => walk.asked().map_or_else(Vec::new, |msg| walk.kept_away(msg)),
            }
        }
        (_, Some(Testimony::Lapse { client, heard, silent, span, .. })) => {
            // If the clock has stopped in between, the measured silence gives the wrong start time.
            let counted = Micros(event.at.0.saturating_sub(silent.0));
            walk.silence(*client, counted.min(*heard), *span)
        }
        (_, Some(Testimony::Reject(..))) => lag(run, id)
            .into_iter()
            .flat_map(|lag| lag.kept.into_iter().chain([lag.grant.0]))
            .collect(),
        (_, Some(Testimony::Believe(_, grant, _))) => ended(run, *grant, id).into_iter().collect(),
        (_, Some(Testimony::Doubt(..))) => {
            walk.vain_renewals().into_iter().flat_map(|(_, msg)| walk.kept_away(msg)).collect()
        }
        _ => Vec::new(),
    };
    let all = &run.judgement.findings;
    let first = all.partition_point(|f| f.event() < id);
    for finding in all[first..].iter().take_while(|f| f.event() == id) {
        found.extend(walk.judged(finding));
    }
    found.retain(|reason| *reason < id);
    found
}

/// The event that made a resource reject an operation, if any.
pub fn refuser(run: &Run, id: EventId) -> Option<EventId> {
    let event = run.record.events.get(id.0 as usize)?;
    match event.note()? {
        Testimony::Reject(op, _, why) => Walk { run, id, event }.refused(op, *why),
        _ => None,
    }
}

impl Walk<'_> {
    fn of_note(&self, note: &Testimony) -> Vec<EventId> {
        let me = self.event.node;
        let further = match note {
            // The program acquires and releases on its own initiative.
            Testimony::Ask { ask: Ask::Acquire, first: true, .. }
            | Testimony::Ask { ask: Ask::Release, .. } => return self.wakes(),
            Testimony::Ask { ask: Ask::Acquire, lock, .. } => {
                let first = self.said(me, |n| {
                    matches!(n, Testimony::Ask { ask: Ask::Acquire, first: true, lock: l, .. } if l == lock)
                });
                return [self.wakes(), first.into_iter().collect()].concat();
            }
            Testimony::Ask { ask: Ask::Renew, lock, .. } | Testimony::Check(lock, ..) => {
                let belief = |n: &Testimony| matches!(n, Testimony::Believe(l, ..) if l == lock);
                return self.under(*lock, self.said(me, belief));
            }
            Testimony::Read(op) | Testimony::Write(op, _) => {
                let belief = op.grant.and_then(|grant| {
                    self.said(me, |n| matches!(n, Testimony::Believe(_, g, _) if *g == grant))
                });
                return self.under(op.lock, belief);
            }
            Testimony::Doubt(..) => self.vain_renewals().into_iter().map(|(id, _)| id).collect(),
            Testimony::Lapse { heard, .. } => return self.counts_since(*heard),
            Testimony::Free(grant, TruthEnd::Expired(_)) => self.counted_by(*grant),
            Testimony::Accept(op, ..)
            | Testimony::Admit(op, ..)
            | Testimony::Mark(op)
            | Testimony::Serve(op, ..) => self.let_in(op).into_iter().collect(),
            Testimony::Grant { client, .. } if *client == me => {
                look(self.run, self.id).map(|look| look.asked).into_iter().collect()
            }
            Testimony::Grant { lock, client, .. } => {
                let queued = self.said(
                    me,
                    |n| matches!(n, Testimony::Queue(l, c, _) if (l, c) == (lock, client)),
                );
                let ran_out = |n: &Testimony| match n {
                    Testimony::Free(grant, why) => {
                        *why != TruthEnd::Released && self.lock_of(*grant) == Some(*lock)
                    }
                    _ => false,
                };
                // A normal release needs no explanation. Any other end of a grant is a reason.
                let freed = self.said(me, ran_out);
                queued.into_iter().chain(freed).collect()
            }
            Testimony::Queue(lock, client, why) => {
                self.kept_from(*lock, *client, Ask::Acquire, *why)
            }
            Testimony::Refuse(lock, client, ask, why) => self.kept_from(*lock, *client, *ask, *why),
            Testimony::Answer(lock, Ask::Acquire, _) if let Some(count) = self.counted(*lock) => {
                return vec![count];
            }
            Testimony::Reject(op, _, why) => self.refused(op, *why).into_iter().collect(),
            _ => return self.causes(),
        };
        [self.causes(), further].concat()
    }

    fn of_happening(&self) -> Vec<EventId> {
        let me = self.event.node;
        let earlier = match self.event.what {
            // Overlapping pauses merge, and each one is a reason.
            What::Resume => {
                let woken = self.last(me, |e| matches!(e.what, What::Resume)).map_or(0, |e| e.0);
                let paused = |(_, e): &(EventId, &Event<Testimony>)| {
                    e.node == me && matches!(e.what, What::Halt(..))
                };
                self.before()
                    .take_while(|(id, _)| id.0 >= woken)
                    .filter(paused)
                    .map(|p| p.0)
                    .collect()
            }
            What::Restart => {
                self.last(me, |e| matches!(e.what, What::Crash(_))).into_iter().collect()
            }
            What::Hold(_) => self.holding_cut().into_iter().collect(),
            // An edit chose this stop, so the run contains no reason for it.
            What::Halt(..) => return Vec::new(),
            _ => Vec::new(),
        };
        [self.causes(), earlier].concat()
    }

    /// The events that woke the program for this line: a resume or a notice.
    fn wakes(&self) -> Vec<EventId> {
        let (mut near, mut found) = (self.causes(), Vec::new());
        while let Some(id) = near.pop() {
            let cause = self.run.record.event(id);
            match cause.what {
                What::Resume | What::Handle(_) => found.push(id),
                // One line may emit several notes in one instant.
                What::Note(_) if (cause.node, cause.at) == (self.event.node, self.event.at) => {
                    near.extend(cause.causes.iter());
                }
                _ => {}
            }
        }
        found
    }

    /// The reasons for a line that runs under a belief, or after its end. Without a belief, the
    /// reason is the previous line.
    fn under(&self, lock: LockId, belief: Option<EventId>) -> Vec<EventId> {
        match belief {
            Some(belief) => {
                let lost = self.lost(lock, belief).into_iter();
                [self.wakes(), vec![belief], lost.collect()].concat()
            }
            None => self.causes(),
        }
    }

    /// The earlier event at the resource that made it reject an operation.
    fn refused(&self, op: &Operation, why: Rejection) -> Option<EventId> {
        let me = self.event.node;
        match why {
            Rejection::Lower(seen) | Rejection::Again(seen) => {
                let only_fenced = op.fenced && self.run.check(self.id) == Check::None;
                let shown = |n: &Testimony, lock: Option<LockId>| match n {
                    Testimony::Accept(other, ..) | Testimony::Serve(other, ..) => {
                        let counts = other.fenced || !only_fenced;
                        counts && lock.is_none_or(|l| l == other.lock) && other.token == Some(seen)
                    }
                    Testimony::Hand(of, token, None) => {
                        lock.is_none_or(|l| l == *of) && *token == seen
                    }
                    _ => false,
                };
                // If all locks share one high-water mark, another lock's token may have set it.
                let own = self.said(me, |n| shown(n, Some(op.lock)));
                own.or_else(|| self.said(me, |n| shown(n, None)))
            }
            Rejection::Version => self
                .said(me, |n| matches!(n, Testimony::Accept(other, ..) if other.cell == op.cell)),
            _ => None,
        }
    }

    /// The events that delayed a message in flight.
    fn delayed(&self, msg: MsgId) -> Vec<EventId> {
        let held = self.latest(|e| matches!(e.what, What::Hold(own) if own == msg));
        let info = self.run.record.message(msg);
        let healed = held.and_then(|held| {
            let healed = |e: &Event<Testimony>| matches!(e.what, What::Heal(own) if own == info.to);
            self.last(info.from, healed).filter(|heal| *heal > held)
        });
        held.into_iter().chain(healed).collect()
    }

    /// Follows this event's causes to the request that the client stopped waiting for.
    fn asked(&self) -> Option<MsgId> {
        let mut causes = self.causes();
        // A reset, or a timer that was set with the request.
        while let Some(cause) = causes.pop() {
            let event = self.run.record.event(cause);
            match event.message() {
                Some(msg) if event.node == self.event.node => return Some(msg),
                _ => causes.extend(event.causes.iter()),
            }
        }
        None
    }

    /// Why a request got no reply. The request or reply was lost or held, or the receiver was
    /// stopped.
    fn kept_away(&self, asked: MsgId) -> Vec<EventId> {
        let answer = answer(self.run, asked, self.id);
        let of_message = |msg: MsgId| {
            let lost = self.run.record.message(msg).lost;
            let held = self.latest(|e| matches!(e.what, What::Hold(own) if own == msg));
            lost.into_iter().chain(held)
        };
        let mut found: Vec<EventId> =
            [Some(asked), answer].into_iter().flatten().flat_map(of_message).collect();
        if found.is_empty() && answer.is_none() {
            let peer = self.run.record.message(asked).to;
            let stands = |e: &Event<Testimony>| {
                matches!(e.what, What::Halt(..) | What::Resume | What::Crash(_) | What::Restart)
            };
            found.extend(self.last(peer, stands).filter(|id| {
                matches!(self.run.record.event(*id).what, What::Halt(..) | What::Crash(_))
            }));
        }
        found
    }
}
