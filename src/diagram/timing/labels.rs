//! Places the labels of a series of timing diagrams.
//!
//! A label belongs to a position on the time axis, and has an offset in pixels from there. Labels
//! that do not overlap at one width therefore do not overlap at a larger one.
//!
//! Each label gets one offset for the whole series, so it cannot jump while a reader drags through
//! the series. In a frame where that place is taken, the label is shortened or left out.

use lockscope_core::sim::{ProcId, Table};

use super::coordinates::Permille;
use super::lanes::ROW;
use crate::label_placer::LabelSpace;
use crate::picture::{Anchor, Area, Point};
use crate::text_width::width;

/// The penalties for an omitted label, a shorter text and a less preferred spot, in the units of
/// [`LabelSpace::crossings`].
const LEFT_OUT: i32 = 150;
const SHORTER_TEXT: i32 = 10;
const LATER_SPOT: i32 = 2;
/// The distance between a label and what it names.
const CLEARANCE: i32 = 5;
/// A bar must be this much wider than its label.
const PADDING: i32 = 3;
/// The room on each side of a token in its badge.
pub(super) const BADGE_PADDING: i32 = 4;

/// The labels for a range of widths. A page shows one set at a time.
#[derive(Clone, Copy, Debug)]
pub struct LabelSet {
    /// The class of the set's labels.
    pub class: &'static str,
    /// The shortest length of the time axis at which the set is shown, in pixels.
    pub width: i32,
    /// The font size, in pixels.
    pub size: i32,
}

impl LabelSet {
    fn pixels(self, x: Permille) -> i32 {
        x * self.width / 1000
    }
}

/// The width of a text in the site's font, in pixels.
pub fn text_width(text: &str, size: i32, is_bold: bool) -> i32 {
    width(text, size, is_bold, false)
}

/// What a label is about. Labels are placed in this order, so earlier topics have priority.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Topic {
    InBar,
    /// The label of a bar, beside it. It appears only if it is too long for the bar.
    Overflow,
    Tick,
    Fault,
    EndOfLock,
    /// A state that has only just begun, and is too short for a label of its own.
    Newest,
    Countdown,
    Reach,
    InFlight,
    GrantedTwice,
    FailedCheck,
    Token,
    Rejection,
    Write,
    Check,
    Votes,
    Delay,
    Request,
    Read,
    Stale,
    Work,
    Waits,
}

/// Identifies a label across the frames of a series, such as A's second write.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct LabelId {
    pub topic: Topic,
    pub number: usize,
    pub node: ProcId,
}

impl LabelId {
    /// Whether the label is better left out than drawn across a line.
    fn is_minor(self) -> bool {
        match self.topic {
            Topic::Fault | Topic::Votes | Topic::Work | Topic::Waits => true,
            Topic::Read | Topic::Write => self.number > 0,
            _ => false,
        }
    }
}

/// A place for a label, relative to its position on the axis.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Spot {
    pub anchor: Anchor,
    pub dx: i32,
    /// The height of the text's middle.
    pub y: i32,
}

impl Spot {
    pub fn centred(y: i32) -> Spot {
        Spot { anchor: Anchor::Middle, dx: 0, y }
    }

    /// The spot to the right of something that extends `reach` pixels to each side.
    pub fn right(y: i32, reach: i32) -> Spot {
        Spot { anchor: Anchor::Start, dx: reach + CLEARANCE, y }
    }

    /// The spot to its left.
    pub fn left(y: i32, reach: i32) -> Spot {
        Spot { anchor: Anchor::End, dx: -(reach + CLEARANCE), y }
    }

    /// Both of those spots, the right one first.
    pub fn beside(y: i32, reach: i32) -> [Spot; 2] {
        [Spot::right(y, reach), Spot::left(y, reach)]
    }

    /// The centred spot, and then those beside it.
    pub fn around(y: i32, reach: i32) -> [Spot; 3] {
        [Spot::centred(y), Spot::right(y, reach), Spot::left(y, reach)]
    }

    /// The upper end of a label's stem: below a text that covers it, and otherwise beside the text.
    pub fn stem_top(self) -> i32 {
        let is_beside = self.dx.abs() == CLEARANCE;
        if is_beside { self.y - ROW / 3 } else { self.y + ROW / 2 + 1 }
    }
}

