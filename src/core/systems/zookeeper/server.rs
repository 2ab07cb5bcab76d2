//! The ZooKeeper server: its state, its timers, and how it applies committed transactions.

use std::collections::VecDeque;
use std::rc::Rc;

use super::observer;
use super::path::Path;
use super::peer_protocol::PeerMessage;
use super::proposal::{ForwardedRequest, Proposal};
use super::protocol::{Code, Packet, Request, SessionId, Zxid};
use super::session_tracker::Tracker;
use super::token_source::TokenSource;
use super::tree::{Tree, ZnodeEvent};
use super::txn::{Asker, Txn, TxnOp, zxid};
use super::watches::Watches;
use super::writes::OutstandingChanges;
use crate::sim::{
    Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Local, Micros, ProcId, Table, TimerId,
};
use crate::systems::consensus::{
    LeaderLink, LogEntry, Member, MemberEffect, MemberRole, Peer, Stamp, Timing,
};
use crate::systems::{Body, Fact, Inquiry, Locks, Settings, commits, lock_to_delete};

/// A server's start-up configuration.
#[derive(Clone, Debug)]
pub struct Start {
    /// All servers of the ensemble.
    pub servers: Rc<[ProcId]>,
    /// This server's index among them.
    pub place: u8,
    /// How long servers wait for one another.
    pub timing: Timing,
    /// The shortest and the longest session timeout that the server grants.
    pub session_timeouts: [Micros; 2],
    /// Whether a parent's sequence counter wraps around, as before 3.6.
    pub runs_over: bool,
    /// The parents of the locks.
    pub locks: Rc<[Path]>,
    /// The znodes that an administrator created before the run, each with its stored counter.
    pub installed: Rc<[(Path, i32)]>,
}

/// The condition for answering a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Needs {
    /// The request waits only for earlier requests.
    Nothing,
    /// The request waits for the leader's reply to this ticket.
    Ticket(u64),
    /// The server will refuse the request in its turn.
    Refused(Code),
}

/// A request that is not answered yet.
#[derive(Clone, Debug)]
pub(super) struct QueuedRequest {
    pub(super) number: u64,
    pub(super) request: Rc<Request>,
    pub(super) needs: Needs,
    /// The request's connection is gone, so the server sends no reply.
    pub(super) left: bool,
}

/// A client's connection.
#[derive(Clone, Debug)]
pub(super) struct ClientConnection {
    pub conn: ConnId,
    pub peer: ProcId,
    pub session: SessionId,
    pub(super) timeout: Micros,
    /// Pending requests in arrival order, which is also reply order.
    pub(super) works: VecDeque<QueuedRequest>,
}

/// Timer keys: the replicated log, session expiry, and the check for empty containers.
const MEMBER: u64 = 0;
const SILENCE: u64 = 1;
const CONTAINERS: u64 = 2;

/// Whether a server runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Lifecycle {
    /// The run has not begun, but the server counts as already established.
    Before,
    Up,
    Down,
}

/// A server.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) life: Lifecycle,
    pub(super) start: Start,
    pub(super) member: Member<Txn>,
    pub(super) tree: Tree,
    /// The last applied transaction.
    pub(super) last: Zxid,
    /// The leader state, if this server leads.
    pub(super) lead: Option<LeaderState>,
    /// The server answers clients, because it leads or follows.
    pub(super) serves: bool,
    pub(super) links: Vec<ClientConnection>,
    /// Uncommitted requests from closed connections. They get no reply. The session's next
    /// connection to this server waits for them.
    pub(super) left: Vec<(SessionId, QueuedRequest)>,
    pub(super) watches: Watches,
    /// Active sessions that a follower will report in its next ping reply.
    pub(super) touched: Table<SessionId, Micros>,
    /// The connection that each of its followers has opened.
    pub(super) opened: Table<Peer, ConnId>,
    /// The number of requests passed to leaders, across restarts.
    pub(super) tickets: u64,
    /// The number of session ids issued.
    pub(super) numbered: u64,
    token: TokenSource,
    /// The active timers and their deadlines, by key.
    alarms: [Option<(Local, TimerId)>; 3],
}

