//! The words of the frame that all stages share.

pub const STEPS: &str = "Steps";
pub const BACK_TO_ARTICLE: &str = "← Back to the article";
pub const EXPLORE: &str = "Explore";
pub const ABOUT_EXPLORE: &str = "Show all controls";
pub const PREVIOUS: &str = "Previous part";
pub const STEP_ONE_EVENT: &str = "Step one event forward";
pub const VARIABLES: &str = "Variables";
pub const HINTS: &str = "Hints";
pub const ALL_PROBLEMS: &str = "All problems";
pub const ALL_CHALLENGES: &str = "All challenges";
pub const OPEN_LESSON: &str = "Open its lesson";
pub const ALL_CASES: &str = "All cases";

pub fn next_case(title: &str) -> String {
    format!("Next case: {title}")
}

/// `4 of 11`.
pub fn place(number: usize, count: usize) -> String {
    format!("{number} of {count}")
}

pub const PRESS_A_ROW: &str = "Press a row";
pub const TO_ADD_A_FAULT: &str = " to add a fault";
pub const ROW_BUTTONS: &str = "Rows to press. The arrow keys move between them.";
pub const SWITCH_IT_ON: &str = "Switch it on";
pub const AT_NODE: &str = "Node for a delay or loss";
pub const PRINT_SLIDES: &str = "Print as slides (PDF)";

/// The main button at a case's symptom.
pub const HOW_IT_HAPPENED: &str = "See how it happened";
/// The way from a summary to the points of its debate.
pub const CLAIM_BY_CLAIM: &str = "The debate, claim by claim";
/// The summary's links to what a lesson cites.
pub const SOURCES: &str = "Sources";
/// The name of *Partition* where the picture has the partitions of a log.
pub const CUT_NETWORK: &str = "Cut network";
pub const MORE_OF_LESSON: &str = "More on this lesson";
pub const TRY_EXERCISE: &str = "Try the exercise";
pub const LESSON_FINISHED: &str = "Finished";
pub const GOAL_AND_RULES: &str = "Goal and rules";
pub const SAVE_THIS_RUN: &str = "Save this run";
pub const OWN_FAULT: &str = "Or choose another fault";
pub const SEARCH_SETTINGS: &str = "Which faults the search tries";
pub const PRESS_AN_ENTRY: &str = "Press an entry to ask why.";
pub const CHANGE_A_SETTING: &str = "Change a setting below, and play the run.";
pub const MORE_OPTIONS: &str = "More options";
pub const ABOUT_SWEEP: &str = "Each point repeats this run, with its fixes, at random timings.";
pub const ABOUT_SANDBOX: &str = "Change the program, play it, and add faults to see what breaks.";
pub const HIDE_TOOLS: &str = "Hide these tools";
pub const KIND_OF_FAULT: &str = "Kind of fault";
