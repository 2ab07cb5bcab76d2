//! A sweep in a document: its charts without a pin. Also the table of values that the page shows.

use lockscope_diagram::{Element, chart};
use lockscope_lesson::{Lesson, Sweep};
use lockscope_narrate::sweep::{axis_value, distribution, mean, method};
use lockscope_sweep::{Distribution, Results};

use super::markup::{headed_table, row_heading};
use super::prose::{tag, text_tag};

/// A document has this part of a sweep's runs, because a browser waits for them before it prints.
const PART_OF_RUNS: u32 = 10;
const HEIGHT: i32 = 170;

/// The charts, with the first distribution.
pub fn charts(lesson: &Lesson, sweep: &Sweep, width: i32) -> Option<Element> {
    let mut results = lesson.plan(sweep, 0).ok()?;
    results.plan.runs = sweep.runs.div_ceil(PART_OF_RUNS);
    results.points =
        (0..results.points.len()).map(|point| results.plan.measure(point).ok()).collect();
    let charts =
        results.figures().into_iter().map(|figure| chart(&results, figure, None, width, HEIGHT));
    let drawn = sweep.draws.first().and_then(|text| Distribution::parse(text).ok());
    let drawn = drawn.map(|draw| format!("{}: {}. ", sweep.draw_label, distribution(draw)));
    Some(tag("div", "", charts).holding([text_tag(
        "p",
        "quiet",
        drawn.unwrap_or_default() + &method(&results, true),
    )]))
}

/// The means of all lines and figures at the value with this index.
pub fn sweep_table(results: &Results, value: usize) -> Element {
    let figures = results.figures();
    let corner = format!("{}: {}", results.label, axis_value(results, results.axis.values[value]));
    let titles = figures.iter().map(|figure| figure.title.split(':').next().unwrap_or_default());
    let columns = Vec::from_iter([corner.as_str()].into_iter().chain(titles));
    let rows = results.plan.lines.iter().enumerate().map(|(index, line)| {
        let cells = figures.iter().map(|figure| match results.exceeds(value, index, figure) {
            true => text_tag("td", "over-limit", mean(results, value, index, figure))
                .holding([text_tag("span", "aloud", ", over the limit")]),
            false => text_tag("td", "", mean(results, value, index, figure)),
        });
        tag("tr", "", [row_heading(&line.title)]).holding(cells)
    });
    headed_table("", &columns, rows)
}
