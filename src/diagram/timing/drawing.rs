//! The shapes and labels of one timing diagram, while it is being drawn.
//!
//! Horizontal positions are percentages, so the diagram stretches to any width while its text and
//! symbols keep their size.

use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId, Table};
use lockscope_narrate as narrate;

use super::coordinates::{Permille, Span, TimeAxis};
use super::facts::Facts;
use super::labels::{Label, LabelId, Obstacle, Spot, Topic, Wanted, Wording};
use super::lanes::{Lanes, ROW, Strip};
use super::story_facts::Look;
use crate::hue::client_hue;
use crate::paint::primitives::{Dash, Element};

/// The limit on labels per topic and node. Labels inside bars are exempt.
const MOST_LABELS: usize = 24;
/// A growing bar has its label beside it until it is this many pixels long.
const ROOM_FOR_A_LABEL: i32 = 60;

/// The layers of a diagram, from the back.
#[derive(Clone, Copy)]
pub(super) enum Layer {
    Rails,
    Guides,
    Blocks,
    Bars,
    Arrows,
    Symbols,
}

/// A box whose left and right are positions on the time axis, and whose top and bottom are pixels.
#[derive(Clone, Copy)]
pub(super) struct Extent {
    pub left: Permille,
    pub right: Permille,
    pub top: i32,
    pub bottom: i32,
}

impl Extent {
    pub fn centre(self) -> Permille {
        (self.left + self.right) / 2
    }

    /// The box as an SVG `rect`. It has a minimum width, so a very short period stays visible.
    pub fn rect(self, class: &str) -> Element {
        let rect = Element::new("rect").with("class", class).with("x", percent(self.left));
        rect.with("y", self.top)
            .with("width", percent((self.right - self.left).max(2)))
            .with("height", self.bottom - self.top)
            .with("rx", 3)
    }
}

/// A diagram under construction. `locks.rs`, `clients.rs`, `storage.rs` and `story_lanes.rs` add
/// their parts to it.
pub(super) struct Drawing<'r> {
    pub run: &'r Run,
    pub facts: &'r Facts,
    pub lanes: Lanes,
    pub axis: TimeAxis,
    /// The shortest length of the axis, in pixels.
    pub width: i32,
    /// The time up to which the run is drawn. `None` draws all of it.
    pub now: Option<Micros>,
    /// Whether the lock's lane shows tokens.
    pub shows_tokens: bool,
    /// Whether this is the small diagram of a lesson's card, which has labels only in and above its
    /// bars.
    pub is_card: bool,
    pub layers: [Vec<Element>; 6],
    pub wanted: Wanted,
    /// How many labels each node has on each topic.
    pub counts: Table<(Topic, ProcId), usize>,
}

