//! Draws what points at an event: the question mark before it, and the ring around it.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, ProcId, What};

use super::primitives::{Dash, Fill, Ink, Primitive, pen, text};
use crate::palette::Role;
use crate::picture::{Anchor, Area, Picture, Point, Words};

/// The radius of the circle around the question mark.
const RADIUS: i32 = 12;
/// How far the question mark stands below the playhead, at least and at most.
const DROP: [i32; 2] = [20, 44];

/// A ring around an event's sign, or around its place on its lane.
pub fn ring(run: &Run, picture: &Picture, event: EventId) -> Vec<Primitive> {
    let (at, radius) = picture.spot(run, event);
    let pen = Some(pen(Role::Ink, 25, Dash::Solid));
    vec![Primitive::Circle { at, tenths: 10 * (radius + 3), pen, fill: Fill::None }]
}

/// The question mark of a run that stops at `asked` and is decided at `shown`.
///
/// If the node that is asked about has a write to make, a dashed line leads towards the resource
/// and stops short of it. Otherwise the mark stands under that node's lane: the lane of the
/// deciding event could give the answer away. Only a client that has finished passes the mark on
/// to that lane, since the question cannot be about it.
pub fn question_mark(
    run: &Run,
    picture: &Picture,
    asked: EventId,
    shown: EventId,
) -> Vec<Primitive> {
    let Some(event) = run.record.events.get(asked.0 as usize) else { return Vec::new() };
    let has_finished = matches!(event.what, What::End(0));
    let decider = run.record.events.get(shown.0 as usize).filter(|_| has_finished);
    let Some(lane) = picture.lane(decider.unwrap_or(event).node) else { return Vec::new() };
    let from = Point { x: lane.x, y: picture.y_of(event.at) };
    let target = next_write_to(run, asked, shown).and_then(|node| picture.lane(node));
    let gap = target.map(|lane| lane.x - from.x).filter(|gap| *gap > 4 * RADIUS);
    let x = from.x + gap.map_or(0, |gap| gap - (gap / 5).max(2 * RADIUS));
    let is_free = |y: &i32| {
        let area = Area::around(Point { x, y: *y }, RADIUS + 1);
        let mut drawn =
            picture.marks.iter().filter(|m| !m.grows() && (m.from, m.event) <= (event.at, asked));
        drawn.all(|mark| !mark.bounds.meets(&area))
    };
    let [highest, lowest] = DROP.map(|drop| from.y + drop);
    let at = Point { x, y: (highest..lowest).step_by(4).find(is_free).unwrap_or(lowest) };
    let pen = pen(Role::Ink, 15, Dash::Dashed);
    let words = Words::new("?".into(), Point { x, y: at.y + 5 }, Anchor::Middle);
    let circle = Primitive::Circle { at, tenths: 10 * RADIUS, pen: Some(pen), fill: Fill::Ground };
    let mark = text(&Words { size: 15, strong: true, ..words }, Ink::Role(Role::Ink));
    gap.map(|_| Primitive::Line { from, to: at, pen }).into_iter().chain([circle, mark]).collect()
}

/// The receiver of the next message of the node that is asked about, if that message is a write
/// which leaves at once. After a check, a line would show that the check passed.
fn next_write_to(run: &Run, asked: EventId, shown: EventId) -> Option<ProcId> {
    let events = run.record.events.get(asked.0 as usize..=shown.0 as usize)?;
    let (node, at) = events.first().map(|event| (event.node, event.at))?;
    let mut own = events.iter().take_while(|e| e.at == at).filter(|e| e.node == node);
    let sent = own.find(|e| matches!(e.what, What::Send(..) | What::Note(Testimony::Check(..))))?;
    let message = sent.message().filter(|_| matches!(sent.note(), Some(Testimony::Write(..))))?;
    Some(run.record.message(message).to)
}
