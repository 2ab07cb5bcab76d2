//! Texts of the quiz.

pub const QUIZ: &str = "Quiz";
pub const ANOTHER_ROUND: &str = "Another round";
pub const SAME_ROUND: &str = "This page’s address gives others the same questions.";

pub fn question(number: usize) -> String {
    format!("Question {number}")
}

pub fn score(right: usize, all: usize) -> String {
    format!("You predicted {right} of {all}")
}

/// `is_right` is `None` without a guess.
pub fn result(is_right: Option<bool>) -> &'static str {
    match is_right {
        Some(true) => "as you predicted",
        Some(false) => "a different result",
        None => "no guess",
    }
}
