//! Causal analysis: follows an event's recorded causes back to their origin.
//!
//! The record names the causes of each handler call and each program line. A program line also
//! depends on all earlier lines, but that explains nothing. So the walk jumps to the belief that
//! the program acts on, or to the pause that just ended. A server replies from its state, so the
//! walk continues with the events that produced that state.

mod judged;
mod misled;
mod refusal;
mod since;

pub use misled::{Lag, MisreadQueue, is_presumed, lag, look};
pub use refusal::{put_off, refused};
pub use since::forgotten;

use super::event::{self, Weight};
use super::run::Run;
use crate::judge::{
    Ask, Grant, Interval, IntervalKind, LockId, Operation, Rejection, Testimony, TruthEnd,
};
use crate::sim::{Event, EventId, MessageInfo, Micros, MsgId, ProcId, What, sort};
use crate::systems::Body;

/// The maximum number of steps in an explanation. Longer explanations omit steps in the middle.
const MOST_STEPS: usize = 12;
/// The number of steps kept before the omitted ones.
const BEFORE_GAP: usize = 3;

/// The explanation of an event, starting at its first cause.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct CauseChain {
    /// The events that a reader needs, in order; the last one is the event itself.
    pub events: Vec<EventId>,
    /// The number of steps omitted after the first few.
    pub left_out: usize,
}

/// All direct and indirect causes of an event, in order. The event itself comes last.
pub fn thread(run: &Run, id: EventId) -> Vec<EventId> {
    let length = (id.0 as usize + 1).min(run.record.events.len());
    let mut part = vec![false; length];
    if let Some(last) = part.last_mut() {
        *last = true;
    }
    // Every reason lies before what it explains, so one pass backwards finds them all.
    for index in (0..length).rev() {
        if !part[index] {
            continue;
        }
        let event = &run.record.events[index];
        let mut found = reasons(run, EventId(index as u32));
        let itself = index + 1 == length;
        if itself && found.is_empty() {
            // Without any other reason, the previous program line is better than no explanation.
            found.extend(event.causes.iter());
        }
        let waits = matches!(
            event.note(),
            Some(Testimony::Queue(..) | Testimony::Refuse(_, _, Ask::Acquire, _))
        );
        if waits && !itself {
            // A client's wait explains later events. How the earlier holders got the lock is
            // irrelevant here.
            found = event.causes.iter().collect();
        }
        for reason in found {
            part[reason.0 as usize] = true;
        }
    }
    (0..length).filter(|i| part[*i]).map(|i| EventId(i as u32)).collect()
}

/// Selects the key events of a causal chain: its start, decisions, faults and the last event's
/// immediate causes.
pub fn steps(run: &Run, thread: &[EventId]) -> CauseChain {
    let Some(last) = thread.last().copied() else { return CauseChain::default() };
    let at_once = at_once(run, last);
    let weighs = |id: &EventId, least| event::weight(run.record.event(*id)) >= least;
    let first = thread.iter().position(|id| weighs(id, Weight::Step));
    let told = |(index, id): &(usize, &EventId)| {
        Some(*index) == first
            || **id == last
            || at_once.contains(id)
            || is_presumed(run, **id)
            || weighs(id, Weight::Decision)
            || went_wrong(&run.record.event(**id).what)
    };
    let told = thread.iter().enumerate().filter(told).map(|(_, id)| *id);
    let mut events: Vec<EventId> = told.collect();
    let decisive: Vec<EventId> = events.iter().flat_map(|id| since::decisive(run, *id)).collect();
    events.extend(decisive);
    sort(&mut events);
    events.dedup();
    let left_out = events.len().saturating_sub(MOST_STEPS);
    if left_out > 0 {
        events.drain(BEFORE_GAP..BEFORE_GAP + left_out);
    }
    CauseChain { events, left_out }
}

/// Whether an event is external to all programs, such as a fault.
fn went_wrong(what: &What<Testimony>) -> bool {
    matches!(
        what,
        What::Cut(_)
            | What::Heal(_)
            | What::Hold(_)
            | What::Lose(_)
            | What::Reset(_)
            | What::ClockStep(_)
            | What::ClockRate(_)
            | What::Set(_)
            | What::Outside(_)
            | What::Restart
            | What::Copy(..)
            | What::PauseTask(..)
    )
}

/// The nearest reasons that are worth a sentence.
fn at_once(run: &Run, id: EventId) -> Vec<EventId> {
    let (mut near, mut found) = (reasons(run, id), Vec::new());
    while let Some(reason) = near.pop() {
        if event::weight(run.record.event(reason)) > Weight::Detail {
            found.push(reason);
        } else {
            near.extend(reasons(run, reason));
        }
    }
    found
}

/// All reasons for an event: those known to its node, and those that only an observer sees.
pub fn reasons(run: &Run, id: EventId) -> Vec<EventId> {
    let mut found = known(run, id);
    found.extend(observed(run, id));
    found.retain(|reason| *reason < id);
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
        (_, Some(Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome)))
            if outcome.unknown() =>
        {
            let queued = put_off(run, id);
            queued
                .map(|queued| vec![queued])
                .unwrap_or_else(|| walk.asked().map_or_else(Vec::new, |msg| walk.kept_away(msg)))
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

struct Walk<'r> {
    run: &'r Run,
    id: EventId,
    event: &'r Event<Testimony>,
}

impl<'r> Walk<'r> {
    fn causes(&self) -> Vec<EventId> {
        self.event.causes.iter().collect()
    }

