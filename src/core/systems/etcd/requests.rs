//! The way of a request through a server: through the log, by a read index, or to the lessor.
//!
//! Source: `etcdserver/v3_server.go` of etcd 3.5.1.

use std::rc::Rc;

use super::events::DEPOSED;
use super::lessor::seconds;
use super::observer::queue;
use super::protocol::{Error, LeaseId, Op, Packet, Reply, Request, Response};
use super::settings::Version;
use super::state::{Origin, Pending, Proposal, Server};
use super::store::validate;
use crate::judge::Testimony;
use crate::sim::{ClockKind, ConnId, Cx, Local, ProcId};
use crate::systems::consensus::MemberRole;
use crate::systems::{Body, Inquiry, Locks, commits};

fn is_for_lessor(request: &Request) -> bool {
    matches!(request, Request::KeepAlive(_) | Request::TimeToLive(_))
}

impl Server {
    /// Answers a request at once, or keeps it until the leader has done its part.
    pub(super) fn submit(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        origin: Origin,
        by: ProcId,
        mut request: Rc<Request>,
    ) {
        if let Err(error) = validate(&request) {
            return self.respond(cx, origin, Response::Error(error));
        }
        let is_local = request.ops().all(|op| matches!(op, Op::Range(range) if range.serializable));
        match &*request {
            Request::Watch(watch) => return self.add_watcher(cx, origin, by, watch),
            Request::CancelWatch(id) => return self.cancel_watcher(by, *id),
            Request::Lock { name, lease } => return self.begin_lock(cx, origin, by, name, *lease),
            Request::Status => {
                let (role, term) = (self.member.role(), self.member.term());
                let (has_leader, leads) =
                    (role != MemberRole::Looking, role == MemberRole::Leading);
                return self.respond(cx, origin, Response::Status { has_leader, leads, term });
            }
            Request::Op(_) | Request::Txn(_) | Request::Leases if is_local => {
                let response = self.memory.store.execute(&request);
                self.note_read(cx, &request);
                return self.respond(cx, origin, response);
            }
            &Request::Grant { id: 0, ttl } => {
                request = Rc::new(Request::Grant { id: self.lease_id(), ttl });
            }
            _ => {}
        }
        let deadline = cx.clock(ClockKind::Mono).plus(self.config.request_timeout());
        let ticket = self.ticket();
        if request.is_logged() && by != cx.me() {
            commits::submitted(cx, (self.me, ticket));
        }
        self.memory.pending.push(Pending { ticket, origin, by, request, is_sent: false, deadline });
    }

    /// Takes the next step of one waiting request. Returns false if none can go on.
    pub(super) fn advance_request(&mut self, cx: &mut Cx<'_, Locks>) -> bool {
        let (role, now) = (self.member.role(), cx.clock(ClockKind::Mono));
        let can_go_on = |pending: &Pending| match role {
            _ if pending.is_sent => false,
            MemberRole::Leading => self.lessor_can_answer(&pending.request, now),
            role => role != MemberRole::Looking,
        };
        let Some(index) = self.memory.pending.iter().position(can_go_on) else { return false };
        self.memory.pending[index].is_sent = true;
        let Pending { ticket, origin, by, request, .. } = self.memory.pending[index].clone();
        match (&*request, role) {
            (asked, MemberRole::Following(leader)) if is_for_lessor(asked) => {
                self.tell_peer(cx, leader, Packet::Forward(ticket, request).body(0));
            }
            (&Request::KeepAlive(lease), _) => {
                let response = self.renew(lease, now);
                self.finish(cx, ticket, response);
            }
            (&Request::TimeToLive(lease), _) => self.finish(cx, ticket, self.time_left(lease, now)),
            (asked, _) if asked.is_logged() => {
                let expired_in = if let Origin::Lessor(term) = origin { Some(term) } else { None };
                self.member.propose(Proposal {
                    request,
                    ticket: (self.me, ticket),
                    by,
                    expired_in,
                    is_by_hand: origin == Origin::Administrator,
                });
            }
            _ => self.member.read(ticket),
        }
        true
    }

    /// The renewal of an expired lease waits for that lease's revocation.
    fn lessor_can_answer(&self, request: &Request, now: Local) -> bool {
        match (&self.memory.lessor, request) {
            (Some(lessor), Request::KeepAlive(lease)) => {
                lessor.expiry(*lease).is_none_or(|expiry| expiry > now)
            }
            (lessor, _) => lessor.is_some() || !is_for_lessor(request),
        }
    }

    fn renew(&mut self, id: LeaseId, now: Local) -> Response {
        let ttl = self.memory.store.leases.get(&id).copied();
        if let (Some(lessor), Some(ttl)) = (&mut self.memory.lessor, ttl) {
            lessor.set(id, now.plus(seconds(ttl)));
        }
        Response::Lease { id, ttl: ttl.unwrap_or(0) }
    }

