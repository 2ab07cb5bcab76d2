//! The state of one layout pass. The file of each kind of mark adds its own methods.

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId};

use super::labels::{LabelRequest, LabelSlots, LabelText, Placement, single};
use super::lanes::{lanes, reach};
use super::measures::{BarOffsets, HEADER};
use super::time_axis::axis_width;
use crate::label_placer::LabelSpace;
use crate::palette::Role;
use crate::picture::{Area, Knot, Lane, Mark, Picture, Point, Shape};
use crate::scene::Scene;
use crate::scene::messages::slow;
use crate::scene::model::{Leg, Stretch};

/// On a page narrower than this, lanes move together so that all of them are in sight.
const NARROW: i32 = 560;
/// The maximum width of a wrapped line.
pub(super) const SHORT_LINE: i32 = 60;
/// Most labels fit between lanes this far apart.
const ROOMY: i32 = 112;

/// Builds a picture.
pub(super) struct Composer<'r> {
    pub run: &'r Run,
    pub scene: &'r Scene,
    pub picture: Picture,
    pub space: LabelSpace,
    pub marks: Vec<Mark>,
    pub labels: Vec<LabelRequest>,
    pub bands: Vec<Area>,
    pub reaches: Vec<i32>,
    /// A message slower than this is labelled with its travel time.
    pub slow: Micros,
    /// The left edge of the area beside the axis.
    pub left: i32,
    /// The lanes are compressed, so labels wrap where they do not fit.
    pub tight: bool,
    pub offsets: BarOffsets,
}

impl<'r> Composer<'r> {
    pub(super) fn new(
        run: &'r Run,
        scene: &'r Scene,
        asked: i32,
        knots: Vec<Knot>,
    ) -> Composer<'r> {
        let tight = asked < NARROW;
        let left = axis_width(run);
        let (lanes, groups, width) = lanes(run, scene, left, asked, tight);
        let height = knots.last().map_or(HEADER, |k| k.y) + 44;
        let reaches = lanes.iter().map(|l| reach(run, l, scene)).collect();
        let picture = Picture {
            width,
            room: asked,
            height,
            header_height: HEADER,

            lanes,
            groups,
            shared: scene.shared(),
            knots,
            ..Picture::default()
        };
        let limits = Area { left: left + 4, top: HEADER + 2, right: width - 4, bottom: height };
        let space = LabelSpace::new(limits);
        let (marks, labels, bands) = (Vec::new(), Vec::new(), Vec::new());
        let slow = slow(run);
        let offsets = BarOffsets::of(scene);
        Composer {
            run,
            scene,
            picture,
            space,
            marks,
            labels,
            bands,
            reaches,
            slow,
            left,
            tight,
            offsets,
        }
    }

    pub(super) fn y(&self, at: Micros) -> i32 {
        self.picture.y_of(at)
    }

    pub(super) fn x(&self, node: ProcId) -> i32 {
        self.picture.lane(node).map_or(0, |l| l.x)
    }

    /// The index of a node's lane, from the left.
    pub(super) fn position(&self, node: ProcId) -> usize {
        self.picture.lanes.iter().position(|lane| lane.node == node).unwrap_or(0)
    }

    pub(super) fn reach(&self, node: ProcId) -> i32 {
        self.reaches.get(self.position(node)).copied().unwrap_or(0)
    }

    pub(super) fn push(
        &mut self,
        event: EventId,
        role: Role,
        from: Micros,
        until: Option<Micros>,
        shape: Shape,
    ) {
        self.marks.push(Mark::new(event, role, from, until, shape));
    }

    /// Requests a label. Labels are placed after all other marks.
    pub(super) fn label(
        &mut self,
        event: EventId,
        role: Role,
        from: Micros,
        text: LabelText,
        slots: LabelSlots,
        placement: Placement,
    ) {
        self.labels.push(LabelRequest { event, role, from, text, slots, placement });
    }

    /// One line for each message. A line descends by at least one pixel.
    pub(super) fn leg_lines(&self, legs: &[Leg]) -> Vec<[Point; 2]> {
        let line = |leg: &Leg| {
            let from = Point { x: self.x(leg.from), y: self.y(leg.sent) };
            [from, Point { x: self.x(leg.to), y: self.y(leg.arrived).max(from.y + 1) }]
        };
        legs.iter().map(line).collect()
    }

    /// Whether labels may cross lifelines. Narrow pages need this, and so do consensus systems with
    /// close lanes.
    pub(super) fn labels_cross_lanes(&self) -> bool {
        let close = |pair: &[Lane]| !pair[1].grouped && pair[1].x - pair[0].x < ROOMY;
        let consensus = self.run.names().deployment.is_consensus();
        (self.tight || consensus && self.picture.lanes.windows(2).any(close)) && !self.scene.crowd
    }

    /// Adds a wrapped form to a label if the lanes are compressed.
    pub(super) fn wrap_if_tight(&self, text: LabelText) -> LabelText {
        if self.tight || self.labels_cross_lanes() { text.or_wrapped(SHORT_LINE) } else { text }
    }

    /// Requests a span's label, near its start or anywhere along it.
    pub(super) fn label_span(&mut self, stretch: &Stretch, words: &str, right: i32, priority: u8) {
        let (top, down) = (self.y(stretch.from), self.y(stretch.to));
        let at = Point { x: self.x(stretch.node), y: top + 2 };
        let left = self.reach(stretch.node) + 2;
        let (event, role, text) = (stretch.event, Role::Muted, self.wrap_if_tight(single(words)));
        let slots = LabelSlots::Beside { at, right, left, down };
        let placement = Placement { priority, y: top, needed: true };
        self.label(event, role, stretch.from, text, slots, placement);
    }
}
