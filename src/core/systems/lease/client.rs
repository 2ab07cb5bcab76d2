//! The client library of the lease service: acquire, renew and release, with timeouts and retries.

use super::{Reply, Request, TokenRule};
use crate::judge::{Ask, BeliefEnd, Grant, LockId, Mode, Testimony, Token};
use crate::sim::{ClockKind, ConnId, Cx, Flow, Local, Micros, Outcome, ProcId, Waiting};
use crate::systems::client::{LockClient, Requests, asks, refused, too_late};
use crate::systems::{Body, ClientState, Locks, Settings};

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

#[derive(Clone, Debug)]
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

/// The starting point of a client's own deadline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum DeadlineStart {
    FromSend,
    FromReceipt,
    Never,
}

/// How a client ends its lease.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Release {
    Correct,
    Careless,
    GetThenDel,
}

impl LeaseClient {
    pub(super) fn new(settings: &Settings, service: ProcId) -> LeaseClient {
        let mut client = LeaseClient {
            service,
            open: Requests::default(),
            queue: true,
            retry: Micros::ZERO,
            timeout: Micros::ZERO,
            counts: DeadlineStart::FromSend,
            rule: TokenRule::Generation,
            careless_renewal: false,
            release: Release::Correct,
        };
        client.on_settings(settings);
        client
    }

    fn send_acquire(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        mut open: PendingCall,
        first: bool,
    ) {
        let number = desk.request();
        let (lock, mode) = (open.lock, open.mode);
        let owner = (cx.me(), desk.life());
        let request = Request::Acquire { lock, mode, owner, queue: self.queue };
        let now = cx.clock(ClockKind::Mono);
        let left = open.until.map(|until| now.until(until));
        // A queued client may wait indefinitely, so the request timeout does not apply.
        let patience = if self.queue {
            left
        } else {
            Some(left.map_or(self.timeout, |l| l.min(self.timeout)))
        };
        let sent = cx.clock(desk.clock());
        open =
            PendingCall { number, sent, resting: false, ask: Ask::Acquire, granted: None, ..open };
        cx.ask(
            self.service,
            Body::new("acquire", number, request),
            asks(lock, Ask::Acquire, first, patience),
        );
        open.conn = cx.connection(self.service);
        self.open.add(cx, number, patience, open);
    }

    /// The client's own deadline for a lease requested at `sent`.
    fn deadline(
        &self,
        cx: &Cx<'_, Locks>,
        desk: &ClientState,
        sent: Local,
        ttl: Micros,
        waited: bool,
    ) -> Option<Local> {
        let from = match self.counts {
            DeadlineStart::Never => return None,
            DeadlineStart::FromSend if !waited => sent,
            _ => cx.clock(desk.clock()),
        };
        Some(from.plus(ttl))
    }

    /// Ends the belief and sends the release.
    fn send_release(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
    ) -> Flow {
        desk.doubt(cx, lock, BeliefEnd::Released);
        let open = self.blank(cx, desk, task, lock, Ask::Release);
        let careless = self.release != Release::Correct;
        let (owner, grant) = ((cx.me(), desk.life()), desk.last_grant(lock));
        self.simple(cx, desk, "release", Request::Release { lock, owner, grant, careless }, open)
    }

    fn simple(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        name: &'static str,
        request: Request,
        mut open: PendingCall,
    ) -> Flow {
        let number = desk.request();
        let within = Some(self.timeout);
        cx.ask(
            self.service,
            Body::new(name, number, request),
            asks(open.lock, open.ask, true, within),
        );
        open.conn = cx.connection(self.service);
        self.open.add(cx, number, within, open);
        let until = Some(cx.clock(ClockKind::Mono).plus(self.timeout));
        // Show the program's keyword, not the request's name.
        let verb = if open.ask == Ask::Holder { "release" } else { name };
        Flow::Wait(Waiting { verb, on: self.service, until })
    }

    fn blank(
        &self,
        cx: &Cx<'_, Locks>,
        desk: &ClientState,
        task: usize,
        lock: LockId,
        ask: Ask,
    ) -> PendingCall {
        PendingCall {
            task,
            number: 0,
            lock,
            ask,
            mode: Mode::Exclusive,
            sent: cx.clock(desk.clock()),
            until: None,
            granted: None,
            resting: false,
            conn: None,
        }
    }

