//! The rows of the evidence, and their form as text.

use lockscope_core::sim::{EventId, Micros, ProgramLine};

use crate::format::{fits_two_decimals, moment_with, tally};
use crate::text_table::{Align, table};

/// What led up to a result, oldest first. A run in which nothing went wrong has no rows.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Evidence {
    /// At most 16.
    pub rows: Vec<EvidenceRow>,
    /// How many more rows there would be without that limit.
    pub left_out: usize,
}

/// A line that a client executed, a fault, or an event at a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EvidenceRow {
    /// The last event up to this row's moment.
    pub event: EventId,
    /// For a call that returns promptly, when its request arrived. For another, when it returned.
    pub at: Micros,
    /// The node's short name, and the task unless that is the main one.
    pub who: String,
    /// The line, if the row is about one.
    pub line: Option<ProgramLine>,
    /// The request as it was sent, or else the line as it was written.
    pub code: String,
    /// What came of the line, or what happened.
    pub what: String,
    /// Whether the row is a fault.
    pub is_fault: bool,
}

impl EvidenceRow {
    /// `line 8`, or nothing.
    pub fn place(&self) -> String {
        self.line.map(|line| format!("line {}", line.index + 1)).unwrap_or_default()
    }
}

impl Evidence {
    /// A row's time, with as many decimals as the rows need.
    pub fn time(&self, row: &EvidenceRow) -> String {
        let is_exact = self.rows.iter().all(|row| fits_two_decimals(row.at));
        moment_with(row.at, if is_exact { 2 } else { 3 })
    }

    /// Says so if rows are left out.
    pub fn note(&self) -> Option<String> {
        (self.left_out > 0).then(|| format!("Left out: {}.", tally(self.left_out as u32, "row")))
    }

    /// The rows as an indented table.
    pub fn text(&self) -> String {
        let cells = |row: &EvidenceRow| {
            let said = match (&*row.code, &*row.what) {
                ("", text) | (text, "") => text.into(),
                (code, what) => format!("{code} → {what}"),
            };
            vec![self.time(row), row.who.clone(), row.place(), said]
        };
        let aligns = [Align::Right, Align::Left, Align::Left, Align::Left];
        let note = self.note().map(|note| format!("  {note}\n")).unwrap_or_default();
        table(&Vec::from_iter(self.rows.iter().map(cells)), &aligns, "  ") + &note
    }
}
