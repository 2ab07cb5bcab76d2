//! The order of the work for each number of faults. What breaks most designs comes first.

use std::cmp::Reverse;

use lockscope_core::sim::{Set, sort_by_key};

use crate::brief::Brief;
use crate::faults::Kind;
use crate::job::{Lead, Opening, Task, Turn};
use crate::sampler;
use crate::strike::Grain;

/// The samples come once the ordered search has had so many times their events, or at its end. So
/// a search that is too long to finish gets them too.
const HEAD_START: u64 = 8;

/// What jobs have found for later ones, each with its target.
#[derive(Default)]
pub(crate) struct Agenda {
    singles: Vec<(usize, Lead)>,
    pairs_in_rounds: Vec<(usize, Lead)>,
    openings: Vec<(usize, Opening)>,
    fingerprints: Set<(usize, u64)>,
    /// The cost of trying single faults with all lengths.
    fine_cost: u64,
    /// The [pairs](Agenda::pairs) that have come before that.
    early_pairs: Set<(usize, Task)>,
}

impl Agenda {
    pub fn add_lead(&mut self, target: usize, lead: Lead) {
        match lead.task {
            Task::Rounds(turn, _) if turn.faults() > 1 => self.pairs_in_rounds.push((target, lead)),
            _ => self.singles.push((target, lead)),
        }
    }

    pub fn add_opening(&mut self, target: usize, opening: Opening) {
        if self.fingerprints.insert((target, opening.fingerprint)) {
            self.openings.push((target, opening));
        }
    }

    /// The work for runs with so many faults.
    pub fn work(&mut self, brief: &Brief, faults: usize) -> Vec<(usize, Lead)> {
        let mut work = match faults {
            1 => self.single_faults(),
            2 => [self.pairs(), self.combinations(1), self.pairs_in_rounds()].concat(),
            _ => [self.repeats(faults - 1), self.combinations(faults - 1)].concat(),
        };
        work.retain(|(target, lead)| {
            lead.places > 0 && !self.early_pairs.contains(&(*target, lead.task.clone()))
        });
        if faults > 1 && faults == brief.depth() {
            let place = within(&work, HEAD_START * brief.sampled_events());
            work.splice(place..place, samples(brief));
        }
        work
    }

    /// A pair of long faults is likelier to break a design than a length with a narrow window. So
    /// the first pairs come before those lengths, and get as many events.
    pub fn first_pairs(&mut self) -> Vec<(usize, Lead)> {
        let mut pairs = self.pairs();
        pairs.truncate(within(&pairs, self.fine_cost));
        self.early_pairs =
            pairs.iter().map(|(target, lead)| (*target, lead.task.clone())).collect();
        pairs
    }

    fn single_faults(&mut self) -> Vec<(usize, Lead)> {
        let mut work = std::mem::take(&mut self.singles);
        let fine = work.iter().filter(|(_, lead)| matches!(lead.task, Task::Single(_)));
        self.fine_cost = fine.map(|(_, lead)| lead.cost * lead.places as u64).sum();
        work.push((0, Lead::new(Task::FirstPairs, 1, 0)));
        sort_by_key(&mut work, |(target, lead)| {
            let stage = match lead.task {
                Task::Glance => 0,
                Task::Open(Grain::Coarse) => 1,
                Task::Single(kind) if !kind.has_length() => 2,
                Task::FirstPairs => 3,
                Task::Single(_) => 4,
                Task::Outlast => 5,
                Task::Rounds(..) => 7,
                Task::RandomSingle(_) => 8,
                _ => 6,
            };
            (stage, turn(&lead.task), *target)
        });
        work
    }

    fn pairs_in_rounds(&mut self) -> Vec<(usize, Lead)> {
        let mut work = std::mem::take(&mut self.pairs_in_rounds);
        sort_by_key(&mut work, |(target, lead)| (turn(&lead.task), *target));
        work
    }

    /// What disturbs a run most comes first, so that a stopped search has tried them.
    fn sorted(&mut self) -> &[(usize, Opening)] {
        sort_by_key(&mut self.openings, |(_, one)| (one.is_repeat, Reverse(one.novelty)));
        &self.openings
    }

    fn repeats(&mut self, more: usize) -> Vec<(usize, Lead)> {
        let lead = |one: &Opening| Lead::new(Task::Repeat(one.strike, more), 1, 4 * one.events);
        let chosen = self.sorted().iter().filter(|(_, one)| one.is_longest || more > 1);
        chosen.map(|(target, one)| (*target, lead(one))).collect()
    }

    /// The pairs whose faults have their greatest length. Without lengths, they are all there is.
    fn pairs(&mut self) -> Vec<(usize, Lead)> {
        let mut pairs = self.repeats(1);
        let lead = |one: &Opening| Lead::new(Task::Pair(one.strike), one.places[0], one.events);
        let chosen = self.openings.iter().filter(|(_, one)| one.is_longest && one.places[0] > 0);
        pairs.extend(chosen.map(|(target, one)| (*target, lead(one))));
        pairs
    }

    /// Each opening with so many `more` faults: first at the coarse places, and then at repeats.
    fn combinations(&mut self, more: usize) -> Vec<(usize, Lead)> {
        let mut all = Vec::new();
        for (index, grain) in [Grain::Coarse, Grain::Repeats].into_iter().enumerate() {
            for (target, one) in self.sorted() {
                let is_done = more == 1 && index == 0 && one.is_longest && !one.has_lengths;
                let cost = one.events * one.runs * (one.places[0] as u64).pow(more as u32 - 1);
                let lead =
                    Lead::new(Task::Combine(one.strike, more, grain), one.places[index], cost);
                all.extend((!is_done).then_some((*target, lead)));
            }
        }
        all
    }
}

/// When a task has its turn among those in later rounds.
fn turn(task: &Task) -> Option<Turn> {
    match *task {
        // A client starts only once, so this is cheap.
        Task::Rounds(Turn::LaterEnds, Kind::LateStart) => Some(Turn::Longest),
        Task::Rounds(turn, _) => Some(turn),
        _ => None,
    }
}

/// How many leads from the front cost less than so many events together.
fn within(work: &[(usize, Lead)], events: u64) -> usize {
    let mut cost = 0;
    let fits = |(_, lead): &&(usize, Lead)| {
        cost += lead.cost * lead.places as u64;
        cost < events
    };
    work.iter().take_while(fits).count()
}

fn samples(brief: &Brief) -> Vec<(usize, Lead)> {
    let of_task = |task: Task| {
        brief.main_targets().map(move |target| (target, sampler::lead(brief, task.clone())))
    };
    let all = [Task::Random, Task::Unreduced].into_iter().flat_map(of_task);
    all.filter(|(_, lead)| lead.places > 0).collect()
}
