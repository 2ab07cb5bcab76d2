//! A message's way through the network: sending, latency, jitter, drops, delays, duplicates,
//! arrival and connection resets.

use super::actor::Cx;
use super::connections::{Arrival, InFlight, Slot};
use super::domain::{ConnId, Domain, EventId, Halt, MsgId, ProcId};
use super::kernel::Kernel;
use super::plan::MessageFault;
use super::process::InboxEntry;
use super::queue::Due;
use super::record::{Causes, MessageInfo, Sink, What};
use super::rng::{Purpose, keyed, up_to};
use super::time::Micros;
use super::world::World;

impl<D: Domain> Cx<'_, D> {
    /// Sends a request to `to`, opening a connection if needed. `note` describes the purpose of the
    /// request.
    pub fn ask(&mut self, to: ProcId, body: D::Body, note: Option<D::Note>) -> MsgId {
        let conn = self.connect(to);
        self.send(conn, body, note)
    }

    /// This process's connection to `to`, opened if there is none.
    pub fn connect(&mut self, to: ProcId) -> ConnId {
        self.kernel.network.conn(self.me, to, self.lives(to))
    }

    /// Opens a further connection to `to`. It stays in use until [`Cx::abandon_further`].
    pub(crate) fn connect_further(&mut self, to: ProcId) -> ConnId {
        self.kernel.network.open_further(self.me, to, self.lives(to))
    }

    pub(crate) fn abandon_further(&mut self, conn: ConnId) {
        self.kernel.network.abandon_further(conn);
    }

    /// Whether the peer's machine would acknowledge a TCP keepalive probe now. The machine of a
    /// paused process does. The probe takes no time and leaves no event.
    pub fn peer_answers(&self, conn: ConnId) -> bool {
        let network = &self.kernel.network;
        let peer = &self.kernel.procs[usize::from(network.other_end(conn, self.me).0)];
        let machine_runs = peer.halt().is_none_or(|(how, _)| how == Halt::Pause);
        peer.alive && !peer.exited && machine_runs && network.is_intact(conn)
    }

    /// Sends on a connection that a request came on.
    pub fn send(&mut self, conn: ConnId, body: D::Body, note: Option<D::Note>) -> MsgId {
        let (from, to) = (self.me, self.kernel.network.other_end(conn, self.me));
        let number = self.kernel.network.count_send(from, to);
        let message =
            self.announce(conn, (from, to, number), body, None, |id| What::Send(id, note));
        let (id, sent) = (message.id, message.sent);
        self.causes = Causes::one(sent);
        let (mut lost, mut travel) = (false, self.travel(from, to, number));
        let mut copies = Vec::new();
        for (a, b, n, fault, edit) in &self.kernel.plan.message_faults {
            if (*a, *b, *n) == (from, to, number) {
                self.kernel.used[*edit].get_or_insert(sent);
                match fault {
                    MessageFault::Drop => lost = true,
                    MessageFault::Delay(span) => travel = travel.plus(*span),
                    MessageFault::Duplicate(later) => copies.push(*later),
                }
                let ends = self.kernel.now.plus(travel);
                self.kernel.last_message_fault = self.kernel.last_message_fault.max(ends);
            }
        }
        for later in copies {
            let later = later.unwrap_or(self.kernel.network.latency(from, to));
            // The network makes the copy, so it does not count as a send.
            let apart = self.kernel.network.apart(from, to, self.lives(to));
            let (body, numbered) = (message.body.clone(), (from, to, number));
            let copy = self.announce(apart, numbered, body, Some(id), |copy| What::Copy(copy, id));
            self.depart(copy, travel.plus(later), false);
        }
        self.depart(message, travel, lost);
        id
    }

    /// Records a message and emits its event. The message is not on its stream yet.
    fn announce(
        &mut self,
        conn: ConnId,
        (from, to, number): (ProcId, ProcId, u32),
        body: D::Body,
        copy_of: Option<MsgId>,
        what: impl FnOnce(MsgId) -> What<D::Note>,
    ) -> InFlight<D::Body> {
        let id = MsgId(self.kernel.next_message);
        self.kernel.next_message += 1;
        let sent = EventId(self.kernel.next_event);
        let (delivered, lost, shown) = (None, None, body.clone());
        self.sink.message(MessageInfo {
            from,
            to,
            conn,
            number,
            body: shown,
            sent,
            delivered,
            lost,
            copy_of,
        });
        self.kernel.emit(from, what(id), self.causes, self.sink);
        InFlight { id, from, to, conn, body, sent, earliest: Micros::ZERO, due: false }
    }

    /// Puts a message on its stream, unless it is lost there.
    fn depart(&mut self, message: InFlight<D::Body>, travel: Micros, lost: bool) {
        let (id, from, sent) = (message.id, message.from, message.sent);
        match self.kernel.network.depart(message, self.kernel.now, travel, lost) {
            Some((slot, at)) => self.kernel.schedule(at, Due::Arrive(slot)),
            None => _ = self.kernel.emit(from, What::Lose(id), Causes::one(sent), self.sink),
        }
    }

    fn travel(&self, from: ProcId, to: ProcId, number: u32) -> Micros {
        let least = self.kernel.network.latency(from, to);
        let jitter = self.kernel.plan.jitter;
        if jitter == Micros::ZERO {
            return least;
        }
        let owner = u64::from(from.0) << 16 | u64::from(to.0);
        let draw = keyed(self.kernel.plan.seed, Purpose::Jitter, owner, u64::from(number));
        least.plus(Micros(up_to(draw, jitter.0)))
    }

    /// The incarnations of this process and of a peer.
    fn lives(&self, peer: ProcId) -> [u32; 2] {
        [self.me, peer].map(|p| self.kernel.procs[usize::from(p.0)].life)
    }

    /// Abandons the connection to `peer`. The next request opens a new one.
    pub fn abandon(&mut self, peer: ProcId) {
        self.kernel.network.abandon(self.me, peer);
    }

    /// The connection to `peer` on which this process sends now.
    pub fn connection(&self, peer: ProcId) -> Option<ConnId> {
        self.kernel.network.current(self.me, peer)
    }

    /// Abandons `conn` if it is still the current connection to `peer`.
    pub fn hang_up(&mut self, peer: ProcId, conn: Option<ConnId>) {
        if conn.is_some() && self.connection(peer) == conn {
            self.abandon(peer);
        }
    }
}

