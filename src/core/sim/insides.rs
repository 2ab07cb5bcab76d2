//! What a node shows of its own machinery in the cluster: sessions, rows and timers.
//!
//! Each system fills these shapes with its own words, and the cluster draws them without knowing the system.

use super::domain::ProcId;
use super::time::Micros;

/// The shapes of one node at one time. Most nodes use few of them.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Insides {
    /// A few words beside a server's name: `revision 4`.
    pub summary: Option<String>,
    /// A server's open sessions or leases, oldest first.
    pub sessions: Vec<Session>,
    /// A pool lends those sessions, so none belongs to a client for good.
    pub has_pool: bool,
    /// Who waits at the server for which lock.
    pub waits: Vec<LockWait>,
    /// What a database's rows have besides their values.
    pub rows: Vec<RowNote>,
    /// The server that this one copies.
    pub primary: Option<ProcId>,
    /// What a client's library will do by itself.
    pub timers: Vec<LibraryTimer>,
}

/// A countdown in true time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timer {
    /// The deadline. `None` while its clock is stopped.
    pub until: Option<Micros>,
    /// The whole duration.
    pub span: Micros,
}

/// What a server keeps for a client, and whose end frees that client's locks.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Session {
    /// Its name in the system's messages, if they name it.
    pub id: String,
    /// The client that uses it. A session that rests in a pool has none.
    pub client: Option<ProcId>,
    /// What it is doing: `in a transaction`.
    pub state: &'static str,
    /// When the server ends it, unless it hears from the client.
    pub timer: Option<Timer>,
    /// The locks that hang on it.
    pub locks: Vec<SessionLock>,
}

/// A lock that hangs on a session.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SessionLock {
    /// The index of the lock.
    pub lock: u16,
    /// The client that took it. A pool may since have lent the session to another.
    pub client: ProcId,
    /// What the server keeps for it: `key`, `advisory lock`.
    pub noun: &'static str,
    /// The name by which requests address it, or nothing.
    pub name: String,
    /// A second line: `created at revision 2`.
    pub detail: String,
    /// How it depends on the session: `ends with its lease`.
    pub tie: &'static str,
}

/// A client that the server will answer or notify when a lock is free.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LockWait {
    /// The index of the lock.
    pub lock: u16,
    /// The client.
    pub client: ProcId,
    /// It has set a watch, which belongs to no session. Otherwise its session is blocked.
    pub is_watch: bool,
}

/// The past and the waiters of one row.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct RowNote {
    /// The index of the table. The rows of the cells have none.
    pub table: Option<usize>,
    /// The row's id, or the index of the cell.
    pub id: i64,
    /// Its values, unless a transaction has changed them and is still open.
    pub settled: Option<Vec<i64>>,
    /// The values that its newest version has replaced.
    pub before: Option<Vec<i64>>,
    /// The client that has committed the settled values.
    pub writer: Option<ProcId>,
    /// The client that has its lock.
    pub locked_by: Option<ProcId>,
    /// The clients that wait for its lock, in order.
    pub waiting: Vec<ProcId>,
}

/// A timer of a client's library, such as a watchdog.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LibraryTimer {
    /// The words before the time that is left: `watchdog renews in`.
    pub running: String,
    /// The words once no time is left. A paused client stays there.
    pub due: &'static str,
    /// The countdown.
    pub timer: Timer,
}
