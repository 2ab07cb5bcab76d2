//! The data model of a lesson's sources: evidence, and the report that a case retells.

use lockscope_core::systems::Basis;
use serde::{Deserialize, Serialize};

/// The source of a claim that no run can demonstrate.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Evidence {
    /// The id that the text cites: `[^id]`.
    pub id: String,
    /// The kind of evidence.
    pub kind: Basis,
    /// The statement that the source makes.
    pub says: String,
    /// The author and location, such as a title or chapter.
    #[serde(rename = "where")]
    pub place: String,
}

impl Evidence {
    /// The web address with which `where` ends, if any.
    pub fn address(&self) -> Option<&str> {
        self.place.split_whitespace().next_back().filter(|last| is_address(last))
    }
}

/// A public report about real software: an incident, a question, or a fault found in the code.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct CaseReport {
    /// The discussion thread: `owner/project#number`, a ticket key or a URL.
    pub thread: String,
    /// The reported symptom. For a bug never seen in practice, the symptom that an operator would
    /// see.
    pub symptom: String,
}

impl CaseReport {
    /// The thread's URL, if any. The same URL form works for issues and pull requests.
    pub fn address(&self) -> Option<String> {
        if is_address(&self.thread) {
            return Some(self.thread.clone());
        }
        let (project, number) = self.thread.split_once('#')?;
        Some(format!("https://github.com/{project}/issues/{number}"))
    }
}

/// Whether a text is a URL that the page may link to.
pub fn is_address(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    let odd = |c: char| c.is_whitespace() || c.is_control() || "\"'<>\\`".contains(c);
    rest.is_some_and(|rest| !rest.is_empty() && !rest.contains(odd))
}
