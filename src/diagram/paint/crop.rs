//! Renders a cropped, static SVG of the diagram at one moment.

use std::ops::Range;

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate as narrate;

use super::header::{header, heads};
use super::primitives::{
    Dash, Element, Fill, Ink, Pen, Primitive, filled, in_hue, level, pen, stroked, text, upright,
};
use super::story::styled;
use crate::hue::mark_hue;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Fate, Mark, Picture, Point, Shape, Style, Words};
use crate::text_width::{SIZE, width};

/// The margin above the first moment and below the last.
const MARGIN: i32 = 14;
/// How far below the playhead a visible mark may start. `NEWS` applies to marks that have just
/// appeared.
const AHEAD: i32 = 24;
const NEWS: i32 = 96;
/// The gap between a mark and its highlight outline.
const OFF: i32 = 3;

/// The options for a still picture.
///
/// A still has no element ids, so one page can hold many. Hatched areas refer to the patterns of
/// [`crate::defs`], which the page includes once.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Still {
    /// The playhead. Later marks are not drawn. `None` draws the whole run.
    pub at: Option<Micros>,
    /// The top of the crop, in picture pixels. Defaults to the start of the lanes.
    pub top: Option<i32>,
    /// The bottom of the crop. Defaults to just below the lowest visible mark.
    pub bottom: Option<i32>,
    /// A moment to mark with a horizontal line.
    pub rule: Option<Micros>,
    /// The signs, bars and arrows of these events are outlined.
    pub highlight: Vec<EventId>,
    /// The accessible name. Defaults to the status lines of the lanes.
    pub name: Option<String>,
}

impl Still {
    /// A crop between two moments, with the playhead at the later one.
    pub fn between(picture: &Picture, from: Micros, to: Micros) -> Still {
        let top = (picture.y_of(from) - MARGIN).max(picture.header_height);
        Still { at: Some(to), top: Some(top), ..Still::default() }
    }
}

/// Renders the header with its current status lines, and below it the marks within the crop.
pub fn still(run: &Run, picture: &Picture, still: &Still) -> Element {
    let at = still.at;
    let head = at.map(|at| Cursor::of(picture, at));
    let y = head.as_ref().map_or(picture.height, |h| h.y);
    // The story's picture has no margin for the cursor's plate. Its newest row shows the moment.
    let head = head.filter(|_| picture.style == Style::Full);
    let rule = still.rule.map(|at| Cursor::of(picture, at));
    let covered = |m: &Mark| rule.as_ref().is_some_and(|r| r.covers(m));
    let seen = |m: &&Mark| {
        at.is_none_or(|at| m.from <= at)
            && !m.is_replaced(at.unwrap_or(run.end))
            && head.iter().all(|h| h.leaves(m))
            && !covered(m)
    };
    let (growing, whole): (Vec<&Mark>, Vec<&Mark>) =
        picture.marks.iter().filter(seen).partition(|m| grows_still(m, at));
    let lowest = whole.iter().map(|m| m.bounds.bottom).max().unwrap_or(0);
    let top = still.top.unwrap_or(picture.header_height);
    let bottom = still.bottom.unwrap_or((y.max(lowest) + MARGIN).min(picture.height)).max(top + 1);
    // Omit icons and labels that the crop would cut.
    let inside = |m: &&&Mark| m.whole.top >= top && m.whole.bottom <= bottom || m.grows();
    let lit = |m: &Mark| still.highlight.contains(&m.event);
    let (names, wide) = (picture.header_height, picture.width);
    let window = |until: i32| {
        let high = (until.min(bottom) - top).max(0);
        let svg = Element::new("svg").with("x", 0).with("y", names);
        let svg = svg.with("width", wide).with("height", high);
        svg.with("viewBox", format!("0 {top} {wide} {high}"))
    };
    let passes = |m: &&&Mark| m.bounds.bottom >= top && m.bounds.top <= bottom;
    let drawn = |m: &&Mark| in_hue(mark_hue(run, picture, m), &mark(picture.style, m, lit(m), y));
    let past = growing.iter().filter(passes).flat_map(drawn);
    let signs = whole.iter().filter(passes).filter(inside).flat_map(drawn);
    let signs = signs.chain(travelling(run, picture, at, &(0..0)));
    let cursors = || head.iter().chain(&rule);
    let line = cursors().map(|h| h.line(picture).element());
    let dots = growing.iter().filter_map(|m| dot(m, at?, y, lit(m)));
    let front = dots.chain(cursors().flat_map(Cursor::plate)).map(|p| p.element());
    let name = still.name.clone().unwrap_or_else(|| name(run, picture, at));
    frame(wide, names + bottom - top, &name)
        .holding([window(y).holding(past), window(bottom).holding(line.chain(signs).chain(front))])
        .holding(heads(picture, Some(at.unwrap_or(run.end))))
}

