//! Redis failover: promotes a replica on command and notifies the other servers and the clients.
//!
//! The monitor (for example Sentinel) is not drawn as a node. Its announcements travel as messages
//! of the new master, so they can be delayed or cut off. A restarted server announces itself, which
//! replaces the monitor's polling every second. The current master then tells that server whom to
//! follow.

use std::rc::Rc;

use super::keyspace::KeyEvent;
use super::protocol::{Packet, Refusal, Reply};
use super::replication_stream::{ReplicaLink, ReplicationMessage};
use super::server::Server;
use super::testimony::LockKeys;
use crate::judge::{LockId, Testimony};
use crate::sim::{ClockKind, Clocks, ConnId, Cx, Micros, ProcId};
use crate::systems::{AdminCommand, Body, Locks};

impl Server {
    /// Puts this server into a failover group. The first of `servers` is the master, and the others
    /// are replicas.
    #[must_use]
    pub fn among(mut self, servers: Rc<[ProcId]>, place: usize) -> Server {
        let master = servers.first().copied();
        self.group.clients = master.map_or(0, |first| first.0);
        self.start.master = master.filter(|_| place > 0);
        self.group.servers = servers;
        self
    }

    fn others(&self, me: ProcId) -> Vec<ProcId> {
        self.group.servers.iter().copied().filter(|server| *server != me).collect()
    }

    /// Whether an admin command would have any effect now.
    pub(super) fn heeds_order(&self, order: &AdminCommand, now: Micros, clocks: &Clocks) -> bool {
        match order {
            // Only a replica of that master can take its place.
            AdminCommand::Lead { after, .. } => self.upstream.is_some_and(|u| u.master == *after),
            AdminCommand::Terminate(_) => false,
            AdminCommand::Evict(lock) => {
                let wall = clocks.get(ClockKind::Wall).read(now).0.div_euclid(1_000);
                let key = LockKeys::lock(*lock);
                self.is_master() && !self.is_out && self.keys.live(&key, wall).is_some()
            }
        }
    }

    /// Executes an admin command.
    pub(super) fn obey(&mut self, cx: &mut Cx<'_, Locks>, order: AdminCommand) {
        match order {
            AdminCommand::Lead { after, number } => self.take_over(cx, after, number),
            AdminCommand::Evict(lock) => self.throw_out(cx, lock),
            AdminCommand::Terminate(_) => {}
        }
    }

    fn throw_out(&mut self, cx: &mut Cx<'_, Locks>, lock: LockId) {
        let key = LockKeys::lock(lock);
        let mut engine = self.engine(Server::now(cx));
        engine.drop_as(&key, KeyEvent::Evicted);
        let changes = engine.changes;
        if changes.iter().any(|change| change.1 == KeyEvent::Evicted) {
            cx.note(Testimony::Evict(lock));
        }
        self.changed(cx, &changes);
    }

    /// Becomes the master with the current keys. Notifies the other servers and all clients.
    fn take_over(&mut self, cx: &mut Cx<'_, Locks>, after: ProcId, number: u32) {
        if number <= self.group.number || self.is_master() {
            return;
        }
        (self.group.number, self.start.master) = (number, None);
        cx.note(Testimony::Lead(after));
        self.lead(cx);
        self.witness.leads(cx, &self.keys, Server::now(cx));
        for other in self.others(cx.me()) {
            cx.ask(other, ReplicationMessage::Follow(number).body(), None);
        }
        for client in (0..self.group.clients).map(ProcId) {
            let news = Packet::Moved(number);
            cx.ask(client, Body::new("+switch-master", 0, news), None);
        }
    }

    /// Announces a restart to the other servers. This server's own master learns of it anyway.
    pub(super) fn say_hello(&mut self, cx: &mut Cx<'_, Locks>) {
        for other in self.others(cx.me()) {
            if self.start.master != Some(other) {
                cx.ask(other, ReplicationMessage::Hello(self.group.number).body(), None);
            }
        }
    }

    /// Handles a message about which server is the master.
    pub(super) fn heard_of_masters(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        (from, conn): (ProcId, ConnId),
        stream: &ReplicationMessage,
    ) {
        let own = self.group.number;
        match stream {
            ReplicationMessage::Follow(number) if *number > own => {
                (self.group.number, self.start.master) = (*number, Some(from));
                self.follow(cx, from);
            }
            ReplicationMessage::Hello(number) if self.is_master() && *number < own => {
                cx.send(conn, ReplicationMessage::Follow(own).body(), None);
            }
            // The master restarted and has not been replaced.
            ReplicationMessage::Hello(_) if self.upstream.is_some_and(|u| u.master == from) => {
                self.ask_for_everything(cx);
            }
            ReplicationMessage::Hello(number) if self.is_master() && *number > own => {
                (self.group.number, self.start.master) = (*number, Some(from));
                self.follow(cx, from);
            }
            _ => {}
        }
    }

    /// `FAILOVER`: pauses writes until the replica has caught up, then promotes it.
    pub(super) fn hand_over(&mut self, cx: &mut Cx<'_, Locks>, to: Option<ProcId>) -> Reply {
        let there = |l: &&ReplicaLink| l.online && to.is_none_or(|to| l.peer == to);
        let may_begin = self.is_master() && self.handing_to.is_none();
        let Some(link) = self.replicas.iter().find(there).filter(|_| may_begin) else {
            return Reply::Error(Refusal::FailOver);
        };
        self.handing_to = Some(link.peer);
        self.pause(cx, i64::MAX / 1_000, true);
        Reply::OK
    }

    pub(super) fn go_on_handing_over(&mut self, cx: &mut Cx<'_, Locks>) {
        let offset = self.offset;
        let ready = |l: &&ReplicaLink| Some(l.peer) == self.handing_to && l.acked >= offset;
        let Some(link) = self.replicas.iter().find(ready).copied() else { return };
        self.handing_to = None;
        cx.send(link.conn, ReplicationMessage::Promote.body(), None);
        self.follow(cx, link.peer);
        self.resume(cx);
    }
}
