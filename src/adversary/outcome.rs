//! How a search ends. Library, terminal, page and grader all take this one answer.

use crate::counted_loop::CountedLoop;

/// The result of a search that is over or stopped.
#[derive(Clone, Copy, Debug)]
pub enum SearchOutcome {
    /// It has found an attack.
    Broken,
    /// It has tried everything within its bounds, and found none.
    Withstood,
    /// It has found none, but one may lie in this gap.
    Undecided(Gap),
}

/// Why a search has not tried everything.
#[derive(Clone, Copy, Debug)]
pub enum Gap {
    /// Somebody has stopped it.
    Stopped,
    /// This loop counts more tries than any run can outlast.
    CountedLoop(CountedLoop),
    /// Its events are used up.
    Budget,
    /// Some runs have reached the simulator's limit.
    RunsCutShort,
    /// The verdict of some runs is "Cannot tell", or an arithmetic error.
    UndecidedRuns,
    /// Its events for loops were used up before each round had had each single fault.
    LaterRounds,
}

impl SearchOutcome {
    /// The name in JSON.
    pub fn word(self) -> &'static str {
        match self {
            SearchOutcome::Broken => "broken",
            SearchOutcome::Withstood => "withstood",
            SearchOutcome::Undecided(_) => "undecided",
        }
    }
}
