//! The server's data: the database, the connections, and the client behind each advisory lock.

use std::rc::Rc;

use super::engine::{Database, Row, SequenceId, SessionId, TableDef, TableId, Value};
use super::events::{DISCARD, report};
use super::protocol::{Command, Hold};
use super::settings::keeps_cells;
use crate::judge::{Grant, LockId, Operation, OwnEvent, Report, Testimony, Token, Write};
use crate::sim::{ClockKind, ConnId, Cx, EventId, Local, Micros, MsgId, ProcId, TimerId};
use crate::systems::{Locks, Settings, resource};

/// The columns of a cell's row, after its id. `FENCE` is the highest token.
pub(super) const VALUE: usize = 1;
pub(super) const VERSION: usize = 2;
pub(super) const FENCE: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Primary,
    Standby,
    /// The standby after a failover.
    Promoted,
    /// The old primary after it has learned of the failover.
    Retired,
}

/// A command that has no reply yet.
#[derive(Clone)]
pub(super) struct Received {
    pub command: Command,
    pub number: u64,
    pub msg: MsgId,
}

impl Received {
    pub fn write(&self) -> Option<(Operation, Write, MsgId)> {
        let Command::Cell(resource::Request::Write(op, write, _)) = self.command else {
            return None;
        };
        Some((op, write, self.msg))
    }

    /// Tells the judge that the command's write will never be applied, if it has one.
    pub fn void(&self, cx: &mut Cx<'_, Locks>, client: ProcId) {
        if let Some((op, write, msg)) = self.write() {
            cx.note(Testimony::Void(op, write, msg));
        } else if matches!(&self.command, Command::Rows(call) if call.attempt.is_some()) {
            discard(cx, client, vec![self.msg]);
        }
    }
}

pub(super) fn discard(cx: &mut Cx<'_, Locks>, client: ProcId, messages: Vec<MsgId>) {
    report(cx, client, OwnEvent { report: Report::Discards(messages).sealed(), ..DISCARD.event() });
}

/// A cell's write that counts only if its transaction commits.
#[derive(Clone)]
pub(super) struct Uncommitted {
    pub op: Operation,
    pub write: Write,
    pub msg: MsgId,
    pub row: Row,
}

/// What was committed when a REPEATABLE READ transaction ran its first query.
pub(super) struct Snapshot {
    pub event: EventId,
    /// The rows of each table, with that of the cells last.
    pub tables: Vec<Vec<Row>>,
    /// The judge's version of each cell.
    pub versions: Vec<u32>,
}

#[derive(Clone)]
pub(super) struct Connection {
    pub id: ConnId,
    pub client: ProcId,
    pub session: Option<SessionId>,
    /// The commands in order. The server executes only the first.
    pub inbox: Vec<Received>,
    /// The first command waits for a lock.
    pub waits: bool,
    /// A transaction block is open and has not failed.
    pub in_transaction: bool,
    /// When it began, in milliseconds of the wall clock.
    pub began: i64,
    pub snapshot: Option<Rc<Snapshot>>,
    pub uncommitted: Vec<Uncommitted>,
    /// The request behind each uncommitted change of a row.
    pub row_writes: Vec<MsgId>,
}

/// One acquisition of an advisory lock. A client's repeats on one session share their grant.
#[derive(Clone, Copy)]
pub(super) struct Holder {
    pub session: SessionId,
    pub client: ProcId,
    pub hold: Hold,
    pub grant: Grant,
    pub token: Option<Token>,
}

/// What a timer is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Alarm {
    Deadlock(SessionId),
    LockTimeout(SessionId),
    Idle(SessionId),
    /// The next keepalive probe, after this many unanswered ones.
    Probe(ConnId, u8),
}

#[derive(Clone, Copy)]
pub(super) struct Timer {
    pub key: u64,
    pub alarm: Alarm,
    pub span: Micros,
    pub deadline: Local,
    id: TimerId,
}

