//! The client library for a lock on a single Redis, in its correct and its faulty variants.
//!
//! The documented algorithm:
//!
//! - Each attempt sends SET NX PX with a fresh value.
//! - The client counts its own deadline from the moment it sent the request.
//! - Release and extension use scripts that compare the value.
//! - After a timeout, the client deletes its value in case it was set.

use std::rc::Rc;

use super::client_options::{AcquireMethod, RedisOptions, ReleaseMethod};
use super::instruction::{Instruction, spell};
use super::lock_value::LockValues;
use super::named_calls::NamedCall;
use super::observer::RedisObserver;
use super::pending_call::{CallPurpose, PendingCall};
use super::protocol::{Command, Packet, Refusal, Reply};
use super::string::Text;
use super::testimony::LockKeys;
use super::wording::request;
use crate::judge::{Ask, BeliefEnd, LockId, Mode, Testimony, Token};
use crate::sim::insides::LibraryTimer;
use crate::sim::{
    ClockKind, Clocks, ConnId, Cx, Flow, Micros, Outcome, ProcId, Purpose, Table, Waiting, up_to,
};
use crate::systems::{
    Body, ClientCx, Fact, LockCall, LockClient, Locks, OwnOp, Requests, Settings,
};

/// A client's subscription to the channel of one lock.
#[derive(Clone, Copy, Debug)]
pub(super) struct Subscription {
    pub lock: LockId,
    /// A connection that has subscribed can send no other commands.
    pub conn: ConnId,
    /// A message arrived while no task was asleep.
    pub has_news: bool,
}

/// The library of one client.
#[derive(Clone, Debug)]
pub(super) struct RedisClient {
    /// The master, as far as this client knows.
    pub(super) server: ProcId,
    /// The number of the failover that promoted that master.
    number: u32,
    pub(super) open: Requests<PendingCall>,
    /// The value of each lock's latest acquire. A careless client keeps using it.
    values: Table<LockId, i64>,
    drawn: LockValues,
    pub(super) options: RedisOptions,
    /// The successful acquires that the program has not released.
    pub(super) holds: Vec<PendingCall>,
    /// The value that stands for each task in a re-entrant lock.
    owners: Table<usize, i64>,
    pub(super) subscriptions: Vec<Subscription>,
}

impl RedisClient {
    pub(super) fn new(settings: &Settings, server: ProcId) -> RedisClient {
        RedisClient {
            server,
            number: 0,
            open: Requests::default(),
            values: Table::new(),
            drawn: LockValues::default(),
            options: RedisOptions::of(settings),
            holds: Vec::new(),
            owners: Table::new(),
            subscriptions: Vec::new(),
        }
    }

    pub(super) fn send(&mut self, cx: &mut ClientCx, command: Command, open: PendingCall) {
        let number = cx.state.request();
        self.send_body(cx, request(command, number, open.value), open);
    }

    fn send_body(&mut self, cx: &mut ClientCx, body: Body, open: PendingCall) {
        let number = body.request;
        let note = open.testimony(cx, self.options.timeout);
        cx.ask(self.server, body, note);
        let open = PendingCall { conn: cx.connection(self.server), ..open };
        if open.step != CallPurpose::Clean {
            // Add the time that the server may block in WAIT.
            let asked =
                if open.step == CallPurpose::Wait { self.options.wait } else { Micros::ZERO };
            let patience = open.patience(cx, Some(self.options.timeout.plus(asked)));
            self.open.add(cx, number, patience, open);
        }
    }

    pub(super) fn take(&mut self, cx: &mut ClientCx, open: PendingCall) {
        // Each attempt draws, because the number of draws also seeds the backoff.
        let fresh = self.drawn.value(cx);
        let kept = (self.options.is_redis_py && open.tries > 0).then_some(open.value);
        let value = self.owner(cx, open.task).or(kept).unwrap_or(fresh);
        let (step, sent) = (CallPurpose::Set, cx.deadline_clock());
        let open = PendingCall { step, sent, ttl: self.options.ttl, value, ..open };
        self.send(cx, open.acquire(&self.options), open);
    }

    pub(super) fn blank(&self, cx: &ClientCx, task: usize, lock: LockId) -> PendingCall {
        PendingCall {
            task,
            lock,
            step: CallPurpose::Set,
            value: 0,
            sent: cx.deadline_clock(),
            ttl: self.options.ttl,
            until: None,
            tries: 0,
            conn: None,
            counted: None,
        }
    }

