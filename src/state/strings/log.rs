//! Texts for the event log.

pub const HAPPENED: &str = "What happened";
pub const ALL: &str = "All";
pub const LATER: &str = "Show later";
pub const DECISIONS: &str = "Decisions";
pub const SHOW: &str = "Show";
pub const EARLIER: &str = "Show earlier";
pub const NOTHING_YET: &str = "Nothing yet.";
pub const EVENTS: &str = "Event by event";

pub fn go_to(step: usize) -> String {
    format!("Go to step {step}")
}
