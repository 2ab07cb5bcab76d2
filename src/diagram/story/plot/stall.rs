//! The last row of a run that ends in a stall. Without it, the diagram would end at the last
//! message and would not show how long the stall lasts.

use lockscope_core::judge::{Stall, Testimony};
use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate::span;

use super::draft::Plot;
use crate::palette::Role;

impl Plot<'_> {
    /// If a client is stalled, adds a final note with the time since the last write or job.
    pub(super) fn tell_stall(&mut self) {
        let (run, events) = (self.run, &self.run.record.events);
        let mut stalled = run.judgement.stalled.iter();
        let stalled =
            stalled.find(|(client, how)| *how != Stall::Waits && run.cut_off.contains(client));
        let Some(&(client, _)) = stalled else { return };
        let work = events.iter().rfind(|event| match event.note() {
            Some(Testimony::Own(own)) => own.writer().is_some(),
            note => matches!(note, Some(Testimony::Accept(..) | Testimony::Job { .. })),
        });
        let since = work.map_or(Micros::ZERO, |event| event.at);
        // Round down to whole seconds. A gap under five seconds is not worth a row.
        let length = Micros::from_secs(run.end.since(since).0 / 1_000_000);
        if length >= Micros::from_secs(5) {
            let words = format!("no progress for {}\nuntil the run ends", span(length));
            let note = self.say(EventId(events.len() as u32 - 1), &words).stress(Role::Stale);
            (note.node, note.at) = (client, run.end);
        }
    }
}
