//! The ZooKeeper leader's duties: turns requests into transactions and expires sessions.

use super::peer_protocol::PeerMessage;
use super::proposal::{ForwardedRequest, Proposal};
use super::protocol::{Code, Reply, Request, SessionId, Zxid};
use super::server::{LeaderState, Server};
use super::session_tracker::Tracker;
use super::tree::Session;
use super::txn::{Asker, Txn, TxnOp, zxid};
use super::writes::OutstandingChanges;
use crate::judge::{Ballot, ServerRole, Testimony};
use crate::sim::{ClockKind, Cx, Micros};
use crate::systems::Locks;
use crate::systems::consensus::{LeaderLink, MemberRole, Peer, Stamp};

/// How often a leader looks for containers that are empty.
///
/// Source: `ContainerManager`, `znode.container.checkIntervalMs`.
const LOOK: Micros = Micros::from_secs(60);

impl Server {
    /// Handles a change of role.
    pub(super) fn became(&mut self, cx: &mut Cx<'_, Locks>, role: MemberRole) {
        self.lead = None;
        if role == MemberRole::Looking {
            self.connect_anew(cx);
        }
        self.serve(cx, role != MemberRole::Looking);
        self.say_standing(cx, role);
        if role == MemberRole::Leading {
            let now = Server::now(cx);
            if let Some(next) = self.member.next() {
                // A leader's zxid starts at its epoch, even before the first transaction.
                self.last = self.last.max(Zxid(u64::from(next.term) << 32));
            }
            self.lead = Some(LeaderState {
                sessions: Tracker::new(self.start.timing.tick, &self.tree, now),
                ahead: OutstandingChanges::default(),
                proposed: self.last,
                decided: self.last,
                syncs: Vec::new(),
                next_look: now.plus(LOOK),
            });
        }
    }

    /// Testifies to the server's role, unless the server is standalone.
    fn say_standing(&self, cx: &mut Cx<'_, Locks>, role: MemberRole) {
        let lane = |peer: Peer| self.start.servers.get(usize::from(peer.0)).copied();
        let standing = match role {
            MemberRole::Leading => {
                ServerRole::Leads(self.member.next().map_or(0, |next| next.term))
            }
            MemberRole::Following(leader) => {
                lane(leader).map_or(ServerRole::Seeks, ServerRole::Follows)
            }
            MemberRole::Looking => ServerRole::Seeks,
        };
        if self.start.servers.len() > 1 {
            cx.note(Testimony::Stand(standing));
        }
    }

    /// Testifies which majority logged an entry. This happens once, before the first commit
    /// message.
    pub(super) fn say_decided(&mut self, cx: &mut Cx<'_, Locks>, stamp: Stamp) {
        let Some(lead) = self.lead.as_mut().filter(|lead| lead.decided < zxid(stamp)) else {
            return;
        };
        lead.decided = zxid(stamp);
        let ballot = Ballot::of(self.member.have(stamp).map(|has| has.then_some(true)));
        cx.note(Testimony::Decide(zxid(stamp).token(), ballot));
    }

    fn propose(&mut self, cx: &mut Cx<'_, Locks>, txn: Txn) {
        let Some((lead, next)) = self.lead.as_mut().zip(self.member.next()) else { return };
        lead.proposed = zxid(next);
        let effects = self.member.propose(Server::now(cx), txn);
        self.carry_out(cx, effects);
    }

    /// Handles a client's request from a follower's connection, or from the leader itself.
    pub(super) fn on_forwarded(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        link: Option<LeaderLink>,
        forwarded: ForwardedRequest,
    ) {
        let from = link.map_or(self.me(), |link| link.by);
        let now = Server::now(cx);
        let Some((lead, next)) = self.lead.as_mut().zip(self.member.next()) else { return };
        let ForwardedRequest { session, by, timeout, ticket, wanted } = forwarded;
        let op = match wanted {
            Proposal::Open => {
                lead.sessions.track(session, timeout, now);
                lead.sessions.own(session, from);
                TxnOp::Open { timeout }
            }
            Proposal::Validate => {
                let valid = lead.sessions.touch(session, timeout, now);
                lead.sessions.own(session, from);
                let reply = if valid { Reply::Done } else { Reply::Expired };
                return self.say_word(cx, link, ticket, reply);
            }
            Proposal::Sync => match link {
                Some(link) if lead.proposed > self.last => {
                    return lead.syncs.push((lead.proposed, link, ticket));
                }
                _ => return self.say_word(cx, link, ticket, Reply::Done),
            },
            Proposal::Delete(path) => {
                let op =
                    lead.ahead.empty(&self.tree, zxid(next), &path).unwrap_or_else(TxnOp::Error);
                return self.propose(cx, Txn { session: None, by, asker: None, op });
            }
            Proposal::Write(request) => {
                let checked = match *request {
                    // Only a session's owner closes it.
                    Request::CloseSession => {
                        lead.sessions.closing(session);
                        Ok(())
                    }
                    _ => lead.sessions.check(session, from),
                };
                match checked {
                    Ok(()) => lead.ahead.prepare(&self.tree, zxid(next), session, &request),
                    Err(code) => refused(code, &request),
                }
            }
        };
        let asker = Some(Asker { server: from, ticket });
        self.propose(cx, Txn { session: Some(session), by, asker, op });
    }

