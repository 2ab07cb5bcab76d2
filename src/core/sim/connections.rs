//! The network's state: links, cuts, connections and the order of messages in flight.
//!
//! A link carries connections. Each connection is a pair of FIFO streams with an incarnation. A
//! stream delivers a prefix of the messages sent on it. A cut holds messages until the link heals,
//! as TCP's retransmission does. A drop breaks the stream permanently.

use std::collections::VecDeque;

use super::domain::{ConnId, EventId, MsgId, ProcId};
use super::time::Micros;

/// An index into the store of messages in flight.
pub(super) type Slot = u32;

/// A message in flight.
#[derive(Clone, Debug)]
pub(super) struct InFlight<B> {
    pub id: MsgId,
    pub from: ProcId,
    pub to: ProcId,
    pub conn: ConnId,
    pub body: B,
    pub sent: EventId,
    /// When the message would be due if no earlier one were on its stream.
    pub earliest: Micros,
    /// The message is due, but an earlier message or a cut blocks it.
    pub due: bool,
}

#[derive(Clone, Default, Debug)]
struct Stream {
    /// Sent and neither delivered nor lost, in order.
    waiting: VecDeque<Slot>,
    last_arrival: Micros,
}

#[derive(Clone, Debug)]
struct Conn {
    opener: ProcId,
    peer: ProcId,
    /// The incarnations of both ends when the connection was opened.
    lives: [u32; 2],
    /// Whether each stream has lost a message. No later message arrives on such a stream.
    broken: [bool; 2],
    /// The messages in flight. An abandoned connection frees its empty streams. A long run abandons
    /// thousands of connections, and every keyframe holds them all.
    streams: [Option<Box<Stream>>; 2],
}

/// The result of a message coming due.
pub(super) enum Arrival {
    /// The message arrives, followed by any that waited behind it on its stream.
    Here(ConnId, ProcId),
    /// The message waits behind an earlier one.
    Behind,
    /// A cut holds the message.
    Held,
}

/// The network: all links, connections and messages in flight.
#[derive(Clone, Debug)]
pub(super) struct Network<B> {
    nodes: usize,
    latency: Vec<Micros>,
    cuts: Vec<u32>,
    sent: Vec<u32>,
    current: Vec<Option<ConnId>>,
    /// The connections in use besides the current one of their pair.
    further: Vec<ConnId>,
    conns: Vec<Conn>,
    store: Vec<Option<InFlight<B>>>,
    free: Vec<Slot>,
    /// The number of messages in flight.
    pub in_flight: u32,
}

impl<B: Clone> Network<B> {
    pub fn new(nodes: usize, latency: Vec<Micros>) -> Network<B> {
        let pairs = nodes * nodes;
        Network {
            nodes,
            latency,
            cuts: vec![0; pairs],
            sent: vec![0; pairs],
            current: vec![None; pairs],
            further: Vec::new(),
            conns: Vec::new(),
            store: Vec::new(),
            free: Vec::new(),
            in_flight: 0,
        }
    }

    fn pair(&self, from: ProcId, to: ProcId) -> usize {
        usize::from(from.0) * self.nodes + usize::from(to.0)
    }

    pub fn latency(&self, from: ProcId, to: ProcId) -> Micros {
        self.latency[self.pair(from, to)]
    }

    /// Counts one more send of this ordered pair, from 1.
    pub fn count_send(&mut self, from: ProcId, to: ProcId) -> u32 {
        let pair = self.pair(from, to);
        self.sent[pair] += 1;
        self.sent[pair]
    }

    /// The connection that `opener` has to `peer`, opened where there is none.
    pub fn conn(&mut self, opener: ProcId, peer: ProcId, lives: [u32; 2]) -> ConnId {
        let pair = self.pair(opener, peer);
        if let Some(conn) = self.current[pair] {
            return conn;
        }
        let id = self.apart(opener, peer, lives);
        self.current[pair] = Some(id);
        id
    }

    /// Opens a connection without making it the current one. A duplicate and its replies use such a
    /// connection.
    pub fn apart(&mut self, opener: ProcId, peer: ProcId, lives: [u32; 2]) -> ConnId {
        let (broken, streams) = Default::default();
        self.conns.push(Conn { opener, peer, lives, broken, streams });
        ConnId(self.conns.len() as u32 - 1)
    }

    /// Abandons the connection, so that the next send opens a new one. Messages in flight may still
    /// arrive.
    pub fn abandon(&mut self, opener: ProcId, peer: ProcId) {
        let pair = self.pair(opener, peer);
        if let Some(conn) = self.current[pair].take() {
            self.rest(conn);
        }
    }

