//! Finds the intervals around an event. A long log asks for each of its lines.

use crate::judge::{Interval, IntervalKind};
use crate::sim::{EventId, Micros};

/// For each interval: the last event at which it, or an earlier truth or belief, is open.
#[derive(Debug)]
pub(super) struct IntervalIndex(Vec<u32>);

impl IntervalIndex {
    /// `intervals` are sorted by their start.
    pub fn of(intervals: &[Interval]) -> IntervalIndex {
        let (mut ends, mut last) = (Vec::new(), 0);
        for interval in intervals {
            // A promise can end without an event.
            if interval.kind != IntervalKind::Promise {
                last = last.max(interval.ended.map_or(u32::MAX, |end| end.0));
            }
            ends.push(last);
        }
        IntervalIndex(ends)
    }

    /// The stretch of `intervals` with every truth and belief that is open at an event.
    pub fn around<'i>(&self, intervals: &'i [Interval], id: EventId, at: Micros) -> &'i [Interval] {
        let first = self.0.partition_point(|last| *last < id.0);
        intervals.get(first..intervals.partition_point(|i| i.from <= at)).unwrap_or_default()
    }
}
