//! The paths of the pages beside the interview room, which link to each other.

/// The cheat sheet's file in a site.
pub const CHEAT_SHEET: &str = "cheat-sheet.html";
/// The file of the model answers.
pub const MODEL_ANSWERS: &str = "model-answers.html";
