//! What counts as harm. Verdicts, searches, sweeps, races and exercises all take it from here.

use super::verdict::{Finding, Verdict};

/// A kind of harm to the data. Missed work and outages leave the data as it was, so they are none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Harm {
    /// No serial order of the updates explains the data.
    Corruption,
    /// A write replaced a value that its client had not read.
    LostUpdate,
    /// An update applied only some of its writes.
    Torn,
    /// The invariant turned false.
    InvariantBroken,
    /// A piece of work took effect again.
    Duplicate,
    /// A failover lost a commit.
    LostCommit,
    /// The final condition is false.
    FinalBroken,
}

impl Harm {
    /// Every kind.
    pub const ALL: [Harm; 7] = [
        Harm::Corruption,
        Harm::LostUpdate,
        Harm::Torn,
        Harm::InvariantBroken,
        Harm::Duplicate,
        Harm::LostCommit,
        Harm::FinalBroken,
    ];

    /// The key of the figure that counts it.
    pub const fn key(self) -> &'static str {
        match self {
            Harm::Corruption => "corruption",
            Harm::LostUpdate => "lost_updates",
            Harm::Torn => "torn_sections",
            Harm::InvariantBroken => "invariant_broken",
            Harm::Duplicate => "duplicate_work",
            Harm::LostCommit => "lost_commits",
            Harm::FinalBroken => "final_broken",
        }
    }
}

impl Verdict {
    /// Whether this kind of harm has happened.
    pub fn has(&self, harm: Harm) -> bool {
        let count = match harm {
            Harm::Corruption => self.corruption,
            Harm::LostUpdate => self.lost_updates,
            Harm::Torn => self.torn_sections,
            Harm::InvariantBroken => self.invariant_broken.unwrap_or(0),
            Harm::Duplicate => self.duplicate_work.unwrap_or(0),
            Harm::LostCommit => self.lost_commits,
            Harm::FinalBroken => self.final_broken.unwrap_or(0),
        };
        count > 0
    }

    /// The kinds of harm that have happened.
    pub fn harms(&self) -> impl Iterator<Item = Harm> {
        Harm::ALL.into_iter().filter(|harm| self.has(*harm))
    }

    /// Whether the data was harmed.
    pub fn harmed(&self) -> bool {
        self.harms().next().is_some()
    }
}

impl Finding {
    /// The harm that the finding shows, if any.
    pub fn harm(&self) -> Option<Harm> {
        Some(match self {
            Finding::Corruption { .. } => Harm::Corruption,
            Finding::LostUpdate { .. } => Harm::LostUpdate,
            Finding::Torn { .. } => Harm::Torn,
            Finding::InvariantBroken { .. } => Harm::InvariantBroken,
            Finding::Duplicate { .. } => Harm::Duplicate,
            Finding::LostCommit { .. } => Harm::LostCommit,
            Finding::FinalBroken { .. } => Harm::FinalBroken,
            _ => return None,
        })
    }

    /// Whether the finding is harm or missed work. Pictures mark both.
    pub fn is_failure(&self) -> bool {
        self.harm().is_some() || matches!(self, Finding::Missed { .. })
    }
}
