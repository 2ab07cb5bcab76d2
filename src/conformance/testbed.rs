//! The testbed: a simulated world for one transcript.
//!
//! Servers are processes with clocks and links. Clients are raw connections. An event sink collects
//! the messages that reach them.

use std::collections::VecDeque;
use std::rc::Rc;

use lockscope_core::sim::{
    Actor, Clock, Clocks, ConnId, CrashKind, Cx, Event, Fault, Halt, Local, MessageInfo, Micros,
    Plan, ProcId, ProcPlan, Ratio, Set, Sink, What, World,
};
use lockscope_core::systems::{Body, Locks, Settings};

use super::transcript::{NotModelled, Transcript};

/// The message latency. The recorded servers ran on loopback.
const LATENCY: Micros = Micros(5);
/// The initial wall clock time, in microseconds since 1970: a day in 2026.
const EPOCH: i64 = 1_795_980_000_000_000;
/// The longest duration in a transcript: one day. Simulating its periodic work takes seconds.
const LONGEST_MS: u64 = 86_400_000;
/// Longer than any transcript.
const FOREVER: Micros = Micros(1 << 60);

/// A process: its name in the transcript, and its actor.
pub type Named = (String, Box<dyn Actor<Locks>>);

/// A stateless raw client that sends messages for the runner.
#[derive(Clone, Debug)]
struct RawClient;

#[derive(Clone, Debug)]
enum RawCommand {
    Say(ProcId, Body),
    /// Closes any open connection with this last message. `None` if the peer has already closed it.
    HangUp(ProcId, Option<Body>),
}

impl Actor<Locks> for RawClient {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, _: &mut Cx<'_, Locks>, _: ProcId, _: ConnId, _: &Body) {}

    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        match body.get::<RawCommand>() {
            Some(RawCommand::Say(to, body)) => {
                cx.ask(*to, body.clone(), None);
            }
            Some(RawCommand::HangUp(to, words)) if cx.connection(*to).is_some() => {
                if let Some(words) = words {
                    cx.ask(*to, words.clone(), None);
                }
                cx.abandon(*to);
            }
            _ => {}
        }
    }

    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {}

    /// Keeps the world running until the transcript ends.
    fn busy(&self) -> bool {
        true
    }
}

/// An event that reached a client.
#[derive(Clone, Debug)]
pub enum Received {
    /// A message from this server.
    Message(ProcId, Body),
    /// The connection to that server is gone.
    Closed(ProcId),
}

/// An event sink that collects the clients' incoming messages.
#[derive(Default)]
struct ClientSink {
    messages: Vec<(ProcId, Body)>,
    /// For each process, whether it is a raw client. The sink ignores the others.
    clients: Vec<bool>,
    received: VecDeque<(ProcId, Received)>,
}

impl Sink<Locks> for ClientSink {
    fn event(&mut self, event: Event<<Locks as lockscope_core::sim::Domain>::Note>) {
        if !self.clients.get(usize::from(event.node.0)).is_some_and(|listened| *listened) {
            return;
        }
        let received = match event.what {
            What::Deliver(message) => {
                let Some((from, body)) = self.messages.get(message.0 as usize) else { return };
                Received::Message(*from, body.clone())
            }
            What::Reset(server) => Received::Closed(server),
            _ => return,
        };
        self.received.push_back((event.node, received));
    }

    fn message(&mut self, message: MessageInfo<Body>) {
        self.messages.push((message.from, message.body));
    }
}

/// The testbed for one transcript.
pub struct Testbed {
    world: World<Locks>,
    sink: ClientSink,
    /// The servers, then the clients, then an observer, by name.
    names: Vec<String>,
    servers: usize,
    requests: u64,
    /// The stopped processes.
    stopped: Set<ProcId>,
}

impl Testbed {
    /// Builds a testbed from servers, raw clients, and clients that run a library (`library_clients`).
    pub fn new(servers: Vec<Named>, clients: Vec<String>, library_clients: Vec<Named>) -> Testbed {
        let observer = "observer of the replay".to_string();
        let raw_clients = clients.into_iter().chain([observer]);
        let count = servers.len();
        let raw_clients: Vec<Named> =
            raw_clients.map(|name| (name, Box::new(RawClient) as _)).collect();
        let raw = count..count + raw_clients.len();
        let all = servers.into_iter().chain(raw_clients).chain(library_clients);
        let (names, actors): (Vec<String>, Vec<_>) = all.unzip();
        let clocks = Clocks { wall: Clock::new(Local(EPOCH), Ratio::ONE), ..Clocks::TRUE };
        let procs = vec![ProcPlan { clocks, ..ProcPlan::default() }; actors.len()];
        let clients = (0..procs.len()).map(|place| raw.contains(&place)).collect();
        let plan = Plan {
            latency: vec![LATENCY; procs.len() * procs.len()],
            procs,
            jitter: Micros::ZERO,
            seed: 1,
            settings: Rc::new(Settings::default()),
            timers_first: false,
            faults: Vec::new(),
            stops: Vec::new(),
            message_faults: Vec::new(),
            edits: Vec::new(),
            until: FOREVER,
        };
        let sink = ClientSink { clients, ..ClientSink::default() };
        let world = World::new(Rc::new(plan), actors);
        let mut testbed =
            Testbed { world, sink, names, servers: count, requests: 0, stopped: Set::new() };
        testbed.settle();
        testbed
    }

