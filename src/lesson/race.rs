//! The data model of a race: several designs that face the same faults.

use serde::{Deserialize, Serialize};

use super::position::SourceText;

/// The value of `view` in a link to a race.
pub const RACE_VIEW: &str = "race";

/// A lesson's `[race]` table.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Race {
    /// The variants that take part.
    #[serde(default)]
    pub designs: Vec<SourceText>,
    /// The cell that shows whether a design did its work.
    pub cell: String,
    /// The correct final value of that cell.
    pub expected: i64,
    /// The ready scripts. The race opens with the first.
    #[serde(default)]
    pub scripts: Vec<FaultScript>,
}

/// Faults that every design faces.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FaultScript {
    /// The name on the command line.
    pub id: SourceText,
    /// The label of the script's button.
    pub title: String,
    /// What happens, and what the result teaches.
    pub shows: String,
    /// The faults.
    #[serde(default)]
    pub edits: Vec<String>,
    /// An assertion: exactly these designs end correct.
    #[serde(default)]
    pub correct: Vec<String>,
}

impl Race {
    /// The faults that the race opens with.
    pub fn first_edits(&self) -> &[String] {
        self.scripts.first().map_or(&[], |script| &script.edits)
    }

    /// The ready script with exactly these faults.
    pub fn script_with(&self, edits: &[String]) -> Option<&FaultScript> {
        self.scripts.iter().find(|script| script.edits == edits)
    }
}
