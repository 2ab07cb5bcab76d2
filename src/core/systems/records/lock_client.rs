//! The DynamoDB lock client. A thread sends heartbeats, so a program needs no `renew`.
//!
//! The library never interrupts the program. `check` stands for `isExpired`, and `deadline.rule
//! timer` for a session monitor. Source: `AmazonDynamoDBLockClient` 1.4.0.

use super::events::HEARTBEATS_END;
use super::protocol::{Identity, NO_REPLY, Record, Reply, Request, Write};
use super::sighting::Sighting;
use crate::judge::{Ask, BeliefEnd, LockId, Mode, OwnEvent, Reason, Testimony, Token};
use crate::sim::insides::{LibraryTimer, Timer};
use crate::sim::{
    ClockKind, Clocks, ConnId, Flow, Local, Micros, Outcome, ProcId, Purpose, Table, Waiting, up_to,
};
use crate::systems::{Body, ClientCx, Fact, LockCall, LockClient, Requests, Settings, asks};

/// How often the AWS SDK sends a write that gets no reply.
const ATTEMPTS: u8 = 9;

/// A write under way.
#[derive(Clone, Copy)]
struct Sent {
    write: Write,
    /// The time of the first attempt. The holder's own deadline counts from there.
    at: Local,
    attempts: u8,
}

#[derive(Clone, Copy)]
enum Awaited {
    Get,
    Write(Sent),
    NextPoll,
    NextHeartbeat,
    /// The end of the acquire's `within`.
    Limit,
}

/// A lock that the client wants or holds.
#[derive(Clone, Copy, Default)]
struct Item {
    /// The task that acquires or releases the lock.
    task: Option<usize>,
    seen: Option<Sighting>,
    /// The version that the holder wrote last, and the end of its lease if it has one.
    held: Option<(i64, Option<Local>)>,
    token: Option<Token>,
    /// The acquire's time is up. The client notices that only after its next failed attempt.
    is_late: bool,
}

#[derive(Clone, Default)]
pub(super) struct DynamoLockClient {
    server: ProcId,
    ttl: Option<Micros>,
    period: Micros,
    poll: Micros,
    timeout: Micros,
    accepts_own_version: bool,
    items: Table<LockId, Item>,
    awaited: Requests<(LockId, Awaited)>,
}

impl DynamoLockClient {
    pub fn new(settings: &Settings, server: ProcId) -> DynamoLockClient {
        let mut client = DynamoLockClient { server, ..DynamoLockClient::default() };
        client.on_settings(settings);
        client
    }

    fn item(&mut self, lock: LockId) -> &mut Item {
        self.items.entry(lock).or_default()
    }

    fn send(&mut self, cx: &mut ClientCx, lock: LockId, what: Awaited, note: Option<Testimony>) {
        let request = match what {
            Awaited::Write(sent) => Request::Write(lock, sent.write),
            _ => Request::Get(lock),
        };
        let number = cx.state.request();
        cx.ask(self.server, request.body(number), note);
        self.awaited.add(cx, number, Some(self.timeout), (lock, what));
    }

    /// Replaces the record that has version `old`. A release deletes it.
    fn write(&mut self, cx: &mut ClientCx, lock: LockId, old: Option<i64>, ask: Ask) {
        // A real version is a GUID.
        let random = cx.random(Purpose::LockValue, cx.state.last_request());
        let version = 100_000 + up_to(random, 899_999).cast_signed();
        let holder = Some(Identity::Process(cx.me(), cx.state.life()));
        let record = Record { holder, duration: self.ttl, version, transitions: 0 };
        let write = Write {
            expected: [old, if self.accepts_own_version { Some(version) } else { old }],
            record: (ask != Ask::Release).then_some(record),
            ask,
            token: if ask == Ask::Acquire { Some(Token(version)) } else { self.item(lock).token },
        };
        let sent = Sent { write, at: cx.deadline_clock(), attempts: 1 };
        let note = asks(lock, ask, true, None).filter(|_| ask != Ask::Acquire);
        self.send(cx, lock, Awaited::Write(sent), note);
    }

    fn found(&mut self, cx: &mut ClientCx, lock: LockId, found: Option<Record>) {
        if let Some(record) = found {
            let seen = Sighting::after(self.item(lock).seen, cx, record, true);
            self.item(lock).seen = Some(seen);
            if !seen.has_expired(cx.clock(ClockKind::Mono)) {
                return self.attempt_failed(cx, lock);
            }
            seen.report_takeover(cx, lock);
        }
        self.write(cx, lock, found.map(|record| record.version), Ask::Acquire);
    }