    fn waiting(&self, cx: &Cx<'_, Locks>, verb: &'static str) -> Flow {
        let until = Some(cx.clock(ClockKind::Mono).plus(self.options.timeout));
        Flow::Wait(Waiting { verb, on: self.server, until })
    }

    /// A task's lasting value, if locks are re-entrant.
    fn owner(&mut self, cx: &ClientCx, task: usize) -> Option<i64> {
        let draw = || self.drawn.value(cx);
        self.options.is_reentrant().then(|| *self.owners.entry(task).or_insert_with(draw))
    }

    pub(super) fn hold(&self, lock: LockId, value: i64) -> Option<usize> {
        self.holds.iter().rposition(|hold| (hold.lock, hold.value) == (lock, value))
    }

    /// Sends the release. The belief ends with the last hold.
    fn give(&mut self, cx: &mut ClientCx, open: PendingCall) {
        let hold = self.hold(open.lock, open.value).map(|index| self.holds.remove(index));
        if self.holds.iter().all(|hold| hold.lock != open.lock) {
            cx.doubt(open.lock, BeliefEnd::Released);
            self.stop_watchdog(cx, open.lock);
        }
        let shortest = self.options.shortest_hold;
        let rest = hold.map(|hold| cx.deadline_clock().until(hold.sent.plus(shortest)));
        let rest = rest.filter(|rest| shortest > Micros::ZERO && *rest >= Micros::from_millis(1));
        let command = match self.options.giving {
            _ if self.options.is_reentrant() => open.release(&self.options),
            _ if rest.is_some() => PendingCall { ttl: rest, ..open }.extend(&self.options),
            ReleaseMethod::Compare => open.release(&self.options),
            ReleaseMethod::Del | ReleaseMethod::GetThenDel => {
                Command::Del(vec![LockKeys::lock(open.lock)])
            }
        };
        self.send(cx, command, PendingCall { step: CallPurpose::Release, ..open });
    }

    fn latest_value(&self, lock: LockId) -> Option<i64> {
        self.values.get(&lock).copied()
    }

    /// The client's value for a lock, from its latest grant. A client without a grant draws a value
    /// that matches no key. Libraries that compare values draw one in advance (Laravel's `Lock`,
    /// Redisson's `RLock`).
    fn own(&mut self, cx: &Cx<'_, Locks>, lock: LockId) -> i64 {
        *self.values.entry(lock).or_insert_with(|| self.drawn.value(cx))
    }

    /// Schedules a retry after a random backoff, or gives up. `how` is the failed attempt's
    /// outcome.
    fn again_later(&mut self, cx: &mut ClientCx, open: PendingCall, how: Outcome) {
        let ordinal = self.drawn.count();
        let jitter = up_to(cx.random(Purpose::Backoff, ordinal), self.options.jitter.0);
        let wait = self.options.retry.plus(Micros(jitter));
        let now = cx.clock(ClockKind::Mono);
        if self.is_last_try(&open) || open.until.is_some_and(|until| now.plus(wait) >= until) {
            return self.give_up(cx, open, how);
        }
        let open = PendingCall { step: CallPurpose::Rest, tries: open.tries + 1, ..open };
        self.open.set_timer(cx, Some(wait), open);
    }

    fn is_last_try(&self, open: &PendingCall) -> bool {
        (1..=open.tries + 1).contains(&self.options.tries)
    }

    pub(super) fn give_up(&mut self, cx: &mut ClientCx, open: PendingCall, how: Outcome) {
        self.unsubscribe(cx, open.lock);
        cx.too_late(open.task, open.lock, how);
    }

    /// The key is set. Sends any further request that the acquire needs.
    fn taken(&mut self, cx: &mut ClientCx, mut open: PendingCall, reply: &Reply) {
        let counts = matches!(
            self.options.taking,
            AcquireMethod::Script | AcquireMethod::SetThenIncr | AcquireMethod::ReentrantFenced
        );
        if let (true, CallPurpose::Set | CallPurpose::Count, Reply::Number(count)) =
            (counts, open.step, reply)
        {
            open.counted = Some(*count);
        }
        let (command, step) = match (self.options.taking, open.step) {
            (AcquireMethod::SetnxThenExpire, CallPurpose::Set) if open.ttl.is_some() => {
                (open.pexpire(), CallPurpose::Expire)
            }
            (AcquireMethod::SetThenIncr, CallPurpose::Set) => {
                (Command::Add(LockKeys::counter(open.lock), 1), CallPurpose::Count)
            }
            (_, CallPurpose::Set | CallPurpose::Expire | CallPurpose::Count)
                if self.options.replicas > 0 =>
            {
                let timeout = i64::try_from(self.options.wait.0 / 1_000).unwrap_or(i64::MAX).max(1);
                (Command::Wait { replicas: self.options.replicas, timeout }, CallPurpose::Wait)
            }
            _ => {
                let token = Token(open.counted.unwrap_or(open.value));
                return self.holds(cx, open, Some(token));
            }
        };
        self.send(cx, command, PendingCall { step, ..open });
    }

