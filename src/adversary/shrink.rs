//! Makes an attack as small and as round as it can be, and writes it as edits.

use lockscope_core::sim::{Discard, Micros};

use crate::arena::{Arena, Fork, limit};
use crate::brief::OVERTIME;
use crate::faults::Kind;
use crate::goal::Hit;
use crate::job::{Attack, AttackFault};
use crate::strike::{Aim, Strike};
use crate::trace::Trace;

/// The units of round numbers in microseconds, the best first.
const UNITS: [u64; 6] = [60_000_000, 1_000_000, 500_000, 100_000, 10_000, 1000];
/// The most lengths to try in one unit, and the most instructions to try for one fault.
const MOST_TRIES: u64 = 60;

/// Strikes that meet a goal.
pub(crate) struct Found {
    pub strikes: Vec<Strike>,
    pub hit: Hit,
}

impl Found {
    pub fn shrink(&mut self, arena: &Arena) {
        loop {
            for index in 0..self.strikes.len() {
                self.name_instruction(arena, index);
                self.round_moment(arena, index);
                self.shorten(arena, index);
            }
            // Other numbers can make a fault needless.
            let all = self.strikes.clone();
            let without = |index| [&all[..index], &all[index + 1..]].concat();
            if !(0..all.len()).any(|index| self.take(arena, &without(index), usize::MAX)) {
                return;
            }
        }
    }

    /// Takes other strikes if they meet this goal or an earlier one.
    fn take(&mut self, arena: &Arena, strikes: &[Strike], goal: usize) -> bool {
        let Some(fork) = replay(arena, strikes) else { return false };
        let strikes = fork.strikes.clone();
        let hit = arena.finish(fork).filter(|hit| hit.goal <= goal);
        hit.map(|hit| *self = Found { strikes, hit }).is_some()
    }

    /// Replaces one strike by the first of the others that works.
    fn replace(&mut self, arena: &Arena, index: usize, others: Vec<Strike>) -> bool {
        let mut strikes = self.strikes.clone();
        others.into_iter().any(|other| {
            strikes[index] = other;
            self.take(arena, &strikes, self.hit.goal)
        })
    }

    /// A pause explains itself best just before the instruction that does the harm, so it moves as
    /// far on as it can. A crash moves to the next instruction that works.
    fn name_instruction(&mut self, arena: &Arena, index: usize) {
        let strike = self.strikes[index];
        let can_name =
            matches!(strike.kind, Kind::Pause | Kind::Crash | Kind::Kill | Kind::PowerOff);
        if !can_name || !matches!(strike.aim, Aim::Node | Aim::Before(..)) {
            return;
        }
        let Some(mut fork) = replay(arena, &self.strikes[..index]) else { return };
        arena.advance(&mut fork, strike.at);
        let executions = arena.trace(fork.world).0.executions;
        let own = executions.iter().filter(|execution| execution.0 == strike.node);
        let mut others: Vec<Strike> = Vec::new();
        for &(_, word, number) in own.take(MOST_TRIES as usize) {
            if !others.iter().any(|other| matches!(other.aim, Aim::Before(w, _) if w == word)) {
                others.push(Strike { aim: Aim::Before(word, number), ..strike });
            }
        }
        if strike.kind == Kind::Pause {
            others.reverse();
        }
        self.replace(arena, index, others);
    }

    fn round_moment(&mut self, arena: &Arena, index: usize) {
        let strike = self.strikes[index];
        if !strike.is_timed() || strike.kind == Kind::LateStart {
            return;
        }
        let mut others = Vec::new();
        for unit in &UNITS[1..] {
            for at in [strike.at.0.next_multiple_of(*unit), strike.at.0 / unit * unit].map(Micros) {
                others.push(Strike { at, ..strike });
                let length = strike.at.plus(strike.length).since(at);
                let fits =
                    strike.kind.has_length() && length > Micros::ZERO && length <= arena.longest;
                others.extend(fits.then_some(Strike { at, length, ..strike }));
            }
        }
        self.replace(arena, index, others);
    }

