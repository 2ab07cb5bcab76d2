//! The texts of the story and its tasks.
#![allow(missing_docs, reason = "the words say what they are")]

pub mod quiz;

use lockscope_lesson::{Class, Level};

// Texts for card sorting.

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

// Texts for the debate.

pub const SHOW_THE_RUN: &str = "Show the run";
pub const ALL_CLAIMS: &str = "All claims side by side, with the conclusions";
pub const ALL_CLAIMS_TITLE: &str = "The debate, claim by claim";
pub const SHOWN_BY: &str = "What the runs show";
/// The prefix for the metrics of a run that the learner has edited.
pub const WITH_CHANGES: &str = "With your changes: ";
pub const GAVE_UP: &str = "Conceded: ";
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

// Texts for the label exercise.

pub const ON_NOTHING: &str = "No fix is switched on.";
pub const NOT_TRIED: &str = "not tried";
pub const SHOW_ATTACK: &str = "See";
pub const LOOSE: &str = "not pinned";
pub const STAYS: &str = "stays";
pub const HOLDS: &str = "holds so far";
pub const FALLEN: &str = "fell off";
pub const PIN_AGAIN: &str = "Try again";

pub fn pin_title(label: &str) -> String {
    format!("Pin “{label}” on your design")
}

pub fn pin_about(attacks: usize) -> String {
    format!(
        "Your design consists of the fixes that are switched on above. Pin the label to run \
         {attacks} attacks against the design. The design keeps the label if it survives every \
         attack."
    )
}

pub fn pin_it(label: &str) -> String {
    format!("Pin the label “{label}”")
}

pub fn design(on: &[&str]) -> String {
    match on {
        [] => ON_NOTHING.into(),
        titles => format!("Switched on: {}.", titles.join("; ")),
    }
}

pub fn attack_of(number: usize, all: usize) -> String {
    format!("Attack {number} of {all}")
}

pub fn label_pinned(label: &str, attacks: usize) -> String {
    format!("“{label}” is pinned. The page now runs {attacks} attacks.")
}

/// Describes whether a label survived the attacks.
pub fn label_came_of(label: &str, stays: bool, harmful: usize, all: usize) -> String {
    match harmful {
        0 if !stays => {
            format!("Your design loses the label “{label}” because the judge cannot rule out harm.")
        }
        0 => format!(
            "Your design keeps the label “{label}” because it survived all {all} attacks. Other \
             attacks might still break the design."
        ),
        1 => format!("Your design is not “{label}” because one of the {all} attacks broke it."),
        n => format!("Your design is not “{label}” because {n} of the {all} attacks broke it."),
    }
}

pub fn attack_shown(title: &str) -> String {
    format!("The page now shows the attack “{title}” against your design.")
}

pub fn see_attack(title: &str) -> String {
    format!("See the run: {title}")
}

// Texts for the questions of the story, and for a vote on them.

pub const A_QUESTION: &str = "A question";
pub const THE_ANSWER: &str = "The answer";
pub const LET_THE_RUN_DECIDE: &str = "Show the answer";
pub const ROUNDS: [&str; 2] = ["first vote", "after talking"];
pub const QUESTION_SKIPPED: &str = "The next question does not apply to the numbers you entered.";
pub const ASK_UNCHANGED: &str = "Reset the numbers and ask";
pub const ASK_AGAIN: &str = "Ask again";

pub fn result_of_guess(is_right: bool) -> &'static str {
    if is_right { "Right" } else { "Not quite" }
}

