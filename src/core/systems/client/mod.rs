//! The client process: runs a program's operations and tracks its beliefs, sections and requests.
//!
//! A system adds only the protocol for its servers ([`LockClient`]). Beliefs and resource
//! operations are the same for all systems.

pub(super) mod data_flow;
pub(super) mod operations;
pub(super) mod sections;
pub(super) mod state;

use std::rc::Rc;

use super::resource::{Condition, Reply, Request, Terms};
use super::settings::Settings;
use super::{Body, Fact, Locks, Piece, Vocabulary};
use crate::judge::{
    Ask, BeliefEnd, CellId, Cells, LockId, Mode, Rejection, Section, SectionEnd, Testimony, Write,
};
use crate::sim::{
    Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Expr, Flow, Micros, Outcome, ProcId, TimerId,
    Waiting,
};
use operations::{LockStep, Op};
use state::ClientState;

impl std::fmt::Debug for dyn LockClient {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("LockClient")
    }
}

/// A system's client library, which talks to the system's servers.
///
/// The library sends requests and tells the [`ClientState`] when a belief begins or ends.
pub trait LockClient {
    /// A copy for a keyframe or a fork.
    fn boxed(&self) -> Box<dyn LockClient>;
    /// A task asks for a lock.
    fn acquire(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
        mode: Mode,
        within: Option<Micros>,
    ) -> Flow;
    /// A task runs a single step of acquiring a lock. Programs contain such steps only if
    /// [`super::System::stepless`] returns `None`.
    fn step(
        &mut self,
        _cx: &mut Cx<'_, Locks>,
        _desk: &mut ClientState,
        _task: usize,
        _lock: LockId,
        _mode: Mode,
        _step: LockStep,
    ) -> Flow {
        Flow::Done(Outcome::Refused)
    }
    /// A task renews its lock.
    fn renew(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
    ) -> Flow;
    /// A task releases its lock.
    fn release(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
    ) -> Flow;
    /// The process starts or restarts. A library with a persistent connection opens it here.
    fn on_start(&mut self, _cx: &mut Cx<'_, Locks>, _desk: &mut ClientState) {}
    /// The program has ended and the process exits cleanly. The library shuts down here.
    fn on_exit(&mut self, _cx: &mut Cx<'_, Locks>, _desk: &mut ClientState) {}
    /// Handles a message from a server on the given connection.
    fn on_message(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        from: (ProcId, ConnId),
        body: &Body,
    );
    /// A timer whose key came from [`ClientState::key`].
    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, request: u64);
    /// A connection to a server closed. Requests on this or an older connection will get no reply.
    fn on_closed(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        peer: ProcId,
        conn: ConnId,
    );
    /// The task that waits for a pending request.
    fn task_of(&self, _request: u64) -> Option<usize> {
        None
    }
    /// The task that a server's message will wake, if the message is not a reply.
    fn task_told(&self, _body: &Body) -> Option<usize> {
        None
    }
    /// The library's own facts at these clock readings, shown beside the client state.
    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<Fact> {
        Vec::new()
    }
    /// The process died.
    fn on_crash(&mut self);
    /// Settings changed.
    fn on_settings(&mut self, settings: &Settings);
}

impl Clone for Box<dyn LockClient> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

/// A lock library's pending requests and their timeouts.
#[derive(Clone, Debug)]
pub struct Requests<T> {
    open: Vec<(u64, T, Option<TimerId>)>,
}

impl<T> Default for Requests<T> {
    fn default() -> Self {
        Requests { open: Vec::new() }
    }
}

impl<T> Requests<T> {
    /// Adds a request. With `within`, sets a timer whose key is [`ClientState::key`] of the request
    /// number.
    pub fn add(&mut self, cx: &mut Cx<'_, Locks>, number: u64, within: Option<Micros>, what: T) {
        let timer = within.map(|span| {
            let deadline = cx.clock(ClockKind::Mono).plus(span);
            cx.timer(ClockKind::Mono, deadline, ClientState::key(number))
        });
        self.open.push((number, what, timer));
    }

