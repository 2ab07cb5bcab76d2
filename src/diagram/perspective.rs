//! The diagram from one node's perspective, timed by its own clock. The other lanes are shaded, and
//! sent messages have no visible arrival.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::run::perspective::{Observation, ObservationKind};
use lockscope_core::sim::{EventId, Local, Micros, MsgId, ProcId};
use lockscope_narrate as narrate;

use super::layout::measures::{BARS, HEADER, name_font};
use super::palette::Role;
use super::picture::{Anchor, Area, Fate, Lane, Mark, Picture, Point, Shape, Words};
use super::scene::names::lane_order;
use super::text_width::{SIZE, fit, width as width_of};

/// The width of the axis.
const AXIS: i32 = 62;
/// The vertical distance between two observations of the same instant.
const NEXT: i32 = 24;
/// The minimum and maximum vertical distance between two instants.
const NEAR: i32 = 30;
const FAR: i32 = 64;
/// A gap longer than this is labelled with its duration.
const LONG: i64 = 2_500_000;
/// The vertical drop of a message line between the node's lane and a shaded lane.
const SLANT: i32 = 10;

/// Lays out a node's observations. The marks' event ids are indices into `seen`, from 0. Two runs
/// with the same local history therefore give the same picture.
pub fn layout_perspective(run: &Run, node: ProcId, seen: &[Observation], width: i32) -> Picture {
    let (lanes, width) = lanes(run, width);
    let own = lanes.iter().find(|l| l.node == node).map_or(AXIS, |l| l.x);
    let mut drawn =
        PerspectiveBuilder { run, node, lanes, own, width, marks: Vec::new(), y: HEADER + 20 };
    let mut last: Option<Local> = None;
    let mut belief: Option<(i32, usize)> = None;
    for (index, seen) in seen.iter().enumerate() {
        let words = narrate::seen_words(run, seen);
        let note =
            run.record.event(seen.event).note().filter(|_| seen.what == ObservationKind::Did);
        if words.is_none() && seen.what == ObservationKind::Did {
            if let Some(Testimony::Doubt(..)) = note {
                drawn.believed(belief.take());
            }
            continue;
        }
        drawn.go_to(index, last, seen.local);
        last = Some(seen.local);
        match note {
            Some(Testimony::Believe(..)) if belief.is_none() => belief = Some((drawn.y, index)),
            Some(Testimony::Doubt(..)) => drawn.believed(belief.take()),
            _ => {}
        }
        match seen.what {
            ObservationKind::Sent(msg) => drawn.message(index, msg, true),
            ObservationKind::Got(msg) => drawn.message(index, msg, false),
            ObservationKind::Did | ObservationKind::Gone(_) => {}
        }
        if let Some(words) = words {
            drawn.say(index, note, &words);
        }
    }
    drawn.believed(belief);
    drawn.finish(!seen.is_empty())
}

/// Spreads the lanes over the width. All lanes have names, because the node knows that the others
/// exist.
fn lanes(run: &Run, width: i32) -> (Vec<Lane>, i32) {
    let nodes = &run.names().nodes;
    let count = nodes.len() as i32;
    let width = width.max(AXIS + BARS + 76 * count);
    let spacing = (width - AXIS - BARS - 50) / (count - 1).max(1);
    let lanes = lane_order(run).into_iter().enumerate().map(|(index, proc)| {
        let node = run.names().node(proc);
        let x = AXIS + BARS + 6 + spacing * index as i32;
        let half = (spacing - 8).clamp(60, 128) / 2;
        let left = (x - half).max(2);
        let header = Area { left, top: 8, right: (x + half).min(width - 2), bottom: HEADER - 8 };
        let (size, strong) = name_font(&header);
        let label = fit(&node.label, header.right - header.left - 6, size, strong);
        Lane::new(proc, node.kind, x, header, label)
    });
    (lanes.collect(), width)
}

struct PerspectiveBuilder<'r> {
    run: &'r Run,
    node: ProcId,
    lanes: Vec<Lane>,
    own: i32,
    width: i32,
    marks: Vec<Mark>,
    /// The y coordinate of the current observation.
    y: i32,
}

