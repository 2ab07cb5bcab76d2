//! What the adversary is asked to do.

use lockscope_core::run::{Edit, EditForm, Scenario};
use serde::{Deserialize, Serialize};

use crate::faults::Allowance;

/// The most faults in one run.
pub const MOST_FAULTS: usize = 3;
/// The usual number of events after which a search gives a partial answer.
pub const BUDGET: u64 = 2_000_000_000;

/// Everything that decides the result of a search.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Brief {
    /// The scenarios. An attack on any one of them ends the search.
    pub targets: Vec<Target>,
    /// The faults that the adversary may combine.
    pub faults: Vec<Allowance>,
    /// Further faults that it tries only as the single fault of a run.
    pub alone: Vec<Allowance>,
    /// The most faults in one run.
    pub most_faults: usize,
    /// The longest pause, delay, cut or late start. By default it exceeds every TTL.
    pub longest_us: Option<u64>,
    /// The most events to simulate. A program's computing counts as further events.
    pub budget: u64,
    /// One attack is enough, so the search does not try the other kinds of single faults.
    pub wants_one: bool,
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
}

impl Brief {
    /// A brief with the usual limits.
    pub fn new(targets: Vec<Target>, faults: Vec<Allowance>, most_faults: usize) -> Brief {
        Brief {
            targets,
            faults,
            alone: Vec::new(),
            most_faults,
            longest_us: None,
            budget: BUDGET,
            wants_one: false,
        }
    }
}

/// The setting with which an attack lets its run go on past the scenario's time limit.
pub(crate) const OVERTIME: &str = "run.overtime";

/// The edits that belong to the design: no fault, and no part of an earlier attack.
pub fn without_faults(edits: &[Edit]) -> Vec<String> {
    let stays = |edit: &&Edit| match edit.setting() {
        Some((key, ..)) => key != OVERTIME,
        None => matches!(edit.fault.form, EditForm::Token),
    };
    edits.iter().filter(stays).map(ToString::to_string).collect()
}
