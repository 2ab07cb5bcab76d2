//! The ZooKeeper client's session: one connection at a time, with pings, reconnects and watches.
//!
//! The model is the Java library (`ClientCnxn`). Other libraries use the same or similar timings.
//! Unlike Java's handle, which is dead after an expiry, this one begins a new session.
//! This code runs in the client's process. A paused process sends no ping and learns nothing.

use std::rc::Rc;

use super::options::ClientOptions;
use crate::judge::{Ask, Testimony};
use crate::sim::{ClockKind, ConnId, Cx, Local, Micros, ProcId, Purpose, Set, TimerId, up_to};
use crate::systems::zookeeper::path::Path;
use crate::systems::zookeeper::protocol::{
    Change, Code, Packet, Password, Reply, Request, SessionId, Zxid,
};
use crate::systems::zookeeper::wording::spell;
use crate::systems::{Body, ClientCx, ClientState, Locks};

/// After this idle time a client pings at the next opportunity, regardless of its timeout.
const MOST_SILENCE: Micros = Micros::from_secs(10);
/// A handle that wakes after a longer idle time pings this much earlier.
const HURRY: Micros = Micros::from_secs(1);

/// An event that the handle delivers to its program, in order.
#[derive(Clone, Debug)]
pub(super) enum SessionEvent {
    /// The answer to a request.
    Answer(u64, Rc<Reply>),
    /// `ConnectionLoss`: the connection broke before the reply. The server may have executed the
    /// request.
    Broken(u64),
    /// A watch on this path has fired.
    Event(Path),
    /// `SyncConnected`: the session is new (true) or resumed.
    Connected(bool),
    /// `Disconnected`: the connection is lost, and the session's state is unknown.
    Disconnected,
    /// `Expired`: the session is over. The handle has begun another one.
    Expired,
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum HandleState {
    /// The handle was never opened, or is closed for good.
    #[default]
    Closed,
    /// The handle backs off until this time, then tries the next server.
    Resting(Local),
    /// The handle sent a connect request at this time.
    Connecting(Local),
    Connected,
}

/// The kind of a watch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Watch {
    Data,
    Exist,
    Child,
}

/// A request, with the testimony to record when it is sent.
#[derive(Clone, Debug)]
struct SentRequest {
    number: u64,
    request: Rc<Request>,
    note: Option<Testimony>,
}

#[derive(Clone, Default, Debug)]
pub(super) struct Handle {
    servers: Vec<ProcId>,
    /// The index of the current or next server.
    at: usize,
    pub(super) state: HandleState,
    conn: Option<ConnId>,
    pub(super) session: Option<(SessionId, Password)>,
    /// The previous session has expired.
    pub(super) expired: bool,
    /// The negotiated timeout, or the requested one before negotiation.
    pub(super) timeout: Micros,
    /// The latest transaction that the client has seen.
    seen: Zxid,
    /// Pending requests in order: in flight, or waiting for a connection.
    asked: Vec<SentRequest>,
    watches: Set<(Path, Watch)>,
    /// The index of the last connected server.
    last: usize,
    /// When the client last sent and last received in this session.
    sent: Local,
    pub(super) heard: Local,
    /// When a server last accepted a connection and closed it without granting the session.
    reached: Local,
    /// When the next ping is due, as last computed.
    ping: Local,
    /// When the connection was lost.
    pub(super) lost: Option<Local>,
    alarm: Option<(u64, Local, TimerId)>,
    rests: u64,
    options: ClientOptions,
}

impl Handle {
    pub(super) fn new(servers: &[ProcId], options: ClientOptions) -> Handle {
        Handle { servers: servers.to_vec(), timeout: options.timeout, options, ..Handle::default() }
    }

    pub(super) fn configure(&mut self, options: ClientOptions) {
        self.options = options;
    }

    /// The session that the handle has, as far as it knows.
    pub(super) fn session(&self) -> Option<SessionId> {
        self.session.map(|session| session.0)
    }

    /// The server that the handle is connected or connecting to.
    pub(super) fn server(&self) -> Option<ProcId> {
        self.servers.get(self.at).copied()
    }

    pub(super) fn is_connected(&self) -> bool {
        self.state == HandleState::Connected
    }

