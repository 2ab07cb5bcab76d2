//! The labels of the full picture: their forms, and their slots in order of preference.

use lockscope_core::judge::Ballot;
use lockscope_core::sim::{EventId, Micros, sort_by_key};

use crate::label_placer::{CROSSING, LabelSpace, height};
use crate::palette::Role;
use crate::picture::{Anchor, Area, Mark, Point, SEAT, Shape, TICK, Words, seats_width};
use crate::text_width::{FIGURES, LINE, SIZE, width, wrapped};

/// The height of a token's plate.
const PLATE: i32 = 20;

/// A line of a label.
#[derive(Clone, Debug)]
pub(super) struct TextLine {
    pub text: String,
    pub strong: bool,
}

/// The content of a label.
#[derive(Clone, Debug)]
pub(super) enum LabelText {
    /// Alternative forms of the same text, with different line breaks. A slot selects one.
    Blocks(Vec<Vec<TextLine>>),
    /// A token.
    Plate(String),
    /// The visible entries of a queue, and the number of hidden ones.
    Seats(Vec<(String, bool)>, usize),
    /// The votes of several servers, with text below.
    Ballot(Ballot, Vec<Vec<TextLine>>),
}

/// A candidate slot for a label.
#[derive(Clone, Copy, Debug)]
pub(super) struct LabelSlot {
    pub area: Area,
    pub anchor: Anchor,
    /// The index of the label form that fits this slot.
    pub block: usize,
}

impl LabelSlot {
    /// The area that the label reserves, including a small margin.
    pub fn claim(&self) -> Area {
        let area = &self.area;
        Area { left: area.left - 3, top: area.top, right: area.right + 3, bottom: area.bottom + 1 }
    }
}

/// The candidate slots of a label.
#[derive(Clone, Debug)]
pub(super) enum LabelSlots {
    /// Explicit slots, in order of preference.
    Given(Vec<LabelSlot>),
    /// Right or left of a point, at these distances. A span's label may also move down as far as
    /// `down`.
    Beside { at: Point, right: i32, left: i32, down: i32 },
    /// Above and below a line, between the lanes.
    Along { track: Vec<Point>, stretches: Vec<(i32, i32)> },
    /// On a line, between the lanes.
    Upon { track: Vec<Point>, stretches: Vec<(i32, i32)> },
}

/// A request to place a label.
#[derive(Clone, Debug)]
pub(super) struct LabelRequest {
    pub event: EventId,
    pub role: Role,
    pub from: Micros,
    pub text: LabelText,
    /// The candidate slots.
    pub slots: LabelSlots,
    pub placement: Placement,
}

/// When a label takes its turn, and what happens if it does not fit.
#[derive(Clone, Copy, Debug)]
pub(super) struct Placement {
    /// Lower values are placed first.
    pub priority: u8,
    /// The y coordinate at which to add room if no slot is free.
    pub y: i32,
    /// The label is required, so the layout makes room for it. Other labels are dropped if they do
    /// not fit.
    pub needed: bool,
}

/// Builds a label from alternative forms, each a list of lines.
pub(super) fn blocks(words: &[Vec<String>], strong: bool) -> LabelText {
    let line = |text: &String| TextLine { text: text.clone(), strong };
    LabelText::Blocks(words.iter().map(|w| w.iter().map(line).collect()).collect())
}

/// A single line.
pub(super) fn single(text: &str) -> LabelText {
    LabelText::Blocks(vec![vec![TextLine { text: text.into(), strong: false }]])
}

impl LabelText {
    /// Adds a fallback form: the first form wrapped to this width.
    pub fn or_wrapped(self, most: i32) -> LabelText {
        match self {
            LabelText::Blocks(mut forms) if forms.len() < FORMS => {
                let wrap = |&TextLine { ref text, strong }: &TextLine| {
                    wrapped(text, most, strong)
                        .into_iter()
                        .map(move |text| TextLine { text, strong })
                };
                forms.extend(forms.first().map(|lines| lines.iter().flat_map(wrap).collect()));
                LabelText::Blocks(forms)
            }
            other => other,
        }
    }

    /// The number of alternative forms.
    pub fn forms(&self) -> usize {
        match self {
            LabelText::Plate(_) | LabelText::Seats(..) => 1,
            LabelText::Blocks(blocks) | LabelText::Ballot(_, blocks) => blocks.len(),
        }
    }

    fn lines(&self, block: usize) -> &[TextLine] {
        match self {
            LabelText::Plate(_) | LabelText::Seats(..) => &[],
            LabelText::Blocks(blocks) | LabelText::Ballot(_, blocks) => {
                blocks.get(block).map_or(&[], Vec::as_slice)
            }
        }
    }

    /// The width and height of one form.
    pub fn size(&self, block: usize) -> (i32, i32) {
        let lines = self.lines(block);
        let wide = lines.iter().map(|l| width(&l.text, SIZE, l.strong, false)).max().unwrap_or(0);
        let high = LINE * lines.len() as i32;
        match self {
            LabelText::Plate(text) => (width(text, FIGURES, true, true) + 10, PLATE),
            LabelText::Seats(seats, more) => (seats_width(seats, *more), SEAT),
            LabelText::Ballot(ballot, _) => {
                let (boxes, under) = boxed(*ballot, block);
                (boxes.max(wide), under + high)
            }
            LabelText::Blocks(_) => (wide, high - 1),
        }
    }
}

