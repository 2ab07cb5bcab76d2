//! The compiler's state: the scenario, and the errors found so far with their positions.

use crate::run::scenario::Scenario;
use crate::sim::Micros;

/// The position of an error in a scenario: a key path and an offset in that value.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ErrorPath {
    /// Keys from the scenario down: `clients`, `client-a`, `program`, `3`. Edits are under `edits`.
    pub path: Vec<String>,
    /// The offset in the value, in Unicode scalar values.
    pub at: usize,
}

/// An error in a scenario, with its position.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScenarioError {
    /// The position of the error.
    pub place: ErrorPath,
    /// The message, which names the found and the expected value.
    pub message: String,
}

impl std::error::Error for ScenarioError {}

impl std::fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{}, character {}: {}",
            self.place.path.join("."),
            self.place.at + 1,
            self.message
        )
    }
}

pub(super) struct Builder<'s> {
    pub(super) errors: Vec<ScenarioError>,
    pub(super) scenario: &'s Scenario,
}

impl Builder<'_> {
    pub(super) fn wrong(&mut self, path: &[&str], at: usize, message: impl Into<String>) {
        let path = path.iter().map(|p| p.to_string()).collect();
        self.errors.push(ScenarioError { place: ErrorPath { path, at }, message: message.into() });
    }

    pub(super) fn span(&mut self, path: &[&str], text: &str) -> Option<Micros> {
        Micros::read(text).map_err(|message| self.wrong(path, 0, message)).ok()
    }
}

/// The offset of the last `word` in `text`, in Unicode scalar values.
pub(super) fn place_of(text: &str, word: &str) -> usize {
    text.rfind(word).map_or(0, |byte| text[..byte].chars().count())
}
