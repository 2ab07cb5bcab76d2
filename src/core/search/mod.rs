//! Searches over many runs: the exhaustive search and the crash points. They find which
//! schedule change alters the outcome, if any does.

mod crash_points;
mod exhaustive;
mod fingerprint;
mod harm_counts;
mod mix;
mod periodicity;
mod reorderings;
mod schedules;

pub use crash_points::{CrashMoment, CrashPoint, CrashSearch, DOWNTIME};
pub use exhaustive::{CHECKS, Compile, ExhaustiveSearch, MOST_WORK};
pub use harm_counts::{HarmCount, HarmCounter, HarmCounts};
pub use mix::Mix;
pub use schedules::{CheckResult, PauseOutcome, ScannedPlace, Schedule, SearchGoal, TriedSchedule};
