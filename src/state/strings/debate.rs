//! Texts for the debate.

// The debate.

pub const SHOW_THE_RUN: &str = "Show the run";
pub const ALL_CLAIMS: &str = "All claims side by side, with the conclusions";
pub const ALL_CLAIMS_TITLE: &str = "The debate, claim by claim";
pub const SHOWN_BY: &str = "What the runs show";
/// The prefix for the metrics of a run that the learner has edited.
pub const WITH_CHANGES: &str = "With your changes: ";
pub const GAVE_UP: &str = "What he conceded: ";
pub const ANSWERS: &str = "Answers ";
pub const ANSWERED_BY: &str = "Answered by ";

pub fn heard(id: &str, by: &str, title: &str, shows: &str) -> String {
    format!("{id}, {by}: {title}. {shows}")
}

pub fn point_of(id: &str, title: &str) -> String {
    format!("{id} · {title}")
}

pub fn point_name(id: &str, title: &str) -> String {
    format!("{id}: {title}")
}

pub fn claims(by: &str) -> String {
    format!("{by}:")
}

// The label.
