//! What the pictures write on a message. Logs and JSON have its full text instead.

use super::message::Body;
use crate::judge::Testimony;

/// A message in its protocol's own terms, short enough for an arrow.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Label {
    /// What one would type or read in a terminal: `exists lock-1`.
    pub code: String,
    /// Plain words for the rest: `with a watch`.
    pub gloss: String,
}

/// Labels a message, unless its name says all. `note` is what its sender has reported with it.
pub type Labeller = fn(body: &Body, note: Option<&Testimony>, locks: &[String]) -> Option<Label>;

impl Label {
    /// A label of both parts. Either may be empty.
    pub fn new(code: &str, gloss: &str) -> Label {
        Label { code: code.into(), gloss: gloss.into() }
    }
}