    fn finish(&self, cx: &mut Cx<'_, Locks>, open: &PendingCall, ask: Ask, outcome: Outcome) {
        cx.note(Testimony::Answer(open.lock, ask, outcome));
        cx.finish(open.task, outcome);
    }

    /// Schedules a retry, or gives up if the acquire has no time left. `how` is the last attempt's
    /// outcome.
    fn again_later(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        open: PendingCall,
        how: Outcome,
    ) {
        let (now, wait) = (cx.clock(ClockKind::Mono), self.retry);
        if open.until.is_some_and(|until| now.plus(wait) >= until) {
            return self.give_up(cx, desk, &open, how);
        }
        let number = desk.request();
        self.open.add(cx, number, Some(wait), PendingCall { resting: true, ..open });
    }

    /// Ends an acquire that ran out of time.
    fn give_up(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        open: &PendingCall,
        how: Outcome,
    ) {
        if how == Outcome::Timeout {
            LeaseClient::withdraw(cx, desk, open);
        }
        too_late(cx, open.task, open.lock, how);
    }

    /// Withdraws an acquire. Uses the acquire's connection, so the withdrawal cannot overtake it.
    fn withdraw(cx: &mut Cx<'_, Locks>, desk: &mut ClientState, open: &PendingCall) {
        let Some(conn) = open.conn else { return };
        let (lock, owner, asked) = (open.lock, (cx.me(), desk.life()), open.number);
        let body = Body::new("withdraw", desk.request(), Request::Withdraw { lock, owner, asked });
        cx.send(conn, body, None);
    }

    fn granted(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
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
            let number = desk.request();
            let request = Request::Token { lock: open.lock, grant, rule: self.rule };
            let within = Some(self.timeout);
            let note = asks(open.lock, Ask::Token, true, within);
            cx.ask(self.service, Body::new(name, number, request), note);
            let (granted, conn) = (Some((grant, deadline)), cx.connection(self.service));
            let open = PendingCall { ask: Ask::Token, granted, conn, ..open };
            self.open.add(cx, number, within, open);
            return;
        }
        if !cx.waits(open.task) {
            // The requesting task was stopped, so no client code consumes the grant.
            cx.note(Testimony::Answer(open.lock, Ask::Acquire, Outcome::Closed));
            LeaseClient::withdraw(cx, desk, &open);
            return;
        }
        cx.note(Testimony::Answer(open.lock, Ask::Acquire, Outcome::Ok));
        desk.believe(cx, (open.task, open.lock), open.mode, grant, token, deadline);
        cx.finish(open.task, Outcome::Ok);
    }

    fn answered(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        open: PendingCall,
        reply: Reply,
    ) {
        match (open.ask, reply) {
            (Ask::Acquire, Reply::Granted { grant, token, ttl, waited }) => {
                let deadline = self.deadline(cx, desk, open.sent, ttl, waited);
                self.granted(cx, desk, open, grant, token, deadline);
            }
            (Ask::Acquire, Reply::Refused) => self.again_later(cx, desk, open, Outcome::Refused),
            (Ask::Token, Reply::Count(token)) => {
                cx.note(Testimony::Answer(open.lock, Ask::Token, Outcome::Ok));
                if let Some((grant, deadline)) = open.granted {
                    self.granted(cx, desk, open, grant, Some(token), deadline);
                }
            }
            (Ask::Renew, Reply::Renewed { ttl }) => {
                let deadline = self.deadline(cx, desk, open.sent, ttl, false);
                desk.extend(cx, open.lock, deadline);
                self.finish(cx, &open, Ask::Renew, Outcome::Ok);
            }
            (ask @ Ask::Renew, _) => refused(cx, desk, open.task, open.lock, ask),
            (Ask::Holder, Reply::Holder(true)) => {
                cx.note(Testimony::Answer(open.lock, Ask::Holder, Outcome::Ok));
                // A program that was stopped meanwhile sends nothing more.
                if cx.waits(open.task)
                    && let Flow::Done(outcome) = self.send_release(cx, desk, open.task, open.lock)
                {
                    cx.finish(open.task, outcome);
                }
            }
            (ask @ Ask::Holder, _) => refused(cx, desk, open.task, open.lock, ask),
            (Ask::Release, Reply::Released) => {
                self.finish(cx, &open, Ask::Release, desk.released(open.lock));
            }
            (Ask::Release, _) => self.finish(cx, &open, Ask::Release, Outcome::Refused),
            _ => {}
        }
    }
}

