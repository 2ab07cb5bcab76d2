//! Texts for the race. `documents::scoreboard` has those of the table.
#![allow(missing_docs, reason = "the words say what they are")]

pub const RACE_ALL: &str = "Race all designs";
pub const RACE_SCRIPTS: &str = "Choose what goes wrong";
pub const RACE_OWN_FAULTS: &str = "Change the faults";
pub const RACE_FIELD: &str =
    "Write one fault per line, such as “at 1s pause client-b for 20s” or “at 2s kill client-a”.";
pub const RACE_SINGLE_RUN: &str = "Move along the timeline to follow this design step by step.";
pub const RACE_AGAIN: &str = "Race again";
pub const RACE_MENU_HINT: &str =
    "You can also open a design, add faults in its workbench, and press “Race all designs”.";
pub const SCOREBOARD: &str = "Scoreboard";
pub const RACE_STORY: &str = "How each design works";
pub const RACE_PRINT: &str = "Print";
pub const RACE_NOT_COPIED: &str =
    "The browser blocked copying. Copy the link from the address bar instead.";
pub const RACE_START: &str = "Start the race";
pub const RACE_SKIP: &str = "Skip to the finish";
pub const RACE_WATCH_AGAIN: &str = "Watch it again";
pub const RACE_FIGURES: &str = "All figures";
pub const LANE_CORRECT: &str = "Nothing is lost.";
pub const LANE_UNDECIDED: &str = "The judge cannot rule out harm.";

pub fn lane_incomplete(cell: &str, expected: &str) -> String {
    format!("No harm, but the {cell} should be {expected}.")
}

pub fn bet_question(cell: &str, expected: &str) -> String {
    format!("Your bet: which designs bring the {cell} to {expected} without harm?")
}

pub fn bet_result(won: usize, picked: usize, winners: usize) -> String {
    let result = format!("Winners that you picked: {won} of {winners}.");
    if picked == won { result } else { format!("{result} Picks that lost: {}.", picked - won) }
}
