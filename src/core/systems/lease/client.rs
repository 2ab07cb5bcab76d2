//! The client library of the lease service: acquire, renew and release, with timeouts and retries.

use super::protocol::{Action, Reply, Request, TokenRule};
use crate::judge::{Ask, BeliefEnd, Grant, LockId, Mode, Testimony, Token};
use crate::sim::{ClockKind, ConnId, Flow, Local, Micros, Outcome, ProcId, Waiting};
use crate::systems::client::DeadlineStart;
use crate::systems::{Body, ClientCx, LockCall, LockClient, Requests, Settings, asks};

/// A pending acquire, renewal or release.
#[derive(Clone, Copy, Debug)]
struct PendingCall {
    task: usize,
    /// The request number. A token request keeps the number of its acquire.
    number: u64,
    lock: LockId,
    ask: Ask,
    mode: Mode,
    /// When this request was sent, on the clock that the client reads for its own deadline.
    sent: Local,
    /// The deadline of the whole acquire.
    until: Option<Local>,
    /// For a token request, the grant and the client's own deadline for it.
    granted: Option<(Grant, Option<Local>)>,
    /// The acquire was refused and will retry when its timer fires.
    resting: bool,
    /// The connection that carried this request.
    conn: Option<ConnId>,
}

#[derive(Clone, Default, Debug)]
pub(super) struct LeaseClient {
    service: ProcId,
    open: Requests<PendingCall>,
    queue: bool,
    retry: Micros,
    timeout: Micros,
    counts: DeadlineStart,
    rule: TokenRule,
    careless_renewal: bool,
    release: Release,
}

/// How a client ends its lease.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
enum Release {
    #[default]
    Correct,
    Careless,
    GetThenDel,
}

impl LeaseClient {
    pub(super) fn new(settings: &Settings, service: ProcId) -> LeaseClient {
        let mut client = LeaseClient { service, ..LeaseClient::default() };
        client.on_settings(settings);
        client
    }

    /// Sends a request, and waits for its reply.
    fn send(&mut self, cx: &mut ClientCx, body: Body, open: PendingCall, first: bool) {
        let left = open.until.map(|until| cx.clock(ClockKind::Mono).until(until));
        let patience = match open.ask {
            // A queued client may wait indefinitely, so the request timeout does not apply.
            Ask::Acquire if self.queue => left,
            _ => Some(left.map_or(self.timeout, |left| left.min(self.timeout))),
        };
        let number = body.request;
        cx.ask(self.service, body, asks(open.lock, open.ask, first, patience));
        let conn = cx.connection(self.service);
        self.open.add(cx, number, patience, PendingCall { conn, ..open });
    }

    fn send_acquire(&mut self, cx: &mut ClientCx, open: PendingCall, first: bool) {
        let action = Action::Acquire { mode: open.mode, queue: self.queue };
        let body = message(cx, "acquire", open.lock, action);
        let (number, sent) = (body.request, cx.deadline_clock());
        self.send(cx, body, PendingCall { number, sent, resting: false, ..open }, first);
    }

    /// Ends the belief and sends the release.
    fn send_release(&mut self, cx: &mut ClientCx, task: usize, lock: LockId) -> Flow {
        cx.doubt(lock, BeliefEnd::Released);
        let open = self.blank(cx, task, lock, Ask::Release);
        let careless = self.release != Release::Correct;
        let grant = cx.state.last_grant(lock);
        self.simple(cx, "release", Action::Release { grant, careless }, open)
    }

    fn simple(
        &mut self,
        cx: &mut ClientCx,
        name: &'static str,
        action: Action,
        open: PendingCall,
    ) -> Flow {
        let body = message(cx, name, open.lock, action);
        self.send(cx, body, open, true);
        let until = Some(cx.clock(ClockKind::Mono).plus(self.timeout));
        // Show the program's keyword, not the request's name.
        let verb = if open.ask == Ask::Holder { "release" } else { name };
        Flow::Wait(Waiting { verb, on: self.service, until })
    }

