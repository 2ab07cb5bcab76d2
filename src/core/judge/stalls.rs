//! Detects stalled and deadlocked clients from failed lock attempts and finished work.

use super::ids::LockId;
use super::verdict::Stall;
use crate::sim::{ProcId, Table};

/// A client is stalled after this many failed attempts, unless a holder finished its work
/// meanwhile.
const ROUNDS: u32 = 3;

/// The lock attempts of a run so far.
#[derive(Clone, Default, Debug)]
pub(super) struct Progress {
    /// The lock that each client wants, and its count of failed attempts. The count resets when the
    /// client gets the lock or a holder finishes.
    vain: Table<ProcId, (LockId, u32)>,
    /// Each lock and holder, and whether the holder got every other lock that it requested since.
    held: Vec<(LockId, ProcId, bool)>,
    /// Whether any client has ever held a lock.
    any: bool,
}

impl Progress {
    /// Records a failed acquire.
    pub fn failed(&mut self, client: ProcId, lock: LockId) {
        let (wanted, tries) = self.vain.entry(client).or_insert((lock, 0));
        (*wanted, *tries) = (lock, *tries + 1);
        self.held.iter_mut().filter(|h| h.1 == client).for_each(|h| h.2 = false);
    }

    /// Records that a client got a lock.
    pub fn got(&mut self, client: ProcId, lock: LockId) {
        self.any = true;
        self.held.retain(|h| (h.0, h.1) != (lock, client));
        self.held.push((lock, client, true));
        if self.vain.get(&client).is_some_and(|v| v.0 == lock) {
            self.vain.remove(&client);
        }
    }

    /// Records that a client no longer holds a lock. Its work counts as finished if it got every
    /// lock that it requested.
    pub fn let_go(&mut self, client: ProcId, lock: LockId) {
        let finished = self.held.contains(&(lock, client, true));
        self.held.retain(|h| (h.0, h.1) != (lock, client));
        if finished {
            let others = self.vain.iter().filter(|(_, v)| v.0 == lock).map(|v| *v.0);
            for other in others.collect::<Vec<_>>() {
                self.vain.remove(&other);
            }
        }
    }

    /// The stalled clients. If no client ever held a lock, every client with a failed attempt is
    /// stalled.
    pub fn stalled(&self) -> Table<ProcId, Stall> {
        let works =
            |lock: LockId| self.held.iter().any(|h| h.0 == lock && !self.vain.contains_key(&h.1));
        let stuck = self.vain.iter().filter(|v| !self.any || v.1.1 >= ROUNDS);
        let how = |lock| if works(lock) { Stall::Waits } else { Stall::InVain };
        stuck.map(|(client, (lock, _))| (*client, how(*lock))).collect()
    }

    /// The waiting clients that wait for one another. A client in `alone` can also wait for itself.
    pub fn deadlocked(&self, mut waits: Vec<(LockId, ProcId)>, alone: &[ProcId]) -> Vec<ProcId> {
        loop {
            let before = waits.clone();
            let held = |(lock, client): &(LockId, ProcId)| {
                let in_its_way = |h: &&(LockId, ProcId, bool)| {
                    h.0 == *lock && (h.1 != *client || alone.contains(client))
                };
                self.held.iter().filter(in_its_way).any(|h| before.iter().any(|w| w.1 == h.1))
            };
            waits.retain(held);
            if waits.len() == before.len() {
                return waits.into_iter().map(|w| w.1).collect();
            }
        }
    }
}
