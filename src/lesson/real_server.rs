//! The data model of an exercise with real servers.

use serde::{Deserialize, Serialize};

use super::position::SourceText;

/// An exercise with real servers on the learner's machine.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct RealServer {
    /// The title, which says what the exercise shows.
    pub title: String,
    /// The prerequisites: `Redis 7.0 or later`.
    pub needs: String,
    /// The commands to type, in order.
    #[serde(default)]
    pub lines: Vec<Typed>,
}

impl RealServer {
    /// All commands as one text, ready to paste into a terminal.
    pub fn script(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text.text.as_str(), "\n"]).collect()
    }
}

/// A command to type, and its output.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Typed {
    /// The command line.
    #[serde(rename = "type")]
    pub text: SourceText,
    /// The expected output, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub prints: Option<SourceText>,
    /// A remark shown after the output.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}
