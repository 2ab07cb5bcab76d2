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
            let set = match finding {
                Finding::LostUpdate { .. }
                | Finding::Corruption { .. }
                | Finding::Duplicate { .. }
                    if is_own =>
                {
                    findings.others.entry(event).or_insert_with(|| vec![finding.clone()]);
                    continue;
                }
                Finding::Corruption { culprit, .. } => {
                    findings.harmed.insert(*culprit);
                    &mut findings.harmed
                }
                Finding::LostUpdate { .. } => &mut findings.lost,
                Finding::StaleAccepted { .. } => &mut findings.stale,
                Finding::LegitRejected { .. } => &mut findings.rightful,
                Finding::Duplicate { .. } => &mut findings.twice,
                // Token order matters only if something compares tokens.
                Finding::TokenRegress { .. } if !run.compares_tokens(event) => continue,
                Finding::TokenRegress { .. } => &mut findings.regress,
                Finding::DoubleGrant { .. } => &mut findings.double,
                Finding::Broken { .. } => &mut findings.broken,
                Finding::Torn { .. }
                | Finding::InvariantBroken { .. }
                | Finding::FinalBroken { .. }
                | Finding::Missed { .. } => {
                    findings.others.entry(event).or_default().push(finding.clone());
                    continue;
                }
                Finding::StaleRejected { .. }
                | Finding::LostCommit { .. }
                | Finding::Overlap { .. }
                | Finding::Outlived { .. } => continue,
                _ => continue,
            };
            set.insert(event);
        }
        findings
    }
}

/// The sign of a finding that no testimony shows.
pub(super) fn of_finding(run: &Run, event: &Event<Testimony>, finding: &Finding) -> Option<Sign> {
    let (node, kind, words) = match finding {
        Finding::Torn { section, .. } => {
            (section.client, SignKind::Torn, ["half-finished", "update"])
        }
        Finding::Missed { .. } => (event.node, SignKind::Notice, ["missed", "work"]),
        // The system's own sign for a row or a message does not show the harm.
        Finding::LostUpdate { .. } => (event.node, SignKind::Notice, ["lost", "update"]),
        Finding::Corruption { .. } => (event.node, SignKind::Notice, ["inconsistent", "data"]),
        Finding::Duplicate { .. } => (event.node, SignKind::Notice, ["done", "twice"]),
        Finding::InvariantBroken { .. } | Finding::FinalBroken { .. } => {
            let home = run.names().of_kind(NodeKind::Resource).next().or(run.names().database)?;
            (home, SignKind::Notice, ["wrong", "data"])
        }
        _ => return None,
    };
    let sign = Sign::new(finding.event(), event, kind, Role::Danger, &words);
    Some(Sign { node, of_finding: true, ..sign })
}
