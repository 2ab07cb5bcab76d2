//! Texts for card sorting.

use crate::lesson::Class;

/// Cards and trays.
pub const ASK_TRAY: &str = "Two do it at once. What is it?";

/// The button that puts a card into a tray, and the tray's name.
pub const fn tray(tray: Class) -> &'static str {
    match tray {
        Class::Efficiency => "Only wasteful",
        Class::Correctness => "Wrong",
    }
}

pub fn card_of(number: usize, all: usize) -> String {
    format!("Card {number} of {all}")
}

/// Compares the learner's choice for a card with the result of its run.
pub fn sorted(said: Class, shown: Class) -> String {
    match (said, shown) {
        (Class::Efficiency, Class::Efficiency) => {
            "You said “only wasteful”, and so it is: run twice, the work is done twice, and nothing is wrong."
        }
        (Class::Efficiency, Class::Correctness) => {
            "You said “only wasteful”. Run twice, something is wrong: see the picture."
        }
        (Class::Correctness, Class::Correctness) => {
            "You said “wrong”, and so it is: run twice, what has to hold no longer does."
        }
        (Class::Correctness, Class::Efficiency) => {
            "You said “wrong”. Run twice, the work is done twice, and all else is right: see the picture."
        }
    }
    .to_string()
}

pub fn agreed(count: usize, all: usize) -> String {
    format!("Of {all} runs, {count} say what you said.")
}

/// Names wrongly sorted cards and the misconception behind them.
pub fn stumbled(titles: &str, belief: &str) -> String {
    format!("{titles}: who says that often thinks: “{belief}”")
}
