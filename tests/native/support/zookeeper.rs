//! A test harness with simulated ZooKeeper servers and scripted clients that send raw requests.

use std::rc::Rc;

use lockscope_core::judge::{Testimony, TruthEnd};
use lockscope_core::sim::{
    Actor, ConnId, CrashKind, Cx, Event, Fault, Halt, MessageFault, MessageInfo, Micros, Plan,
    ProcId, ProcPlan, Sink, What, World,
};
use lockscope_core::systems::consensus::Timing;
use lockscope_core::systems::zookeeper::{
    Change, CreateMode, Packet, Password, Path, Reply, Request, Server, SessionId, Start, Zxid,
    number_of,
};
use lockscope_core::systems::{Body, Fact, Locks, Piece, Settings};

use super::{Case, stream};

/// How long a message takes.
const LATENCY: Micros = Micros(5);

/// A scenario with one ZooKeeper server, a counter and no clients yet.
pub fn standalone() -> Case {
    Case::new(&[("x", 0)]).invariant("x == done").system("zookeeper").set("zookeeper.servers", "1")
}

pub fn path(text: &str) -> Path {
    Path::new(text)
}

pub fn create(text: &str, mode: CreateMode) -> Request {
    Request::Create { path: path(text), data: "".into(), mode, stat: false }
}

pub fn delete(text: &str) -> Request {
    Request::Delete { path: path(text), version: None }
}

pub fn set(text: &str, data: &str, version: Option<i32>) -> Request {
    Request::SetData { path: path(text), data: data.into(), version }
}

pub fn exists(text: &str, watch: bool) -> Request {
    Request::Exists { path: path(text), watch }
}

pub fn list(text: &str, watch: bool) -> Request {
    Request::GetChildren { path: path(text), watch, stat: false }
}

pub fn number(path: &Path) -> i32 {
    number_of(path.name()).expect("it has a number")
}

pub fn children(reply: Reply) -> Vec<String> {
    match reply {
        Reply::Children(names, _) => names.iter().map(|name| name.to_string()).collect(),
        reply => panic!("{reply:?}"),
    }
}

/// A deterministic random generator. Each call returns a number from 0 to its argument.
pub fn draws(owner: u64) -> impl FnMut(u64) -> u64 {
    stream(7, owner)
}

/// A reply, watch event or connection close that a client received.
#[derive(Clone, PartialEq, Debug)]
pub enum Heard {
    Answer(u64, Reply, Zxid),
    Event(Change, Path),
    Closed,
}

#[derive(Clone, Debug)]
struct RawClient;

#[derive(Clone, Debug)]
enum RawCommand {
    Say(ProcId, Request),
    HangUp(ProcId),
}

impl Actor<Locks> for RawClient {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        if let Some(Packet::Close) = body.get::<Packet>() {
            cx.hang_up(from, Some(conn));
        }
    }

    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        match body.get::<RawCommand>() {
            Some(RawCommand::Say(to, request)) => {
                let packet = Packet::Ask(request.clone().into());
                cx.ask(*to, Body::new(request.name(), body.request, packet), None);
            }
            Some(RawCommand::HangUp(to)) => {
                cx.ask(*to, Body::new("close", 0, Packet::Close), None);
                cx.abandon(*to);
            }
            None => {}
        }
    }

    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {}

    fn busy(&self) -> bool {
        true
    }
}

/// An event sink that collects deliveries to clients and the servers' testimony.
#[derive(Default)]
struct ClientSink {
    bodies: Vec<(Body, ConnId)>,
    /// Each client's most recently used connection. Messages on its abandoned connections are
    /// ignored.
    spoken: Vec<(ProcId, ConnId)>,
    servers: u16,
    /// Whether to print every event and message.
    shown: bool,
    heard: Vec<(Micros, ProcId, Heard)>,
    said: Vec<(Micros, ProcId, Testimony)>,
}

