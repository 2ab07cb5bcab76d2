//! The server process: takes messages and timers, then runs every statement that can run.

use std::rc::Rc;

use super::engine::{Progress, SqlState, TransactionStatus};
use super::events::{NO_SESSION, NOT_PRIMARY, report};
use super::failover::PeerMessage;
use super::protocol::{Packet, Reply, Request, Response};
use super::state::{Alarm, Received, Role, Server, Timer};
use crate::judge::{Rejection, Testimony};
use crate::sim::insides::Insides;
use crate::sim::{Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Micros, ProcId};
use crate::systems::{AdminCommand, Body, Fact, Inquiry, Locks, Settings};

impl Server {
    fn receive(&mut self, cx: &mut Cx<'_, Locks>, client: ProcId, conn: ConnId, body: &Body) {
        let (Some(Packet(sent_on, request)), Some(msg)) = (body.get(), cx.handling()) else {
            return;
        };
        let number = body.request;
        let received = match request {
            Request::Close => return self.closed.push(conn),
            Request::Connect => None,
            Request::Run(command) => Some(Received { command: command.clone(), number, msg }),
        };
        let mut reply = Reply::Done;
        // A copy has a connection of its own, on which no client has logged in.
        let is_copy = *sent_on != conn;
        if !self.serves() || is_copy || self.closed.contains(&conn) {
            self.refuse(cx, client, received, is_copy);
            reply = Reply::Closed;
        } else if let Some(received) = received {
            return self.enqueue(cx, client, conn, received);
        }
        cx.send(conn, Response(reply, TransactionStatus::Idle).body(number), None);
    }

    fn refuse(
        &self,
        cx: &mut Cx<'_, Locks>,
        client: ProcId,
        received: Option<Received>,
        is_copy: bool,
    ) {
        match received.as_ref().and_then(Received::write) {
            Some((op, write, msg)) if !is_copy => {
                cx.note(Testimony::Reject(op, Some((write, msg)), Rejection::NoSession));
            }
            _ => {
                let refusal = if self.serves() { &NO_SESSION } else { &NOT_PRIMARY };
                report(cx, client, refusal.event());
                if let Some(received) = received {
                    received.void(cx, client);
                }
            }
        }
    }

    fn answer_inquiry(&self, cx: &mut Cx<'_, Locks>, conn: ConnId, body: &Body) {
        let Some(&Inquiry::Holds(lock, token)) = body.get() else { return };
        let holds = self.holders.iter().any(|h| h.hold.lock == lock && h.token == Some(token));
        let answer = match self.serves() {
            true => Inquiry::answer(body.request, token, holds),
            false => Body::new("unknown", body.request, Inquiry::Unknown).with_token(Some(token)),
        };
        cx.send(conn, answer, None);
    }

    /// Runs until every connection waits for a lock, the pool or its client.
    fn settle(&mut self, cx: &mut Cx<'_, Locks>) {
        let now_ms = cx.clock(ClockKind::Wall).0 / 1_000;
        loop {
            if let Some((session, progress)) = self.db.wake_at(Some(now_ms)) {
                self.advance(cx, session, progress);
            } else if !self.drop_next_closed(cx) && !self.start_next(cx) {
                break;
            }
        }
        if self.db.log_position() > self.shipped {
            self.replicate(cx);
        }
    }
}

impl Actor<Locks> for Server {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        if self.has_crashed {
            self.tell_peer(cx, PeerMessage::Restarted);
        }
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        if let Some(message) = body.get() {
            self.hear_peer(cx, message);
        }
        self.answer_inquiry(cx, conn, body);
        self.receive(cx, from, conn, body);
        self.settle(cx);
    }

    fn heeds(&self, body: &Body, _now: Micros, _clocks: &Clocks) -> bool {
        match body.get() {
            Some(AdminCommand::Lead { .. }) => self.role == Role::Standby,
            Some(AdminCommand::Terminate(client)) => self.session_of(*client).is_some(),
            _ => false,
        }
    }

    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        match body.get() {
            Some(AdminCommand::Lead { after, .. }) if self.role == Role::Standby => {
                self.promote(cx, *after);
            }
            Some(AdminCommand::Terminate(client)) => self.terminate(cx, *client),
            _ => {}
        }
        self.settle(cx);
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        let Some(index) = self.timers.iter().position(|timer| timer.key == key) else { return };
        let Timer { alarm, span, .. } = self.timers.remove(index);
        match alarm {
            Alarm::Deadlock(session) => {
                if let failed @ Progress::Failed(_) = self.db.check_deadlock(session) {
                    self.advance(cx, session, failed);
                }
            }
            Alarm::LockTimeout(session) => {
                let failed = self.db.fail(session, SqlState::LOCK_NOT_AVAILABLE);
                self.advance(cx, session, failed);
            }
            Alarm::Idle(session) => self.time_out(cx, session, span),
            Alarm::Probe(conn, missed) => self.probe(cx, conn, missed, span),
        }
        self.settle(cx);
    }

    fn on_closed(&mut self, cx: &mut Cx<'_, Locks>, _peer: ProcId, conn: ConnId) {
        self.closed.push(conn);
        self.settle(cx);
    }

    fn on_crash(&mut self, cx: &mut Cx<'_, Locks>, _how: CrashKind) {
        self.has_crashed = true;
        self.timers.clear();
        self.forget_sessions(cx);
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.settings = Rc::new(settings.clone());
    }

    /// Busy while a timer may still free a lock.
    fn busy(&self) -> bool {
        !self.timers.is_empty() && !self.db.held_locks().is_empty()
    }

    fn insides(&self, now: Micros, clocks: &Clocks) -> Insides {
        self.shown_insides(now, clocks)
    }

    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts()
    }
}
