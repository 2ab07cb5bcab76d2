//! What the page and the terminal say about an attempt.

use lockscope_editor::LineMark;
use lockscope_narrate::Evidence;

/// The answer of a search that is over or stopped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// `One fault breaks your program.`
    pub headline: String,
    /// The result.
    pub verdict: Verdict,
    /// What the search has tried and left out. Empty for a failure.
    pub bounds: Vec<String>,
}

/// How an attempt ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The adversary has found an attack.
    Failed(Failure),
    /// It has tried everything within its bounds, and found none.
    Passed(Pass),
    /// It has found none, but did not finish. The text says how far it came, and what to do.
    Partial(String),
}

/// The smallest attack.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    /// The run, and what the adversary does in it.
    pub run: ShownRun,
    /// The index of the missed entry in [`Problem::goal`](crate::Problem::goal).
    pub goal: usize,
    /// `The balance is $150, but the deposits should leave $170.`
    pub result: String,
    /// How a lock was lost or what keeps a client waiting, in terms of the servers' state.
    pub clues: Vec<String>,
    /// What the clients executed in that run.
    pub evidence: Evidence,
}

/// What a learner gets for a solution.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pass {
    /// The lines of all programs.
    pub lines: usize,
    /// `Your solution has 11 lines. Par is 9, …`
    pub against_par: String,
    /// The problem's idea, or what this solution skips.
    pub remark: Option<String>,
    /// The solution avoids the idea that [`Problem::lesson`](crate::Problem::lesson) explains.
    pub skips_lesson: bool,
    /// Runs that the programs withstood. There is at least one.
    pub samples: Vec<ShownRun>,
    /// A run in which a fault that the problem leaves out still breaks them.
    pub beyond: Option<ShownRun>,
}

/// A run to play: [`Problem::scenario`](crate::Problem::scenario) of the data set, with these edits.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShownRun {
    /// The data set.
    pub data_set: usize,
    /// `Data set 2 of 2: All tellers start at once.`
    pub data: String,
    /// The faults as ordinary edits.
    pub edits: Vec<String>,
    /// `Teller A is paused for 11 s before line 4.`
    pub attack: String,
    /// The condition on the data that the run has missed.
    pub missed: Option<String>,
    /// For a failure, its [result](Failure::result). The stage says that instead of a verdict.
    pub result: Option<String>,
    /// The lines that the report names.
    pub marks: Vec<RoleMark>,
}

/// A mark in the program of one role.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RoleMark {
    /// The role.
    pub role: usize,
    /// The line and its label.
    pub mark: LineMark,
}
