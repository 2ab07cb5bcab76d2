//! The session: a lease, its keepalive loop and the loop's deadline.
//!
//! Source: `client/v3/lease.go` and `concurrency/session.go` of etcd 3.5.1.

use super::state::{Awaited, EtcdClient, Session};
use crate::judge::{Ask, BeliefEnd, OwnEvent, Testimony};
use crate::sim::{ClockKind, Local, Micros, Outcome};
use crate::systems::ClientCx;
use crate::systems::etcd::events::{LEASE_GONE, SESSION_SILENT};
use crate::systems::etcd::lessor::{seconds, tick_after};
use crate::systems::etcd::protocol::{LeaseId, Request};

const KEEPALIVE_LOOP: Micros = Micros::from_millis(500);
const DEADLINE_LOOP: Micros = Micros::from_secs(1);
/// How long a new session waits for its first answer.
const FIRST_DEADLINE: Micros = Micros::from_secs(5);

impl EtcdClient {
    /// Asks for a lease, unless that request is under way.
    pub(super) fn open_session(&mut self, cx: &mut ClientCx) {
        if !self.awaited.any(|awaited| matches!(awaited, Awaited::Grant(_))) {
            let ttl = self.options.ttl.0.div_ceil(1_000_000).cast_signed();
            let sent = Awaited::Grant(cx.deadline_clock());
            self.request(cx, Request::Grant { id: 0, ttl }, None, sent);
        }
    }

    pub(super) fn begin_session(
        &mut self,
        cx: &mut ClientCx,
        lease: LeaseId,
        ttl: i64,
        sent: Local,
    ) {
        let now = cx.clock(ClockKind::Mono);
        let deadline = self.options.deadline.deadline(cx, sent, seconds(ttl));
        let loop_start = self.options.keeps_alive.then_some(now);
        self.session = Some(Session { lease, deadline, loop_start, answered: now });
        if loop_start.is_some() {
            let check = tick_after(now, DEADLINE_LOOP, now.plus(FIRST_DEADLINE));
            self.set_timer(cx, check, Awaited::DeadlineCheck);
            self.keep_alive(cx);
        }
    }

    /// The loop sends a keepalive in each turn until one is answered. A keepalive has no timeout.
    pub(super) fn keep_alive(&mut self, cx: &mut ClientCx) {
        let Some(Session { lease, loop_start: Some(start), .. }) = self.session else { return };
        let number = self.send(cx, Request::KeepAlive(lease), None);
        let sent = Awaited::KeepAlive(lease, cx.deadline_clock());
        self.awaited.add(cx, number, None, sent);
        let tick = tick_after(start, KEEPALIVE_LOOP, cx.clock(ClockKind::Mono));
        self.set_timer(cx, tick, Awaited::KeepAliveTick);
    }

    /// The library counts from the arrival of the answer, so a slow answer delays its alarm.
    pub(super) fn renewed(&mut self, cx: &mut ClientCx, lease: LeaseId, ttl: i64, sent: Local) {
        if ttl == 0 {
            return self.lease_gone(cx, lease);
        }
        let (now, ttl) = (cx.clock(ClockKind::Mono), seconds(ttl));
        let Some(session) = self.session.as_mut().filter(|s| s.lease == lease) else { return };
        session.answered = now;
        session.deadline = session.deadline.max(self.options.deadline.deadline(cx, sent, ttl));
        for (lock, _) in self.won.iter().filter(|(_, key)| key.lease == lease) {
            cx.extend(*lock, session.deadline);
        }
        if let Some(start) = session.loop_start {
            let tick = tick_after(start, KEEPALIVE_LOOP, now.plus(Micros(ttl.0 / 3)));
            self.set_timer(cx, tick, Awaited::KeepAliveTick);
            let check = tick_after(start, DEADLINE_LOOP, now.plus(ttl));
            self.set_timer(cx, check, Awaited::DeadlineCheck);
        }
    }

    pub(super) fn lease_gone(&mut self, cx: &mut ClientCx, lease: LeaseId) {
        if self.session.is_some_and(|session| session.lease == lease) {
            self.report_failed_renewals(cx, Outcome::Refused);
            cx.note(Testimony::Own(LEASE_GONE.event()));
            self.end_session(cx, BeliefEnd::Refused);
        }
    }

    pub(super) fn session_silent(&mut self, cx: &mut ClientCx) {
        self.report_failed_renewals(cx, Outcome::Timeout);
        let span = self.session.map(|session| session.answered.until(cx.clock(ClockKind::Mono)));
        cx.note(Testimony::Own(OwnEvent { span, ..SESSION_SILENT.event() }));
        self.end_session(cx, BeliefEnd::Deadline);
    }

    /// The keepalives have failed, and with them the renewal of each lock that the program uses.
    fn report_failed_renewals(&self, cx: &mut ClientCx, how: Outcome) {
        let lease = self.session.map(|session| session.lease);
        for (lock, key) in &self.won {
            if Some(key.lease) == lease && cx.state.believes(*lock) {
                cx.note(Testimony::Answer(*lock, Ask::Renew, how));
            }
        }
    }

    /// Closes `Session.Done`. A task that waits in the queue does not notice.
    pub(super) fn end_session(&mut self, cx: &mut ClientCx, why: BeliefEnd) {
        let Some(Session { lease, deadline, .. }) = self.session.take() else { return };
        for attempt in &mut self.attempts {
            if attempt.contender.as_ref().is_some_and(|contender| contender.lease == lease) {
                attempt.last_deadline = deadline;
            }
        }
        self.awaited.take_where(cx, |awaited| {
            matches!(
                awaited,
                Awaited::KeepAlive(..) | Awaited::KeepAliveTick | Awaited::DeadlineCheck
            )
        });
        for (lock, _) in self.won.iter().filter(|(_, key)| key.lease == lease) {
            cx.doubt(*lock, why);
        }
        if self.options.wait_ends_with_session {
            for task in self.contending_tasks() {
                self.withdraw(cx, task);
                self.retry_later(cx, task);
            }
        }
    }
}
