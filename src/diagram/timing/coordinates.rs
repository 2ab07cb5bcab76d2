//! The coordinates of the timing diagram: the time axis, lanes, periods, and who has a lane when.

use lockscope_core::judge::{CellId, LockId, Token};
use lockscope_core::sim::{Micros, ProcId};

/// A position on the time axis, in thousandths of its length.
pub(super) type Permille = i32;

/// The time axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimeAxis {
    /// The time at the left edge.
    pub start: Micros,
    /// The time at the right edge.
    pub end: Micros,
}

impl TimeAxis {
    /// An axis that begins with the run.
    pub const fn until(end: Micros) -> TimeAxis {
        TimeAxis { start: Micros::ZERO, end }
    }

    /// An axis for a whole run. It extends 20% past the last change, to leave room for the
    /// storage's last value.
    pub(super) fn beyond(last_change: Micros) -> TimeAxis {
        TimeAxis::until(Micros((last_change.0 + last_change.0 / 5).max(1_000)))
    }

    /// The time between its edges.
    pub fn length(self) -> Micros {
        self.end.since(self.start).max(Micros(1))
    }

    /// The position of a time, in thousandths of the axis. A time beyond an edge is at that edge.
    pub fn position(self, at: Micros) -> Permille {
        let length = u128::from(self.length().0);
        ((u128::from(at.since(self.start).0).min(length) * 1000 + length / 2) / length) as Permille
    }
}

/// A period of time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Span {
    pub from: Micros,
    /// The end, which is not part of the period.
    pub to: Micros,
}

impl Span {
    /// Ends the period at `now` at the latest. Returns whether it has begun by then.
    pub fn cut_off(&mut self, now: Micros) -> bool {
        self.to = self.to.min(now);
        self.from <= now
    }
}

/// A row of the diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Lane {
    /// A lock, with its real holders.
    Lock(LockId),
    /// A client, or a server that has its own record of the lock.
    Node(ProcId),
    /// A value in the storage.
    Cell(CellId),
    /// The highest token that the storage has seen.
    HighestToken,
    /// An extra lane that a lesson adds, such as the TTL left. The index is into
    /// `StoryFacts::lanes`.
    Story(usize),
}

/// A period in which a lane belongs to a client, because a server records it as the holder.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hold {
    /// The lane of the lock, of the server, or of the storage's highest token.
    pub lane: Lane,
    pub client: ProcId,
    pub span: Span,
    /// The token of the grant, if it has one.
    pub token: Option<Token>,
}
