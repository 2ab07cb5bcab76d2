//! Periodicity detection: finds when the rest of the world starts repeating while one process is
//! paused.
//!
//! Servers that exchange heartbeats never go idle. A pause that ends one period later finds the
//! same state and has the same effects, one period later. So the resume times of one period
//! represent all later ones. The exception is a resume too late for its effects to finish within
//! the run.
//!
//! Detection uses the actual events up to the end of the run. They must repeat exactly, to the
//! microsecond, at least four times. One random draw, fault or timer that breaks the pattern
//! restarts the count.
//!
//! A time comparison without a timer leaves no event. So the deadlines of all processes and the
//! timers of the paused process must have passed first. The pause must also have lasted twice the
//! longest duration in any setting. An edit that names a message by number disables detection,
//! because message numbers grow with each period.

use super::mix::Mix;
use crate::judge::Testimony;
use crate::run::event;
use crate::sim::{Event, MessageInfo, Micros, Pending, Sink, World};
use crate::systems::{Body, Fact, Locks};

/// The minimum number of repetitions.
const TIMES: u64 = 4;
/// The maximum number of events in a period.
const LONGEST: usize = 400;

/// The kind number of the first timer in a [`Pending`]. Higher numbers are other timers and rarer
/// kinds.
const TIMER: u32 = 2;

/// A timed log of event hashes. The hashes leave out increasing counters.
#[derive(Default)]
pub(super) struct Tape {
    words: Vec<(Micros, u64)>,
    /// A hash of each message's sender, receiver and name.
    messages: Vec<u64>,
}

impl Tape {
    /// Logs a handled queue entry, which may emit no event.
    pub fn handled(&mut self, due: &Pending) {
        let mut word = Mix::default().with_text("handled");
        word.add(due.whom.map_or(u64::MAX, |p| u64::from(p.0)));
        // Timer numbers increase, so all timers hash alike.
        word.add(u64::from(due.what.0.min(TIMER)));
        self.words.push((due.at, word.sum()));
    }
}

impl Sink<Locks> for Tape {
    fn event(&mut self, event: Event<Testimony>) {
        let mut word = Mix::default().with_text(event::kind(&event));
        word.add(u64::from(event.node.0));
        let message = event.message().and_then(|m| self.messages.get(m.0 as usize));
        word.add(message.copied().unwrap_or_default());
        self.words.push((event.at, word.sum()));
    }

    fn message(&mut self, message: MessageInfo<Body>) {
        let mut word = Mix::default().with_text(message.body.name);
        word.add(u64::from(message.from.0) << 16 | u64::from(message.to.0));
        self.messages.push(word.sum());
    }
}

/// The periodicity of a world.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Repeat {
    /// When the repetition begins.
    pub from: Micros,
    /// The length of one period.
    pub period: Micros,
}

/// Finds the periodicity of a finished world from its `tape`. The result begins no earlier than
/// `least`.
pub(super) fn repeat(world: &World<Locks>, tape: &Tape, least: Micros) -> Option<Repeat> {
    let plan = world.plan();
    let end = plan.until;
    if !plan.message_faults.is_empty() {
        return None;
    }
    let found = periodic(&tape.words, end)?;
    let everybody = (0..plan.procs.len() as u16).map(crate::sim::ProcId);
    let mut from = found.from.max(least);
    for fact in everybody.flat_map(|p| world.facts(p)) {
        match fact {
            Fact::Ring { until: Some(until), .. } if until <= end => from = from.max(until),
            Fact::Ring { .. } => return None,
            _ => {}
        }
    }
    (end.since(from) >= Micros(TIMES * found.period.0)).then_some(Repeat { from, ..found })
}

/// Finds the shortest period at the end of a tape, and when the repetition begins.
fn periodic(words: &[(Micros, u64)], end: Micros) -> Option<Repeat> {
    let (last, earlier) = words.split_last()?;
    let candidates = earlier.iter().enumerate().rev().take(LONGEST);
    for (place, word) in candidates.filter(|(_, word)| word.1 == last.1) {
        let (period, count) = (last.0.since(word.0), earlier.len() - place);
        // The next expected entry must not be overdue at the end.
        let next = words.get(place + 1).map_or(last.0, |next| next.0).plus(period);
        if period == Micros::ZERO || next <= end {
            continue;
        }
        let pairs = words.iter().zip(words.iter().skip(count)).rev();
        let same = |(a, b): &(&(Micros, u64), &(Micros, u64))| {
            a.1 == b.1 && b.0.since(a.0) == period && a.0 <= b.0
        };
        let alike = pairs.take_while(same).count();
        // The repetition begins after the last mismatch. Without a mismatch it begins at the first
        // entry, because the silence before that differs.
        let odd = (words.len() - count).checked_sub(alike + 1).and_then(|odd| words.get(odd));
        let first = words.first().map_or(end, |first| first.0);
        let from = odd.map_or(first, |odd| odd.0.plus(Micros(1)));
        if end.since(from) >= Micros(TIMES * period.0) {
            return Some(Repeat { from, period });
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tape(words: &[(u64, u64)]) -> Vec<(Micros, u64)> {
        words.iter().map(|(at, word)| (Micros(*at), *word)).collect()
    }

    #[test]
    fn what_repeats_itself_to_the_end_is_seen_and_nothing_else() {
        // After the 9, the values 7 and 8 repeat every ten microseconds.
        let mut words = vec![(3, 7), (12, 9)];
        words.extend((2..9).flat_map(|n| [(n * 10 + 3, 7), (n * 10 + 5, 8)]));
        let whole = tape(&words);
        let found = Some(Repeat { from: Micros(13), period: Micros(10) });
        assert_eq!(periodic(&whole, Micros(90)), found);
        // Not periodic: a long silence at the end, an extra entry, a late entry.
        assert_eq!(periodic(&whole, Micros(96)), None);
        for odd in [(84, 1), (85, 7)] {
            let mut other = words.clone();
            other.push(odd);
            crate::sim::sort(&mut other);
            assert_eq!(periodic(&tape(&other), Micros(90)), None, "{odd:?}");
        }
        let mut late = words.clone();
        late[12].0 += 1;
        assert_eq!(periodic(&tape(&late), Micros(90)), None);
        assert_eq!(periodic(&whole[8..], Micros(90)), None, "it is not seen often enough");
    }
}
