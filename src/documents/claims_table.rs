//! The summary table of a debate: one row per reply, with the claims that it answers and what the
//! runs show. It appears at the end of the debate's lesson.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_lesson::{DebatePoint, Lesson, PointRun};

use super::markup::headed_table;
use super::prose::plain;

const RUNS: &str = "What the runs show";

/// A row of the table.
pub struct Exchange<'l> {
    /// The claims that the reply answers. A claim is repeated only to give a reply its row.
    pub claims: Vec<&'l DebatePoint>,
    /// The reply to them.
    pub reply: &'l DebatePoint,
    /// The first run of the first claim, then the reply's first run if it is a different variant.
    pub runs: Vec<&'l PointRun>,
}

/// The rows, in the order of their first claims.
pub fn exchanges(lesson: &Lesson) -> Vec<Exchange<'_>> {
    let mut rows: Vec<Exchange<'_>> = Vec::new();
    for claim in &lesson.debate {
        let has_row = |row: &&mut Exchange<'_>| row.reply.answers.contains(&claim.id);
        if let Some(row) = rows.iter_mut().find(has_row) {
            row.claims.push(claim);
        }
        for (_, reply) in lesson.replies(&claim.id) {
            if rows.iter().any(|row| row.reply.id == reply.id) {
                continue;
            }
            let mut runs = Vec::from_iter(claim.runs.first().into_iter().chain(reply.runs.first()));
            runs.dedup_by_key(|run| run.variant.text.clone());
            rows.push(Exchange { claims: vec![claim], reply, runs });
        }
    }
    rows
}

/// Builds the table. `link` returns the element that goes at the end of a row's last cell.
pub fn claims_table(lesson: &Lesson, link: &dyn Fn(&Exchange<'_>) -> Element) -> Element {
    let (exchanges, mut rows) = (exchanges(lesson), Vec::new());
    // If both speakers reply, a column has points of both, so each point names its own.
    let is_mixed = exchanges.iter().any(|row| row.reply.by != exchanges[0].reply.by);
    let mut headings = ["Claim", "Reply", RUNS].map(String::from);
    if let Some(row) = exchanges.first().filter(|_| !is_mixed) {
        headings[0] = format!("{}’s claim", surname(row.claims[0]));
        headings[1] = format!("{}’s reply", surname(row.reply));
    }
    let point = |point: &DebatePoint| {
        let by = if is_mixed { format!("{}: ", surname(point)) } else { String::new() };
        let title = text_tag("p", "point", by + &point.title);
        tag("div", "", [title, text_tag("p", "argument", &point.claim)])
    };
    for row in exchanges {
        let mut runs = Vec::from_iter(row.runs.iter().map(|run| text_tag("p", "", &run.shows)));
        runs.push(tag("p", "", [link(&row)]));
        let cells = [row.claims.into_iter().map(point).collect(), vec![point(row.reply)], runs];
        // A phone shows the cells below each other, each with its column's heading.
        let cells = cells.into_iter().zip(&headings).map(|(content, heading)| {
            tag("td", "", [text_tag("p", "cell-heading", heading)]).holding(content)
        });
        rows.push(tag("tr", "", cells));
    }
    let table = headed_table("", &headings.each_ref().map(String::as_str), rows);
    let checkbox = Element::new("input").with("type", "checkbox");
    let switch = tag("label", "", [checkbox, plain("Show the arguments in full")]);
    tag("div", "debate-table", [switch, table])
}

/// `Sanfilippo` for `Salvatore Sanfilippo (antirez)`.
fn surname(point: &DebatePoint) -> &str {
    point.by.split(' ').rfind(|word| !word.starts_with('(')).unwrap_or_default()
}
