//! Texts for evidence badges.

use crate::systems::Basis;

pub const EVIDENCE_TITLE: &str = "What this rests on";
pub const EVIDENCE_OPENS: &str = ": see the evidence, in a new window";

/// Explains a kind of evidence.
pub fn basis(basis: Basis) -> &'static str {
    match basis {
        Basis::Recorded => "a real server was asked, and this is what it did.",
        Basis::Source => "the source code was read.",
        Basis::Document => "somebody says so in writing.",
        Basis::Inference => "it follows from what others say; nobody says it in these words.",
        Basis::Disputed => "people who know disagree.",
    }
}

pub fn where_from(kind: &str) -> String {
    format!("{kind}: where this comes from")
}
