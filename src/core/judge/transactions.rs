//! Checks that some serial order explains a database's transactions.
//!
//! A transaction comes before one whose change it has not seen, and after one whose change it has
//! seen or replaced. A cycle in that order is corruption. A statement outside a transaction is a
//! transaction of its own, so only atomic steps take part, and a lock made of rows is no conflict.

use std::rc::Rc;

use super::data::matches;
use super::ids::{CellId, RowId, Section};
use super::report::{Guards, RowChange, RowQuery};
use crate::sim::{EventId, Expr, ProcId, Table};

/// How many commits a cycle can reach back. A longer one would need as many overlapping transactions.
const REMEMBERED: usize = 128;
/// The table number that stands for the database's cells.
const CELLS: u16 = u16::MAX;

#[derive(Clone, Debug)]
struct Read {
    table: u16,
    id: Option<i64>,
    /// The row that a `SELECT` has found.
    values: Vec<i64>,
    columns: u64,
    /// The condition, if the result also depends on which rows meet it.
    range: Option<Option<Expr>>,
    /// The read saw the commits up to this event.
    as_of: EventId,
    into: u64,
    guards: Guards,
    /// The program computes with a column of the row, other than its key.
    is_value: bool,
}

#[derive(Clone, Debug)]
struct Change {
    row: RowId,
    columns: u64,
    additive: u64,
    /// The row before and after the change.
    states: [Option<Vec<i64>>; 2],
    made: EventId,
}

/// What a transaction has read and changed.
#[derive(Clone, Debug)]
pub(super) struct Transaction {
    section: Section,
    committed: EventId,
    reads: Vec<Read>,
    changes: Vec<Change>,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Transactions {
    /// The reads of each task's latest section.
    open: Table<(ProcId, u16), (Section, Vec<Read>)>,
    committed: Vec<Rc<Transaction>>,
}

impl Transactions {
    /// Records a statement that finds this row, or none.
    pub fn read(&mut self, event: EventId, query: &RowQuery, row: Option<&[i64]>) {
        let (id, values) = (row.map(|row| row[0]), row.unwrap_or_default().to_vec());
        let read = Read { values, ..Read::of(query, id, event, query.spans || id.is_none()) };
        let reads = self.reads_of(query.section);
        reads.retain(|earlier| {
            let is_same = earlier.table == read.table
                && earlier
                    .range
                    .as_ref()
                    .map_or(earlier.id == id, |filter| *filter == query.filter);
            !(is_same && earlier.into != 0 && earlier.into & !query.into == 0)
        });
        reads.push(read);
    }

    /// Records a write whose condition fails. That tells the program not to rely on its earlier reads.
    pub fn decline(&mut self, event: EventId, query: &RowQuery) {
        self.reads_of(query.section).retain(|read| read.table != query.table || read.id.is_none());
        self.read(event, query, None);
    }

    fn reads_of(&mut self, section: Section) -> &mut Vec<Read> {
        let open = self.open.entry((section.client, section.task)).or_insert((section, Vec::new()));
        if open.0 != section {
            *open = (section, Vec::new());
        }
        &mut open.1
    }

    /// Begins the record of a commit. Without a `BEGIN`, the only earlier reads that belong to it are
    /// those from which it `computes` a value.
    pub fn begin_commit(
        &mut self,
        section: Section,
        committed: EventId,
        has_begin: bool,
        computes: bool,
    ) -> Transaction {
        let is_source = |read: &&Read| computes && read.is_value;
        let all = self.reads_of(section);
        let reads = if has_begin {
            std::mem::take(all)
        } else {
            all.iter().filter(is_source).cloned().collect()
        };
        Transaction { section, committed, reads, changes: Vec::new() }
    }

    /// Adds a commit. Returns the cycle that it closes, and the change that it has missed.
    pub fn commit(&mut self, last: Transaction) -> Option<(Vec<Section>, EventId)> {
        let found = self.cycle(&last);
        if self.committed.len() == REMEMBERED {
            self.committed.remove(0);
        }
        // The cycle is reported once, and not with each transaction that builds on it.
        let reads = if found.is_some() { Vec::new() } else { last.reads };
        self.committed.push(Rc::new(Transaction { reads, ..last }));
        found
    }