    fn blank(&self, cx: &ClientCx, task: usize, lock: LockId, ask: Ask) -> PendingCall {
        PendingCall {
            task,
            number: 0,
            lock,
            ask,
            mode: Mode::Exclusive,
            sent: cx.deadline_clock(),
            until: None,
            granted: None,
            resting: false,
            conn: None,
        }
    }

    /// Schedules a retry, or gives up if the acquire has no time left. `how` is the last attempt's
    /// outcome.
    fn again_later(&mut self, cx: &mut ClientCx, open: PendingCall, how: Outcome) {
        let (now, wait) = (cx.clock(ClockKind::Mono), self.retry);
        if open.until.is_some_and(|until| now.plus(wait) >= until) {
            if how == Outcome::Timeout {
                LeaseClient::withdraw(cx, &open, false);
            }
            return cx.too_late(open.task, open.lock, how);
        }
        self.open.set_timer(cx, Some(wait), PendingCall { resting: true, ..open });
    }

    /// Withdraws an acquire. Uses the acquire's connection, so the withdrawal cannot overtake it.
    /// A lease that the client holds stays, also if it `exits`, which has ended its beliefs.
    fn withdraw(cx: &mut ClientCx, open: &PendingCall, exits: bool) {
        let Some(conn) = open.conn else { return };
        let (lock, asked) = (open.lock, open.number);
        let keeps = cx.state.last_grant(lock).filter(|_| exits || cx.state.believes(lock));
        let body = message(cx, "withdraw", lock, Action::Withdraw { asked, keeps });
        cx.send(conn, body, None);
    }

    fn granted(
        &mut self,
        cx: &mut ClientCx,
        open: PendingCall,
        grant: Grant,
        token: Option<Token>,
        deadline: Option<Local>,
    ) {
        let fetched = match self.rule {
            TokenRule::SetThenIncr => Some("incr"),
            TokenRule::ReadLate => Some("newest"),
            _ => None,
        };
        if let (Some(name), true) = (fetched, token.is_none()) {
            let body = message(cx, name, open.lock, Action::Token { grant, rule: self.rule });
            let open = PendingCall { ask: Ask::Token, granted: Some((grant, deadline)), ..open };
            return self.send(cx, body, open, true);
        }
        if !cx.waits(open.task) {
            cx.granted_to_stopped_task(open.lock);
            LeaseClient::withdraw(cx, &open, false);
            return;
        }
        cx.acquired((open.task, open.lock), open.mode, grant, token, deadline);
    }

    fn answered(&mut self, cx: &mut ClientCx, open: PendingCall, reply: Reply) {
        match (open.ask, reply) {
            (Ask::Acquire, Reply::Granted { grant, token, ttl, waited }) => {
                // Time in the queue does not count against the lease.
                let sent = if waited { cx.deadline_clock() } else { open.sent };
                let deadline = ttl.and_then(|ttl| self.counts.deadline(cx, sent, ttl));
                self.granted(cx, open, grant, token, deadline);
            }
            (Ask::Acquire, Reply::Refused) => self.again_later(cx, open, Outcome::Refused),
            (Ask::Token, Reply::Count(token)) => {
                cx.note(Testimony::Answer(open.lock, Ask::Token, Outcome::Ok));
                if let Some((grant, deadline)) = open.granted {
                    self.granted(cx, open, grant, Some(token), deadline);
                }
            }
            (Ask::Renew, Reply::Renewed { ttl }) => {
                let deadline = ttl.and_then(|ttl| self.counts.deadline(cx, open.sent, ttl));
                cx.extend(open.lock, deadline);
                cx.answer(open.task, open.lock, Ask::Renew, Outcome::Ok);
            }
            (Ask::Holder, Reply::Holder(true)) => {
                cx.note(Testimony::Answer(open.lock, Ask::Holder, Outcome::Ok));
                // A program that was stopped meanwhile sends nothing more.
                if cx.waits(open.task) {
                    self.send_release(cx, open.task, open.lock);
                }
            }
            (ask @ (Ask::Renew | Ask::Holder), _) => cx.refused(open.task, open.lock, ask),
            (Ask::Release, Reply::Released) => {
                cx.answer(open.task, open.lock, Ask::Release, cx.state.released(open.lock));
            }
            (Ask::Release, _) => cx.answer(open.task, open.lock, Ask::Release, Outcome::Refused),
            _ => {}
        }
    }

