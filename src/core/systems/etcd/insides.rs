//! What the cluster draws inside an etcd server: its revision, and leases with their keys and watches.

use super::lessor::seconds;
use super::protocol::LeaseId;
use super::state::Server;
use crate::sim::insides::{Insides, LockWait, Session, SessionLock, Timer};
use crate::sim::{Clocks, Micros};

impl Server {
    /// The revision, each lease as a session, and each watch on a lock's key as a wait.
    pub(super) fn shown_insides(&self, now: Micros, clocks: &Clocks) -> Insides {
        let (memory, store) = (&self.memory, &self.memory.store);
        let leases = store.leases.iter().map(|(id, ttl)| {
            // Only the leader knows when a lease expires.
            let expiry = memory.lessor.as_ref().and_then(|lessor| lessor.expiry(*id));
            Session {
                id: String::new(),
                client: memory.owners.get(id).copied(),
                state: "",
                timer: expiry
                    .map(|end| Timer { until: clocks.mono.when(now, end), span: seconds(*ttl) }),
                locks: self.keys_of(*id),
            }
        });
        let watches = memory.watchers.iter().filter_map(|watcher| {
            let watched = watcher.watch.keys.key();
            let lock = self.config.locks.iter().position(|name| **name == **watched)?;
            Some(LockWait { lock: lock as u16, client: watcher.by, is_watch: true })
        });
        Insides {
            summary: Some(format!("revision {}", store.revision)),
            sessions: leases.collect(),
            waits: watches.collect(),
            ..Insides::default()
        }
    }

    /// The lock keys that are attached to a lease. The keys of a mutex are left out, because the
    /// cluster draws them as a queue.
    fn keys_of(&self, lease: LeaseId) -> Vec<SessionLock> {
        let attached = self.memory.store.live.values().filter(|record| record.lease == lease);
        let keys = attached.filter_map(|record| {
            Some(SessionLock {
                lock: self.config.locks.iter().position(|name| **name == *record.key)? as u16,
                client: *self.memory.owners.get(&lease)?,
                noun: "key",
                name: record.key.to_string(),
                detail: format!("created at revision {}", record.create_revision),
                tie: "ends with its lease",
            })
        });
        keys.collect()
    }
}
