//! Connections between the servers of a cluster.
//!
//! A server writes on the connection on which it last heard from the peer. After a long silence it
//! dials again, as `rafthttp` does.

use super::state::Server;
use crate::sim::{ClockKind, ConnId, Cx, Micros, ProcId};
use crate::systems::consensus::Peer;
use crate::systems::{Body, Locks};

/// `rafthttp.DefaultConnReadTimeout`.
const READ_TIMEOUT: Micros = Micros::from_secs(5);

impl Server {
    pub(super) fn peer(&self, process: ProcId) -> Option<Peer> {
        self.config.servers.iter().position(|server| *server == process).map(|i| Peer(i as u8))
    }

    pub(super) fn heard_peer(&mut self, cx: &Cx<'_, Locks>, peer: Peer, conn: ConnId) {
        let link = &mut self.memory.links[usize::from(peer.0)];
        (link.conn, link.heard, link.is_down) = (Some(conn), cx.clock(ClockKind::Mono), false);
    }

    /// Sends a message, unless the peer is known to be down.
    ///
    /// A silent peer gets only two heartbeats in each election timeout. That keeps it from starting
    /// an election, and a cut does not collect thousands of messages.
    pub(super) fn tell_peer(&mut self, cx: &mut Cx<'_, Locks>, peer: Peer, body: Body) {
        let (now, index) = (cx.clock(ClockKind::Mono), usize::from(peer.0));
        let (process, link) = (self.config.servers[index], &mut self.memory.links[index]);
        let (silence, election) = (link.heard.until(now), self.config.election);
        let is_early = silence > election && link.sent.until(now).0 < election.0 / 2;
        if silence > READ_TIMEOUT && link.dialled.until(now) > READ_TIMEOUT {
            (link.conn, link.dialled) = (None, now);
            cx.abandon(process);
        } else if link.is_down || is_early && body.name == "heartbeat" {
            return;
        }
        link.sent = now;
        match link.conn {
            Some(conn) => cx.send(conn, body, None),
            None => cx.ask(process, body, None),
        };
    }

    /// A restarted server dials its peers, so that they write to it again.
    pub(super) fn greet_peers(&mut self, cx: &mut Cx<'_, Locks>) {
        for peer in (0..self.config.servers.len() as u8).map(Peer) {
            if peer != self.me {
                self.tell_peer(cx, peer, Body::new("dial", 0, ()));
            }
        }
    }

    pub(super) fn lost_peer(&mut self, peer: Peer, conn: ConnId) {
        let link = &mut self.memory.links[usize::from(peer.0)];
        if link.conn <= Some(conn) {
            (link.conn, link.is_down) = (None, true);
        }
    }
}