/// The maximum number of forms of a label.
const FORMS: usize = 3;

/// The vertical offsets to try for a label, nearest first.
const OFFSETS: [i32; 11] = [0, 8, -8, 14, -14, 20, -20, 28, -28, 38, -38];

/// The sizes of a label's forms; it has at most three.
type Sizes = [Option<(i32, i32)>; FORMS];

/// A slot centred on `y`, to the right or left of `x`.
fn at_side(size: (i32, i32), block: usize, x: i32, y: i32, anchor: Anchor) -> LabelSlot {
    let (wide, high) = size;
    let (left, top) = (if anchor == Anchor::Start { x } else { x - wide }, y - high / 2);
    LabelSlot { area: Area::sized(left, top, wide, high), anchor, block }
}

/// Slots right of a point, then left, nearest to its height first. Slots further down on the right
/// follow.
fn beside(
    sizes: Sizes,
    at: Point,
    right: i32,
    left: i32,
    down: i32,
) -> impl Iterator<Item = LabelSlot> {
    let forms = move |sizes: Sizes, x: i32, y: i32, anchor: Anchor| {
        let known = sizes.into_iter().enumerate();
        known.filter_map(move |(i, size)| Some(at_side(size?, i, x, y, anchor)))
    };
    let near = move |sizes: Sizes| {
        let sides = [(at.x + right, Anchor::Start), (at.x - left, Anchor::End)];
        sides.into_iter().flat_map(move |(x, anchor)| {
            OFFSETS.into_iter().flat_map(move |off| forms(sizes, x, at.y + off, anchor))
        })
    };
    // The third form says less, so it is the last resort.
    let [first, second, third] = sizes;
    let full = [first, second, None];
    let lower = (at.y + 16..down).step_by(14).take(24);
    let lower = lower.flat_map(move |y| forms(full, at.x + right, y, Anchor::Start));
    // Above and under the sign there is more room than beside it, up to the lifeline.
    let under = sizes.into_iter().enumerate().filter_map(|(i, size)| Some((i, size?)));
    let under = under.flat_map(move |(i, size)| {
        let (clear, half) = (right - 3, size.1 / 2);
        let heights = [at.y + clear + half, at.y - clear - half];
        let sides = [(at.x + 5, Anchor::Start), (at.x - 5, Anchor::End)];
        let both = move |y| sides.map(|(x, anchor)| at_side(size, i, x, y, anchor));
        heights.into_iter().flat_map(both)
    });
    // The first lane has no left side, so its labels may have to cross the lifeline.
    let across = [-32, 32, -44, 44, -60, 60, -76, 76]
        .into_iter()
        .flat_map(move |off| forms(sizes, at.x - 10, at.y + off, Anchor::Start));
    near(full).chain(lower).chain(under).chain(near([None, None, third])).chain(across)
}

/// Slots above and below a line for one form of a label. `stretches` lists free gaps in order of
/// preference.
fn along<'a>(
    (block, (wide, high)): (usize, (i32, i32)),
    track: &'a [Point],
    stretches: &'a [(i32, i32)],
) -> impl Iterator<Item = LabelSlot> + 'a {
    let sides = [false, true].into_iter();
    let slots = sides.flat_map(move |below| {
        let fitting = stretches.iter().filter(move |s| s.1 - s.0 >= wide);
        fitting.flat_map(move |s| {
            [2, 3, 1, 4, 0].map(|part| (below, s.0 + (s.1 - s.0 - wide) * part / 4))
        })
    });
    slots.filter_map(move |(below, left)| {
        let (a, b) = ends(track, left, left + wide)?;
        let top = if below { a.max(b) + 3 } else { a.min(b) - 3 - high };
        let area = Area::sized(left, top, wide, high);
        Some(LabelSlot { area, anchor: Anchor::Middle, block })
    })
}

/// Slots on a line.
fn upon<'a>(
    (wide, high): (i32, i32),
    track: &'a [Point],
    stretches: &'a [(i32, i32)],
) -> impl Iterator<Item = LabelSlot> + 'a {
    let slots = stretches.iter().flat_map(move |s| {
        [4, 2, 6, 1, 7, 3, 5, 0, 8].map(|part| s.0 + (s.1 - s.0 - wide).max(0) * part / 8)
    });
    slots.filter_map(move |left| {
        let (a, b) = ends(track, left, left + wide)?;
        let top = (a + b) / 2 - high / 2;
        let area = Area::sized(left, top, wide, high);
        Some(LabelSlot { area, anchor: Anchor::Middle, block: 0 })
    })
}

/// The y coordinates of a track at two x positions within one segment.
fn ends(track: &[Point], left: i32, right: i32) -> Option<(i32, i32)> {
    track.array_windows().find_map(|&[from, to]| {
        let spans = from.x.min(to.x) <= left && right <= from.x.max(to.x);
        spans.then(|| (height(from, to, left), height(from, to, right)))
    })
}

