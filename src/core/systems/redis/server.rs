//! The Redis server actor: handles connections, and refuses, postpones, queues or runs each
//! command.

use std::rc::Rc;

use super::commands::Engine;
use super::config::{Config, Start};
use super::connection::{Blocked, Caller, Connection};
use super::instruction::{Action, NamedRequest};
use super::keyspace::Keyspace;
use super::persistence::Files;
use super::protocol::{Command, Packet, Refusal, Reply};
use super::replication_stream::{FailoverGroup, ReplicaLink, ReplicationMessage, Upstream};
use super::scripts::Script;
use super::testimony::{CommandContext, Witness};
use crate::sim::insides::Insides;
use crate::sim::{Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Local, Micros, ProcId, TimerId};
use crate::systems::{AdminCommand, Body, Fact, Inquiry, Locks, Settings};

/// An active `CLIENT PAUSE`, for writes or for all commands.
#[derive(Clone, Copy, Debug)]
pub(super) struct Paused {
    pub(super) until: i64,
    pub(super) writes_only: bool,
    timer: TimerId,
}

/// A Redis server.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) start: Start,
    pub(super) config: Config,
    pub(super) keys: Keyspace,
    pub(super) files: Files,
    pub(super) sessions: Vec<Connection>,
    /// Which scripts are in the script cache.
    pub(super) scripts: [bool; Script::COUNT],
    /// The programs' own scripts that have arrived and not run, each with its connection and request.
    typed: Vec<(Caller, Rc<NamedRequest>)>,
    /// The replication offset.
    pub(super) offset: u64,
    pub(super) upstream: Option<Upstream>,
    pub(super) replicas: Vec<ReplicaLink>,
    pub(super) paused: Option<Paused>,
    /// The connections blocked by a pause, in arrival order.
    postponed: Vec<ConnId>,
    /// The replica that takes over as soon as it has caught up.
    pub(super) handing_to: Option<ProcId>,
    /// Whether to ask the replicas for their offsets after the current command.
    pub(super) asks_for_acks: bool,
    /// Reports the lock keys to the judge.
    pub(super) witness: Witness,
    /// The context of the running command.
    pub(super) context: Option<CommandContext>,
    /// The requested lock TTL, used to display the remaining time.
    pub(super) ttl: Micros,
    /// The server has been started before.
    was_started: bool,
    /// The server is in its restart delay.
    pub(super) is_out: bool,
    /// Whether `SHUTDOWN` said to save.
    pub(super) saves_on_exit: Option<bool>,
    pub(super) alarms: Timers,
    /// The failover group that this server belongs to.
    pub(super) group: FailoverGroup,
}

/// A server's timers and their schedules.
#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Timers {
    /// The start of the expiry cycles, which run ten times a second.
    pub(super) began: Local,
    /// The earliest key expiry and its timer.
    pub(super) sweep: Option<(i64, TimerId)>,
    pub(super) save: Option<TimerId>,
    pub(super) sync: Option<TimerId>,
    pub(super) last_save: i64,
    pub(super) beat: Option<TimerId>,
}

/// Timer keys. The keys for connections' waits start at `WAIT`.
pub(super) mod alarm {
    pub const END: u64 = 0;
    pub const SWEEP: u64 = 1;
    pub const PAUSE: u64 = 2;
    pub const SYNC: u64 = 3;
    pub const SAVE: u64 = 4;
    pub const BEAT: u64 = 5;
    pub const JOIN: u64 = 6;
    pub const WAIT: u64 = 1 << 32;
}

/// The server's decision about an incoming command.
enum Admission {
    Refused(Refusal, bool),
    Postponed,
    Queued,
    Run,
}

impl Server {
    /// A server that was not started yet.
    pub fn new(start: Start) -> Server {
        let config = Config::of(&start);
        Server {
            start,
            config,
            keys: Keyspace::default(),
            files: Files::default(),
            sessions: Vec::new(),
            scripts: Default::default(),
            typed: Vec::new(),
            offset: 0,
            upstream: None,
            replicas: Vec::new(),
            paused: None,
            postponed: Vec::new(),
            handing_to: None,
            asks_for_acks: false,
            witness: Witness::default(),
            context: None,
            ttl: Micros::ZERO,
            was_started: false,
            is_out: false,
            saves_on_exit: None,
            alarms: Timers::default(),
            group: FailoverGroup::default(),
        }
    }

