//! How long a pause, a delay or a cut lasts.
//!
//! The *probe* is the run in which the fault has its greatest length. A shorter fault gives the same
//! run until it ends. So the probe shows every step after which the fault can end.

use lockscope_core::sim::{Micros, ProcId};

use crate::arena::{Arena, Fork, Grain};
use crate::faults::Kind;
use crate::strike::{Aim, Strike};
use crate::trace::{Bearing, Step, Trace};

/// Round lengths in milliseconds, for deadlines that no step and no timer shows.
const LADDER: [u64; 14] =
    [100, 250, 500, 1000, 1500, 2000, 3000, 4000, 5000, 7000, 10_000, 15_000, 20_000, 30_000];

/// A pause that outlasts the lock, at each of these places that is an instruction.
///
/// Such a pause breaks most designs. It takes one run, while all lengths of a place take hundreds.
pub(crate) fn long_pauses(arena: &Arena, places: &[Strike]) -> Vec<Strike> {
    let length = arena.ttl.plus(arena.ttl).min(arena.longest);
    let fits = |place: &&Strike| {
        matches!((place.kind, place.aim), (Kind::Pause, Aim::Before(..)))
            && length > arena.tick
            // A client holds no lock at its start.
            && place.at > arena.compiled.plan.procs[usize::from(place.node.0)].start
    };
    places.iter().filter(fits).map(|place| Strike { length, ..*place }).collect()
}

/// The strikes at one place, the shortest first. A place that has a length keeps it.
/// `fork` has not reached the place.
pub(crate) fn strikes_at(arena: &Arena, fork: &Fork, place: Strike, grain: Grain) -> Vec<Strike> {
    if !place.kind.has_length() || place.length > Micros::ZERO {
        return vec![place];
    }
    let probe = Probe::new(arena, fork, place);
    let mut lengths = match grain {
        Grain::Fine => probe.fine(),
        Grain::Coarse => probe.coarse(),
    };
    lengths.retain(|length| arena.tick < *length && *length <= arena.longest);
    lengths.sort_unstable();
    lengths.dedup();
    lengths.into_iter().map(|length| Strike { length, ..place }).collect()
}

struct Probe<'a> {
    arena: &'a Arena,
    place: Strike,
    trace: Trace,
    /// The deadlines that the nodes at both ends have when the fault begins.
    timers: Vec<(ProcId, Micros)>,
}

impl<'a> Probe<'a> {
    fn new(arena: &'a Arena, fork: &Fork, place: Strike) -> Probe<'a> {
        let strikes = [&fork.strikes[..], &[Strike { length: arena.longest, ..place }]].concat();
        let (mut trace, mut timers) = (Trace::default(), Vec::new());
        arena.counted(&mut arena.struck(&fork.world, &strikes), |world| {
            trace.follow(world, place.at.plus(Micros(1)));
            for node in [place.node].into_iter().chain(place.peer()) {
                timers.extend(world.timers_of(node).map(|at| (node, at)));
            }
            trace.follow(world, place.at.plus(arena.longest));
        });
        Probe { arena, place, trace, timers }
    }

    /// The lengths that end so many hops of a message before a moment: a little less, a little more.
    fn around(&self, moment: Micros, hops: u64) -> [Micros; 2] {
        let from = self.place.at.plus(Micros(hops * self.arena.latency.0));
        [moment.since(self.arena.tick).since(from), moment.plus(self.arena.tick).since(from)]
    }

    fn steps(&self, first: u32, with_last: bool) -> impl Iterator<Item = &Step> {
        let kept = self.trace.folded(first, with_last, self.arena.clients);
        kept.into_iter().map(|index| &self.trace.steps[index])
    }

    fn fine(&self) -> Vec<Micros> {
        let Probe { arena, place, .. } = self;
        let mut lengths = vec![arena.longest];
        lengths.extend(LADDER.map(Micros::from_millis));
        for step in self.steps(3, true).filter(|step| step.bearing > Bearing::None) {
            lengths.extend(self.around(step.at, 1));
            if step.bearing == Bearing::Direct {
                lengths.extend([0, 2, 3].map(|hops| self.around(step.at, hops)[1]));
            }
        }
        for moment in self.timers.iter().map(|timer| timer.1).chain([place.at.plus(arena.ttl)]) {
            lengths.extend((0..3).flat_map(|hops| self.around(moment, hops)));
        }
        lengths
    }

    fn coarse(&self) -> Vec<Micros> {
        let Probe { arena, place, .. } = self;
        let given_up = self.given_up();
        let matters = |step: &&Step| {
            let is_awaited = given_up.is_none_or(|since| step.at < since);
            step.bearing == Bearing::Direct && (is_awaited || Some(step.node) == place.peer())
        };
        let steps = self.steps(1, false).filter(matters);
        let mut lengths = Vec::from_iter(steps.map(|step| self.around(step.at, 1)[1]));
        let is_request = arena.is_client(place.node) && place.kind != Kind::Pause;
        for (_, at) in self.timers.iter().filter(|timer| arena.is_client(timer.0)) {
            lengths.extend(self.around(*at, 1 + u64::from(is_request)));
        }
        if given_up.is_none() {
            lengths.push(arena.longest);
        }
        if place.kind == Kind::Pause && !arena.is_client(place.node) {
            lengths.push(arena.ttl.plus(arena.tick));
        }
        lengths
    }

    /// When the client leaves the connection of a delayed message. From then on, the message can
    /// only affect its receiver.
    fn given_up(&self) -> Option<Micros> {
        let (trace, from) = (&self.trace, self.place.node);
        let Aim::Message(to, number) = self.place.aim else { return None };
        let own = trace.steps.iter().filter(|step| step.node == from);
        let mut sends = own.flat_map(|step| trace.sends_of(step));
        let conn = sends.find(|sent| (sent.to, sent.number) == (to, number))?.conn;
        let (client, server) = (from.min(to), from.max(to));
        let leaves = |step: &&Step| {
            step.exits || trace.sends_of(step).iter().any(|s| s.to == server && s.conn > conn)
        };
        let mut steps = trace.steps.iter().filter(|step| step.node == client);
        steps.find(leaves).filter(|_| self.arena.is_client(client)).map(|step| step.at)
    }
}
