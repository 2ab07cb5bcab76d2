//! The learner's answers: a committed prediction, and the outcome observed at the resource.

use serde::{Deserialize, Serialize};

/// A learner's committed answer to a prediction.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommittedAnswer {
    /// The index of the answer.
    pub answer: usize,
    /// The learner's confidence, in per cent. Only earlier releases asked for it.
    pub sure: u32,
    /// The learner's own reason. Only earlier releases asked for it.
    pub why: String,
}

impl CommittedAnswer {
    /// The answer with this index.
    pub fn of(answer: usize) -> CommittedAnswer {
        CommittedAnswer { answer, sure: 0, why: String::new() }
    }
}

/// What a learner saw at the resource. Only saved work of earlier releases has it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ResourceOutcome {
    /// The resource accepted the write.
    Accepted,
    /// The resource rejected the write.
    Rejected,
    /// No late write arrived.
    Nothing,
}