    /// Opens the handle. Each client starts at a different server, in lane order. Real clients
    /// shuffle their server list.
    pub(super) fn open(&mut self, cx: &mut ClientCx) {
        let count = self.servers.len().max(1);
        self.at = if self.options.spreads { usize::from(cx.me().0) % count } else { count - 1 };
        self.last = self.at;
        self.begin(cx);
    }

    /// Clears the handle's state after a crash.
    pub(super) fn forget(&mut self) {
        let rests = self.rests;
        *self = Handle { rests, ..Handle::new(&self.servers, self.options) };
    }

    /// Closes the handle. If connected, also closes the session.
    pub(super) fn close(&mut self, cx: &mut Cx<'_, Locks>) {
        if self.is_connected() {
            // An exiting client reads no reply. Request number 0 says that it expects none.
            self.send(cx, 0, Rc::new(Request::CloseSession), None);
        }
        self.state = HandleState::Closed;
    }

    /// Requests a new session.
    fn begin(&mut self, cx: &mut ClientCx) {
        (self.session, self.seen, self.watches) = (None, Zxid(0), Set::new());
        (self.timeout, self.lost) = (self.options.timeout, None);
        self.connect(cx);
    }

    fn connect(&mut self, cx: &mut ClientCx) {
        let now = cx.clock(ClockKind::Mono);
        let (session, timeout, seen) = (self.session, self.options.timeout, self.seen);
        let number = cx.state.request();
        self.send(cx, number, Rc::new(Request::Connect { session, timeout, seen }), None);
        self.state = HandleState::Connecting(now);
        self.arm(cx);
    }

    fn send(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        number: u64,
        request: Rc<Request>,
        note: Option<Testimony>,
    ) {
        let Some(server) = self.server() else { return };
        let body = Body::new(request.name(), number, Packet::Ask(request)).spelled(spell);
        cx.ask(server, body, note);
        self.conn = cx.connection(server);
        self.sent = cx.clock(ClockKind::Mono);
        self.ping = self.sent.plus(Micros(self.timeout.0 * 2 / 3 / 2));
    }

    /// Sends a request and returns the number that its reply will carry. Without a connection, the
    /// request is sent if the next connection attempt succeeds. An attempt to acquire the lock is
    /// recorded either way.
    pub(super) fn ask(
        &mut self,
        cx: &mut ClientCx,
        request: Request,
        note: Option<Testimony>,
    ) -> u64 {
        let (number, request) = (cx.state.request(), Rc::new(request));
        if self.is_connected() {
            self.send(cx, number, request.clone(), note);
            self.asked.push(SentRequest { number, request, note: None });
            return number;
        }
        let note = match note {
            Some(Testimony::Ask { lock, ask: Ask::Acquire, .. }) => {
                note.map(|note| cx.note(note));
                Some(Testimony::Ask { lock, ask: Ask::Enter, first: true, within: None })
            }
            note => note,
        };
        self.asked.push(SentRequest { number, request, note });
        number
    }

    /// Handles a server's message. Ignores messages on abandoned connections.
    pub(super) fn on_message(
        &mut self,
        cx: &mut ClientCx,
        conn: ConnId,
        body: &Body,
    ) -> Vec<SessionEvent> {
        let mut heard = Vec::new();
        let Some(packet) = body.get::<Packet>().filter(|_| self.conn == Some(conn)) else {
            return heard;
        };
        match packet {
            Packet::Close => {
                if matches!(self.state, HandleState::Connecting(_)) {
                    self.reached = cx.clock(ClockKind::Mono);
                }
                self.drop_it(cx, false, &mut heard);
            }
            Packet::Answer(reply, _) if matches!(self.state, HandleState::Connecting(_)) => {
                self.let_in(cx, reply, &mut heard);
            }
            Packet::Answer(reply, zxid) => {
                self.heard = cx.clock(ClockKind::Mono);
                self.seen = self.seen.max(*zxid);
                self.answered(cx, body.request, reply, &mut heard);
            }
            Packet::Event(change, path) => {
                self.heard = cx.clock(ClockKind::Mono);
                self.fired(*change, path);
                heard.push(SessionEvent::Event(path.clone()));
            }
            Packet::Ask(_) => {}
        }
        self.hurry(cx);
        self.tend(cx, &mut heard);
        heard
    }

