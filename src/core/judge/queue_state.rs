//! What the judge remembers about a queue.

use super::ids::{CellId, LockId, Section};
use super::testimony::Testimony;
use super::work::Work;
use crate::sim::{Event, EventId, Micros, ProcId, Table, What};

/// What produced a message: its work or else its section, the write's number, and its content.
pub(super) type Origin = (Result<Work, Section>, u32, (LockId, i64));

#[derive(Clone, Default, Debug)]
pub(super) struct QueueState {
    pub logs: Table<LockId, Vec<Work>>,
    pub offsets: Table<LockId, usize>,
    pub origins: Table<Origin, EventId>,
    /// The further copies of messages that no consumer has seen yet, each with its place.
    pub copies: Vec<(EventId, (LockId, usize), Work)>,
    /// Each consumer's latest message, the section that began with it, and when.
    pub handlers: Table<ProcId, (Section, Work, Micros)>,
    /// When each consumer last started or resumed, or when its last sleep ends.
    pub wakings: Table<ProcId, Micros>,
    /// The first delivery that wrote a cell for a message, and its value.
    pub effects: Table<(Work, CellId), (EventId, i64)>,
}

impl QueueState {
    /// A consumer is not late for a poll while it sleeps, or just after it has come back.
    pub fn note_waking(&mut self, event: &Event<Testimony>) {
        let earlier = self.wakings.get(&event.node).copied().unwrap_or_default();
        let at = match event.what {
            What::Start | What::Restart => event.at,
            What::Resume | What::ResumeTask(_) => earlier.max(event.at),
            What::Sleep(span) => earlier.max(event.at.plus(span)),
            _ => return,
        };
        self.wakings.insert(event.node, at);
    }
}
