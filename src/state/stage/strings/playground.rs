//! The words on the controls of the start page's stage. Its captions are in `src/playground/`.
#![allow(missing_docs, reason = "the texts say it")]

pub const PLAY_FREELY: &str = "Play freely";
pub const START_AGAIN: &str = "Start again";
pub const COMPARE: &str = "Next: Compare the locks";
pub const COMPARISON: &str = "Comparison of the locks";
pub const START_COURSE: &str = "Next: the course";
pub const SAME_PAUSE: &str = "Try this pause on";
pub const SCENARIO: &str = "Scenario";
pub const LOADING: &str = "This lock service is loading…";
pub const NOT_LOADED: &str = "That lock service has not loaded.";
pub const PRESS_AGAIN: &str = "Check the connection, and press its tab again.";
pub const TTL: &str = "TTL";
pub const TIMEOUT: &str = "Session";
pub const ENDS_AT_A_TICK: &str =
    "The session timeout. The server ends a session at its first tick after that.";
pub const STEP: &str = "Step";
pub const BACK: &str = "Back";
pub const PARTITION: &str = "Partition";
pub const HEAL: &str = "Heal";
pub const CHOOSE_SIDE: &str = "Choose what to cut off.";
pub const CUT_OFF: &str = "Cut them off";
pub const CANCEL: &str = "Cancel";
pub const TO_COURSE: &str = "Course ↓";
pub const ARTICLE: &str = "Read the article";
/// The link to the article on a start page without a playground.
pub const TO_ARTICLE: &str = "New to this? Read the article.";
