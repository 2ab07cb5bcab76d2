//! The learner's answers: a committed prediction, and the outcome observed at the resource.

use crate::ui::strings;

/// A learner's committed answer to a prediction.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommittedAnswer {
    /// The index of the answer.
    pub answer: usize,
    /// The learner's confidence, in per cent.
    pub sure: u32,
    /// The learner's own reason. May be empty.
    pub why: String,
}

/// The outcome of a late write at the resource.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ResourceOutcome {
    /// The resource accepted the write.
    Accepted,
    /// The resource rejected the write.
    Rejected,
    /// No late write arrived.
    Nothing,
}

impl ResourceOutcome {
    /// All outcomes, in display order.
    pub const ALL: [ResourceOutcome; 3] =
        [ResourceOutcome::Accepted, ResourceOutcome::Rejected, ResourceOutcome::Nothing];

    /// The text of the button that chooses this outcome.
    pub fn label(self) -> &'static str {
        match self {
            ResourceOutcome::Accepted => strings::SAW_ACCEPTED,
            ResourceOutcome::Rejected => strings::SAW_REJECTED,
            ResourceOutcome::Nothing => strings::SAW_NOTHING,
        }
    }

    /// Compares the learner's observation with the actual outcome.
    pub fn feedback(self, was: ResourceOutcome) -> String {
        let said = match self {
            ResourceOutcome::Accepted => strings::SAID_ACCEPTED,
            ResourceOutcome::Rejected => strings::SAID_REJECTED,
            ResourceOutcome::Nothing => strings::SAID_NOTHING,
        };
        let so = match was {
            ResourceOutcome::Accepted => strings::WAS_ACCEPTED,
            ResourceOutcome::Rejected => strings::WAS_REJECTED,
            ResourceOutcome::Nothing => strings::WAS_NOTHING,
        };
        strings::observed(said, if self == was { strings::SO_IT_WAS } else { so })
    }
}
