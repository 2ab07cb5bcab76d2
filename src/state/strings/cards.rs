//! Texts for card sorting.

use lockscope_lesson::Class;

/// Cards and trays.
pub const ASK_TRAY: &str = "What if two clients do this at once?";
pub(crate) const SKIP_CARD: &str = "Skip this card";

/// The button that puts a card into a tray, and the tray's name.
pub const fn tray(tray: Class) -> &'static str {
    match tray {
        Class::Efficiency => "Efficiency: only wasteful",
        Class::Correctness => "Correctness: bad data",
    }
}

pub fn card_of(number: usize, all: usize) -> String {
    format!("Card {number} of {all}")
}

/// Compares the learner's choice for a card with the result of its run.
pub fn sorted(said: Class, shown: Class) -> String {
    match (said, shown) {
        (Class::Efficiency, Class::Efficiency) => "You said “only wasteful”, and the run agrees.",
        (Class::Efficiency, Class::Correctness) => {
            "You said “only wasteful”, but the run ends with incorrect data."
        }
        (Class::Correctness, Class::Correctness) => "You said “bad data”, and the run agrees.",
        (Class::Correctness, Class::Efficiency) => {
            "You said “bad data”, but the data stays correct. The only cost is duplicate work."
        }
    }
    .to_string()
}

pub fn agreed(count: usize, all: usize) -> String {
    format!("Your answers matched {count} of the {all} runs.")
}

/// Names wrongly sorted cards and the misconception behind them.
pub fn stumbled(titles: &str, belief: &str) -> String {
    format!("{titles}: your answer may come from a common assumption. “{belief}”")
}
