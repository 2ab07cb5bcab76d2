//! The learner's answers: a committed prediction, and the outcome observed at the resource.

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
            ResourceOutcome::Accepted => "It accepted the late write",
            ResourceOutcome::Rejected => "It rejected the late write",
            ResourceOutcome::Nothing => "No late write came",
        }
    }

    /// Compares the learner's observation with the actual outcome.
    pub fn feedback(self, was: ResourceOutcome) -> String {
        let said = match self {
            ResourceOutcome::Accepted => "accepted",
            ResourceOutcome::Rejected => "rejected",
            ResourceOutcome::Nothing => "no late write",
        };
        let so = match was {
            ResourceOutcome::Accepted => "It was accepted.",
            ResourceOutcome::Rejected => "It was rejected.",
            ResourceOutcome::Nothing => "No late write came.",
        };
        if self == was {
            return format!("You said: {said}. So it was.");
        }
        format!("You said: {said}. {so}")
    }
}