    /// Opens a connection that stays in use beside the current one.
    pub fn open_further(&mut self, opener: ProcId, peer: ProcId, lives: [u32; 2]) -> ConnId {
        let conn = self.apart(opener, peer, lives);
        self.further.push(conn);
        conn
    }

    /// Abandons such a connection.
    pub fn abandon_further(&mut self, conn: ConnId) {
        self.further.retain(|other| *other != conn);
    }

    /// The connection that `opener` has to `peer` now.
    pub fn current(&self, opener: ProcId, peer: ProcId) -> Option<ConnId> {
        self.current[self.pair(opener, peer)]
    }

    /// Whether a connection is still in use and carries messages in both directions.
    pub fn is_intact(&self, conn: ConnId) -> bool {
        let Conn { opener, peer, broken, .. } = self.conns[conn.0 as usize];
        let cut = self.is_cut(opener, peer) || self.is_cut(peer, opener);
        let is_used = self.current(opener, peer) == Some(conn) || self.further.contains(&conn);
        is_used && broken == [false; 2] && !cut
    }

    /// The process that opened a connection.
    pub fn opener(&self, conn: ConnId) -> ProcId {
        self.conns[conn.0 as usize].opener
    }

    /// Frees the empty streams of an abandoned connection.
    fn rest(&mut self, conn: ConnId) {
        let Conn { opener, peer, .. } = self.conns[conn.0 as usize];
        if self.current(opener, peer) != Some(conn) {
            for stream in &mut self.conns[conn.0 as usize].streams {
                if stream.as_ref().is_some_and(|s| s.waiting.is_empty()) {
                    *stream = None;
                }
            }
        }
    }

    /// Forgets all connections that a dead process had opened.
    pub fn abandon_all(&mut self, opener: ProcId) {
        for peer in 0..self.nodes {
            self.abandon(opener, ProcId(peer as u16));
        }
        self.further.retain(|conn| self.conns[conn.0 as usize].opener != opener);
    }

    /// A process's current connections, both outgoing and incoming.
    pub fn open_to(&self, p: ProcId) -> Vec<ConnId> {
        let all = (0..self.nodes as u16).map(ProcId);
        let current = all.flat_map(|peer| [self.current(p, peer), self.current(peer, p)]).flatten();
        let touches = |conn: &ConnId| {
            self.opener(*conn) == p || self.other_end(*conn, self.opener(*conn)) == p
        };
        current.chain(self.further.iter().copied().filter(touches)).collect()
    }

    /// The other end of a connection.
    pub fn other_end(&self, conn: ConnId, me: ProcId) -> ProcId {
        let conn = &self.conns[conn.0 as usize];
        if conn.opener == me { conn.peer } else { conn.opener }
    }

    /// The incarnation of a process when the connection was opened.
    pub fn life_at_opening(&self, conn: ConnId, of: ProcId) -> u32 {
        self.conns[conn.0 as usize].lives[self.side(conn, of)]
    }

    /// Invalidates a connection after a message reached a dead process. Later messages on it match
    /// no incarnation.
    pub fn outlive(&mut self, conn: ConnId, of: ProcId) {
        let conn = &mut self.conns[conn.0 as usize];
        conn.lives[usize::from(conn.opener != of)] = u32::MAX;
    }

    fn side(&self, conn: ConnId, from: ProcId) -> usize {
        usize::from(self.conns[conn.0 as usize].opener != from)
    }

    fn stream(&mut self, conn: ConnId, from: ProcId) -> &mut Stream {
        let side = self.side(conn, from);
        self.conns[conn.0 as usize].streams[side].get_or_insert_default()
    }

    /// When the newest message from this end of a connection is due.
    pub fn last_arrival(&self, conn: ConnId, from: ProcId) -> Option<Micros> {
        Some(self.conns[conn.0 as usize].streams[self.side(conn, from)].as_ref()?.last_arrival)
    }

