//! Finds the divergence of two runs: the first event in which they differ.

use super::event;
use super::run::Run;
use crate::judge::Testimony;
use crate::sim::{Event, EventId, Micros};

/// The divergence of two runs: the first differing event on each side.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Divergence {
    /// The first differing event of the first run. `None` if that run has no more events.
    pub here: Option<EventId>,
    /// The first differing event of the second run, if any.
    pub there: Option<EventId>,
    /// The time of the earlier of the two events.
    pub at: Micros,
}

impl Divergence {
    /// Compares two runs event by event. Returns `None` if they are equal.
    ///
    /// Only events count. A different setting alone is not a divergence.
    pub fn of(here: &Run, there: &Run) -> Option<Divergence> {
        let (own, other) = (&here.record.events, &there.record.events);
        let known = here.names().nodes == there.names().nodes;
        let same = |(a, b): &(&Event<Testimony>, &Event<Testimony>)| {
            if known {
                *a == *b && said(here, a) == said(there, b)
            } else {
                alike(here, a, there, b)
            }
        };
        let count = own.iter().zip(other).take_while(same).count();
        let at = |run: &Run| run.record.events.get(count).map(|e| e.at);
        let first = [at(here), at(there)].into_iter().flatten().min()?;
        let event = |run: &Run| at(run).map(|_| EventId(count as u32));
        Some(Divergence { here: event(here), there: event(there), at: first })
    }
}

/// The user-visible content of an event's message: its token, and the token that a read presents to
/// the resource.
fn said(run: &Run, event: &Event<Testimony>) -> [Option<i64>; 2] {
    let carried = event.message().and_then(|_| event::token(&run.record, event));
    [carried, run.read_token(event)].map(|token| token.map(|t| t.0))
}

/// Compares events of runs with different nodes. Only time, node id and kind are comparable.
fn alike(here: &Run, a: &Event<Testimony>, there: &Run, b: &Event<Testimony>) -> bool {
    let node = |run: &Run, e: &Event<Testimony>| run.names().node(e.node).id.clone();
    a.at == b.at && event::kind(a) == event::kind(b) && node(here, a) == node(there, b)
}