/// The alternative texts of a label, and their style.
#[derive(Clone, Debug)]
pub(super) struct Wording {
    /// The longest comes first.
    pub texts: Vec<String>,
    pub class: &'static str,
    pub client: Option<ProcId>,
    pub is_bold: bool,
    /// The width of the bar that the label must fit into or along, if there is one.
    pub room: Option<Permille>,
    /// The lower end of a line that leads from the label to its symbol. A label that is left out
    /// takes its line along, so no line can seem to belong to a neighbour's label.
    pub stem: Option<i32>,
}

/// A label that still needs a place.
#[derive(Clone, Debug)]
pub(super) struct Label {
    pub id: LabelId,
    pub x: Permille,
    pub wording: Wording,
    /// The possible places, best first.
    pub spots: Vec<Spot>,
    /// The class of the client whose colour the label has.
    pub hue: Option<&'static str>,
}

/// A label's place and wording in one frame.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Placed {
    pub spot: Spot,
    /// The index of the wording.
    pub text: usize,
}

/// Something in a diagram that labels keep away from.
#[derive(Clone, Copy)]
pub(super) enum Obstacle {
    /// No label may cover this box. It is wider by `reach` pixels on each side.
    Box { left: Permille, right: Permille, top: i32, bottom: i32, reach: i32 },
    /// A vertical line, which a label crosses only if it must.
    Line { x: Permille, top: i32, bottom: i32, is_solid: bool },
}

/// The labels and obstacles of one frame.
#[derive(Default)]
pub(super) struct Wanted {
    pub labels: Vec<Label>,
    pub obstacles: Vec<Obstacle>,
    pub height: i32,
}

/// Returns the place of each label of each frame, or `None` where a label has no room.
/// The frame with the index `main` counts as much as all the others together.
pub(super) fn place(
    frames: &[&Wanted],
    main: usize,
    set: LabelSet,
    earlier: &mut LabelPlaces,
) -> Vec<Vec<Option<Placed>>> {
    let mut spaces = Vec::from_iter(frames.iter().map(|frame| Space::of(frame, set)));
    let mut places = Vec::from_iter(frames.iter().map(|frame| vec![None; frame.labels.len()]));
    let mut uses = Vec::new();
    for (frame, wanted) in frames.iter().enumerate() {
        let labels = wanted.labels.iter().enumerate();
        let weight = if frame == main { frames.len() as i32 } else { 1 };
        uses.extend(labels.map(|(index, label)| Use { frame, index, label, weight }));
    }
    uses.sort_by_key(|one| one.label.id);
    for uses in uses.chunk_by(|one, next| one.label.id == next.label.id) {
        let fits = |choice: &Choice| {
            uses.iter().all(|one| spaces[one.frame].fit(one.label, *choice).is_some())
        };
        let key = (set.width, uses[0].label.id);
        let kept = earlier.0.get(&key).copied().filter(fits);
        let choice = kept.unwrap_or_else(|| best_choice(uses, &spaces));
        earlier.0.insert(key, choice);
        for &Use { frame, index, label, .. } in uses {
            if let Some((placed, area)) = spaces[frame].fit(label, choice) {
                spaces[frame].taken.block(area);
                if let Some(foot) = label.wording.stem {
                    let [top, foot] =
                        [placed.spot.stem_top(), foot].map(|y| Point { x: set.pixels(label.x), y });
                    spaces[frame].taken.draw(top, foot);
                }
                places[frame][index] = Some(placed);
            }
        }
    }
    places
}

/// The places chosen for labels in earlier frames, at each width. Reusing them keeps labels from
/// jumping.
#[derive(Default, Debug)]
pub struct LabelPlaces(Table<(i32, LabelId), Choice>);

/// One appearance of a label in a series.
struct Use<'w> {
    frame: usize,
    index: usize,
    label: &'w Label,
    weight: i32,
}

/// The indices of a spot, and of the longest wording to try there.
#[derive(Clone, Copy, Default, Debug)]
struct Choice {
    spot: usize,
    text: usize,
}

