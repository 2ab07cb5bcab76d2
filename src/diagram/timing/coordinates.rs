//! The coordinates of the timing diagram: lanes and periods of time.

use lockscope_core::judge::{CellId, LockId};
use lockscope_core::sim::{Micros, ProcId};

/// A period of time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Span {
    pub from: Micros,
    /// The end, which is not part of the period.
    pub to: Micros,
}

/// A row of the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Lane {
    /// A lock, with its real holders.
    Lock(LockId),
    /// A client, or one of the independent servers of a majority lock.
    Node(ProcId),
    /// A value in the storage.
    Cell(CellId),
    /// An extra lane that a lesson adds, such as the TTL left. The index is into
    /// `StoryFacts::lanes`.
    Story(usize),
}
