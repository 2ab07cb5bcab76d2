//! Connections between the servers of an ensemble.
//!
//! A follower opens a connection to its leader. Both use it until one closes it. Elections use
//! separate connections.

use super::peer_protocol::PeerMessage;
use super::server::Server;
use super::txn::Txn;
use crate::sim::{ConnId, Cx, ProcId, Table};
use crate::systems::consensus::{MemberRole, Message, Peer, QuorumPacket};
use crate::systems::{Body, Locks};

impl Server {
    /// Sends a message to another server.
    pub(super) fn tell_peer(&mut self, cx: &mut Cx<'_, Locks>, to: Peer, said: PeerMessage) {
        let Some(proc) = self.start.servers.get(usize::from(to.0)).copied() else { return };
        if said.opens() {
            cx.abandon(proc);
        }
        // Messages to a follower use the connection that the follower opened.
        let back = said.link().filter(|link| link.by == to);
        let conn = back.and_then(|_| self.opened.get(&to).copied());
        let closes = said.closes();
        let token = said.token();
        let body = Body::new(said.name(), 0, said).with_token(token);
        match conn {
            Some(conn) => cx.send(conn, body, None),
            None => cx.ask(proc, body, None),
        };
        if closes {
            self.part(cx, to, proc);
        }
    }

    /// Reconnects when an election gets no reply, because the connections may be broken.
    ///
    /// Source: `FastLeaderElection`, which calls `connectAll` then.
    pub(super) fn connect_anew(&mut self, cx: &mut Cx<'_, Locks>) {
        let me = cx.me();
        for proc in self.start.servers.iter().filter(|proc| **proc != me) {
            cx.abandon(*proc);
        }
        self.opened = Table::new();
    }

    /// Uses a new connection to reply to a looking server, unless the two are leader and follower.
    fn answers_anew(&self, cx: &mut Cx<'_, Locks>, peer: Peer, proc: ProcId) {
        let linked = match self.member.role() {
            MemberRole::Looking => true,
            MemberRole::Following(leader) => leader == peer,
            MemberRole::Leading => self.member.followers().any(|follower| follower == peer),
        };
        if !linked {
            cx.abandon(proc);
        }
    }

    /// Abandons the connection to a peer. The next message opens a new one.
    fn part(&mut self, cx: &mut Cx<'_, Locks>, peer: Peer, proc: ProcId) {
        self.opened.remove(&peer);
        cx.abandon(proc);
    }

    /// Sends a message of the log. A follower adds its active sessions to a ping reply.
    pub(super) fn tell_log(&mut self, cx: &mut Cx<'_, Locks>, to: Peer, message: Message<Txn>) {
        if let Message::Linked(_, QuorumPacket::Commit(stamp)) = &message {
            self.say_decided(cx, *stamp);
        }
        let answers = matches!(message, Message::Linked(_, QuorumPacket::Ping));
        let follows = matches!(self.member.role(), MemberRole::Following(_));
        let said = match answers && follows {
            true => {
                let touched = std::mem::take(&mut self.touched).into_iter().collect();
                PeerMessage::Touched(message, touched)
            }
            false => PeerMessage::Log(message),
        };
        self.tell_peer(cx, to, said);
    }

    fn peer(&self, proc: ProcId) -> Option<Peer> {
        let place = self.start.servers.iter().position(|server| *server == proc)?;
        u8::try_from(place).ok().map(Peer)
    }

    /// Handles a message from another server.
    pub(super) fn heard_peer(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        from: ProcId,
        conn: ConnId,
        said: PeerMessage,
    ) {
        let Some(peer) = self.peer(from) else { return };
        let now = Server::now(cx);
        if said.opens() {
            self.opened.insert(peer, conn);
        }
        let own = said.link().is_some_and(|link| link.by == self.me());
        if said.closes() && own {
            cx.hang_up(from, Some(conn));
        } else if said.closes() && self.opened.get(&peer).is_none_or(|opened| *opened <= conn) {
            self.part(cx, peer, from);
        }
        match said {
            PeerMessage::Log(message) => {
                if matches!(message, Message::Notification(_)) {
                    self.answers_anew(cx, peer, from);
                }
                let effects = self.member.receive(now, peer, message);
                self.carry_out(cx, effects);
            }
            PeerMessage::Touched(message, touched) => {
                let effects = self.member.receive(now, peer, message.clone());
                self.carry_out(cx, effects);
                let Message::Linked(link, _) = message else { return };
                if let Some(lead) = self.lead.as_mut().filter(|_| self.member.is_linked(link)) {
                    for (session, timeout) in touched {
                        lead.sessions.touch(session, timeout, now);
                    }
                }
            }
            // Ignore stale messages from abandoned connections.
            PeerMessage::Forward(link, forwarded) if self.member.is_linked(link) => {
                self.on_forwarded(cx, Some(link), forwarded);
            }
            PeerMessage::Reply(link, ticket, reply) if self.member.link() == Some(link) => {
                self.on_leader_reply(cx, ticket, reply);
            }
            PeerMessage::Forward(..) | PeerMessage::Reply(..) => {}
        }
    }

    /// The connection to another server is gone.
    pub(super) fn lost_peer(&mut self, cx: &mut Cx<'_, Locks>, proc: ProcId, conn: ConnId) {
        let Some(peer) = self.peer(proc) else { return };
        if self.opened.get(&peer).is_some_and(|opened| *opened > conn) {
            return;
        }
        self.opened.remove(&peer);
        let effects = self.member.lost(Server::now(cx), peer);
        self.carry_out(cx, effects);
    }
}
