//! Texts for the questions of the story, and for a vote on them.

pub const A_QUESTION: &str = "A question";
pub const THE_ANSWER: &str = "The answer";
pub const LET_THE_RUN_DECIDE: &str = "Let the run decide";
pub const ROUNDS: [&str; 2] = ["first vote", "after talking"];
pub const COUNT_HANDS: &str = "Type the number of hands.";
pub const ASK_AGAIN: &str = "Ask again";

pub fn answer_tag(guessed: bool, happened: bool) -> Option<&'static str> {
    match (guessed, happened) {
        (true, true) => Some("your guess, and what happened"),
        (true, false) => Some("your guess"),
        (false, true) => Some("what happened"),
        (false, false) => None,
    }
}

/// `expected` tells whether the learner's guess came true, if there was one.
pub fn feedback(expected: Option<bool>, why: &str) -> String {
    match expected {
        Some(true) => format!("As you expected. {why}"),
        Some(false) => format!("Not what you expected. {why}"),
        None => why.into(),
    }
}

pub fn hands_for(answer: &str, round: usize) -> String {
    format!("Hands, {}: {answer}", ROUNDS[round])
}