impl<D: Domain> Kernel<D> {
    /// Sends a reset from `from` to the other end of a connection. It arrives after one latency,
    /// but not before `earliest`.
    pub(super) fn send_reset(
        &mut self,
        from: ProcId,
        conn: ConnId,
        earliest: Micros,
        cause: EventId,
    ) {
        let peer = self.network.other_end(conn, from);
        let at = self.now.plus(self.network.latency(from, peer)).max(earliest);
        self.resets_left += 1;
        self.schedule(at, Due::Reset(peer.0, conn, cause.0));
    }

    pub(super) fn heal(
        &mut self,
        way: (ProcId, ProcId),
        all: bool,
        sink: &mut dyn Sink<D>,
    ) -> bool {
        let Some(again) = self.network.heal(way.0, way.1, all, self.now) else {
            return false;
        };
        self.emit(way.0, What::Heal(way.1), Causes::NONE, sink);
        for (slot, at) in again {
            self.schedule(at, Due::Arrive(slot));
        }
        true
    }
}

impl<D: Domain> World<D> {
    pub(super) fn arrive(&mut self, slot: Slot, sink: &mut dyn Sink<D>) {
        match self.kernel.network.arrive(slot) {
            Arrival::Behind => {}
            Arrival::Held => {
                if let Some(m) = self.kernel.network.get(slot) {
                    let (id, from, causes) = (m.id, m.from, Causes::one(m.sent));
                    self.kernel.emit(from, What::Hold(id), causes, sink);
                }
            }
            Arrival::Here(conn, from) => {
                while let Some(message) = self.kernel.network.take_due(conn, from) {
                    self.deliver(message, sink);
                }
            }
        }
    }

    fn deliver(&mut self, message: InFlight<D::Body>, sink: &mut dyn Sink<D>) {
        let InFlight { id, from, to, conn, body, sent, .. } = message;
        let proc = &self.kernel.procs[usize::from(to.0)];
        let earlier_life = self.kernel.network.life_at_opening(conn, to) != proc.life;
        let is_gone = !proc.alive || proc.exited;
        if is_gone || earlier_life {
            // The machine of a dead process refuses connections opened after the crash. Older
            // connections were reset at the crash. A machine without power, or behind a cut, sends
            // nothing.
            let refuses =
                !proc.alive && !proc.dark && !earlier_life && !self.kernel.network.is_cut(to, from);
            let lost = self.kernel.emit(to, What::Lose(id), Causes::one(sent), sink);
            if !is_gone || refuses {
                self.kernel.send_reset(to, conn, Micros::ZERO, lost);
            }
            if is_gone {
                self.kernel.network.outlive(conn, to);
            }
            return;
        }
        let arrived = self.kernel.emit(to, What::Deliver(id), Causes::one(sent), sink);
        self.post(to, InboxEntry::Message { id, from, conn, body, arrived }, sink);
    }

    /// Handles a connection reset by the peer's host. Either the peer crashed, or it received data
    /// on a connection from before its restart.
    pub(super) fn reset(&mut self, p: ProcId, conn: ConnId, lost: EventId, sink: &mut dyn Sink<D>) {
        let proc = &self.kernel.procs[usize::from(p.0)];
        let network = &mut self.kernel.network;
        if !proc.alive || proc.exited || proc.life != network.life_at_opening(conn, p) {
            return;
        }
        let peer = network.other_end(conn, p);
        if network.opener(conn) == p {
            // The opener has already abandoned this connection. Its newer connection is unaffected.
            if network.current(p, peer) != Some(conn) {
                return;
            }
            network.abandon(p, peer);
        }
        let arrived = self.kernel.emit(p, What::Reset(peer), Causes::one(lost), sink);
        self.post(p, InboxEntry::Reset { peer, conn, arrived }, sink);
    }
}
