//! What the judge remembers about a database.

use std::rc::Rc;

use super::data::{Data, matches};
use super::ids::{CellId, RowId, Section};
use super::report::{RowChange, RowQuery, RowWrite};
use super::row_reads::RowReads;
use super::split_updates::SplitUpdates;
use super::transactions::Transactions;
use super::work::Work;
use crate::sim::{ConnId, EventId, Micros, MsgId, ProcId, Set};

/// A write that a failover can undo, with what it replaced.
#[derive(Clone, Debug)]
pub(super) enum Applied {
    Cell(CellId, i64),
    Row(RowId, Option<Vec<i64>>),
}

/// A row that a task has reserved, and means to write again.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reservation {
    pub row: RowId,
    pub section: Section,
    pub event: EventId,
    /// The task had picked the row as its next piece of work.
    pub is_picked: bool,
    /// The crash of the task's client.
    pub stopped: Option<EventId>,
}

/// A statement found no row, because a matching one was not yet committed when it began.
#[derive(Clone, Copy, Debug)]
pub(super) struct EarlyLookup {
    /// The job that asked for the row by its `id`, and so expected it to exist.
    pub work: Option<Work>,
    pub client: ProcId,
    pub row: RowId,
    pub inserter: Section,
    pub committed: Option<Micros>,
}

/// A row that a transaction committed while another client's statement waited for that transaction.
#[derive(Clone, Copy, Debug)]
pub(super) struct LateRow {
    pub row: RowId,
    pub event: EventId,
    pub committed: Micros,
    pub writer: Section,
    pub waiter: ProcId,
    /// The statement's section, once the statement has matched nothing although this row matches.
    pub missed_by: Option<Section>,
}

impl LateRow {
    /// Whether this is a statement of the waiter, and the row matches it.
    pub fn meets(&self, query: &RowQuery, data: &Data) -> bool {
        (self.waiter, self.row.table) == (query.section.client, query.table)
            && data.rows.get(&self.row).is_some_and(|row| matches(query.filter.as_ref(), row))
    }
}

#[derive(Clone, Default, Debug)]
pub(super) struct TableState {
    /// The tables' first rows are in the ledger.
    pub are_queued: bool,
    pub reads: RowReads,
    pub transactions: Transactions,
    pub split: SplitUpdates,
    /// Some corruption concerns rows.
    pub has_cycle: bool,
    pub restarted: Set<ProcId>,
    pub uncommitted: Vec<(ConnId, EventId, RowChange)>,
    pub early_lookups: Vec<EarlyLookup>,
    pub late_rows: Vec<LateRow>,
    pub reservations: Vec<Reservation>,
    /// The tables with a reservation that may be a lock, or may be data.
    pub maybe_locks: Set<u16>,
    /// The statements that have overtaken an earlier one, each with its row and its event.
    pub latest: Vec<(Rc<RowWrite>, Option<i64>, EventId)>,
    pub last_statement: Option<MsgId>,
    /// The commits whose values were not computed from an outdated read.
    pub side_effects: Vec<(EventId, Section)>,
}