    /// Removes a request that was answered or timed out. Returns `None` if it was abandoned
    /// earlier.
    pub fn take(&mut self, cx: &mut Cx<'_, Locks>, number: u64) -> Option<T> {
        let index = self.open.iter().position(|r| r.0 == number)?;
        let (_, what, timer) = self.open.remove(index);
        if let Some(timer) = timer {
            cx.cancel(timer);
        }
        Some(what)
    }

    /// Removes and returns all requests that match `lost`, for example after their connection
    /// closed.
    pub fn take_where(&mut self, cx: &mut Cx<'_, Locks>, lost: impl Fn(&T) -> bool) -> Vec<T> {
        let lost: Vec<u64> = self.open.iter().filter(|r| lost(&r.1)).map(|r| r.0).collect();
        lost.into_iter().filter_map(|number| self.take(cx, number)).collect()
    }

    /// Looks up a pending request.
    pub fn get(&self, number: u64) -> Option<&T> {
        self.open.iter().find(|r| r.0 == number).map(|r| &r.1)
    }

    /// Forgets all requests. Their timers die with the process.
    pub fn clear(&mut self) {
        self.open.clear();
    }
}

/// An operation on a resource.
#[derive(Clone, Debug)]
enum ResourceOp {
    /// Reads into a local.
    Read { place: usize },
    /// Writes a cell. The write's number is assigned later.
    Write(Write, Option<Rc<Condition>>),
    /// Claims this resource, then the next resource that the lock guards.
    Claim,
}

#[derive(Clone, Copy, Debug)]
enum ResourceCall {
    Read { cell: CellId, place: usize },
    Write { cell: CellId, number: u32 },
    Claim { cell: CellId, within: Option<Micros> },
}

#[derive(Clone, Copy, Debug)]
struct OpenCall {
    number: u64,
    task: usize,
    section: Section,
    lock: LockId,
    home: ProcId,
    /// The connection that carried the request.
    conn: Option<ConnId>,
    call: ResourceCall,
    timer: TimerId,
}

/// A client process.
#[derive(Clone, Debug)]
pub struct Client {
    desk: ClientState,
    library: Box<dyn LockClient>,
    open: Vec<OpenCall>,
    /// The cells that each lock covers.
    under: Vec<(LockId, CellId)>,
    homes: Vec<ProcId>,
    /// The gateway in front of the resources. This client may bypass it.
    gateway: Option<ProcId>,
    bypasses: bool,
    id: Rc<str>,
    timeout: Micros,
}

impl Client {
    /// The client with this id, which talks to its lock service through `library`.
    pub fn new(
        id: &str,
        settings: &Settings,
        library: Box<dyn LockClient>,
        vocabulary: &Vocabulary,
    ) -> Client {
        Client {
            desk: ClientState::new(settings),
            library,
            open: Vec::new(),
            under: vocabulary.locked(),
            homes: vocabulary.homes.clone(),
            gateway: vocabulary.gateway,
            bypasses: settings.name("gateway.bypass") == id,
            id: id.into(),
            timeout: settings.span("request.timeout"),
        }
    }

    fn check(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) -> Flow {
        let holds = self.desk.in_time(cx, lock);
        cx.note(Testimony::Check(lock, holds));
        if holds {
            return Flow::Done(Outcome::Ok);
        }
        self.desk.doubt(cx, lock, BeliefEnd::Deadline);
        Flow::Done(Outcome::Lost)
    }