/// The choice that costs least over all frames in which a label appears.
fn best_choice(uses: &[Use], spaces: &[Space]) -> Choice {
    let most = |count: fn(&Label) -> usize| uses.iter().map(|one| count(one.label)).max();
    let spots = most(|label| label.spots.len()).unwrap_or(0);
    let texts = most(|label| label.wording.texts.len()).unwrap_or(0);
    if uses[0].label.id.topic == Topic::InBar {
        return Choice::default();
    }
    let cost = |choice: Choice, one: &Use| match spaces[one.frame].fit(one.label, choice) {
        Some((placed, area)) => {
            // A wording that changes during a drag distracts more than a short one, unless it only
            // makes way for an arrow.
            let is_read = one.label.id.topic == Topic::Read;
            let changes = if is_read { 0 } else { placed.text.saturating_sub(choice.text) };
            let shortenings = placed.text + changes;
            // A badge sits on its arrow, and is as easy to read there as anywhere.
            let is_badge = one.label.id.topic == Topic::Token;
            let crossings = if is_badge { 0 } else { spaces[one.frame].taken.crossings(&area) };
            crossings + shortenings as i32 * SHORTER_TEXT + choice.spot as i32 * LATER_SPOT
        }
        None => LEFT_OUT,
    };
    let choices = (0..spots).flat_map(|spot| (0..texts).map(move |text| Choice { spot, text }));
    choices
        .min_by_key(|choice| uses.iter().map(|one| one.weight * cost(*choice, one)).sum::<i32>())
        .unwrap_or_default()
}

/// The free room of one frame at one width.
struct Space {
    set: LabelSet,
    taken: LabelSpace,
}

impl Space {
    fn of(frame: &Wanted, set: LabelSet) -> Space {
        let limits = Area { left: -CLEARANCE, top: 0, right: set.width + 2, bottom: frame.height };
        let mut taken = LabelSpace::new(limits);
        for obstacle in &frame.obstacles {
            match *obstacle {
                Obstacle::Box { left, right, top, bottom, reach } => {
                    let (left, right) = (set.pixels(left) - reach, set.pixels(right) + reach);
                    taken.block(Area { left, top, right, bottom });
                }
                Obstacle::Line { x, top, bottom, is_solid } => {
                    let [from, to] = [top, bottom].map(|y| Point { x: set.pixels(x), y });
                    taken.dot(from, to);
                    // A label across a write's arrow would seem to belong to that write.
                    if is_solid {
                        taken.draw(from, to);
                    }
                }
            }
        }
        Space { set, taken }
    }

    /// The longest wording that fits at the chosen spot, with the area that it needs.
    fn fit(&self, label: &Label, choice: Choice) -> Option<(Placed, Area)> {
        let Wording { texts, is_bold, room, .. } = &label.wording;
        let spot = *label.spots.get(choice.spot)?;
        // A stem must not cross a label in a lower row.
        let rows_bottom = label.spots.iter().map(|spot| spot.y).max()? + ROW / 2;
        let stem = Area::sized(self.set.pixels(label.x), spot.y, 1, rows_bottom - spot.y);
        if label.wording.stem.is_some() && !self.taken.is_free(&stem) {
            return None;
        }
        let first = choice.text.min(texts.len().saturating_sub(1));
        let mut fitting = texts.iter().enumerate().skip(first).filter_map(|(text, words)| {
            let padding = if label.id.topic == Topic::Token { 2 * BADGE_PADDING } else { 0 };
            let wide = text_width(words, self.set.size, *is_bold) + padding;
            let x = self.set.pixels(label.x) + spot.dx;
            let left = match spot.anchor {
                Anchor::Start => x,
                Anchor::Middle => x - wide / 2,
                Anchor::End => x - wide,
            };
            let area = Area::sized(left - 2, spot.y - ROW / 2, wide + 4, ROW);
            let has_room = room.is_none_or(|room| {
                (wide + PADDING <= self.set.pixels(room)) != (label.id.topic == Topic::Overflow)
            });
            // A bar is an obstacle, except to its own label.
            let is_free = label.id.topic == Topic::InBar || self.taken.is_free(&area);
            let is_clear = !label.id.is_minor() || self.taken.crossings(&area) == 0;
            (has_room && is_free && is_clear).then_some((Placed { spot, text }, area))
        });
        // For a read, prefer the text that crosses the fewest lines. The storage's lane shows the
        // value anyway.
        if label.id.topic == Topic::Read {
            return fitting.min_by_key(|(_, area)| self.taken.crossings(area));
        }
        fitting.next()
    }
}
