//! A ZooKeeper server's client connections: admits sessions and answers requests in order.

use std::rc::Rc;

use super::peer_protocol::PeerMessage;
use super::proposal::{ForwardedRequest, Proposal};
use super::protocol::{Code, CreateMode, Packet, Password, Reply, Request, SessionId};
use super::server::{ClientConnection, Needs, QueuedRequest, Server};
use super::session_tracker::password;
use super::watches::Watches;
use crate::sim::{ConnId, Cx, Micros, ProcId, Table};
use crate::systems::consensus::MemberRole;
use crate::systems::{Body, Locks, commits};

impl Server {
    fn link(&mut self, conn: ConnId) -> Option<&mut ClientConnection> {
        self.links.iter_mut().find(|link| link.conn == conn)
    }

    fn send(&self, cx: &mut Cx<'_, Locks>, conn: ConnId, number: u64, reply: Reply) {
        let name = reply.name();
        cx.send(conn, Body::new(name, number, Packet::Answer(reply.into(), self.last)), None);
    }

    /// Closes a client's connection. The server ignores later requests on it.
    pub(super) fn hang_up(&mut self, cx: &mut Cx<'_, Locks>, conn: ConnId) {
        self.drop_link(conn);
        cx.send(conn, Body::new("close", 0, Packet::Close), None);
    }

    /// Closes all connections of a session.
    pub(super) fn hang_up_session(&mut self, cx: &mut Cx<'_, Locks>, session: SessionId) {
        while let Some(link) = self.links.iter().find(|link| link.session == session) {
            self.hang_up(cx, link.conn);
        }
    }

    /// Forgets a connection. The session's writes stay in flight.
    ///
    /// Source: `CommitProcessor` queues requests by session (`pendingRequests`), regardless of the
    /// connection.
    pub(super) fn drop_link(&mut self, conn: ConnId) {
        for link in self.links.extract_if(.., |link| link.conn == conn) {
            let (session, works) = (link.session, link.works.into_iter());
            let asked = works.filter(|w| matches!(w.needs, Needs::Ticket(_)) && w.request.writes());
            self.left.extend(asked.map(|work| (session, QueuedRequest { left: true, ..work })));
        }
        self.watches.forget(conn);
    }

    /// Starts or stops serving after a role change, and closes all client connections.
    ///
    /// Source: a server outside a quorum shuts down its `ZooKeeperServer`, which closes all client
    /// connections.
    pub(super) fn serve(&mut self, cx: &mut Cx<'_, Locks>, serves: bool) {
        self.serves = serves;
        self.touched = Table::new();
        self.watches = Watches::default();
        self.left.clear();
        for link in std::mem::take(&mut self.links) {
            cx.send(link.conn, Body::new("close", 0, Packet::Close), None);
        }
    }

    /// Handles an incoming request.
    pub(super) fn receive(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        (conn, peer): (ConnId, ProcId),
        number: u64,
        request: Rc<Request>,
    ) {
        let known = self.link(conn).is_some();
        match &*request {
            Request::Connect { .. } if known => {}
            Request::Connect { .. } if !self.serves => self.hang_up(cx, conn),
            // The client must not see older state, so it has to try another server.
            Request::Connect { seen, .. } if *seen > self.last => self.hang_up(cx, conn),
            Request::Connect { session, timeout, .. } => {
                let [shortest, longest] = self.start.session_timeouts;
                let (session, timeout) = (*session, (*timeout).clamp(shortest, longest));
                self.connect(cx, (conn, peer), (number, request), session, timeout);
            }
            // A request on a connection that this server has closed.
            _ if !known => {}
            _ => self.asked(cx, conn, number, request),
        }
    }

    fn connect(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        (conn, peer): (ConnId, ProcId),
        (number, request): (u64, Rc<Request>),
        known: Option<(SessionId, Password)>,
        timeout: Micros,
    ) {
        let (session, wanted) = match known {
            None => (self.new_session(cx), Proposal::Open),
            Some((session, shown)) => {
                // Close the session's old connection before any check.
                self.hang_up_session(cx, session);
                if shown != password(session) {
                    self.send(cx, conn, number, Reply::Expired);
                    return self.hang_up(cx, conn);
                }
                (session, Proposal::Validate)
            }
        };
        let works = self.left.extract_if(.., |left| left.0 == session).map(|left| left.1).collect();
        self.links.push(ClientConnection { conn, peer, session, timeout, works });
        if self.lead.is_none() {
            self.touched.insert(session, timeout);
        }
        self.ask_leader(cx, conn, (number, request), wanted);
    }

    /// Creates a session id. The high bits hold the server's number, so ids never collide between
    /// servers.
    ///
    /// Source: `SessionTrackerImpl.initializeNextSessionId`.
    fn new_session(&mut self, cx: &Cx<'_, Locks>) -> SessionId {
        let millis = Server::now(cx).0.div_euclid(1_000) as u64 & 0xFF_FFFF_FFFF;
        self.numbered += 1;
        SessionId((u64::from(self.start.place) + 1) << 56 | millis << 16 | self.numbered & 0xFFFF)
    }

