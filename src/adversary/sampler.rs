//! Attacks that do not rest on the ordered search's guesses: unreduced ones, and random ones.
//!
//! Each job has a seed and a number of events, so it makes the same runs on every machine.

use lockscope_core::sim::{Micros, Purpose, keyed, up_to};

use crate::arena::Arena;
use crate::explorer::{Explorer, add_longest, is_alike};
use crate::faults::Kind;
use crate::finding::Findings;
use crate::places::places;
use crate::schedule::Schedule;
use crate::strike::{Grain, Strike};
use crate::survey::Survey;
use crate::trace::Trace;

/// Finding the places of the last fault takes a run, so several throws share them.
const THROWS: usize = 6;

/// Takes every so-many-th place of the calm run, and neither folds repeats nor merges equal runs.
/// A fault with a length gets its greatest one in a pair, and all others alone.
pub(crate) fn unreduced(survey: &Survey, (job, jobs): (usize, usize), findings: &mut Findings<'_>) {
    let (arena, mut dice) = (&survey.arena, Dice::new(job));
    let mut own = Vec::from_iter(survey.unreduced().iter().skip(job).step_by(jobs));
    while !own.is_empty() && !findings.is_done() {
        let strike = arena.longest_at(*own.swap_remove(dice.below(own.len())));
        let has_pairs = arena.limits.depth() > 1;
        if !has_pairs || dice.below(4) == 0 {
            let alone = Schedule::opened(arena, strike);
            Explorer { findings, grain: Grain::Unreduced }.explore(&alone, &[], 0);
        }
        if has_pairs {
            let (first, next) = survey.after(strike, Grain::Unreduced);
            add_longest(&first, &next, findings);
        }
    }
}

/// Throws faults at any step, at any moment after it and with any length.
pub(crate) fn random(survey: &Survey, job: usize, findings: &mut Findings<'_>) {
    let (arena, mut dice) = (&survey.arena, Dice::new(job));
    let limits = &arena.limits;
    while !survey.unreduced().is_empty() && !findings.is_done() {
        let extras = dice.below(limits.extras.len() + 1);
        let (mut schedule, mut coming) = (Schedule::default(), survey.unreduced().to_vec());
        for _ in 1..limits.most_faults + extras {
            let Some(strike) = dice.strike(arena, &coming, &schedule) else { break };
            let mut fork = schedule.fork(arena);
            arena.advance(&mut fork, strike.at);
            schedule = schedule.with(&fork, strike);
            let probe = schedule.probe(arena, Trace::default());
            coming = places(arena, &probe, &coming, Grain::Unreduced);
            // A first fault that happens to be an attack would make each throw one.
            if findings.judge(probe.ended) {
                coming.clear();
            }
        }
        let mut last =
            Vec::from_iter((0..THROWS).flat_map(|_| dice.strike(arena, &coming, &schedule)));
        last.sort_unstable();
        let mut fork = schedule.fork(arena);
        for strike in last {
            arena.advance(&mut fork, strike.at);
            findings.judge(arena.with(&fork, &[strike]));
        }
    }
}

struct Dice {
    seed: u64,
    thrown: u64,
}

impl Dice {
    fn new(seed: usize) -> Dice {
        Dice { seed: seed as u64, thrown: 0 }
    }

    fn up_to(&mut self, most: u64) -> u64 {
        self.thrown += 1;
        up_to(keyed(self.seed, Purpose::Draw, 0, self.thrown), most)
    }

    fn below(&mut self, count: usize) -> usize {
        self.up_to(count.saturating_sub(1) as u64) as usize
    }

    /// A span up to `most`. Half of them are short, because timeouts are far shorter than a run.
    fn span(&mut self, most: Micros) -> Micros {
        let halvings = self.up_to(1) * self.up_to(7);
        Micros::from_millis(1 + self.up_to(((most.0 / 1000) >> halvings).saturating_sub(1)))
    }

    fn strike(&mut self, arena: &Arena, coming: &[Strike], so_far: &Schedule) -> Option<Strike> {
        let last = so_far.strikes.last().filter(|_| self.below(4) == 0);
        let mut choices =
            Vec::from_iter(coming.iter().filter(|p| last.is_some_and(|last| is_alike(last, p))));
        if choices.is_empty() {
            // Each kind gets the same share, however few its places are.
            let kinds = Kind::all().filter(|kind| coming.iter().any(|place| place.kind == *kind));
            let kinds = Vec::from_iter(kinds);
            let kind = *kinds.get(self.below(kinds.len()))?;
            choices.extend(coming.iter().filter(|place| place.kind == kind));
        }
        let mut strike = *choices[self.below(choices.len())];
        if strike.is_timed() && strike.kind != Kind::LateStart && self.below(2) == 0 {
            strike.at = strike.at.plus(self.span(Micros(arena.compiled.plan.until.0 / 8)));
        }
        if strike.kind.has_length() {
            let longest = arena.longest_of(strike.kind);
            strike.length = self.span(longest).min(longest);
        }
        Some(strike)
    }
}
