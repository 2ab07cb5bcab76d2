//! A verdict's evidence: the lines that the clients executed, with the faults and the servers'
//! events between them. Every row reports the record or the interpreter's log, and infers nothing.
//!
//! `steps.rs` collects what happened, `selection.rs` folds and shortens that, and `words.rs` turns
//! each step that remains into a row.

mod request;
mod selection;
mod steps;
mod words;

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId, ProgramLine, Set};
pub use request::{program_line, request_behind};

use crate::cause::Cause;
use crate::format::{fits_two_decimals, moment_with, tally};
use crate::narrator::Narrator;
use crate::result::Ending;
use crate::terminal_log::{Align, table};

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

/// The part of a run that the evidence covers.
struct Focus {
    clients: Set<ProcId>,
    /// The events that the verdict's sentences speak of.
    keys: Set<EventId>,
    /// The edits of the faults that matter.
    faults: Set<usize>,
    until: EventId,
}

impl Narrator<'_> {
    pub(crate) fn evidence(&self, cause: &Cause) -> Evidence {
        let ending = self.ending();
        let is_safe = ending == Ending::Safe;
        if is_safe && self.judged.verdict.stalled == 0 && self.unused().is_none() {
            return Evidence::default();
        }
        let is_stall = is_safe || ending.explains_stall();
        let blocked = if is_stall { self.blocked_clients(ending) } else { Vec::new() };
        self.evidence_for(cause, &blocked, false)
    }

    /// The evidence for a cause, and for the waits of the `blocked` clients.
    pub(crate) fn evidence_for(
        &self,
        cause: &Cause,
        blocked: &[ProcId],
        needs_all_faults: bool,
    ) -> Evidence {
        let Some(until) = cause.until else { return Evidence::default() };
        let (waiting, mut keys) = self.involved_in_waits(blocked);
        let finding = self.deciding_finding(self.ending()).map(|finding| finding.event());
        // A finding about the whole run has the last event, whatever that is.
        keys.extend(finding.filter(|id| !cause.parts.is_empty() && *id <= until));
        keys.extend(&cause.parts);
        keys.extend(cause.losses.iter().flat_map(|loss| [loss.grant.0, loss.event]));
        let all = Set::from_iter(self.run.names().of_kind(NodeKind::Client));
        let nodes =
            keys.iter().flat_map(|id| self.nodes_in(*id)).filter(|node| self.has_program(*node));
        let clients = Set::from_iter(nodes.chain(waiting).chain(blocked.first().copied()));
        let faults = match needs_all_faults {
            true => Set::from_iter(0..self.run.edit_events.len()),
            false => cause.faults.strikes.iter().map(|strike| strike.edit).collect(),
        };
        // What one client does alone rarely shows a cause.
        let clients = if clients.len() < 2 { all } else { clients };
        let focus = Focus { clients, keys: keys.into_iter().collect(), faults, until };
        let (steps, left_out) = self.select(self.steps(&focus), &focus);
        Evidence {
            rows: steps.iter().map(|step| self.row_of_step(step, until)).collect(),
            left_out,
        }
    }
}
