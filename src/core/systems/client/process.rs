//! The client process: passes a program's lock calls to the library, and talks to the resources.

use std::ops::RangeInclusive;
use std::rc::Rc;

use super::beliefs::ClientState;
use super::cell_calls::{CallKind, CellAccess, CellCall};
use super::context::ClientCx;
use super::data_flow::line_bit;
use super::library::{LockCall, LockClient};
use super::operations::{Declaration, JobSubject, Op};
use super::sections::OperationKind;
use crate::judge::{
    Ask, BeliefEnd, CellId, Cells, LockId, Mode, SectionEnd, Subject, Targets, Testimony, Token,
    Write,
};
use crate::sim::insides::Insides;
use crate::sim::{
    Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Expr, Flow, Micros, Outcome, ProcId, TimerId,
    Waiting,
};
use crate::systems::resource::{Condition, Reply, Request, Terms};
use crate::systems::{Body, Fact, Locks, OwnOp, Settings, Vocabulary};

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
struct OpenCall {
    number: u64,
    home: ProcId,
    /// The connection that carried the request.
    conn: Option<ConnId>,
    call: CellCall,
    timer: TimerId,
}

/// A client process.
#[derive(Clone, Debug)]
pub struct Client {
    pub(super) state: ClientState,
    pub(super) library: Box<dyn LockClient>,
    open: Vec<OpenCall>,
    /// The numbers of the requests from before each task started anew.
    abandoned: Vec<(usize, RangeInclusive<u64>)>,
    /// The cells that each lock covers.
    under: Rc<[(LockId, CellId)]>,
    homes: Rc<[ProcId]>,
    /// The server that keeps cells. The library sends the operations on those.
    database: Option<ProcId>,
    /// The gateway in front of the resources. This client may bypass it.
    gateway: Option<ProcId>,
    bypasses: bool,
    /// Where programs fence by themselves, a claim is always checked.
    fences_claims: bool,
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
            state: ClientState::new(settings),
            library,
            open: Vec::new(),
            abandoned: Vec::new(),
            under: vocabulary.locked().into(),
            homes: vocabulary.homes.as_slice().into(),
            database: vocabulary.database,
            gateway: vocabulary.gateway,
            bypasses: settings.client_id("gateway.bypass") == id,
            fences_claims: vocabulary.fences,
            id: id.into(),
            timeout: settings.duration("request.timeout"),
        }
    }

    /// The same client with a program that has `locked` lines for these locks.
    pub(crate) fn declaring(mut self, locks: Vec<LockId>) -> Client {
        self.state.declared = locks;
        self
    }

    fn own_word(&mut self, cx: &mut Cx<'_, Locks>, task: usize, own: &OwnOp) -> Flow {
        let cx = &mut ClientCx::new(cx, &mut self.state);
        match own.get() {
            Some(&Declaration::Locked(lock, mode, _)) => {
                if !cx.state.believes(lock)
                    && let Some((grant, token)) = self.library.earned(cx, lock)
                {
                    cx.believe((task, lock), mode, grant, token, None);
                }
                cx.declare_locked((task, lock), mode, own.role.is_on_lock)
            }
            Some(&Declaration::Unlocked(lock)) => cx.release(task, lock),
            None => {
                if let Some(lock) = own.role.tries.filter(|lock| !cx.state.believes(*lock)) {
                    cx.note(Testimony::Ask { lock, ask: Ask::Acquire, first: true, within: None });
                }
                return self.library.call(cx, task, own);
            }
        }
        Flow::Declared
    }

    fn check(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) -> Flow {
        let holds = self.state.in_time(cx, lock);
        cx.note(Testimony::Check(lock, holds, self.state.deadline(lock)));
        if holds {
            return Flow::Done(Outcome::Ok);
        }
        self.state.doubt(cx, lock, BeliefEnd::Deadline);
        Flow::Done(Outcome::Lost)
    }

    /// Sends a read, a write or a claim and waits for the answer.
    fn at_resource(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        (cell, lock, fence): (CellId, LockId, Option<&Expr>),
        within: Option<Micros>,
        action: ResourceOp,
    ) -> Flow {
        let home = self.homes[usize::from(cell.0)];
        let kind = match action {
            ResourceOp::Read { .. } => OperationKind::Read(cell),
            ResourceOp::Write(..) => OperationKind::Write,
            ResourceOp::Claim => OperationKind::Other,
        };
        let mut op = self.state.operation(cx, task, (cell, lock), kind);
        if let Some(token) = fence {
            (op.token, op.fenced) = (Some(Token(token.eval(cx.locals()))), true);
        }
        let site = (task, cx.pc(task));
        let (name, request, note, kind) = match action {
            ResourceOp::Read { place } => {
                let line = line_bit(site.1);
                self.state.work.note_read(line, cell, None);
                ("read", Request::Read(op), Testimony::Read(op), CallKind::Read { place, line })
            }
            ResourceOp::Write(mut write, condition) => {
                let work = &mut self.state.work;
                write.number =
                    work.number(op.section, site, Some(cell), write.value, write.to_come());
                let known = work.known(op.section, cell);
                let fresh = condition.as_deref() == Some(&Condition::Fresh);
                let request = Request::Write(op, write, Terms { known, condition });
                let kind =
                    CallKind::Write { number: write.number, insists: write.retries_rejection };
                let name = if fresh { "insert" } else { "write" };
                (name, request, Testimony::Write(op, write), kind)
            }
            ResourceOp::Claim => {
                (op.claims, op.fenced) = (true, self.fences_claims);
                ("claim", Request::Claim(op), Testimony::Claim(op), CallKind::Claim)
            }
        };
        let call = CellCall { task, op, within, kind };
        if Some(home) == self.database {
            let access = CellAccess { call, name, request, note };
            return self.library.access(&mut ClientCx::new(cx, &mut self.state), access);
        }
        let number = self.state.request();
        let body = Body::new(name, number, request).with_token(op.token);
        let home = self.gateway.filter(|_| !self.bypasses).unwrap_or(home);
        cx.ask(home, body, Some(note));
        let conn = cx.connection(home);
        let until = cx.clock(ClockKind::Mono).plus(within.unwrap_or(self.timeout));
        let timer = cx.timer(ClockKind::Mono, until, number << 1 | 1);
        self.open.push(OpenCall { number, home, conn, call, timer });
        Flow::Wait(Waiting { verb: name, on: home, until: Some(until) })
    }

    /// A cell of the next resource that the lock covers, after the resource of `after`.
    fn next_home(&self, lock: LockId, after: Option<CellId>) -> Option<CellId> {
        let home = |cell: usize| self.homes.get(cell).copied();
        let past = after.and_then(|cell| home(usize::from(cell.0)));
        let cells = self.under.iter().filter(|u| u.0 == lock).map(|u| u.1);
        let cells = cells.filter(|c| home(usize::from(c.0)) != self.database);
        // Visit the resources in order, each once.
        let behind = cells.filter(|c| past.is_none() || home(usize::from(c.0)) > past);
        behind.min_by_key(|c| (home(usize::from(c.0)), *c))
    }

    fn write(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        cell: (CellId, LockId, Option<&Expr>),
        within: Option<Micros>,
        (value, write): (&Expr, Write),
        condition: &Option<Rc<Condition>>,
    ) -> Flow {
        // Each write can make the judge search all earlier ones for a cycle.
        cx.charge_calls(5);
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
        // A test of the cell's value may confirm the older read.
        let may_confirm = tests.has(cell.0) && condition.as_deref() != Some(&Condition::Version);
        let older_read = write.older_read.filter(|_| !may_confirm);
        let write = Write { value, tests, older_read, ..write };
        self.at_resource(cx, task, cell, within, ResourceOp::Write(write, condition))
    }

    fn take(&mut self, cx: &mut Cx<'_, Locks>, number: u64) -> Option<OpenCall> {
        let index = self.open.iter().position(|c| c.number == number)?;
        let call = self.open.remove(index);
        cx.cancel(call.timer);
        Some(call)
    }

    fn answered(&mut self, cx: &mut Cx<'_, Locks>, call: CellCall, reply: Reply) {
        let CellCall { task, op, within, .. } = call;
        if matches!(reply, Reply::Claimed)
            && let Some(next) = self.next_home(op.lock, Some(op.cell))
        {
            cx.note(Testimony::Told(op.section, Outcome::Ok, None));
            self.at_resource(cx, task, (next, op.lock, None), within, ResourceOp::Claim);
        } else {
            ClientCx::new(cx, &mut self.state).cell_answered(call, reply);
        }
    }

    fn unanswered(&mut self, cx: &mut Cx<'_, Locks>, open: OpenCall, outcome: Outcome) {
        ClientCx::new(cx, &mut self.state).cell_failed(open.call, outcome);
        // A client that stops waiting abandons the connection. The next request opens a new one.
        // Messages on the old connection may still arrive after that request.
        cx.hang_up(open.home, open.conn);
    }
}

