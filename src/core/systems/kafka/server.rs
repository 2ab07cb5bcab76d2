//! The broker: keeps the partitions' logs, serves fetches and hosts the consumer group.

use super::events::{APPEND, REDELIVER, in_partition};
use super::group::ConsumerGroup;
use super::protocol::{Envelope, Position, Reply, ReplyTo, Request};
use crate::judge::{Report, TruthEnd};
use crate::sim::{Actor, Clocks, ConnId, CrashKind, Cx, Micros, ProcId};
use crate::systems::{Body, Fact, Inquiry, Locks, Settings};

#[derive(Clone, Default)]
pub(super) struct Log {
    pub messages: Vec<i64>,
    /// How many messages have been sent at least once. It only serves to report redeliveries.
    sent: usize,
}

#[derive(Clone)]
struct Fetch {
    client: ProcId,
    positions: Vec<Position>,
    reply: ReplyTo,
}

#[derive(Clone)]
pub(super) struct Broker {
    pub logs: Vec<Log>,
    pub group: ConsumerGroup,
    /// The fetches that wait for a message.
    waiting: Vec<Fetch>,
}

impl Broker {
    pub fn new(settings: &Settings, partitions: usize) -> Broker {
        let group = ConsumerGroup::new(settings, partitions);
        Broker { logs: vec![Log::default(); partitions], group, waiting: Vec::new() }
    }

    /// Serves a fetch or lets it wait. The group has no say in this.
    fn fetch(&mut self, cx: &mut Cx<'_, Locks>, fetch: Fetch) {
        for &Position { partition, offset, .. } in &fetch.positions {
            let log = &mut self.logs[usize::from(partition.0)];
            let Some(&value) = log.messages.get(offset) else { continue };
            if offset < log.sent {
                cx.note(in_partition(&REDELIVER, fetch.client, partition, value, None));
            }
            log.sent = log.sent.max(offset + 1);
            return fetch.reply.send(cx, Reply::Message(partition, value));
        }
        self.waiting.push(fetch);
    }

    fn handle(&mut self, cx: &mut Cx<'_, Locks>, envelope: &Envelope, reply: ReplyTo) {
        let client = envelope.member.0;
        if matches!(envelope.request, Request::Fetch(_) | Request::Join | Request::Leave { .. }) {
            self.waiting
                .retain(|fetch| fetch.client != client || fetch.reply.number >= reply.number);
        }
        match &envelope.request {
            Request::Produce(partition, value, attempt) => {
                self.logs[usize::from(partition.0)].messages.push(*value);
                let report =
                    cx.handling().map(|msg| Report::Appends(*attempt, msg, *partition, *value));
                cx.note(in_partition(&APPEND, client, *partition, *value, report));
                reply.send(cx, Reply::Ok);
                for fetch in std::mem::take(&mut self.waiting) {
                    self.fetch(cx, fetch);
                }
            }
            Request::Fetch(positions) => {
                self.fetch(cx, Fetch { client, positions: positions.clone(), reply })
            }
            Request::Join => self.group.join(cx, envelope.member, reply),
            Request::Heartbeat => {
                let answer = self.group.heartbeat(cx, envelope);
                reply.send(cx, answer);
            }
            Request::Commit(positions) => {
                let answer = self.group.commit(cx, envelope, positions);
                reply.send(cx, answer);
            }
            Request::Leave { overdue } => {
                let why = if *overdue { TruthEnd::LeftGroup } else { TruthEnd::Released };
                self.group.leave(cx, envelope.member, reply.number, why);
            }
        }
    }
}

impl Actor<Locks> for Broker {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        self.group.reload(cx);
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, _: ProcId, conn: ConnId, body: &Body) {
        if let Some(envelope) = body.get() {
            self.handle(cx, envelope, ReplyTo { conn, number: body.request });
        } else if let Some(&Inquiry::Holds(partition, token)) = body.get() {
            let holds = token == self.group.generation && self.group.owner(partition).is_some();
            cx.send(conn, Inquiry::answer(body.request, token, holds), None);
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, _: u64) {
        self.group.expire(cx);
    }

    /// The member stays in the group, because only its session tells whether it is alive.
    fn on_closed(&mut self, _: &mut Cx<'_, Locks>, _: ProcId, conn: ConnId) {
        self.waiting.retain(|fetch| fetch.reply.conn != conn);
    }

    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {
        self.waiting.clear();
    }

    fn busy(&self) -> bool {
        !self.group.members.is_empty()
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts(now, clocks)
    }
}
