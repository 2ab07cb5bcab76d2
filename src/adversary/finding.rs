//! Strikes that meet a goal, and the best of those that one job comes across.

use lockscope_core::sim::Micros;

use crate::arena::{Arena, Fork};
use crate::cause::{Cause, cause};
use crate::goal::Hit;
use crate::job::Rank;
use crate::strike::{Aim, Strike};
use crate::trace::{Sent, Trace};

pub(crate) struct Finding {
    pub strikes: Vec<Strike>,
    pub hit: Hit,
    pub cause: Cause,
}

impl Finding {
    /// Runs to the end. `None` if the run meets no goal.
    pub fn of(arena: &Arena, fork: Fork) -> Option<Finding> {
        let strikes = fork.strikes.clone();
        let hit = arena.finish(fork)?;
        Some(Finding { cause: cause(arena, &strikes, &hit), strikes, hit })
    }

    /// Removes the strikes without which the run still meets a goal. Returns whether there was one.
    pub fn drop_needless(&mut self, arena: &Arena) -> bool {
        let (count, is_watched) = (self.strikes.len(), self.hit.goal >= arena.first_watched);
        while let Some(fewer) = (0..self.strikes.len()).find_map(|index| {
            let others = [&self.strikes[..index], &self.strikes[index + 1..]].concat();
            let found = Finding::of(arena, replay(arena, &others)?)?;
            (is_watched || found.hit.goal < arena.first_watched).then_some(found)
        }) {
            *self = fewer;
        }
        self.strikes.len() < count
    }
}

/// What one job has found, and whether it may stop.
pub(crate) struct Findings<'a> {
    pub arena: &'a Arena,
    /// The job stops after so many events.
    allowance: u64,
    /// The best come last.
    pub best: Vec<(Rank, Vec<Strike>)>,
    has_enough: bool,
}

impl<'a> Findings<'a> {
    pub fn new(arena: &'a Arena, allowance: u64) -> Findings<'a> {
        Findings { arena, allowance, best: Vec::new(), has_enough: false }
    }

    pub fn is_done(&self) -> bool {
        self.has_enough || self.arena.work.get().events > self.allowance
    }

    /// Runs to the end, and keeps the run if it is the best of its sort. Returns whether it is an attack.
    pub fn judge(&mut self, fork: Fork) -> bool {
        let Some(mut found) = Finding::of(self.arena, fork) else { return false };
        let is_attack = found.hit.goal < self.arena.first_watched;
        // A pair must not get the credit for what one of its faults does alone.
        if self.is_better(&found) && found.strikes.len() > 1 {
            found.drop_needless(self.arena);
        }
        if self.is_better(&found) {
            let Finding { strikes, hit, cause } = found;
            // Another single fault may still meet an earlier goal.
            let is_final = hit.goal == 0 || strikes.len() > 1;
            self.has_enough |= is_attack && cause == Cause::Own && is_final;
            self.best.push((Rank { cause, goal: hit.goal }, strikes));
        }
        is_attack
    }

    fn is_better(&self, found: &Finding) -> bool {
        self.best.iter().all(|(rank, _)| rank.cause != found.cause || rank.goal > found.hit.goal)
    }
}

/// The run of these strikes, up to the last one. `None` if one no longer happens in its turn.
pub(crate) fn replay(arena: &Arena, strikes: &[Strike]) -> Option<Fork> {
    let mut fork = arena.start();
    for mut strike in strikes.iter().copied() {
        if !strike.is_timed() {
            strike.at = moment_of(arena, &fork, strike)?;
        }
        let could_preempt = |last: &Strike| {
            let is_later_message = matches!(strike.aim, Aim::Message(..));
            !last.is_timed()
                && last.at == strike.at
                && last.node == strike.node
                && !is_later_message
        };
        if fork.strikes.last().is_some_and(|last| strike.at < last.at || could_preempt(last)) {
            return None;
        }
        arena.advance(&mut fork, strike.at);
        fork = arena.with(&fork, &[strike]);
    }
    Some(fork)
}

/// When the run reaches a strike's instruction or message.
fn moment_of(arena: &Arena, fork: &Fork, strike: Strike) -> Option<Micros> {
    let (mut world, mut trace) = (fork.world.clone(), Trace::default());
    // The moment has mostly not moved, and then the rest of the run is needless.
    [strike.at.plus(Micros(1)), Micros(u64::MAX)].into_iter().find_map(|end| {
        arena.counted(&mut world, |world| trace.follow(world, end, None));
        let mut own = trace.steps.iter().filter(|step| step.node == strike.node);
        let step = own.find(|step| {
            let mut instructions = trace.executions_of(step).iter();
            let is_message = |sent: &Sent| matches!(strike.aim, Aim::Message(to, n, _) if (to, n) == (sent.to, sent.number));
            trace.sends_of(step).iter().any(is_message)
                || instructions.any(|one| Aim::before(arena.names(), one) == strike.aim)
        });
        Some(step?.at)
    })
}