    /// Sends a read, a write or a claim and waits for the answer.
    fn at_resource(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        (cell, lock): (CellId, LockId),
        within: Option<Micros>,
        deed: ResourceOp,
    ) -> Flow {
        let home = self.homes[usize::from(cell.0)];
        let kind = match deed {
            ResourceOp::Read { .. } => sections::OperationKind::Read(cell),
            ResourceOp::Write(..) => sections::OperationKind::Write,
            ResourceOp::Claim => sections::OperationKind::Other,
        };
        let mut op = self.desk.operation(cx, task, (cell, lock), kind);
        let number = self.desk.request();
        let site = (task, cx.pc(task));
        let (name, request, note, call) = match deed {
            ResourceOp::Read { place } => {
                let call = ResourceCall::Read { cell, place };
                ("read", Request::Read(op), Testimony::Read(op), call)
            }
            ResourceOp::Write(mut write, condition) => {
                let work = &mut self.desk.work;
                write.number = work.number(op.section, site, cell, write.value);
                let known = work.known(op.section, cell);
                let fresh = condition.as_deref() == Some(&Condition::Fresh);
                let request = Request::Write(op, write, Terms { known, condition });
                let call = ResourceCall::Write { cell, number: write.number };
                let name = if fresh { "insert" } else { "write" };
                (name, request, Testimony::Write(op, write), call)
            }
            ResourceOp::Claim => {
                op.claims = true;
                let call = ResourceCall::Claim { cell, within };
                ("claim", Request::Claim(op), Testimony::Claim(op), call)
            }
        };
        let body = Body::new(name, number, request).with_token(op.token);
        let home = self.gateway.filter(|_| !self.bypasses).unwrap_or(home);
        cx.ask(home, body, Some(note));
        let conn = cx.connection(home);
        let until = cx.clock(ClockKind::Mono).plus(within.unwrap_or(self.timeout));
        let timer = cx.timer(ClockKind::Mono, until, number << 1 | 1);
        let section = op.section;
        self.open.push(OpenCall { number, task, section, lock, home, conn, call, timer });
        Flow::Wait(Waiting { verb: name, on: home, until: Some(until) })
    }

    /// A cell of the next resource that the lock covers, after the resource of `after`.
    fn next_home(&self, lock: LockId, after: Option<CellId>) -> Option<CellId> {
        let home = |cell: usize| self.homes.get(cell).copied();
        let past = after.and_then(|cell| home(usize::from(cell.0)));
        let cells = self.under.iter().filter(|u| u.0 == lock).map(|u| u.1);
        // Visit the resources in order, each once.
        let behind = cells.filter(|c| past.is_none() || home(usize::from(c.0)) > past);
        behind.min_by_key(|c| (home(usize::from(c.0)), *c))
    }

    fn write(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        cell: (CellId, LockId),
        within: Option<Micros>,
        (value, more, from): (&Expr, bool, Cells),
        condition: &Option<Rc<Condition>>,
    ) -> Flow {
        let value = value.eval(cx.locals());
        let condition = condition.as_ref().map(|condition| match condition.as_ref() {
            // The client binds its locals before sending. The resource reads the cells on arrival.
            Condition::Cells(expr) => {
                let cells = self.homes.len();
                let local = |p: usize| cx.locals().get(p.checked_sub(cells)?).copied();
                Rc::new(Condition::Cells(expr.bound(&local)))
            }
            _ => condition.clone(),
        });
        let tests = condition.as_ref().map_or(Cells::default(), |c| c.tests(cell.0));
        let write = Write { number: 0, value, more, from, tests };
        self.at_resource(cx, task, cell, within, ResourceOp::Write(write, condition))
    }

    fn take(&mut self, cx: &mut Cx<'_, Locks>, number: u64) -> Option<OpenCall> {
        let index = self.open.iter().position(|c| c.number == number)?;
        let call = self.open.remove(index);
        cx.cancel(call.timer);
        Some(call)
    }

    fn answered(&mut self, cx: &mut Cx<'_, Locks>, call: OpenCall, reply: Reply) {
        let outcome = match reply {
            Reply::Value(value, version, served) => {
                cx.note(Testimony::Learn(served));
                if let ResourceCall::Read { cell, place } = call.call {
                    cx.set_local(place, value);
                    self.desk.work.know(call.section, cell, version, true);
                }
                Outcome::Ok
            }
            Reply::Accepted(version) => {
                cx.note(Testimony::Told(call.section, Outcome::Ok));
                if let ResourceCall::Write { cell, .. } = call.call {
                    self.desk.work.know(call.section, cell, version, false);
                }
                Outcome::Ok
            }
            Reply::Claimed => {
                cx.note(Testimony::Told(call.section, Outcome::Ok));
                if let ResourceCall::Claim { cell, within } = call.call
                    && let Some(next) = self.next_home(call.lock, Some(cell))
                {
                    self.at_resource(cx, call.task, (next, call.lock), within, ResourceOp::Claim);
                    return;
                }
                Outcome::Ok
            }
            Reply::Rejected(why) => {
                cx.note(Testimony::Told(call.section, Outcome::Rejected));
                self.refused(cx, &call, why);
                Outcome::Rejected
            }
        };
        cx.finish(call.task, outcome);
    }