    fn shorten(&mut self, arena: &Arena, index: usize) {
        if !self.strikes[index].kind.has_length() {
            return;
        }
        for unit in UNITS {
            let strike = self.strikes[index];
            // Whole minutes only bring a long fault within reach of whole seconds.
            let is_step = unit == UNITS[0];
            let most =
                if is_step { strike.length.0 / unit } else { strike.length.0.div_ceil(unit) };
            let lengths = (most.saturating_sub(MOST_TRIES) + 1..=most).map(|n| Micros(n * unit));
            let lengths = lengths.filter(|length| *length <= arena.longest);
            let others = lengths.map(|length| Strike { length, ..strike }).collect();
            if self.replace(arena, index, others) && !is_step {
                return;
            }
        }
    }
}

/// The run of these strikes, up to the last one. `None` if one no longer happens in its turn.
fn replay(arena: &Arena, strikes: &[Strike]) -> Option<Fork> {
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
        fork = arena.with(&fork, strike);
    }
    Some(fork)
}

/// When the run reaches a strike's instruction or message.
fn moment_of(arena: &Arena, fork: &Fork, strike: Strike) -> Option<Micros> {
    let (mut world, mut trace) = (fork.world.clone(), Trace::default());
    // The moment has mostly not moved, and then the rest of the run is needless.
    [strike.at.plus(Micros(1)), Micros(u64::MAX)].into_iter().find_map(|end| {
        arena.counted(&mut world, |world| trace.follow(world, end));
        let mut own = trace.steps.iter().filter(|step| step.node == strike.node);
        let step = own.find(|step| {
            trace.sends_of(step).iter().any(|s| Aim::Message(s.to, s.number) == strike.aim)
                || trace.executions_of(step).iter().any(|e| Aim::Before(e.1, e.2) == strike.aim)
        });
        Some(step?.at)
    })
}

/// Writes strikes as edits. The run gets overtime only if it needs that to show its result.
pub(crate) fn attack(arena: &Arena, target: usize, strikes: &[Strike], hit: Option<Hit>) -> Attack {
    let count = |strikes| arena.edits(strikes).len();
    let fault = |(index, strike): (usize, &Strike)| AttackFault {
        kind: strike.kind,
        edits: count(&strikes[..index])..count(&strikes[..=index]),
    };
    let mut edits = Vec::from_iter(arena.edits(strikes).iter().map(ToString::to_string));
    let overtime = arena.overtime(strikes);
    if overtime > Micros::ZERO && !ends_in_time(arena, strikes, hit.as_ref()) {
        let given = arena.compiled.settings.span(OVERTIME);
        edits.push(format!("set {OVERTIME} {}", given.plus(overtime)));
    }
    Attack {
        target,
        edits,
        faults: strikes.iter().enumerate().map(fault).collect(),
        goal: hit.as_ref().map(|hit| hit.goal),
        values: hit.map(|hit| hit.values).unwrap_or_default(),
    }
}

/// Whether the scenario's own time limit gives the same result, with the same clients unfinished.
fn ends_in_time(arena: &Arena, strikes: &[Strike], hit: Option<&Hit>) -> bool {
    let until = arena.compiled.plan.until;
    let unfinished = |fork: &Fork| {
        let mut world = fork.world.clone();
        arena.counted(&mut world, |world| world.run(&mut Discard));
        world.unfinished()
    };
    let mut fork = strikes.iter().fold(arena.start(), |fork, strike| arena.with(&fork, *strike));
    let at_last = unfinished(&fork);
    limit(&mut fork.world, until);
    strikes.iter().all(|strike| strike.end(arena.names()) < until)
        && unfinished(&fork) == at_last
        && arena.finish(fork).as_ref() == hit
}
