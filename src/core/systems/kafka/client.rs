//! The client library: a producer, and a consumer that sends heartbeats in the background.
//!
//! A heartbeat's reply never interrupts the program. The program learns that it has lost its
//! partitions only from `poll` or `commit`, as with Kafka's Java consumer.

use super::events::{CONSUME, OVERDUE, PRODUCE, in_partition};
use super::protocol::{Envelope, Position, Reply, Request};
use super::words::Instruction;
use crate::judge::{Ask, Attempt, BeliefEnd, LockId, Mode, OwnEvent, Report, Testimony, Token};
use crate::sim::{ClockKind, Clocks, ConnId, Flow, Local, Micros, Outcome, ProcId, Waiting};
use crate::systems::{Body, ClientCx, Fact, LockClient, OwnOp, Piece, Requests, Settings, asks};

/// A reply or a timer that the library waits for.
#[derive(Clone, Copy, PartialEq)]
enum Pending {
    /// The `produce` or `commit` of this task.
    Call(usize, Option<Attempt>),
    Join,
    Fetch,
    Heartbeat,
    NextHeartbeat,
    PollLimit,
}

#[derive(Clone, Copy, PartialEq, Default)]
enum Membership {
    /// The consumer has never polled, or has left. It sends no heartbeats.
    #[default]
    Outside,
    Stable,
    /// The consumer has to give up its partitions and join again.
    Rebalancing,
    /// The broker no longer accepts the consumer's generation.
    Fenced,
}

/// The state that a crash erases.
#[derive(Clone, Default)]
struct Consumer {
    membership: Membership,
    generation: Option<Token>,
    positions: Vec<Position>,
    /// The task that polled last.
    task: usize,
    /// The local for the next message, while the task polls.
    polls_into: Option<usize>,
    /// When the last poll returned, unless another has begun.
    returned: Option<Local>,
    /// The number of the newest join or fetch.
    asked: u64,
    /// The consumer has asked for partitions and has got none yet.
    on_standby: bool,
    /// The partitions that the unanswered join gives up.
    released: Vec<Position>,
}

#[derive(Clone, Default)]
pub(super) struct KafkaClient {
    broker: ProcId,
    partitions: u16,
    timeout: Micros,
    heartbeat: Micros,
    max_poll_interval: Micros,
    pending: Requests<Pending>,
    consumer: Consumer,
}

impl KafkaClient {
    pub fn new(settings: &Settings, broker: ProcId) -> KafkaClient {
        let partitions = settings.locks().len() as u16;
        let mut client = KafkaClient { broker, partitions, ..KafkaClient::default() };
        client.on_settings(settings);
        client
    }

    /// Returns the request's number.
    fn send(&self, cx: &mut ClientCx, request: Request, note: Option<Testimony>) -> u64 {
        let (member, number) = ((cx.me(), cx.state.life()), cx.state.request());
        let envelope = Envelope { member, generation: self.consumer.generation, request };
        cx.ask(self.broker, envelope.body(number), note);
        number
    }

    fn request(&mut self, cx: &mut ClientCx, request: Request, what: Pending) {
        let number = self.send(cx, request, None);
        self.pending.add(cx, number, Some(self.timeout), what);
    }

    fn forget(&mut self, cx: &mut ClientCx, kinds: &[Pending]) {
        self.pending.take_where(cx, |what| kinds.contains(what));
    }

    /// Whether a task waits in `poll`. Another task may have stopped it there.
    fn is_polling(&self, cx: &ClientCx) -> bool {
        self.consumer.polls_into.is_some() && cx.waits(self.consumer.task)
    }

    fn begin_poll(&mut self, cx: &mut ClientCx, task: usize, local: usize, limit: Option<Micros>) {
        cx.end_section(task);
        let consumer = &mut self.consumer;
        (consumer.task, consumer.polls_into, consumer.returned) = (task, Some(local), None);
        if consumer.membership == Membership::Outside {
            consumer.membership = Membership::Fenced;
            self.pending.set_timer(cx, Some(self.heartbeat), Pending::NextHeartbeat);
        }
        self.forget(cx, &[Pending::PollLimit]);
        self.pending.set_timer(cx, limit, Pending::PollLimit);
        self.advance_poll(cx);
    }

    fn end_poll(&mut self, cx: &mut ClientCx, outcome: Outcome) {
        self.forget(cx, &[Pending::PollLimit]);
        self.consumer.polls_into = None;
        self.consumer.returned = Some(cx.clock(ClockKind::Mono));
        cx.finish(self.consumer.task, outcome);
    }

