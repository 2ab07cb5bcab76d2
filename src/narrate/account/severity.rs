//! How bad an outcome is. Every colour of an outcome comes from here.

use lockscope_core::judge::{Cells, Finding, Rejection, Testimony, Unmet};
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;

use crate::harm::Harm;
use crate::ledger::Ledger;

/// The severity of a verdict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    /// Nothing went wrong.
    Calm,
    /// A near miss: harm was possible but did not occur.
    Near,
    /// The resource was harmed.
    Harm,
    /// A stale write was rejected.
    Fenced,
}

/// How bad an event or a result is, from the mildest on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Severity {
    /// Nothing went wrong.
    None,
    /// A check has kept a stale write out.
    Prevented,
    /// Something went wrong, and the data is right so far.
    Risk,
    /// Work was repeated, and left nothing to repair.
    Waste,
    /// Somebody has to repair the data.
    Damage,
}

impl Severity {
    /// The tone to show it in. Red is kept for damage.
    pub const fn tone(self) -> Tone {
        match self {
            Severity::None => Tone::Calm,
            Severity::Prevented => Tone::Fenced,
            Severity::Risk | Severity::Waste => Tone::Near,
            Severity::Damage => Tone::Harm,
        }
    }

    /// What an event does to the data.
    pub fn of_event(run: &Run, ledger: &Ledger, id: EventId) -> Severity {
        let all = &run.judgement.findings;
        let so_far = &all[..all.partition_point(|finding| finding.event() <= id)];
        let own = so_far.iter().rev().take_while(|finding| finding.event() == id);
        let found = own.map(|finding| match finding {
            Finding::LostUpdate { .. } | Finding::Corruption { .. }
                if only_repeats(run, so_far) =>
            {
                Severity::Waste
            }
            // A check that turns the true holder away costs that client its work.
            Finding::StaleAccepted { .. } | Finding::LegitRejected { .. } => Severity::Risk,
            _ if !finding.is_failure() => Severity::None,
            _ if ledger.harm(run, finding).is_none_or(Harm::is_damage) => Severity::Damage,
            _ => Severity::Waste,
        });
        let checked = match run.record.event(id).note() {
            // A program's own condition may as well be the failure as the protection.
            Some(Testimony::Reject(.., Rejection::Unmet(Unmet::Cells))) => Severity::None,
            Some(Testimony::Reject(..)) => Severity::Prevented,
            _ => Severity::None,
        };
        found.fold(checked, Severity::max)
    }
}

/// Whether updates were lost, but each only because repeated work wrote the same constant again.
pub(crate) fn only_repeats(run: &Run, findings: &[Finding]) -> bool {
    let constant = |id| match run.record.event(id).note() {
        Some(Testimony::Accept(_, write, ..)) if write.from == Cells::default() => {
            Some(write.value)
        }
        _ => None,
    };
    let mut lost = findings.iter().filter_map(|finding| match *finding {
        Finding::LostUpdate { event, lost } => Some((constant(event), constant(lost))),
        _ => None,
    });
    findings.iter().any(|finding| matches!(finding, Finding::Duplicate { .. }))
        && lost.clone().next().is_some()
        && lost.all(|(new, old)| new.is_some() && new == old)
}