    fn written(&mut self, cx: &mut ClientCx, lock: LockId, sent: Sent, reply: Reply) {
        let (record, grant) = match reply {
            Reply::Written(Some(stored)) => stored,
            Reply::Written(None) => return self.ended(cx, lock, sent, Outcome::Ok),
            _ => return self.ended(cx, lock, sent, Outcome::Refused),
        };
        let (deadline, item) = (record.duration.map(|span| sent.at.plus(span)), self.item(lock));
        (item.held, item.token) = (Some((record.version, deadline)), sent.write.token);
        if sent.write.ask == Ask::Renew {
            cx.extend(lock, deadline);
            return self.ended(cx, lock, sent, Outcome::Ok);
        }
        let Some(task) = item.task.take().filter(|task| cx.waits(*task)) else {
            return self.end_acquire(cx, lock);
        };
        item.seen = None;
        self.awaited.take_where(cx, |awaited| awaited.0 == lock);
        cx.acquired((task, lock), Mode::Exclusive, grant, sent.write.token, deadline);
        if deadline.is_some() {
            self.awaited.set_timer(cx, Some(self.period), (lock, Awaited::NextHeartbeat));
        }
    }

    /// Goes on after a write that has not won the lock.
    fn ended(&mut self, cx: &mut ClientCx, lock: LockId, sent: Sent, outcome: Outcome) {
        if sent.write.ask == Ask::Acquire {
            return self.attempt_failed(cx, lock);
        }
        cx.note(Testimony::Answer(lock, sent.write.ask, outcome));
        let Item { task, held, .. } = *self.item(lock);
        match (sent.write.ask, task) {
            // The release has waited for this heartbeat.
            (Ask::Renew, Some(_)) => self.write(cx, lock, held.map(|held| held.0), Ask::Release),
            (Ask::Renew, None) if outcome == Outcome::Refused => self.end_heartbeats(cx, lock),
            (Ask::Renew, None) => {
                let rest = self.period.since(sent.at.until(cx.deadline_clock()));
                self.awaited.set_timer(cx, Some(rest), (lock, Awaited::NextHeartbeat));
            }
            _ => {
                self.items.remove(&lock);
                task.into_iter().for_each(|task| cx.finish(task, outcome));
            }
        }
    }

    fn end_heartbeats(&mut self, cx: &mut ClientCx, lock: LockId) {
        cx.note(Testimony::Own(OwnEvent { lock: Some(lock), ..HEARTBEATS_END.event() }));
    }

    fn attempt_failed(&mut self, cx: &mut ClientCx, lock: LockId) {
        match self.item(lock).is_late {
            true => self.end_acquire(cx, lock),
            false => self.awaited.set_timer(cx, Some(self.poll), (lock, Awaited::NextPoll)),
        }
    }

    fn end_acquire(&mut self, cx: &mut ClientCx, lock: LockId) {
        self.awaited.take_where(cx, |awaited| awaited.0 == lock);
        if let Some(task) = self.items.remove(&lock).and_then(|item| item.task) {
            cx.too_late(task, lock, Outcome::Timeout);
        }
    }

    /// The SDK repeats the same write, although its first attempt may have changed the record.
    fn unanswered(&mut self, cx: &mut ClientCx, lock: LockId, what: Awaited, how: Outcome) {
        match what {
            Awaited::Write(sent) if sent.attempts < ATTEMPTS => {
                let again = Awaited::Write(Sent { attempts: sent.attempts + 1, ..sent });
                self.send(cx, lock, again, asks(lock, sent.write.ask, false, None));
            }
            Awaited::Write(sent) => self.ended(cx, lock, sent, how),
            _ => self.attempt_failed(cx, lock),
        }
    }
}