impl Sink<Locks> for ClientSink {
    fn event(&mut self, event: Event<Testimony>) {
        if self.shown {
            eprintln!("{:?} {:?} {:?}", event.at, event.node, event.what);
        }
        if let Some(note) = event.note() {
            self.said.push((event.at, event.node, note.clone()));
        }
        let heard = match event.what {
            _ if event.node.0 < self.servers => return,
            What::Deliver(message) => {
                let (body, conn) = &self.bodies[message.0 as usize];
                if !self.spoken.contains(&(event.node, *conn)) {
                    return;
                }
                match body.get::<Packet>() {
                    Some(Packet::Answer(reply, zxid)) => {
                        Heard::Answer(body.request, (**reply).clone(), *zxid)
                    }
                    Some(Packet::Event(change, path)) => Heard::Event(*change, path.clone()),
                    Some(Packet::Close) => Heard::Closed,
                    _ => return,
                }
            }
            What::Reset(_) => Heard::Closed,
            _ => return,
        };
        self.heard.push((event.at, event.node, heard));
    }

    fn message(&mut self, message: MessageInfo<Body>) {
        if self.shown {
            let (from, to, name) = (message.from, message.to, message.body.name);
            eprintln!("message {}: {from:?} to {to:?}: {name}", self.bodies.len());
        }
        if message.from.0 >= self.servers {
            self.spoken.retain(|spoken| spoken.0 != message.from);
            self.spoken.push((message.from, message.conn));
        }
        self.bodies.push((message.body, message.conn));
    }
}

/// A client's view of its session.
#[derive(Clone, Copy, Default)]
struct SessionView {
    session: Option<(SessionId, Password)>,
    timeout: u64,
    seen: Zxid,
    closed: bool,
}

pub struct Zoo {
    world: World<Locks>,
    sink: ClientSink,
    servers: usize,
    known: Vec<SessionView>,
    asked: u64,
    asked_at: Micros,
    read: usize,
}

impl Zoo {
    /// Creates the servers, then the clients, in lane order. `tick` is in milliseconds.
    pub fn new(servers: usize, clients: usize, tick: u64) -> Zoo {
        Zoo::with(servers, clients, tick, |_| {})
    }

    pub fn with(servers: usize, clients: usize, tick: u64, more: impl Fn(&mut Start)) -> Zoo {
        Zoo::losing(servers, clients, tick, more, None)
    }

    /// Like `with`, but drops the n-th message between two servers and all later ones on its
    /// connection.
    pub fn losing(
        servers: usize,
        clients: usize,
        tick: u64,
        more: impl Fn(&mut Start),
        lost: Option<(usize, usize, u32)>,
    ) -> Zoo {
        let tick = Micros::from_millis(tick);
        let timing = Timing { tick, init_limit: 20, sync_limit: 6 };
        let lanes: Rc<[ProcId]> = (0..servers as u16).map(ProcId).collect();
        let server = |place: usize| {
            let mut start = Start {
                servers: lanes.clone(),
                place: place as u8,
                timing,
                session_timeouts: [2, 20].map(|ticks| Micros(ticks * tick.0)),
                runs_over: false,
                locks: [path("/locks")].into(),
                installed: [].into(),
            };
            more(&mut start);
            Box::new(Server::new(start)) as Box<dyn Actor<Locks>>
        };
        let raw_clients = (0..clients).map(|_| Box::new(RawClient) as _);
        let actors: Vec<_> = (0..servers).map(server).chain(raw_clients).collect();
        let procs = vec![ProcPlan::default(); actors.len()];
        let plan = Plan {
            latency: vec![LATENCY; procs.len() * procs.len()],
            procs,
            jitter: Micros::ZERO,
            seed: 1,
            settings: Rc::new(Settings::default()),
            timers_first: false,
            faults: Vec::new(),
            stops: Vec::new(),
            message_faults: lost
                .map(|(a, b, n)| (ProcId(a as u16), ProcId(b as u16), n, MessageFault::Drop, 0))
                .into_iter()
                .collect(),
            edits: vec!["drop"],
            until: Micros(1 << 60),
        };
        let sink = ClientSink {
            servers: servers as u16,
            shown: std::env::var_os("SHOW").is_some(),
            ..ClientSink::default()
        };
        let known = vec![SessionView::default(); clients];
        let (world, asked, asked_at, read) =
            (World::new(Rc::new(plan), actors), 0, Micros::ZERO, 0);
        let mut zoo = Zoo { world, sink, servers, known, asked, asked_at, read };
        zoo.settle();
        zoo
    }

    fn lane(&self, client: usize) -> ProcId {
        ProcId((self.servers + client) as u16)
    }

