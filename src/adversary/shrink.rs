//! Makes an attack as small and as round as it can be, and writes it as edits.

use lockscope_core::sim::{Discard, Micros, Set};

use crate::arena::{Arena, Fork, limit};
use crate::brief::OVERTIME;
use crate::cause::Cause;
use crate::faults::Kind;
use crate::finding::{Finding, replay};
use crate::goal::Hit;
use crate::job::{Attack, AttackFault};
use crate::strike::{Aim, Strike};

/// The units of round numbers in microseconds, the best first.
const UNITS: [u64; 6] = [60_000_000, 1_000_000, 500_000, 100_000, 10_000, 1000];
/// The most lengths to try in one unit, and the most instructions to try for one fault.
const MOST_TRIES: u64 = 60;

impl Finding {
    pub fn shrink(&mut self, arena: &Arena) {
        loop {
            for index in 0..self.strikes.len() {
                self.name_instruction(arena, index);
                self.round_moment(arena, index);
                self.shorten(arena, index);
            }
            // Other numbers can make a fault needless.
            if !self.drop_needless(arena) {
                return;
            }
        }
    }

    /// Replaces one strike by the first of the others that has the same cause, and meets this goal
    /// or an earlier one.
    fn replace(&mut self, arena: &Arena, index: usize, others: Vec<Strike>) -> bool {
        let mut strikes = self.strikes.clone();
        let found = others.into_iter().find_map(|other| {
            strikes[index] = other;
            let found = Finding::of(arena, replay(arena, &strikes)?)?;
            (found.cause == self.cause && found.hit.goal <= self.hit.goal).then_some(found)
        });
        found.map(|found| *self = found).is_some()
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
        let executions = arena.trace(fork.world).executions;
        let own = executions.iter().filter(|execution| execution.0 == strike.node);
        let mut words = Set::new();
        let firsts = own.take(MOST_TRIES as usize).filter(|one| words.insert(one.1));
        let aims = firsts.map(|execution| Aim::before(arena.names(), execution));
        let mut others = Vec::from_iter(aims.map(|aim| Strike { aim, ..strike }));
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
                let fits = length > Micros::ZERO && length <= arena.longest_of(strike.kind);
                others.extend(fits.then_some(Strike { at, length, ..strike }));
            }
        }
        self.replace(arena, index, others);
    }

    fn shorten(&mut self, arena: &Arena, index: usize) {
        let strike = self.strikes[index];
        if !strike.kind.has_length() {
            return;
        }
        if strike.length > arena.longest {
            return self.round_up(arena, index);
        }
        for unit in UNITS {
            let strike = self.strikes[index];
            // Whole minutes only bring a long fault within reach of whole seconds.
            let is_step = unit == UNITS[0];
            let most =
                if is_step { strike.length.0 / unit } else { strike.length.0.div_ceil(unit) };
            let lengths = (most.saturating_sub(MOST_TRIES) + 1..=most).map(|n| Micros(n * unit));
            let lengths = lengths.filter(|length| *length <= arena.longest_of(strike.kind));
            let others = lengths.map(|length| Strike { length, ..strike }).collect();
            if self.replace(arena, index, others) && !is_step {
                return;
            }
        }
    }

    /// A fault that outlasts a loop is about as short as it can be, and each of its runs is long.
    fn round_up(&mut self, arena: &Arena, index: usize) {
        let strike = self.strikes[index];
        let rounded = |unit: &u64| Micros(strike.length.0.next_multiple_of(*unit));
        let others = UNITS[1..].iter().map(|unit| Strike { length: rounded(unit), ..strike });
        self.replace(arena, index, others.collect());
    }
}

/// Writes strikes as edits. The run gets overtime only if it needs that to show its result.
pub(crate) fn attack(
    arena: &Arena,
    target: usize,
    strikes: &[Strike],
    result: Option<(Hit, Cause)>,
) -> Attack {
    let (hit, cause) = result.unzip();
    let count = |strikes| arena.edits(strikes).len();
    let fault = |(index, strike): (usize, &Strike)| AttackFault {
        kind: strike.kind,
        edits: count(&strikes[..index])..count(&strikes[..=index]),
    };
    let mut edits = Vec::from_iter(arena.edits(strikes).iter().map(ToString::to_string));
    let overtime = arena.overtime(strikes);
    if overtime > Micros::ZERO && !ends_in_time(arena, strikes, hit.as_ref()) {
        edits.push(overtime_edit(arena, overtime));
    }
    Attack {
        target,
        edits,
        faults: strikes.iter().enumerate().map(fault).collect(),
        goal: hit.as_ref().map(|hit| hit.goal),
        values: hit.map(|hit| hit.values).unwrap_or_default(),
        cause: cause.unwrap_or(Cause::Own),
    }
}

fn overtime_edit(arena: &Arena, overtime: Micros) -> String {
    format!("set {OVERTIME} {}", arena.compiled.settings.duration(OVERTIME).plus(overtime))
}

/// The longer run that fails without a fault, if the finding depends on the overtime that this
/// failure has ruled out.
pub(crate) fn late_failure(arena: &Arena, target: usize, found: &Finding) -> Option<Attack> {
    let due = found.strikes.iter().map(|strike| strike.end(arena.names())).max()?;
    let is_withheld = arena.limits.promises_overtime && !arena.gives_overtime;
    if !is_withheld || arena.finish_with_overtime(&found.strikes, due).as_ref() == Some(&found.hit)
    {
        return None;
    }
    let hit = arena.finish_with_overtime(&[], arena.trial_overtime());
    let mut late = attack(arena, target, &[], hit.map(|hit| (hit, Cause::Own)));
    late.edits.push(overtime_edit(arena, arena.trial_overtime()));
    Some(late)
}

/// Whether the scenario's own time limit gives the same result, with the same clients unfinished.
fn ends_in_time(arena: &Arena, strikes: &[Strike], hit: Option<&Hit>) -> bool {
    let until = arena.compiled.plan.until;
    let unfinished = |fork: &Fork| {
        let mut world = fork.world.clone();
        arena.counted(&mut world, |world| world.run(&mut Discard));
        world.unfinished()
    };
    let mut fork = arena.with(&arena.start(), strikes);
    let at_last = unfinished(&fork);
    limit(&mut fork.world, until);
    strikes.iter().all(|strike| strike.end(arena.names()) < until)
        && unfinished(&fork) == at_last
        && arena.finish(fork).as_ref() == hit
}
