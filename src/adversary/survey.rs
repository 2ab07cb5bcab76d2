//! What the run without a fault shows, and the search's work that starts from it alone.

use std::cell::OnceCell;
use std::ops::Range;

use lockscope_core::sim::{Micros, Set};

use crate::arena::Arena;
use crate::counted_loop::CountedLoop;
use crate::explorer::Explorer;
use crate::faults::Kind;
use crate::finding::Findings;
use crate::job::{Job, Lead, Opening, Reply, Task};
use crate::lengths::{lengths, long_pauses};
use crate::places::places;
use crate::schedule::{Probe, Schedule};
use crate::shrink::attack;
use crate::strike::{Grain, Strike};
use crate::trace::{Bearing, Trace};

/// About so many lengths are tried at one place.
const FINE_LENGTHS: u64 = 60;
const COARSE_LENGTHS: u64 = 8;
/// A run lasts at most a day, and the clients need time after the fault.
const ENDLESS: Micros = Micros::from_secs(23 * 60 * 60);
/// A guess at the events of a run in which clients poll until the simulator's limit.
const ENDLESS_COST: u64 = 30_000;

/// A target with the places of its first fault.
pub(crate) struct Survey {
    pub arena: Arena,
    pub coarse: Vec<Strike>,
    /// These are many, and most searches end before they need them.
    unreduced: OnceCell<Vec<Strike>>,
    calm: Probe,
    fine: Vec<Strike>,
    repeats: Vec<Strike>,
    /// The strikes of [`Task::Glance`].
    glances: Vec<Strike>,
    shapes: Set<u64>,
    events: u64,
}

impl Survey {
    pub fn new(arena: Arena) -> Survey {
        let calm = Schedule::default().probe(&arena, Trace::default());
        let [coarse, repeats, mut fine] = [Grain::Coarse, Grain::Repeats, Grain::Fine]
            .map(|grain| places(&arena, &calm, &[], grain));
        // A fault at a client is easier to follow than one among the servers, so it comes first.
        let order = |place: &Strike| {
            let is_at_client = arena.is_client(place.node.min(place.peer().unwrap_or(place.node)));
            (place.kind == Kind::LateStart, place.kind, !is_at_client)
        };
        fine.sort_by_key(order);
        let mut longest = Vec::from_iter(coarse.iter().map(|place| arena.longest_at(*place)));
        longest.sort_by_key(order);
        let glances = [long_pauses(&arena, &fine), longest].concat();
        let mut shapes = Set::new();
        calm.trace.steps.iter().for_each(|step| _ = shapes.insert(step.shape.sum()));
        let events = calm.ended.world.cost().into();
        let unreduced = OnceCell::new();
        Survey { arena, coarse, unreduced, calm, fine, repeats, glances, shapes, events }
    }

    pub fn unreduced(&self) -> &[Strike] {
        self.unreduced.get_or_init(|| places(&self.arena, &self.calm, &[], Grain::Unreduced))
    }

    pub fn first_leads(&self) -> Vec<Lead> {
        let single = |kind: Kind| {
            let runs = if kind.has_length() { FINE_LENGTHS } else { 1 };
            Lead::new(Task::Single(kind), self.fine_of(kind).count(), self.events * runs)
        };
        let others = [
            Lead::new(Task::Glance, self.glances.len(), self.events),
            Lead::new(Task::Open(Grain::Coarse), self.coarse.len(), self.events * COARSE_LENGTHS),
            Lead::new(Task::Open(Grain::Repeats), self.repeats.len(), self.events),
            Lead::new(Task::Outlast, self.endless().count(), ENDLESS_COST),
        ];
        Kind::all().map(single).chain(others).collect()
    }

    pub fn glance(&self, range: Range<usize>, findings: &mut Findings<'_>) {
        let start = self.arena.start();
        for strike in &self.glances[range] {
            if !findings.is_done() {
                findings.judge(self.arena.with(&start, &[*strike]));
            }
        }
    }

    /// The schedule with an opening, and the places that follow it.
    pub fn after(&self, opening: Strike, grain: Grain) -> (Schedule, Vec<Strike>) {
        let schedule = Schedule::opened(&self.arena, opening);
        let probe = schedule.probe(&self.arena, Trace::default());
        let known = if grain == Grain::Unreduced { self.unreduced() } else { &self.coarse };
        let next = places(&self.arena, &probe, known, grain);
        (schedule, next)
    }

    fn fine_of(&self, kind: Kind) -> impl Iterator<Item = &Strike> {
        self.fine.iter().filter(move |place| place.kind == kind)
    }

    pub fn single(&self, kind: Kind, range: Range<usize>, findings: &mut Findings<'_>) {
        for &place in self.fine_of(kind).take(range.end).skip(range.start) {
            if !findings.is_done() {
                let schedule = Schedule::opened(&self.arena, self.arena.longest_at(place));
                Explorer { findings, grain: Grain::Fine }.explore(&schedule, &[], 0);
            }
        }
    }