impl Server {
    /// A server that was not started yet.
    pub fn new(start: Start) -> Server {
        let member = member(&start);
        let tree = Tree::new(start.runs_over);
        Server {
            life: Lifecycle::Before,
            start,
            member,
            tree,
            last: Zxid(0),
            lead: None,
            serves: false,
            links: Vec::new(),
            left: Vec::new(),
            watches: Watches::default(),
            touched: Table::new(),
            opened: Table::new(),
            tickets: 0,
            numbered: 0,
            token: TokenSource::default(),
            alarms: [None; 3],
        }
    }

    /// The same server under these settings.
    #[must_use]
    pub fn under(mut self, settings: &Settings) -> Server {
        self.on_settings(settings);
        self
    }

    /// The server's role in the ensemble.
    pub fn role(&self) -> MemberRole {
        self.member.role()
    }

    pub(super) fn me(&self) -> Peer {
        Peer(self.start.place)
    }

    pub(super) fn now(cx: &Cx<'_, Locks>) -> Local {
        cx.clock(ClockKind::Mono)
    }

    /// Applies a committed log entry.
    pub(super) fn commit(&mut self, cx: &mut Cx<'_, Locks>, entry: &LogEntry<Txn>) {
        let (zxid, txn) = (zxid(entry.stamp), &entry.command);
        self.last = zxid;
        let first = cx.next_event();
        observer::tell(cx, (&self.start.locks, self.token), zxid, txn);
        let (reply, happened) = self.tree.apply(zxid, txn);
        // A request from a session that has ended or moved is not carried out.
        let is_refused = matches!(txn.op, TxnOp::Error(Code::SessionExpired | Code::SessionMoved));
        let ticket = txn.asker.filter(|_| !is_refused).map(|asker| (asker.server, asker.ticket));
        let paths = happened.iter().map(|ZnodeEvent(_, path)| path.as_str());
        commits::applied(cx, zxid.0, ticket, first, paths);
        for ZnodeEvent(change, path) in &happened {
            for (conn, change, path) in self.watches.fire(*change, path) {
                self.tell_watcher(cx, conn, change, &path);
            }
        }
        let own = txn.asker.filter(|asker| asker.server == self.me());
        if let (TxnOp::Close { .. }, Some(session), None) = (&txn.op, txn.session, own) {
            self.hang_up_session(cx, session);
        }
        self.settled(cx, zxid, txn);
        if let Some(Asker { ticket, .. }) = own {
            self.on_leader_reply(cx, ticket, reply);
        }
    }

    /// Performs the replicated log's effects.
    pub(super) fn carry_out(&mut self, cx: &mut Cx<'_, Locks>, effects: Vec<MemberEffect<Txn>>) {
        for effect in effects {
            match effect {
                MemberEffect::Send(to, message) => self.tell_log(cx, to, message),
                MemberEffect::Commit(entry) => self.commit(cx, &entry),
                MemberEffect::Became(role) => self.became(cx, role),
            }
        }
    }

    /// The holders' znodes of the lock that an administrator wants to delete, as this server knows
    /// them. A server without a leader serves nobody.
    fn znodes_to_delete(&self, body: &Body) -> Vec<Path> {
        let Some(lock) = lock_to_delete(body).filter(|_| self.serves) else { return Vec::new() };
        let (queue, holders) = observer::queue(&self.tree, &self.start.locks[usize::from(lock.0)]);
        queue.into_iter().take(holders).map(|(path, _)| path).collect()
    }

    /// Resets the timers whose deadlines have changed.
    fn plan(&mut self, cx: &mut Cx<'_, Locks>) {
        let lead = self.lead.as_ref();
        let containers = lead.filter(|_| self.tree.has_containers());
        let wanted = [
            self.member.next_alarm(),
            lead.and_then(|lead| lead.sessions.next()),
            containers.map(|lead| lead.next_look),
        ];
        for (key, wanted) in wanted.into_iter().enumerate() {
            let place = &mut self.alarms[key];
            if place.map(|set| set.0) == wanted {
                continue;
            }
            if let Some((_, timer)) = place.take() {
                cx.cancel(timer);
            }
            *place = wanted.map(|at| (at, cx.timer(ClockKind::Mono, at, key as u64)));
        }
    }
}

