//! The library's answers to the program, to the servers and to its timers.

use super::state::{Attempt, Awaited, EtcdClient, Options};
use crate::judge::{Ask, BeliefEnd, Reason, Token};
use crate::sim::{ClockKind, Clocks, ConnId, Flow, Micros, Outcome, ProcId, Waiting};
use crate::systems::etcd::protocol::{Packet, Reply, Request, Response};
use crate::systems::{Body, ClientCx, Fact, LockCall, LockClient, Piece, Settings, asks};

impl EtcdClient {
    /// Sends the request of a `renew` or a `release`.
    fn call_with(
        &mut self,
        cx: &mut ClientCx,
        call: LockCall,
        ask: Ask,
        request: Option<(Request, Awaited)>,
    ) -> Flow {
        let Some((request, what)) = request else {
            return cx.refuse_locally(call.lock, ask, Reason::Nothing);
        };
        let timeout = self.options.timeout;
        self.request(cx, request, asks(call.lock, ask, true, Some(timeout)), what);
        let until = Some(cx.clock(ClockKind::Mono).plus(timeout));
        Flow::Wait(Waiting { verb: ask.kind(), on: self.server(cx), until })
    }

    fn answered(&mut self, cx: &mut ClientCx, what: Awaited, reply: &Reply) {
        match (what, &reply.response) {
            (Awaited::Step(task), _) => self.step_answered(cx, task, reply),
            (Awaited::Grant(sent), &Response::Lease { id, ttl }) => {
                self.begin_session(cx, id, ttl, sent);
                self.sessionless_tasks().into_iter().for_each(|task| self.take_step(cx, task));
            }
            (Awaited::KeepAlive(lease, sent), &Response::Lease { ttl, .. }) => {
                self.renewed(cx, lease, ttl, sent);
            }
            (Awaited::Renew(task, lock, lease, sent), &Response::Lease { ttl, .. }) => {
                if ttl > 0 {
                    cx.answer(task, lock, Ask::Renew, Outcome::Ok);
                } else {
                    cx.refused(task, lock, Ask::Renew);
                }
                self.renewed(cx, lease, ttl, sent);
            }
            (Awaited::Release(task, lock), Response::Txn { succeeded: false, .. }) => {
                cx.answer(task, lock, Ask::Release, Outcome::Refused);
            }
            // A mutex does not notice that its key was gone already.
            (Awaited::Release(task, lock), Response::Txn { .. } | Response::Delete(_)) => {
                cx.answer(task, lock, Ask::Release, Outcome::Ok);
            }
            _ => {
                self.unanswered(cx, what, Outcome::Timeout);
                self.move_on(cx);
            }
        }
    }

    /// Handles a request whose outcome is unknown.
    fn unanswered(&mut self, cx: &mut ClientCx, what: Awaited, how: Outcome) {
        match what {
            Awaited::Grant(_) => {
                self.sessionless_tasks().into_iter().for_each(|task| self.retry_later(cx, task));
            }
            Awaited::Step(task) => self.retry_later(cx, task),
            Awaited::Renew(task, lock, ..) => cx.answer(task, lock, Ask::Renew, how),
            Awaited::Release(task, lock) => cx.answer(task, lock, Ask::Release, how),
            _ => {}
        }
    }

    /// Gives up the connection and turns to the next server. A watch resumes there, from its
    /// revision.
    fn move_on(&mut self, cx: &mut ClientCx) {
        let server = self.server(cx);
        cx.abandon(server);
        self.moves += 1;
        let watchers = self.attempts.iter_mut().filter_map(|a| a.watch.take().map(|_| a.task));
        let watchers: Vec<Awaited> = watchers.map(Awaited::Step).collect();
        let is_timer = |awaited: &Awaited| {
            use Awaited::{DeadlineCheck, KeepAliveTick, Limit, Retry};
            matches!(awaited, KeepAliveTick | DeadlineCheck | Retry(_) | Limit(_))
        };
        for what in self.awaited.take_where(cx, |a| !is_timer(a)).into_iter().chain(watchers) {
            self.unanswered(cx, what, Outcome::Closed);
        }
    }

    fn watcher(&self, id: u64) -> Option<usize> {
        self.attempts.iter().find(|attempt| attempt.watch == Some(id)).map(|attempt| attempt.task)
    }
}