    /// Puts a message on its stream. The message is due after `travel`, but never before earlier
    /// messages. `None` if it is lost, because its stream breaks now or was already broken.
    pub fn depart(
        &mut self,
        mut message: InFlight<B>,
        now: Micros,
        travel: Micros,
        lost: bool,
    ) -> Option<(Slot, Micros)> {
        let (conn, from) = (message.conn, message.from);
        let side = self.side(conn, from);
        let broken = &mut self.conns[conn.0 as usize].broken[side];
        *broken |= lost;
        if *broken {
            return None;
        }
        let stream = self.stream(conn, from);
        message.earliest = now.plus(travel);
        let at = message.earliest.max(stream.last_arrival);
        stream.last_arrival = at;
        let slot = self.free.pop().unwrap_or_else(|| {
            self.store.push(None);
            self.store.len() as Slot - 1
        });
        self.stream(conn, from).waiting.push_back(slot);
        self.store[slot as usize] = Some(message);
        self.in_flight += 1;
        Some((slot, at))
    }

    /// Makes a message due `sooner`, and those behind it as far as they have waited for it. Returns
    /// them with their new times. `None` unless it is first on its stream, and due only after `now`.
    pub fn hasten(
        &mut self,
        sent: EventId,
        sooner: Micros,
        now: Micros,
    ) -> Option<Vec<(Slot, Micros)>> {
        let message = self.store.iter_mut().flatten().find(|message| message.sent == sent)?;
        let (conn, from, mut at) = (message.conn, message.from, message.earliest.since(sooner));
        let waiting = Vec::from_iter(self.stream(conn, from).waiting.iter().copied());
        let first = self.store[*waiting.first()? as usize].as_mut()?;
        if first.sent != sent || at <= now {
            return None;
        }
        first.earliest = at;
        let times = waiting.into_iter().filter_map(|slot| {
            at = at.max(self.get(slot)?.earliest);
            Some((slot, at))
        });
        let times = Vec::from_iter(times);
        self.stream(conn, from).last_arrival = at;
        Some(times)
    }

    /// The message in that slot, which exists until it is taken.
    pub fn get(&self, slot: Slot) -> Option<&InFlight<B>> {
        self.store.get(slot as usize)?.as_ref()
    }

    /// Marks a message as due and reports whether it arrives.
    pub fn arrive(&mut self, slot: Slot) -> Arrival {
        let Some(message) = self.store[slot as usize].as_mut() else { return Arrival::Behind };
        message.due = true;
        let (conn, from, to) = (message.conn, message.from, message.to);
        if self.stream(conn, from).waiting.front() != Some(&slot) {
            return Arrival::Behind;
        }
        if self.is_cut(from, to) { Arrival::Held } else { Arrival::Here(conn, from) }
    }

    /// Takes the first message of a stream, if it is due.
    pub fn take_due(&mut self, conn: ConnId, from: ProcId) -> Option<InFlight<B>> {
        let side = self.side(conn, from);
        let waiting = &mut self.conns[conn.0 as usize].streams[side].as_mut()?.waiting;
        let front = *waiting.front()?;
        self.store[front as usize].as_ref().filter(|m| m.due)?;
        waiting.pop_front();
        self.free.push(front);
        self.in_flight -= 1;
        self.rest(conn);
        self.store[front as usize].take()
    }

    /// Cuts one direction once more; cuts nest.
    pub fn cut(&mut self, from: ProcId, to: ProcId) {
        let pair = self.pair(from, to);
        self.cuts[pair] += 1;
    }

    /// Whether that direction is cut.
    pub fn is_cut(&self, from: ProcId, to: ProcId) -> bool {
        self.cuts[self.pair(from, to)] > 0
    }

    /// Heals one cut in that direction, or every cut with `all`. If no cut remains, returns the
    /// held messages. Each is retransmitted and is due after one more latency.
    pub fn heal(
        &mut self,
        from: ProcId,
        to: ProcId,
        all: bool,
        now: Micros,
    ) -> Option<Vec<(Slot, Micros)>> {
        let pair = self.pair(from, to);
        let others = self.cuts[pair].checked_sub(1)?;
        self.cuts[pair] = if all { 0 } else { others };
        if self.cuts[pair] > 0 {
            return None;
        }
        let at = now.plus(self.latency[pair]);
        let mut again = Vec::new();
        for conn in &mut self.conns {
            let side = match (conn.opener == from, conn.peer == to) {
                (true, true) => 0,
                _ if conn.peer == from && conn.opener == to => 1,
                _ => continue,
            };
            let Some(stream) = &mut conn.streams[side] else { continue };
            let Some(&front) = stream.waiting.front() else { continue };
            if let Some(message) = self.store[front as usize].as_mut().filter(|m| m.due) {
                message.due = false;
                stream.last_arrival = stream.last_arrival.max(at);
                again.push((front, at));
            }
        }
        Some(again)
    }
}