impl Drawing<'_> {
    pub fn name(&self, node: ProcId) -> String {
        narrate::short_name(self.run, node)
    }

    pub fn hue(&self, client: ProcId) -> &'static str {
        client_hue(self.run, client)
    }

    /// The position of a time, if the axis reaches that far.
    pub fn x(&self, at: Micros) -> Option<Permille> {
        (self.axis.start..=self.axis.end).contains(&at).then(|| self.axis.position(at))
    }

    /// The box of a period on a lane, if the axis reaches that far.
    pub fn extent(&self, span: Span, strip: Strip) -> Option<Extent> {
        let from =
            if span.to > self.axis.start { span.from.max(self.axis.start) } else { span.from };
        let (left, right) = (self.x(from)?, self.axis.position(span.to));
        Some(Extent { left, right, top: strip.top, bottom: strip.bottom })
    }

    /// Like [`Drawing::extent`], but a period that is still open at the end of the run extends to
    /// the right edge.
    pub fn lasting_extent(&self, span: Span, strip: Strip) -> Option<Extent> {
        let to = if span.to < self.facts.end { span.to } else { self.axis.end };
        self.extent(Span { to, ..span }, strip)
    }

    pub fn add(&mut self, layer: Layer, element: Element) {
        self.layers[layer as usize].push(element);
    }

    /// Adds a shape in a client's colour.
    pub fn add_in_hue(&mut self, layer: Layer, client: ProcId, element: Element) {
        self.add(layer, Element::new("g").with("class", self.hue(client)).holding([element]));
    }

    /// Keeps labels out of a box.
    pub fn reserve(&mut self, Extent { left, right, top, bottom }: Extent) {
        self.wanted.obstacles.push(Obstacle::Box { left, right, top, bottom, reach: 0 });
    }

    /// Adds shapes that keep their size, around a point, and keeps labels away from them.
    pub fn symbol(&mut self, x: Permille, y: i32, radius: i32, shapes: Vec<Element>) {
        self.add(Layer::Symbols, pinned(x).with("y", y).holding(shapes));
        let (top, bottom) = (y - radius, y + radius);
        self.wanted.obstacles.push(Obstacle::Box { left: x, right: x, top, bottom, reach: radius });
    }

    /// Returns a vertical line for the caller to add. Unless it is dotted, it is also registered as
    /// an obstacle that labels try not to cross.
    pub fn upright(
        &mut self,
        x: Permille,
        [top, bottom]: [i32; 2],
        class: &str,
        dash: Dash,
    ) -> Element {
        if dash != Dash::Dotted {
            let is_solid = dash == Dash::Solid;
            self.wanted.obstacles.push(Obstacle::Line { x, top, bottom, is_solid });
        }
        let line = line([x, x], [top, bottom], class);
        match dash {
            Dash::Solid => line.with("stroke-width", 2),
            Dash::Dashed => line.with("stroke-width", 1.25).with("stroke-dasharray", "3 3"),
            Dash::Dotted => line.with("stroke-dasharray", "2 3"),
        }
    }

    /// Requests a label, which is placed later if there is room. `wording` has its alternative
    /// texts, and `spots` its possible places, best first.
    pub fn label(&mut self, about: (Topic, ProcId), x: Permille, wording: Wording, spots: &[Spot]) {
        let (topic, node) = about;
        let count = self.counts.entry(about).or_default();
        let number = std::mem::replace(count, *count + 1);
        let is_on_a_card = matches!(topic, Topic::InBar | Topic::EndOfLock | Topic::Fault);
        if self.is_card && !is_on_a_card || number >= MOST_LABELS && topic != Topic::InBar {
            return;
        }
        let id = LabelId { topic, number, node };
        let hue = wording.client.map(|client| self.hue(client));
        self.wanted.labels.push(Label { id, x, wording, spots: spots.into(), hue });
    }

    /// Whether a bar is still growing, and is too short for a label.
    pub fn has_just_begun(&self, span: Span, bar: Extent) -> bool {
        // A state that was replaced a moment ago also ends at the cursor's position.
        let is_growing =
            self.now.is_some_and(|now| now <= span.to && self.axis.position(now) == bar.right);
        is_growing && (bar.right - bar.left) * self.width < ROOM_FOR_A_LABEL * 1000
    }

    /// Requests the label of a bar that shows a lane's state. It goes inside the bar, or to its
    /// right while the bar is still growing and too short.
    pub fn label_state(&mut self, span: Span, bar: Extent, look: Look, texts: Vec<String>) {
        let owner = if let Look::Owned(client) = look { client } else { ProcId(0) };
        if self.has_just_begun(span, bar) {
            let wording = match look {
                Look::Plain => Wording::bold("f-ink", texts),
                Look::Owned(client) => Wording::bold("f-hold", texts).in_hue(client),
                Look::Wrong => Wording::bold("f-danger", texts),
            };
            let right = Spot::right((bar.top + bar.bottom) / 2, 0);
            return self.label((Topic::Newest, owner), bar.right, wording, &[right]);
        }
        if look == Look::Wrong {
            // A red bar must say what is wrong, even if it is too short for that.
            let wording = Wording::bold("f-danger halo s-ground", texts.last()).within(bar);
            let dx = (bar.right - bar.left) * self.width / 2000;
            let spots = [bar.bottom + 5 + ROW / 2, bar.top - ROW].map(|y| {
                let [right, left] = Spot::beside(y, 0);
                [Spot::centred(y), Spot { dx, ..left }, Spot { dx: -dx, ..right }]
            });
            self.label((Topic::Overflow, owner), bar.centre(), wording, spots.as_flattened());
        }
        let class = if look == Look::Plain { "f-ink" } else { "f-ground" };
        self.label_inside(owner, bar, Wording::bold(class, texts));
    }

    /// Requests a label in the middle of a box.
    pub fn label_inside(&mut self, node: ProcId, extent: Extent, wording: Wording) {
        let spot = Spot::centred((extent.top + extent.bottom) / 2);
        self.label((Topic::InBar, node), extent.centre(), wording.within(extent), &[spot]);
    }
}

impl Wording {
    pub fn plain(
        class: &'static str,
        texts: impl IntoIterator<Item = impl Into<String>>,
    ) -> Wording {
        let texts = texts.into_iter().map(Into::into).collect();
        Wording { texts, class, client: None, is_bold: false, room: None, stem: None }
    }

    pub fn bold(
        class: &'static str,
        texts: impl IntoIterator<Item = impl Into<String>>,
    ) -> Wording {
        Wording { is_bold: true, ..Wording::plain(class, texts) }
    }

    /// Restricts the label to the texts that are narrower than this box.
    pub fn within(self, extent: Extent) -> Wording {
        Wording { room: Some(extent.right - extent.left), ..self }
    }

    /// Gives the label a line down to this height.
    pub fn on_stem(self, foot: i32) -> Wording {
        Wording { stem: Some(foot), ..self }
    }

    /// Makes the label's `hold` classes, such as `f-hold`, use this client's colour.
    pub fn in_hue(self, client: ProcId) -> Wording {
        Wording { client: Some(client), ..self }
    }
}

pub(super) fn percent(x: Permille) -> String {
    if x % 10 == 0 { format!("{}%", x / 10) } else { format!("{}.{}%", x / 10, x % 10) }
}

/// A container whose origin is a position on the axis. Its content is measured in pixels.
pub(super) fn pinned(x: Permille) -> Element {
    Element::new("svg").with("overflow", "visible").with("x", percent(x))
}

pub(super) fn line([x1, x2]: [Permille; 2], [y1, y2]: [i32; 2], class: &str) -> Element {
    let line = Element::new("line").with("class", class);
    line.with("x1", percent(x1)).with("x2", percent(x2)).with("y1", y1).with("y2", y2)
}

pub(super) fn path(class: &str, data: &str) -> Element {
    Element::new("path").with("class", class).with("d", data)
}

pub(super) fn disc(class: &str, radius: i32) -> Element {
    Element::new("circle").with("class", class).with("r", radius)
}
