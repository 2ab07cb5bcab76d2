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
