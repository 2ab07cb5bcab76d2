//! Texts for the page header and the tab's title.

/// The product name.
pub const NAME: &str = "Lockscope";
pub const SKIP: &str = "Skip to the lesson";
pub const LESSONS: &str = "Lessons";
pub const REPORTED: &str = "Reported";
pub const HELP_WORD: &str = "Help";

pub fn page_title(lesson: &str, step: usize) -> String {
    format!("{lesson}, step {step} · {NAME}")
}
