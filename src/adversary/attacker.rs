//! Simulates the jobs of a search.

use crate::arena::Arena;
use crate::brief::Brief;
use crate::explorer::{Explorer, add_longest};
use crate::finding::{Finding, Findings};
use crate::job::{Attack, Job, Reply, Task};
use crate::openings::open;
use crate::outlast::outlast;
use crate::rounds::{round_leads, try_rounds};
use crate::sampler::{random, random_single, sampling, single_leads, unreduced};
use crate::schedule::Schedule;
use crate::shrink::{attack, late_failure};
use crate::strike::{Grain, Strike};
use crate::survey::Survey;

/// The compiled targets of a brief. A reply depends on its job alone, so any attacker can take any job.
pub struct Attacker {
    targets: Vec<Survey>,
    brief: Brief,
}

impl Attacker {
    /// Compiles the targets.
    ///
    /// # Errors
    /// A scenario, a goal or the scope of a fault is wrong.
    pub fn new(brief: &Brief) -> Result<Attacker, String> {
        let targets = brief.targets.iter().map(|target| Arena::new(brief, target).map(Survey::new));
        Ok(Attacker { targets: targets.collect::<Result<_, _>>()?, brief: brief.clone() })
    }

    /// Whether a goal has a variable with exactly this text, so that an attack has its value.
    pub fn has_variable(&self, text: &str) -> bool {
        self.targets.iter().any(|survey| survey.arena.goals.has_variable(text))
    }

    /// Does one job of a search with the same brief.
    pub fn work(&self, job: &Job) -> Reply {
        let survey @ Survey { arena, coarse, .. } = &self.targets[job.target];
        let mut reply =
            Reply { number: job.number, longest_us: arena.longest.0, ..Reply::default() };
        let (samples, sample_events) = sampling(&self.brief, &job.task);
        let allowance = match job.task {
            _ if job.task.is_sample() => sample_events,
            Task::Rounds(..) => self.brief.events_for_rounds(),
            _ => self.brief.budget,
        };
        let (mut found, range) = (Findings::new(arena, allowance), job.places.clone());
        let findings = &mut found;
        arena.work.take();
        match job.task {
            Task::Survey => {
                reply.leads =
                    [survey.first_leads(), round_leads(survey), single_leads(&self.brief, survey)]
                        .concat();
                findings.judge(arena.start());
            }
            Task::Glance => survey.glance(range, findings),
            Task::Single(kind) => survey.single(kind, range, findings),
            Task::Rounds(turn, kind) => try_rounds(survey, (turn, kind), range, findings),
            Task::RandomSingle(share) => random_single(survey, share, range.start, findings),
            Task::Outlast => outlast(coarse, range, findings, &mut reply),
            Task::Open(grain) => open(survey, job, grain, findings, &mut reply),
            Task::FirstPairs => {}
            Task::Repeat(opening, more) => {
                let schedule = Schedule::opened(arena, opening);
                Explorer { findings, grain: Grain::Coarse }.repeat(&schedule, coarse, more);
            }
            Task::Pair(opening) => {
                let (schedule, next) = survey.after(opening, Grain::Coarse);
                add_longest(&schedule, &next[range], findings);
            }
            Task::Combine(opening, more, grain) => {
                let (schedule, next) = survey.after(opening, grain);
                Explorer { findings, grain: Grain::Coarse }.add(&schedule, &next, range, more);
            }
            Task::Unreduced => unreduced(survey, (range.start, samples), findings),
            Task::Random => random(survey, range.start, findings),
            Task::Shrink(ref strikes) => reply.attack = shrunk(arena, job.target, strikes),
        }
        if self.brief.targets[job.target].is_mirror {
            reply.leads.retain(|lead| lead.task == Task::Open(Grain::Coarse));
            reply.openings.clear();
        }
        reply.findings = found.best;
        reply.work = arena.work.take();
        // A finding that does not happen again is a bug, and it must not end in a pass.
        let is_lost = matches!(job.task, Task::Shrink(_)) && reply.attack.is_none();
        reply.work.cut_short += u64::from(is_lost);
        reply
    }
}

fn shrunk(arena: &Arena, target: usize, strikes: &[Strike]) -> Option<Attack> {
    let mut found = Finding::of(arena, arena.with(&arena.start(), strikes))?;
    found.shrink(arena);
    late_failure(arena, target, &found)
        .or_else(|| Some(attack(arena, target, &found.strikes, Some((found.hit, found.cause)))))
}
