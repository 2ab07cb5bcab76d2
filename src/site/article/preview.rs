//! The picture that a chat or a social network shows for a link to the article.

use lockscope_diagram::timing::{self, LabelSet, OutcomeKind};
use lockscope_diagram::{Element, still_svg, text_tag};

use super::control::{Cell, Track, cells};
use super::frames::{GUTTER, timing_options};
use super::simulate::Simulated;

/// The usual shape of a preview is 1200 by 630. These are the sizes before it is scaled to that.
const WIDTH: i32 = 800;
const HEIGHT: i32 = 420;
const MARGIN: i32 = 32;
const PLOT: i32 = WIDTH - GUTTER - 2 * MARGIN;
const BAND_HEIGHT: i32 = 30;

/// The preview as SVG: the article's title, the figure's default run and its outcome band.
pub fn svg(title: &str, figure: &Simulated) -> String {
    let title = text_tag("text", "f-ink strong", title).with("style", "font-size:36px");
    let ground = Element::new("rect").with("class", "f-ground");
    let mut parts = vec![
        ground.with("width", WIDTH).with("height", HEIGHT),
        title.with("x", MARGIN).with("y", 72),
    ];
    if let Some(axis) = figure.axis {
        let label_sets = &[LabelSet { class: "", width: PLOT, size: 14 }];
        let options = timing_options(axis, label_sets, false);
        let diagram = timing::draw(&[&figure.trials[0][figure.shown].run], 0, &options).remove(0);
        let band = cells(&figure.trials[0])
            .into_iter()
            .flat_map(|cell| drawn(figure, &cell, diagram.height + 8));
        let plot = Element::new("svg")
            .with("overflow", "visible")
            .with("x", MARGIN + GUTTER)
            .with("y", 112);
        parts.push(
            plot.with("width", PLOT).with("height", HEIGHT).holding(band).holding(diagram.elements),
        );
    }
    let frame = Element::new("svg").with("viewBox", format!("0 0 {WIDTH} {HEIGHT}"));
    still_svg(&frame.with("width", 1200).with("height", 630).holding(parts))
}

/// Draws one cell of the outcome band in SVG. The page uses HTML for it, which an image cannot
/// contain.
fn drawn(figure: &Simulated, cell: &Cell, top: i32) -> [Element; 2] {
    let Track { left, width } = figure.track();
    let x = |index: usize| {
        (f64::from(PLOT) * (left + width * index as f64 / figure.values.values.len() as f64)) as i32
    };
    let (from, to) = (x(cell.first), x(cell.first + cell.count));
    let role = match cell.outcome.kind {
        OutcomeKind::Safe => "muted",
        OutcomeKind::Lucky | OutcomeKind::Stuck => "stale",
        OutcomeKind::Caught | OutcomeKind::Rejected => "fenced",
        OutcomeKind::Harm => "danger",
    };
    let rect = Element::new("rect").with("class", format!("f-{role}")).with("fill-opacity", 0.16);
    let rect = rect.with("x", from + 1).with("y", top).with("rx", 4);
    let label = text_tag("text", &format!("f-{role} strong"), &cell.outcome.label);
    let label = label.with("font-size", 14).with("text-anchor", "middle");
    [
        rect.with("width", to - from - 2).with("height", BAND_HEIGHT),
        label.with("x", (from + to) / 2).with("y", top + 20),
    ]
}
