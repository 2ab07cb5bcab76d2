//! A minimal model of the kazoo client library and its application, for transcripts.
//!
//! The library pings to keep its session and reports connection states. The application works while
//! it believes that it holds the lock.
//!
//! Source: kazoo 2.11, `protocol/connection.py`. The read timeout is two thirds of the session
//! timeout, and kazoo pings after half of that. It drops a connection if a ping is unanswered when
//! the next is due. It starts a new session when it learns of an expiry.

use std::cell::RefCell;
use std::rc::Rc;

use lockscope_core::sim::{
    Actor, ClockKind, ConnId, CrashKind, Cx, Local, Micros, ProcId, TimerId,
};
use lockscope_core::systems::zookeeper::{
    Code, Packet, Password, Path, Reply, Request, SessionId, Zxid,
};
use lockscope_core::systems::{Body, Locks};

use crate::testbed::Named;

/// The interval between units of work while the application believes that it holds the lock.
const WORK: Micros = Micros::from_millis(5);
/// How long the library waits until it tries another server.
const RETRY: Micros = Micros::from_millis(100);

/// Timers.
const PING: u64 = 1;
const TICK: u64 = 2;
const AGAIN: u64 = 3;

/// The application's log since it last resumed.
#[derive(Clone, Default, Debug)]
pub struct AppEntries {
    pub states: Vec<&'static str>,
    /// The result of the create.
    pub created: Option<Result<Path, Code>>,
    pub work: u64,
    /// The application has resumed and has not checked its lock znode yet.
    pub woken: bool,
    pub ops: Vec<(&'static str, String)>,
}

/// The application's log, shared with the runner.
#[derive(Clone, Default, Debug)]
pub struct AppLog(pub Rc<RefCell<AppEntries>>);

/// A command to the application.
#[derive(Clone, Debug)]
pub enum AppCommand {
    Create(Micros, Request),
    /// Check the lock znode after resuming.
    Look,
}

/// The library and its application.
#[derive(Clone, Default, Debug)]
struct Kazoo {
    servers: usize,
    /// The index of the server that the client is connected or connecting to.
    at: usize,
    timeout: Micros,
    session: Option<(SessionId, Password)>,
    seen: Zxid,
    connected: bool,
    pinged: bool,
    timer: Option<TimerId>,
    works: bool,
    pending_create: Option<Request>,
    own: Option<Path>,
    app_log: AppLog,
}

/// Creates a kazoo client and its log.
pub fn client(name: &str, servers: usize) -> (Named, AppLog) {
    let app_log = AppLog::default();
    let kazoo = Kazoo { servers, app_log: app_log.clone(), ..Kazoo::default() };
    ((name.into(), Box::new(kazoo)), app_log)
}

impl Kazoo {
    fn server(&self) -> ProcId {
        ProcId(self.at as u16)
    }

    fn send(&mut self, cx: &mut Cx<'_, Locks>, request: Request) {
        let body = Body::new(request.name(), 0, Packet::Ask(request.into()));
        cx.ask(self.server(), body, None);
    }

    fn state(&mut self, state: &'static str) {
        self.app_log.0.borrow_mut().states.push(state);
    }

    fn connect(&mut self, cx: &mut Cx<'_, Locks>) {
        let connect =
            Request::Connect { session: self.session, timeout: self.timeout, seen: self.seen };
        self.send(cx, connect);
        self.alarm(cx, RETRY, AGAIN);
    }

    fn alarm(&mut self, cx: &mut Cx<'_, Locks>, span: Micros, key: u64) {
        if let Some(timer) = self.timer.take() {
            cx.cancel(timer);
        }
        let deadline = Local(cx.clock(ClockKind::Mono).0.saturating_add_unsigned(span.0));
        self.timer = Some(cx.timer(ClockKind::Mono, deadline, key));
    }

    /// Schedules a ping after a third of the timeout without a message.
    fn listen(&mut self, cx: &mut Cx<'_, Locks>) {
        self.alarm(cx, Micros(self.timeout.0 / 3), PING);
    }