impl PerspectiveBuilder<'_> {
    fn push(&mut self, index: usize, role: Role, shape: Shape) {
        self.marks.push(Mark::new(EventId(index as u32), role, Micros::ZERO, None, shape));
    }

    fn words(&mut self, index: usize, role: Role, text: String, at: Point, anchor: Anchor) {
        let words = Words { halo: true, ..Words::new(text, at, anchor) };
        self.push(index, role, Shape::Words(words));
    }

    /// Moves down to the next observation, and labels its time if the time changed.
    fn go_to(&mut self, index: usize, last: Option<Local>, now: Local) {
        let passed = last.map(|last| now.0 - last.0);
        self.y += match passed {
            None => 0,
            Some(0) => NEXT,
            Some(passed) => (passed * 24 / 1_000_000).clamp(NEAR.into(), FAR.into()) as i32,
        };
        if let Some(passed) = passed.filter(|p| *p > LONG) {
            let (left, right) = (self.own - 18, self.own + 18);
            let y = self.y - FAR / 2;
            self.push(index, Role::Muted, Shape::Fold { across: vec![(left, right)], y });
            let span = narrate::span(Micros(passed.unsigned_abs()));
            let at = Point { x: AXIS - 8, y: y + 4 };
            self.words(index, Role::Muted, format!("≈ {span}"), at, Anchor::End);
        }
        if passed != Some(0) {
            let at = Point { x: AXIS - 8, y: self.y + 4 };
            self.words(index, Role::Muted, narrate::reading(now), at, Anchor::End);
            let (left, right) = (AXIS - 5, AXIS);
            self.push(index, Role::Muted, Shape::Tick { left, right, y: self.y });
        }
    }

    fn message(&mut self, index: usize, msg: MsgId, sends: bool) {
        let info = self.run.record.message(msg);
        let peer = if sends { info.to } else { info.from };
        let there = self.lanes.iter().find(|l| l.node == peer).map_or(self.width, |l| l.x);
        let side = (there - self.own).signum();
        // Stop at the edge of the shaded lane. The node sees nothing beyond it.
        let (here, fog) = (self.own, there - side * 14);
        let track = if sends {
            vec![Point { x: here, y: self.y }, Point { x: fog, y: self.y + SLANT }]
        } else {
            vec![Point { x: fog, y: self.y - SLANT }, Point { x: here, y: self.y }]
        };
        let text = narrate::message_words(self.run, msg);
        let middle = Point { x: (here + fog) / 2, y: self.y + if sends { 0 } else { -SLANT } };
        let (fate, arrives) =
            if sends { (Fate::Open, None) } else { (Fate::Arrives, Some(Micros::ZERO)) };
        // A message is numbered by its observation, as an event is.
        let (id, sent, soft) = (MsgId(index as u32), Micros::ZERO, false);
        self.push(index, Role::Ink, Shape::Message { id, track, sent, arrives, fate, soft });
        self.words(index, Role::Ink, text, Point { y: middle.y - 1, ..middle }, Anchor::Middle);
    }

    /// Adds a label beside the lane, on the side that has room.
    fn say(&mut self, index: usize, note: Option<&Testimony>, words: &str) {
        let at = Point { x: self.own, y: self.y };
        let (role, sign) = match note {
            Some(Testimony::Accept(..)) => (Role::Hold, Some(Shape::Accepted { at })),
            Some(Testimony::Reject(..)) => (Role::Fenced, Some(Shape::Rejected { at })),
            Some(Testimony::Free(..)) => (Role::Ink, Some(Shape::Hourglass { at })),
            Some(Testimony::Grant { .. } | Testimony::Believe(..)) => (Role::Hold, None),
            _ => (Role::Ink, None),
        };
        let clear = sign.as_ref().map_or(8, |s| s.bounds().right - self.own + 4);
        if let Some(sign) = sign {
            self.push(index, role, sign);
        }
        let wide = width_of(words, SIZE, false, false);
        let right = self.own + clear + wide < self.width;
        let x = if right { self.own + clear } else { self.own - clear };
        let anchor = if right { Anchor::Start } else { Anchor::End };
        self.words(index, role, words.into(), Point { x, y: self.y + 4 }, anchor);
    }

    fn believed(&mut self, from: Option<(i32, usize)>) {
        let Some((top, index)) = from else { return };
        let area = Area {
            left: self.own - BARS + 4,
            top,
            right: self.own - 8,
            bottom: self.y.max(top + 8),
        };
        self.push(index, Role::Hold, Shape::Belief { area });
    }

    fn finish(mut self, any: bool) -> Picture {
        let bottom = self.y + 36;
        let others = self.lanes.iter().filter(|l| l.node != self.node).map(|l| l.x);
        let mut behind: Vec<Shape> = others
            .map(|x| Shape::Fog { area: Area { left: x - 14, top: HEADER, right: x + 14, bottom } })
            .collect();
        if any {
            let (x, top) = (self.own, HEADER);
            behind.push(Shape::Lifeline { x, top, bottom: self.y + 12, dashed: false });
        }
        let mark = |shape| Mark::new(EventId(0), Role::Muted, Micros::ZERO, None, shape);
        self.marks.splice(..0, behind.into_iter().map(mark));
        Picture {
            width: self.width,
            room: self.width,
            height: bottom,
            header_height: HEADER,

            lanes: self.lanes,
            marks: self.marks,
            ..Picture::default()
        }
    }
}