#[derive(Clone)]
pub(super) struct Server {
    pub settings: Rc<Settings>,
    pub role: Role,
    /// The other server, if there is a standby.
    pub peer: Option<ProcId>,
    pub has_crashed: bool,
    pub db: Database,
    /// The judge's version of each committed cell. No decision depends on it.
    pub versions: Vec<u32>,
    /// How many writes of the first primary this server has, as the judge counts them.
    pub writes: usize,
    /// The log position that the standby was last sent.
    pub shipped: u64,
    pub connections: Vec<Connection>,
    /// The connections that either side has closed.
    pub closed: Vec<ConnId>,
    /// The pool's unused sessions, the most recent last.
    pub pooled: Vec<SessionId>,
    pub holders: Vec<Holder>,
    pub timers: Vec<Timer>,
    last_timer: u64,
}

impl Server {
    /// Creates the scenario's tables with a sequence each. Then follow one table for all cells, and
    /// a sequence for each lock.
    pub fn new(settings: &Settings, role: Role, peer: Option<ProcId>) -> Server {
        let (mut db, stored) = (Database::default(), settings.stored());
        for table in &stored.tables {
            let rows = table.rows.iter().map(|row| row.iter().copied().map(Value::Int).collect());
            db.create_table(TableDef { unique: vec![vec![0]], check: None }, rows.collect());
            db.create_sequence(
                table.rows.iter().map(|row| row[0]).fold(0, i64::max).saturating_add(1),
            );
        }
        let mut cells = Vec::new();
        if keeps_cells(settings) {
            for (id, (_, value)) in (0..).zip(&stored.cells) {
                cells.push(vec![Value::Int(id), Value::Int(*value), Value::Int(0), Value::Int(0)]);
            }
        }
        db.create_table(TableDef::default(), cells);
        for lock in 0..settings.locks().len() {
            db.create_sequence(settings.count_for("lock.first_token", lock).cast_signed());
        }
        Server {
            settings: Rc::new(settings.clone()),
            role,
            peer,
            has_crashed: false,
            db,
            versions: vec![0; stored.cells.len()],
            writes: 0,
            shipped: 0,
            connections: Vec::new(),
            closed: Vec::new(),
            pooled: Vec::new(),
            holders: Vec::new(),
            timers: Vec::new(),
            last_timer: 0,
        }
    }

    pub fn cell_table(&self) -> TableId {
        TableId(self.settings.stored().tables.len())
    }

    pub fn token_sequence(&self, lock: LockId) -> SequenceId {
        SequenceId(self.settings.stored().tables.len() + usize::from(lock.0))
    }

    pub fn serves(&self) -> bool {
        matches!(self.role, Role::Primary | Role::Promoted)
    }

    /// The index of the connection that uses a session.
    pub fn user_of(&self, session: SessionId) -> Option<usize> {
        self.connections.iter().position(|connection| connection.session == Some(session))
    }

    pub fn client_of(&self, session: SessionId) -> Option<ProcId> {
        Some(self.connections[self.user_of(session)?].client)
    }

    pub fn set_timer(&mut self, cx: &mut Cx<'_, Locks>, alarm: Alarm, span: Micros) {
        self.last_timer += 1;
        let deadline = cx.clock(ClockKind::Mono).plus(span);
        let id = cx.timer(ClockKind::Mono, deadline, self.last_timer);
        self.timers.push(Timer { key: self.last_timer, alarm, span, deadline, id });
    }

    pub fn cancel_timers(&mut self, cx: &mut Cx<'_, Locks>, picks: &dyn Fn(Alarm) -> bool) {
        while let Some(index) = self.timers.iter().position(|timer| picks(timer.alarm)) {
            cx.cancel(self.timers.remove(index).id);
        }
    }

    pub fn cancel_session_timers(&mut self, cx: &mut Cx<'_, Locks>, session: SessionId) {
        use Alarm::{Deadlock, Idle, LockTimeout};
        self.cancel_timers(
            cx,
            &|alarm| matches!(alarm, Deadlock(of) | LockTimeout(of) | Idle(of) if of == session),
        );
    }
}