    /// Handles the reply to a connect request.
    fn let_in(&mut self, cx: &mut ClientCx, reply: &Reply, heard: &mut Vec<SessionEvent>) {
        match reply {
            Reply::Connected { session, password, timeout } => {
                let fresh = self.session.is_none();
                (self.session, self.timeout) = (Some((*session, *password)), *timeout);
                (self.state, self.lost, self.last) = (HandleState::Connected, None, self.at);
                self.heard = cx.clock(ClockKind::Mono);
                heard.push(SessionEvent::Connected(fresh));
                self.watch_again(cx);
                for asked in self.asked.clone() {
                    self.send(cx, asked.number, asked.request, asked.note);
                }
            }
            Reply::Expired => self.expire(cx, heard),
            // For example, a server that lags behind this client closes the connection.
            _ => self.drop_it(cx, true, heard),
        }
    }

    /// Restores the previous connection's watches before any other request.
    fn watch_again(&mut self, cx: &mut ClientCx) {
        if self.options.forgets_watches {
            self.watches = Set::new();
        }
        if self.watches.is_empty() {
            return;
        }
        let all = |kind| self.watches.iter().filter(move |w| w.1 == kind).map(|w| w.0.clone());
        let request = Request::SetWatches {
            seen: self.seen,
            data: all(Watch::Data).collect(),
            exist: all(Watch::Exist).collect(),
            child: all(Watch::Child).collect(),
        };
        let number = cx.state.request();
        self.send(cx, number, Rc::new(request), None);
    }

    fn answered(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        number: u64,
        reply: &Rc<Reply>,
        heard: &mut Vec<SessionEvent>,
    ) {
        if let Reply::Error(Code::SessionMoved | Code::SessionExpired) = **reply {
            // The session has moved or expired. Another server will tell the client which.
            return self.drop_it(cx, true, heard);
        }
        let Some(place) = self.asked.iter().position(|asked| asked.number == number) else {
            return;
        };
        let asked = self.asked.remove(place);
        self.watched(&asked.request, reply);
        heard.push(SessionEvent::Answer(number, reply.clone()));
    }

    /// Registers a watch when its reply arrives. Only `exists` sets a watch on a missing znode.
    fn watched(&mut self, request: &Request, reply: &Reply) {
        let (path, kind) = match (request, reply) {
            (Request::Exists { path, watch: true }, Reply::Error(Code::NoNode)) => {
                (path, Watch::Exist)
            }
            (_, Reply::Error(_)) => return,
            (Request::Exists { path, watch: true } | Request::GetData { path, watch: true }, _) => {
                (path, Watch::Data)
            }
            (Request::GetChildren { path, watch: true, .. }, _) => (path, Watch::Child),
            _ => return,
        };
        self.watches.insert((path.clone(), kind));
    }

    /// Removes the fired watches: a watch fires only once.
    fn fired(&mut self, change: Change, path: &Path) {
        let ends = |kind| match change {
            Change::Created | Change::DataChanged => kind != Watch::Child,
            Change::Deleted => true,
            Change::ChildrenChanged => kind == Watch::Child,
        };
        self.watches.retain(|watch| watch.0 != *path || !ends(watch.1));
    }

    /// Drops the connection, which leaves the outcome of pending requests unknown. The handle tries
    /// the next server after a random backoff.
    fn drop_it(&mut self, cx: &mut Cx<'_, Locks>, by_me: bool, heard: &mut Vec<SessionEvent>) {
        let (was, now) = (self.state, cx.clock(ClockKind::Mono));
        self.hang_up(cx, by_me);
        heard.extend(self.asked.drain(..).map(|asked| SessionEvent::Broken(asked.number)));
        if was == HandleState::Connected {
            self.lost = Some(now);
            heard.push(SessionEvent::Disconnected);
        }
        self.rests += 1;
        let draw = cx.random(Purpose::Backoff, self.rests);
        self.at = (self.at + 1) % self.servers.len().max(1);
        let once_more = if self.at == self.last { self.options.backoff } else { Micros::ZERO };
        let rest = Micros(up_to(draw, self.options.backoff.0)).plus(once_more);
        self.state = HandleState::Resting(now.plus(rest));
    }

    fn hang_up(&mut self, cx: &mut Cx<'_, Locks>, by_me: bool) {
        let Some((server, conn)) = self.server().zip(self.conn.take()) else { return };
        if by_me {
            cx.send(conn, Body::new("close", 0, Packet::Close), None);
        }
        cx.hang_up(server, Some(conn));
    }

