//! Texts for the story column.

use super::header::REPORTED;

pub const PREVIOUS: &str = "Previous";
pub const NEXT: &str = "Next";
pub const BEGIN: &str = "Begin";
pub const TO_END: &str = "To the end";
pub const YOUR_OWN_RUN: &str = "Your own run";
pub const RECALL: &str = "Answer first, then look";
pub const SAY: &str = "Say it";
pub const TAKE_ALONG: &str = "To take along";
pub const SWITCH_RUN: &str = "Switch to that run";
pub const RULES: &str = "How it behaves, and how we know";
pub const ALL_EVIDENCE: &str = "All recordings of real servers, and what each rule rests on";
pub const MACHINE: &str = "Do it on your machine";
pub const COPY_LINES: &str = "Copy the lines";
pub const LINES_COPIED: &str = "Lines copied.";
pub const DEFENCES: &str = "Defences";
pub const DEFENCES_NOTE: &str = "Same schedule, new run.";
pub const RUNS: &str = "Other runs, and your branches";
pub const STORY: &str = "Story";
pub const NOT_ALLOWED: &str = "The browser did not allow copying.";

pub fn kicker(case: bool, number: Option<u32>, title: Option<&String>, minutes: u32) -> String {
    let first = match number {
        _ if case => REPORTED.to_string(),
        Some(number) => format!("Lesson {number}"),
        None => "Lesson".into(),
    };
    let title = title.map_or(String::new(), |t| format!(" · {t}"));
    format!("{first}{title} · {minutes} min")
}

pub fn switched(title: &str, on: bool) -> String {
    format!("{title}: {}. Same schedule, new run.", if on { "on" } else { "off" })
}

pub fn beat_of(beat: usize, all: usize) -> String {
    format!("{beat} of {all}")
}

pub fn about_run(title: &str) -> String {
    format!("These words are about the run “{title}”.")
}

pub fn back_to(title: &str) -> String {
    format!("Back to “{title}”")
}

pub fn strayed(title: &str) -> String {
    format!(
        "From here on this run goes its own way, and the story is about the run “{title}”. What \
        happens here is told by the picture, the list “What happened” and the verdict."
    )
}