/// Renders the picture as the page shows it with the playhead at `at`, or before the first event.
/// The marks of `pending` events stay hidden.
pub fn uncovered(
    run: &Run,
    picture: &Picture,
    at: Option<Micros>,
    pending: &Range<u32>,
) -> Element {
    let y = at.map_or(picture.header_height, |at| picture.y_of(at));
    let seen = |m: &&Mark| at.is_some_and(|at| picture.has_appeared(run, m, at, pending));
    let (growing, whole): (Vec<&Mark>, Vec<&Mark>) =
        picture.marks.iter().filter(seen).partition(|m| m.grows());
    let high = whole.iter().map(|m| m.bounds.bottom).fold(y, i32::max) + MARGIN;
    let drawn = |m: &Mark| in_hue(mark_hue(run, picture, m), &mark(picture.style, m, false, 0));
    let window = |high: i32| {
        let svg = Element::new("svg").with("width", picture.width).with("height", high);
        svg.with("viewBox", format!("0 0 {} {high}", picture.width))
    };
    window(high)
        .with("role", "img")
        .with("aria-label", name(run, picture, Some(at.unwrap_or_default())))
        .holding([window(y).holding(growing.into_iter().flat_map(drawn))])
        .holding(whole.into_iter().flat_map(drawn))
        .holding(travelling(run, picture, at, pending))
        .holding(heads(picture, at))
}

/// The level arrows that are under way, each as far as its message has come.
fn travelling(
    run: &Run,
    picture: &Picture,
    at: Option<Micros>,
    pending: &Range<u32>,
) -> Vec<Element> {
    let part = |mark: &Mark| {
        let Shape::Message { id, sent, arrives, soft, .. } = mark.shape else { return None };
        // With a head, it would seem to have reached whichever lane it is passing.
        let (track, fate) = (mark.shape.travelled(at?)?.to_vec(), Fate::Open);
        let part = Shape::Message { id, track, sent, arrives, fate, soft };
        let arrow = styled(picture.style, &part, mark.role);
        Some(in_hue(mark_hue(run, picture, mark), &arrow))
    };
    picture
        .marks
        .iter()
        .filter(|m| !pending.contains(&m.event.0))
        .filter_map(part)
        .flatten()
        .collect()
}

/// Renders the header and empty lifelines of that height, for learners to draw on.
pub fn blank(picture: &Picture, high: i32, name: &str) -> Element {
    // Only the dense diagram's names have a box that the lifelines can hang from.
    let rise = if picture.style == Style::Full { MARGIN } else { 0 };
    let (wide, top) = (picture.width, picture.header_height - rise);
    let lanes =
        picture.lanes.iter().map(|l| upright(l.x, top, high, pen(Role::Ink, 15, Dash::Solid)));
    let axis = upright(20, top, high, pen(Role::Muted, 10, Dash::Dashed));
    let drawn = lanes.chain([axis]).chain(header(picture, None));
    frame(wide, high, name).holding(drawn.map(|p| p.element()))
}

/// The outermost element of a still picture.
fn frame(wide: i32, high: i32, name: &str) -> Element {
    Element::new("svg")
        .with("class", "still")
        .with("role", "img")
        .with("aria-label", name)
        .with("viewBox", format!("0 0 {wide} {high}"))
        .with("width", wide)
        .with("height", high)
}

/// Whether a mark is clipped at the playhead. A message that has arrived is not.
fn grows_still(mark: &Mark, at: Option<Micros>) -> bool {
    match (&mark.shape, at) {
        (Shape::Message { arrives: Some(arrives), .. }, Some(at)) => *arrives > at,
        _ => mark.grows(),
    }
}

