//! Replication roles: how a Redis server follows a master and feeds its replicas.

use super::persistence::{Batch, Fsync, apply};
use super::protocol::{Packet, Reply};
use super::replication_stream::{ReplicaLink, ReplicationMessage, Upstream};
use super::server::{Server, alarm};
use super::string::Text;
use crate::sim::{ClockKind, ConnId, Cx, Micros, ProcId};
use crate::systems::{Body, Locks};

const BEAT: Micros = Micros::from_secs(1);

impl Server {
    /// Becomes a replica of `master`. The old keys stay until the master's snapshot arrives.
    pub(super) fn follow(&mut self, cx: &mut Cx<'_, Locks>, master: ProcId) {
        if self.upstream.is_some_and(|u| u.master == master) {
            return;
        }
        self.leave_master(cx);
        for link in std::mem::take(&mut self.replicas) {
            // This server's own replicas must sync again.
            cx.send(link.conn, Body::new("close", 0, Packet::Close), None);
        }
        self.upstream = Some(Upstream { master, conn: None });
        self.witness.steps_down();
        self.plan_sweep(cx);
        self.ask_for_everything(cx);
        if self.group.is_empty() {
            self.plan_beat(cx);
        }
    }

    /// Becomes a master and keeps the current keys.
    pub(super) fn lead(&mut self, cx: &mut Cx<'_, Locks>) {
        self.leave_master(cx);
        if let Some(beat) = self.alarms.beat.take() {
            cx.cancel(beat);
        }
        self.plan_sweep(cx);
    }

    fn leave_master(&mut self, cx: &mut Cx<'_, Locks>) {
        // In a failover group, do not notify a master that is known to be gone.
        let told = |u: &Upstream| self.group.is_empty() || u.conn.is_some();
        if let Some(upstream) = self.upstream.take().filter(told) {
            cx.ask(upstream.master, Body::new("close", 0, Packet::Close), None);
            cx.abandon(upstream.master);
        }
    }

    pub(super) fn ask_for_everything(&mut self, cx: &mut Cx<'_, Locks>) {
        if let Some(upstream) = self.upstream {
            cx.abandon(upstream.master);
            cx.ask(upstream.master, ReplicationMessage::Sync.body(), None);
        }
    }

    fn plan_beat(&mut self, cx: &mut Cx<'_, Locks>) {
        let at = cx.clock(ClockKind::Mono).plus(BEAT);
        if let Some(beat) = self.alarms.beat.replace(cx.timer(ClockKind::Mono, at, alarm::BEAT)) {
            cx.cancel(beat);
        }
    }

    /// Once a second, a replica acknowledges its offset or reconnects to its master.
    pub(super) fn beat(&mut self, cx: &mut Cx<'_, Locks>) {
        self.alarms.beat = None;
        if self.upstream.is_some_and(|u| u.conn.is_none()) {
            self.ask_for_everything(cx);
        } else {
            self.acknowledge(cx);
        }
        if self.upstream.is_some() {
            self.plan_beat(cx);
        }
    }

    /// Sends this replica's offset to the master.
    pub(super) fn acknowledge(&mut self, cx: &mut Cx<'_, Locks>) {
        if let Some(conn) = self.upstream.and_then(|u| u.conn) {
            let ack = ReplicationMessage::Ack(self.offset, self.files.synced);
            cx.send(conn, ack.body(), None);
        }
    }

    /// Asks all replicas for their offsets, if a client waits for them.
    pub(super) fn ask_for_acks(&mut self, cx: &mut Cx<'_, Locks>) {
        if std::mem::take(&mut self.asks_for_acks) && !self.replicas.is_empty() {
            self.offset += 1;
            for link in &self.replicas {
                cx.send(link.conn, ReplicationMessage::GetAck(self.offset).body(), None);
            }
        }
    }

