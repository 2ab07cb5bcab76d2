//! The picture while it is drawn. `rows`, `calls`, `arrows`, `notes` and `spans` add their own methods.

use std::cmp::Reverse;

use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, Table, sort_by_key};

use super::labels::{Font, Label, Piece};
use super::levels::Levels;
use super::plot::Plot;
use super::plot::model::{Bar, Instant};
use super::result::{Delay, Fold};
use super::wording::Wording;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Mark, Picture, Point, Shape, Words};
use crate::text_width::line_height;

/// Half the width of a client's bar.
const HALF_BAR: i32 = 5;
/// The distance from the picture's right edge to a label that spans the lanes.
pub(super) const EDGE: i32 = 40;
/// The distances from each gutter to the lifelines on its left and right. Bars, signs and late
/// messages lie between.
const GUTTER_MARGINS: [[i32; 2]; 2] = [[18, 16], [14, 14]];
/// The lane of a consensus group has no bar, so its calls get this much more room.
const WITHOUT_BAR: i32 = 5;
/// In a narrower gutter, a long label takes the picture's whole width instead of many lines.
const NARROW: i32 = 170;

/// The room for labels on one side of the clients.
#[derive(Clone, Copy, Default)]
pub(super) struct Gutter {
    pub left: i32,
    pub right: i32,
    /// The bottom of its last label or arrow.
    pub floor: i32,
}

/// The gutters, as indices: that of the services, and that of the storage.
pub(super) const LEFT: usize = 0;
pub(super) const RIGHT: usize = 1;

/// A label with its place.
pub(super) struct Placed {
    pub label: Label,
    pub area: Area,
    pub side: usize,
    /// It has a line of its own, across the lanes.
    pub is_across: bool,
}

/// A story's picture while it is drawn.
pub(super) struct Canvas<'p> {
    pub plot: &'p Plot<'p>,
    pub picture: Picture,
    /// The height of the visible part, under the header.
    pub visible: i32,
    pub wording: Wording<'p>,
    pub gutters: [Gutter; 2],
    /// The height of the lowest arrow or sign.
    pub line: i32,
    pub levels: Levels,
    /// The bars whose ends have no level yet. The next to end is the last.
    pub endings: Vec<&'p Bar>,
    /// Where the delayed messages have left whose lines still run down.
    pub delayed: Table<MsgId, i32>,
    /// The height of each reply that arrives on the row on which it leaves.
    pub replies: Table<MsgId, i32>,
    pub delays: Vec<Delay>,
    pub folds: Vec<Fold>,
    pub tops: Vec<i32>,
    pub areas: Vec<Option<Area>>,
    /// Which row is the newest from an instant on. A note stands out by itself.
    pub newest: Vec<(Instant, Option<Area>)>,
}

impl<'p> Canvas<'p> {
    /// `frame` has the lanes. `height` is that of the box which shows the picture.
    pub fn new(plot: &'p Plot, frame: Picture, height: i32, shows_tokens: bool) -> Canvas<'p> {
        let (lanes, floor) = (&frame.lanes, frame.header_height);
        let first = lanes.partition_point(|lane| plot.is_service(lane.node));
        let after = first + lanes[first..].partition_point(|lane| plot.is_client(lane.node));
        let before = |index: usize, [left, right]: [i32; 2]| Gutter {
            left: index.checked_sub(1).map_or(4, |index| lanes[index].x + left),
            right: lanes.get(index).map_or(frame.width - 4, |lane| lane.x - right),
            floor,
        };
        let mut gutters =
            [before(first, GUTTER_MARGINS[LEFT]), before(after, GUTTER_MARGINS[RIGHT])];
        if first > 0 && plot.run.names().deployment.is_consensus() {
            gutters[LEFT].left -= WITHOUT_BAR;
        }
        let mut endings = Vec::from_iter(&plot.bars);
        sort_by_key(&mut endings, |bar| Reverse(bar.to));
        Canvas {
            plot,
            gutters,
            line: floor + 4,
            visible: height - floor,
            picture: Picture { shared: plot.shared.clone(), ..frame },
            wording: Wording { plot, shows_tokens, stands_alone: false },
            levels: Levels::starting_at(floor + 1, plot.crowd),
            endings,
            delayed: Table::new(),
            replies: Table::new(),
            delays: Vec::new(),
            folds: Vec::new(),
            tops: Vec::new(),
            areas: vec![None; plot.rows.len()],
            newest: Vec::new(),
        }
    }

    pub fn x(&self, node: ProcId) -> i32 {
        self.picture.lane(node).map_or(self.picture.width / 2, |lane| lane.x)
    }

    /// Records the height at which something happens to a node. Bars that have ended since the
    /// last level end there too.
    pub fn add_level(&mut self, when: Instant, node: ProcId, y: i32) {
        while let Some(bar) = self.next_ending_before(when.at) {
            self.levels.add(bar.to, bar.node, y);
        }
        self.levels.add(when, node, y);
    }

    /// Takes the next bar that ends before a time, and at the time of no level.
    pub fn next_ending_before(&mut self, at: Micros) -> Option<&'p Bar> {
        let last = self.levels.last().when.at;
        std::iter::from_fn(|| self.endings.pop_if(|bar| bar.to.at < at))
            .find(|bar| bar.to.at > last)
    }