impl Actor<Locks> for Client {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        self.library.on_start(&mut ClientCx::new(cx, &mut self.state));
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        self.for_request(cx, body.request, &mut |me, cx| me.receive(cx, from, conn, body));
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        if self.state.on_timer(cx, key) {
            return;
        }
        self.for_request(cx, key >> 1, &mut |me, cx| me.time_out(cx, key));
    }

    fn on_respawn(&mut self, task: usize) {
        self.abandoned.retain(|(of, _)| *of != task);
        self.abandoned.push((task, 0..=self.state.last_request()));
    }

    fn task_of(&self, body: &Body) -> Option<usize> {
        self.task_of_request(body.request).or_else(|| self.library.task_told(body))
    }

    fn task_of_timer(&self, key: u64) -> Option<usize> {
        self.task_of_request(key >> 1)
    }

    fn on_call(&mut self, cx: &mut Cx<'_, Locks>, task: usize, op: &Op) -> Flow {
        let state = &mut self.state;
        state.token_locals.retain(|own| own.0 != task);
        let call =
            |lock: &LockId| LockCall { task, lock: *lock, mode: Mode::Exclusive, within: None };
        match op {
            Op::Acquire { lock, mode, within, token } => {
                state.token_locals.extend(token.map(|place| (task, place)));
                let call = LockCall { mode: *mode, within: *within, ..call(lock) };
                self.library.acquire(&mut ClientCx::new(cx, state), call)
            }
            Op::Step { lock, mode, step } => {
                let call = LockCall { mode: *mode, ..call(lock) };
                self.library.step(&mut ClientCx::new(cx, state), call, *step)
            }
            Op::Renew { lock } => self.library.renew(&mut ClientCx::new(cx, state), call(lock)),
            Op::Release { lock } => {
                state.work.releases(cx, task);
                self.library.release(&mut ClientCx::new(cx, state), call(lock))
            }
            Op::Own(_, own) => self.own_word(cx, task, own),
            Op::Check { lock } => self.check(cx, *lock),
            Op::GiveUp { lock } => {
                state.give_up(cx, *lock);
                Flow::Done(Outcome::Ok)
            }
            Op::Read { cell, lock, place, fence, within } => self.at_resource(
                cx,
                task,
                (*cell, *lock, fence.as_ref()),
                *within,
                ResourceOp::Read { place: *place },
            ),
            Op::Write { cell, lock, value, fence, condition, within, template, then, reads } => {
                let ahead = then.with(cx.locals());
                let (more, then) = (ahead.meets(Targets::CELLS), ahead.without(Targets::CELLS));
                let older_read = state.work.older_read(*reads, *cell);
                let write = (value, Write { more, then, older_read, ..*template });
                self.write(cx, task, (*cell, *lock, fence.as_ref()), *within, write, condition)
            }
            Op::Claim { lock, within } => match self.next_home(*lock, None) {
                Some(cell) => {
                    self.at_resource(cx, task, (cell, *lock, None), *within, ResourceOp::Claim)
                }
                None => Flow::Done(Outcome::Ok),
            },
            Op::Begin => {
                state.work.begin(cx, task);
                Flow::Done(Outcome::Ok)
            }
            Op::Abort => {
                state.work.end(cx, task, SectionEnd::Aborted);
                Flow::Done(Outcome::Ok)
            }
            Op::Job { name, subject, writes } => {
                let subject = subject_now(cx, subject);
                let section = state.work.section_of_job(cx, task, (*name, subject));
                cx.note(Testimony::Job { section, job: *name, subject, writes: *writes });
                Flow::Declared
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
        self.library.on_closed(&mut ClientCx::new(cx, &mut self.state), peer, conn);
    }

    /// The library closes as at the end of the program, but the work is cut short as in a crash.
    fn on_shut_down(&mut self, cx: &mut Cx<'_, Locks>) {
        self.end_all(cx, BeliefEnd::Crashed, SectionEnd::Crashed);
        self.library.on_exit(&mut ClientCx::new(cx, &mut self.state));
    }

    fn on_crash(&mut self, cx: &mut Cx<'_, Locks>, _how: CrashKind) {
        self.end_all(cx, BeliefEnd::Crashed, SectionEnd::Crashed);
        self.open.clear();
        self.library.on_crash();
        self.state.forget();
    }

    fn on_exit(&mut self, cx: &mut Cx<'_, Locks>) {
        self.end_all(cx, BeliefEnd::Exited, SectionEnd::Exited);
        self.library.on_exit(&mut ClientCx::new(cx, &mut self.state));
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.timeout = settings.duration("request.timeout");
        self.state.configure(settings);
        self.bypasses = settings.client_id("gateway.bypass") == &*self.id;
        self.library.on_settings(settings);
    }

    fn insides(&self, now: Micros, clocks: &Clocks) -> Insides {
        Insides { timers: self.library.timers(now, clocks), ..Insides::default() }
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts(now, clocks)
    }
}

impl Client {
    fn receive(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        match body.get::<Reply>() {
            Some(reply) => {
                if let Some(open) = self.take(cx, body.request) {
                    self.answered(cx, open.call, *reply);
                }
            }
            None => {
                self.library.on_message(&mut ClientCx::new(cx, &mut self.state), (from, conn), body)
            }
        }
    }

    fn time_out(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        if key & 1 == 0 {
            self.library.on_timer(&mut ClientCx::new(cx, &mut self.state), key >> 1);
        } else if let Some(call) = self.take(cx, key >> 1) {
            self.unanswered(cx, call, Outcome::Timeout);
        }
    }

    /// Handles news of a request. A task that has started anew since does not hear of it, nor of
    /// the requests that follow from it.
    fn for_request(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        number: u64,
        act: &mut impl FnMut(&mut Client, &mut Cx<'_, Locks>),
    ) {
        let found = self.abandoned.iter().find(|(task, numbers)| {
            numbers.contains(&number) && self.task_of_request(number) == Some(*task)
        });
        let Some(&(task, _)) = found else { return act(self, cx) };
        let first = self.state.last_request() + 1;
        cx.without_task(task, &mut |cx| act(self, cx));
        self.abandoned.push((task, first..=self.state.last_request()));
    }

    fn task_of_request(&self, number: u64) -> Option<usize> {
        let call = self.open.iter().find(|c| c.number == number).map(|c| c.call.task);
        call.or_else(|| self.library.task_of(number))
    }

    fn end_all(&mut self, cx: &mut Cx<'_, Locks>, belief: BeliefEnd, section: SectionEnd) {
        let held: Vec<LockId> = self.state.held.iter().map(|h| h.0).collect();
        for lock in held {
            self.state.doubt(cx, lock, belief);
        }
        self.state.work.close_all(cx, section);
    }
}

fn subject_now(cx: &Cx<'_, Locks>, subject: &JobSubject) -> Subject {
    match subject {
        JobSubject::AtHand => Subject::None,
        JobSubject::Value(expr) => Subject::Value(expr.eval(cx.locals())),
        JobSubject::Period(span) => {
            Subject::Period(cx.clock(ClockKind::Wall).0.div_euclid(span.0.cast_signed().max(1)))
        }
    }
}
