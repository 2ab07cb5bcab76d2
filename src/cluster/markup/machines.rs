//! The machines that threads and their mutex stand in.

use lockscope_diagram::{Element, tag};

use super::html::{percent, words};
use super::painter::Painter;

impl Painter<'_> {
    /// The part of each machine's outline that lies behind one row: `top`, `middle` or `bottom`.
    pub fn machines(&self, part: &str) -> Vec<Element> {
        let count = self.tiers.machines as u64;
        let outline = |index: u64| {
            let name = (part == "middle").then(|| words("", &format!("Machine {}", index + 1)));
            let element = if part == "middle" { "div" } else { "li" };
            let outline = tag(element, &format!("machine-outline is-{part}"), name);
            let [left, width] = [index, 1].map(|share| percent(1_000 * share / count));
            let outline = outline.with("style", format!("--left:{left};--width:{width}"));
            if part == "middle" { outline } else { outline.with("aria-hidden", "true") }
        };
        (0..count).map(outline).collect()
    }
}
