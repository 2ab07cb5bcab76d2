//! An etcd server's facts for display: role, revision, lock keys, leases and watches.

use super::lessor::seconds;
use super::observer::queue;
use super::protocol::KeyValue;
use super::state::Server;
use crate::judge::{LockId, Token};
use crate::sim::{Clocks, Micros, ProcId};
use crate::systems::consensus::MemberRole;
use crate::systems::{Fact, ON_DISK, Piece, UNNUMBERED};

impl Server {
    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let row = |key, what, number| Fact::Row {
            key: vec![Piece::Word(key)],
            value: vec![Piece::Word(what), Piece::Number(number)],
        };
        if self.is_down {
            return vec![row(ON_DISK, "its log up to index", self.member.last().index.into())];
        }
        let role = match self.member.role() {
            MemberRole::Leading => "leads",
            MemberRole::Following(_) => "follows",
            MemberRole::Looking => "looks for a leader",
        };
        let mut facts = vec![
            row(role, "term", self.member.term().into()),
            row("store", "revision", self.memory.store.revision),
        ];
        for lock in 0..self.config.locks.len() {
            self.show_lock(&mut facts, LockId(lock as u16), now, clocks);
        }
        for watcher in &self.memory.watchers {
            let of =
                self.memory.store.live.get(watcher.watch.keys.key()).and_then(|kv| self.owner(kv));
            facts.extend(of.map(|of| Fact::Watch { watcher: watcher.by, of }));
        }
        facts
    }

    /// The lease of a key in a queue. Only the leader knows when it expires.
    fn lease_of_entry(&self, kv: &KeyValue, now: Micros, clocks: &Clocks) -> Option<Fact> {
        Some(Fact::Session {
            client: self.owner(kv)?,
            which: UNNUMBERED,
            until: clocks.mono.when(now, self.memory.lessor.as_ref()?.expiry(kv.lease)?),
            span: seconds(*self.memory.store.leases.get(&kv.lease)?),
            rounded: Micros::ZERO,
        })
    }

    fn owner(&self, kv: &KeyValue) -> Option<ProcId> {
        self.memory.owners.get(&kv.lease).copied()
    }

    fn show_lock(&self, facts: &mut Vec<Fact>, lock: LockId, now: Micros, clocks: &Clocks) {
        let store = &self.memory.store;
        let queue = queue(&self.config.locks, lock, store.live.values());
        let Some((oldest, client)) = queue.first().and_then(|kv| Some((kv, self.owner(kv)?)))
        else {
            return facts.push(Fact::free(lock));
        };
        for kv in &queue {
            if let Some(client) = self.owner(kv).filter(|_| kv.key.contains('/')) {
                let (number, name, holds) = (kv.create_revision, kv.key.clone(), kv == oldest);
                facts.push(Fact::Seat { lock, client, number, name, holds });
            }
            facts.extend(self.lease_of_entry(kv, now, clocks));
        }
        facts.push(Fact::holder(lock, client, Some(Token(oldest.create_revision))));
        let expiry = self.memory.lessor.as_ref().and_then(|lessor| lessor.expiry(oldest.lease));
        if let Some((expiry, ttl)) = expiry.zip(store.leases.get(&oldest.lease)) {
            facts.push(Fact::Ring {
                lock,
                until: clocks.mono.when(now, expiry),
                span: seconds(*ttl),
            });
        }
        let waiting: Vec<ProcId> = queue[1..].iter().filter_map(|kv| self.owner(kv)).collect();
        if !waiting.is_empty() {
            facts.push(Fact::Queue { lock, waiting });
        }
    }
}
