//! The data model of a diagram: lanes, marks, shapes and the time-to-height map.

mod geometry;
mod lane;
mod shape;

use std::ops::Range;

pub use geometry::{Area, Point};
pub use lane::{GroupHeader, Lane, LaneStatus};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId};
pub use shape::{Anchor, Fate, Shape, Words};
pub(super) use shape::{EMPTY_QUEUE, SEAT, TICK, more_words, seat_width, seats_width};

use super::palette::Role;
use super::text_width::SIZE;

/// The words of an event stand at most this far above or below it.
const NEAR: i32 = 64;

/// Which of the two pictures of a run this is.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Style {
    /// Every message, and the judge's intervals.
    #[default]
    Full,
    /// Only what a story needs.
    Story {
        /// The font size of labels, in pixels.
        text: i32,
    },
}

impl Style {
    /// The font size of labels.
    pub fn text(self) -> i32 {
        match self {
            Style::Full => SIZE,
            Style::Story { text } => text,
        }
    }
}

/// The width of the dense diagram in a file, in pixels. A picture grows if its lanes need more.
pub const FILE_WIDTH: i32 = 800;

/// One mark of a picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The event that the mark shows. Every event has a sentence.
    pub event: EventId,
    /// The meaning, which selects the colour.
    pub role: Role,
    /// The shape to draw.
    pub shape: Shape,
    /// The time at which the mark appears.
    pub from: Micros,
    /// The end time, if the mark shows a span. Words and tints with an end disappear at that time.
    pub until: Option<Micros>,
    /// The bounding box.
    pub bounds: Area,
    /// What a crop must contain to show the mark: the whole label for one of its lines, or else the bounds.
    pub whole: Area,
}

impl Mark {
    pub(super) fn new(
        event: EventId,
        role: Role,
        from: Micros,
        until: Option<Micros>,
        shape: Shape,
    ) -> Mark {
        let bounds = shape.bounds();
        Mark { event, role, shape, from, until, bounds, whole: bounds }
    }

    /// Makes these marks one label. A part of a label could say something false.
    pub(super) fn join(parts: &mut [Mark]) {
        let whole =
            parts.iter().map(|part| part.bounds).reduce(|a, b| a.union(&b)).unwrap_or_default();
        parts.iter_mut().for_each(|part| part.whole = whole);
    }

    /// Whether the mark grows over time, so that the page clips it at the playhead. Other marks
    /// appear whole at [`Mark::from`].
    pub fn grows(&self) -> bool {
        self.shape.behaviour().grows
    }

    /// Whether the mark shows at a moment at which the `pending` events have yet to happen.
    pub fn has_appeared(&self, at: Micros, pending: &Range<u32>) -> bool {
        let is_pending = self.from == at && pending.contains(&self.event.0);
        self.from <= at && !is_pending && !self.is_replaced(at)
    }

    /// Whether a later mark has taken this one's place: a fold's count or key, or the newest row's tint.
    pub(crate) fn is_replaced(&self, at: Micros) -> bool {
        matches!(
            self.shape,
            Shape::Words(_) | Shape::Fog { .. } | Shape::Backing { .. } | Shape::Plaque { .. }
        ) && self.until.is_some_and(|until| until <= at)
    }
}

/// A point of the time-to-height map. The map is linear between two knots.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Knot {
    /// The moment.
    pub at: Micros,
    /// The y coordinate.
    pub y: i32,
}

/// The place of a duration that an edit sets. The page lays a number field over it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DurationSlot {
    /// The index of the edit.
    pub edit: usize,
    /// The first event that the edit caused.
    pub event: EventId,
    /// The box around the duration's words. No other label or sign reaches into it.
    pub area: Area,
}

/// A run, laid out.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
#[non_exhaustive]
pub struct Picture {
    /// The width in pixels.
    pub width: i32,
    /// The requested width. The picture is wider if the lanes need more.
    pub room: i32,
    /// The height in pixels, including the header.
    pub height: i32,
    /// The height of the header. Lifelines begin there.
    pub header_height: i32,

    /// Which of the two pictures this is.
    pub style: Style,
    /// The lanes, from left to right.
    pub lanes: Vec<Lane>,
    /// The headers of lane groups.
    pub groups: Vec<GroupHeader>,
    /// The marks, in drawing order.
    pub marks: Vec<Mark>,
    /// Events that have no mark of their own, each with the event whose mark shows them, sorted.
    pub shared: Vec<(EventId, EventId)>,
    /// The map between time and height, from the start of the run to its end.
    pub knots: Vec<Knot>,
    /// The durations of pauses and delays. Only the story's picture has them.
    pub durations: Vec<DurationSlot>,
}

impl Picture {
    /// A copy without anything below the header.
    #[must_use]
    pub fn header_only(&self) -> Picture {
        let (marks, shared, knots, durations) = Default::default();
        let (lanes, groups) = (self.lanes.clone(), self.groups.clone());
        Picture { lanes, groups, marks, shared, knots, durations, ..*self }
    }

