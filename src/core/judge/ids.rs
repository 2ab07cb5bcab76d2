//! Identifiers of locks, cells, tokens, grants and sections.

use crate::sim::{EventId, ProcId};

/// A lock: its index in the scenario.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LockId(pub u16);

/// A named cell of a protected resource: its index in the scenario.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct CellId(pub u16);

/// A set of cells. A scenario has at most 64 cells.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Cells(u64);

impl Cells {
    /// The set with only this cell.
    pub const fn one(cell: CellId) -> Cells {
        Cells(1 << (cell.0 & 63))
    }

    /// Whether the set contains the cell.
    pub const fn has(self, cell: CellId) -> bool {
        self.0 & Cells::one(cell).0 != 0
    }

    /// Adds the other cells. Returns true if any was new.
    pub fn join(&mut self, others: Cells) -> bool {
        let before = self.0;
        self.0 |= others.0;
        self.0 != before
    }

    /// The cells, in their order.
    pub fn iter(self) -> impl Iterator<Item = CellId> {
        (0..64).map(CellId).filter(move |cell| self.has(*cell))
    }
}

/// A number that a client sends with its operations: a generation, a zxid or a random value. A
/// token is negative if its counter overflowed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Token(pub i64);

/// A grant, named by the event in which it was made.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Grant(pub EventId);

/// One task's attempt at a unit of work: the n-th section of a client, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Section {
    /// The client that runs the section.
    pub client: ProcId,
    /// The position among that client's sections.
    pub number: u32,
    /// The task of the client that does the work.
    pub task: u16,
}

impl Section {
    /// A key that puts a new section near the end of a table, where an insertion moves little.
    pub(super) fn by_age(self) -> (u32, Section) {
        (self.number, self)
    }

    pub(super) fn shares_task_with(self, other: Section) -> bool {
        (self.client, self.task) == (other.client, other.task)
    }
}

/// What a line does to a cell.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Access {
    Read(CellId),
    Write(CellId),
}

/// A row: its table's index in the scenario, and its key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[allow(missing_docs, reason = "said above")]
pub struct RowId {
    pub table: u16,
    pub id: i64,
}

/// A set of the places that writes go to: the cells, the queue, and each table.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Targets(u64);

impl Targets {
    pub(crate) const NONE: Targets = Targets(0);
    pub(crate) const CELLS: Targets = Targets(1);
    pub(crate) const QUEUE: Targets = Targets(2);
    /// Wherever a task writes that a consumer has yet to spawn.
    pub(crate) const TASK: Targets = Targets(4);

    /// Tables from the 61st on count as one.
    pub(crate) fn table(table: u16) -> Targets {
        Targets(8 << table.min(60))
    }

    pub(crate) const fn with(self, others: Targets) -> Targets {
        Targets(self.0 | others.0)
    }

    pub(crate) const fn without(self, others: Targets) -> Targets {
        Targets(self.0 & !others.0)
    }

    pub(crate) const fn meets(self, others: Targets) -> bool {
        self.0 & others.0 != 0
    }
}
