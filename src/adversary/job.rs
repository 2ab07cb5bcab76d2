//! What passes between a search and its attackers.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::cause::Cause;
use crate::counted_loop::CountedLoop;
use crate::faults::Kind;
use crate::goal::NamedGoal;
use crate::strike::{Grain, Strike};
use crate::work::Work;

/// A small part of a search.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Job {
    pub(crate) number: u64,
    pub(crate) target: usize,
    pub(crate) task: Task,
    /// The places to try. For a combination, they are those of the second fault.
    pub(crate) places: Range<usize>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Task {
    /// Tries the run without a fault, and counts its places.
    Survey,
    /// Tries one run at each place: the fault has its greatest length, or outlasts the lock.
    Glance,
    /// Tries one fault of this kind, with all lengths.
    Single(Kind),
    /// Tries the later rounds of loops, with a first fault of this kind.
    Rounds(Turn, Kind),
    /// Tries one fault of this share at random. Each place of the job is a seed.
    RandomSingle(Share),
    /// Tries one fault that lasts until nothing new happens.
    Outlast,
    /// Lists the openings at the places of this grain.
    Open(Grain),
    /// Stands for the first pairs, which are known only after the jobs before it. It is never a job.
    FirstPairs,
    /// Repeats an opening's fault so many times, at its peers or at the next messages.
    Repeat(Strike, usize),
    /// Adds one fault to an opening. Both have their greatest length.
    Pair(Strike),
    /// Adds so many faults to an opening, the next one at a place of this grain.
    Combine(Strike, usize, Grain),
    /// Tries the places that the ordered search folds or merges. Each place of the job is a seed.
    Unreduced,
    /// Tries several random faults. Each place of the job is a seed.
    Random,
    /// Makes an attack of these strikes.
    Shrink(Vec<Strike>),
}

impl Task {
    pub fn is_sample(&self) -> bool {
        matches!(self, Task::RandomSingle(_) | Task::Unreduced | Task::Random)
    }

    pub fn is_in_rounds(&self) -> bool {
        matches!(self, Task::Rounds(..))
    }
}

/// One way through all later rounds of loops. The cheaper ones come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Turn {
    /// A fault in a later round has no length, or its greatest.
    Longest,
    /// It has a few lengths, which include those that end at a step on its own data.
    FewLengths,
    /// A fault in one of the first rounds ends in a later one.
    LaterEnds,
    /// A fault in a later round has all the lengths that it would have in the first.
    AllLengths,
    /// A fault both begins and ends in a later round.
    BothLater,
    /// The first of two faults is in a round on other data. Both have their greatest length.
    FirstOfPair,
    /// The same for the second of two faults.
    SecondOfPair,
    /// Like `FirstOfPair`, with a few lengths for each.
    Combined,
}

/// Single faults that have their own seeds and events. So a search that allows more kinds makes
/// every run that it would make with fewer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) struct Share {
    pub kind: Kind,
    /// They hit the nodes that the kind hits by default.
    pub is_usual: bool,
}

/// Further work that a job has found.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Lead {
    pub task: Task,
    pub places: usize,
    /// A guess at the events that one place takes.
    pub cost: u64,
}

/// A first fault, and what its run offers to further ones.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Opening {
    pub strike: Strike,
    /// The fault has no length, or its greatest.
    pub is_longest: bool,
    /// It or one of the faults after it has a length.
    pub has_lengths: bool,
    /// It is at a later repeat of a step.
    pub is_repeat: bool,
    /// The number of [coarse](Grain::Coarse) places after it, and of [repeats](Grain::Repeats).
    pub places: [usize; 2],
    /// The events of its run from the fault on.
    pub events: u64,
    /// A guess at the runs for one coarse place.
    pub runs: u64,
    /// Openings with the same fingerprint give the same run.
    pub fingerprint: u64,
    /// How many shapes of steps the run without a fault does not have.
    pub novelty: usize,
}

impl Lead {
    pub fn new(task: Task, places: usize, cost: u64) -> Lead {
        Lead { task, places, cost }
    }
}

/// What makes one attack worth more than another.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Rank {
    pub cause: Cause,
    /// An index into the target's goals, followed by its watched conditions.
    pub goal: usize,
}

/// The result of a [`Job`].
#[derive(Clone, Default, Debug, Serialize, Deserialize)]
pub struct Reply {
    pub(crate) number: u64,
    pub(crate) work: Work,
    /// Strikes that meet a goal. Shrinking them is dear, so the search chooses among them first.
    pub(crate) findings: Vec<(Rank, Vec<Strike>)>,
    /// The result of [`Task::Shrink`].
    pub(crate) attack: Option<Attack>,
    pub(crate) leads: Vec<Lead>,
    pub(crate) openings: Vec<Opening>,
    /// The opening of each place that changes the run most, with its novelty.
    pub(crate) samples: Vec<(usize, Attack)>,
    pub(crate) longest_us: u64,
    /// The shortest time after which a fault of [`Task::Outlast`] met the simulator's limit.
    pub(crate) outlasted_us: Option<u64>,
    pub(crate) counted_loop: Option<CountedLoop>,
}

/// A run with the adversary's faults.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Attack {
    /// The index of the target.
    pub target: usize,
    /// All edits of the run, those of the target first.
    pub edits: Vec<String>,
    /// The faults, in the order of time.
    pub faults: Vec<AttackFault>,
    /// The index of the goal that the run meets. `None` if the scenario withstands the attack.
    pub goal: Option<usize>,
    /// The variables of that goal, with their values at the end.
    pub values: Vec<(String, i64)>,
    /// Whose flaw the attack shows.
    pub cause: Cause,
}

/// One fault of an attack. A crash with its restart has two edits, and so has a failover.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct AttackFault {
    /// The kind.
    pub kind: Kind,
    /// Its indices among the attack's edits.
    pub edits: Range<usize>,
}

impl Attack {
    /// A run of the first target with these edits, and with no fault of the adversary's.
    pub fn undisturbed(edits: Vec<String>) -> Attack {
        Attack {
            target: 0,
            edits,
            faults: Vec::new(),
            goal: None,
            values: Vec::new(),
            cause: Cause::Own,
        }
    }

    /// The kind of the first fault.
    pub fn kind(&self) -> Option<Kind> {
        self.faults.first().map(|fault| fault.kind)
    }

    /// The goal that the run meets, if its only variable has a word of its own.
    pub fn named_goal(&self) -> Option<NamedGoal> {
        NamedGoal::among(&self.values)
    }
}
