//! Chooses the colour of each part of a line.

use lockscope_core::sim::Outcome;

use crate::catalogue::{FLOW, MODIFIERS, Word, is_own, is_verb};
use crate::tokens::{pieces, split_comment, split_first};

/// What a part of a line is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ink {
    /// Names, signs and spaces.
    Plain,
    /// `if`, `end`, `where`.
    Keyword,
    /// A step that does something: `acquire`, `deposit`.
    Call,
    /// A number, a duration or an outcome.
    Value,
    /// A comment.
    Comment,
}

/// A part of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span<'a> {
    /// The part's text.
    pub text: &'a str,
    /// What it is.
    pub ink: Ink,
}

/// The parts of a line. Together they are the line.
pub fn highlight<'a>(line: &'a str, words: &[Word]) -> Vec<Span<'a>> {
    let (code, comment) = split_comment(line);
    // No name is reserved, so `until` is a local in `let until = 1`.
    let is_branch = ["if", "else"].contains(&split_first(code).0);
    let (mut spans, mut is_first) = (Vec::new(), true);
    for text in pieces(code) {
        let ink = match text {
            _ if FLOW.contains(&text) && (is_first || is_branch) => Ink::Keyword,
            _ if (is_first && is_verb(text)) || is_own(text, words) => Ink::Call,
            _ if !is_first && MODIFIERS.contains(&text) => Ink::Keyword,
            _ if text.starts_with(|c: char| c.is_ascii_digit()) => Ink::Value,
            _ if Outcome::ALL.map(Outcome::word).contains(&text) => Ink::Value,
            _ => Ink::Plain,
        };
        is_first &= text.trim().is_empty();
        spans.push(Span { text, ink });
    }
    spans.extend((!comment.is_empty()).then_some(Span { text: comment, ink: Ink::Comment }));
    spans
}