impl LockClient for EtcdClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let (LockCall { task, lock, .. }, until) = (call, call.deadline(cx));
        self.attempts.retain(|attempt| attempt.task != task);
        self.attempts.push(Attempt {
            task,
            lock,
            has_asked: false,
            contender: None,
            watch: None,
            last_deadline: None,
        });
        if let Some(until) = until {
            self.set_timer(cx, until, Awaited::Limit(task));
        }
        self.take_step(cx, task);
        Flow::Wait(Waiting { verb: "acquire", on: self.server(cx), until })
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let request = self.won.iter().find(|won| won.0 == call.lock).map(|(_, key)| {
            let what = Awaited::Renew(call.task, call.lock, key.lease, cx.deadline_clock());
            (Request::KeepAlive(key.lease), what)
        });
        self.call_with(cx, call, Ask::Renew, request)
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        cx.doubt(call.lock, BeliefEnd::Released);
        let key = self.won.iter().find(|won| won.0 == call.lock).map(|(_, key)| key.unlock());
        let request = key.map(|unlock| (unlock, Awaited::Release(call.task, call.lock)));
        self.call_with(cx, call, Ask::Release, request)
    }

    fn on_message(&mut self, cx: &mut ClientCx, _: (ProcId, ConnId), body: &Body) {
        match body.get() {
            Some(Packet::Reply(reply)) => {
                if let Some(what) = self.awaited.take(cx, body.request) {
                    self.answered(cx, what, reply);
                }
            }
            Some(Packet::Watched(id, reply)) => {
                if let Some(task) = self.watcher(*id) {
                    self.step_answered(cx, task, reply);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, number: u64) {
        match self.awaited.take(cx, number) {
            Some(Awaited::KeepAliveTick) => self.keep_alive(cx),
            Some(Awaited::DeadlineCheck) => self.session_silent(cx),
            Some(Awaited::Retry(task)) if cx.waits(task) => self.take_step(cx, task),
            Some(Awaited::Retry(task) | Awaited::Limit(task)) => {
                self.abandon(cx, task, Outcome::Timeout);
            }
            Some(what) => {
                self.unanswered(cx, what, Outcome::Timeout);
                self.move_on(cx);
            }
            None => {}
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId) {
        if peer == self.server(cx) && cx.connection(peer).is_none_or(|current| current <= conn) {
            self.move_on(cx);
        }
    }

    /// `Session.Close` revokes the lease, which deletes all its keys.
    fn on_exit(&mut self, cx: &mut ClientCx) {
        if let Some(session) = self.session {
            // A request without a number gets no reply, which the process would no longer read.
            let (server, revoke) = (self.server(cx), Request::Revoke(session.lease));
            cx.ask(server, Packet::Request(revoke.into()).body(0), None);
        }
        self.awaited.take_where(cx, |_| true);
        self.on_crash();
    }

    fn task_of(&self, number: u64) -> Option<usize> {
        use Awaited::{Limit, Release, Renew, Retry, Step};
        match *self.awaited.get(number)? {
            Step(task) | Retry(task) | Limit(task) | Renew(task, ..) | Release(task, _) => {
                Some(task)
            }
            _ => None,
        }
    }

    fn task_told(&self, body: &Body) -> Option<usize> {
        let Some(Packet::Watched(id, _)) = body.get() else { return None };
        self.watcher(*id)
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let session = self.session.map(|session| Fact::Row {
            key: vec![Piece::Word("my lease")],
            value: vec![
                Piece::Word("last confirmed"),
                Piece::Span(session.answered.until(clocks.mono.read(now))),
                Piece::Word("ago"),
            ],
        });
        let places = self.attempts.iter().filter_map(|attempt| {
            let revision = attempt.contender.as_ref().map(|c| c.revision).filter(|r| *r > 0)?;
            let key = vec![Piece::Lock(attempt.lock), Piece::Word("I wait with")];
            Some(Fact::Row { key, value: vec![Piece::Token(Token(revision))] })
        });
        session.into_iter().chain(places).collect()
    }

    fn on_crash(&mut self) {
        self.awaited.clear();
        (self.session, self.attempts, self.won) = (None, Vec::new(), Vec::new());
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.options = Options::of(settings);
    }
}
