//! Draws the timing diagrams of a series of runs, such as one for each length of a pause.

use std::rc::Rc;

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, ProcId, Table};
use lockscope_narrate as narrate;
use lockscope_sweep::round_step;

use super::coordinates::{Lane, TimeAxis};
use super::drawing::{Drawing, Layer, disc, line, pinned};
use super::facts::Facts;
use super::labels::{
    BADGE_PADDING, Label, LabelPlaces, LabelSet, Placed, Spot, Topic, Wanted, Wording, place,
    text_width,
};
use super::lanes::{Lanes, ROW, Strip};
use crate::paint::html::{tag, text_tag};
use crate::paint::primitives::Element;
use crate::picture::Anchor;
use crate::text_width::fit;

/// The length of the axis when a long run is shown one page at a time.
const PAGE: Micros = Micros::from_secs(20);
const MOST_HOLDS_ON_A_PAGE: usize = 4;
const MOST_TICKS: u64 = 6;
const NAME_SIZE: i32 = 13;

/// How to draw a series.
#[derive(Clone, Copy, Debug)]
pub struct Options<'o> {
    /// The time axis of every diagram.
    pub axis: TimeAxis,
    /// The room for the lanes' names, in pixels. They are drawn to the left of the axis's origin.
    pub gutter: i32,
    /// The widths for which labels are placed.
    pub label_sets: &'o [LabelSet],
    /// Shows the tokens in the lock's lane even if the storage ignores them.
    pub shows_tokens: bool,
    /// How high the diagram may be.
    pub room: Room,
}

/// How high a diagram may be.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Room {
    /// As high as all labels need.
    Ample,
    /// With one row of labels between two lanes, for a stage with little height.
    Tight,
    /// As small as a card of this height, without an axis and with few labels.
    Card(i32),
}

/// A finished timing diagram.
#[derive(Clone, Debug)]
pub struct Diagram {
    /// The height, in pixels.
    pub height: i32,
    /// The children of an `svg` element that is as wide as the time axis and allows overflow.
    pub elements: Vec<Element>,
}

/// Draws one diagram for each run. A label has the same offset in all of them.
/// The places are chosen to suit the run with the index `main` best.
pub fn draw(runs: &[&Run], main: usize, options: &Options) -> Vec<Diagram> {
    let frames = runs.iter().map(|run| without_labels(run, &Facts::of(run), None, options));
    with_labels(frames.collect(), main, options, &mut LabelPlaces::default())
}

/// A run that the stage draws again and again while time passes.
#[derive(Debug)]
pub struct LiveRun {
    run: Rc<Run>,
    facts: Facts,
}

impl LiveRun {
    /// Collects what the diagram shows of a run.
    pub fn of(run: Rc<Run>) -> LiveRun {
        LiveRun { facts: Facts::of(&run), run }
    }

    /// Draws the run up to `now`, or all of it for `None`. Future frames are unknown, so a label
    /// keeps its place from `earlier` for as long as it fits there.
    pub fn draw(
        &self,
        now: Option<Micros>,
        options: &Options,
        earlier: &mut LabelPlaces,
    ) -> Diagram {
        let frame = without_labels(&self.run, &self.facts, now, options);
        with_labels(vec![frame], 0, options, earlier).remove(0)
    }

    /// The axis for a run without a fault to drag. A long run is split into pages, and this returns
    /// the page that contains `now`. A run with a lesson's extra lanes and few holds is never
    /// split.
    pub fn axis_around(&self, now: Micros) -> TimeAxis {
        let last_change = self.facts.last_change();
        let is_told =
            !self.facts.story.lanes.is_empty() && self.facts.holds.len() <= MOST_HOLDS_ON_A_PAGE;
        if last_change.0 <= 2 * PAGE.0 || is_told {
            return TimeAxis::beyond(last_change);
        }
        let start = Micros(now.min(last_change).0 / PAGE.0 * PAGE.0);
        TimeAxis { start, end: start.plus(PAGE) }
    }
}

/// Places the requested labels of all frames together, and adds them to each frame's diagram.
fn with_labels(
    frames: Vec<(Diagram, Wanted)>,
    main: usize,
    options: &Options,
    earlier: &mut LabelPlaces,
) -> Vec<Diagram> {
    let (mut diagrams, wanted): (Vec<_>, Vec<_>) = frames.into_iter().unzip();
    let frames = Vec::from_iter(&wanted);
    let places =
        Vec::from_iter(options.label_sets.iter().map(|set| place(&frames, main, *set, earlier)));
    for (frame, diagram) in diagrams.iter_mut().enumerate() {
        for (index, label) in wanted[frame].labels.iter().enumerate() {
            let placed = places.iter().map(|places| places[frame][index]);
            diagram.elements.extend(label_group(label, options.label_sets.iter().zip(placed)));
        }
    }
    diagrams
}

/// Draws a diagram's shapes up to `now`, and returns it with the labels that still need placing.
/// The lanes are those of the whole run, so that the layout does not change during playback.
fn without_labels(
    run: &Run,
    facts: &Facts,
    now: Option<Micros>,
    options: &Options,
) -> (Diagram, Wanted) {
    let so_far = now.map(|now| facts.until(now));
    let (lanes, card_height) = match options.room {
        Room::Card(height) => (Lanes::of_card(run, facts, height), Some(height)),
        room => (Lanes::of(run, facts, options.axis, room == Room::Tight), None),
    };
    let height = card_height.unwrap_or(lanes.bottom + ROW + 6);
    let mut drawing = Drawing {
        run,
        facts: so_far.as_ref().unwrap_or(facts),
        lanes,
        axis: options.axis,
        width: options.label_sets.iter().map(|set| set.width).min().unwrap_or(0),
        now,
        shows_tokens: options.shows_tokens || facts.has_tokens(),
        is_card: card_height.is_some(),
        layers: Default::default(),
        wanted: Wanted { height, ..Wanted::default() },
        counts: Table::new(),
    };
    drawing.names(options.gutter);
    if !drawing.is_card {
        drawing.ticks();
    }
    drawing.locks();
    drawing.servers();
    drawing.clients();
    drawing.storage();
    if !drawing.is_card {
        drawing.story_lanes();
    }
    (Diagram { height, elements: drawing.layers.concat() }, drawing.wanted)
}