    fn work(&mut self, cx: &mut Cx<'_, Locks>) {
        let deadline = Local(cx.clock(ClockKind::Mono).0.saturating_add_unsigned(WORK.0));
        cx.timer(ClockKind::Mono, deadline, TICK);
    }

    /// Handles a lost connection. The application stops relying on its lock.
    fn is_suspended(&mut self, cx: &mut Cx<'_, Locks>) {
        if self.connected {
            (self.connected, self.pinged, self.works) = (false, false, false);
            self.state("SUSPENDED");
        }
        cx.abandon(self.server());
        self.at = (self.at + 1) % self.servers.max(1);
        self.alarm(cx, RETRY, AGAIN);
    }

    fn is_connected(&mut self, cx: &mut Cx<'_, Locks>) {
        self.connected = true;
        self.state("CONNECTED");
        self.listen(cx);
        if let Some(pending_create) = self.pending_create.clone() {
            self.send(cx, pending_create);
        }
        self.look(cx);
    }

    /// Checks the lock znode with a write, once per resume.
    fn look(&mut self, cx: &mut Cx<'_, Locks>) {
        let own = self.own.clone().filter(|_| self.connected && self.app_log.0.borrow().woken);
        if let Some(path) = own {
            self.send(cx, Request::SetData { path, data: "mine".into(), version: None });
        }
    }

    fn answered(&mut self, cx: &mut Cx<'_, Locks>, reply: &Reply) {
        match reply {
            Reply::Connected { session, password, timeout } => {
                self.session = Some((*session, *password));
                self.timeout = *timeout;
                self.is_connected(cx);
            }
            Reply::Expired => {
                self.session = None;
                self.state("LOST");
                cx.abandon(self.server());
                self.connect(cx);
            }
            Reply::Created(path, _) => {
                (self.pending_create, self.own, self.works) = (None, Some(path.clone()), true);
                self.app_log.0.borrow_mut().created = Some(Ok(path.clone()));
                self.work(cx);
            }
            Reply::Error(code) if self.pending_create.take().is_some() => {
                self.app_log.0.borrow_mut().created = Some(Err(*code));
            }
            Reply::Stat(_) => self.looked("ok".into()),
            Reply::Error(code) => self.looked(format!("{}Error", code.name())),
            _ => self.pinged = false,
        }
    }

    fn looked(&mut self, outcome: String) {
        let mut entries = self.app_log.0.borrow_mut();
        if std::mem::take(&mut entries.woken) {
            entries.ops.push(("setData own lock node", outcome));
        }
    }
}

impl Actor<Locks> for Kazoo {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, _: ConnId, body: &Body) {
        if from != self.server() {
            return;
        }
        match body.get::<Packet>() {
            Some(Packet::Answer(reply, zxid)) => {
                self.seen = self.seen.max(*zxid);
                if self.connected {
                    self.listen(cx);
                }
                self.answered(cx, &reply.clone());
            }
            Some(Packet::Close) if self.connected || self.session.is_some() => {
                self.is_suspended(cx);
            }
            _ => {}
        }
    }

    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        match body.get::<AppCommand>() {
            Some(AppCommand::Create(timeout, request)) => {
                self.pending_create = Some(request.clone());
                if self.connected {
                    self.send(cx, request.clone());
                } else {
                    self.timeout = *timeout;
                    self.connect(cx);
                }
            }
            Some(AppCommand::Look) => self.look(cx),
            None => {}
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        match key {
            TICK if self.works => {
                self.app_log.0.borrow_mut().work += 1;
                self.work(cx);
            }
            PING if self.connected && self.pinged => self.is_suspended(cx),
            PING if self.connected => {
                self.pinged = true;
                self.send(cx, Request::Ping);
                self.listen(cx);
            }
            AGAIN if !self.connected => self.connect(cx),
            _ => {}
        }
    }

    fn on_closed(&mut self, cx: &mut Cx<'_, Locks>, peer: ProcId, _: ConnId) {
        if peer == self.server() {
            self.is_suspended(cx);
        }
    }

    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {}

    fn busy(&self) -> bool {
        true
    }
}
