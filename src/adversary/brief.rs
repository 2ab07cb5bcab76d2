//! What the adversary is asked to do.

use lockscope_core::run::{Edit, EditForm, Scenario};
use serde::{Deserialize, Serialize};

use crate::faults::{Allowance, Kind};

/// The most faults in one run.
pub const MOST_FAULTS: usize = 3;
/// The usual number of events after which a search gives a partial answer.
pub const BUDGET: u64 = 2_000_000_000;
/// The usual limit for the events of unreduced and random attacks. They take about a second.
const MOST_SAMPLED: u64 = 4_000_000;

/// Everything that decides the result of a search.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Brief {
    /// The scenarios. An attack on any one of them ends the search.
    pub targets: Vec<Target>,
    /// The faults that the adversary may combine.
    pub faults: Vec<Allowance>,
    /// Mishaps that can each happen once in a run, on top of its faults.
    pub extras: Vec<Extra>,
    /// The most faults in one run.
    pub most_faults: usize,
    /// The longest pause, delay, cut or late start. By default it exceeds every TTL.
    pub longest_us: Option<u64>,
    /// A single fault can also last longer than that, until a loop that counts its tries gives up.
    pub outlasts_loops: bool,
    /// The most events to simulate. A program's computing counts as further events.
    pub budget: u64,
    /// The most events for unreduced and random attacks with several faults. Single faults get a
    /// part of that again. 0 leaves only the ordered search.
    pub most_sampled: u64,
    /// Any attack ends the search, whatever its kind and its [cause](crate::Cause).
    pub wants_one: bool,
    /// The clients were promised their whole time after the last fault. So a flaw that only shows
    /// in a longer run is their own, and no fault is blamed for the time that it takes.
    pub promises_overtime: bool,
}

/// An everyday mishap that does not count as a fault, such as a late start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Extra {
    /// Its kind and its nodes. No fault of the brief has that kind.
    pub allowance: Allowance,
    /// Its greatest length, if that is not the one of the faults.
    pub longest_us: Option<u64>,
}

/// A scenario, and what counts as breaking it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Target {
    /// The scenario.
    pub scenario: Scenario,
    /// The edits that every run has.
    pub edits: Vec<String>,
    /// Conditions on the end of a run. An attack makes one true, preferably the first.
    pub goals: Vec<String>,
    /// Further conditions. The search reports a run that meets one, but that run is no attack.
    pub watched: Vec<String>,
    /// Another target is the same with the servers in other roles, such as another pair that is down.
    /// This one then gets only single faults, with a few lengths each.
    pub is_mirror: bool,
}

impl Target {
    /// A target that watches nothing else.
    pub fn new(scenario: Scenario, edits: Vec<String>, goals: Vec<String>) -> Target {
        Target { scenario, edits, goals, watched: Vec::new(), is_mirror: false }
    }
}

impl Brief {
    /// A brief with the usual limits.
    pub fn new(targets: Vec<Target>, faults: Vec<Allowance>, most_faults: usize) -> Brief {
        Brief {
            targets,
            faults,
            extras: Vec::new(),
            most_faults,
            longest_us: None,
            outlasts_loops: false,
            budget: BUDGET,
            most_sampled: MOST_SAMPLED,
            wants_one: false,
            promises_overtime: false,
        }
    }

    /// The faults, and then the extras.
    pub fn allowances(&self) -> impl Iterator<Item = &Allowance> {
        self.faults.iter().chain(self.extras.iter().map(|extra| &extra.allowance))
    }

    /// The extra of this kind.
    pub fn extra(&self, kind: Kind) -> Option<&Extra> {
        self.extras.iter().find(|extra| extra.allowance.kind == kind)
    }

    /// The most strikes that the ordered search combines. An extra meets each single fault there,
    /// and several faults only in random attacks.
    pub(crate) fn depth(&self) -> usize {
        (self.most_faults + self.extras.len()).min(self.most_faults.max(2))
    }

    /// The indices of the targets that get the whole search.
    pub(crate) fn main_targets(&self) -> impl Iterator<Item = usize> {
        (0..self.targets.len()).filter(|index| !self.targets[*index].is_mirror)
    }

    /// The events for unreduced and random attacks with several faults.
    pub(crate) fn sampled_events(&self) -> u64 {
        self.most_sampled.min(self.budget / 10)
    }

    /// The events for the later rounds of loops: once for single faults, and once for pairs.
    pub(crate) fn events_for_rounds(&self) -> u64 {
        self.budget / 10
    }
}

/// The setting with which an attack lets its run go on past the scenario's time limit.
pub(crate) const OVERTIME: &str = "run.overtime";

/// Whether an edit disturbs the run, and does not just change the design.
pub fn is_fault(edit: &Edit) -> bool {
    edit.setting().is_none() && !matches!(edit.fault.form, EditForm::Token)
}

/// The edits that belong to the design: no fault, and no part of an earlier attack.
pub fn without_faults(edits: &[Edit]) -> Vec<String> {
    let stays =
        |edit: &&Edit| !is_fault(edit) && edit.setting().is_none_or(|set| set.0 != OVERTIME);
    edits.iter().filter(stays).map(ToString::to_string).collect()
}