    fn refused(&mut self, cx: &mut Cx<'_, Locks>, call: &OpenCall, why: Rejection) {
        if let ResourceCall::Write { number, .. } = call.call {
            let outdated = matches!(why, Rejection::Version | Rejection::Unmet(_));
            self.desk.work.refused(cx, call.section, number, outdated);
        }
        // Another client has been granted the lock since, or the lock service denies this holder.
        if matches!(why, Rejection::Lower(_) | Rejection::NotHolder) {
            self.desk.doubt(cx, call.lock, BeliefEnd::Refused);
        }
    }

    fn unanswered(&mut self, cx: &mut Cx<'_, Locks>, call: OpenCall, outcome: Outcome) {
        if let ResourceCall::Write { number, .. } = call.call {
            self.desk.work.unanswered(call.section, number);
        }
        cx.note(Testimony::Told(call.section, outcome));
        // A client that stops waiting abandons the connection. The next request opens a new one.
        // Messages on the old connection may still arrive after that request.
        cx.hang_up(call.home, call.conn);
        cx.finish(call.task, outcome);
    }
}
impl Actor<Locks> for Client {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        self.library.on_start(cx, &mut self.desk);
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        match body.get::<Reply>() {
            Some(reply) => {
                if let Some(call) = self.take(cx, body.request) {
                    self.answered(cx, call, *reply);
                }
            }
            None => self.library.on_message(cx, &mut self.desk, (from, conn), body),
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        if self.desk.on_timer(cx, key) {
            return;
        }
        if key & 1 == 0 {
            self.library.on_timer(cx, &mut self.desk, key >> 1);
        } else if let Some(call) = self.take(cx, key >> 1) {
            self.unanswered(cx, call, Outcome::Timeout);
        }
    }

    fn task_of(&self, body: &Body) -> Option<usize> {
        self.task_of_request(body.request).or_else(|| self.library.task_told(body))
    }

    fn task_of_timer(&self, key: u64) -> Option<usize> {
        self.task_of_request(key >> 1)
    }

    fn on_call(&mut self, cx: &mut Cx<'_, Locks>, task: usize, op: &Op) -> Flow {
        let desk = &mut self.desk;
        match op {
            Op::Acquire { lock, mode, within } => {
                self.library.acquire(cx, desk, task, *lock, *mode, *within)
            }
            Op::Step { lock, mode, step } => self.library.step(cx, desk, task, *lock, *mode, *step),
            Op::Renew { lock } => self.library.renew(cx, desk, task, *lock),
            Op::Release { lock } => {
                desk.work.releases(cx, task);
                self.library.release(cx, desk, task, *lock)
            }
            Op::Check { lock } => self.check(cx, *lock),
            Op::GiveUp { lock } => {
                desk.give_up(cx, *lock);
                Flow::Done(Outcome::Ok)
            }
            Op::Read { cell, lock, place, within } => self.at_resource(
                cx,
                task,
                (*cell, *lock),
                *within,
                ResourceOp::Read { place: *place },
            ),
            Op::Write { cell, lock, value, condition, within, more, from } => {
                let write = (value, *more, *from);
                self.write(cx, task, (*cell, *lock), *within, write, condition)
            }
            Op::Claim { lock, within } => match self.next_home(*lock, None) {
                Some(cell) => self.at_resource(cx, task, (cell, *lock), *within, ResourceOp::Claim),
                None => Flow::Done(Outcome::Ok),
            },
            Op::Begin => {
                desk.work.begin(cx, task);
                Flow::Done(Outcome::Ok)
            }
            Op::Abort => {
                desk.work.abort(cx, task);
                Flow::Done(Outcome::Ok)
            }
            Op::Job { name, writes } => {
                let section = desk.work.section(cx, task, sections::OperationKind::Other);
                cx.note(Testimony::Job { section, job: *name, writes: *writes });
                Flow::Done(Outcome::Ok)
            }
        }
    }

