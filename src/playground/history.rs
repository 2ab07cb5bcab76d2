//! The sequence diagram that answers "Why?".

use lockscope_core::sim::Micros;
use lockscope_diagram::{Element, Primitive, StoryLayout, defs, header, layout_story, uncovered};
use lockscope_documents::prose::tag;

use crate::round::{Round, simulate};

const NAME: &str = "Sequence diagram of this run";

/// The round up to this time, for a box of this width and height in pixels.
pub fn history(round: &Round, at: Micros, [width, height]: [i32; 2]) -> Option<Element> {
    // A run that ends here is quick to lay out, and its rows fill the box.
    let mut scenario = (*round.run().compiled.scenario).clone();
    scenario.until = at.plus(Micros(1)).to_string();
    let run = simulate(&scenario, &round.edits)?;
    let tokens = round.is_checking(at);
    let picture = layout_story(&run, &StoryLayout { width, height, tokens, told: Vec::new() });
    // A second copy of the lanes' names stays in sight while the diagram scrolls.
    let names = tag("svg", "play-lanes", [defs()])
        .holding(header(&picture, Some(at)).iter().map(Primitive::element))
        .with("viewBox", format!("0 0 {} {}", picture.width, picture.header_height))
        .with("aria-hidden", "true");
    let sheet = tag("div", "", [names, uncovered(&run, &picture, Some(at), &(0..0))]);
    let scroller = tag("div", "play-history", [sheet]).with("tabindex", "0");
    Some(scroller.with("role", "group").with("aria-label", NAME))
}