/// Creates the log of an ensemble that elected its leader before the run. The log holds the
/// preinstalled znodes. The server with the highest number leads.
fn member(start: &Start) -> Member<Txn> {
    let of = u8::try_from(start.servers.len()).unwrap_or(u8::MAX);
    let term = u32::from(of > 1);
    let by = start.servers.first().copied().unwrap_or(ProcId(0));
    let entry = |(index, (path, counter)): (usize, &(Path, i32))| {
        let op = TxnOp::Install { path: path.clone(), counter: *counter };
        let command = Txn { session: None, by, asker: None, op };
        LogEntry { stamp: Stamp { term, index: index as u32 + 1 }, command }
    };
    let log = start.installed.iter().enumerate().map(entry).collect();
    let leader = Peer(of.saturating_sub(1));
    Member::established(Peer(start.place), of, leader, log, start.timing)
}

impl Actor<Locks> for Server {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        self.life = Lifecycle::Up;
        let effects = self.member.start(Server::now(cx));
        self.carry_out(cx, effects);
        self.plan(cx);
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        if let Some(peered) = body.get::<PeerMessage>() {
            self.heard_peer(cx, from, conn, peered.clone());
        } else if let Some(&Inquiry::Holds(lock, token)) = body.get() {
            let answer = if self.serves {
                self.note_read_of_children(cx, &self.start.locks[usize::from(lock.0)]);
                Inquiry::answer(body.request, token, self.holds(cx, lock, token, self.token))
            } else {
                Body::new("out of the quorum", body.request, Inquiry::Unknown)
                    .with_token(Some(token))
            };
            cx.send(conn, answer, None);
        } else {
            match body.get::<Packet>() {
                Some(Packet::Ask(request)) => {
                    self.receive(cx, (conn, from), body.request, request.clone());
                }
                Some(Packet::Close) => self.drop_link(conn),
                _ => {}
            }
        }
        self.plan(cx);
    }

    fn heeds(&self, body: &Body, _: Micros, _: &Clocks) -> bool {
        !self.znodes_to_delete(body).is_empty()
    }

    /// The deletion is an ordinary transaction, so it needs a leader and a majority.
    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        for path in self.znodes_to_delete(body) {
            let (session, by, wanted) = (SessionId(0), cx.me(), Proposal::Delete(path));
            let request =
                ForwardedRequest { session, by, timeout: Micros::ZERO, ticket: 0, wanted };
            self.pass_to_leader(cx, request);
        }
        self.plan(cx);
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        if let Some(place) = self.alarms.get_mut(key as usize) {
            *place = None;
        }
        match key {
            MEMBER => {
                if self.member.elects() {
                    self.connect_anew(cx);
                }
                let effects = self.member.alarm(Server::now(cx));
                self.carry_out(cx, effects);
            }
            SILENCE => self.expire(cx),
            CONTAINERS => self.look_for_containers(cx),
            _ => {}
        }
        self.plan(cx);
    }

    fn on_closed(&mut self, cx: &mut Cx<'_, Locks>, peer: ProcId, conn: ConnId) {
        let links = self.links.iter().filter(|link| link.peer == peer && link.conn <= conn);
        let gone: Vec<ConnId> = links.map(|link| link.conn).collect();
        gone.into_iter().for_each(|conn| self.drop_link(conn));
        self.lost_peer(cx, peer, conn);
        self.plan(cx);
    }

    fn on_crash(&mut self, _cx: &mut Cx<'_, Locks>, _how: CrashKind) {
        self.life = Lifecycle::Down;
        self.member.crash();
        self.tree = Tree::new(self.start.runs_over);
        self.last = Zxid(0);
        (self.lead, self.serves) = (None, false);
        self.links.clear();
        self.left.clear();
        self.watches = Watches::default();
        self.touched = Table::new();
        self.opened = Table::new();
        self.alarms = [None; 3];
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.token = TokenSource::of(settings.choice("lock.token"));
    }

    fn busy(&self) -> bool {
        self.start.locks.iter().any(|lock| !observer::queue(&self.tree, lock).0.is_empty())
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts(now, clocks)
    }
}

/// The state that only a leader has.
#[derive(Clone, Debug)]
pub(super) struct LeaderState {
    pub sessions: Tracker,
    pub(super) ahead: OutstandingChanges,
    /// The last proposed transaction.
    pub(super) proposed: Zxid,
    /// The last transaction reported as logged by a majority.
    pub(super) decided: Zxid,
    /// Pending syncs. Each gets its reply once its transaction is committed.
    pub(super) syncs: Vec<(Zxid, LeaderLink, u64)>,
    /// The time of the next check for empty containers.
    pub next_look: Local,
}
