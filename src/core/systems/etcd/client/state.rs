//! The state of the client library, and how it sends a request.

use std::rc::Rc;

use crate::judge::{LockId, Testimony};
use crate::sim::{ClockKind, Local, Micros, ProcId};
use crate::systems::client::DeadlineStart;
use crate::systems::etcd::protocol::{LeaseId, Packet, Request};
use crate::systems::etcd::recipe::{Contender, Recipe};
use crate::systems::etcd::settings::Version;
use crate::systems::{ClientCx, Requests, Settings};

/// A reply or a timer that the library waits for. A `Local` is the time at which it was sent.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Awaited {
    Grant(Local),
    KeepAlive(LeaseId, Local),
    /// The next turn of the keepalive loop.
    KeepAliveTick,
    /// The check that finds the session's deadline passed.
    DeadlineCheck,
    /// The current step of this task's acquire.
    Step(usize),
    Retry(usize),
    /// The end of this task's `within`.
    Limit(usize),
    Renew(usize, LockId, LeaseId, Local),
    Release(usize, LockId),
}

/// A lease, and the timers of the `Session` that keeps it alive.
#[derive(Clone, Copy)]
pub(super) struct Session {
    pub lease: LeaseId,
    /// The program's own deadline.
    pub deadline: Option<Local>,
    /// The start of the keepalive loop. `None` if only the program renews the lease.
    pub loop_start: Option<Local>,
    pub answered: Local,
}

/// A task's `acquire`.
#[derive(Clone)]
pub(super) struct Attempt {
    pub task: usize,
    pub lock: LockId,
    pub has_asked: bool,
    /// `None` while the task waits for a session or for its next try.
    pub contender: Option<Contender>,
    /// The id of the open watch.
    pub watch: Option<u64>,
    /// The program's own deadline for the contender's lease, once that session has ended.
    pub last_deadline: Option<Local>,
}

#[derive(Clone)]
pub(super) struct Options {
    pub recipe: Recipe,
    pub rechecks: bool,
    pub wait_ends_with_session: bool,
    pub keeps_alive: bool,
    pub ttl: Micros,
    pub deadline: DeadlineStart,
    pub timeout: Micros,
    pub retry: Micros,
}

impl Options {
    pub fn of(settings: &Settings) -> Options {
        let recipe = match settings.choice("lock.recipe") {
            "mutex" => Recipe::Mutex,
            "election" => Recipe::Election,
            _ => Recipe::SingleKey { watches: settings.choice("acquire.wait") == "queue" },
        };
        let library_rechecks = recipe == Recipe::Mutex && Version::of(settings) > Version::V3_4;
        Options {
            recipe,
            rechecks: library_rechecks || settings.choice("lock.recheck") == "always",
            wait_ends_with_session: settings.choice("lock.waiter") == "ends-with-session",
            keeps_alive: settings.choice("lease.keepalive") == "session",
            ttl: settings.duration("lease.ttl"),
            deadline: DeadlineStart::of(settings.choice("lease.deadline")),
            timeout: settings.duration("request.timeout"),
            retry: settings.duration("acquire.retry"),
        }
    }
}

#[derive(Clone)]
pub(in crate::systems::etcd) struct EtcdClient {
    pub(super) options: Options,
    pub(super) locks: Rc<[String]>,
    servers: Rc<[ProcId]>,
    /// How often the client has moved on to the next server.
    pub(super) moves: usize,
    pub(super) awaited: Requests<Awaited>,
    pub(super) session: Option<Session>,
    pub(super) attempts: Vec<Attempt>,
    /// The latest key that has won each lock.
    pub(super) won: Vec<(LockId, Contender)>,
}

impl EtcdClient {
    pub fn new(settings: &Settings, servers: &[ProcId]) -> EtcdClient {
        EtcdClient {
            options: Options::of(settings),
            locks: settings.locks().into(),
            servers: servers.into(),
            moves: 0,
            awaited: Requests::default(),
            session: None,
            attempts: Vec::new(),
            won: Vec::new(),
        }
    }

    /// The clients begin at different servers.
    pub(super) fn server(&self, cx: &ClientCx) -> ProcId {
        self.servers[(usize::from(cx.me().0) + self.moves) % self.servers.len()]
    }

    /// Returns the request's number.
    pub(super) fn send(&self, cx: &mut ClientCx, request: Request, note: Option<Testimony>) -> u64 {
        let (server, number) = (self.server(cx), cx.state.request());
        cx.ask(server, Packet::Request(Rc::new(request)).body(number), note);
        number
    }

    pub(super) fn request(
        &mut self,
        cx: &mut ClientCx,
        request: Request,
        note: Option<Testimony>,
        what: Awaited,
    ) -> u64 {
        let number = self.send(cx, request, note);
        self.awaited.add(cx, number, Some(self.options.timeout), what);
        number
    }

    /// Sets the one timer of this kind.
    pub(super) fn set_timer(&mut self, cx: &mut ClientCx, at: Local, what: Awaited) {
        self.awaited.take_where(cx, |awaited| *awaited == what);
        let span = cx.clock(ClockKind::Mono).until(at);
        self.awaited.set_timer(cx, Some(span), what);
    }
}
