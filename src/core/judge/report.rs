//! What a database or a queue tells the judge about rows and messages.
//!
//! A report travels with the system's own event for the same step, so a finding belongs to a line
//! of the log.

use std::rc::Rc;

use super::ids::{LockId, Section, Targets};
use crate::sim::{ConnId, EventId, Expr, MsgId, ProcId};

/// One logical write to a table or a queue. Its retries share its number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Attempt {
    pub section: Section,
    pub number: u32,
    pub target: Targets,
    /// What the program writes next in the same section.
    pub then: Targets,
    /// What the program writes afterwards, in any section.
    pub later: Targets,
    /// The program branches on whether this write was made.
    pub is_checked: bool,
    pub retry: super::terms::Retry,
}

/// What a statement reads. A set of columns has one bit for each, and bit 0 is the key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RowQuery {
    pub section: Section,
    pub table: u16,
    /// The statement sees no commit after this event.
    pub snapshot: Option<EventId>,
    /// The condition, over the row's columns alone.
    pub filter: Option<Expr>,
    pub tested: u64,
    pub returned: u64,
    /// The locals that get the result, as bits. 0 if it outlasts a later read into them.
    pub into: u64,
    /// The result depends on all matching rows, because the program counts or sorts them.
    pub spans: bool,
    pub guards: Guards,
}

/// The conditions that a program tests on a row that it has read, over the row's columns.
/// `None` if it may use the row's values in any other way.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(crate) struct Guards(pub Option<Rc<[Expr]>>);

impl Guards {
    /// Whether the program would do the same for both states of the row.
    pub fn agree(&self, old: Option<&[i64]>, new: Option<&[i64]>) -> bool {
        let (Some(guards), Some(old), Some(new)) = (&self.0, old, new) else { return false };
        guards.iter().all(|guard| (guard.eval(old) == 0) == (guard.eval(new) == 0))
    }
}

/// A statement that inserts, updates or deletes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RowWrite {
    pub attempt: Attempt,
    pub msg: MsgId,
    pub query: RowQuery,
    pub assigned: u64,
    /// The columns whose new value the database computes from the row itself.
    pub relative: u64,
    /// The columns whose new value uses a local of the client.
    pub computed: u64,
    /// The columns that it only adds to. The order of such statements does not matter.
    pub additive: u64,
    /// The columns from which it computes the others.
    pub sources: u64,
    pub inserts: bool,
}

/// A statement's effect on one row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RowChange {
    pub write: Rc<RowWrite>,
    pub id: i64,
    /// `None` for a deletion.
    pub values: Option<Vec<i64>>,
}

/// What a client's statement waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WaitFor {
    /// A row that another transaction uses.
    Row,
    /// A session of the pool.
    Pool,
}

/// A statement about rows or messages.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Report {
    /// A client sends a write.
    Sends(Attempt),
    /// A `select` returns this row, or none.
    Finds(RowQuery, Option<Vec<i64>>),
    /// A statement changes a row, in this connection's transaction if it has one.
    Changes(RowChange, Option<ConnId>),
    /// A statement writes nothing, because no row matches or the key exists.
    Declines(Rc<RowWrite>),
    /// An insert of these columns and values fails with an error, because the key exists.
    Collides(Rc<RowWrite>, Vec<(usize, i64)>),
    /// A transaction takes the snapshot for all its statements.
    TakesSnapshot,
    /// A transaction commits.
    Commits(ConnId, ProcId),
    /// A transaction is rolled back.
    RollsBack(ConnId, ProcId),
    /// The writes in these messages will never be applied.
    Discards(Vec<MsgId>),
    /// A client's statement fails, or gets no answer.
    Fails(ProcId),
    /// A client's statement fails because a number is out of range.
    Overflows(ProcId),
    /// The server ends a deadlock by failing this client's statement.
    Sacrifices(ProcId),
    /// A client's statement waits for a row or a session that these clients use.
    Waits(WaitFor, ConnId, ProcId, Vec<ProcId>),
    /// That wait is over.
    Proceeds(ConnId),
    /// Of the writes that this server has committed, its successor has only so many.
    Loses(ProcId, usize),
    /// The broker appends a message with this value, as this request asked.
    Appends(Attempt, MsgId, LockId, i64),
    /// A poll returns the message at this offset, and this section begins to handle it.
    Delivers(Section, LockId, usize),
    /// The broker stores this client's offset.
    Acknowledges(ProcId, LockId, usize),
}

/// A report in an event. Only the judge looks inside.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SealedReport(pub(crate) Rc<Report>);

impl Report {
    pub fn sealed(self) -> Option<SealedReport> {
        Some(SealedReport(Rc::new(self)))
    }
}
