//! What the pictures write on a message. Logs and JSON have its full text instead.

use super::message::Body;
use crate::judge::Testimony;
use crate::sim::ProcId;

/// A message in its protocol's own terms, short enough for an arrow.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Label {
    /// What one would type or read in a terminal: `exists lock-1`.
    pub code: String,
    /// Plain words for the rest: `with a watch`.
    pub gloss: String,
    /// The id that an insert gives its row. It rides on the message, as a token does.
    pub key: Option<i64>,
    /// The values of the sender's locals, if the code can have parameters such as `:me`.
    pub locals: Vec<i64>,
}

/// The owner of an id that means nothing to a learner, such as an etcd lease id.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OpaqueId {
    /// The client that received the id.
    pub owner: ProcId,
    /// 1 for the first id that this client received, 2 for the second, and so on.
    pub number: u32,
}

/// Labels a message, unless its name says all. `note` is what its sender has reported with it.
pub type Labeller = fn(body: &Body, note: Option<&Testimony>, locks: &[String]) -> Option<Label>;

impl Label {
    /// A label of both parts. Either may be empty.
    pub fn new(code: &str, gloss: &str) -> Label {
        Label { code: code.into(), gloss: gloss.into(), key: None, locals: Vec::new() }
    }

    /// Puts its value in the place of each parameter. `names` are those of the sender's locals.
    pub(crate) fn fill_parameters(&mut self, names: &[String]) {
        let mut pieces = self.code.split(':');
        let mut filled = String::from(pieces.next().unwrap_or_default());
        for piece in pieces {
            let rest =
                piece.trim_start_matches(|letter: char| letter.is_alphanumeric() || letter == '_');
            let name = &piece[..piece.len() - rest.len()];
            let place = names.iter().position(|local| local == name && !name.is_empty());
            filled += &match place.and_then(|place| self.locals.get(place)) {
                Some(value) => format!("{value}{rest}"),
                None => format!(":{piece}"),
            };
        }
        self.code = filled;
    }
}