    fn asked(&mut self, cx: &mut Cx<'_, Locks>, conn: ConnId, number: u64, request: Rc<Request>) {
        let (me, now) = (self.me(), Server::now(cx));
        let Some(link) = self.links.iter().find(|link| link.conn == conn) else { return };
        let (session, timeout) = (link.session, link.timeout);
        let refused = match &mut self.lead {
            Some(lead) => {
                if !lead.sessions.touch(session, timeout, now) {
                    // Ignore requests from an ended session.
                    return;
                }
                lead.sessions.check(session, me).err()
            }
            None => {
                self.touched.insert(session, timeout);
                None
            }
        };
        let leads = self.lead.is_some();
        match &*request {
            asked if asked.writes() => {
                let wanted = Proposal::Write(request.clone());
                self.ask_leader(cx, conn, (number, request), wanted);
            }
            Request::Sync { .. } if !leads => {
                self.ask_leader(cx, conn, (number, request), Proposal::Sync)
            }
            _ => {
                let needs = refused.map_or(Needs::Nothing, Needs::Refused);
                if let Some(link) = self.link(conn) {
                    link.works.push_back(QueuedRequest { number, request, needs, left: false });
                }
                self.go_on(cx, conn);
            }
        }
    }

    /// Passes a request to the leader.
    fn ask_leader(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        conn: ConnId,
        (number, request): (u64, Rc<Request>),
        wanted: Proposal,
    ) {
        self.tickets += 1;
        let ticket = self.tickets;
        commits::submitted(cx, (self.me(), ticket));
        let Some(link) = self.link(conn) else { return };
        let needs = Needs::Ticket(ticket);
        link.works.push_back(QueuedRequest { number, request, needs, left: false });
        let (session, by, timeout) = (link.session, link.peer, link.timeout);
        self.pass_to_leader(cx, ForwardedRequest { session, by, timeout, ticket, wanted });
    }

    pub(super) fn pass_to_leader(&mut self, cx: &mut Cx<'_, Locks>, forwarded: ForwardedRequest) {
        match self.member.role() {
            MemberRole::Leading => self.on_forwarded(cx, None, forwarded),
            MemberRole::Following(leader) if let Some(link) = self.member.link() => {
                self.tell_peer(cx, leader, PeerMessage::Forward(link, forwarded));
            }
            MemberRole::Following(_) | MemberRole::Looking => {}
        }
    }

    /// Handles the leader's reply to a ticket. The leader decides whether a session is valid.
    pub(super) fn on_leader_reply(&mut self, cx: &mut Cx<'_, Locks>, ticket: u64, reply: Reply) {
        let has = |work: &QueuedRequest| work.needs == Needs::Ticket(ticket);
        self.left.retain(|left| !has(&left.1));
        let Some(link) = self.links.iter_mut().find(|link| link.works.iter().any(has)) else {
            return;
        };
        let (conn, session, timeout) = (link.conn, link.session, link.timeout);
        let place = link.works.iter().position(has);
        let Some(work) = place.and_then(|place| link.works.remove(place)) else { return };
        if work.left && !matches!(&*work.request, Request::CloseSession) {
            return self.go_on(cx, conn);
        }
        let moved = Reply::Error(Code::SessionMoved);
        // This covers a multi too, on any server: `FinalRequestProcessor` checks each part.
        // Recorded in `moved_twice`.
        if reply == moved || matches!(&reply, Reply::Multi(parts) if parts.contains(&moved)) {
            // The session has moved. The first write on the old connection closes that connection.
            return self.hang_up(cx, conn);
        }
        match &*work.request {
            Request::Connect { .. } if reply == Reply::Done => {
                let connected = Reply::Connected { session, password: password(session), timeout };
                self.send(cx, conn, work.number, connected);
            }
            Request::Connect { .. } => {
                self.send(cx, conn, work.number, Reply::Expired);
                return self.hang_up(cx, conn);
            }
            // The client has exited, and its connection is gone.
            Request::CloseSession if work.number == 0 || work.left => return self.drop_link(conn),
            Request::CloseSession => {
                self.send(cx, conn, work.number, reply);
                return self.hang_up(cx, conn);
            }
            request => self.send(cx, conn, work.number, trimmed(reply, request)),
        }
        self.go_on(cx, conn);
    }

    /// Answers the requests that are ready, in order.
    fn go_on(&mut self, cx: &mut Cx<'_, Locks>, conn: ConnId) {
        let is_ready = |work: &mut QueuedRequest| !matches!(work.needs, Needs::Ticket(_));
        while let Some(work) = self.link(conn).and_then(|link| link.works.pop_front_if(is_ready)) {
            match work.needs {
                Needs::Refused(Code::SessionMoved) => return self.hang_up(cx, conn),
                Needs::Refused(code) => self.send(cx, conn, work.number, Reply::Error(code)),
                Needs::Nothing | Needs::Ticket(_) => {
                    let reply = self.read(cx, conn, &work.request);
                    self.note_read(cx, &work.request);
                    self.send(cx, conn, work.number, reply);
                }
            }
        }
    }
}

/// Removes a new znode's stat from the reply, unless the client requested it.
fn trimmed(reply: Reply, request: &Request) -> Reply {
    match (reply, request) {
        (Reply::Created(path, _), Request::Create { stat: false, .. }) => {
            Reply::Created(path, None)
        }
        // In a multi only containers return a stat, regardless of the create variant. Recorded in
        // `multi_more` and `containers`.
        (Reply::Multi(replies), Request::Multi(parts)) => {
            let each = replies.iter().zip(parts.iter()).map(|(reply, part)| match (reply, part) {
                (_, Request::Create { mode: CreateMode::Container, .. }) => reply.clone(),
                (Reply::Created(path, _), _) => Reply::Created(path.clone(), None),
                _ => reply.clone(),
            });
            Reply::Multi(each.collect())
        }
        (reply, _) => reply,
    }
}