impl LockClient for LeaseClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
        mode: Mode,
        within: Option<Micros>,
    ) -> Flow {
        let until = within.map(|w| cx.clock(ClockKind::Mono).plus(w));
        let open = PendingCall { mode, until, ..self.blank(cx, desk, task, lock, Ask::Acquire) };
        self.send_acquire(cx, desk, open, true);
        Flow::Wait(Waiting { verb: "acquire", on: self.service, until })
    }

    fn renew(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
    ) -> Flow {
        let (owner, grant) = ((cx.me(), desk.life()), desk.last_grant(lock));
        let open = self.blank(cx, desk, task, lock, Ask::Renew);
        let careless = self.careless_renewal;
        self.simple(cx, desk, "renew", Request::Renew { lock, owner, grant, careless }, open)
    }

    fn release(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        task: usize,
        lock: LockId,
    ) -> Flow {
        if self.release != Release::GetThenDel {
            return self.send_release(cx, desk, task, lock);
        }
        let (owner, grant) = ((cx.me(), desk.life()), desk.last_grant(lock));
        let open = self.blank(cx, desk, task, lock, Ask::Holder);
        self.simple(cx, desk, "question", Request::Holder { lock, owner, grant }, open)
    }

    fn on_message(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        _: (ProcId, ConnId),
        body: &Body,
    ) {
        let Some(reply) = body.get::<Reply>().copied() else {
            return;
        };
        if matches!(reply, Reply::Queued) {
            return;
        }
        if let Some(open) = self.open.take(cx, body.request) {
            self.answered(cx, desk, open, reply);
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState, request: u64) {
        let Some(open) = self.open.take(cx, request) else {
            return;
        };
        if open.resting {
            self.send_acquire(cx, desk, open, false);
            return;
        }
        cx.hang_up(self.service, open.conn);
        match open.ask {
            // An unanswered attempt has an unknown outcome. Retrying is safe because the lock is
            // re-entrant.
            Ask::Acquire if open.until.is_none_or(|u| cx.clock(ClockKind::Mono) < u) => {
                self.again_later(cx, desk, open, Outcome::Timeout);
            }
            Ask::Acquire => self.give_up(cx, desk, &open, Outcome::Timeout),
            Ask::Token => {
                cx.note(Testimony::Answer(open.lock, Ask::Token, Outcome::Timeout));
                self.finish(cx, &open, Ask::Acquire, Outcome::Timeout);
            }
            ask => self.finish(cx, &open, ask, Outcome::Timeout),
        }
    }

    fn on_closed(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        desk: &mut ClientState,
        peer: ProcId,
        conn: ConnId,
    ) {
        let here = peer == self.service;
        let on_it = |open: &PendingCall| here && !open.resting && open.conn <= Some(conn);
        for open in self.open.take_where(cx, on_it) {
            match open.ask {
                Ask::Acquire => self.again_later(cx, desk, open, Outcome::Closed),
                Ask::Token => {
                    cx.note(Testimony::Answer(open.lock, Ask::Token, Outcome::Closed));
                    self.finish(cx, &open, Ask::Acquire, Outcome::Closed);
                }
                ask => self.finish(cx, &open, ask, Outcome::Closed),
            }
        }
    }

    /// Withdraws all pending acquires, because no task waits for them any more.
    fn on_exit(&mut self, cx: &mut Cx<'_, Locks>, desk: &mut ClientState) {
        let asks =
            |open: &PendingCall| matches!(open.ask, Ask::Acquire | Ask::Token) && !open.resting;
        for open in self.open.take_where(cx, asks) {
            LeaseClient::withdraw(cx, desk, &open);
        }
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        self.open.get(request).map(|open| open.task)
    }

    fn on_crash(&mut self) {
        self.open.clear();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.queue = settings.word("acquire.wait") == "queue";
        self.retry = settings.span("acquire.retry");
        self.timeout = settings.span("request.timeout");
        self.counts = match settings.word("lease.deadline") {
            "receipt" => DeadlineStart::FromReceipt,
            "none" => DeadlineStart::Never,
            _ => DeadlineStart::FromSend,
        };
        self.careless_renewal = settings.word("renew.rule") == "careless";
        self.release = match settings.word("release.rule") {
            "careless" => Release::Careless,
            "get-then-del" => Release::GetThenDel,
            _ => Release::Correct,
        };
        self.rule = TokenRule::of(settings);
    }
}
