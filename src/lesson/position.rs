//! Positions in a lesson file, for error messages.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A position in a lesson file. Line and column count from 1, the column in Unicode scalar values.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub struct SourcePosition {
    /// The line, from 1; 0 in a packed lesson, which has no file.
    pub line: usize,
    /// The column, from 1.
    pub column: usize,
}

impl SourcePosition {
    /// The position of the byte with this offset in a text.
    pub fn of_byte(text: &str, offset: usize) -> SourcePosition {
        let mut lines = text[..text.floor_char_boundary(offset)].rsplit('\n');
        let column = lines.next().unwrap_or_default().chars().count() + 1;
        SourcePosition { line: lines.count() + 1, column }
    }
}

impl fmt::Display for SourcePosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}

/// A line of source text that is parsed later, such as an edit or an assertion.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SourceText {
    /// The text as written.
    pub text: String,
    /// The start position in the file.
    #[serde(skip)]
    pub place: SourcePosition,
}