    /// The present moment.
    pub fn now(&self) -> Micros {
        self.world.now()
    }

    /// The server with that name, or the only one.
    pub fn server(&self, name: Option<&str>) -> Option<ProcId> {
        match name {
            None => (self.servers == 1).then_some(ProcId(0)),
            Some(name) => self.find(name).filter(|p| usize::from(p.0) < self.servers),
        }
    }

    /// How many servers there are.
    pub fn servers(&self) -> usize {
        self.servers
    }

    /// All processes except the runner's observer.
    pub fn everybody(&self) -> impl Iterator<Item = ProcId> + use<> {
        let observer = self.observer();
        (0..self.names.len() as u16).map(ProcId).filter(move |p| *p != observer)
    }

    /// The process with this name.
    pub fn find(&self, name: &str) -> Option<ProcId> {
        let place = self.names.iter().position(|n| n == name)?;
        Some(ProcId(place as u16))
    }

    /// The client with that name.
    pub fn client(&self, name: &str) -> Option<ProcId> {
        self.find(name).filter(|p| usize::from(p.0) >= self.servers && *p != self.observer())
    }

    /// The name of a process.
    pub fn name(&self, p: ProcId) -> &str {
        self.names.get(usize::from(p.0)).map_or("?", String::as_str)
    }

    /// The last raw client, which the runner uses to inspect servers.
    pub fn observer(&self) -> ProcId {
        let last = self.sink.clients.iter().rposition(|raw| *raw);
        ProcId(last.unwrap_or_default() as u16)
    }

    /// Whether a server is dead.
    pub fn is_down(&self, server: ProcId) -> bool {
        self.world.is_down(server)
    }

    /// Whether the link is cut in this direction.
    pub fn is_cut(&self, (from, to): (ProcId, ProcId)) -> bool {
        self.world.is_cut(from, to)
    }

    /// The number of the next request.
    pub fn next_request(&mut self) -> u64 {
        self.requests += 1;
        self.requests
    }

    /// Sends a message from a client to a server.
    pub fn send(&mut self, client: ProcId, server: ProcId, body: Body) {
        let command = RawCommand::Say(server, body);
        self.strike(&Fault::Outside(client, Body::new("errand", 0, command)));
    }

    /// Closes a client's connection with a last message. The server may still execute earlier
    /// requests. A connection that the server closed needs no last message.
    pub fn hang_up(&mut self, client: ProcId, server: ProcId, words: Option<Body>) {
        let command = RawCommand::HangUp(server, words);
        self.strike(&Fault::Outside(client, Body::new("errand", 0, command)));
    }

    /// Injects a fault now.
    pub fn strike(&mut self, fault: &Fault<Locks>) {
        if let Fault::Crash(who, _) = fault {
            self.stopped.remove(who);
        }
        self.world.strike(fault, &mut self.sink);
    }

    /// Whether a process is currently stopped.
    pub fn is_stopped(&self, p: ProcId) -> bool {
        self.stopped.contains(&p)
    }

    /// Stops a process until [`Testbed::let_go`].
    pub fn stop(&mut self, p: ProcId) {
        self.stopped.insert(p);
        self.strike(&Fault::Halt(p, Halt::Pause, FOREVER));
    }

    /// Resumes a stopped process.
    pub fn let_go(&mut self, p: ProcId) {
        self.stopped.remove(&p);
        self.world.let_go(p, &mut self.sink);
    }

    /// Takes the next event that reached a client.
    pub fn receive(&mut self) -> Option<(ProcId, Received)> {
        self.sink.received.pop_front()
    }

    /// Runs the next event due by `at`. If there is none, advances to `at` and returns false.
    pub fn step_until(&mut self, at: Micros) -> bool {
        match self.world.next_due() {
            Some(due) if due.at <= at && !self.world.is_over() => {
                self.world.step(&mut self.sink);
                true
            }
            _ => {
                self.world.run_until(at, &mut self.sink);
                false
            }
        }
    }

    /// Lets time pass.
    pub fn pass(&mut self, span: Micros) {
        let at = self.now().plus(span);
        while self.step_until(at) {}
    }

    /// Delivers the messages in flight and those they trigger.
    pub fn settle(&mut self) {
        self.pass(Micros(LATENCY.0 * 4));
    }
}

/// The names of a transcript's clients: all actors except the environment and the servers.
pub fn clients(transcript: &Transcript, servers: &[String]) -> Vec<String> {
    let (actors, mut seen) = (transcript.steps.iter().map(|step| &step.client), Set::new());
    let clients = actors.filter(|actor| *actor != "env" && !servers.contains(actor));
    clients.filter(|client| seen.insert(*client)).cloned().collect()
}

/// Converts milliseconds to a duration, if within the supported range.
pub fn span(ms: i64) -> Result<Micros, NotModelled> {
    match u64::try_from(ms) {
        Ok(count @ 0..=LONGEST_MS) => Ok(Micros::from_millis(count)),
        _ => Err(format!("a span of {ms} ms; the supported range is 0 to {LONGEST_MS}")),
    }
}