    fn cycle(&self, last: &Transaction) -> Option<(Vec<Section>, EventId)> {
        let oldest = last.reads.iter().map(|read| read.as_of).min()?;
        let concurrent = self.committed.iter().rev().take_while(|other| other.committed > oldest);
        let mut open = Vec::from_iter(
            concurrent.filter_map(|other| Some((vec![&**other], last.missed(other)?))),
        );
        let mut seen = Vec::from_iter(open.iter().map(|(path, _)| path[0].committed));
        while let Some((path, missed)) = open.pop() {
            let here = *path.last()?;
            let all = || [last].into_iter().chain(path.iter().copied());
            // The history of the cells finds the cycles that have no rows in them.
            if here.precedes(last) && all().any(Transaction::changes_rows) {
                return Some((all().map(|one| one.section).collect(), missed));
            }
            for next in &self.committed {
                if !seen.contains(&next.committed) && here.precedes(next) {
                    seen.push(next.committed);
                    open.push(([&path[..], &[&**next]].concat(), missed));
                }
            }
        }
        None
    }
}

impl Transaction {
    /// Adds a change of these columns, which its statement made at `made`.
    pub fn change(
        &mut self,
        change: &RowChange,
        old: Option<Vec<i64>>,
        columns: u64,
        made: EventId,
    ) {
        let (write, row) =
            (&*change.write, RowId { table: change.write.query.table, id: change.id });
        // The statement has tested these columns again, so an outdated read of them decides nothing,
        // unless the new value comes from a number that is no longer there.
        for read in
            self.reads.iter_mut().filter(|read| (read.table, read.id) == (row.table, Some(row.id)))
        {
            let pairs = read.values.iter().zip(old.iter().flatten()).enumerate();
            let same = pairs.fold(0, |same, (at, (then, now))| same | u64::from(then == now) << at);
            read.columns &= !(write.query.tested & (same | !write.computed) & !1);
        }
        let mut read = Read::of(&write.query, Some(row.id), made, !write.inserts);
        read.columns |= write.sources;
        self.reads.push(read);
        // A write of the present value still fixes the order of those around it.
        let columns = columns | write.assigned & !write.additive;
        let additive = if old.is_some() { write.additive } else { 0 };
        self.changes.push(Change {
            row,
            columns,
            additive,
            states: [old, change.values.clone()],
            made,
        });
    }

    pub fn read_cell(&mut self, cell: CellId, as_of: EventId) {
        self.reads.push(Read {
            table: CELLS,
            id: Some(cell.0.into()),
            values: Vec::new(),
            columns: 1,
            range: None,
            as_of,
            into: 0,
            guards: Guards::default(),
            is_value: false,
        });
    }

    pub fn write_cell(&mut self, cell: CellId) {
        let row = RowId { table: CELLS, id: cell.0.into() };
        self.changes.push(Change {
            row,
            columns: 1,
            additive: 0,
            states: [None, None],
            made: self.committed,
        });
    }

    fn changes_rows(&self) -> bool {
        self.changes.iter().any(|change| change.row.table != CELLS)
    }

    /// A change of the other transaction that this one has read too early to see.
    fn missed(&self, other: &Transaction) -> Option<EventId> {
        let early = || self.reads.iter().filter(|read| read.as_of < other.committed);
        other
            .changes
            .iter()
            .find(|change| early().any(|read| read.depends_on(change)))
            .map(|change| change.made)
    }

    fn precedes(&self, other: &Transaction) -> bool {
        let is_built_on = |own: &Change| {
            let is_seen = |read: &Read| self.committed <= read.as_of && read.depends_on(own);
            let is_replaced = |later: &Change| {
                later.row == own.row
                    && later.columns & own.columns & !(later.additive & own.additive) != 0
            };
            other.reads.iter().any(is_seen)
                || self.committed < other.committed && other.changes.iter().any(is_replaced)
        };
        self.missed(other).is_some() || self.changes.iter().any(is_built_on)
    }
}

impl Read {
    fn of(query: &RowQuery, id: Option<i64>, event: EventId, is_range: bool) -> Read {
        Read {
            table: query.table,
            id,
            values: Vec::new(),
            columns: query.tested | query.returned,
            range: is_range.then(|| query.filter.clone()),
            as_of: query.snapshot.unwrap_or(event),
            into: query.into,
            guards: query.guards.clone(),
            is_value: id.is_some() && query.returned > 1 && query.guards.0.is_none(),
        }
    }

    fn depends_on(&self, change: &Change) -> bool {
        let alters_range = |filter: &Option<Expr>| {
            let [old, new] = change
                .states
                .each_ref()
                .map(|row| row.as_ref().is_some_and(|row| matches(filter.as_ref(), row)));
            old != new
        };
        let [old, new] = &change.states;
        let alters_row = self.id == Some(change.row.id)
            && self.columns & change.columns != 0
            && (old != new || self.table == CELLS)
            && !(self.columns & change.columns & !change.additive == 0
                && self.guards.agree(old.as_deref(), new.as_deref()));
        self.table == change.row.table
            && (alters_row || self.range.as_ref().is_some_and(alters_range))
    }
}
