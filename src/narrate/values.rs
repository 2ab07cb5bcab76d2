//! Formats a run's data with its lesson's labels and formats, falling back on raw names and
//! numbers.

use lockscope_core::judge::{CellId, Finding, OwnEvent};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};

use super::format::amount;

/// The lesson's label for a cell, or else the cell's name.
pub fn cell_label(run: &Run, cell: CellId) -> &str {
    let name = run.names().cell(cell);
    run.presentation().and_then(|terms| terms.label(name)).unwrap_or(name)
}

/// Whether the lesson gives a cell a label that differs from its name.
pub fn has_label(run: &Run, cell: CellId) -> bool {
    cell_label(run, cell) != run.names().cell(cell)
}

/// A cell's value in the lesson's format. `None` if the lesson has no format for it.
pub fn cell_value(run: &Run, cell: CellId, value: i64, now: Micros) -> Option<String> {
    run.presentation()?.value(run, run.names().cell(cell), value, now)
}

/// A cell's value in the lesson's format, or else as a number.
pub fn shown_value(run: &Run, cell: CellId, value: i64, now: Micros) -> String {
    cell_value(run, cell, value, now).unwrap_or_else(|| value.to_string())
}

/// A cell's value as the pictures and their captions show it: in the lesson's format, or else with
/// the scenario's currency. If there are several cells, one may count something other than money.
pub fn pictured_value(run: &Run, cell: CellId, value: i64, now: Micros) -> String {
    let is_money = run.names().cells.len() == 1 && run.compiled.scenario.currency.is_some();
    let plain = || if is_money { amount(run, value) } else { value.to_string() };
    cell_value(run, cell, value, now).unwrap_or_else(plain)
}

/// The value in a system-specific event, in the lesson's format or else as a number.
pub fn reported_value(run: &Run, event: &OwnEvent, now: Micros) -> Option<String> {
    let shown = run.presentation().and_then(|terms| terms.reported_value(run, event, now));
    shown.or(event.value.map(|value| value.to_string()))
}

/// The lesson's label for a column, or else the column's name.
pub fn column_label<'r>(run: &'r Run, table: &str, column: &'r str) -> &'r str {
    run.presentation().and_then(|terms| terms.label(&format!("{table}.{column}"))).unwrap_or(column)
}

/// A column's value in the lesson's format, or else as a number.
pub fn column_value(run: &Run, (table, column): (&str, &str), value: i64, now: Micros) -> String {
    let name = format!("{table}.{column}");
    let shown = run.presentation().and_then(|terms| terms.value(run, &name, value, now));
    shown.unwrap_or_else(|| value.to_string())
}

/// A column with its value: `sold = 1`, or `sold: yes` if the lesson formats the value.
pub fn column_assignment(run: &Run, column: (&str, &str), value: i64, now: Micros) -> String {
    let (label, shown) =
        (column_label(run, column.0, column.1), column_value(run, column, value, now));
    let sign = if shown == value.to_string() { " =" } else { ":" };
    format!("{label}{sign} {shown}")
}

/// A rule that a lesson has named.
#[derive(Clone, Copy, Debug)]
pub struct NamedRule<'r> {
    /// Its name: `Each seat is paid for once`.
    pub name: &'r str,
    /// Whether the rule is the scenario's `final` condition, which only has to hold at the end.
    pub is_final: bool,
    /// The event at which the judge finds it broken.
    pub broken_at: Option<EventId>,
}

/// The run's invariant, or else its final condition, if the lesson has named it.
pub fn named_rule(run: &Run) -> Option<NamedRule<'_>> {
    let (terms, scenario) = (run.presentation()?, &run.compiled.scenario);
    let named = |condition: &Option<String>| terms.rule(condition.as_ref()?);
    let invariant = named(&scenario.invariant);
    let (name, is_final) =
        (invariant.or_else(|| named(&scenario.final_condition))?, invariant.is_none());
    let breach = run.judgement.findings.iter().find(|finding| match finding {
        Finding::InvariantBroken { .. } => !is_final,
        finding => is_final && matches!(finding, Finding::FinalBroken { .. }),
    });
    Some(NamedRule { name, is_final, broken_at: breach.map(Finding::event) })
}
