//! Texts for evidence badges.

use lockscope_core::systems::Basis;

pub const EVIDENCE_TITLE: &str = "The evidence for this";
pub const EVIDENCE_OPENS: &str = ": see the evidence, in a new window";

/// Explains a kind of evidence.
pub fn basis(basis: Basis) -> &'static str {
    match basis {
        Basis::Recorded => "a real server behaved this way in a recording.",
        Basis::Source => "the source code shows this behaviour.",
        Basis::Document => "a published text states this.",
        Basis::Inference => "this follows from the sources, but no source states it directly.",
        Basis::Disputed => "experts disagree about this.",
    }
}

pub fn where_from(kind: &str) -> String {
    format!("{kind}: where this comes from")
}
