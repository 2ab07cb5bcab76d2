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
    pub fn count(self) -> usize {
        self.event.map_or(0, |event| event as usize + 1)
    }

    /// Whether an event has happened.
    pub fn has_seen(self, event: EventId) -> bool {
        Some(event.0) <= self.event
    }

    /// The moment since which things stand as they do now. That is the last event, unless a lease
    /// has run out since on a server that could not report it.
    #[must_use]
    pub fn last_change(self, run: &Run) -> Moment {
        let Some(event) = self.event.map(|event| Moment::of_event(run, event)) else {
            return Moment::default();
        };
        let ends = event.truths(run).filter(|truth| !truth.open).map(|truth| truth.to);
        Moment { at: ends.filter(|end| *end <= self.at).fold(event.at, Micros::max), ..self }
    }

    pub(crate) fn is_before_first_grant(self, run: &Run) -> bool {
        !run.judgement.intervals.iter().any(|interval| self.has_seen(interval.began))
    }

    /// The grants that the service counts.
    pub(crate) fn truths(self, run: &Run) -> impl Iterator<Item = &Interval> {
        self.open(run, IntervalKind::Truth)
    }

    /// The grants that clients act under.
    pub(crate) fn beliefs(self, run: &Run) -> impl Iterator<Item = &Interval> {
        self.open(run, IntervalKind::Belief)
    }

    fn open(self, run: &Run, kind: IntervalKind) -> impl Iterator<Item = &Interval> {
        let lasts = move |interval: &Interval| match interval.ended {
            Some(end) if run.record.event(end).at == interval.to => !self.has_seen(end),
            // A lease ends at its deadline, even if its server reports that later or never.
            _ => interval.open || self.at < interval.to,
        };
        let near = self.event.map_or(&[][..], |event| run.intervals_around(EventId(event)));
        near.iter().filter(move |own| own.kind == kind && self.has_seen(own.began) && lasts(own))
    }
}