    /// Handles a request that has timed out or lost its connection.
    fn unanswered(&mut self, cx: &mut ClientCx, open: PendingCall, how: Outcome) {
        match open.ask {
            // An unanswered attempt has an unknown outcome. Retrying is safe because the lock is
            // re-entrant.
            Ask::Acquire => self.again_later(cx, open, how),
            Ask::Token => {
                if how == Outcome::Timeout {
                    LeaseClient::withdraw(cx, &open, false);
                }
                cx.note(Testimony::Answer(open.lock, Ask::Token, how));
                cx.answer(open.task, open.lock, Ask::Acquire, how);
            }
            ask => cx.answer(open.task, open.lock, ask, how),
        }
    }
}

/// A request from this client, with a new number.
fn message(cx: &mut ClientCx, name: &'static str, lock: LockId, action: Action) -> Body {
    let owner = (cx.me(), cx.state.life());
    Body::new(name, cx.state.request(), Request { lock, owner, action })
}

impl LockClient for LeaseClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let until = call.deadline(cx);
        let open = PendingCall {
            mode: call.mode,
            until,
            ..self.blank(cx, call.task, call.lock, Ask::Acquire)
        };
        self.send_acquire(cx, open, true);
        Flow::Wait(Waiting { verb: "acquire", on: self.service, until })
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        let grant = cx.state.last_grant(lock);
        let open = self.blank(cx, call.task, lock, Ask::Renew);
        let careless = self.careless_renewal;
        self.simple(cx, "renew", Action::Renew { grant, careless }, open)
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        if self.release != Release::GetThenDel {
            return self.send_release(cx, call.task, lock);
        }
        let grant = cx.state.last_grant(lock);
        let open = self.blank(cx, call.task, lock, Ask::Holder);
        self.simple(cx, "question", Action::Holder { grant }, open)
    }

    fn on_message(&mut self, cx: &mut ClientCx, _: (ProcId, ConnId), body: &Body) {
        if let Some(&reply) = body.get::<Reply>()
            && !matches!(reply, Reply::Queued)
            && let Some(open) = self.open.take(cx, body.request)
        {
            self.answered(cx, open, reply);
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, request: u64) {
        let Some(open) = self.open.take(cx, request) else {
            return;
        };
        if open.resting {
            self.send_acquire(cx, open, false);
            return;
        }
        cx.hang_up(self.service, open.conn);
        self.unanswered(cx, open, Outcome::Timeout);
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId) {
        let here = peer == self.service;
        let on_it = |open: &PendingCall| here && !open.resting && open.conn <= Some(conn);
        for open in self.open.take_where(cx, on_it) {
            self.unanswered(cx, open, Outcome::Closed);
        }
    }

    /// Withdraws all pending acquires, because no task waits for them any more.
    fn on_exit(&mut self, cx: &mut ClientCx) {
        let asks =
            |open: &PendingCall| matches!(open.ask, Ask::Acquire | Ask::Token) && !open.resting;
        for open in self.open.take_where(cx, asks) {
            LeaseClient::withdraw(cx, &open, true);
        }
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        self.open.get(request).map(|open| open.task)
    }

    fn on_crash(&mut self) {
        self.open.clear();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.queue = settings.choice("acquire.wait") == "queue";
        self.retry = settings.duration("acquire.retry");
        self.timeout = settings.duration("request.timeout");
        self.counts = DeadlineStart::of(settings.choice("lease.deadline"));
        self.careless_renewal = settings.choice("renew.rule") == "careless";
        self.release = match settings.choice("release.rule") {
            "careless" => Release::Careless,
            "get-then-del" => Release::GetThenDel,
            _ => Release::Correct,
        };
        self.rule = TokenRule::of(settings);
    }
}
