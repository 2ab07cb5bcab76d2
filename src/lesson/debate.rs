//! Debates and design challenges in lessons. Runs demonstrate each claim, and attacks test each
//! design.

use serde::{Deserialize, Serialize};

use super::position::SourceText;

/// A point in a debate, with the runs that demonstrate it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct DebatePoint {
    /// The point's id: `K4`.
    pub id: String,
    /// The speaker. A debate has two.
    pub by: String,
    /// A short title.
    pub title: String,
    /// The claim, paraphrased.
    pub claim: String,
    /// The runs that demonstrate the claim, clearest first.
    #[serde(default)]
    pub runs: Vec<PointRun>,
    /// The ids of the opponent's points that this point answers.
    #[serde(default)]
    pub answers: Vec<String>,
    /// The speaker's concession in the exchange, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gave_up: Option<String>,
    /// The id of the evidence that attributes the claim to the speaker.
    pub evidence: String,
}

/// A run that demonstrates a point.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PointRun {
    /// The variant.
    pub variant: SourceText,
    /// One sentence about what the run shows.
    pub shows: String,
}

/// One conclusion of a debate: the outcome under a given failure assumption.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Ruling {
    /// The failure assumption.
    pub when: String,
    /// The variant that shows the outcome when two holders would corrupt data.
    pub correctness: SourceText,
    /// The variant that shows the outcome when two holders would only waste work.
    pub efficiency: SourceText,
    /// The conclusion.
    pub says: String,
}

/// A design challenge. A design keeps the label as long as no attack causes harm.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Pin {
    /// The label's text.
    pub label: String,
    /// The variants whose schedules are tried on the design.
    #[serde(default)]
    pub attacks: Vec<SourceText>,
    /// The edit of the defence that is necessary and sufficient to keep the label.
    pub needs: SourceText,
}
