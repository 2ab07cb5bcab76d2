//! Texts for the page header.

/// The product name.
pub const NAME: &str = "Lockscope";
pub const SKIP: &str = "Skip to the lesson";
pub const LESSONS: &str = "Lessons";
pub const REPORTED: &str = "Reported";
pub const HELP_WORD: &str = "Help";
