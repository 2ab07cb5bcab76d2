//! What the run without a fault shows, and the single faults that it suggests.

use std::cell::OnceCell;
use std::ops::Range;

use lockscope_core::sim::Set;

use crate::arena::Arena;
use crate::explorer::Explorer;
use crate::faults::Kind;
use crate::finding::Findings;
use crate::job::{Lead, Task};
use crate::lengths::long_pauses;
use crate::outlast;
use crate::places::places;
use crate::schedule::{Probe, Schedule};
use crate::strike::{Grain, Strike};
use crate::trace::Trace;

/// About so many lengths are tried at one place.
pub(crate) const FINE_LENGTHS: u64 = 60;
pub(crate) const COARSE_LENGTHS: u64 = 8;

/// A target with the places of its first fault.
pub(crate) struct Survey {
    pub arena: Arena,
    pub coarse: Vec<Strike>,
    /// These three lists are long, and most attackers never need them.
    unreduced: OnceCell<Vec<Strike>>,
    later: OnceCell<Vec<Strike>>,
    on_other_data: OnceCell<Vec<Strike>>,
    calm: Probe,
    pub fine: Vec<Strike>,
    pub repeats: Vec<Strike>,
    /// The strikes of [`Task::Glance`].
    glances: Vec<Strike>,
    /// The shapes of the steps without a fault.
    pub shapes: Set<u64>,
    pub events: u64,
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
        let shapes = calm.trace.steps.iter().map(|step| step.shape.sum()).collect();
        let events = calm.ended.world.cost().into();
        let [unreduced, later, on_other_data] = Default::default();
        Survey {
            arena,
            coarse,
            unreduced,
            later,
            on_other_data,
            calm,
            fine,
            repeats,
            glances,
            shapes,
            events,
        }
    }

    pub fn unreduced(&self) -> &[Strike] {
        self.unreduced.get_or_init(|| places(&self.arena, &self.calm, &[], Grain::Unreduced))
    }

    /// The places of a single fault in the rounds that [`Grain::Fine`] leaves out.
    pub fn later(&self) -> &[Strike] {
        self.later.get_or_init(|| {
            let [mut all, tried] = [Grain::EveryRound, Grain::Fine]
                .map(|grain| places(&self.arena, &self.calm, &[], grain));
            all.retain(|place| tried.binary_search(place).is_err());
            all
        })
    }

    pub fn on_other_data(&self) -> &[Strike] {
        self.on_other_data.get_or_init(|| places(&self.arena, &self.calm, &[], Grain::OtherData))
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
            outlast::lead(&self.arena, &self.coarse),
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
}
