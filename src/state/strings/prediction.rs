//! Texts for the questions of the story, and for a vote on them.

pub const A_QUESTION: &str = "A question";
pub const THE_ANSWER: &str = "The answer";
pub const LET_THE_RUN_DECIDE: &str = "Show the answer";
pub const ROUNDS: [&str; 2] = ["first vote", "after talking"];
pub const QUESTION_SKIPPED: &str = "The next question does not apply to the numbers you entered.";
pub const ASK_UNCHANGED: &str = "Reset the numbers and ask";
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
        Some(true) => format!("You predicted this result. {why}"),
        Some(false) => format!("You predicted a different result. {why}"),
        None => why.into(),
    }
}

/// Like [`feedback`], for a question that asks why something happened.
pub fn reason_feedback(is_right: Option<bool>, why: &str) -> String {
    match is_right {
        Some(true) => format!("That is the reason. {why}"),
        Some(false) => format!("That is not the reason. {why}"),
        None => why.into(),
    }
}

/// The tag beside an answer to a "why" question, if the answer was chosen or is correct.
pub fn reason_tag(is_chosen: bool, is_right: bool) -> Option<&'static str> {
    match (is_chosen, is_right) {
        (true, true) => Some("your answer, and the reason"),
        (true, false) => Some("your answer"),
        (false, true) => Some("the reason"),
        (false, false) => None,
    }
}

pub fn hands_counted(totals: [u32; 2]) -> String {
    match totals {
        [0, 0] => "Enter the number of raised hands.".into(),
        [first, 0] => format!("Hands: {first}"),
        [first, second] => format!("Hands: {first}, then {second}"),
    }
}

pub fn hands_for(answer: &str, round: usize) -> String {
    format!("Hands, {}: {answer}", ROUNDS[round])
}
