//! One connection of the client library: sends a program's statements, and tracks its transaction and its locks.

use std::rc::Rc;

use super::engine::{Scope, SqlState, TransactionStatus};
use super::events::{NO_ANSWER, NOT_SENT, PING, READ_COLUMN, STATEMENT};
use super::link::{Link, LinkState};
use super::protocol::{Command, Hold, Packet, Patience, Reply, Request, Response, spell};
use super::rows::{RowCall, RowStatement, int};
use super::sql_advisory::{Action, AdvisoryCall};
use super::words::{Instruction, Sent};
use crate::judge::{
    Ask, BeliefEnd, CellId, EventSpec, Grant, LockId, Mode, OwnEvent, Report, SectionEnd, Targets,
    Testimony, Token,
};
use crate::sim::{ClockKind, ConnId, Flow, Local, Micros, Outcome, ProcId, Waiting};
use crate::systems::{
    Body, CellAccess, CellCall, ClientCx, LockCall, LockClient, OwnOp, Requests, Settings,
    WorkRole, asks,
};

/// An instruction that a task waits for.
#[derive(Clone)]
struct Call {
    task: usize,
    verb: &'static str,
    command: Command,
    /// The testimony for sending the command.
    note: Option<Testimony>,
    within: Option<Micros>,
    kind: CallKind,
}

impl Call {
    fn statement(&self) -> Statement {
        match (&self.note, &self.command, self.kind) {
            (_, _, CallKind::Cell(cell)) => Statement::OnCell(self.verb, cell.op.cell),
            (_, Command::Lock(Hold { lock, .. }, _) | Command::Unlock(lock, _), _) => {
                Statement::OnLock(self.verb, *lock)
            }
            (Some(Testimony::Own(own)), ..) => Statement::Text(self.verb, own.text.clone()),
            _ => Statement::Text(self.verb, None),
        }
    }
}

