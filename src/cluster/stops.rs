//! Finds where time waits for the learner.

use lockscope_core::judge::{Ask, Grant, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, What};

use crate::hand;
use crate::moment::Moment;

/// While the learner's fault lasts, time waits once the next holder has written.
/// If none does, it waits after the last thing that happens without the learner.
/// It waits earlier if the run would otherwise end before their next press could show anything.
pub(crate) fn wait(run: &Run) -> Option<u32> {
    let latest = hand::open_edits(run).filter_map(|index| run.edit_events[index]).max()?;
    let (since, until) = (run.record.event(latest).at, run.compiled.plan.until);
    let limit = Moment::at(run, Micros(until.0 - until.since(since).0 / 3)).count();
    let events = run.record.events.get(latest.0 as usize..limit)?;
    let paused = hand::open_pauses(run);
    let written = events.iter().position(|event| {
        matches!(event.note(), Some(Testimony::Accept(op, ..)) if op.grant > Some(Grant(latest)) && !paused.contains(&op.section.client))
    });
    let last = events.iter().rposition(|event| match event.note() {
        Some(Testimony::Ask { ask, first, .. }) => *first && *ask != Ask::Renew,
        Some(note) => matches!(
            note,
            Testimony::Grant { .. }
                | Testimony::Free(..)
                | Testimony::Queue(..)
                | Testimony::Watched { .. }
                | Testimony::Lapse { .. }
                | Testimony::Told(..)
                | Testimony::Learn(_)
        ),
        None => event.what == What::End(0),
    });
    Moment::at(run, events.get(written.or(last).unwrap_or(0))?.at).event
}