    /// Sends the join or the fetch that a poll needs, unless it is under way. Neither has a
    /// timeout, because the heartbeats detect a broken connection.
    fn advance_poll(&mut self, cx: &mut ClientCx) {
        let under_way = self.pending.get(self.consumer.asked).copied();
        let (number, what) = match self.consumer.membership {
            Membership::Stable if under_way.is_some() || self.consumer.on_standby => return,
            Membership::Stable => (
                self.send(cx, Request::Fetch(self.consumer.positions.clone()), None),
                Pending::Fetch,
            ),
            _ if under_way == Some(Pending::Join) => return,
            Membership::Rebalancing => (self.join(cx, BeliefEnd::Released), Pending::Join),
            _ => (self.join(cx, BeliefEnd::Refused), Pending::Join),
        };
        self.consumer.asked = number;
        self.pending.add(cx, number, None, what);
    }

    /// To the judge, a join releases the consumer's partitions and asks for all.
    fn join(&mut self, cx: &mut ClientCx, why: BeliefEnd) -> u64 {
        let held = self.consumer.positions.clone();
        self.drop_partitions(cx, why);
        if why == BeliefEnd::Released && !held.is_empty() {
            report_release(cx, &held);
            self.consumer.released = held;
        }
        let first = !std::mem::replace(&mut self.consumer.on_standby, true);
        let mut notes =
            (0..self.partitions).filter_map(|p| asks(LockId(p), Ask::Acquire, first, None));
        let number = self.send(cx, Request::Join, notes.next());
        for note in notes {
            cx.note(note);
        }
        number
    }

    fn drop_partitions(&mut self, cx: &mut ClientCx, why: BeliefEnd) {
        self.forget(cx, &[Pending::Fetch]);
        for position in std::mem::take(&mut self.consumer.positions) {
            cx.doubt(position.partition, why);
        }
    }

    fn assigned(&mut self, cx: &mut ClientCx, generation: Token, positions: &[Position]) {
        // Their replies would be about the previous generation.
        self.forget(cx, &[Pending::Heartbeat]);
        let consumer = &mut self.consumer;
        (consumer.membership, consumer.generation) = (Membership::Stable, Some(generation));
        (consumer.positions, consumer.on_standby) = (positions.to_vec(), positions.is_empty());
        for position in std::mem::take(&mut consumer.released) {
            cx.note(Testimony::Answer(position.partition, Ask::Release, Outcome::Ok));
        }
        if consumer.on_standby {
            return;
        }
        for partition in (0..self.partitions).map(LockId) {
            let own = positions.iter().find(|position| position.partition == partition);
            cx.note(Testimony::Answer(
                partition,
                Ask::Acquire,
                own.map_or(Outcome::Refused, |_| Outcome::Ok),
            ));
            if let Some(own) = own {
                cx.believe(
                    (consumer.task, partition),
                    Mode::Exclusive,
                    own.grant,
                    Some(generation),
                    None,
                );
            }
        }
        // Work begins with a message. An open section would keep the invariant from being judged.
        cx.end_section(consumer.task);
    }

    fn consume(&mut self, cx: &mut ClientCx, partition: LockId, value: i64) {
        let positions = &mut self.consumer.positions;
        let index = positions.iter().position(|position| position.partition == partition);
        let (Some(index), Some(local)) = (index, self.consumer.polls_into) else { return };
        // The partition goes last, so that a busy one cannot starve the others.
        let position = positions.remove(index);
        positions.push(Position { offset: position.offset + 1, ..position });
        let report =
            Report::Delivers(cx.begin_section(self.consumer.task), partition, position.offset);
        let note = in_partition(&CONSUME, cx.me(), partition, value, Some(report));
        cx.note(note);
        cx.set_local(local, value);
        self.end_poll(cx, Outcome::Ok);
    }

    fn heartbeat_or_leave(&mut self, cx: &mut ClientCx) {
        let (now, is_polling) = (cx.clock(ClockKind::Mono), self.is_polling(cx));
        if is_polling {
            self.advance_poll(cx);
        } else {
            let idle = self.consumer.returned.get_or_insert(now).until(now);
            if idle >= self.max_poll_interval {
                cx.note(Testimony::Own(OwnEvent { span: Some(idle), ..OVERDUE.event() }));
                self.send(cx, Request::Leave { overdue: true }, None);
                self.consumer.membership = Membership::Outside;
                return self.forget(cx, &[Pending::Join, Pending::Fetch, Pending::Heartbeat]);
            }
        }
        self.request(cx, Request::Heartbeat, Pending::Heartbeat);
        self.pending.set_timer(cx, Some(self.heartbeat), Pending::NextHeartbeat);
    }

    /// Gives up the connection. A poll sends its request again with the next heartbeat.
    fn disconnect(&mut self, cx: &mut ClientCx) {
        cx.abandon(self.broker);
        self.forget(cx, &[Pending::Join, Pending::Fetch, Pending::Heartbeat]);
    }
}

fn report_release(cx: &mut ClientCx, positions: &[Position]) {
    for note in positions.iter().filter_map(|p| asks(p.partition, Ask::Release, true, None)) {
        cx.note(note);
    }
}

