//! A run whose faults are decided in the order of time, and the probe that shows what can come next.
//!
//! A pause, delay or cut begins *open*, with its greatest length. Its end is a later decision. So a
//! pause can end at a step that only a second fault brings about.

use std::rc::Rc;

use lockscope_core::sim::{Micros, ProcId};

use crate::arena::{Arena, Fork};
use crate::strike::Strike;
use crate::trace::Trace;

#[derive(Clone, Default)]
pub(crate) struct Schedule {
    pub strikes: Vec<Strike>,
    /// For each strike, the run just before it.
    before: Vec<Rc<Fork>>,
    /// The moment of the last decision. No later one precedes it.
    since: Micros,
}

/// The rest of a schedule's run, if nothing further is decided.
pub(crate) struct Probe {
    /// The steps from the last strike on.
    pub trace: Trace,
    /// The run at its end.
    pub ended: Fork,
    /// The moment of the last decision.
    pub since: Micros,
    /// The deadlines that the nodes of the open strikes have at that moment.
    pub timers: Vec<(ProcId, Micros)>,
}

impl Schedule {
    /// A schedule with one strike, whose end is decided unless it has its greatest length.
    pub fn opened(arena: &Arena, strike: Strike) -> Schedule {
        let mut fork = arena.start();
        arena.advance(&mut fork, strike.at);
        let mut schedule = Schedule::default().with(&fork, strike);
        if strike.length < arena.longest_of(strike.kind) {
            schedule.since = strike.at.plus(strike.length);
        }
        schedule
    }

    /// One more strike. `fork` is this schedule's run just before it.
    pub fn with(&self, fork: &Fork, strike: Strike) -> Schedule {
        let mut longer = Schedule { since: strike.at, ..self.clone() };
        longer.strikes.push(strike);
        longer.before.push(Rc::new(fork.clone()));
        longer
    }

    /// The same with an end for the strike at this index.
    pub fn with_end(&self, arena: &Arena, index: usize, length: Micros) -> Schedule {
        let mut ended = self.clone();
        ended.strikes[index].length = length;
        ended.since = ended.strikes[index].at.plus(length);
        for later in index + 1..ended.strikes.len() {
            let mut fork = arena.with(&ended.before[later - 1], &ended.strikes[later - 1..later]);
            arena.advance(&mut fork, ended.strikes[later].at);
            ended.before[later] = Rc::new(fork);
        }
        ended
    }

    /// The indices of the strikes whose end is still to be decided.
    pub fn open(&self, arena: &Arena) -> Vec<usize> {
        let is_open = |strike: &Strike| {
            *strike == arena.longest_at(*strike) && strike.at.plus(strike.length) > self.since
        };
        (0..self.strikes.len()).filter(|index| is_open(&self.strikes[*index])).collect()
    }

    /// The run with all strikes, just before the last one.
    pub fn fork(&self, arena: &Arena) -> Fork {
        match (self.before.last(), self.strikes.last()) {
            (Some(before), Some(strike)) => arena.with(before, &[*strike]),
            _ => arena.start(),
        }
    }

    /// Simulates the rest of the run, and adds its steps to a trace.
    pub fn probe(&self, arena: &Arena, mut trace: Trace) -> Probe {
        let (mut ended, mut timers) = (self.fork(arena), Vec::new());
        let Fork { world, referee, .. } = &mut ended;
        arena.counted(world, |world| {
            trace.follow(world, self.since.plus(Micros(1)), Some(referee));
            for strike in self.open(arena).into_iter().map(|index| self.strikes[index]) {
                for node in [strike.node].into_iter().chain(strike.peer()) {
                    timers.extend(world.timers_of(node).map(|at| (node, at)));
                }
            }
            trace.follow(world, Micros(u64::MAX), Some(referee));
        });
        Probe { trace, ended, since: self.since, timers }
    }
}
