//! The state of one layout pass. `spans`, `arrows` and `labels` add their own methods.

use lockscope_core::sim::{EventId, Micros, ProcId};

use super::plot::Plot;
use crate::label_placer::LabelSpace;
use crate::palette::Role;
use crate::picture::{Area, Knot, Mark, Picture, Point, Shape};
use crate::text_width::SIZE;

/// The room under the last row.
const FOOT: i32 = 24;

/// A story's picture while it is drawn.
pub(super) struct Canvas<'p> {
    pub plot: &'p Plot<'p>,
    pub picture: Picture,
    /// Signs and words, which no label may cover, and arrows, which it should not.
    pub space: LabelSpace,
    /// Lifelines and bars. A label that must cross one hides it.
    pub uprights: LabelSpace,
}

impl<'p> Canvas<'p> {
    /// An empty canvas. `foot` is more room under the last row.
    pub fn new(plot: &'p Plot, frame: &Picture, knots: Vec<Knot>, foot: i32) -> Canvas<'p> {
        let height = knots.last().map_or(0, |knot| knot.y) + FOOT + foot;
        let limits = Area { left: 0, top: frame.header_height, right: frame.width, bottom: height };
        let picture = Picture { height, knots, shared: plot.shared.clone(), ..frame.clone() };
        Canvas { plot, picture, space: LabelSpace::new(limits), uprights: LabelSpace::new(limits) }
    }

    pub fn x(&self, node: ProcId) -> i32 {
        self.picture.lane(node).map_or(self.picture.width / 2, |lane| lane.x)
    }

    pub fn y(&self, at: Micros) -> i32 {
        self.picture.y_of(at)
    }

    /// The lane of a node. For a server of an unfolded group, the group's last lane.
    pub fn group_edge(&self, node: ProcId) -> i32 {
        let serves = |node| self.plot.run.names().member(node).is_some();
        let last = self.picture.lanes.iter().rfind(|lane| serves(node) && serves(lane.node));
        last.map_or(self.x(node), |lane| lane.x)
    }

    /// How far a client's bar begins left of its lifeline, and how wide it is.
    pub fn bar_measures(&self) -> (i32, i32) {
        let crowded = self.picture.lanes.iter().find(|l| l.grouped && self.plot.is_client(l.node));
        match crowded {
            Some(lane) => {
                let half = ((lane.header.right - lane.header.left) / 3).clamp(1, 5);
                (half, 2 * half)
            }
            None if self.picture.style.text() > SIZE => (26, 14),
            None => (19, 10),
        }
    }

    /// Adds a mark that appears at one moment.
    pub fn put(&mut self, event: EventId, role: Role, from: Micros, shape: Shape) {
        self.picture.marks.push(Mark::new(event, role, from, None, shape));
    }

    /// Adds a bar or another upright mark that words should keep clear of.
    pub fn stand(&mut self, event: EventId, role: Role, [from, to]: [Micros; 2], shape: Shape) {
        let Area { left, top, right, bottom } = shape.bounds();
        for x in [left, right] {
            self.uprights.draw(Point { x, y: top }, Point { x, y: bottom });
        }
        self.picture.marks.push(Mark::new(event, role, from, Some(to), shape));
    }
}
