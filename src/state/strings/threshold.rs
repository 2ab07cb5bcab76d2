//! Texts for the threshold search, and for the buttons that lead to the timing diagram.

use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

pub const TOO_LONG_TO_SEARCH: &str = "This run is too long to search. Shorten the run first.";
pub const NO_LENGTH: &str = "This edit has no duration, so there is nothing to vary.";
pub const CANNOT_RUN: &str = "Lockscope cannot simulate the run with a different duration.";
pub const ALWAYS_HARM: &str = "This run does harm even when the fault lasts 0 s.";
pub const FIND_SHORTEST_PAUSE: &str = "Find the shortest pause that corrupts";
pub const WATCH_THIS_RUN: &str = "Watch this run";
pub const FIND: &str = "Find the shortest length that corrupts";

pub fn never_harm(longest: Micros) -> String {
    format!("The search tried durations up to {} and found no harm.", narrate::span(longest))
}

/// `unfixed` means that the search had to switch the fix off.
pub fn threshold_found(harmful: Micros, safe: Micros, corrupts: bool, unfixed: bool) -> String {
    let lead = if unfixed { "Without the fix, " } else { "" };
    let harm = if corrupts { "corrupts the data" } else { "causes duplicate work" };
    format!("{lead}{} {harm}, but {} does not.", narrate::span(harmful), narrate::span(safe))
}