    /// Handles session expiry and starts a new session at the same server.
    fn expire(&mut self, cx: &mut ClientCx, heard: &mut Vec<SessionEvent>) {
        self.hang_up(cx, false);
        heard.extend(self.asked.drain(..).map(|asked| SessionEvent::Broken(asked.number)));
        heard.push(SessionEvent::Expired);
        self.begin(cx);
        self.expired = true;
    }

    /// Handles a closed connection.
    pub(super) fn on_closed(
        &mut self,
        cx: &mut ClientCx,
        (peer, conn): (ProcId, ConnId),
    ) -> Vec<SessionEvent> {
        let mut heard = Vec::new();
        if self.server() == Some(peer) && self.conn.is_some_and(|mine| mine <= conn) {
            self.drop_it(cx, false, &mut heard);
            self.tend(cx, &mut heard);
        }
        heard
    }

    /// Handles a timer. Returns `None` if the timer is not the handle's.
    pub(super) fn on_timer(&mut self, cx: &mut ClientCx, number: u64) -> Option<Vec<SessionEvent>> {
        self.alarm.take_if(|alarm| alarm.0 == number)?;
        let mut heard = Vec::new();
        self.tend(cx, &mut heard);
        Some(heard)
    }

    /// Runs the work that is due: a ping, a reconnect or a timeout.
    fn tend(&mut self, cx: &mut ClientCx, heard: &mut Vec<SessionEvent>) {
        let now = cx.clock(ClockKind::Mono);
        if self.own_end().is_some_and(|end| end <= now) {
            self.hang_up(cx, true);
            return self.expire(cx, heard);
        }
        match self.state {
            HandleState::Resting(until) if until <= now => return self.connect(cx),
            HandleState::Connecting(_) | HandleState::Connected if self.patience() <= now => {
                self.drop_it(cx, true, heard);
                return self.tend(cx, heard);
            }
            HandleState::Connected if self.ping <= now => {
                let number = cx.state.request();
                self.send(cx, number, Rc::new(Request::Ping), None);
            }
            _ => {}
        }
        self.arm(cx);
    }

    /// When a client of version 3.9.3 or later expires its own session (ZOOKEEPER-4508). The count
    /// restarts whenever a server accepts a connection, even a server without a majority.
    fn own_end(&self) -> Option<Local> {
        let counts = self.options.expires_itself && self.session.is_some();
        counts.then(|| self.heard.max(self.reached).plus(Micros(self.timeout.0 * 4 / 3)))
    }

    /// The connection's deadline: two thirds of the timeout without a message. While connecting,
    /// the limit is the timeout divided by the number of servers.
    fn patience(&self) -> Local {
        match self.state {
            HandleState::Connecting(since) => {
                since.plus(Micros(self.timeout.0 / self.servers.len().max(1) as u64))
            }
            _ => self.heard.plus(Micros(self.timeout.0 * 2 / 3)),
        }
    }

    /// Schedules a ping a third of the timeout after the last send. A message that wakes the handle
    /// moves the ping somewhat earlier.
    fn hurry(&mut self, cx: &Cx<'_, Locks>) {
        let now = cx.clock(ClockKind::Mono);
        let idle = self.sent.until(now);
        let early = if idle > HURRY { HURRY } else { Micros::ZERO };
        let due = Micros(self.timeout.0 * 2 / 3 / 2);
        let left = if idle > MOST_SILENCE { Micros::ZERO } else { due.since(idle).since(early) };
        self.ping = now.plus(left);
    }

    /// Sets the timer for the next deadline. An early timer does no harm.
    fn arm(&mut self, cx: &mut ClientCx) {
        let next = match self.state {
            HandleState::Closed => None,
            HandleState::Resting(until) => Some(until),
            HandleState::Connecting(_) => Some(self.patience()),
            HandleState::Connected => Some(self.patience().min(self.ping)),
        };
        let own = self.own_end().filter(|_| self.state != HandleState::Closed);
        let Some(next) = next.into_iter().chain(own).min() else { return };
        if let Some((_, at, timer)) = self.alarm {
            if at <= next {
                return;
            }
            cx.cancel(timer);
        }
        let number = cx.state.request();
        let timer = cx.timer(ClockKind::Mono, next, ClientState::key(number));
        self.alarm = Some((number, next, timer));
    }
}
