//! Chooses the icon and label for single events, such as writes, rejections, harm and crashes.

mod faults;
mod findings;
mod sign;
mod testimony;

use faults::of_fault;
use findings::{FindingIndex, of_finding};
use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
pub(crate) use sign::{Sign, SignKind};
use testimony::of_testimony;

/// The signs of a run, in the order of their events.
pub(crate) fn signs(run: &Run) -> Vec<Sign> {
    let findings = FindingIndex::of(run);
    let mut signs = Vec::new();
    for (id, event) in (0..).map(EventId).zip(&run.record.events) {
        let found = match event.note() {
            Some(note) => of_testimony(run, &findings, id, event, note),
            None => of_fault(run, id, event),
        };
        signs.extend(found);
        for finding in findings.others.get(&id).into_iter().flatten() {
            signs.extend(of_finding(run, event, finding));
        }
    }
    signs
}