/// The tag beside an answer that the learner has chosen, or that is right.
pub fn answer_tag(is_chosen: bool, is_right: bool) -> Option<&'static str> {
    match (is_chosen, is_right) {
        (true, _) => Some("your answer"),
        (false, true) => Some("right answer"),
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

// Texts around the words of a lesson: the main button, the list of parts, own runs and the end.

pub const STORY: &str = "Story";
pub const PLAY_STORY: &str = "Play";
pub const PLAY_THIS_RUN: &str = "Play this run";
pub const PLAY_ON: &str = "Play on";
pub const STOP_PLAYING: &str = "Stop";
pub const GO_ON: &str = "Go on";
pub(crate) const SKIP_AHEAD: &str = "Skip ahead";
pub const SKIP: &str = "Skip";
pub const PLAYING: &str = "Playing…";
pub const RESUME_STORY: &str = "Back to the story";
pub const BACK_TO_SUMMARY: &str = "Go to the summary";
pub const RESULT: &str = "Result";
pub const OPEN_HELP: &str = "Help";
pub const ALL_PARTS: &str = "All parts";

pub const YOUR_OWN_RUN: &str = "Your own run";
pub const NOT_IN_THE_STORY: &str = "The story does not describe this run.";
pub const RUN_IS_OVER: &str = "The run is over. Go back in time to change it.";
pub const DELIVER: &str = "Deliver the message";
pub const EARLIER_REMARKS: &str = "Before that";
pub const PAUSE_BEFORE: &str = "Pause it just before:";
pub const GOAL_MET: &str = "You did it.";
pub const NOT_YET: &str = "Not yet.";
pub const CHANGE_THE_RUN: &str = "Add a fault";

pub const SUMMARY: &str = "Summary";
pub const IN_AN_INTERVIEW: &str = "In an interview";
pub const SHOW_ANSWER: &str = "Say it aloud, then see an answer";
pub const REMEMBER: &str = "Remember";
pub const GO_DEEPER: &str = "Go deeper";
pub const RECALL: &str = "Test yourself";
pub const START_OVER: &str = "Start again";

pub fn pause_client(client: &str) -> String {
    format!("Pause {client}")
}

pub fn wake(client: &str) -> String {
    format!("Wake {client}")
}

pub fn try_fix(fix: &str) -> String {
    format!("Would “{fix}” help here?")
}

pub fn time_waits(press: &str) -> String {
    format!("Time waits for you: {press}.")
}

pub fn next_slide(title: &str) -> String {
    format!("Next: {title}")
}

pub fn next_lesson(title: &str) -> String {
    format!("Next lesson: {title}")
}

pub fn back_to_value(value: &str) -> String {
    format!("Back to {value}")
}

pub fn titled(title: &str, body: &str) -> String {
    let stop = if title.ends_with(['.', '?', '!']) { "" } else { "." };
    format!("{title}{stop} {body}")
}

pub fn change_of_run(added: bool, what: &str) -> String {
    format!("{}: {what}", if added { "Added" } else { "Removed" })
}

// Texts for tasks and guidance levels.

pub const BACK_TO_STORY: &str = "Back to the story.";
pub const HINT: &str = "A hint";
pub const SHOW_SOLUTION: &str = "Show a solution";
pub const SOLUTION_SHOWN: &str = "This is the lesson’s solution. It does not count as your own.";
pub const BACK_TO_OWN_RUN: &str = "Back to my run";
pub const SOLVED: &str = "Solved";
pub const USE_YOUR_HAND: &str =
    "Play the run. Then press a row of the sequence diagram to add a fault there.";
pub const PRESS_A_ROW: &str = "Press a row of the sequence diagram to add a fault there.";
pub const PRESS_A_NAME: &str = "Press a card in the cluster to add a fault.";
pub const A_SOLUTION: &str = "A solution. It does not count as your own.";
pub const SKIP_EXERCISE: &str = "Skip the exercise";
pub const START_TASK_AGAIN: &str = "Start again";
pub const GOAL_IN_THIS_RUN: &str = "This run reaches the goal.";
pub const BACK_TO_ASSIGNMENT: &str = "Back to the assignment";
pub(crate) const YOUR_ASSIGNMENT: &str = "Your assignment";
pub const LEAVE_TASK: &str = "Back to the story";
pub const GOAL_UNSEEN: &str = "Play the run to see whether it reaches the goal.";
pub const GOAL_REACHED: &str = "You have reached the goal.";
pub const SEND_A_TOKEN: &str = "Send a token by hand";
pub const SEND: &str = "Send";
pub const STEP_DONE: &str = "Done:";
pub const STEP_OPEN: &str = "To do:";

pub fn level(level: Option<Level>) -> &'static str {
    match level {
        None => "Story",
        Some(Level::Help) => "Exercise",
        Some(Level::Challenge) => "Harder exercise",
    }
}

pub fn sent(token: i64) -> String {
    format!("You sent token {token}. The picture shows whether the token is accepted.")
}

pub fn still_missing(step: &str) -> String {
    format!("Still missing: {step}")
}

pub fn goal_missed(solved_before: bool, missing: &str) -> String {
    let lead = if solved_before {
        "You reached the goal earlier, but not in this run."
    } else {
        "Not reached yet."
    };
    format!("{lead} {missing}")
}