/// Gives each label the best free slot. Returns the y coordinates of required labels that did not
/// fit. `drops_crossed` leaves out a label that several lines would cross, unless it names harm.
pub(super) fn place_labels(
    mut labels: Vec<LabelRequest>,
    space: &mut LabelSpace,
    bands: &[Area],
    marks: &mut Vec<Mark>,
    time_of: &dyn Fn(i32) -> Micros,
    drops_crossed: bool,
) -> Vec<i32> {
    sort_by_key(&mut labels, |w| (w.placement.priority, w.placement.y, w.event));
    let mut missing = Vec::new();
    for request in labels {
        let Some(slot) = choose(&request, space) else {
            if request.placement.needed {
                missing.push(request.placement.y);
            }
            continue;
        };
        let crossings = space.crossings(&slot.claim());
        let is_about_harm = matches!(request.role, Role::Stale | Role::Fenced);
        if drops_crossed && crossings > CROSSING && !is_about_harm {
            continue;
        }
        let crossed = crossings > 0;
        space.block(slot.claim());
        // Only the ink colour has enough contrast on a tinted band.
        let inside = bands.iter().any(|b| b.meets(&slot.area));
        let role = if inside { Role::Ink } else { request.role };
        // An arrow's label appears when the playhead reaches the label, not when the arrow starts.
        let rides = matches!(request.slots, LabelSlots::Along { .. } | LabelSlots::Upon { .. });
        let middle = (slot.area.top + slot.area.bottom) / 2;
        let from = if rides { request.from.max(time_of(middle)) } else { request.from };
        let first = marks.len();
        draw(&LabelRequest { from, ..request }, &slot, role, crossed && !inside, marks);
        Mark::join(&mut marks[first..]);
    }
    missing
}

fn choose(request: &LabelRequest, space: &LabelSpace) -> Option<LabelSlot> {
    let best = |slots: &mut dyn Iterator<Item = LabelSlot>| cheapest(slots, space);
    let size = |block| (block < request.text.forms()).then(|| request.text.size(block));
    let first = request.text.size(0);
    match &request.slots {
        LabelSlots::Given(slots) => best(&mut slots.iter().copied()),
        LabelSlots::Beside { at, right, left, down } => {
            best(&mut beside([size(0), size(1), size(2)], *at, *right, *left, *down))
        }
        LabelSlots::Along { track, stretches } => {
            let forms = [0, 1, 2].into_iter().filter_map(|block| Some((block, size(block)?)));
            best(&mut forms.flat_map(|form| along(form, track, stretches)))
        }
        LabelSlots::Upon { track, stretches } => best(&mut upon(first, track, stretches)),
    }
}

/// The free slot that costs least. A slot costs its rank, and the lines that cross it.
fn cheapest(slots: &mut dyn Iterator<Item = LabelSlot>, space: &LabelSpace) -> Option<LabelSlot> {
    let (mut best, mut least) = (None, i32::MAX);
    for (rank, slot) in (0..).zip(slots) {
        if rank >= least {
            break;
        }
        let claim = slot.claim();
        if space.is_free(&claim) {
            let cost = rank + space.crossings(&claim);
            if cost < least {
                (best, least) = (Some(slot), cost);
            }
        }
    }
    best
}

fn draw(request: &LabelRequest, slot: &LabelSlot, role: Role, halo: bool, marks: &mut Vec<Mark>) {
    let mut area = slot.area;
    let middle = (area.left + area.right) / 2;
    let mut push = |shape| marks.push(Mark::new(request.event, role, request.from, None, shape));
    match &request.text {
        LabelText::Plate(text) => {
            let at = Point { x: middle, y: (area.top + area.bottom) / 2 };
            push(Shape::Plate { at, text: text.clone(), width: area.right - area.left });
        }
        LabelText::Seats(seats, more) => {
            let at = Point { x: area.left, y: area.top };
            push(Shape::Seats { at, seats: seats.clone(), more: *more });
        }
        LabelText::Ballot(ballot, _) => {
            let (boxes, under) = boxed(*ballot, slot.block);
            if boxes > 0 {
                push(Shape::Ballot { at: Point { x: area.left, y: area.top }, ballot: *ballot });
            }
            area.top += under;
        }
        LabelText::Blocks(_) => {}
    }
    let x = match slot.anchor {
        Anchor::Start => area.left,
        Anchor::Middle => middle,
        Anchor::End => area.right,
    };
    for (row, line) in (0..).zip(request.text.lines(slot.block)) {
        let at = Point { x, y: area.top + SIZE - 1 + row * LINE };
        let words = Words::new(line.text.replace('\u{a0}', " "), at, slot.anchor);
        push(Shape::Words(Words { strong: line.strong, halo, ..words }));
    }
}

/// The width of a ballot's boxes, and the vertical offset of the text. The third form omits the
/// boxes to save room.
fn boxed(ballot: Ballot, block: usize) -> (i32, i32) {
    if block < 2 { (TICK * ballot.counts()[2] as i32, TICK + 1) } else { (0, 0) }
}