/// What tells the program's statements apart. Each begins with its verb.
#[derive(Clone, PartialEq, Eq)]
enum Statement {
    OnCell(&'static str, CellId),
    OnLock(&'static str, LockId),
    Text(&'static str, Option<Rc<str>>),
}

/// An acquisition that the server has granted. Each mode of a lock has its own grant.
#[derive(Clone, Copy)]
struct Acquired {
    task: usize,
    hold: Hold,
    grant: Grant,
    token: Option<Token>,
}

#[derive(Clone, Copy)]
enum CallKind {
    Once,
    /// An `acquire`, which retries until its deadline.
    Acquire(Option<Local>),
    /// An advisory function. One that waits for its lock does so until its deadline, and only once.
    Function {
        until: Option<Local>,
        into: Option<usize>,
        rowcount: Option<usize>,
    },
    Cell(CellCall),
}

#[derive(Clone)]
pub(super) struct PostgresClient {
    settings: Rc<Settings>,
    link: Link,
    /// The calls that wait for a connection, for a reply, and for their retry.
    unsent: Vec<Call>,
    sent: Requests<Call>,
    resting: Requests<Call>,
    holds: Vec<Acquired>,
    /// The program is between `begin` and `commit` or `rollback`.
    in_transaction: bool,
    /// The session was lost with a transaction or a lock. The rest of that work must not run on a
    /// new session, where nothing would protect it.
    interrupted: bool,
    /// The statements that have failed since then.
    failed: Vec<Statement>,
}

impl PostgresClient {
    pub(super) fn new(settings: &Settings, servers: &[ProcId]) -> PostgresClient {
        PostgresClient::on(Rc::new(settings.clone()), Link::new(servers))
    }

    /// A further connection of the same client.
    pub(super) fn another(&self) -> PostgresClient {
        PostgresClient::on(self.settings.clone(), self.link.another())
    }

    fn on(settings: Rc<Settings>, link: Link) -> PostgresClient {
        PostgresClient {
            settings,
            link,
            unsent: Vec::new(),
            sent: Requests::default(),
            resting: Requests::default(),
            holds: Vec::new(),
            in_transaction: false,
            interrupted: false,
            failed: Vec::new(),
        }
    }

    fn timeout(&self) -> Micros {
        self.settings.duration("request.timeout")
    }

    fn lock(
        &mut self,
        cx: &mut ClientCx,
        call: LockCall,
        patience: Patience,
        kind: CallKind,
    ) -> Flow {
        let LockCall { task, lock, mode, within } = call;
        let scoped = self.in_transaction && self.settings.choice("lock.scope") == "auto";
        let scope = if scoped { Scope::Transaction } else { Scope::Session };
        let command = Command::Lock(Hold { lock, mode, scope }, patience);
        let note = asks(lock, Ask::Acquire, true, within);
        self.submit(cx, Call { task, verb: "acquire", command, note, within: None, kind })
    }

    fn advisory(
        &mut self,
        cx: &mut ClientCx,
        task: usize,
        call: &AdvisoryCall,
        rowcount: Option<usize>,
    ) -> Flow {
        let &AdvisoryCall { action, mode, into, within, .. } = call;
        // A call without a reply must not leave an earlier `true` behind.
        set_results(cx, [(into, false), (rowcount, false)]);
        let take = |lock, scope, patience| {
            let command = Command::Lock(Hold { lock, mode, scope }, patience);
            ("acquire", command, asks(lock, Ask::Acquire, true, within))
        };
        let (verb, command, note) = match (action, call.lock(&self.settings)) {
            (Action::Lock(scope), Some(lock)) => take(lock, scope, Patience::Wait(within)),
            (Action::Try(scope), Some(lock)) => take(lock, scope, Patience::Try),
            (Action::Unlock, Some(lock)) => {
                let note = asks(lock, Ask::Release, true, within.or(Some(self.timeout())));
                ("release", Command::Unlock(lock, mode), note)
            }
            // The compiler has refused an unknown key, so only this function is without a lock.
            _ => ("release", Command::UnlockAll, statement_note("SELECT pg_advisory_unlock_all()")),
        };
        if verb == "release" {
            cx.begin_release(task);
        }
        let until = within.map(|span| cx.clock(ClockKind::Mono).plus(span));
        let kind = CallKind::Function { until, into, rowcount };
        self.submit(cx, Call { task, verb, command, note, within, kind })
    }

    fn submit(&mut self, cx: &mut ClientCx, call: Call) -> Flow {
        let reset = self.link.state == LinkState::Reset;
        let starts_over = match call.command {
            Command::Begin(_) => true,
            Command::Lock(..) => !self.in_transaction,
            _ => false,
        };
        self.interrupted &= !starts_over;
        if self.interrupted && self.reconnects_for(&call) {
            self.interrupted = false;
            if std::mem::take(&mut self.in_transaction) {
                cx.end_transaction(call.task, SectionEnd::Aborted);
            }
        }
        let fails = reset || self.interrupted;
        if fails {
            report_failure(cx, &NOT_SENT);
        }
        if reset {
            self.lose_session(cx, Outcome::Closed);
        }
        self.track(cx, &call, fails);
        if fails {
            if !self.failed.contains(&call.statement()) {
                self.failed.push(call.statement());
            }
            return Flow::Done(Outcome::Closed);
        }
        let until = match (&call.command, call.kind) {
            (_, CallKind::Acquire(until))
            | (Command::Lock(_, Patience::Wait(_)), CallKind::Function { until, .. }) => until,
            _ => Some(cx.clock(ClockKind::Mono).plus(call.within.unwrap_or(self.timeout()))),
        };
        let verb = call.verb;
        self.send(cx, call);
        Flow::Wait(Waiting { verb, on: self.link.host(), until })
    }

    /// A program that repeats a failed statement has seen the failure.
    fn reconnects_for(&self, call: &Call) -> bool {
        self.settings.choice("postgres.reconnect") == "retry"
            && self.failed.contains(&call.statement())
    }

    /// Begins or ends the transaction, section and beliefs that a call begins or ends.
    fn track(&mut self, cx: &mut ClientCx, call: &Call, fails: bool) {
        match call.command {
            Command::Begin(_) => {
                self.in_transaction = true;
                cx.begin_transaction(call.task);
            }
            Command::Commit | Command::Rollback => {
                (self.in_transaction, self.interrupted) = (false, false);
                let commits = matches!(call.command, Command::Commit) && !fails;
                let end = if commits { SectionEnd::Committed } else { SectionEnd::Aborted };
                cx.end_transaction(call.task, end);
                self.drop_holds(cx, Scope::Transaction, BeliefEnd::Released);
            }
            Command::Unlock(lock, mode) => {
                self.interrupted &= self.in_transaction;
                let hold = Hold { lock, mode, scope: Scope::Session };
                if let Some(index) = self.holds.iter().rposition(|own| own.hold == hold) {
                    let ended = self.holds.remove(index);
                    self.hold_ended(cx, ended, BeliefEnd::Released);
                }
            }
            Command::UnlockAll => {
                self.interrupted &= self.in_transaction;
                self.drop_holds(cx, Scope::Session, BeliefEnd::Released);
            }
            _ => {}
        }
    }

    fn holds_of(&self, lock: LockId) -> impl DoubleEndedIterator<Item = Acquired> {
        self.holds.iter().copied().filter(move |own| own.hold.lock == lock)
    }

    /// The acquisition that the client relies on: the latest one in its strongest mode.
    fn strongest(&self, lock: LockId) -> Option<Acquired> {
        self.holds_of(lock).max_by_key(|own| own.hold.mode == Mode::Exclusive)
    }

    /// Ends the belief in a lock, or moves it to the grant that remains.
    fn hold_ended(&self, cx: &mut ClientCx, ended: Acquired, why: BeliefEnd) {
        let lock = ended.hold.lock;
        let was_relied_on =
            cx.state.believes(lock) && cx.state.last_grant(lock) == Some(ended.grant);
        match self.strongest(lock) {
            None => cx.doubt(lock, why),
            // An interrupted session is about to lose the others too.
            Some(rest) if was_relied_on && rest.grant != ended.grant && !self.interrupted => {
                cx.rely_on((rest.task, lock), rest.hold.mode, rest.grant, rest.token);
            }
            Some(_) => {}
        }
    }

    fn drop_holds(&mut self, cx: &mut ClientCx, scope: Scope, why: BeliefEnd) {
        for ended in Vec::from_iter(self.holds.extract_if(.., |own| own.hold.scope == scope)) {
            self.hold_ended(cx, ended, why);
        }
    }

    fn send(&mut self, cx: &mut ClientCx, mut call: Call) {
        if self.link.state == LinkState::Closed {
            self.link.open(cx, self.timeout());
        }
        let LinkState::Open(conn) = self.link.state else { return self.unsent.push(call) };
        let (mut within, mut token) = (Some(call.within.unwrap_or(self.timeout())), None);
        match (&mut call.command, call.kind) {
            // The server enforces the limit, so that the session survives it.
            (
                Command::Lock(_, Patience::Wait(limit)),
                CallKind::Acquire(until) | CallKind::Function { until, .. },
            ) => {
                *limit = until.map(|until| cx.clock(ClockKind::Mono).until(until));
                within = limit.map(|limit| limit.plus(self.timeout()));
            }
            (_, CallKind::Cell(cell)) => token = cell.op.token,
            _ => {}
        }
        let (number, packet) =
            (cx.state.request(), Packet(conn, Request::Run(call.command.clone())));
        let body = Body::new(call.verb, number, packet).with_token(token).spelled(spell);
        cx.send(conn, body, call.note.clone());
        if let Some(Testimony::Ask { first, .. }) = &mut call.note {
            *first = false;
        }
        self.sent.add(cx, number, within, call);
    }

    fn answered(&mut self, cx: &mut ClientCx, call: Call, reply: &Reply) {
        if let CallKind::Function { into, rowcount, .. } = call.kind {
            let has_row = !matches!(reply, Reply::Error(_));
            let is_true = has_row && !matches!(reply, Reply::False);
            set_results(cx, [(into, is_true), (rowcount, has_row)]);
        }
        match (reply, &call.command, call.kind) {
            (Reply::Granted(grant, token), Command::Lock(hold, _), _) if cx.waits(call.task) => {
                let new = Acquired { task: call.task, hold: *hold, grant: *grant, token: *token };
                self.holds.push(new);
                let Acquired { hold, grant, token, .. } = self.strongest(hold.lock).unwrap_or(new);
                cx.acquired((call.task, hold.lock), hold.mode, grant, token, None);
            }
            // The task was stopped, so no client code consumes the grant.
            (Reply::Granted(..), ..) => self.end(cx, call, Outcome::Lost),
            (Reply::Error(SqlState::LOCK_NOT_AVAILABLE), Command::Lock(hold, _), _) => {
                cx.too_late(call.task, hold.lock, Outcome::Timeout);
            }
            (Reply::Cell(reply), _, CallKind::Cell(cell)) => cx.cell_answered(cell, *reply),
            (Reply::Row(row, count), Command::Rows(rows), _) => {
                if let Some(place) = rows.rowcount {
                    cx.set_local(place, *count as i64);
                }
                let statement = &rows.statement;
                for (column, local) in &statement.outputs {
                    let value = int(&row[*column]);
                    cx.set_local(*local, value);
                    // The server's own event already names the id.
                    if *column > 0 {
                        let name = &self.settings.stored().tables[statement.table].columns[*column];
                        let (text, value) = (Some(name.as_str().into()), Some(value));
                        cx.note(Testimony::Own(OwnEvent { text, value, ..READ_COLUMN.event() }));
                    }
                }
                cx.finish(call.task, Outcome::Ok);
            }
            (Reply::NoRow, Command::Rows(rows), _) => {
                // A driver gives `None`. A local that the statement sends is the program's own value.
                let sent = rows.statement.locals();
                let results = rows.statement.outputs.iter().filter(|own| !sent.contains(&own.1));
                results.for_each(|(_, local)| cx.set_local(*local, 0));
                self.end(cx, call, Outcome::Refused);
            }
            (Reply::False | Reply::NoRow, ..) => self.end(cx, call, Outcome::Refused),
            (Reply::Error(_) | Reply::RolledBack, ..) => self.end(cx, call, Outcome::Rejected),
            _ => self.end(cx, call, Outcome::Ok),
        }
    }

    /// Ends a call, or schedules the retry of an `acquire`.
    fn end(&mut self, cx: &mut ClientCx, call: Call, outcome: Outcome) {
        let retries = outcome == Outcome::Refused || outcome.unknown() && !self.interrupted;
        match (&call.command, call.kind) {
            (Command::Lock(hold, _), CallKind::Acquire(until)) if retries => {
                let pause = self.settings.duration("acquire.retry");
                if until.is_some_and(|until| cx.clock(ClockKind::Mono).plus(pause) >= until) {
                    return cx.too_late(call.task, hold.lock, outcome);
                }
                self.resting.set_timer(cx, Some(pause), call);
            }
            (Command::Lock(hold, _), _) => cx.answer(call.task, hold.lock, Ask::Acquire, outcome),
            (Command::Unlock(lock, _), _) => cx.answer(call.task, *lock, Ask::Release, outcome),
            (_, CallKind::Cell(cell)) => cx.cell_failed(cell, outcome),
            (command, _) => {
                if let (Command::Rows(rows), true) = (command, outcome.unknown())
                    && let Some(attempt) = rows.attempt
                {
                    cx.unanswered(attempt);
                }
                cx.finish(call.task, outcome);
            }
        }
    }

    fn has_work_in_session(&self) -> bool {
        self.in_transaction || !self.holds.is_empty()
    }

    /// Ends everything that depends on the connection.
    fn lose_session(&mut self, cx: &mut ClientCx, outcome: Outcome) {
        self.interrupted = self.has_work_in_session();
        let mut calls = std::mem::take(&mut self.unsent);
        calls.append(&mut self.sent.take_where(cx, |_| true));
        self.failed = calls.iter().map(Call::statement).collect();
        if !calls.is_empty() {
            let was_open = matches!(self.link.state, LinkState::Open(_));
            report_failure(cx, if was_open { &NO_ANSWER } else { &NOT_SENT });
        }
        if self.interrupted {
            calls.append(&mut self.resting.take_where(cx, |_| true));
        }
        for call in calls {
            self.end(cx, call, outcome);
        }
        let timed_out = outcome == Outcome::Timeout;
        let why = if timed_out { BeliefEnd::Disconnected } else { BeliefEnd::Notice };
        self.drop_holds(cx, Scope::Transaction, why);
        self.drop_holds(cx, Scope::Session, why);
        if timed_out { self.link.close(cx) } else { self.link.abandon(cx) }
    }

    fn dial_next(&mut self, cx: &mut ClientCx) {
        if !self.link.dial_next(cx, self.timeout()) {
            self.lose_session(cx, Outcome::Closed);
        }
    }
}

fn report_failure(cx: &mut ClientCx, spec: &'static EventSpec) {
    let report = Report::Fails(cx.me()).sealed();
    cx.note(Testimony::Own(OwnEvent { report, ..spec.event() }));
}

fn statement_note(text: &str) -> Option<Testimony> {
    Some(Testimony::Own(OwnEvent { text: Some(text.into()), ..STATEMENT.event() }))
}

fn set_results(cx: &mut ClientCx, results: [(Option<usize>, bool); 2]) {
    for (place, value) in results {
        place.into_iter().for_each(|place| cx.set_local(place, value.into()));
    }
}

fn row_call(
    cx: &mut ClientCx,
    task: usize,
    statement: &Rc<RowStatement>,
    role: &WorkRole,
) -> RowCall {
    let locals = cx.locals().to_vec();
    let writes = role.writes != Targets::NONE;
    let attempt = writes.then(|| cx.attempt(task, role, statement.content(&locals)));
    let section = attempt.map_or_else(|| cx.reading_section(task, role), |attempt| attempt.section);
    if let Some(place) = role.rowcount {
        cx.set_local(place, 0);
    }
    RowCall {
        statement: statement.clone(),
        locals,
        rowcount: role.rowcount,
        section,
        attempt,
        is_kept: role.is_kept,
        guards: role.guards.clone(),
    }
}

impl LockClient for PostgresClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let queues = self.settings.choice("acquire.wait") == "queue";
        let patience = if queues { Patience::Wait(call.within) } else { Patience::Try };
        self.lock(cx, call, patience, CallKind::Acquire(call.deadline(cx)))
    }

    /// An advisory lock has no TTL, so a heartbeat can only test the session.
    fn renew(&mut self, cx: &mut ClientCx, LockCall { task, within, .. }: LockCall) -> Flow {
        let (command, note) = (Command::Ping, Some(Testimony::Own(PING.event())));
        self.submit(cx, Call { task, verb: "ping", command, note, within, kind: CallKind::Once })
    }

    fn release(
        &mut self,
        cx: &mut ClientCx,
        LockCall { task, lock, within, .. }: LockCall,
    ) -> Flow {
        let latest = self.holds_of(lock).rfind(|own| own.hold.scope == Scope::Session);
        let mode = latest.map_or(Mode::Exclusive, |own| own.hold.mode);
        let command = Command::Unlock(lock, mode);
        let note = asks(lock, Ask::Release, true, Some(self.timeout()));
        self.submit(cx, Call { task, verb: "release", command, note, within, kind: CallKind::Once })
    }

    fn call(&mut self, cx: &mut ClientCx, task: usize, op: &OwnOp) -> Flow {
        let kind = CallKind::Once;
        match op.get() {
            Some(&Instruction::TryAcquire(lock, mode)) => {
                self.lock(cx, LockCall { task, lock, mode, within: None }, Patience::Try, kind)
            }
            Some(Instruction::Advisory(call)) => self.advisory(cx, task, call, op.role.rowcount),
            Some(Instruction::Abort) if self.in_transaction => {
                let (command, note) = (Command::Rollback, statement_note("ABORT"));
                self.submit(cx, Call { task, verb: "rollback", command, note, within: None, kind })
            }
            Some(Instruction::Abort) => {
                cx.abandon_section(task);
                Flow::Done(Outcome::Ok)
            }
            Some(Instruction::Send { verb, what, line, within }) => {
                let (command, report) = match what {
                    Sent::Fixed(command) => (command.clone(), None),
                    Sent::Rows(statement) => {
                        let rows = row_call(cx, task, statement, &op.role);
                        let report =
                            rows.attempt.and_then(|attempt| Report::Sends(attempt).sealed());
                        (Command::Rows(Rc::new(rows)), report)
                    }
                };
                let event = OwnEvent { text: Some(line.clone()), report, ..STATEMENT.event() };
                let note = Some(Testimony::Own(event));
                self.submit(cx, Call { task, verb, command, note, within: *within, kind })
            }
            None => Flow::Done(Outcome::Refused),
        }
    }

    fn access(&mut self, cx: &mut ClientCx, access: CellAccess) -> Flow {
        let CellAccess { call: cell @ CellCall { task, within, .. }, name: verb, .. } = access;
        let (command, note) = (Command::Cell(access.request), Some(access.note));
        self.submit(cx, Call { task, verb, command, note, within, kind: CallKind::Cell(cell) })
    }

    fn on_message(&mut self, cx: &mut ClientCx, (_, conn): (ProcId, ConnId), body: &Body) {
        let Some(Response(reply, status)) = body.get() else { return };
        match (self.link.state, reply) {
            _ if self.link.conn() != Some(conn) => {}
            (LinkState::Dialing(..), Reply::Closed) => self.dial_next(cx),
            (LinkState::Dialing(.., timer), _) => {
                cx.cancel(timer);
                self.link.state = LinkState::Open(conn);
                for call in std::mem::take(&mut self.unsent) {
                    self.send(cx, call);
                }
            }
            (_, Reply::Closed) => self.lose_session(cx, Outcome::Closed),
            _ => {
                let Some(call) = self.sent.take(cx, body.request) else { return };
                self.answered(cx, call, reply);
                if *status != TransactionStatus::InTransaction {
                    self.drop_holds(cx, Scope::Transaction, BeliefEnd::Notice);
                }
            }
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, request: u64) {
        if matches!(self.link.state, LinkState::Dialing(_, number, _) if number == request) {
            self.dial_next(cx);
        } else if self.sent.get(request).is_some() {
            self.lose_session(cx, Outcome::Timeout);
        } else if let Some(call) = self.resting.take(cx, request) {
            self.send(cx, call);
            if self.link.state == LinkState::Reset {
                self.lose_session(cx, Outcome::Closed);
            }
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, _peer: ProcId, conn: ConnId) {
        match self.link.state {
            _ if self.link.conn() != Some(conn) => {}
            LinkState::Dialing(..) => self.dial_next(cx),
            _ if self.sent.is_empty() && self.has_work_in_session() => {
                self.link.state = LinkState::Reset;
            }
            _ => self.lose_session(cx, Outcome::Closed),
        }
    }

    fn on_exit(&mut self, cx: &mut ClientCx) {
        self.link.close(cx);
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        self.sent.get(request).or(self.resting.get(request)).map(|call| call.task)
    }

    fn on_crash(&mut self) {
        self.link.state = LinkState::Closed;
        self.unsent.clear();
        self.sent.clear();
        self.resting.clear();
        self.holds.clear();
        (self.in_transaction, self.interrupted) = (false, false);
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.settings = Rc::new(settings.clone());
    }
}
