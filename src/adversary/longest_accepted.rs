//! Finds the longest delay that a program puts up with.
//!
//! With `if now() - start < 3000 break`, a reply after 2,999 ms does the most harm. No timer and no
//! step shows that moment, so a binary search over the delay finds it.

use lockscope_core::sim::{Discard, Micros, ProcId};

use crate::arena::{Arena, Fork};
use crate::faults::Kind;
use crate::strike::Strike;

/// A client that executes this many instructions as if nothing had happened has accepted a delay.
/// That is enough for a loop that asks seven nodes one by one, and then decides.
const INSTRUCTIONS: usize = 9;

/// The longest delay of the message at `place` after which its client still goes on as usual.
/// `before` is the run just before the delayed message. `None` if its client never reads the clock,
/// or accepts every delay or none.
pub(crate) fn longest_accepted(arena: &Arena, before: &Fork, place: Strike) -> Option<Micros> {
    // Clients have the lowest ids.
    let client = place.node.min(place.peer()?);
    let mut lines = arena.names().programs[usize::from(client.0)].iter().flatten();
    if place.kind != Kind::Delay || !lines.any(|line| line.contains("now")) {
        return None;
    }
    let undisturbed = next_instructions(arena, before.clone(), client);
    let length = |ticks: u64| Micros(ticks * arena.tick.0);
    let accepts = |ticks| {
        let delayed = arena.with(before, &[Strike { length: length(ticks), ..place }]);
        next_instructions(arena, delayed, client) == undisturbed
    };
    let (mut accepted, mut refused) = (0, arena.longest_of(Kind::Delay).0 / arena.tick.0);
    if accepts(refused) {
        return None;
    }
    while accepted + 1 < refused {
        let middle = accepted.midpoint(refused);
        if accepts(middle) {
            accepted = middle;
        } else {
            refused = middle;
        }
    }
    (accepted > 0).then(|| length(accepted))
}

/// Simulates on, and returns the verbs of the next instructions that the client executes.
fn next_instructions(arena: &Arena, mut fork: Fork, client: ProcId) -> Vec<&'static str> {
    let mut verbs = Vec::new();
    arena.counted(&mut fork.world, |world| {
        let mut known = world.executions().len();
        while verbs.len() < INSTRUCTIONS
            && !world.has_ended(client)
            && world.step_before(Micros(u64::MAX), &mut Discard)
        {
            let executed = world.executions()[known..].iter();
            verbs.extend(executed.filter_map(|(node, verb, _)| (*node == client).then_some(*verb)));
            known = world.executions().len();
        }
    });
    verbs
}
