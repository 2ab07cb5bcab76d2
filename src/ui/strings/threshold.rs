//! Texts for the threshold dialog.

use crate::narrate;
use crate::sim::Micros;

pub const TOO_LONG_TO_SEARCH: &str = "This run is too long to search. Make it shorter first.";
pub const NO_LENGTH: &str = "This edit has no length, so there is nothing to vary.";
pub const CANNOT_RUN: &str = "With another length the run cannot be computed.";
pub const ALWAYS_HARM: &str = "This run does harm even at a length of 0 s.";
pub const YET_REJECTED: &str =
    "This millisecond only decides whether the resource rejects the write.";
pub const YET_STALE: &str =
    "This millisecond only decides whether the write comes after the newer grant.";
pub const FIND_SHORTEST_PAUSE: &str = "Find the shortest pause that corrupts";
pub const WATCH_THIS_RUN: &str = "Watch this run";
pub const FIND: &str = "Find the shortest length that corrupts";

pub fn varied(label: &str, runs: u32) -> String {
    match runs {
        0 => format!("The search varied only the length of {label}."),
        _ => format!("The search varied only the length of {label}. It took {runs} runs."),
    }
}

/// Describes the duration where the write becomes stale, below the main threshold.
pub fn stale_from(from: Micros, word: &str) -> String {
    format!(
        "At {} already, the write comes after the newer grant: it is stale. The verdict at that length is “{}”",
        narrate::span(from),
        word
    )
}

pub fn never_harm(longest: Micros) -> String {
    format!("No length that was tried, up to {}, does harm.", narrate::span(longest))
}

/// `unfixed` means that the search had to switch the fix off.
pub fn threshold_found(harmful: Micros, safe: Micros, corrupts: bool, unfixed: bool) -> String {
    let lead = if unfixed { "Without the fix, " } else { "" };
    let harm = if corrupts { "corrupts" } else { "gets work done twice" };
    format!("{lead}{} {harm}. {} does not.", narrate::span(harmful), narrate::span(safe))
}

pub fn fix_holds(longest: Micros) -> String {
    format!("With the fix, no length that was tried does harm, up to {}.", narrate::span(longest))
}

pub fn borrowed_run(title: &str) -> String {
    format!("The run on screen has no pause, so the search used “{title}”.")
}
