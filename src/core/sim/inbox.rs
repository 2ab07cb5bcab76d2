//! Delivers messages, connection resets and timers to processes, and defers them during a stop.

use super::connections::{Arrival, InFlight, Slot};
use super::domain::{ConnId, Domain, EventId, ProcId, TimerId};
use super::process::{Deferred, InboxEntry, TaskState, TimerKey};
use super::record::{Causes, Sink, What};
use super::world::World;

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
        if !proc.alive || proc.exited || earlier_life {
            // The machine of a dead process refuses connections opened after the crash. Older
            // connections were reset at the crash. A machine without power, or behind a cut, sends
            // nothing.
            let refuses =
                !proc.alive && !proc.dark && !earlier_life && !self.kernel.network.is_cut(to, from);
            let answers = (proc.alive && !proc.exited) || refuses;
            let lost = self.kernel.emit(to, What::Lose(id), Causes::one(sent), sink);
            if answers {
                self.kernel.send_reset(to, conn, lost);
            }
            let proc = &self.kernel.procs[usize::from(to.0)];
            if !proc.alive || proc.exited {
                self.kernel.network.outlive(conn, to);
            }
            return;
        }
        let arrived = self.kernel.emit(to, What::Deliver(id), Causes::one(sent), sink);
        self.post(to, InboxEntry::Message { id, from, conn, body, arrived }, sink);
    }

    /// Delivers an inbox entry to a running process, or queues it for a stopped one.
    pub(super) fn post(&mut self, p: ProcId, entry: InboxEntry<D::Body>, sink: &mut dyn Sink<D>) {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        if proc.is_still() {
            proc.inbox.push_back(entry);
        } else {
            self.handle_entry(p, entry, sink);
        }
    }

    /// Returns `task` if it is paused, so that its messages and timers must be deferred.
    fn waits_for(&self, p: ProcId, task: Option<usize>) -> Option<usize> {
        let tasks = &self.kernel.procs[usize::from(p.0)].tasks;
        task.filter(|t| tasks.get(*t).is_some_and(|t| t.paused_until.is_some()))
    }

    pub(super) fn handle_entry(
        &mut self,
        p: ProcId,
        entry: InboxEntry<D::Body>,
        sink: &mut dyn Sink<D>,
    ) {
        if let InboxEntry::Message { body, .. } = &entry {
            let task = self.actors[usize::from(p.0)].task_of(body);
            if let Some(task) = self.waits_for(p, task) {
                self.kernel.procs[usize::from(p.0)].deferred.push((task, Deferred::Entry(entry)));
                return;
            }
        }
        let resumed = self.kernel.procs[usize::from(p.0)].resumed.take();
        let (InboxEntry::Message { arrived, .. }
        | InboxEntry::Reset { arrived, .. }
        | InboxEntry::Outside { arrived, .. }) = entry;
        let causes = Causes::one(arrived).and(resumed);
        let causes = self.with_actor(p, causes, sink, |actor, cx| match entry {
            InboxEntry::Message { id, from, conn, body, .. } => {
                cx.handling = Some(id);
                actor.on_message(cx, from, conn, &body);
            }
            InboxEntry::Reset { peer, conn, .. } => actor.on_closed(cx, peer, conn),
            InboxEntry::Outside { body, .. } => actor.on_outside(cx, &body),
        });
        self.run_ready(p, causes, sink);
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

    pub(super) fn timer(&mut self, p: ProcId, id: TimerId, sink: &mut dyn Sink<D>) {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let slot = &proc.timers[id.slot as usize];
        if !slot.live || slot.generation != id.generation {
            return;
        }
        if proc.is_still() {
            proc.late.push(id);
            return;
        }
        let (key, causes) = (slot.key, slot.causes);
        if let TimerKey::Actor(key) = key {
            let task = self.actors[usize::from(p.0)].task_of_timer(key);
            if let Some(task) = self.waits_for(p, task) {
                self.kernel.procs[usize::from(p.0)].deferred.push((task, Deferred::Timer(id)));
                return;
            }
        }
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        let causes = causes.and(proc.resumed.take());
        proc.free_timer(id.slot);
        let causes = match key {
            TimerKey::Actor(key) => {
                self.with_actor(p, causes, sink, |actor, cx| actor.on_timer(cx, key))
            }
            TimerKey::Task(task) => {
                self.kernel.procs[usize::from(p.0)].tasks[usize::from(task)].state =
                    TaskState::Ready;
                causes
            }
        };
        self.run_ready(p, causes, sink);
    }
}
