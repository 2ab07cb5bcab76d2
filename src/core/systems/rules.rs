//! The rules that the simulated systems follow, and the evidence for each.

use serde::{Deserialize, Serialize};

/// The kind of evidence for a rule or claim. The set is closed because the page has a label for
/// each kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Basis {
    /// A recording of a real server, cited by server, version and step.
    Recorded,
    /// The source code of a real system.
    Source,
    /// A document states the rule.
    Document,
    /// The rule follows from other evidence. No source states it directly.
    Inference,
    /// Experts disagree.
    Disputed,
}

impl Basis {
    /// All kinds, in documentation order.
    pub const ALL: [Basis; 5] =
        [Basis::Recorded, Basis::Source, Basis::Document, Basis::Inference, Basis::Disputed];

    /// The keyword for this kind.
    pub const fn word(self) -> &'static str {
        match self {
            Basis::Recorded => "recorded",
            Basis::Source => "source",
            Basis::Document => "document",
            Basis::Inference => "inference",
            Basis::Disputed => "disputed",
        }
    }
}

/// A rule that a simulated system follows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Rule {
    /// The rule, in one sentence.
    pub says: &'static str,
    /// The kind of evidence.
    pub basis: Basis,
    /// The citation. For recordings, the servers that were recorded.
    pub place: &'static str,
    /// The recorded steps that show the rule.
    pub steps: &'static [TranscriptSteps],
    /// The parts of a run that depend on the rule. An entry is one of:
    ///
    /// - an event kind (`expire`)
    /// - a request with its reply (`SET nil`)
    /// - a refusal (`refuse renew`)
    /// - an unsolicited message (`send stream`)
    ///
    /// A trailing setting (`accept resource.check=token`) limits the entry to that value.
    pub of: &'static [&'static str],
}

/// Rules of one kind of node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Rules {
    /// The lower-case name used in URLs.
    pub name: &'static str,
    /// The heading, which names the kind of node.
    pub title: &'static str,
    /// The rules. Append new ones, because URLs contain their positions.
    pub list: &'static [Rule],
}

/// Steps of a transcript, both ends included.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TranscriptSteps {
    /// The transcript's folder and name, such as `redis-7.0/set_nx_px`.
    pub transcript: &'static str,
    /// The first step, counted from 1.
    pub first: u16,
    /// The last step.
    pub last: u16,
}

/// Steps of a transcript.
pub(super) const fn steps(transcript: &'static str, first: u16, last: u16) -> TranscriptSteps {
    TranscriptSteps { transcript, first, last }
}

impl Rule {
    const fn new(says: &'static str, basis: Basis, place: &'static str) -> Rule {
        Rule { says, basis, place, steps: &[], of: &[] }
    }

    /// A rule observed on a real server.
    pub(super) const fn recorded(
        says: &'static str,
        servers: &'static str,
        steps: &'static [TranscriptSteps],
    ) -> Rule {
        Rule { steps, ..Rule::new(says, Basis::Recorded, servers) }
    }

    /// A rule taken from source code.
    pub(super) const fn source(says: &'static str, place: &'static str) -> Rule {
        Rule::new(says, Basis::Source, place)
    }

    /// A rule taken from a document.
    pub(super) const fn document(says: &'static str, place: &'static str) -> Rule {
        Rule::new(says, Basis::Document, place)
    }

    /// A rule inferred from other rules.
    pub(super) const fn inference(says: &'static str, place: &'static str) -> Rule {
        Rule::new(says, Basis::Inference, place)
    }

    /// A rule that experts disagree about.
    pub(super) const fn disputed(says: &'static str, place: &'static str) -> Rule {
        Rule::new(says, Basis::Disputed, place)
    }

    /// Sets the parts of a run that depend on this rule.
    #[must_use]
    pub(super) const fn under(self, of: &'static [&'static str]) -> Rule {
        Rule { of, ..self }
    }
}
