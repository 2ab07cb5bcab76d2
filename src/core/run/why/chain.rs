//! Follows an event's reasons back to their origin, and selects the steps that a reader needs.

use super::misled::is_presumed;
use super::reasons::{known, reasons};
use crate::judge::{Ask, Testimony, TruthEnd};
use crate::run::event::{self, Weight};
use crate::run::run::Run;
use crate::sim::{EventId, What, sort};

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
    let decisive: Vec<EventId> = events.iter().flat_map(|id| decisive(run, *id)).collect();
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
            | What::Fault(..)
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

/// Minor events that an explanation must still include. An expiry needs the renewal that it was
/// counted from. A request needs the end of the belief that it was sent under.
fn decisive(run: &Run, id: EventId) -> Vec<EventId> {
    let mut found = known(run, id);
    found.retain(|reason| {
        let reason = run.record.event(*reason).note();
        match run.record.event(id).note() {
            Some(Testimony::Free(_, TruthEnd::Expired(_))) => {
                matches!(reason, Some(Testimony::Extend(..)))
            }
            Some(
                Testimony::Read(_)
                | Testimony::Write(..)
                | Testimony::Check(..)
                | Testimony::Ask { ask: Ask::Renew, .. },
            ) => matches!(reason, Some(Testimony::Doubt(..))),
            _ => false,
        }
    });
    found
}
