//! Texts for the threshold dialog.

use crate::narrate;
use crate::sim::Micros;

pub const TOO_LONG_TO_SEARCH: &str =
    "This run is too long to search for the millisecond: make it shorter first.";
pub const EDGE: &str = "Where one millisecond decides";
pub const NO_LENGTH: &str = "This edit has no length, so there is nothing to vary.";
pub const CANNOT_RUN: &str = "With another length the run cannot be computed.";
pub const ALWAYS_HARM: &str =
    "There is harm even if it lasts no time at all, so its length decides nothing.";
pub const YET_REJECTED: &str =
    "What turns at this millisecond is whether the resource rejects the write.";
pub const YET_STALE: &str =
    "What turns at this millisecond is whether the write comes after the newer grant.";
pub const OPEN_RUN: &str = "Open";
pub const FIND_SHORTEST_PAUSE: &str = "Find the shortest pause that corrupts";
pub const FIND: &str = "Find the shortest length that corrupts";

/// Milliseconds with a gap at the thousands: `11 284 ms`.
pub fn milliseconds(time: Micros) -> String {
    let (thousands, rest) = (time.0 / 1_000_000, time.0 / 1_000 % 1_000);
    match thousands {
        0 => format!("{rest} ms"),
        n => format!("{n}\u{202f}{rest:03} ms"),
    }
}

pub fn varied(label: &str, runs: u32) -> String {
    let label = label.replacen("Length", "length", 1);
    match runs {
        0 => format!("Only the {label} was varied."),
        _ => format!("Only the {label} was varied. It took {runs} runs."),
    }
}

/// Describes the duration where the write becomes stale, below the main threshold.
pub fn stale_from(from: Micros, word: &str) -> String {
    format!(
        "At {} already, the write comes after the newer grant: it is stale. The verdict at that length is “{}”",
        milliseconds(from),
        word
    )
}

pub fn never_harm(longest: Micros) -> String {
    format!("None of the lengths that were tried, up to {}, does harm.", narrate::span(longest))
}

pub fn open_run(length: &str) -> String {
    format!("Open the run with {length}")
}

pub fn copy_link_of(length: &str) -> String {
    format!("Copy link of the run with {length}")
}