    fn say_word(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        to: Option<LeaderLink>,
        ticket: u64,
        reply: Reply,
    ) {
        match to {
            Some(link) => self.tell_peer(cx, link.by, PeerMessage::Reply(link, ticket, reply)),
            None => self.on_leader_reply(cx, ticket, reply),
        }
    }

    /// Updates the leader's state after it applies a committed entry.
    pub(super) fn settled(&mut self, cx: &mut Cx<'_, Locks>, decided: Zxid, txn: &Txn) {
        let Some(lead) = &mut self.lead else { return };
        lead.ahead.settle(decided);
        if let (TxnOp::Close { .. }, Some(session)) = (&txn.op, txn.session) {
            lead.sessions.remove(session);
        }
        let told = Vec::from_iter(lead.syncs.extract_if(.., |sync| sync.0 <= decided));
        for (_, to, ticket) in told {
            if self.member.is_linked(to) {
                self.say_word(cx, Some(to), ticket, Reply::Done);
            }
        }
    }

    /// Expires the sessions that timed out. Expiry is an ordinary transaction, so no session
    /// expires without a majority.
    pub(super) fn expire(&mut self, cx: &mut Cx<'_, Locks>) {
        let now = Server::now(cx);
        let over = self.lead.as_mut().map(|lead| lead.sessions.expired(now));
        for session in over.unwrap_or_default() {
            self.say_silent(cx, session);
            let Some((lead, next)) = self.lead.as_mut().zip(self.member.next()) else { return };
            let op = lead.ahead.close(&self.tree, zxid(next), session, true);
            let (session, by, asker) = (Some(session), cx.me(), None);
            self.propose(cx, Txn { session, by, asker, op });
        }
    }

    /// Testifies that a session timed out.
    fn say_silent(&self, cx: &mut Cx<'_, Locks>, session: SessionId) {
        let mut known = self.lead.iter().flat_map(|lead| lead.sessions.iter());
        let known = known.find(|known| known.0 == session);
        let of = self.tree.session(session).copied();
        if let (Some((_, _, span, heard)), Some(Session { client, which, .. })) = (known, of) {
            // The leader's own clock decides, even if it stands still or runs fast.
            let silent = heard.until(cx.clock(ClockKind::Mono));
            let heard = cx.passed(ClockKind::Mono, heard);
            cx.note(Testimony::Lapse { client, which, heard, silent, span });
        }
    }

    /// Deletes containers that have become empty.
    pub(super) fn look_for_containers(&mut self, cx: &mut Cx<'_, Locks>) {
        for path in self.tree.empty_containers() {
            let Some((lead, next)) = self.lead.as_mut().zip(self.member.next()) else { return };
            let op = lead.ahead.empty(&self.tree, zxid(next), &path).unwrap_or_else(TxnOp::Error);
            self.propose(cx, Txn { session: None, by: cx.me(), asker: None, op });
        }
        if let Some(lead) = &mut self.lead {
            lead.next_look = lead.next_look.plus(LOOK);
        }
    }
}

/// The error transaction for a request whose session has moved or expired.
fn refused(code: Code, request: &Request) -> TxnOp {
    match request {
        Request::Multi(parts) => {
            let rest = parts.iter().skip(1).map(|_| TxnOp::Error(Code::RuntimeInconsistency));
            TxnOp::Multi(std::iter::once(TxnOp::Error(code)).chain(rest).collect())
        }
        _ => TxnOp::Error(code),
    }
}