impl LockClient for DynamoLockClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let LockCall { task, lock, within, .. } = call;
        let lease_end = self.item(lock).held.and_then(|held| held.1);
        if lease_end.is_some_and(|end| cx.deadline_clock() >= end) {
            cx.doubt(lock, BeliefEnd::Deadline);
        }
        if self.item(lock).task.is_some_and(|other| other != task) || cx.state.believes(lock) {
            let why = Reason::Because("it already holds the lock or waits for it");
            return cx.refuse_locally(lock, Ask::Acquire, why);
        }
        self.awaited.take_where(cx, |awaited| awaited.0 == lock);
        *self.item(lock) = Item { task: Some(task), ..Item::default() };
        if let Some(span) = within {
            self.awaited.set_timer(cx, Some(span), (lock, Awaited::Limit));
        }
        self.send(cx, lock, Awaited::Get, asks(lock, Ask::Acquire, true, None));
        Flow::Wait(Waiting { verb: "acquire", on: self.server, until: call.deadline(cx) })
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        Flow::Done(if cx.state.believes(call.lock) { Outcome::Ok } else { Outcome::Refused })
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let LockCall { task, lock, .. } = call;
        let Item { held: Some((version, _)), task: None, .. } = *self.item(lock) else {
            return cx.refuse_locally(lock, Ask::Release, Reason::Nothing);
        };
        self.item(lock).task = Some(task);
        cx.doubt(lock, BeliefEnd::Released);
        self.awaited.take_where(cx, |(of, what)| *of == lock && !matches!(what, Awaited::Write(_)));
        if !self.awaited.any(|awaited| awaited.0 == lock) {
            self.write(cx, lock, Some(version), Ask::Release);
        }
        Flow::Wait(Waiting { verb: "release", on: self.server, until: None })
    }

    fn on_message(&mut self, cx: &mut ClientCx, _: (ProcId, ConnId), body: &Body) {
        match (self.awaited.take(cx, body.request), body.get()) {
            (Some((lock, _)), Some(&Reply::Found(record))) => self.found(cx, lock, record),
            (Some((lock, Awaited::Write(sent))), Some(&reply)) => {
                self.written(cx, lock, sent, reply)
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, number: u64) {
        let Some((lock, what)) = self.awaited.take(cx, number) else { return };
        let Item { task, held, .. } = *self.item(lock);
        match (what, held.filter(|held| held.1.is_none_or(|end| cx.deadline_clock() < end))) {
            (Awaited::NextPoll, _) if task.is_some_and(|task| cx.waits(task)) => {
                self.send(cx, lock, Awaited::Get, asks(lock, Ask::Acquire, false, None));
            }
            (Awaited::NextPoll, _) => self.end_acquire(cx, lock),
            (Awaited::Limit, _) => self.item(lock).is_late = true,
            (Awaited::NextHeartbeat, Some((old, _))) => self.write(cx, lock, Some(old), Ask::Renew),
            (Awaited::NextHeartbeat, None) => self.end_heartbeats(cx, lock),
            (Awaited::Get | Awaited::Write(_), _) => {
                cx.abandon(self.server);
                self.unanswered(cx, lock, what, Outcome::Timeout);
            }
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId) {
        if peer != self.server || cx.connection(peer) > Some(conn) {
            return;
        }
        let is_sent = |(_, what): &(_, _)| matches!(what, Awaited::Get | Awaited::Write(_));
        for (lock, what) in self.awaited.take_where(cx, is_sent) {
            self.unanswered(cx, lock, what, Outcome::Closed);
        }
    }

    /// `close` releases each lock that the library still looks after.
    fn on_exit(&mut self, cx: &mut ClientCx) {
        let awaited = self.awaited.take_where(cx, |_| true);
        for (lock, item) in std::mem::take(&mut self.items) {
            let Item { held: Some((old, end)), token, .. } = item else { continue };
            // The real release waits for a heartbeat under way, and then names its version.
            let new = match awaited.iter().find(|(of, _)| *of == lock).map(|(_, what)| what) {
                Some(Awaited::Write(Sent { write: Write { record: Some(new), .. }, .. })) => {
                    new.version
                }
                Some(Awaited::NextHeartbeat) => old,
                None if end.is_none() => old,
                _ => continue,
            };
            let (expected, ask) = ([Some(old), Some(new)], Ask::Release);
            let request = Request::Write(lock, Write { expected, record: None, ask, token });
            cx.ask(self.server, request.body(NO_REPLY), asks(lock, ask, true, None));
        }
        self.on_crash();
    }

    fn task_of(&self, number: u64) -> Option<usize> {
        self.items.get(&self.awaited.get(number)?.0)?.task
    }

    /// A countdown for each lock: to a waiter's takeover, or to the holder's next heartbeat.
    fn timers(&self, now: Micros, clocks: &Clocks) -> Vec<LibraryTimer> {
        let timer = |(lock, item): (&LockId, &Item)| {
            if item.held.is_none() {
                return item.seen.filter(|_| item.task.is_some())?.takeover_timer(now, clocks);
            }
            let next = self
                .awaited
                .deadline(|(of, what)| of == lock && matches!(what, Awaited::NextHeartbeat))?;
            let timer = Timer { until: clocks.mono.when(now, next), span: self.period };
            Some(LibraryTimer {
                running: "heartbeat in".into(),
                due: "heartbeat is overdue",
                timer,
            })
        };
        self.items.iter().filter_map(timer).collect()
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let items = self.items.iter();
        items.filter_map(|(lock, item)| Some(item.seen?.fact(*lock, now, clocks))).collect()
    }

    fn on_crash(&mut self) {
        self.awaited.clear();
        self.items = Table::new();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.ttl = settings.optional_duration("lease.ttl");
        self.period = settings.duration("heartbeat.period");
        self.poll = settings.duration("acquire.retry");
        self.timeout = settings.duration("request.timeout");
        self.accepts_own_version = settings.choice("heartbeat.condition") == "either-version";
    }
}
