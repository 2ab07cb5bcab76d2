//! The time axis: maps time to y coordinates. Busy moments get extra room, and idle stretches are
//! folded.

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, Set};

use crate::palette::Role;
use crate::picture::{Anchor, Knot, Mark, Picture, Point, Shape, Words, time_of, y_of};
use crate::scene::Scene;
use crate::text_width::{SIZE, width};

/// The default height of one second.
const SECOND: u64 = 40;
/// The height of a fold.
const FOLD: i32 = 64;
/// The minimum height between drawn moments: by default, in a crowd, and after a message bundle.
const HOP: i32 = 20;
const CLOSE_HOP: i32 = 9;
const WIDE_HOP: i32 = 36;

/// A time-to-height map that stays fixed while the learner drags an edge of a fault.
///
/// Events before the edge do not depend on it, so they need not move.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Frozen {
    knots: Vec<Knot>,
}

impl Frozen {
    /// Uses the picture's map up to `edge`, then the map of `beyond`. `beyond` is a run in which
    /// the edge never occurs.
    pub fn of(picture: &Picture, edge: Micros, beyond: &Run) -> Frozen {
        let mut kept: Vec<Knot> = picture.knots.iter().copied().filter(|k| k.at <= edge).collect();
        let scene = Scene::of(beyond);
        let own = knots(&scene, 0, &[], None);
        // Ignore the end of that run. After its last event the axis is linear.
        let all = own.len().saturating_sub(1);
        let rest = own.partition_point(|k| k.at <= edge);
        let last = kept.last().copied().unwrap_or(Knot { at: Micros::ZERO, y: 0 });
        let mut before = rest.checked_sub(1).and_then(|i| own.get(i)).copied().unwrap_or(last);
        let mut y = last.y;
        for (index, knot) in own.iter().enumerate().take(all).skip(rest) {
            // Measure the first knot from the edge, not from its predecessor in `beyond`.
            let first = index == rest && knot.at.since(last.at) < knot.at.since(before.at);
            y += if first {
                linear(last.at, knot.at).max(least_height(&scene, last.at))
            } else {
                knot.y - before.y
            };
            kept.push(Knot { at: knot.at, y });
            before = *knot;
        }
        Frozen { knots: kept }
    }

    /// A common map for two pictures. Each interval gets the larger of its two heights. Two
    /// pictures are narrow, so a short one gets twice that, for the labels that cannot move aside.
    pub fn both(one: &Picture, other: &Picture) -> Frozen {
        let moments: Set<Micros> = one.knots.iter().chain(&other.knots).map(|k| k.at).collect();
        let mut knots: Vec<Knot> = Vec::new();
        for at in moments.iter().copied() {
            let y = match knots.last() {
                None => one.y_of(at).max(other.y_of(at)),
                Some(last) => {
                    let room = |picture: &Picture| picture.y_of(at) - picture.y_of(last.at);
                    let room = room(one).max(room(other));
                    last.y + room.max(WIDE_HOP.min(2 * room))
                }
            };
            knots.push(Knot { at, y });
        }
        Frozen { knots }
    }

    /// The height of a moment.
    pub fn y_of(&self, at: Micros) -> i32 {
        match self.knots.last() {
            Some(last) if last.at < at => last.y + linear(last.at, at),
            _ => y_of(&self.knots, at).unwrap_or(0),
        }
    }

    /// The moment at a height.
    pub fn time_of(&self, y: i32) -> Micros {
        match self.knots.last() {
            Some(last) if last.y < y => {
                last.at.plus(Micros((y - last.y) as u64 * 1_000_000 / SECOND))
            }
            _ => time_of(&self.knots, y).unwrap_or_default(),
        }
    }
}

fn linear(from: Micros, to: Micros) -> i32 {
    (to.since(from).0 * SECOND / 1_000_000) as i32
}

/// The minimum height below a moment.
fn least_height(scene: &Scene, at: Micros) -> i32 {
    match (scene.busy.contains(&at), scene.crowd) {
        (true, _) => WIDE_HOP,
        (false, true) => CLOSE_HOP,
        (false, false) => HOP,
    }
}

/// Computes the knots of a run. `extra` is the room that labels need after each moment. A frozen
/// map takes precedence up to the moment paired with it.
pub(super) fn knots(
    scene: &Scene,
    top: i32,
    extra: &[i32],
    frozen: Option<(&Frozen, Micros)>,
) -> Vec<Knot> {
    let mut knots: Vec<Knot> = Vec::with_capacity(scene.moments.len());
    let mut folds = scene.folds.iter().peekable();
    let mut y = top;
    for (index, at) in scene.moments.iter().enumerate() {
        if let Some(before) = knots.last() {
            let folded = folds.next_if(|f| f.from == before.at).is_some();
            let room = index.checked_sub(1).and_then(|i| extra.get(i)).copied().unwrap_or(0);
            y += room
                + if folded {
                    FOLD
                } else {
                    linear(before.at, *at).max(least_height(scene, before.at))
                };
        }
        if let Some((map, _)) = frozen.filter(|f| *at <= f.1) {
            y = map.y_of(*at);
        }
        knots.push(Knot { at: *at, y });
    }
    knots
}

/// The axis: whole seconds first, finer moments where there is room, nothing inside of folds.
pub(super) fn ticks(
    run: &Run,
    scene: &Scene,
    picture: &Picture,
    right: i32,
    marks: &mut Vec<Mark>,
) {
    let mut taken: Set<i32> = Set::new();
    let folded: Set<Micros> = scene.folds.iter().map(|f| f.from).collect();
    for (step, distance) in [(10_000_000, 18), (1_000_000, 18), (500_000, 30), (100_000, 34)] {
        for pair in picture.knots.windows(2) {
            if folded.contains(&pair[0].at) {
                continue;
            }
            let first = pair[0].at.0.div_ceil(step) * step;
            let moments = (first..=pair[1].at.0).step_by(step as usize).map(Micros);
            for at in moments {
                let y = picture.y_of(at);
                if !taken.any_in(y - distance + 1..y + distance) {
                    taken.insert(y);
                    push(run, at, Point { x: right, y }, marks);
                }
            }
        }
    }
}

fn push(run: &Run, at: Micros, point: Point, marks: &mut Vec<Mark>) {
    let events = &run.record.events;
    let event = EventId(events.partition_point(|e| e.at <= at).saturating_sub(1) as u32);
    let words = Words {
        mono: true,
        ..Words::new(tick_text(at), Point { x: point.x - 8, y: point.y + 4 }, Anchor::End)
    };
    let tick = Shape::Tick { left: point.x - 4, right: point.x, y: point.y };
    for shape in [Shape::Words(words), tick] {
        marks.push(Mark::new(event, Role::Muted, at, None, shape));
    }
}

/// The width of the axis, set by its longest time label.
pub(super) fn axis_width(run: &Run) -> i32 {
    width(&tick_text(Micros(run.end.0 / 100_000 * 100_000 + 100_000)), SIZE, false, true).max(40)
        + 14
}

/// A moment on the axis: `3 s`, `3.5 s`.
fn tick_text(at: Micros) -> String {
    match at.0 / 100_000 % 10 {
        0 => format!("{} s", at.0 / 1_000_000),
        tenth => format!("{}.{tenth} s", at.0 / 1_000_000),
    }
}