    /// Propagates a batch of changes to the files and the replicas.
    pub(super) fn spread(&mut self, cx: &mut Cx<'_, Locks>, batch: Batch) {
        let how = self.config.persistence.clone();
        self.files.append(&batch, self.offset, &how);
        if how.append_only && how.fsync == Fsync::EverySecond && self.alarms.sync.is_none() {
            let at = cx.clock(ClockKind::Mono).plus(BEAT);
            self.alarms.sync = Some(cx.timer(ClockKind::Mono, at, alarm::SYNC));
        }
        for link in &self.replicas {
            let change = ReplicationMessage::Change(batch.clone(), self.offset);
            cx.send(link.conn, change.body(), None);
        }
        self.plan_save(cx);
    }

    /// Handles a replication message.
    pub(super) fn heard(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        from: ProcId,
        conn: ConnId,
        stream: &ReplicationMessage,
    ) {
        let is_master = self.upstream.is_some_and(|u| u.master == from);
        let is_current = self.upstream.and_then(|u| u.conn) == Some(conn);
        match stream {
            ReplicationMessage::Sync => {
                self.replicas.retain(|l| l.peer != from);
                let link =
                    ReplicaLink { conn, peer: from, online: false, acked: 0, durable: 0, heard: 0 };
                self.replicas.push(link);
                let all = ReplicationMessage::Snapshot(self.keys.clone().into(), self.offset);
                cx.send(conn, all.body(), None);
            }
            ReplicationMessage::Snapshot(keys, offset) if is_master => {
                self.upstream = Some(Upstream { master: from, conn: Some(conn) });
                self.keys = keys.as_ref().clone();
                self.offset = *offset;
                if self.config.persistence.append_only {
                    self.files.rewrite(&self.keys);
                    (self.files.written, self.files.synced) = (*offset, *offset);
                }
                self.acknowledge(cx);
            }
            // Ignore changes from an earlier master.
            ReplicationMessage::Change(batch, offset) if is_current => {
                apply(&mut self.keys, batch);
                self.offset = *offset;
                for (key, _) in batch.iter() {
                    let gone = self.keys.raw(key).is_none();
                    self.sessions.iter_mut().for_each(|session| session.touched(key, gone));
                }
                self.spread(cx, batch.clone());
            }
            ReplicationMessage::GetAck(offset) if is_current => {
                // The replica replies before it adds the request to its offset.
                self.acknowledge(cx);
                self.offset = *offset;
            }
            ReplicationMessage::Ack(offset, durable) => {
                let heard = Server::now(cx).div_euclid(1_000);
                if let Some(link) = self.replicas.iter_mut().find(|l| l.conn == conn) {
                    (link.online, link.heard) = (true, heard);
                    (link.acked, link.durable) = (*offset, *durable);
                }
                self.end_satisfied_waits(cx);
                self.go_on_handing_over(cx);
            }
            ReplicationMessage::Promote if is_master => self.lead(cx),
            ReplicationMessage::Follow(_) | ReplicationMessage::Hello(_) => {
                self.heard_of_masters(cx, (from, conn), stream);
            }
            _ => {}
        }
    }

    /// `ROLE`: the server's role, plus a master's replicas or a replica's link state.
    pub(super) fn role(&self) -> Reply {
        let word = |word: &'static str| Reply::Bulk(Text::Word(word.into()));
        match &self.upstream {
            None => {
                let online = self.replicas.iter().filter(|l| l.online);
                let replicas = online.map(|l| Reply::Number(l.acked as i64)).collect();
                let offset = Reply::Number(self.offset as i64);
                Reply::Array(vec![word("master"), offset, Reply::Array(replicas)])
            }
            Some(upstream) => {
                let master = Reply::Number(i64::from(upstream.master.0));
                let link = if upstream.conn.is_some() { "connected" } else { "connecting" };
                let offset = Reply::Number(self.offset as i64);
                Reply::Array(vec![word("slave"), master, word(link), offset])
            }
        }
    }
}