    pub fn latency(&self) -> u64 {
        LATENCY.0
    }

    pub fn now(&self) -> Micros {
        self.world.now()
    }

    /// When the last request reached its server.
    pub fn asked_at(&self) -> Micros {
        self.asked_at.plus(LATENCY)
    }

    pub fn pass(&mut self, span: Micros) {
        let at = self.now().plus(span);
        self.world.run_until(at, &mut self.sink);
        self.learn();
    }

    /// Runs long enough to deliver the messages in flight and the messages they trigger.
    pub fn settle(&mut self) {
        self.pass(Micros(LATENCY.0 * 12));
    }

    /// Updates each client's session state from its new messages.
    fn learn(&mut self) {
        for (_, lane, heard) in &self.sink.heard[self.read..] {
            let known = &mut self.known[usize::from(lane.0) - self.servers];
            match heard {
                Heard::Answer(_, reply, zxid) => {
                    assert!(*zxid >= known.seen, "client {lane:?} goes back in time");
                    known.seen = known.seen.max(*zxid);
                    if let Reply::Connected { session, password, .. } = reply {
                        known.session = Some((*session, *password));
                        known.closed = false;
                    }
                }
                Heard::Closed => known.closed = true,
                Heard::Event(..) => {}
            }
        }
        self.read = self.sink.heard.len();
    }

    pub fn say(&mut self, client: usize, server: usize, request: Request) -> u64 {
        self.asked += 1;
        self.asked_at = self.now();
        let command = RawCommand::Say(ProcId(server as u16), request);
        let body = Body::new("errand", self.asked, command);
        self.strike(&Fault::Outside(self.lane(client), body));
        self.asked
    }

    pub fn hang_up(&mut self, client: usize, server: usize) {
        let body = Body::new("errand", 0, RawCommand::HangUp(ProcId(server as u16)));
        self.strike(&Fault::Outside(self.lane(client), body));
        self.known[client].closed = true;
        self.settle();
    }

    /// The reply to this request number, if it has arrived.
    pub fn answer(&self, number: u64) -> Option<(Micros, Reply)> {
        self.sink.heard.iter().find_map(|(at, _, heard)| match heard {
            Heard::Answer(n, reply, _) if *n == number => Some((*at, reply.clone())),
            _ => None,
        })
    }

    /// Sends a request and waits for the reply.
    pub fn call(&mut self, client: usize, server: usize, request: Request) -> Reply {
        let number = self.say(client, server, request.clone());
        self.settle();
        let answer = self.answer(number);
        answer.unwrap_or_else(|| panic!("no answer to {request:?}")).1
    }

    /// Opens a new session with a timeout in milliseconds.
    pub fn connect(&mut self, client: usize, server: usize, timeout: u64) {
        self.known[client] = SessionView { timeout, ..SessionView::default() };
        assert!(self.reconnect(client, server));
    }

    /// Resumes the session on a new connection. Returns whether the server accepted it.
    pub fn reconnect(&mut self, client: usize, server: usize) -> bool {
        let known = self.known[client];
        let timeout = Micros::from_millis(known.timeout);
        let connect = Request::Connect { session: known.session, timeout, seen: known.seen };
        let number = self.say(client, server, connect);
        self.settle();
        matches!(self.answer(number), Some((_, Reply::Connected { .. })))
    }

    /// Like `reconnect`, but opens a new session if the client's session is missing or expired.
    pub fn reconnect_or_begin(&mut self, client: usize, server: usize, timeout: u64) -> bool {
        if self.known[client].session.is_some() {
            let number = self.asked + 1;
            if self.reconnect(client, server) {
                return true;
            }
            if !matches!(self.answer(number), Some((_, Reply::Expired))) {
                return false;
            }
        }
        self.known[client] = SessionView { timeout, ..SessionView::default() };
        self.reconnect(client, server)
    }

    pub fn session(&self, client: usize) -> (SessionId, Password) {
        self.known[client].session.expect("it has one")
    }

    pub fn seen(&self, client: usize) -> Zxid {
        self.known[client].seen
    }

    pub fn zxid(&self, client: usize) -> u64 {
        self.known[client].seen.0
    }

    pub fn is_closed(&self, client: usize) -> bool {
        self.known[client].closed
    }

