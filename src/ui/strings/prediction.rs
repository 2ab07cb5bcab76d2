//! Texts for the prediction card.

pub const PREDICT: &str = "Before you go on";
pub const SURE: &str = "How sure are you?";
pub const COMMIT: &str = "Commit";
pub const WHY: &str = "Why? One line, for yourself.";
pub const LOOK: &str = "What happened at the resource?";
pub const SKIP_LOOK: &str = "Tell me";
pub const DECIDES: &str = "The step that decides it:";
pub const COMMITTED: &str = "Noted. The run decides.";
pub const RUN_DECIDES: &str = "Go on: the run decides.";
pub const NONE_OF_THESE: &str = "In this run, none of the answers.";
pub const SAW_ACCEPTED: &str = "It accepted the late write";
pub const SAW_REJECTED: &str = "It rejected the late write";
pub const SAW_NOTHING: &str = "No late write came";
pub const SAID_ACCEPTED: &str = "accepted";
pub const SAID_REJECTED: &str = "rejected";
pub const SAID_NOTHING: &str = "no late write";
pub const WAS_ACCEPTED: &str = "It was accepted.";
pub const WAS_REJECTED: &str = "It was rejected.";
pub const WAS_NOTHING: &str = "No late write came.";
pub const SO_IT_WAS: &str = "So it was.";

pub fn your_why(why: &str) -> String {
    format!("Your why: “{why}”")
}

pub fn you_said(answer: &str, sure: u32) -> String {
    format!("You said: {answer}, {sure} % sure.")
}

pub fn run_says(answer: &str) -> String {
    format!("The run: {answer}.")
}

pub fn sure(percent: u32) -> String {
    format!("{percent} %")
}

pub fn observed(said: &str, outcome: &str) -> String {
    format!("You said: {said}. {outcome}")
}
