//! The wording of the editor's view.
#![allow(missing_docs, reason = "each text explains itself")]

pub const WORDS: &str = "Words to insert";
pub const PRESS_A_WORD: &str = "Press a word to insert it.";
pub const ABOUT_OUTCOMES: &str = "Press a word to insert it. A call ends in `ok` or fails, and the next line can test that: `if ok`.";
pub const ABOUT_STATEMENTS: &str = "Type SQL as usual, with `:me` for a local. Its first row goes into locals, and `if ok` or `rowcount` tests for a row.";
pub const ALL_WORDS: &str = "Show all";
pub const EXPLAIN_WORDS: &str = "Explain all";

pub fn line(index: usize) -> String {
    format!("Line {}", index + 1)
}

pub fn more_notes(count: usize) -> String {
    format!("{count} more {} marked.", if count == 1 { "line is" } else { "lines are" })
}
