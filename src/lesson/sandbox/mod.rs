//! The sandbox: scenarios that a learner types, or builds from five answers.
//!
//! The sandbox is a lesson without a story. Each setup becomes a variant of that lesson, and the
//! variant's name is the setup's text. Links, undo and saved runs therefore need no code of their own.

mod data;
mod examples;
mod incident;
mod lesson_file;
mod mistakes;
mod pieces;
mod program_setup;
mod services;
mod setup;
mod steps_as_text;

pub use incident::{Incident, Trouble};
pub use lesson_file::{LESSON_FILE_NAME, lesson_file};
pub use pieces::{Job, PIECES, Piece, Step};
pub use services::systems;
pub use setup::{Client, LONGEST_STEP, MOST_CLIENTS, MOST_STEPS, Setup};
pub use {
    data::data_words,
    examples::Example,
    mistakes::Mistakes,
    program_setup::{LONGEST_SETUP, ProgramClient, ProgramSetup},
    services::{program_words, service_for, services},
    steps_as_text::line_in_text,
};

/// The id of the sandbox's lesson.
pub const SANDBOX: &str = "sandbox";
