//! The signs for the judge's findings, and an index of the findings that change other signs.

use lockscope_core::judge::{Finding, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Event, EventId, Set, Table};

use super::sign::{Sign, SignKind};
use crate::palette::Role;

/// The judge's findings, indexed by event.
#[derive(Default)]
pub(super) struct FindingIndex {
    pub harmed: Set<EventId>,
    pub lost: Set<EventId>,
    pub stale: Set<EventId>,
    pub rightful: Set<EventId>,
    pub twice: Set<EventId>,
    pub regress: Set<EventId>,
    pub double: Set<EventId>,
    pub broken: Set<EventId>,
    pub others: Table<EventId, Vec<Finding>>,
}

impl FindingIndex {
    pub fn of(run: &Run) -> FindingIndex {
        let mut findings = FindingIndex::default();
        for finding in &run.judgement.findings {
            let event = finding.event();
            let is_own = matches!(
                run.record.event(event).note(),
                Some(Testimony::Own(_) | Testimony::Close(..))
            );
            #[deny(clippy::wildcard_enum_match_arm, reason = "a new finding may need a sign")]
            match finding {
                Finding::LostUpdate { .. }
                | Finding::Corruption { .. }
                | Finding::Duplicate { .. }
                    if is_own =>
                {
                    findings.others.entry(event).or_insert_with(|| vec![finding.clone()]);
                }
                Finding::Corruption { culprit, .. } => {
                    findings.harmed.insert(event);
                    findings.harmed.insert(*culprit);
                }
                Finding::LostUpdate { .. } => {
                    findings.lost.insert(event);
                }
                Finding::StaleAccepted { .. } => {
                    findings.stale.insert(event);
                }
                Finding::LegitRejected { .. } => {
                    findings.rightful.insert(event);
                }
                Finding::Duplicate { .. } => {
                    findings.twice.insert(event);
                }
                // Token order matters only if something compares tokens.
                Finding::TokenRegress { .. } if !run.compares_tokens(event) => {}
                Finding::TokenRegress { .. } => {
                    findings.regress.insert(event);
                }
                Finding::DoubleGrant { .. } => {
                    findings.double.insert(event);
                }
                Finding::Broken { .. } => {
                    findings.broken.insert(event);
                }
                Finding::Torn { .. }
                | Finding::InvariantBroken { .. }
                | Finding::FinalBroken { .. }
                | Finding::Missed { .. } => {
                    findings.others.entry(event).or_default().push(finding.clone());
                }
                Finding::StaleRejected { .. }
                | Finding::LostCommit { .. }
                | Finding::Overlap { .. }
                | Finding::Outlived { .. } => {}
                _ => {}
            }
        }
        findings
    }
}

/// The sign of a finding that no testimony shows.
pub(super) fn of_finding(run: &Run, event: &Event<Testimony>, finding: &Finding) -> Option<Sign> {
    match finding {
        Finding::Torn { event: id, section } => {
            let made =
                Sign::new(*id, event, SignKind::Torn, Role::Danger, &["half-finished", "update"]);
            Some(Sign { node: section.client, of_finding: true, ..made })
        }
        Finding::Missed { event: id, .. } => {
            let made = Sign::new(*id, event, SignKind::Notice, Role::Danger, &["missed", "work"]);
            Some(Sign { of_finding: true, ..made })
        }
        // The system's own sign for a row or a message does not show the harm.
        Finding::LostUpdate { event: id, .. }
        | Finding::Corruption { event: id, .. }
        | Finding::Duplicate { event: id, .. } => {
            let words: &[&str] = match finding {
                Finding::LostUpdate { .. } => &["lost", "update"],
                Finding::Corruption { .. } => &["inconsistent", "data"],
                _ => &["done", "twice"],
            };
            Some(Sign {
                of_finding: true,
                ..Sign::new(*id, event, SignKind::Notice, Role::Danger, words)
            })
        }
        Finding::InvariantBroken { event: id } | Finding::FinalBroken { event: id } => {
            let home = run.names().of_kind(NodeKind::Resource).next().or(run.names().database)?;
            let made = Sign::new(*id, event, SignKind::Notice, Role::Danger, &["wrong", "data"]);
            Some(Sign { node: home, of_finding: true, ..made })
        }
        _ => None,
    }
}
