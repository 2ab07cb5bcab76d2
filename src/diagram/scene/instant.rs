//! Orders things that happen at the same time.

use std::ops::Range;

use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate::account::Moment;

/// A position in the order of a run. It needs both fields, because many events share a time and an
/// expiry may have no event at its time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Instant {
    pub at: Micros,
    pub event: EventId,
}

impl Instant {
    pub const START: Instant = Instant { at: Micros::ZERO, event: EventId(0) };

    /// The instant after all events at this time.
    pub fn end_of(at: Micros) -> Instant {
        Instant { at, event: EventId(u32::MAX) }
    }

    pub fn of_moment(moment: Moment) -> Instant {
        Instant { at: moment.at, event: EventId(moment.event.unwrap_or(0)) }
    }

    pub fn just_after(self) -> Instant {
        Instant { at: self.at.plus(Micros(1)), ..self }
    }

    /// Whether this instant has been reached at time `at`, where the `pending` events of that time
    /// have not happened yet.
    pub fn has_come(self, at: Micros, pending: &Range<u32>) -> bool {
        self.at < at || self.at == at && !pending.contains(&self.event.0)
    }
}
