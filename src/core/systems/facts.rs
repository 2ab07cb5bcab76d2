//! Facts: a process's state, in the closed set of forms that inspectors and pictures show.

use std::rc::Rc;

use crate::judge::{CellId, LockId, Token};
use crate::sim::{Micros, ProcId};

/// A piece of a fact. The renderer resolves ids to names.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Piece {
    Word(&'static str),
    /// A name from the scenario, such as that of a table.
    Name(Rc<str>),
    Lock(LockId),
    Client(ProcId),
    Cell(CellId),
    Token(Token),
    Number(i64),
    /// The number of a change, see [`super::Wording::change`].
    Change(u64),
    /// The same, followed by the hexadecimal form that real tools print.
    ChangeInFull(u64),
    Span(Micros),
}

/// A displayable part of a system's state. The set is closed, so every picture can draw every
/// system.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs, reason = "each variant says what its fields are")]
pub enum Fact {
    /// A table row. It is only displayed. State that pictures or sentences use has its own variant.
    Row { key: Vec<Piece>, value: Vec<Piece> },
    /// A server records this client as a holder. A server with a replicated log can give `created`
    /// instead of a token: the name and number of the change that made the record.
    Holder {
        lock: LockId,
        client: ProcId,
        token: Option<Token>,
        created: Option<(&'static str, u64)>,
    },
    /// A server grants a free lock to nobody until this moment.
    Closed { lock: LockId, until: Micros },
    /// The token that a resource compares with: the claimed one, or else the highest it has seen.
    Mark { lock: LockId, token: Token, claimed: bool },
    /// The value of a resource's cell.
    Cell { cell: CellId, value: i64 },

    /// A countdown in true time: the deadline and the whole duration. `until` is `None` while the
    /// clock is stopped.
    Ring { lock: LockId, until: Option<Micros>, span: Micros },
    /// An `m` of `n` vote. Each answer is yes, no or pending.
    Ticks { label: &'static str, answers: Vec<Option<bool>> },
    /// The waiting clients, in order.
    Queue { lock: LockId, waiting: Vec<ProcId> },
    /// `watcher` waits for a change from `of`. For a watch on a whole queue, `of` is the server
    /// that stores the queue.
    Watch { watcher: ProcId, of: ProcId },
    /// An entry in a lock's queue, with its number and its record's name. Holders come first.
    Seat { lock: LockId, client: ProcId, number: i64, name: Rc<str>, holds: bool },
    /// A session that expires unless the client is heard from. `which` numbers the client's
    /// sessions. `until` is the expiry, or `None` while the clock is stopped. `span` is the session
    /// timeout. `rounded` is the most that rounding adds to the expiry.
    Session { client: ProcId, which: u16, until: Option<Micros>, span: Micros, rounded: Micros },

    /// A table with its newest rows. `earlier` counts the rows before them.
    Table { name: Rc<str>, columns: Vec<Rc<str>>, rows: Vec<TableRow>, earlier: usize },
    /// A value that a client has written to a cell, and not yet committed.
    Uncommitted { cell: CellId, value: i64, client: ProcId },
    /// A client's transaction has locked the row of a cell. Others may wait for it.
    CellLock { cell: CellId, client: ProcId },
    /// A partition's newest messages. `first` is the offset of the first one; those below
    /// `committed` are done.
    Partition { lock: LockId, first: usize, messages: Vec<i64>, committed: usize },
    /// The version of the record that stands for a lock.
    Version { lock: LockId, version: i64 },
    /// A replica has a copy of the lock's key.
    Copy { lock: LockId, token: Option<Token> },
    /// How many times the holder of a re-entrant lock has acquired it, less its releases.
    HoldCount { lock: LockId, count: i64 },
    /// A client's library renews its locks at this interval.
    Watchdog { period: Micros },
    /// The value that a client's transaction sees in a cell.
    Snapshot { cell: CellId, value: i64, client: ProcId },
}

/// The newest version of a row in a [`Fact::Table`]. A deleted row stays until the commit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TableRow {
    /// One value for each column.
    pub values: Vec<i64>,
    /// The writer, if it has not yet committed these values.
    pub uncommitted: Option<ProcId>,
    /// The client whose transaction has locked the row.
    pub locked_by: Option<ProcId>,
}

/// The `which` of a [`Fact::Session`] that keeps a queue entry alive, and follows that entry's
/// [`Fact::Seat`]. Numbered sessions begin at 1, and only they have a row in the inspector.
pub const UNNUMBERED: u16 = 0;

/// The key of the rows that show the state that survives a server's crash.
pub const ON_DISK: &str = "on disk";

impl Fact {
    /// The row for a lock that has no holder.
    pub fn free(lock: LockId) -> Fact {
        Fact::Row { key: vec![Piece::Lock(lock)], value: vec![Piece::Word("free")] }
    }

    /// A holder with its token.
    pub fn holder(lock: LockId, client: ProcId, token: Option<Token>) -> Fact {
        Fact::Holder { lock, client, token, created: None }
    }
}
