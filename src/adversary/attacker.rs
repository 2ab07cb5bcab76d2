//! Simulates the jobs of a search.

use std::ops::Range;

use lockscope_core::sim::{Micros, Set};

use crate::arena::{Arena, Fork, Grain, Traced};
use crate::brief::Brief;
use crate::faults::Kind;
use crate::job::{Job, Lead, Opening, Reply, Task};
use crate::lengths::{long_pauses, strikes_at};
use crate::places::places;
use crate::shrink::{Found, attack};
use crate::strike::Strike;
use crate::trace::Trace;

/// The compiled targets of a brief. A reply depends on its job alone, so any attacker can take any job.
pub struct Attacker {
    targets: Vec<Surveyed>,
}

/// A target with what its run without a fault shows.
struct Surveyed {
    arena: Arena,
    fine: Vec<Strike>,
    coarse: Vec<Strike>,
    shapes: Set<u64>,
    events: u32,
    budget: u64,
}

impl Attacker {
    /// Compiles the targets.
    ///
    /// # Errors
    /// A scenario, a goal or the scope of a fault is wrong.
    pub fn new(brief: &Brief) -> Result<Attacker, String> {
        let survey = |target| Ok(Surveyed::new(Arena::new(brief, target)?, brief.budget));
        Ok(Attacker { targets: brief.targets.iter().map(survey).collect::<Result<_, String>>()? })
    }

    /// Does one job of a search with the same brief.
    pub fn work(&self, job: &Job) -> Reply {
        let target @ Surveyed { arena, .. } = &self.targets[job.target];
        let mut reply =
            Reply { number: job.number, longest_us: arena.longest.0, ..Reply::default() };
        let range = job.places.clone();
        arena.work.take();
        let found = match job.task {
            Task::Survey => {
                reply.leads = target.first_leads();
                judged(arena, arena.start())
            }
            Task::Single(kind) => target.single(kind, range),
            Task::Open => {
                target.open(job, &mut reply);
                None
            }
            Task::Combine(opening, more) => target.combine(target.opened(opening), range, more),
            Task::Repeat(opening) => target.repeat(&target.opened(opening), 2),
        };
        reply.attack = found.map(|mut found| {
            found.shrink(arena);
            attack(arena, job.target, &found.strikes, Some(found.hit))
        });
        reply.work = arena.work.take();
        reply
    }
}

fn judged(arena: &Arena, fork: Fork) -> Option<Found> {
    let strikes = fork.strikes.clone();
    arena.finish(fork).map(|hit| Found { strikes, hit })
}

impl Surveyed {
    fn new((arena, traced): (Arena, Traced), budget: u64) -> Surveyed {
        let [mut fine, coarse] =
            [Grain::Fine, Grain::Coarse].map(|g| places(&arena, &traced, &[], g));
        // A fault at a client is easier to follow than one among the servers, so it comes first.
        fine.sort_by_key(|place| {
            !arena.is_client(place.node.min(place.peer().unwrap_or(place.node)))
        });
        let fine = [long_pauses(&arena, &fine), fine].concat();
        let mut shapes = Set::new();
        traced.0.steps.iter().for_each(|step| _ = shapes.insert(step.shape.sum()));
        Surveyed { fine, coarse, shapes, events: traced.1.cost(), budget, arena }
    }

    fn fine_of(&self, kind: Kind) -> impl Iterator<Item = &Strike> {
        self.fine.iter().filter(move |place| place.kind == kind)
    }

    fn first_leads(&self) -> Vec<Lead> {
        let singles = Kind::all().map(|kind| (Task::Single(kind), self.fine_of(kind).count()));
        let lead =
            |(task, places)| Lead { task, places, events: self.events, fingerprint: 0, novelty: 0 };
        singles.chain([(Task::Open, self.coarse.len())]).map(lead).collect()
    }

    fn is_spent(&self) -> bool {
        self.arena.work.get().events > self.budget
    }

