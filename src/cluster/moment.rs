//! A moment of a run.

use lockscope_core::judge::{Interval, IntervalKind};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};

/// A moment of a run. Everything up to `event` has happened.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Moment {
    /// The last event that has happened; none at the very start.
    pub event: Option<u32>,
    /// The time: at or after that event, and before the next one.
    pub at: Micros,
}

impl Moment {
    /// The moment after all events up to this time.
    pub fn at(run: &Run, at: Micros) -> Moment {
        let count = run.record.events.partition_point(|event| event.at <= at) as u32;
        Moment { event: count.checked_sub(1), at }
    }

    /// The moment of an event.
    pub fn of_event(run: &Run, event: u32) -> Moment {
        Moment { event: Some(event), at: run.record.event(EventId(event)).at }
    }

    /// How many events have happened.
    pub(crate) fn count(self) -> usize {
        self.event.map_or(0, |event| event as usize + 1)
    }

    pub(crate) fn has_seen(self, event: EventId) -> bool {
        Some(event.0) <= self.event
    }

    /// The truths or beliefs that last at this moment.
    pub(crate) fn open(self, run: &Run, kind: IntervalKind) -> Vec<&Interval> {
        let lasts = |interval: &Interval| match interval.ended {
            Some(end) => !self.has_seen(end),
            None => interval.open || self.at < interval.to,
        };
        let all = run.judgement.intervals.iter();
        all.filter(|i| i.kind == kind && self.has_seen(i.began) && lasts(i)).collect()
    }
}