    /// Makes this server one of `masters` masters that store `locks` locks.
    #[must_use]
    pub fn with_locks(self, locks: usize, masters: usize, settings: &Settings) -> Server {
        let mut server = Server { witness: Witness::new(locks, masters), ..self };
        server.on_settings(settings);
        server
    }

    /// The server's wall clock in milliseconds. Every expiry uses this clock.
    pub(super) fn now(cx: &Cx<'_, Locks>) -> i64 {
        cx.clock(ClockKind::Wall).0.div_euclid(1_000)
    }

    pub(super) fn is_master(&self) -> bool {
        self.upstream.is_none()
    }

    pub(super) fn session(&mut self, Caller { conn, peer, .. }: Caller) -> &mut Connection {
        let place = self.sessions.iter().position(|s| s.conn == conn).unwrap_or_else(|| {
            self.sessions.push(Connection::new(conn, peer));
            self.sessions.len() - 1
        });
        &mut self.sessions[place]
    }

    pub(super) fn answer(cx: &mut Cx<'_, Locks>, conn: ConnId, request: u64, reply: Reply) {
        cx.send(conn, Body::new(reply.name(), request, Packet::Answer(reply)), None);
    }

    /// A command engine for the keys at time `now`.
    pub(super) fn engine(&mut self, now: i64) -> Engine<'_> {
        let refused = self.refuses_writes(now);
        let stores_no_past = self.start.version.stores_no_past();
        Engine {
            // No key is deleted during a pause, so a replica can catch up.
            sweeps: self.is_master() && self.paused.is_none(),
            keys: &mut self.keys,
            now,
            refused,
            short: self.config.max_memory > 0,
            stores_no_past,
            changes: Vec::new(),
        }
    }

    /// The error for writes, if the server currently refuses them.
    fn refuses_writes(&self, now: i64) -> Option<Refusal> {
        if !self.is_master() {
            return Some(Refusal::ReadOnly);
        }
        let fresh =
            |l: &&ReplicaLink| l.online && now.div_euclid(1_000) - l.heard <= self.config.max_lag;
        let wanted = usize::try_from(self.config.min_replicas).unwrap_or(0);
        let few = wanted > 0 && self.replicas.iter().filter(fresh).count() < wanted;
        few.then_some(Refusal::NoReplicas)
    }

    /// Runs the checks that precede a command, in Redis's order.
    fn admission(&mut self, cx: &Cx<'_, Locks>, caller: Caller, command: &Command) -> Admission {
        let now = Server::now(cx);
        let (version, refuses) = (self.start.version, self.refuses_writes(now));
        let (short, paused) = (self.config.max_memory > 0, self.paused);
        let session = self.session(caller);
        let inside = session.queue.is_some();
        let queue = session.queue.as_deref().unwrap_or_default();
        let exec = matches!(command, Command::Exec);
        let any =
            |f: fn(&Command) -> bool| f(command) || (exec && queue.iter().any(|queued| f(queued)));
        match command {
            Command::Rejected(refusal) => return Admission::Refused(*refusal, true),
            Command::Multi if inside => {
                return Admission::Refused(Refusal::Nested, version.spoils());
            }
            Command::Watch(_) if inside => {
                return Admission::Refused(Refusal::WatchInside, version.spoils());
            }
            _ if inside && command.stands_alone() => {
                return Admission::Refused(Refusal::Inside, true);
            }
            _ => {}
        }
        let crowded = inside && !command.is_never_queued() && !version.queues_when_short();
        if short && (any(Command::grows) || crowded) {
            return Admission::Refused(Refusal::Memory, true);
        }
        if let (Some(refusal), true) = (refuses, any(Command::writes)) {
            return Admission::Refused(refusal, true);
        }
        let listens =
            matches!(command, Command::Subscribe(..) | Command::Unsubscribe(..) | Command::Ping);
        if session.listens() && !listens {
            return Admission::Refused(Refusal::SubscriberOnly, true);
        }
        if paused.is_some_and(|p| now < p.until && (!p.writes_only || any(Command::may_replicate)))
        {
            return Admission::Postponed;
        }
        if inside && !command.is_never_queued() { Admission::Queued } else { Admission::Run }
    }

    fn serve(&mut self, cx: &mut Cx<'_, Locks>, caller: Caller, command: Rc<Command>) {
        let Caller { conn, peer, request } = caller;
        self.make_room(cx);
        match self.admission(cx, caller, &command) {
            Admission::Refused(refusal, spoils) => {
                let session = self.session(caller);
                session.spoiled |= spoils && session.queue.is_some();
                if matches!(*command, Command::Exec) {
                    session.forget_transaction();
                }
                let reply = Reply::Error(refusal);
                self.witness.answered(cx, &command, &reply, peer);
                Server::answer(cx, conn, request, reply);
            }
            Admission::Postponed => {
                self.session(caller).blocked = Some(Blocked::Paused(caller, command));
                self.postponed.push(conn);
            }
            Admission::Queued => {
                if let Some(queue) = &mut self.session(caller).queue {
                    queue.push(command);
                }
                Server::answer(cx, conn, request, Reply::Word("QUEUED"));
            }
            Admission::Run => {
                let before = self.offset;
                self.context = Some(CommandContext::of(peer, &command, request));
                let typed = self.typed.iter().position(|own| own.0 == caller);
                let reply = match typed.map(|index| self.typed.remove(index).1) {
                    Some(named) => self.run_script(cx, caller, &named),
                    None => self.perform(cx, caller, &command),
                };
                self.context = None;
                let (offset, all) = (self.offset, self.start.version.waits_for_all());
                if offset != before || all {
                    self.session(caller).offset = offset;
                }
                if let Some(reply) = reply {
                    self.witness.answered(cx, &command, &reply, peer);
                    Server::answer(cx, conn, request, reply);
                }
            }
        }
    }

    /// Handles an incoming command. It queues behind any blocked command on the same connection.
    fn receive(&mut self, cx: &mut Cx<'_, Locks>, caller: Caller, command: Rc<Command>) {
        let session = self.session(caller);
        if session.is_busy() {
            session.held.push_back((caller, command));
        } else {
            self.serve(cx, caller, command);
        }
        self.ask_for_acks(cx);
    }

    /// Serves the commands that queued while the connection was blocked.
    pub(super) fn unblock(&mut self, cx: &mut Cx<'_, Locks>, conn: ConnId) {
        while let Some(session) = self.sessions.iter_mut().find(|s| s.conn == conn)
            && session.blocked.is_none()
            && let Some((caller, command)) = session.held.pop_front()
        {
            self.serve(cx, caller, command);
        }
    }

    /// Pauses writes, or all commands, until a wall-clock time. A second pause can only lengthen or
    /// tighten the first.
    pub(super) fn pause(&mut self, cx: &mut Cx<'_, Locks>, until: i64, writes_only: bool) {
        let before = self.paused.filter(|p| p.until > Server::now(cx));
        if let Some(before) = self.paused {
            cx.cancel(before.timer);
        }
        let until = before.map_or(until, |b| b.until.max(until));
        let writes_only = writes_only && before.is_none_or(|b| b.writes_only);
        let timer = cx.timer(ClockKind::Wall, Local(until.saturating_mul(1_000)), alarm::PAUSE);
        self.paused = Some(Paused { until, writes_only, timer });
        self.plan_sweep(cx);
    }

    /// Ends the pause and serves the postponed commands in arrival order.
    pub(super) fn resume(&mut self, cx: &mut Cx<'_, Locks>) {
        let Some(paused) = self.paused.take() else { return };
        cx.cancel(paused.timer);
        for conn in std::mem::take(&mut self.postponed) {
            let Some(session) = self.sessions.iter_mut().find(|s| s.conn == conn) else { continue };
            if let Some(Blocked::Paused(caller, command)) = session.blocked.take() {
                self.serve(cx, caller, command);
                self.unblock(cx, conn);
            }
        }
        self.plan_sweep(cx);
    }

    /// Loads the keys from disk and starts serving.
    fn join(&mut self, cx: &mut Cx<'_, Locks>) {
        let now = Server::now(cx);
        self.alarms.began = cx.clock(ClockKind::Mono);
        self.alarms.last_save = now;
        self.keys = self.files.load(&self.config.persistence, now, self.start.master.is_none());
        if let Some(master) = self.start.master {
            self.follow(cx, master);
        } else {
            self.witness.restarted(cx, &self.keys, now);
        }
        self.plan_sweep(cx);
    }

    fn read(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        if let Some(stream) = body.get::<ReplicationMessage>() {
            return self.heard(cx, from, conn, stream);
        }
        if let Some(Inquiry::Holds(lock, token)) = body.get::<Inquiry>() {
            let holds = self.witness.holds(*lock, *token, &self.keys, Server::now(cx));
            cx.send(conn, Inquiry::answer(body.request, *token, holds), None);
            return;
        }
        let caller = Caller { conn, peer: from, request: body.request };
        if let Some(named) = body.get::<Rc<NamedRequest>>() {
            if let Action::Script(..) = named.instruction.action {
                self.typed.push((caller, named.clone()));
            }
            return self.receive(cx, caller, named.command.clone());
        }
        match body.get::<Packet>() {
            Some(Packet::Ask(command)) => self.receive(cx, caller, command.clone()),
            Some(Packet::Close) => {
                // The pending commands of a closed connection never run.
                self.sessions.retain(|s| s.conn != conn);
                self.postponed.retain(|c| *c != conn);
                self.replicas.retain(|l| l.conn != conn);
            }
            _ => {}
        }
    }

    /// Drops all in-memory state and keeps the files.
    fn forget(&mut self) {
        self.config = Config::of(&self.start);
        self.sessions.clear();
        self.replicas.clear();
        self.postponed.clear();
        self.scripts = Default::default();
        self.typed.clear();
        (self.paused, self.handing_to, self.saves_on_exit) = (None, None, None);
        self.alarms = Timers::default();
        self.upstream = None;
        (self.offset, self.files.written, self.files.synced) = (0, 0, 0);
        self.keys = Keyspace::default();
    }
}