    /// The lane that shows a node. Several servers may share one.
    pub fn lane(&self, node: ProcId) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.node == node || lane.folded.contains(&node))
    }

    /// The centre and radius of an event's sign, or else the event's place on its lane.
    pub(super) fn spot(&self, run: &Run, event: EventId) -> (Point, i32) {
        let shown = self.shows(event);
        let now = run.record.events.get(event.0 as usize).map_or(run.end, |event| event.at);
        let marks = self.marks.iter().filter(|mark| mark.event == shown);
        // In the story's picture, a message may have a later row, and a key a later expiry.
        let signs = marks.clone().filter(|mark| self.style == Style::Full || mark.from <= now);
        let icon = signs.filter_map(|mark| mark.shape.icon()).max_by_key(|icon| icon.1);
        // There, a reply may also end above the playhead.
        let ends =
            marks.filter(|_| self.style != Style::Full).filter_map(|mark| match &mark.shape {
                Shape::Message { sent, .. } if *sent > now => None,
                Shape::Message { track, .. } if shown == event => track.first(),
                Shape::Message { track, .. } => track.last(),
                _ => None,
            });
        let end = ends.max_by_key(|end| end.y);
        icon.or(end.map(|end| (*end, 8))).unwrap_or_else(|| {
            let event = run.record.events.get(event.0 as usize);
            let x = event.and_then(|e| self.lane(e.node)).map_or(self.width / 2, |lane| lane.x);
            // A client's conclusion has a plate, but no sign.
            let is_plate = |mark: &&Mark| {
                matches!(mark.shape, Shape::Box { .. }) && (mark.event, mark.from) == (shown, now)
            };
            let plate = self.marks.iter().find(is_plate).map(|plate| plate.bounds.top + 10);
            (Point { x, y: plate.unwrap_or_else(|| self.y_of(now)) }, 8)
        })
    }

    /// What must be in sight when an event happens: its sign with its words, or else its place on
    /// its lane.
    pub fn news(&self, run: &Run, event: EventId) -> Area {
        let (at, radius) = self.spot(run, event);
        let (shown, near) = (self.shows(event), self.marks_between(at.y - NEAR, at.y + NEAR));
        let now = run.record.events.get(event.0 as usize).map_or(run.end, |event| event.at);
        near.filter(|mark| self.style == Style::Full || mark.from <= now)
            .filter(|mark| mark.event == shown && matches!(mark.shape, Shape::Words(_)))
            .fold(Area::around(at, radius), |area, mark| area.union(&mark.bounds))
    }

    /// The height at which a moment lies.
    pub fn y_of(&self, at: Micros) -> i32 {
        y_of(&self.knots, at).unwrap_or(self.header_height)
    }

    /// The first moment that lies at a height; the inverse of [`Picture::y_of`] at every knot.
    pub fn time_of(&self, y: i32) -> Micros {
        time_of(&self.knots, y).unwrap_or_default()
    }

    /// The time of the last header change up to `at`. The header is constant between the two.
    pub fn last_header_change(&self, at: Micros) -> Micros {
        let groups = self.groups.iter().filter_map(|group| group.status(at)).map(|said| said.from);
        self.lanes
            .iter()
            .map(|lane| lane.last_header_change(at))
            .chain(groups)
            .max()
            .unwrap_or_default()
    }

    /// The event whose mark shows this one.
    pub fn shows(&self, event: EventId) -> EventId {
        let found = self.shared.binary_search_by_key(&event, |shared| shared.0);
        found.ok().and_then(|i| self.shared.get(i)).map_or(event, |shared| shared.1)
    }

    /// Like [`Mark::has_appeared`]. But a call's marks carry the event of its sending, so they also
    /// wait for the effect that they show.
    pub fn has_appeared(&self, run: &Run, mark: &Mark, at: Micros, pending: &Range<u32>) -> bool {
        let waits = || {
            let first = self.shared.partition_point(|(event, _)| event.0 < pending.start);
            let mut coming =
                self.shared[first..].iter().take_while(|(event, _)| event.0 < pending.end);
            coming.any(|(_, shown)| *shown == mark.event) && run.record.event(mark.event).at < at
        };
        mark.has_appeared(at, pending) && !(mark.from == at && self.style != Style::Full && waits())
    }

    /// The first height from `y` down at which a horizontal edge cuts no line of words.
    pub fn edge_between_words(&self, y: i32) -> i32 {
        let cuts = |y| {
            let mut words = self.marks_between(y, y).filter(|m| matches!(m.shape, Shape::Words(_)));
            words.any(|mark| mark.bounds.top < y && y < mark.bounds.bottom)
        };
        (y..y + 2 * self.style.text()).find(|y| !cuts(*y)).unwrap_or(y)
    }

    /// The marks that intersect a vertical range, in drawing order.
    pub fn marks_between(&self, top: i32, bottom: i32) -> impl Iterator<Item = &Mark> + '_ {
        self.marks.iter().filter(move |m| m.bounds.bottom >= top && m.bounds.top <= bottom)
    }
}

/// The height at which a moment lies.
pub(super) fn y_of(knots: &[Knot], at: Micros) -> Option<i32> {
    let (past, ahead) = knots.split_at(knots.partition_point(|k| k.at <= at));
    let (Some(before), Some(after)) = (past.last(), ahead.first()) else {
        return past.last().or(ahead.first()).map(|k| k.y);
    };
    let span = i128::from(after.at.0 - before.at.0);
    let passed = i128::from(at.0 - before.at.0);
    Some(before.y + (i128::from(after.y - before.y) * passed / span.max(1)) as i32)
}

/// The first moment that lies at a height.
pub(super) fn time_of(knots: &[Knot], y: i32) -> Option<Micros> {
    let (above, below) = knots.split_at(knots.partition_point(|k| k.y < y));
    let (Some(before), Some(after)) = (above.last(), below.first()) else {
        return above.last().or(below.first()).map(|k| k.at);
    };
    let (rise, run) = (i128::from(after.y - before.y), i128::from(after.at.0 - before.at.0));
    let passed = (run * i128::from(y - before.y) + rise - 1) / rise.max(1);
    Some(Micros(before.at.0 + passed as u64))
}
