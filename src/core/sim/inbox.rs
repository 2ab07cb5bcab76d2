//! Hands arrived messages and connection resets to a process, and defers them during a stop.

use super::domain::{Domain, ProcId};
use super::process::{Deferred, InboxEntry};
use super::record::{Causes, Sink};
use super::world::World;

impl<D: Domain> World<D> {
    /// Delivers an inbox entry to a running process, or queues it for a stopped one.
    pub(super) fn post(&mut self, p: ProcId, entry: InboxEntry<D::Body>, sink: &mut dyn Sink<D>) {
        let proc = &mut self.kernel.procs[usize::from(p.0)];
        if proc.is_stopped() {
            proc.inbox.push_back(entry);
        } else {
            self.handle_entry(p, entry, sink);
        }
    }

    /// Returns `task` if it is paused, so that its messages and timers must be deferred.
    pub(super) fn waits_for(&self, p: ProcId, task: Option<usize>) -> Option<usize> {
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
}