impl LockClient for KafkaClient {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn call(&mut self, cx: &mut ClientCx, task: usize, op: &OwnOp) -> Flow {
        let (verb, limit) = match op.get() {
            Some(Instruction::Produce(partition, value)) => {
                let value = value.eval(cx.locals());
                let attempt = cx.attempt(task, &op.role, value);
                let note = in_partition(
                    &PRODUCE,
                    cx.me(),
                    *partition,
                    value,
                    Some(Report::Sends(attempt)),
                );
                let number =
                    self.send(cx, Request::Produce(*partition, value, attempt), Some(note));
                self.pending.add(
                    cx,
                    number,
                    Some(self.timeout),
                    Pending::Call(task, Some(attempt)),
                );
                ("produce", Some(self.timeout))
            }
            Some(Instruction::Commit) if !self.consumer.positions.is_empty() => {
                self.request(
                    cx,
                    Request::Commit(self.consumer.positions.clone()),
                    Pending::Call(task, None),
                );
                ("commit", Some(self.timeout))
            }
            Some(Instruction::Poll(local, limit)) if !self.is_polling(cx) => {
                self.begin_poll(cx, task, *local, *limit);
                ("poll", *limit)
            }
            _ => return Flow::Done(Outcome::Refused),
        };
        let until = limit.map(|span| cx.clock(ClockKind::Mono).plus(span));
        Flow::Wait(Waiting { verb, on: self.broker, until })
    }

    fn on_message(&mut self, cx: &mut ClientCx, _: (ProcId, ConnId), body: &Body) {
        let (Some(what), Some(reply)) = (self.pending.take(cx, body.request), body.get()) else {
            return;
        };
        match (what, reply) {
            (Pending::Call(task, _), Reply::Fenced) => {
                if self.consumer.membership != Membership::Outside {
                    self.consumer.membership = Membership::Fenced;
                }
                self.drop_partitions(cx, BeliefEnd::Refused);
                cx.finish(task, Outcome::Refused);
            }
            (Pending::Call(task, _), _) => cx.finish(task, Outcome::Ok),
            (_, Reply::Assigned(generation, positions)) => {
                self.assigned(cx, *generation, positions)
            }
            (_, Reply::Message(partition, value)) if self.is_polling(cx) => {
                self.consume(cx, *partition, *value)
            }
            (_, Reply::Rebalancing) => self.consumer.membership = Membership::Rebalancing,
            (_, Reply::Fenced) => self.consumer.membership = Membership::Fenced,
            (_, Reply::Ok | Reply::Message(..)) => {}
        }
        if self.is_polling(cx) {
            self.advance_poll(cx);
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, number: u64) {
        match self.pending.take(cx, number) {
            Some(Pending::NextHeartbeat) => self.heartbeat_or_leave(cx),
            Some(Pending::PollLimit) => self.end_poll(cx, Outcome::Timeout),
            Some(Pending::Call(task, attempt)) => {
                self.disconnect(cx);
                attempt.into_iter().for_each(|attempt| cx.unanswered(attempt));
                cx.finish(task, Outcome::Timeout);
            }
            Some(_) => self.disconnect(cx),
            None => {}
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, _: ConnId) {
        if peer != self.broker {
            return;
        }
        self.disconnect(cx);
        for what in self.pending.take_where(cx, |what| matches!(what, Pending::Call(..))) {
            if let Pending::Call(task, attempt) = what {
                attempt.into_iter().for_each(|attempt| cx.unanswered(attempt));
                cx.finish(task, Outcome::Closed);
            }
        }
    }

    fn on_exit(&mut self, cx: &mut ClientCx) {
        if self.consumer.membership != Membership::Outside {
            report_release(cx, &self.consumer.positions);
            self.send(cx, Request::Leave { overdue: false }, None);
        }
        self.consumer = Consumer::default();
    }

    fn task_of(&self, number: u64) -> Option<usize> {
        match self.pending.get(number)? {
            Pending::Call(task, _) => Some(*task),
            Pending::Fetch | Pending::PollLimit => Some(self.consumer.task),
            Pending::Join | Pending::Heartbeat | Pending::NextHeartbeat => None,
        }
    }

    fn facts(&self, _: Micros, _: &Clocks) -> Vec<Fact> {
        let row = |position: &Position| Fact::Row {
            key: vec![Piece::Word("next offset in"), Piece::Lock(position.partition)],
            value: vec![Piece::Number(position.offset as i64)],
        };
        self.consumer.positions.iter().map(row).collect()
    }

    fn on_crash(&mut self) {
        self.pending.clear();
        self.consumer = Consumer::default();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.timeout = settings.duration("request.timeout");
        self.heartbeat = settings.duration("consumer.heartbeat");
        self.max_poll_interval = settings.duration("consumer.max_poll_interval");
    }
}
