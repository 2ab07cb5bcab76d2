//! The state that the log builds: keys with their history, and the leases that exist.
//!
//! Source: `mvcc`, `etcdserver/apply.go` and `v3rpc/key.go` of etcd 3.5.1.

use std::rc::Rc;

use super::protocol::{
    Compare, Error, Event, Field, Key, KeyValue, Keys, LeaseId, Op, Put, Range, Request, Response,
    Txn,
};
use crate::sim::{Table, sort_by};

const MOST_OPS: usize = 128;
const LONGEST_TTL_S: i64 = 9_000_000_000;

#[derive(Clone)]
pub(super) struct Store {
    pub revision: i64,
    /// No client can read the history before this revision.
    pub compacted: i64,
    pub live: Table<Key, KeyValue>,
    pub history: Vec<Rc<Event>>,
    /// The TTL of each lease, in seconds. Only the leader knows how much of it is left.
    pub leases: Table<LeaseId, i64>,
    least_ttl_s: i64,
}

impl Store {
    pub fn new(least_ttl_s: i64) -> Store {
        let (live, leases) = (Table::new(), Table::new());
        Store { revision: 1, compacted: -1, live, history: Vec::new(), leases, least_ttl_s }
    }

    /// Executes a request. All its changes share one new revision.
    pub fn execute(&mut self, request: &Request) -> Response {
        let before = self.history.len();
        let response = match request {
            Request::Op(Op::Put(put)) if self.lacks_lease(put) => Err(Error::LeaseNotFound),
            Request::Op(op) => self.check(op).map(|()| self.apply(op)),
            Request::Txn(txn) => self.txn(txn),
            Request::Compact(revision) => self.compact(*revision),
            Request::Grant { id, ttl } => self.grant(*id, *ttl),
            Request::Revoke(id) => self.revoke(*id),
            _ => Ok(Response::Leases(self.leases.keys().copied().collect())),
        };
        self.revision += i64::from(self.history.len() > before);
        response.unwrap_or_else(Response::Error)
    }

    pub fn keys_of(&self, lease: LeaseId) -> Vec<Key> {
        self.live.values().filter(|kv| kv.lease == lease).map(|kv| kv.key.clone()).collect()
    }

    fn txn(&mut self, txn: &Txn) -> Result<Response, Error> {
        let succeeded = txn.compare.iter().all(|compare| self.holds(compare));
        let ops = if succeeded { &txn.success } else { &txn.failure };
        // A real server reports the errors of puts first.
        let puts = ops.iter().filter(|op| matches!(op, Op::Put(_)));
        puts.chain(ops).try_for_each(|op| self.check(op))?;
        Ok(Response::Txn { succeeded, responses: ops.iter().map(|op| self.apply(op)).collect() })
    }

    /// A missing key has zeros for its numbers, and no value that any comparison accepts.
    fn holds(&self, compare: &Compare) -> bool {
        let mut kvs = self.read(&compare.keys, 0);
        if kvs.is_empty() && compare.field == Field::Value {
            return false;
        }
        kvs.resize_with(kvs.len().max(1), KeyValue::default);
        kvs.iter().all(|kv| {
            compare.allowed.contains(&match compare.field {
                Field::Value => kv.value.cmp(&compare.text),
                field => field.number(kv).cmp(&compare.number),
            })
        })
    }

    fn lacks_lease(&self, put: &Put) -> bool {
        put.lease != 0 && !self.leases.contains_key(&put.lease)
    }

    fn check(&self, op: &Op) -> Result<(), Error> {
        match op {
            Op::Range(range) if range.revision > self.revision => Err(Error::FutureRevision),
            Op::Range(range) if (1..self.compacted).contains(&range.revision) => {
                Err(Error::Compacted)
            }
            Op::Put(put)
                if (put.ignore_value || put.ignore_lease) && !self.live.contains_key(&put.key) =>
            {
                Err(Error::KeyNotFound)
            }
            Op::Put(put) if self.lacks_lease(put) => Err(Error::LeaseNotFound),
            _ => Ok(()),
        }
    }

    fn apply(&mut self, op: &Op) -> Response {
        match op {
            Op::Range(range) => self.range(range),
            Op::Put(put) => Response::Put(self.put(put)),
            Op::Delete(keys) => {
                let deleted = self.read(keys, 0);
                deleted.iter().for_each(|kv| self.delete(&kv.key));
                Response::Delete(deleted)
            }
        }
    }

    /// The records at a revision, by key. Revision 0 is the present.
    fn read(&self, keys: &Keys, revision: i64) -> Vec<KeyValue> {
        let mut past = Table::new();
        for event in self.history.iter().take_while(|event| event.kv.mod_revision <= revision) {
            past.insert(event.kv.key.clone(), event.kv.clone());
        }
        let all = if revision > 0 { &past } else { &self.live };
        all.values().filter(|kv| kv.version > 0 && keys.contain(&kv.key)).cloned().collect()
    }

