//! Follows the keys of a majority lock, for the goals `unlocked_writes` and `left_keys`.
//!
//! The judge knows who holds the lock. These goals ask what a program is to blame for, so a key
//! that a crash or somebody else's request takes away still counts for its client.

use lockscope_core::judge::{Ask, LockId, Section, Testimony, TruthEnd};
use lockscope_core::sim::{Event, Micros, ProcId, Set, Table, What};

use crate::strike::Strike;

const NEVER: Micros = Micros(u64::MAX);

#[derive(Clone, Copy, PartialEq)]
enum Fate {
    Stored,
    Expired,
    TakenAway,
}

/// A key that its client has set, and has not deleted.
#[derive(Clone, Copy)]
struct Key {
    node: ProcId,
    lock: LockId,
    client: ProcId,
    set: Micros,
    expires: Micros,
    fate: Fate,
}

/// When a client has last done each thing.
#[derive(Clone, Copy, Default)]
struct Latest {
    read: Option<Micros>,
    release: Option<Micros>,
    reply: Micros,
}

#[derive(Clone, Default)]
pub(crate) struct Keys {
    quorum: usize,
    keys: Vec<Key>,
    latest: Table<ProcId, Latest>,
    left: Vec<Key>,
    /// The sections that wait for the reply to a write. A failed read ends in the same event.
    writing: Set<Section>,
    unlocked_writers: Vec<ProcId>,
}

impl Keys {
    pub fn new(nodes: usize) -> Keys {
        Keys { quorum: nodes / 2 + 1, ..Keys::default() }
    }

    /// The client's writes whose keys were not valid on a quorum from its last read to their reply.
    pub fn unlocked_writes(&self, client: ProcId) -> usize {
        self.unlocked_writers.iter().filter(|writer| **writer == client).count()
    }

    /// The keys that the client could have deleted, and has not. A fault on the link to a node
    /// excuses the keys there: a late `SET` can arrive after its unlock.
    pub fn left_keys(&self, client: ProcId, strikes: &[Strike]) -> usize {
        let hits = |strike: &Strike, node| strike.node == node || strike.peer() == Some(node);
        let is_excused = |key: &Key| {
            strikes.iter().any(|strike| {
                hits(strike, key.node) && (strike.peer().is_none() || hits(strike, client))
            })
        };
        let left = self.left.iter().filter(|key| key.client == client && !is_excused(key));
        // A key is listed again for each attempt that it refuses.
        Set::from_iter(left.map(|key| (key.node, key.set))).len()
    }

    /// Updates the keys with the run's next event, and checks a write when its reply arrives.
    pub fn hear(&mut self, event: &Event<Testimony>) {
        let &Event { at, node, .. } = event;
        match event.what {
            What::Deliver(_) => self.latest.entry(node).or_default().reply = at,
            What::End(0) => self.settle(node, |_| true),
            What::Crash(_) => {
                let on_node = self.keys.iter_mut().filter(|key| key.node == node);
                on_node.for_each(|key| key.fate = Fate::TakenAway);
            }
            _ => {}
        }
        match event.note() {
            Some(
                &Testimony::Keep { lock, of: Some(_), until, ended: None }
                | &Testimony::Moves(lock, until),
            ) if let Some(index) = self.stored(node, lock) => {
                self.keys[index].expires = until.unwrap_or(NEVER);
            }
            Some(&Testimony::Keep { lock, of, until, ended }) => {
                self.end_key(node, lock, ended);
                if let Some((client, _)) = of {
                    self.settle(client, |key| (key.node, key.lock) == (node, lock));
                    let expires = until.unwrap_or(NEVER);
                    self.keys.push(Key {
                        node,
                        lock,
                        client,
                        set: at,
                        expires,
                        fate: Fate::Stored,
                    });
                }
            }
            // A key that refuses its own client is from an earlier attempt.
            Some(&Testimony::Decline(lock, client, Ask::Acquire)) => {
                let refusing = self.stored(node, lock).map(|index| self.keys[index]);
                self.left.extend(refusing.filter(|key| key.client == client));
            }
            Some(Testimony::Ask { ask: Ask::Acquire, .. }) => {
                self.settle(node, |key| key.expires <= at || key.fate != Fate::Stored);
            }
            Some(Testimony::Ask { ask: Ask::Release, .. }) => {
                self.latest.entry(node).or_default().release = Some(at)
            }
            Some(Testimony::Read(_)) => self.latest.entry(node).or_default().read = Some(at),
            Some(Testimony::Write(write, _)) => _ = self.writing.insert(write.section),
            Some(Testimony::Told(section, _, _)) if self.writing.contains(section) => {
                self.writing.remove(section);
                self.check_write(node, at);
            }
            _ => {}
        }
    }

    fn stored(&self, node: ProcId, lock: LockId) -> Option<usize> {
        self.keys
            .iter()
            .position(|key| (key.node, key.lock, key.fate) == (node, lock, Fate::Stored))
    }

    fn latest_of(&self, client: ProcId) -> Latest {
        self.latest.get(&client).copied().unwrap_or_default()
    }

    /// Records how a node's key has ended. A key that its own client has unlocked is forgotten.
    fn end_key(&mut self, node: ProcId, lock: LockId, how: Option<TruthEnd>) {
        let Some(index) = self.stored(node, lock) else { return };
        let key = self.keys[index];
        // The late unlock of an earlier attempt can delete a key too.
        let is_meant =
            self.latest_of(key.client).release.is_some_and(|unlocked_at| unlocked_at >= key.set);
        match how {
            Some(TruthEnd::Released) if is_meant => _ = self.keys.swap_remove(index),
            Some(TruthEnd::Expired(expires)) => {
                self.keys[index] = Key { expires, fate: Fate::Expired, ..key }
            }
            _ => self.keys[index].fate = Fate::TakenAway,
        }
    }

    /// Forgets keys whose attempt is over. One that has expired while its client still waited for
    /// a reply needed no unlock.
    fn settle(&mut self, client: ProcId, is_over: impl Fn(&Key) -> bool) {
        let last_reply = self.latest_of(client).reply;
        let settled = self.keys.extract_if(.., |key| key.client == client && is_over(key));
        self.left
            .extend(settled.filter(|key| key.fate != Fate::TakenAway && key.expires > last_reply));
    }

    /// Notes the client as an unlocked writer, unless a quorum of its keys has lasted since its
    /// read.
    fn check_write(&mut self, client: ProcId, now: Micros) {
        let since = self.latest_of(client).read.unwrap_or(now);
        let valid = self
            .keys
            .iter()
            .filter(|key| key.client == client && key.set <= since && now < key.expires);
        let keys_of = |lock| valid.clone().filter(|key| key.lock == lock).count();
        if valid.clone().all(|key| keys_of(key.lock) < self.quorum) {
            self.unlocked_writers.push(client);
        }
    }
}