    /// Everything a client has received since the last [`Zoo::forget`].
    pub fn heard(&self, client: usize) -> Vec<Heard> {
        let own = self.sink.heard.iter().filter(|h| h.1 == self.lane(client));
        own.map(|h| h.2.clone()).collect()
    }

    /// Clears the record of received messages.
    pub fn forget(&mut self) {
        self.sink.heard.clear();
        self.read = 0;
    }

    /// Runs until the client has received a watch event. Returns its arrival time.
    pub fn until_event(&mut self, client: usize, within_ms: u64) -> Micros {
        let until = self.now().plus(Micros::from_millis(within_ms));
        while self.now() < until {
            let is = |h: &&(Micros, ProcId, Heard)| {
                h.1 == self.lane(client) && matches!(h.2, Heard::Event(..))
            };
            if let Some(heard) = self.sink.heard.iter().find(is) {
                return heard.0;
            }
            self.pass(Micros::from_millis(50));
        }
        panic!("no event")
    }

    /// The last time a holder lost a lock through session expiry.
    pub fn expired(&self) -> Option<Micros> {
        let mut ends = self.sink.said.iter().rev().filter_map(|(at, _, said)| match said {
            Testimony::Free(_, TruthEnd::Expired(end)) => Some((*at, *end)),
            _ => None,
        });
        let (at, end) = ends.next()?;
        assert_eq!(at, end, "it ends when that is decided");
        Some(at)
    }

    /// The servers' testimony so far.
    pub fn said(&self) -> &[(Micros, ProcId, Testimony)] {
        &self.sink.said
    }

    pub fn strike(&mut self, fault: &Fault<Locks>) -> bool {
        self.world.strike(fault, &mut self.sink)
    }

    pub fn kill(&mut self, server: usize) {
        assert!(self.strike(&Fault::Crash(ProcId(server as u16), CrashKind::Kill)));
    }

    pub fn restart(&mut self, server: usize) {
        assert!(self.strike(&Fault::Restart(ProcId(server as u16))));
        self.settle();
    }

    pub fn pause(&mut self, server: usize, span: Micros) {
        assert!(self.strike(&Fault::Halt(ProcId(server as u16), Halt::Pause, span)));
    }

    /// Cuts or heals the link between two servers, in both directions.
    pub fn cut(&mut self, a: usize, b: usize, cut: bool) {
        let (a, b) = (ProcId(a as u16), ProcId(b as u16));
        let ways = vec![(a, b), (b, a)];
        self.strike(&if cut { Fault::Cut(ways, None) } else { Fault::Heal(ways) });
    }

    /// The server that reports itself as leader. If several do, the one with the newest zxid.
    pub fn leader(&self) -> Option<usize> {
        let leads = |server: &usize| self.role(*server).is_some_and(|role| role.0 == "leads");
        (0..self.servers).filter(leads).max_by_key(|server| self.role(*server).map(|role| role.1))
    }

    /// A server's reported role and its last applied zxid.
    pub fn role(&self, server: usize) -> Option<(&'static str, u64)> {
        if self.world.is_down(ProcId(server as u16)) {
            return None;
        }
        match self.facts(server).first() {
            Some(Fact::Row { key, value }) => match (&key[..], &value[..]) {
                ([Piece::Word(role)], [_, Piece::ChangeInFull(zxid)]) => Some((role, *zxid)),
                other => panic!("{other:?}"),
            },
            other => panic!("{other:?}"),
        }
    }

    /// When the leader last heard from the most recently expired session.
    pub fn lapsed(&self) -> Option<Micros> {
        self.sink.said.iter().rev().find_map(|(_, _, said)| match said {
            Testimony::Lapse { heard, .. } => Some(*heard),
            _ => None,
        })
    }

    /// Runs until the condition holds, and returns that time.
    pub fn until(&mut self, within_ms: u64, is: impl Fn(&Zoo) -> bool) -> Micros {
        let until = self.now().plus(Micros::from_millis(within_ms));
        while !is(self) {
            assert!(self.now() < until, "it did not come about");
            self.pass(Micros::from_millis(1));
        }
        self.now()
    }

    pub fn facts(&self, server: usize) -> Vec<Fact> {
        self.world.facts(ProcId(server as u16))
    }
}