    /// The events before this one, the latest first.
    fn before(&self) -> impl Iterator<Item = (EventId, &'r Event<Testimony>)> + 'r {
        let events = &self.run.record.events[..self.id.0 as usize];
        events.iter().enumerate().rev().map(|(i, e)| (EventId(i as u32), e))
    }

    /// A node's latest earlier event that matches the predicate.
    fn last(&self, node: ProcId, fits: impl Fn(&Event<Testimony>) -> bool) -> Option<EventId> {
        let mut before = self.before();
        before.find(|(_, e)| e.node == node && fits(e)).map(|(id, _)| id)
    }

    /// A node's latest earlier testimony that matches the predicate.
    fn said(&self, node: ProcId, fits: impl Fn(&Testimony) -> bool) -> Option<EventId> {
        self.last(node, |e| e.note().is_some_and(&fits))
    }

    fn of_note(&self, note: &Testimony) -> Vec<EventId> {
        let me = self.event.node;
        match note {
            // The program acquires and releases on its own initiative.
            Testimony::Ask { ask: Ask::Acquire, first: true, .. }
            | Testimony::Ask { ask: Ask::Release, .. } => self.wakes(),
            Testimony::Ask { ask: Ask::Acquire, lock, .. } => {
                let first = self.said(me, |n| {
                    matches!(n, Testimony::Ask { ask: Ask::Acquire, first: true, lock: l, .. } if l == lock)
                });
                [self.wakes(), first.into_iter().collect()].concat()
            }
            Testimony::Ask { ask: Ask::Renew, lock, .. } | Testimony::Check(lock, _) => {
                let belief = |n: &Testimony| matches!(n, Testimony::Believe(l, ..) if l == lock);
                self.under(*lock, self.said(me, belief))
            }
            Testimony::Read(op) | Testimony::Write(op, _) => {
                let belief = op.grant.and_then(|grant| {
                    self.said(me, |n| matches!(n, Testimony::Believe(_, g, _) if *g == grant))
                });
                self.under(op.lock, belief)
            }
            Testimony::Doubt(..) => {
                let asked = self.vain_renewals().into_iter().map(|(id, _)| id);
                [self.causes(), asked.collect()].concat()
            }
            Testimony::Lapse { heard, .. } => self.counts_since(*heard),
            Testimony::Free(grant, TruthEnd::Expired(_)) => {
                [self.causes(), self.counted_by(*grant)].concat()
            }
            Testimony::Accept(op, ..)
            | Testimony::Admit(op, ..)
            | Testimony::Mark(op)
            | Testimony::Serve(op, ..) => {
                [self.causes(), self.let_in(op).into_iter().collect()].concat()
            }
            Testimony::Grant { client, .. } if *client == me => {
                let asked = look(self.run, self.id).map(|look| look.asked);
                [self.causes(), asked.into_iter().collect()].concat()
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
                [self.causes(), queued.into_iter().chain(freed).collect()].concat()
            }
            Testimony::Queue(lock, client, why) => {
                [self.causes(), self.kept_from(*lock, *client, Ask::Acquire, *why)].concat()
            }
            Testimony::Refuse(lock, client, ask, why) => {
                [self.causes(), self.kept_from(*lock, *client, *ask, *why)].concat()
            }
            Testimony::Answer(lock, Ask::Acquire, _) => {
                self.counted(*lock).map_or_else(|| self.causes(), |count| vec![count])
            }
            Testimony::Reject(op, _, why) => {
                [self.causes(), self.refused(op, *why).into_iter().collect()].concat()
            }
            _ => self.causes(),
        }
    }

    fn of_happening(&self) -> Vec<EventId> {
        let me = self.event.node;
        let earlier = match self.event.what {
            // Overlapping pauses merge, and each one is a reason.
            What::Resume => {
                let woken = self.last(me, |e| e.what == What::Resume).map_or(0, |e| e.0);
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
            What::Hold(msg) => {
                let to = self.run.record.message(msg).to;
                self.last(me, |e| e.what == What::Cut(to)).into_iter().collect()
            }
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

    fn lock_of(&self, grant: Grant) -> Option<LockId> {
        match self.run.record.events.get(grant.0.0 as usize)?.note()? {
            Testimony::Grant { lock, .. } => Some(*lock),
            _ => None,
        }
    }

    /// The truths of a lock that were open just before this event.
    fn truths(&self, lock: LockId) -> impl Iterator<Item = &'r Interval> + use<'r> {
        let id = self.id;
        self.run.judgement.intervals.iter().filter(move |i| {
            let open = i.began < id && i.ended.is_none_or(|end| end > id);
            i.kind == IntervalKind::Truth && i.lock == lock && open
        })
    }

    /// The earlier event at the resource that made it reject an operation.
    fn refused(&self, op: &Operation, why: Rejection) -> Option<EventId> {
        let me = self.event.node;
        match why {
            Rejection::Lower(seen) | Rejection::Again(seen) => {
                let shown = |n: &Testimony, lock: Option<LockId>| match n {
                    Testimony::Accept(other, ..) | Testimony::Serve(other, ..) => {
                        lock.is_none_or(|l| l == other.lock) && other.token == Some(seen)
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
        let held = self.before().find(|(_, e)| e.what == What::Hold(msg)).map(|(id, _)| id);
        let info = self.run.record.message(msg);
        let healed = held.and_then(|held| {
            let healed = |e: &Event<Testimony>| e.what == What::Heal(info.to);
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
            let held = self.before().find(|(_, e)| e.what == What::Hold(msg)).map(|(id, _)| id);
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