    /// The first strike that meets the earliest goal.
    fn single(&self, kind: Kind, range: Range<usize>) -> Option<Found> {
        let (arena, mut best) = (&self.arena, None::<Found>);
        for place in self.fine_of(kind).take(range.end).skip(range.start) {
            let mut fork = arena.start();
            arena.advance(&mut fork, place.at);
            for strike in strikes_at(arena, &fork, *place, Grain::Fine) {
                let found = judged(arena, arena.with(&fork, strike));
                best = best.into_iter().chain(found).min_by_key(|found| found.hit.goal);
                if self.is_spent() || best.as_ref().is_some_and(|found| found.hit.goal == 0) {
                    return best;
                }
            }
        }
        best
    }

    fn open(&self, job: &Job, reply: &mut Reply) {
        let arena = &self.arena;
        let mut fork = arena.start();
        let mut past = Trace::default();
        for place in job.places.clone() {
            arena.counted(&mut fork.world.clone(), |world| {
                past.follow(world, self.coarse[place].at)
            });
            arena.advance(&mut fork, self.coarse[place].at);
            let mut sample = (0, self.coarse[place]);
            for strike in strikes_at(arena, &fork, self.coarse[place], Grain::Coarse) {
                let lead = self.lead(
                    Opening { place, length_us: strike.length.0 },
                    strike,
                    (&fork, &past),
                );
                if lead.novelty > sample.0 {
                    sample = (lead.novelty, strike);
                }
                reply.leads.push(lead);
            }
            if sample.0 > 0 {
                reply.samples.push((sample.0, attack(arena, job.target, &[sample.1], None)));
            }
        }
    }

    /// Only fingerprints from the start compare, so this one continues that of the `past`.
    fn lead(&self, opening: Opening, strike: Strike, (fork, past): (&Fork, &Trace)) -> Lead {
        let (arena, mut trace) = (&self.arena, past.sequel());
        let mut world = arena.struck(&fork.world, &[strike]);
        arena.counted(&mut world, |world| trace.follow(world, Micros(u64::MAX)));
        let mut shapes = self.shapes.clone();
        Lead {
            task: Task::Combine(opening, 1),
            events: world.cost() - fork.world.cost(),
            fingerprint: trace
                .fingerprint
                .with(strike.node.0.into())
                .with(strike.kind as u64)
                .sum(),
            novelty: trace.steps.iter().filter(|step| shapes.insert(step.shape.sum())).count(),
            places: places(arena, &(trace, world), &[strike], Grain::Coarse).len(),
        }
    }

    fn opened(&self, opening: Opening) -> Fork {
        let strike = Strike { length: Micros(opening.length_us), ..self.coarse[opening.place] };
        let mut fork = self.arena.start();
        self.arena.advance(&mut fork, strike.at);
        self.arena.with(&fork, strike)
    }

    fn next_places(&self, fork: &Fork) -> Vec<Strike> {
        places(&self.arena, &self.arena.trace(fork.world.clone()), &fork.strikes, Grain::Coarse)
    }

    /// Adds so many `more` faults, the next one at a place in this range.
    fn combine(&self, mut fork: Fork, range: Range<usize>, more: usize) -> Option<Found> {
        let arena = &self.arena;
        if more == 0 {
            return judged(arena, fork);
        }
        let places = self.next_places(&fork).into_iter().take(range.end).skip(range.start);
        places.take_while(|_| !self.is_spent()).find_map(|place| {
            arena.advance(&mut fork, place.at);
            let mut strikes = strikes_at(arena, &fork, place, Grain::Coarse).into_iter();
            strikes
                .find_map(|strike| self.combine(arena.with(&fork, strike), 0..usize::MAX, more - 1))
        })
    }

    fn repeat(&self, fork: &Fork, more: usize) -> Option<Found> {
        let (arena, last) = (&self.arena, *fork.strikes.last()?);
        let places = self.next_places(fork).into_iter();
        let mut alike = places.filter(|place| (place.kind, place.at) == (last.kind, last.at));
        alike.find_map(|place| {
            let fork = arena.with(fork, Strike { length: last.length, ..place });
            if more > 1 { self.repeat(&fork, more - 1) } else { judged(arena, fork) }
        })
    }
}
