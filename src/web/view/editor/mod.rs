//! The program editor. It knows no lesson and no scenario, and the package `editor` has its rules.
//!
//! It is a `textarea` over coloured text, so undo, selection, screen readers and a phone's keyboard are
//! the browser's own. It uses no library: `CodeMirror` 6 adds a `style` element
//! (<https://github.com/codemirror/dev/issues/395>), which the site's security policy blocks, and a
//! static site has no nonce to give it.

mod code_text;
mod field;
mod lines;
mod notes;
mod program_editor;
mod variables;
mod versions;
mod words;

pub(super) use code_text::with_code;
pub(super) use program_editor::ProgramEditor;
pub(super) use variables::variables;
pub(super) use versions::{earlier_versions, replacing, storage_note};
