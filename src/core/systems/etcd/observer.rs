//! An omniscient observer of the locks' keys. The oldest key of a lock holds it.
//!
//! No simulated process decides by this state. The first server that applies an entry reports its
//! effects to the judge.

use std::rc::Rc;

use super::events::{DEQUEUE, LEASE};
use super::lessor::seconds;
use super::protocol::{Event, Key, KeyValue, Op, Request, Response};
use super::state::Proposal;
use crate::judge::{Ask, Grant, LockId, Mode, OwnEvent, Reason, Seat, Testimony, Token, TruthEnd};
use crate::sim::{Cx, ProcId, sort_by_key};
use crate::systems::consensus::RaftEntry;
use crate::systems::{Locks, report_deletion};

/// The lock that a key belongs to: its name, or a key below its name.
pub(super) fn lock_of(locks: &[String], key: &str) -> Option<LockId> {
    let name = key.rsplit_once('/').map_or(key, |(name, _)| name);
    locks.iter().position(|lock| lock == name).map(|index| LockId(index as u16))
}

/// A lock's keys, oldest first.
pub(super) fn queue<'k>(
    locks: &[String],
    lock: LockId,
    kvs: impl Iterator<Item = &'k KeyValue>,
) -> Vec<&'k KeyValue> {
    let mut queue: Vec<_> = kvs.filter(|kv| lock_of(locks, &kv.key) == Some(lock)).collect();
    sort_by_key(&mut queue, |kv| kv.create_revision);
    queue
}

#[derive(Clone)]
struct LockKey {
    lock: LockId,
    key: Key,
    revision: i64,
    client: ProcId,
    grant: Option<Grant>,
    is_deleted: bool,
}

#[derive(Clone)]
pub(super) struct LockObserver {
    applied: u32,
    /// Every key that a lock has had, oldest first.
    keys: Vec<LockKey>,
}

impl Default for LockObserver {
    /// The first entry was committed before the run.
    fn default() -> LockObserver {
        LockObserver { applied: 1, keys: Vec::new() }
    }
}

impl LockObserver {
    pub fn is_first_to_apply(&mut self, index: u32) -> bool {
        let is_first = index > self.applied;
        self.applied = self.applied.max(index);
        is_first
    }

    pub fn creator(&self, key: &str) -> Option<ProcId> {
        self.keys.iter().rfind(|known| *known.key == *key).map(|known| known.client)
    }

    /// The grant of the key with this create revision, if that key was ever the oldest.
    pub fn grant(&self, revision: i64) -> Option<Grant> {
        self.keys.iter().rfind(|known| known.revision == revision)?.grant
    }

    fn live(&mut self, lock: LockId) -> impl Iterator<Item = &mut LockKey> {
        self.keys.iter_mut().filter(move |known| known.lock == lock && !known.is_deleted)
    }
}

/// Reports what a committed entry has done to leases and locks.
pub(super) fn testify(
    cx: &mut Cx<'_, Locks>,
    locks: &[String],
    entry: &RaftEntry<Proposal>,
    response: &Response,
    events: &[Rc<Event>],
) {
    let Some(Proposal { request, by, expired_in, is_by_hand, .. }) = &entry.command else { return };
    match response {
        Response::Lease { ttl, .. } => {
            let (client, span) = (Some(*by), Some(seconds(*ttl)));
            cx.note(Testimony::Own(OwnEvent { client, span, ..LEASE.event() }));
        }
        Response::Txn { succeeded: false, .. } => refusal(cx, locks, request, *by),
        _ => {}
    }
    for event in events {
        let Some(lock) = lock_of(locks, &event.kv.key) else { continue };
        if event.is_delete() {
            let now = cx.now();
            deleted(cx, lock, &event.kv.key, |holder| match &**request {
                _ if *is_by_hand => TruthEnd::Forgotten,
                _ if *expired_in == Some(entry.stamp.term) => TruthEnd::Expired(now),
                _ if holder != *by => TruthEnd::Removed(*by),
                Request::Revoke(_) => TruthEnd::SessionEnded,
                _ => TruthEnd::Released,
            });
        } else if event.kv.version == 1 {
            created(cx, lock, &event.kv, *by);
        }
        grant_to_oldest(cx, lock);
        if event.kv.key.contains('/') {
            let seats = cx.observer::<LockObserver>().live(lock).map(|known| Seat {
                client: known.client,
                number: known.revision,
                holds: known.grant.is_some(),
            });
            let seats = seats.collect();
            cx.note(Testimony::Line(lock, seats));
        }
    }
}

/// Reports a transaction that did not create its key because another client's key exists.
fn refusal(cx: &mut Cx<'_, Locks>, locks: &[String], request: &Request, by: ProcId) {
    let Some(Op::Put(put)) = request.ops().next() else { return };
    let holder = cx.observer::<LockObserver>().creator(&put.key).filter(|holder| *holder != by);
    if let Some((lock, holder)) = lock_of(locks, &put.key).zip(holder) {
        cx.note(Testimony::Refuse(lock, by, Ask::Acquire, Reason::Held(holder)));
    }
}

fn created(cx: &mut Cx<'_, Locks>, lock: LockId, kv: &KeyValue, client: ProcId) {
    let observer = cx.observer::<LockObserver>();
    let holder = observer.live(lock).next().map(|oldest| oldest.client);
    let (key, revision) = (kv.key.clone(), kv.create_revision);
    observer.keys.push(LockKey { lock, key, revision, client, grant: None, is_deleted: false });
    if let Some(holder) = holder {
        cx.note(Testimony::Queue(lock, client, Reason::Held(holder)));
    }
}

fn deleted(cx: &mut Cx<'_, Locks>, lock: LockId, key: &Key, why: impl Fn(ProcId) -> TruthEnd) {
    let mut keys = cx.observer::<LockObserver>().live(lock);
    let Some(known) = keys.find(|known| known.key == *key) else { return };
    known.is_deleted = true;
    let (client, grant) = (known.client, known.grant);
    drop(keys);
    match (grant, why(client)) {
        (Some(grant), TruthEnd::Forgotten) => report_deletion(cx, lock, grant),
        (Some(grant), why) => _ = cx.note(Testimony::Free(grant, why)),
        (None, TruthEnd::Released | TruthEnd::SessionEnded) => {}
        (None, _) => {
            cx.note(Testimony::Own(OwnEvent { client: Some(client), ..DEQUEUE.event() }));
        }
    }
}

fn grant_to_oldest(cx: &mut Cx<'_, Locks>, lock: LockId) {
    let oldest = cx.observer::<LockObserver>().live(lock).next().cloned();
    let Some(LockKey { client, revision, grant: None, .. }) = oldest else { return };
    let grant = cx.note_untimed_grant(lock, client, Mode::Exclusive, Some(Token(revision)));
    if let Some(oldest) = cx.observer::<LockObserver>().live(lock).next() {
        oldest.grant = Some(grant);
    }
}
