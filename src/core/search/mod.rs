//! Searches over many runs: the threshold search and the exhaustive search. They find which
//! schedule change alters the outcome, if any does.

mod exhaustive;
mod fingerprint;
mod periodicity;
mod reorderings;
mod threshold;

pub use exhaustive::{
    Baseline, CHECKS, CheckResult, ExhaustiveSearch, MOST_WORK, Schedule, SearchGoal,
};
pub use threshold::{
    Compile, Goal, NoThreshold, Swap, Threshold, find_threshold, find_threshold_between,
};
