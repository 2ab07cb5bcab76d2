//! The program editor. It knows no lesson and no scenario, and the package `editor` has its rules.

mod code_text;
mod field;
mod lines;
mod notes;
mod program_editor;
mod versions;
mod words;

pub(super) use code_text::with_code;
pub(super) use program_editor::ProgramEditor;
pub(super) use versions::{earlier_versions, storage_note};