/// A time cursor: a horizontal line and a plate with the time.
struct Cursor {
    at: Micros,
    y: i32,
    words: String,
    plate: Area,
}

impl Cursor {
    fn of(picture: &Picture, at: Micros) -> Cursor {
        let (y, words) = (picture.y_of(at), narrate::moment(at));
        let right = width(&words, SIZE, true, false) + 12;
        Cursor { at, y, words, plate: Area { left: 0, top: y - 10, right, bottom: y + 10 } }
    }

    /// Whether the cursor has reached a mark and its plate does not cover the mark.
    fn leaves(&self, mark: &Mark) -> bool {
        let ahead = if mark.from == self.at && !mark.grows() { NEWS } else { AHEAD };
        mark.bounds.top <= self.y + ahead && !self.covers(mark)
    }

    /// Whether the plate covers this label.
    fn covers(&self, mark: &Mark) -> bool {
        matches!(mark.shape, Shape::Words(_)) && mark.bounds.meets(&self.plate)
    }

    fn line(&self, picture: &Picture) -> Primitive {
        level(self.plate.right, picture.width, self.y, pen(Role::Ink, 10, Dash::Dotted))
    }

    fn plate(&self) -> [Primitive; 2] {
        let at = Point { x: self.plate.right / 2, y: self.y + 4 };
        let figures = Words { strong: true, ..Words::new(self.words.clone(), at, Anchor::Middle) };
        [filled(&self.plate, None, Fill::Solid(Role::Ink), 4), text(&figures, Ink::Ground)]
    }
}

/// The primitives of a mark, with an outline if the mark is highlighted.
fn mark(style: Style, mark: &Mark, lit: bool, head: i32) -> Vec<Primitive> {
    // A span that has just begun is too short to outline.
    let lit = lit && !(mark.grows() && mark.bounds.top + OFF > head);
    let mut drawn = match &mark.shape {
        // The playhead line must not strike through text.
        Shape::Words(words) if mark.bounds.top < head && mark.bounds.bottom > head => {
            styled(style, &Shape::Words(Words { halo: true, ..words.clone() }), mark.role)
        }
        shape => styled(style, shape, mark.role),
    };
    match &mark.shape {
        shape if !shape.behaviour().outlined => {}
        Shape::Message { .. } if lit => drawn.splice(0..0, beneath(&drawn)).for_each(drop),
        _ if lit => {
            let b = &mark.bounds;
            let area = Area {
                left: b.left - OFF,
                top: b.top - OFF,
                right: b.right + OFF,
                bottom: b.bottom + OFF,
            };
            drawn.push(filled(&area, Some(pen(Role::Ink, 20, Dash::Solid)), Fill::None, OFF));
        }
        _ => {}
    }
    drawn
}

/// Two lines along an arrow: a broad one with a narrower gap in it.
fn beneath(arrow: &[Primitive]) -> Vec<Primitive> {
    let Some(Primitive::Path { data, pen: Some(stroke), .. }) = arrow.first() else {
        return Vec::new();
    };
    let along = |ink, tenths| stroked(data.clone(), Pen { ink, tenths, ..*stroke });
    vec![along(Ink::Role(Role::Ink), 90), along(Ink::Ground, 55)]
}

/// The dot of a message in flight. A message that is just leaving gets one only if highlighted.
fn dot(mark: &Mark, now: Micros, y: i32, lit: bool) -> Option<Primitive> {
    let Shape::Message { sent, .. } = &mark.shape else { return None };
    let leaves = *sent == now;
    let at = mark.shape.on_track(if leaves { y + 1 } else { y }).filter(|_| lit || !leaves)?;
    let ring = Some(pen(Role::Ink, 20, Dash::Solid));
    Some(Primitive::Circle { at, tenths: 45, pen: ring, fill: Fill::Ground })
}

/// The default accessible name: the time and each lane's status.
fn name(run: &Run, picture: &Picture, at: Option<Micros>) -> String {
    let moment = at.unwrap_or(run.end);
    let mut name = format!("Sequence diagram at {}.", narrate::moment(moment));
    for lane in &picture.lanes {
        let status = lane.status(moment);
        if !status.is_empty() {
            name.push_str(&format!(" {}: {status}.", run.names().node(lane.node).label));
        }
    }
    name
}
