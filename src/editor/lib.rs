//! The rules of the program editor. They read text that may not compile, and they know no scenario.
//!
//! Lines count from 0. A caret is a byte offset.

mod advice;
mod catalogue;
mod change;
mod follow_ups;
mod highlight;
mod indent;
mod mark;
mod mistake;
mod note;
mod pasted_file;
mod rewrite;
pub mod strings;
mod tokens;
mod warning;

pub use catalogue::{CATALOGUE, Group, Word};
pub use change::{Change, byte_offset, utf16_offset};
pub use highlight::{Ink, Span, highlight};
pub use indent::{after_backspace, after_typing, indented, insertion};
pub use mark::{LineMark, MarkKind};
pub use mistake::{MOST_CHARACTERS, MOST_LINES, Mistake};
pub use note::{Dialect, Mend, Note, notes, remarks};
pub use pasted_file::Comparison;
pub use rewrite::rewritten;
pub use tokens::{mentions, replace_word};
