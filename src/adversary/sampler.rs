//! Attacks that do not rest on the ordered search's guesses: unreduced ones, and random ones.
//!
//! Each job has a seed and a number of events, so it makes the same runs on every machine.

use lockscope_core::sim::{Micros, Purpose, Set, keyed, up_to};

use crate::arena::Arena;
use crate::brief::Brief;
use crate::explorer::{Explorer, add_longest, is_alike};
use crate::faults::Kind;
use crate::finding::Findings;
use crate::job::{Lead, Share, Task};
use crate::places::places;
use crate::schedule::Schedule;
use crate::strike::{Aim, Grain, Strike};
use crate::survey::Survey;
use crate::trace::Trace;

/// The events of one job.
const SAMPLE_COST: u64 = 50_000;
/// Finding the places of the last fault takes a run, so several throws share them.
const THROWS: usize = 6;

impl Share {
    fn of(arena: &Arena, place: &Strike) -> Share {
        let is_task = matches!(place.aim, Aim::Task(_));
        let is_usual = !is_task && place.kind.usually_hits(arena.names(), place.node);
        Share { kind: place.kind, is_usual }
    }
}

/// The number of jobs that a sample has for one target, and the events of each.
pub(crate) fn sampling(brief: &Brief, task: &Task) -> (usize, u64) {
    let part = match task {
        Task::RandomSingle(share) if share.kind.has_length() => 16,
        Task::RandomSingle(_) => 64,
        _ => 2,
    };
    let events = brief.sampled_events() / part / brief.main_targets().count().max(1) as u64;
    let jobs = events.div_ceil(SAMPLE_COST);
    (jobs as usize, events / jobs.max(1))
}

pub(crate) fn lead(brief: &Brief, task: Task) -> Lead {
    // With this cost, the queue gives each job one seed.
    Lead { places: sampling(brief, &task).0, task, cost: SAMPLE_COST }
}

/// The samples of single faults that have a place.
pub(crate) fn single_leads(brief: &Brief, survey: &Survey) -> Vec<Lead> {
    let shares = Set::from_iter(survey.fine.iter().map(|place| Share::of(&survey.arena, place)));
    shares.iter().map(|share| lead(brief, Task::RandomSingle(*share))).collect()
}

/// Throws one fault at any step, at any moment after it and with any length.
pub(crate) fn random_single(
    survey: &Survey,
    share: Share,
    job: usize,
    findings: &mut Findings<'_>,
) {
    let (arena, mut dice) = (&survey.arena, Dice::new(job));
    let own = Vec::from_iter(survey.unreduced().iter().filter(|p| Share::of(arena, p) == share));
    let start = arena.start();
    while !own.is_empty() && !findings.is_done() {
        let place = *own[dice.below(own.len())];
        findings.judge(arena.with(&start, &[dice.near(arena, place)]));
    }
}

/// Takes every so-many-th place of the calm run, and neither folds repeats nor merges equal runs.
/// A fault with a length gets its greatest one in a pair, and all others alone.
pub(crate) fn unreduced(survey: &Survey, (job, jobs): (usize, usize), findings: &mut Findings<'_>) {
    let (arena, mut dice) = (&survey.arena, Dice::new(job));
    let mut own = Vec::from_iter(survey.unreduced().iter().skip(job).step_by(jobs));
    while !own.is_empty() && !findings.is_done() {
        let strike = arena.longest_at(*own.swap_remove(dice.below(own.len())));
        if dice.below(4) == 0 {
            let alone = Schedule::opened(arena, strike);
            Explorer { findings, grain: Grain::Unreduced }.explore(&alone, &[], 0);
        }
        let (first, next) = survey.after(strike, Grain::Unreduced);
        add_longest(&first, &next, findings);
    }
}

/// Throws several faults at any step, at any moment after it and with any length.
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
        let place = *choices[self.below(choices.len())];
        Some(self.near(arena, place))
    }

    /// The fault of a place with any length. Half of those that name a time begin later.
    fn near(&mut self, arena: &Arena, mut strike: Strike) -> Strike {
        if strike.is_timed() && strike.kind != Kind::LateStart && self.below(2) == 0 {
            strike.at = strike.at.plus(self.span(Micros(arena.compiled.plan.until.0 / 8)));
        }
        if strike.kind.has_length() {
            let longest = arena.longest_of(strike.kind);
            strike.length = self.span(longest).min(longest);
        }
        strike
    }
}