/// Renders a label once for each label set that has room for it. Adjacent sets with the same
/// placement share one element.
fn label_group<'s>(
    Label { id, x, wording, hue, .. }: &Label,
    places: impl Iterator<Item = (&'s LabelSet, Option<Placed>)>,
) -> Option<Element> {
    let places = Vec::from_iter(places.filter_map(|(set, placed)| Some((set, placed?))));
    let alike = places.chunk_by(|one, next| (one.0.size, one.1) == (next.0.size, next.1));
    let texts = alike.map(|same| {
        let (set, Placed { spot, text }) = same[0];
        let sets = Vec::from_iter(same.iter().map(|(set, _)| set.class)).join(" ");
        let (text, weight) = (&wording.texts[text], if wording.is_bold { " strong" } else { "" });
        let class = format!("{}{weight}", wording.class);
        let behind = match wording.stem {
            Some(foot) => {
                let stem = Element::new("line").with("class", "s-ink").with("stroke-width", 2);
                stem.with("y1", spot.stem_top()).with("y2", foot)
            }
            None if id.topic == Topic::Token => badge(text, spot, set.size),
            None => return words(text, spot, set.size, &format!("{class} {sets}")),
        };
        tag("g", &sets, [behind, words(text, spot, set.size, &class)])
    });
    let group = pinned(*x).holding(texts);
    let group = hue.iter().fold(group, |group, hue| group.with("class", hue));
    (!places.is_empty()).then_some(group)
}

/// The rounded box behind a token, as on a client's card in the cluster.
fn badge(text: &str, spot: Spot, size: i32) -> Element {
    let width = text_width(text, size, true) + 2 * BADGE_PADDING;
    let rect = Element::new("rect").with("class", "f-hold s-ground").with("rx", ROW / 2);
    rect.with("x", -width / 2).with("y", spot.y - ROW / 2).with("width", width).with("height", ROW)
}

/// An SVG `text` element, vertically centred on a spot.
fn words(text: &str, spot: Spot, size: i32, class: &str) -> Element {
    let baseline = spot.y + size * 3 / 8 + 1;
    let element = text_tag("text", class, narrate::isolated(text)).with("font-size", size);
    let element = element.with("x", spot.dx).with("y", baseline);
    match spot.anchor {
        Anchor::Start => element,
        Anchor::Middle => element.with("text-anchor", "middle"),
        Anchor::End => element.with("text-anchor", "end"),
    }
}

impl Drawing<'_> {
    /// Writes the name of each lane to the left of the axis.
    fn names(&mut self, gutter: i32) {
        let names = Vec::from_iter(self.lanes.all().map(|strip| self.lane_name(strip, gutter)));
        self.add(Layer::Rails, tag("g", "", names));
    }

    fn lane_name(&self, strip: Strip, gutter: i32) -> Element {
        let (names, y) = (self.run.names(), strip.middle());
        let name = match strip.lane {
            Lane::Lock(_) if self.lanes.locks.len() == 1 && self.elects_a_leader() => {
                "Leader".into()
            }
            Lane::Lock(_) if self.lanes.locks.len() == 1 => "Lock".into(),
            Lane::Story(index) => self.facts.story.lanes[index].name.clone(),
            Lane::HighestToken => "Highest".into(),
            Lane::Lock(lock) => names.lock(lock).into(),
            Lane::Node(node) => self.name(node),
            Lane::Cell(cell) => match names.homes.get(usize::from(cell.0)) {
                Some(home) if names.cells.len() == 1 => names.node(*home).label.clone(),
                _ => narrate::cell_label(self.run, cell).into(),
            },
        };
        match strip.lane {
            Lane::Node(node) if names.node(node).kind == NodeKind::Client && name.len() <= 2 => {
                let radius = if self.is_card { 9 } else { 11 };
                let x = radius - gutter;
                let letter =
                    words(&name, Spot { dx: x, ..Spot::centred(y) }, NAME_SIZE, "f-ground strong");
                tag(
                    "g",
                    self.hue(node),
                    [disc("f-hold", radius).with("cx", x).with("cy", y), letter],
                )
            }
            _ => {
                let spot = Spot { anchor: Anchor::Start, dx: -gutter, y };
                words(&fit(&name, gutter - 4, NAME_SIZE, false), spot, NAME_SIZE, "f-muted")
            }
        }
    }

    /// Draws the time axis below the lanes.
    fn ticks(&mut self) {
        let (TimeAxis { start, end }, y) = (self.axis, self.lanes.bottom);
        let step = round_step(self.axis.length().0, MOST_TICKS);
        for at in (start.0.div_ceil(step)..end.0.div_ceil(step)).map(|index| Micros(index * step)) {
            let x = self.axis.position(at);
            self.add(Layer::Rails, line([x; 2], [y, y + 5], "s-muted"));
            let wording = Wording::plain("f-muted", [narrate::span(at)]);
            self.label((Topic::Tick, ProcId(0)), x, wording, &Spot::around(y + 5 + ROW / 2, -7));
        }
    }
}
