//! What the page needs to know of the diagram, besides its marks.

use std::ops::Range;

use lockscope_core::sim::{EventId, Micros, MsgId};
use lockscope_narrate as narrate;

use super::levels::Levels;
use super::plot::model::{Bar, FoldKind, Instant};
use crate::picture::Area;

/// A row's place reaches this far beyond its marks.
const ROW_PADDING: i32 = 3;
/// An edge moves down by about this many pixels at most, to get clear of overlapping rows.
const MOST_PASSED: i32 = 30;

/// The rows of a diagram: as text, and with their places.
#[derive(Clone, Default, Debug)]
pub struct StoryRows {
    /// The text of each row. A fold has one text for all its rows.
    pub texts: Vec<RowText>,
    /// The folds, from the top down.
    pub folds: Vec<Fold>,
    /// The top of each row. Those of a fold have its top.
    pub(super) tops: Vec<i32>,
    /// The event by which each row is complete.
    pub(super) completions: Vec<EventId>,
    /// The place of each row that is not folded, by its index.
    pub(super) areas: Vec<Option<Area>>,
    pub(super) delays: Vec<Delay>,
    pub(super) levels: Levels,
}

/// The line of a delayed message.
#[derive(Clone, Debug)]
pub(super) struct Delay {
    pub heights: Range<i32>,
    pub name: String,
}

/// A row in words, such as `A: getChildren gives lock-0`.
#[derive(Clone, Debug)]
pub struct RowText {
    /// The event at which *Step* stands when it has shown this row.
    pub completed: EventId,
    /// The words grow with what is known. Each entry replaces the one before it.
    pub(super) versions: Vec<(Instant, String)>,
    /// The messages of its call, for each server that the call goes to. A note has none.
    pub exchanges: Vec<Exchange>,
    /// Its index among all rows.
    pub row: usize,
}

/// A request with its reply, or a notification.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exchange {
    /// A notification has none.
    pub request: Option<MsgId>,
    /// What the server sends, if anything.
    pub reply: Option<MsgId>,
}

/// The rows of one fold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FoldedRows {
    pub(super) kind: FoldKind,
    pub(super) first: Instant,
    pub(super) last: Instant,
    /// The effects of the last row come before this.
    pub(super) end: Instant,
}

/// One row that replaces several until the learner expands it.
#[derive(Clone, Debug)]
pub struct Fold {
    /// Pass these to the next layout, to open the fold.
    pub rows: FoldedRows,
    /// Its place.
    pub area: Area,
    /// The number of its rows.
    pub(super) count: usize,
    pub(super) names: Vec<(Instant, String)>,
}

impl StoryRows {
    /// The row's box in pixels. A folded row has none, and neither has a note that only explains a bar.
    pub fn area_of(&self, text: &RowText) -> Option<Area> {
        self.areas.get(text.row).copied().flatten()
    }

    /// The text of the row with this index.
    pub fn text_of(&self, row: usize) -> Option<&RowText> {
        self.texts.iter().find(|text| text.row == row)
    }

    /// The index of the row at a point. Of two that overlap, the later one lies on top.
    pub fn row_at(&self, x: i32, y: i32) -> Option<usize> {
        let has_point = |area: Area| {
            (area.left..area.right).contains(&x) && (area.top..area.bottom).contains(&y)
        };
        self.areas.iter().rposition(|area| area.is_some_and(has_point))
    }

    /// The first height from `y` on that parts no reply from its call.
    pub fn edge_between_rows(&self, y: i32) -> i32 {
        let mut edge = y;
        for area in self.areas.iter().flatten() {
            // A row of the other gutter may begin beside this one. Passing each such row would empty the picture.
            let overlaps_edge = area.top + ROW_PADDING < edge && edge < y + MOST_PASSED;
            if area.top < y || overlaps_edge {
                edge = edge.max(area.bottom - ROW_PADDING);
            }
        }
        edge
    }

    /// How many rows begin above `y`. A fold counts as one.
    pub fn count_above(&self, y: i32) -> usize {
        let above = &self.tops[..self.tops.partition_point(|top| *top < y)];
        let hidden = |fold: &Fold| if fold.area.top < y { fold.count - 1 } else { 0 };
        above.len().saturating_sub(self.folds.iter().map(hidden).sum())
    }

    /// The y coordinate of the top of the first row that completes at or after `event`.
    pub fn top_from(&self, event: EventId) -> Option<i32> {
        let row = self.completions.iter().position(|completion| *completion >= event)?;
        Some(self.areas[row].map_or(self.tops[row] + ROW_PADDING, |area| area.top))
    }

    /// The names of the delayed messages whose lines pass a height.
    pub fn delayed_at(&self, y: i32) -> impl Iterator<Item = &str> {
        let passing = self.delays.iter().filter(move |delay| delay.heights.contains(&y));
        passing.map(|delay| delay.name.as_str())
    }

    /// How far down the bars are uncovered after an event, if rows of the same time are still to come.
    pub fn limit(&self, at: Micros, event: EventId) -> Option<i32> {
        self.levels.limit(Instant { at, event })
    }
}

impl RowText {
    /// Its words at a time at which the `pending` events have yet to happen.
    pub fn words(&self, at: Micros, pending: &Range<u32>) -> Option<&str> {
        latest(&self.versions, at, pending)
    }
}

impl Fold {
    /// The event of its mark.
    pub fn event(&self) -> EventId {
        self.rows.first.event
    }

    /// Whether this fold is an operation, and `event` lies between its first call and its last row.
    pub fn has_call(&self, event: EventId) -> bool {
        let FoldKind::Operation(begins) = self.rows.kind else { return false };
        (begins..=self.rows.last.event).contains(&event)
    }

    /// Whether this is a fold of repeated calls that overlaps the events from `from` to `to`.
    pub fn repeats_during(&self, from: EventId, to: EventId) -> bool {
        let FoldedRows { kind, first, last, .. } = self.rows;
        kind == FoldKind::Repeat && first.event <= to && from <= last.event
    }

    /// Its words, with the time that tells it from other folds. `None` before it has appeared.
    pub fn name(&self, at: Micros, pending: &Range<u32>) -> Option<String> {
        let words = latest(&self.names, at, pending)?;
        Some(format!("{words}, from {}", narrate::moment(self.rows.first.at)))
    }
}

impl FoldedRows {
    /// Whether a bar begins and ends within these rows.
    pub(super) fn hide(&self, bar: &Bar) -> bool {
        self.first <= bar.from && bar.to < self.end
    }
}

fn latest<'v>(
    versions: &'v [(Instant, String)],
    at: Micros,
    pending: &Range<u32>,
) -> Option<&'v str> {
    let (_, words) = versions.iter().rfind(|(from, _)| from.has_come(at, pending))?;
    Some(words)
}