impl Actor<Locks> for Server {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        let again = std::mem::replace(&mut self.was_started, true);
        self.is_out = again && self.start.stays_out > Micros::ZERO;
        if self.is_out {
            let at = cx.clock(ClockKind::Mono).plus(self.start.stays_out);
            cx.timer(ClockKind::Mono, at, alarm::JOIN);
        } else {
            self.join(cx);
        }
        if again {
            self.say_hello(cx);
        }
    }

    fn heeds(&self, body: &Body, now: Micros, clocks: &Clocks) -> bool {
        body.get::<AdminCommand>().is_none_or(|order| self.heeds_order(order, now, clocks))
    }

    fn on_clock(&mut self, cx: &mut Cx<'_, Locks>, _before: &Clocks) {
        self.witness.clock_changed(cx, &self.keys);
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        if !self.is_out {
            self.read(cx, from, conn, body);
        }
    }

    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        if let Some(ReplicationMessage::Promote) = body.get::<ReplicationMessage>() {
            self.lead(cx);
        }
        if let Some(Packet::Ask(command)) = body.get::<Packet>() {
            self.by_hand(cx, command);
        }
        if let Some(order) = body.get::<AdminCommand>() {
            self.obey(cx, *order);
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        match key {
            alarm::END => self.plan_expiry_cycle(cx),
            alarm::SWEEP => self.run_expiry_cycle(cx),
            alarm::PAUSE => self.resume(cx),
            alarm::SYNC => {
                self.alarms.sync = None;
                self.files.sync();
                self.acknowledge(cx);
                self.end_satisfied_waits(cx);
            }
            alarm::SAVE => {
                self.alarms.save = None;
                self.snapshot(cx);
            }
            alarm::BEAT => self.beat(cx),
            alarm::JOIN => {
                self.is_out = false;
                self.join(cx);
            }
            key => self.end_wait(cx, ConnId((key & 0xFFFF_FFFF) as u32)),
        }
    }

    fn on_closed(&mut self, _cx: &mut Cx<'_, Locks>, peer: ProcId, conn: ConnId) {
        let is_gone = |of: ProcId, on: ConnId| of == peer && on <= conn;
        self.replicas.retain(|l| !is_gone(l.peer, l.conn));
        let gone = self.sessions.iter().filter(|s| is_gone(s.peer, s.conn));
        let gone: Vec<ConnId> = gone.map(|s| s.conn).collect();
        self.sessions.retain(|s| !gone.contains(&s.conn));
        self.postponed.retain(|c| !gone.contains(c));
        if let Some(upstream) = self.upstream.as_mut().filter(|u| u.master == peer) {
            upstream.conn = upstream.conn.filter(|own| *own > conn);
        }
    }

    fn on_crash(&mut self, _cx: &mut Cx<'_, Locks>, how: CrashKind) {
        let points = !self.config.persistence.save.is_empty();
        if how == CrashKind::Clean && self.saves_on_exit.unwrap_or(points) {
            self.files.save(&self.keys);
        }
        self.files.crash(how);
        self.forget();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.ttl = settings.duration("lock.ttl");
    }

    fn insides(&self, _: Micros, _: &Clocks) -> Insides {
        Insides { primary: self.upstream.map(|upstream| upstream.master), ..Insides::default() }
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts(now, clocks)
    }

    fn busy(&self) -> bool {
        // A replica's keys are deleted only by its master.
        self.is_master() && self.keys.earliest_end().is_some()
    }
}
