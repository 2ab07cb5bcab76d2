//! A problem's page.
#![allow(missing_docs, reason = "the words say what they are")]

use lockscope_problem::Problem;

pub const LADDER: &str = "Problems";
pub const THE_PROBLEM: &str = "The problem";
pub const WRITE_IT: &str = "Write this lock";
pub const COPY_LINK: &str = "Copy a link to my program";
pub const COPY_BY_HAND: &str = "The browser refused to copy. Copy this link:";
pub const TO_MODEL_ANSWER: &str = "Next: Model answer";
/// The last entry in the list of problems.
pub const TO_SANDBOX: &str = "Sandbox: build your own scenario";
pub const FROM_LINK: &str = "This program came with the link.";
pub const OPEN_MY_OWN: &str = "Open my own";
pub const LINK_CUT_OFF: &str = "The link is cut off or changed, so its program may be incomplete.";

pub const GOAL: &str = "Goal";
pub const WORLD: &str = "What you have";
pub const DATA_SETS: &str = "Data sets";
pub const FAULTS: &str = "What the adversary may do";
pub const START_AGAIN: &str = "Start again";
pub const BRING_BACK: &str = "Bring my program back";

pub const ATTACK: &str = "Attack my program";
pub const STOP_ATTACK: &str = "Stop the attack";
pub const ATTACKING: &str = "The adversary attacks your program…";
pub const SOLVED: &str = "Solved";
pub const OUTDATED: &str = "You have changed the program since this attack.";
pub const STILL_BREAKS: &str = "Watch what this problem leaves out";
pub const WITHSTOOD: &str = "Watch what it withstood";
pub const BOUNDS: &str = "What the adversary tried, and what it left out";

pub const ENDED: &str = "The run has ended.";
pub const BEFORE_PLAYING: &str = "Play the program, and pause a client yourself.";

pub fn link_refused(why: &str) -> String {
    format!("The link’s program was not opened: {why}.")
}

pub fn step(index: usize, title: &str, is_solved: bool) -> String {
    format!("{}. {title}{}", index + 1, if is_solved { " (solved)" } else { "" })
}

pub fn editor_title(problem: &Problem, role: usize) -> String {
    let role = &problem.roles[role];
    let who = if role.clients.len() == 1 { "The" } else { "Every" };
    format!("{who} {} runs this program", role.name)
}

pub fn next_hint(shown: usize, all: usize) -> String {
    format!("Show hint {} of {all}", shown + 1)
}

pub const FIX_FIRST: &str = "Fix the marked lines first.";
pub const TASK: &str = "Task";

pub fn next_problem(title: &str) -> String {
    format!("Next: {title}")
}

pub fn lesson_link(title: &str) -> String {
    format!("Lesson: {title}")
}
