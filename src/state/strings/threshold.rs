//! Texts for the threshold dialog.

use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

pub const TOO_LONG_TO_SEARCH: &str = "This run is too long to search. Shorten the run first.";
pub const NO_LENGTH: &str = "This edit has no duration, so there is nothing to vary.";
pub const CANNOT_RUN: &str = "Lockscope cannot simulate the run with a different duration.";
pub const ALWAYS_HARM: &str = "This run does harm even when the fault lasts 0 s.";
pub const YET_REJECTED: &str =
    "The extra millisecond only determines whether the resource rejects the write.";
pub const YET_STALE: &str = "The extra millisecond only determines whether the write arrives \
    after the next client gets the lock.";
pub const FIND_SHORTEST_PAUSE: &str = "Find the shortest pause that corrupts";
pub const WATCH_THIS_RUN: &str = "Watch this run";
pub const FIND: &str = "Find the shortest length that corrupts";

pub fn varied(label: &str, runs: u32) -> String {
    match runs {
        0 => format!("The search varied only the duration of {label}."),
        _ => {
            format!("The search varied only the duration of {label}. The search took {runs} runs.")
        }
    }
}

/// Describes the duration where the write becomes stale, below the main threshold.
pub fn stale_from(from: Micros, word: &str) -> String {
    format!(
        "The write is already stale at {}, because it arrives after the next client gets the \
         lock. The verdict at that duration is “{}”",
        narrate::span(from),
        word
    )
}

pub fn never_harm(longest: Micros) -> String {
    format!("The search tried durations up to {} and found no harm.", narrate::span(longest))
}

/// `unfixed` means that the search had to switch the fix off.
pub fn threshold_found(harmful: Micros, safe: Micros, corrupts: bool, unfixed: bool) -> String {
    let lead = if unfixed { "Without the fix, " } else { "" };
    let harm = if corrupts { "corrupts the data" } else { "causes duplicate work" };
    format!("{lead}{} {harm}, but {} does not.", narrate::span(harmful), narrate::span(safe))
}

pub fn fix_holds(longest: Micros) -> String {
    format!(
        "With the fix, the search tried durations up to {} and found no harm.",
        narrate::span(longest)
    )
}

pub fn borrowed_run(title: &str) -> String {
    format!("The run on screen has no pause, so the search used “{title}”.")
}