    /// The gutter beside a server, or that of a message between two nodes.
    pub fn side(&self, one: ProcId, other: ProcId) -> usize {
        if self.plot.is_service(one) || self.plot.is_service(other) { LEFT } else { RIGHT }
    }

    pub fn bottom(&self) -> i32 {
        self.gutters[LEFT].floor.max(self.gutters[RIGHT].floor)
    }

    /// Keeps later labels of both gutters below a height.
    pub fn close_gutters(&mut self, y: i32) {
        self.gutters.iter_mut().for_each(|gutter| gutter.floor = gutter.floor.max(y));
    }

    /// Half the width of a client's bar, which stands on its lifeline.
    pub fn half_bar(&self) -> i32 {
        let crowded = self.picture.lanes.iter().find(|l| l.grouped && self.plot.is_client(l.node));
        crowded.map_or(HALF_BAR, |lane| {
            ((lane.header.right - lane.header.left) / 3).clamp(1, HALF_BAR)
        })
    }

    /// Finds the highest free place from `least` on for a label with this padding.
    pub fn place(&self, pieces: &[Piece], side: usize, least: i32, padding: Point) -> Placed {
        let (size, gutter) = (self.picture.style.text(), self.gutters[side]);
        let room = gutter.right - gutter.left;
        let inside = (room > NARROW / 3).then(|| Label::set(pieces, room - 2 * padding.x, size));
        let is_code = pieces.iter().any(|piece| piece.font == Font::Code && !piece.text.is_empty());
        let most = if is_code || room < NARROW / 2 { 1 } else { 2 };
        let inside = inside.filter(|own| room >= NARROW || own.lines <= most && !own.is_cramped);
        let (is_across, whole) = (inside.is_none(), self.picture.width);
        // The signs on the outermost lanes stay in sight.
        let start = self.gutters[LEFT].left.min(whole / 3);
        let label = inside
            .unwrap_or_else(|| Label::set(pieces, whole - start - EDGE - 2 * padding.x, size));
        let (wide, high) =
            (label.width + 2 * padding.x, label.lines * line_height(size) + 2 * padding.y);
        let (left, top) = match is_across {
            true => (gutter.left.min(whole - EDGE - wide), self.bottom().max(self.line + 4)),
            false => (gutter.left, gutter.floor),
        };
        Placed { label, area: Area::sized(left, least.max(top + 1), wide, high), side, is_across }
    }

    /// Writes a label in the middle of its place. It appears with an event, at a time.
    pub fn write(&mut self, placed: &Placed, (event, at): (EventId, Micros), plate: Option<Role>) {
        let (Placed { label, area, .. }, size) = (placed, self.picture.style.text());
        let first = self.picture.marks.len();
        if placed.is_across {
            self.put(event, Role::Ink, at, Shape::Backing { area: *area });
            self.close_gutters(area.bottom);
        }
        if let Some(role) = plate {
            self.put(event, role, at, Shape::Box { area: *area });
        }
        let left = (area.left + area.right - label.width) / 2;
        let top = (area.top + area.bottom - label.lines * line_height(size)) / 2;
        for (line, x, piece) in &label.pieces {
            let start = Point { x: left + x, y: top + line * line_height(size) + size - 1 };
            let (strong, mono) = (piece.font == Font::Strong, piece.font == Font::Code);
            let words = Words {
                size,
                strong,
                mono,
                ..Words::new(piece.text.clone(), start, Anchor::Start)
            };
            self.put(event, piece.role, at, Shape::Words(words));
        }
        Mark::join(&mut self.picture.marks[first..]);
        let floor = &mut self.gutters[placed.side].floor;
        *floor = area.bottom.max(*floor);
    }

    /// Adds a mark that appears at one moment.
    pub fn put(&mut self, event: EventId, role: Role, from: Micros, shape: Shape) {
        self.picture.marks.push(Mark::new(event, role, from, None, shape));
    }

    /// Adds a mark that lasts for a while.
    pub fn stand(&mut self, event: EventId, role: Role, [from, to]: [Micros; 2], shape: Shape) {
        self.picture.marks.push(Mark::new(event, role, from, Some(to), shape));
    }
}