    /// The places of the faults that may outlast a loop.
    fn endless(&self) -> impl Iterator<Item = &Strike> {
        let arena = &self.arena;
        let is_free = move |place: &&Strike| arena.longest_of(place.kind) == arena.longest;
        self.coarse.iter().filter(move |place| arena.limits.outlasts_loops && is_free(place))
    }

    /// Lets a fault last until the other clients have ended, or the simulator's limit. It then ends
    /// after each step that the usual lengths do not reach, such as a client that gives up.
    pub fn outlast(&self, range: Range<usize>, findings: &mut Findings<'_>, reply: &mut Reply) {
        let arena = &self.arena;
        for &place in self.endless().take(range.end).skip(range.start) {
            let schedule = Schedule::opened(arena, Strike { length: ENDLESS, ..place });
            let (mut fork, mut trace) = (schedule.fork(arena), Trace::default());
            let mut length = arena.longest;
            loop {
                let end = place.at.plus(length);
                arena.counted(&mut fork.world, |w| trace.follow(w, end, Some(&mut fork.referee)));
                let others = fork.world.unfinished().into_iter().any(|one| one != place.node);
                if !others || fork.world.is_over() || length == ENDLESS {
                    break;
                }
                length = length.plus(length).min(ENDLESS);
            }
            let mut end = fork.world.now().plus(Micros(1));
            if fork.referee.has_met_limit {
                let lasted = end.since(place.at).0;
                reply.outlasted_us = Some(reply.outlasted_us.unwrap_or(lasted).min(lasted));
                reply.counted_loop =
                    reply.counted_loop.or(CountedLoop::at(&fork.world, place.node));
                // The last round of a loop looks new, and it leaves no instructions for the rest.
                end = end.since(Micros(lasted / 20));
            }
            let steps = trace.folded(trace.during(place.at..end), Grain::Coarse, arena.clients);
            for step in steps.into_iter().map(|index| &trace.steps[index]) {
                let length = step.at.plus(arena.tick).since(place.at);
                let matters = step.exits || step.bearing == Bearing::Direct;
                if matters && length > arena.longest && !findings.is_done() {
                    findings.judge(schedule.with_end(arena, 0, length).fork(arena));
                }
            }
        }
    }

    /// Lists each place with each of its lengths, unless that fault is an attack by itself.
    pub fn open(&self, job: &Job, grain: Grain, findings: &mut Findings<'_>, reply: &mut Reply) {
        let (arena, is_repeat) = (&self.arena, grain == Grain::Repeats);
        let (mut fork, mut past) = (arena.start(), Trace::default());
        for &place in &(if is_repeat { &self.repeats } else { &self.coarse })[job.places.clone()] {
            arena.counted(&mut fork.world, |w| past.follow(w, place.at, Some(&mut fork.referee)));
            let open = Schedule::default().with(&fork, arena.longest_at(place));
            // Only fingerprints from the start compare, so each continues that of the past.
            let longest = open.probe(arena, past.sequel());
            let ends = lengths(arena, &longest, open.strikes[0], Grain::Coarse).into_iter();
            let shorter =
                ends.map(|length| open.with_end(arena, 0, length).probe(arena, past.sequel()));
            let mut sample = (0, place);
            for probe in shorter.chain([longest]) {
                let mut shapes = self.shapes.clone();
                let novelty =
                    probe.trace.steps.iter().filter(|s| shapes.insert(s.shape.sum())).count();
                let opening = self.opening(&probe, fork.world.cost(), novelty);
                if !findings.judge(probe.ended) {
                    reply.openings.push(Opening { is_repeat, ..opening });
                    sample = if novelty > sample.0 { (novelty, opening.strike) } else { sample };
                }
                if findings.is_done() {
                    return;
                }
            }
            if sample.0 > 0 && !is_repeat {
                reply.samples.push((sample.0, attack(arena, job.target, &[sample.1], None)));
            }
        }
    }

    fn opening(&self, probe: &Probe, events_before: u32, novelty: usize) -> Opening {
        let (arena, strike) = (&self.arena, probe.ended.strikes[0]);
        let is_longest = strike == arena.longest_at(strike);
        let [next, repeats] =
            [Grain::Coarse, Grain::Repeats].map(|grain| match arena.limits.depth() {
                1 => Vec::new(),
                _ => places(arena, probe, &self.coarse, grain),
            });
        let lengths = |has_length| if has_length { COARSE_LENGTHS / 2 } else { 1 };
        let runs: u64 = next.iter().map(|place| lengths(place.kind.has_length())).sum();
        let who = [strike.node, strike.peer().unwrap_or(strike.node)].map(|node| node.0.into());
        let marks = who.into_iter().chain([strike.kind as u64, is_longest.into()]);
        Opening {
            strike,
            is_longest,
            has_lengths: next.iter().chain([&strike]).any(|one| one.kind.has_length()),
            is_repeat: false,
            places: [next.len(), repeats.len()],
            events: u64::from(probe.ended.world.cost() - events_before),
            runs: lengths(is_longest && strike.kind.has_length()) * runs / next.len().max(1) as u64,
            fingerprint: marks.fold(probe.trace.fingerprint, |all, mark| all.with(mark)).sum(),
            promise: novelty,
        }
    }
}
