//! Watches. A watch lasts until it is cancelled, and it can begin in the past.
//!
//! Source: `mvcc/watchable_store.go` of etcd 3.5.1.

use std::rc::Rc;

use super::observer::{LockObserver, lock_of};
use super::protocol::{Event, Packet, Reply, Response, Watch};
use super::state::{Origin, Server, Watcher};
use crate::judge::Testimony;
use crate::sim::{Cx, ProcId};
use crate::systems::Locks;

impl Server {
    pub(super) fn add_watcher(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        origin: Origin,
        by: ProcId,
        watch: &Watch,
    ) {
        if let Some(lock) = lock_of(&self.config.locks, watch.keys.key()) {
            let of = cx.observer::<LockObserver>().creator(watch.keys.key());
            cx.note(Testimony::Watched { lock, watcher: by, of });
        }
        self.respond(cx, origin, Response::Watching);
        let (watcher, store) = (Watcher { origin, by, watch: watch.clone() }, &self.memory.store);
        if (1..store.compacted).contains(&watch.start_revision) {
            let reply = Reply { revision: 0, response: Response::Canceled(store.compacted) };
            return self.push(cx, &watcher, reply, None);
        }
        let past = if watch.start_revision > 0 { store.history.clone() } else { Vec::new() };
        self.memory.watchers.push(watcher.clone());
        self.notify(cx, &watcher, &past);
    }

    pub(super) fn cancel_watcher(&mut self, client: ProcId, id: u64) {
        let has_id = |origin| matches!(origin, Origin::Connection(_, number) if number == id);
        self.memory.watchers.retain(|watcher| watcher.by != client || !has_id(watcher.origin));
    }

    pub(super) fn notify_watchers(&mut self, cx: &mut Cx<'_, Locks>, events: &[Rc<Event>]) {
        for watcher in self.memory.watchers.clone() {
            self.notify(cx, &watcher, events);
        }
    }

    /// Sends the matching events in one message.
    fn notify(&mut self, cx: &mut Cx<'_, Locks>, watcher: &Watcher, events: &[Rc<Event>]) {
        let (watch, store) = (&watcher.watch, &self.memory.store);
        let matching = events.iter().filter(|event| {
            let is_filtered = if event.is_delete() { watch.no_delete } else { watch.no_put };
            !is_filtered
                && event.kv.mod_revision >= watch.start_revision
                && watch.keys.contain(&event.kv.key)
        });
        let events: Vec<Event> = matching
            .map(|event| {
                let has_previous = watch.prev_kv && event.kv.mod_revision > store.compacted;
                Event {
                    kv: event.kv.clone(),
                    prev_kv: event.prev_kv.clone().filter(|_| has_previous),
                }
            })
            .collect();
        if events.is_empty() {
            return;
        }
        let lock = lock_of(&self.config.locks, watch.keys.key());
        let wake = lock.filter(|_| events.iter().any(Event::is_delete));
        let reply = Reply { revision: store.revision, response: Response::Events(events) };
        self.push(cx, watcher, reply, wake.map(|lock| Testimony::Wake(lock, watcher.by)));
    }

    fn push(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        watcher: &Watcher,
        reply: Reply,
        note: Option<Testimony>,
    ) {
        match watcher.origin {
            Origin::Connection(conn, id) => {
                cx.send(conn, Packet::Watched(id, reply).body(0), note);
            }
            origin => self.respond(cx, origin, reply.response),
        }
    }
}