    fn holds(&mut self, cx: &mut ClientCx, open: PendingCall, token: Option<Token>) {
        self.unsubscribe(cx, open.lock);
        // Look up the consumed grant, for testimony.
        let grant = cx.observer::<RedisObserver>().grant_of(open.lock, &Text::Number(open.value));
        if !cx.waits(open.task) {
            return cx.granted_to_stopped_task(open.lock);
        }
        let Some(grant) = grant else {
            cx.note(Testimony::Answer(open.lock, Ask::Acquire, Outcome::Closed));
            return;
        };
        self.remember(open.lock, open.value);
        let deadline = open.ttl.and_then(|ttl| self.options.counts.deadline(cx, open.sent, ttl));
        let is_nested = self.hold(open.lock, open.value).is_some();
        self.holds.push(open);
        self.start_watchdog(cx, open);
        if is_nested && cx.state.believes(open.lock) {
            return cx.reentered((open.task, open.lock), grant, token, deadline);
        }
        cx.acquired((open.task, open.lock), Mode::Exclusive, grant, token, deadline);
    }

    fn remember(&mut self, lock: LockId, value: i64) {
        self.holds.retain(|hold| hold.lock != lock || hold.value == value);
        self.values.insert(lock, value);
    }

    /// Remembers the value that a named command has set, or may have set.
    fn remember_named(&mut self, lock: LockId, call: NamedCall) {
        if let Some(value) = call.value.filter(|_| call.ask != Some(Ask::Release)) {
            self.remember(lock, value);
        }
    }

    fn is_short(&self, reply: &Reply) -> bool {
        !matches!(reply, Reply::Number(count) if *count >= self.options.replicas)
    }

    /// Too few replicas have the lock, so the client releases it and retries.
    fn short(&mut self, cx: &mut ClientCx, open: PendingCall) {
        self.give_back(cx, open);
        self.again_later(cx, open, Outcome::Refused);
    }

    fn give_back(&mut self, cx: &mut ClientCx, open: PendingCall) {
        let command = open.release(&self.options);
        self.send(cx, command, PendingCall { step: CallPurpose::Return, until: None, ..open });
    }

    /// A replica refused a write, so the client asks it for its master.
    fn mistaken(&mut self, cx: &mut ClientCx, open: PendingCall) {
        self.send(cx, Command::Role, PendingCall { step: CallPurpose::Role, ..open });
        match open.step {
            CallPurpose::Named(call) => call.failed(cx, (open.task, open.lock), Outcome::Rejected),
            CallPurpose::Extend
            | CallPurpose::WatchdogExtend
            | CallPurpose::Release
            | CallPurpose::Return => self.unknown(cx, open, Outcome::Closed),
            _ => self.again_later(cx, open, Outcome::Refused),
        }
    }

    /// Switches to a new master and abandons the requests to the old one.
    fn turn_to(&mut self, cx: &mut ClientCx, server: ProcId) {
        let old = std::mem::replace(&mut self.server, server);
        if old == server {
            return;
        }
        cx.abandon(old);
        self.drop_subscriptions(cx, &|_| true);
        for open in self.open.take_where(cx, |open| open.step.is_sent()) {
            self.unknown(cx, open, Outcome::Closed);
        }
    }