    fn time_left(&self, id: LeaseId, now: Local) -> Response {
        let expiry = self.memory.lessor.as_ref().and_then(|lessor| lessor.expiry(id));
        Response::TimeToLive {
            id,
            ttl: expiry.map_or(-1, |expiry| (expiry.0 - now.0) / 1_000_000),
            granted_ttl: self.memory.store.leases.get(&id).copied().unwrap_or(0),
            keys: expiry.map(|_| self.memory.store.keys_of(id)).unwrap_or_default(),
        }
    }

    pub(super) fn serve_read(&mut self, cx: &mut Cx<'_, Locks>, ticket: u64) {
        if let Some(pending) = self.memory.pending.iter().find(|pending| pending.ticket == ticket) {
            let response = self.memory.store.execute(&pending.request);
            self.note_read(cx, &pending.request);
            self.finish(cx, ticket, response);
        }
    }

    /// Tells the observer what the next reply rests on. Even a linearizable read may miss a write
    /// that was committed while the read was under way.
    fn note_read(&self, cx: &mut Cx<'_, Locks>, request: &Request) {
        commits::answers_from(cx, self.memory.applied.into(), &|changed| {
            request.ops().any(|op| matches!(op, Op::Range(range) if range.keys.contain(changed)))
        });
    }

    /// A revocation is an ordinary request, so a follower forwards it to the new leader.
    pub(super) fn revoke_overdue(&mut self, cx: &mut Cx<'_, Locks>) {
        let overdue = std::mem::take(&mut self.memory.overdue);
        if self.config.version >= Version::V3_5_13 && self.memory.lessor.is_none() {
            cx.note(Testimony::Own(DEPOSED.event()));
            return;
        }
        for (lease, term) in overdue {
            self.submit(cx, Origin::Lessor(term), cx.me(), Rc::new(Request::Revoke(lease)));
        }
    }

    /// Reads fail, and renewals go to the new leader. A write may still commit, so it waits on.
    pub(super) fn leader_changed(&mut self, cx: &mut Cx<'_, Locks>) {
        let mut reads = Vec::new();
        for pending in self.memory.pending.iter_mut().filter(|p| !p.request.is_logged()) {
            if is_for_lessor(&pending.request) {
                pending.is_sent = false;
            } else {
                reads.push(pending.ticket);
            }
        }
        for ticket in reads {
            self.finish(cx, ticket, Response::Error(Error::LeaderChanged));
        }
    }

    pub(super) fn finish(&mut self, cx: &mut Cx<'_, Locks>, ticket: u64, response: Response) {
        if let Some(index) = self.memory.pending.iter().position(|p| p.ticket == ticket) {
            let origin = self.memory.pending.remove(index).origin;
            self.respond(cx, origin, response);
        }
    }

    pub(super) fn respond(&mut self, cx: &mut Cx<'_, Locks>, origin: Origin, response: Response) {
        let reply = Reply { revision: self.memory.store.revision, response };
        match origin {
            Origin::Connection(conn, number) => {
                cx.send(conn, Packet::Reply(reply).body(number), None);
            }
            Origin::Follower(peer, ticket) => {
                self.tell_peer(cx, peer, Packet::Forwarded(ticket, reply.response).body(0));
            }
            Origin::Inquiry(conn, number, lock, token) => {
                let answer = match &reply.response {
                    Response::Range { kvs, .. } => {
                        let queue = queue(&self.config.locks, lock, kvs.iter());
                        let holds = queue.first().is_some_and(|kv| kv.create_revision == token.0);
                        Inquiry::answer(number, token, holds)
                    }
                    _ => Body::new("error", number, Inquiry::Unknown).with_token(Some(token)),
                };
                cx.send(conn, answer, None);
            }
            Origin::LockService(ticket) => self.continue_lock(cx, ticket, &reply),
            Origin::Lessor(_) | Origin::Administrator | Origin::Nobody => {}
        }
    }

    /// Ends the requests, watches and lock calls on a client's closed connections. Its leases stay.
    pub(super) fn drop_client(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        is_closed: impl Fn(ConnId) -> bool,
        client: ProcId,
    ) {
        let is_gone = |origin: Origin, by: ProcId| match origin {
            Origin::Connection(conn, _) | Origin::Inquiry(conn, ..) => {
                by == client && is_closed(conn)
            }
            _ => false,
        };
        self.memory.pending.retain(|pending| !is_gone(pending.origin, pending.by));
        self.memory.watchers.retain(|watcher| !is_gone(watcher.origin, watcher.by));
        let calls = self.memory.lock_calls.extract_if(.., |call| is_gone(call.origin, call.by));
        for call in calls.collect::<Vec<_>>() {
            self.leave_queue(cx, &call);
        }
    }
}
