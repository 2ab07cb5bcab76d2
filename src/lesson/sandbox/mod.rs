//! The sandbox: scenarios that a learner builds from ready pieces.
//!
//! The sandbox is a lesson without a story. Each [`Setup`] becomes a variant of that lesson, and the
//! variant's name is the setup's text. Links, undo and saved runs therefore need no code of their own.

mod incident;
mod lesson_file;
mod pieces;
mod setup;

pub use incident::{Incident, Trouble};
pub use lesson_file::{LESSON_FILE_NAME, lesson_file};
pub use pieces::{Job, PIECES, Piece, Step};
pub use setup::{Client, LONGEST_STEP, MOST_CLIENTS, MOST_STEPS, Setup, systems};

/// The id of the sandbox's lesson.
pub const SANDBOX: &str = "sandbox";