    fn answered(&mut self, cx: &mut ClientCx, open: PendingCall, reply: &Reply) {
        if *reply == Reply::Error(Refusal::ReadOnly) {
            return self.mistaken(cx, open);
        }
        if open.step == CallPurpose::Count && cx.waits(open.task) {
            cx.note(Testimony::Answer(open.lock, Ask::Token, Outcome::Ok));
        }
        let no = reply.is_no();
        match open.step {
            CallPurpose::Named(call) => self.named_answered(cx, open, call, reply),
            CallPurpose::Set if let Some(ms) = reply.taken_for() => {
                match self.options.subscribes && !self.is_last_try(&open) {
                    true => self.await_release(cx, open, ms),
                    false => self.again_later(cx, open, Outcome::Refused),
                }
            }
            CallPurpose::Subscribe => self.retry(cx, open),
            CallPurpose::WatchdogExtend => {
                self.watchdog_answered(cx, open, if no { Outcome::Refused } else { Outcome::Ok })
            }
            CallPurpose::Set if no => self.again_later(cx, open, Outcome::Refused),
            CallPurpose::Wait if self.options.minds && self.is_short(reply) => {
                self.short(cx, open);
            }
            CallPurpose::Role => {
                if let Reply::Array(parts) = reply
                    && let [Reply::Bulk(_), Reply::Number(master), Reply::Bulk(_), ..] = &parts[..]
                {
                    let master = u16::try_from(*master).map_or(self.server, ProcId);
                    self.turn_to(cx, master);
                }
            }
            CallPurpose::Set | CallPurpose::Wait | CallPurpose::Expire | CallPurpose::Count => {
                self.taken(cx, open, reply)
            }
            CallPurpose::Look if matches!(reply, Reply::Bulk(text) if text.number() == Some(open.value)) =>
            {
                cx.note(Testimony::Answer(open.lock, Ask::Holder, Outcome::Ok));
                // A program that was stopped meanwhile sends nothing more.
                if cx.waits(open.task) {
                    self.give(cx, open);
                }
            }
            CallPurpose::Look => cx.refused(open.task, open.lock, Ask::Holder),
            CallPurpose::Extend if no => cx.refused(open.task, open.lock, Ask::Renew),
            CallPurpose::Extend => {
                self.move_deadline(cx, open);
                cx.answer(open.task, open.lock, Ask::Renew, Outcome::Ok);
            }
            // An inner release has found that the lock is gone.
            CallPurpose::Release if no && self.hold(open.lock, open.value).is_some() => {
                cx.refused(open.task, open.lock, Ask::Release)
            }
            CallPurpose::Release => {
                let outcome = if no { Outcome::Refused } else { cx.state.released(open.lock) };
                cx.answer(open.task, open.lock, Ask::Release, outcome);
            }
            CallPurpose::Return => {
                cx.note(Testimony::Answer(open.lock, Ask::Release, Outcome::Ok));
            }
            _ => {}
        }
    }

    fn named_answered(
        &mut self,
        cx: &mut ClientCx,
        open: PendingCall,
        call: NamedCall,
        reply: &Reply,
    ) {
        let call = call.with_value_set(cx, open.lock);
        let earlier = self.latest_value(open.lock);
        if !reply.is_no() || call.name == "GETSET" {
            self.remember_named(open.lock, call);
        }
        let own = self.latest_value(open.lock);
        if call.ask == Some(Ask::Renew) && own != earlier {
            cx.state.change_token(open.lock, own.map(Token));
        }
        let deadline = call.ttl.and_then(|ttl| self.options.counts.deadline(cx, open.sent, ttl));
        call.answered(cx, (open.task, open.lock), reply, own, deadline);
    }

    pub(super) fn move_deadline(&self, cx: &mut ClientCx, open: PendingCall) {
        let deadline = open.ttl.and_then(|ttl| self.options.counts.deadline(cx, open.sent, ttl));
        cx.extend(open.lock, deadline);
    }

    /// Handles a request without a reply. The command may or may not have run.
    fn unknown(&mut self, cx: &mut ClientCx, open: PendingCall, outcome: Outcome) {
        match open.step {
            CallPurpose::Role => return,
            CallPurpose::WatchdogExtend => return self.watchdog_answered(cx, open, outcome),
            CallPurpose::Subscribe => {
                self.drop_subscriptions(cx, &|own| own.lock == open.lock);
                return self.again_later(cx, open, outcome);
            }
            CallPurpose::Named(call) => {
                self.remember_named(open.lock, call);
                return call.failed(cx, (open.task, open.lock), outcome);
            }
            CallPurpose::Return => {
                cx.note(Testimony::Answer(open.lock, Ask::Release, outcome));
                return;
            }
            CallPurpose::Extend => return cx.answer(open.task, open.lock, Ask::Renew, outcome),
            CallPurpose::Release => return cx.answer(open.task, open.lock, Ask::Release, outcome),
            CallPurpose::Look => return cx.answer(open.task, open.lock, Ask::Holder, outcome),
            CallPurpose::Count => _ = cx.note(Testimony::Answer(open.lock, Ask::Token, outcome)),
            _ => {}
        }
        if self.options.cleans && open.step == CallPurpose::Wait {
            self.give_back(cx, open);
        } else if self.options.cleans {
            let command = open.release(&self.options);
            self.send(cx, command, PendingCall { step: CallPurpose::Clean, ..open });
        }
        self.again_later(cx, open, outcome);
    }
}