    fn on_closed(&mut self, cx: &mut Cx<'_, Locks>, peer: ProcId, conn: ConnId) {
        let on_it = |c: &&OpenCall| c.home == peer && c.conn <= Some(conn);
        let lost: Vec<u64> = self.open.iter().filter(on_it).map(|c| c.number).collect();
        for number in lost {
            if let Some(call) = self.take(cx, number) {
                self.unanswered(cx, call, Outcome::Closed);
            }
        }
        self.library.on_closed(cx, &mut self.desk, peer, conn);
    }

    fn on_crash(&mut self, cx: &mut Cx<'_, Locks>, _how: CrashKind) {
        self.end_all(cx, BeliefEnd::Crashed, SectionEnd::Crashed);
        self.open.clear();
        self.library.on_crash();
        self.desk.forget();
    }

    fn on_exit(&mut self, cx: &mut Cx<'_, Locks>) {
        self.end_all(cx, BeliefEnd::Exited, SectionEnd::Exited);
        self.library.on_exit(cx, &mut self.desk);
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.timeout = settings.span("request.timeout");
        self.desk.configure(settings);
        self.bypasses = settings.name("gateway.bypass") == &*self.id;
        self.library.on_settings(settings);
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (lock, held) in &self.desk.held {
            let value = match held.token {
                Some(token) => vec![Piece::Word("I hold"), Piece::Token(token)],
                None => vec![Piece::Word("I hold it")],
            };
            facts.push(Fact::Row { key: vec![Piece::Lock(*lock)], value });
            if let Some(deadline) = held.deadline {
                let clock = clocks.get(self.desk.clock());
                let (until, span) = (clock.when(now, deadline), clock.read(now).until(deadline));
                facts.push(Fact::Ring { lock: *lock, until, span });
            }
        }
        for (lock, _, token) in self.desk.last.iter().filter(|l| !self.desk.believes(l.0)) {
            let value = match token {
                Some(token) => vec![Piece::Word("no longer mine, I had"), Piece::Token(*token)],
                None => vec![Piece::Word("no longer mine")],
            };
            facts.push(Fact::Row { key: vec![Piece::Lock(*lock)], value });
        }
        facts.extend(self.library.facts(now, clocks));
        facts
    }
}

impl Client {
    fn task_of_request(&self, number: u64) -> Option<usize> {
        let call = self.open.iter().find(|c| c.number == number).map(|c| c.task);
        call.or_else(|| self.library.task_of(number))
    }

    fn end_all(&mut self, cx: &mut Cx<'_, Locks>, belief: BeliefEnd, section: SectionEnd) {
        let held: Vec<LockId> = self.desk.held.iter().map(|h| h.0).collect();
        for lock in held {
            self.desk.doubt(cx, lock, belief);
        }
        self.desk.work.close_all(cx, section);
    }
}

/// Handles a reply that the client does not hold the lock. Ends the belief and tells the requesting
/// task.
pub(super) fn refused(
    cx: &mut Cx<'_, Locks>,
    desk: &mut ClientState,
    task: usize,
    lock: LockId,
    ask: Ask,
) {
    cx.note(Testimony::Answer(lock, ask, Outcome::Refused));
    match ask {
        Ask::Renew => desk.not_renewed(cx, lock),
        _ => desk.doubt(cx, lock, BeliefEnd::Refused),
    }
    cx.finish(task, Outcome::Refused);
}

/// Ends an acquire that ran out of time. `how` is the last attempt's outcome. The program sees a
/// timeout.
pub(super) fn too_late(cx: &mut Cx<'_, Locks>, task: usize, lock: LockId, how: Outcome) {
    cx.note(Testimony::Answer(lock, Ask::Acquire, how));
    cx.finish(task, Outcome::Timeout);
}

/// The testimony for sending a request.
pub(super) fn asks(
    lock: LockId,
    ask: Ask,
    first: bool,
    within: Option<Micros>,
) -> Option<Testimony> {
    Some(Testimony::Ask { lock, ask, first, within })
}
