//! Exports the results of a sweep as CSV and as JSON, schema version 1. Both have the same rows.

use lockscope_sweep::{ONE, Results, Unit};

use crate::csv::quoted_csv_field;

/// The names of a row's cells. Times are in seconds, and shares are from 0 to 1.
const COLUMNS: [&str; 14] = [
    "value",
    "line",
    "figure",
    "unit",
    "runs",
    "mean",
    "standard_error",
    "least",
    "p5",
    "median",
    "p95",
    "most",
    "worst_seed",
    "cut_off",
];

enum Cell<'r> {
    Text(&'r str),
    Number(String),
}

/// A row for each measured point and figure. A figure that applied to no run has none.
fn rows(results: &Results) -> Vec<Vec<Cell<'_>>> {
    let (mut rows, whole) = (Vec::new(), |number: u64| Cell::Number(number.to_string()));
    for (index, value) in results.axis.values.iter().enumerate() {
        for figure in results.figures() {
            for line in results.lines_of(figure) {
                let Some(summary) = results.summary(index, line, figure) else { continue };
                let unit = match figure.unit {
                    Unit::Share => "share",
                    Unit::Seconds => "s",
                    Unit::Number => "number",
                };
                let mut row =
                    vec![if results.axis.is_time { decimal(*value) } else { whole(*value) }];
                row.extend([&results.plan.lines[line].title, figure.key, unit].map(Cell::Text));
                row.extend([whole(summary.runs), decimal(summary.mean), decimal(summary.error)]);
                row.extend(summary.quantiles.map(decimal));
                let cut_off =
                    results.points[results.point(index, line)].as_ref().map_or(0, |p| p.cut_off);
                row.extend([summary.worst_seed, cut_off].map(whole));
                rows.push(row);
            }
        }
    }
    rows
}

fn decimal(millionths: u64) -> Cell<'static> {
    let text = format!("{}.{:06}", millionths / ONE, millionths % ONE);
    Cell::Number(text.trim_end_matches('0').trim_end_matches('.').into())
}

/// The rows as CSV, under a heading.
pub fn sweep_csv(results: &Results) -> String {
    let cell = |cell: &Cell<'_>| match cell {
        Cell::Number(number) => number.clone(),
        Cell::Text(text) => {
            // A spreadsheet would run such a text as a formula.
            let guard = if text.starts_with(['=', '+', '-', '@']) { "'" } else { "" };
            quoted_csv_field(&format!("{guard}{text}"))
        }
    };
    let line = |row: &Vec<Cell<'_>>| row.iter().map(cell).collect::<Vec<_>>().join(",") + "\n";
    COLUMNS.join(",") + "\n" + &rows(results).iter().map(line).collect::<String>()
}

/// The plan and the rows as JSON.
pub fn sweep_json(results: &Results) -> String {
    // `serde_json` has no layout with one row a line, and would print 0.000001 as `1e-6`.
    let field = |(name, cell): (&str, &Cell<'_>)| match cell {
        Cell::Number(number) => format!("\"{name}\": {number}"),
        Cell::Text(text) => format!("\"{name}\": {}", serde_json::Value::from(*text)),
    };
    let object = |row: &Vec<Cell<'_>>| {
        format!(
            "\n    {{{}}}",
            COLUMNS.into_iter().zip(row).map(field).collect::<Vec<_>>().join(", ")
        )
    };
    let rows: Vec<String> = rows(results).iter().map(object).collect();
    let (plan, rows) = (plan_json(results).replace('\n', "\n  "), rows.join(","));
    format!("{{\n  \"schema\": 1,\n  \"plan\": {plan},\n  \"rows\": [{rows}\n  ]\n}}\n")
}

/// The plan, in the form that its `Deserialize` reads.
pub fn plan_json(results: &Results) -> String {
    // This cannot fail: a plan holds only text and whole numbers under string keys.
    serde_json::to_string_pretty(&results.plan).unwrap_or_default()
}