impl LockClient for RedisClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let until = call.deadline(cx);
        let open = PendingCall { until, ..self.blank(cx, call.task, call.lock) };
        self.take(cx, open);
        Flow::Wait(Waiting { verb: "acquire", on: self.server, until })
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        if self.options.ttl.is_none() {
            return Flow::Done(if cx.state.believes(lock) && !self.options.is_redis_py {
                Outcome::Ok
            } else {
                Outcome::Refused
            });
        }
        let value = self.own(cx, lock);
        let open =
            PendingCall { step: CallPurpose::Extend, value, ..self.blank(cx, call.task, lock) };
        self.send(cx, open.extend(&self.options), open);
        self.waiting(cx, "renew")
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let lock = call.lock;
        let value = self.owner(cx, call.task).unwrap_or_else(|| self.own(cx, lock));
        let open = PendingCall { value, ..self.blank(cx, call.task, lock) };
        if self.options.giving == ReleaseMethod::GetThenDel && !self.options.is_reentrant() {
            let command = Command::Get(LockKeys::lock(lock));
            self.send(cx, command, PendingCall { step: CallPurpose::Look, ..open });
        } else {
            self.give(cx, open);
        }
        self.waiting(cx, "release")
    }

    fn call(&mut self, cx: &mut ClientCx, task: usize, op: &OwnOp) -> Flow {
        let Some(instruction) = op.get::<Rc<Instruction>>() else {
            return Flow::Done(Outcome::Refused);
        };
        let ((call, named), lock) =
            (NamedCall::new(cx, instruction, &op.role), instruction.lock.unwrap_or(LockId(0)));
        cx.observer::<RedisObserver>().note_use(lock, &op.role);
        if call.ask == Some(Ask::Release) {
            let is_other_value = |held| instruction.compares_with_other_than(held, cx.locals());
            if cx.state.is_held_by_other_task(task, lock)
                && self.latest_value(lock).is_some_and(is_other_value)
            {
                cx.leave_earlier_hold(task, lock);
            } else {
                cx.release(task, lock);
            }
        }
        let open = PendingCall { step: CallPurpose::Named(call), ..self.blank(cx, task, lock) };
        let body = Body::new(call.name, cx.state.request(), Rc::new(named))
            .with_token(call.value.map(Token))
            .spelled(spell);
        self.send_body(cx, body, open);
        self.waiting(cx, call.ask.map_or(call.name, Ask::kind))
    }

    fn on_message(&mut self, cx: &mut ClientCx, (from, conn): (ProcId, ConnId), body: &Body) {
        match body.get::<Packet>() {
            Some(Packet::Answer(reply)) => {
                if let Some(open) = self.open.take(cx, body.request) {
                    self.answered(cx, open, reply);
                }
            }
            Some(Packet::Push(_)) => self.hear_release(cx, conn),
            // The master from the later failover wins.
            Some(Packet::Moved(number)) if *number > self.number => {
                self.number = *number;
                self.turn_to(cx, from);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, request: u64) {
        let Some(open) = self.open.take(cx, request) else { return };
        match open.step {
            CallPurpose::Rest => self.take(cx, open),
            CallPurpose::Listen => self.retry(cx, open),
            CallPurpose::WatchdogRest => self.watchdog_renews(cx, open),
            _ => {
                cx.hang_up(self.server, open.conn);
                self.unknown(cx, open, Outcome::Timeout);
            }
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId) {
        let here = peer == self.server;
        self.drop_subscriptions(cx, &|own| here && own.conn <= conn);
        let on_it = |open: &PendingCall| here && open.step.is_sent() && open.conn <= Some(conn);
        for open in self.open.take_where(cx, on_it) {
            self.unknown(cx, open, Outcome::Closed);
        }
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        self.open
            .get(request)
            .filter(|open| !matches!(open.step, CallPurpose::Role | CallPurpose::Return))
            .filter(|open| !open.step.is_watchdog())
            .map(|open| open.task)
    }

    fn timers(&self, now: Micros, clocks: &Clocks) -> Vec<LibraryTimer> {
        Vec::from_iter(self.watchdog_timer(now, clocks))
    }

    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<Fact> {
        Vec::from_iter(self.watchdog_fact())
    }

    fn on_crash(&mut self) {
        self.open.clear();
        self.values = Table::new();
        self.holds.clear();
        self.owners = Table::new();
        self.subscriptions.clear();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.options = RedisOptions::of(settings);
    }
}
