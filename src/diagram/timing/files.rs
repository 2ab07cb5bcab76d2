//! The timing diagram as an SVG file with its own styles.

use lockscope_core::run::{NodeKind, Run};
use lockscope_narrate as narrate;

use super::coordinates::{Lane, TimeAxis};
use super::facts::Facts;
use super::labels::LabelSet;
use super::lanes::{Lanes, ROW};
use super::series::{Options, Room, draw};
use crate::paint::html::text_tag;
use crate::paint::primitives::Element;
use crate::paint::svg::still_svg;

/// The width of a card's picture, in pixels.
pub const CARD_WIDTH: i32 = 320;
/// The height of a card's picture, in pixels.
pub const CARD_HEIGHT: i32 = 120;

const WIDTH: i32 = 800;
const MARGIN: i32 = 12;
/// A card shows only the beginning of a run with more grants than this.
const MOST_GRANTS_ON_A_CARD: usize = 16;

/// The diagram of a whole run, with its verdict below it.
pub fn svg(run: &Run) -> String {
    still_svg(&whole_run(run))
}

/// That diagram as an element, for a page that has the styles.
pub fn whole_run(run: &Run) -> Element {
    let facts = Facts::of(run);
    let (gutter, mut axis) = (84, TimeAxis::beyond(facts.last_change()));
    // A file has no timeline that would show how long a client waits in vain.
    if facts.ends_in_a_wait() {
        axis.end = axis.end.max(run.end);
    }
    let set = LabelSet { class: "", width: WIDTH - gutter - 2 * MARGIN, size: 13 };
    let options =
        Options { axis, gutter, label_sets: &[set], shows_tokens: false, room: Room::Ample };
    let (plot, height) = plot(run, &options, MARGIN);
    let headline = narrate::headline(run);
    let hidden = run.names().of_kind(NodeKind::Client).count()
        - Lanes::of(run, &facts, axis, false).clients.len();
    let footer = match hidden {
        0 => headline.word.clone(),
        1 => format!("{} One more client has no lane.", headline.word),
        _ => format!("{} {hidden} more clients have no lane.", headline.word),
    };
    let height = height + ROW + 3 * MARGIN;
    let footer = text_tag("text", "f-ink strong", footer).with("font-size", 14);
    let parts = [
        text_tag("title", "", "Timing diagram"),
        text_tag("desc", "", format!("{} {}", headline.word, headline.rest).trim_end()),
        Element::new("rect").with("class", "f-ground").with("width", WIDTH).with("height", height),
        plot,
        footer.with("x", MARGIN + gutter).with("y", height - MARGIN - 4),
    ];
    frame(WIDTH, height).with("role", "img").holding(parts)
}

/// The small diagram on a lesson's card.
pub fn card_svg(run: &Run) -> String {
    let facts = Facts::of(run);
    let mut grants = facts.holds.iter().filter(|hold| matches!(hold.lane, Lane::Lock(_)));
    let crowded = grants.nth(MOST_GRANTS_ON_A_CARD).map(|hold| hold.span.from);
    let (gutter, axis) = (54, TimeAxis::beyond(crowded.unwrap_or(facts.last_change())));
    let set = LabelSet { class: "", width: CARD_WIDTH - gutter - 2, size: 13 };
    let room = Room::Card(CARD_HEIGHT);
    let options = Options { axis, gutter, label_sets: &[set], shows_tokens: false, room };
    still_svg(&frame(CARD_WIDTH, CARD_HEIGHT).holding([plot(run, &options, 0).0]))
}

/// The diagram at the width of the options' first label set, and its height.
fn plot(run: &Run, options: &Options, margin: i32) -> (Element, i32) {
    let diagram = draw(&[run], 0, options).remove(0);
    let plot = Element::new("svg").with("overflow", "visible");
    let plot = plot.with("x", margin + options.gutter).with("y", margin);
    let plot = plot.with("width", options.label_sets[0].width).with("height", diagram.height);
    (plot.holding(diagram.elements), diagram.height)
}

fn frame(width: i32, height: i32) -> Element {
    let svg = Element::new("svg").with("width", width).with("height", height);
    svg.with("viewBox", format!("0 0 {width} {height}"))
}
