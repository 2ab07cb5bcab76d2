//! A chart of many clients' refused requests over time. It shows whether their retries come in
//! bursts or are spread out.

use std::fmt::Write;

use lockscope_core::sim::Micros;
use lockscope_diagram::{Element, tag};
use lockscope_narrate as narrate;

use super::html::words;
use crate::waiting_cost::Load;

/// The height of each strip, in the units of its drawing.
const HEIGHT: u32 = 100;

/// Draws two strips on one time axis: refusals per interval, and the periods in which a lock was
/// held. A bar reaches full height at one refusal per client.
pub(super) fn load(load: &Load, clients: usize) -> Element {
    let (width, full) = (load.refusals.len() as u64, clients.max(1) as u32);
    let mut bars = String::new();
    for (x, count) in load.refusals.iter().enumerate().filter(|(_, count)| **count > 0) {
        let height = (count * HEIGHT).div_ceil(full).min(HEIGHT);
        let _ = write!(bars, "M{x} {HEIGHT}v-{height}h1v{height}z");
    }
    let levels = load.holds.iter().map(|(lock, ..)| u32::from(lock.0) + 1).max().unwrap_or(1);
    let (mut holds, height) = (String::new(), HEIGHT / levels);
    // The gaps between holds are short, so this strip has ten times the resolution.
    let x = |at: Micros| at.0 * 10 * width / load.span.0;
    for (lock, from, to) in &load.holds {
        let (left, right) = (x(*from), x(*to));
        let _ = write!(holds, "M{left} {}H{right}v{height}H{left}z", u32::from(lock.0) * height);
    }
    let strip = |class, width: u64, data: String| {
        let svg = tag("svg", class, [Element::new("path").with("d", data)]);
        svg.with("viewBox", format!("0 0 {width} {HEIGHT}")).with("preserveAspectRatio", "none")
    };
    let axis = [words("", "0 s"), words("", &narrate::span(load.span))];
    let parts = [
        words("", "refused"),
        strip("load-refusals", width, bars),
        words("", "lock held"),
        strip("load-holds", 10 * width, holds),
        tag("p", "load-axis", axis),
    ];
    // Hidden from screen readers, which get the count of refusals beside the chart.
    tag("div", "load", parts).with("aria-hidden", "true")
}