    fn range(&self, range: &Range) -> Response {
        let mut kvs = self.read(&range.keys, range.revision);
        // The count ignores the bounds and the limit.
        let count = kvs.len();
        let within = |revision, [least, most]: [i64; 2]| {
            revision >= least && (most == 0 || revision <= most)
        };
        kvs.retain(|kv| {
            !range.count_only
                && within(kv.create_revision, range.created)
                && within(kv.mod_revision, range.modified)
        });
        sort_by(&mut kvs, |a, b| {
            if range.descending { range.sort.order(b, a) } else { range.sort.order(a, b) }.is_le()
        });
        let more = range.limit > 0 && kvs.len() > range.limit;
        if more {
            kvs.truncate(range.limit);
        }
        if range.keys_only {
            kvs.iter_mut().for_each(|kv| kv.value = Key::default());
        }
        Response::Range { kvs, count, more }
    }

    /// A put without a lease detaches the key from its lease.
    fn put(&mut self, put: &Put) -> Option<KeyValue> {
        let revision = self.revision + 1;
        let new =
            KeyValue { key: put.key.clone(), create_revision: revision, ..KeyValue::default() };
        let old = self.live.get(&put.key).cloned().unwrap_or(new);
        let kv = KeyValue {
            value: if put.ignore_value { old.value.clone() } else { put.value.clone() },
            lease: if put.ignore_lease { old.lease } else { put.lease },
            mod_revision: revision,
            version: old.version + 1,
            ..old
        };
        let prev_kv = self.live.insert(put.key.clone(), kv.clone());
        self.history.push(Rc::new(Event { kv, prev_kv: prev_kv.clone() }));
        prev_kv
    }

    fn delete(&mut self, key: &Key) {
        let kv =
            KeyValue { key: key.clone(), mod_revision: self.revision + 1, ..KeyValue::default() };
        self.history.push(Rc::new(Event { kv, prev_kv: self.live.remove(key) }));
    }

    fn compact(&mut self, revision: i64) -> Result<Response, Error> {
        if revision <= self.compacted {
            return Err(Error::Compacted);
        }
        if revision > self.revision {
            return Err(Error::FutureRevision);
        }
        self.compacted = revision;
        Ok(Response::Done)
    }

    fn grant(&mut self, id: LeaseId, ttl: i64) -> Result<Response, Error> {
        if ttl > LONGEST_TTL_S {
            return Err(Error::TtlTooLarge);
        }
        if self.leases.contains_key(&id) {
            return Err(Error::LeaseExists);
        }
        let ttl = ttl.max(self.least_ttl_s);
        self.leases.insert(id, ttl);
        Ok(Response::Lease { id, ttl })
    }

    fn revoke(&mut self, id: LeaseId) -> Result<Response, Error> {
        self.leases.remove(&id).ok_or(Error::LeaseNotFound)?;
        self.keys_of(id).iter().for_each(|key| self.delete(key));
        Ok(Response::Done)
    }
}

/// The errors that a server finds without its store, in either branch of a transaction.
pub(super) fn validate(request: &Request) -> Result<(), Error> {
    let is_empty = |keys: &Keys| matches!(keys, Keys::One(key) if key.is_empty());
    if let Request::Txn(txn) = request {
        if txn.compare.len().max(txn.success.len()).max(txn.failure.len()) > MOST_OPS {
            return Err(Error::TooManyOps);
        }
        if txn.compare.iter().any(|compare| is_empty(&compare.keys)) {
            return Err(Error::EmptyKey);
        }
    }
    request.ops().try_for_each(|op| match op {
        Op::Range(Range { keys, .. }) | Op::Delete(keys) if is_empty(keys) => Err(Error::EmptyKey),
        Op::Put(put) if put.key.is_empty() => Err(Error::EmptyKey),
        Op::Put(put) if put.ignore_value && !put.value.is_empty() => Err(Error::ValueProvided),
        Op::Put(put) if put.ignore_lease && put.lease != 0 => Err(Error::LeaseProvided),
        _ => Ok(()),
    })?;
    match request {
        Request::Txn(txn) if writes_twice(&txn.success) || writes_twice(&txn.failure) => {
            Err(Error::DuplicateKey)
        }
        _ => Ok(()),
    }
}

/// Whether a branch puts a key that it also puts or deletes elsewhere.
fn writes_twice(ops: &[Op]) -> bool {
    let writes = |op: &Op, key: &Key| match op {
        Op::Put(put) => put.key == *key,
        Op::Delete(keys) => keys.contain(key),
        Op::Range(_) => false,
    };
    let is_repeated = |put: &Put| ops.iter().filter(|op| writes(op, &put.key)).count() > 1;
    ops.iter().any(|op| matches!(op, Op::Put(put) if is_repeated(put)))
}
