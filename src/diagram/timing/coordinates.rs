//! The lanes and the periods of time by which the timing diagram places its facts.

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
    /// One of the lanes that only a lesson about time has.
    Story(usize),
}
