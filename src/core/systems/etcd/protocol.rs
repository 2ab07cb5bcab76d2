//! The requests and replies of etcd's v3 API, with the names of `rpc.proto`.

#![allow(missing_docs, reason = "the fields have the names and meanings of etcd's API")]

use std::cmp::Ordering;
use std::rc::Rc;

pub type Key = Rc<str>;
/// A lease. 0 means none.
pub type LeaseId = i64;

pub(super) const KEEPALIVE: &str = "keepalive";

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct KeyValue {
    pub key: Key,
    pub value: Key,
    pub create_revision: i64,
    pub mod_revision: i64,
    /// The number of writes since the key was created. A deleted key has 0.
    pub version: i64,
    pub lease: LeaseId,
}

/// A part of a key's record, for comparing and sorting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Field {
    Key,
    Value,
    Create,
    Mod,
    Version,
    Lease,
}

impl Field {
    pub(super) fn order(self, one: &KeyValue, other: &KeyValue) -> Ordering {
        match self {
            Field::Key => one.key.cmp(&other.key),
            Field::Value => one.value.cmp(&other.value),
            _ => self.number(one).cmp(&self.number(other)),
        }
    }

    pub(super) fn number(self, kv: &KeyValue) -> i64 {
        match self {
            Field::Create => kv.create_revision,
            Field::Mod => kv.mod_revision,
            Field::Version => kv.version,
            Field::Lease => kv.lease,
            Field::Key | Field::Value => 0,
        }
    }
}

/// The keys that a request names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Keys {
    One(Key),
    Prefix(Key),
}

impl Keys {
    pub(super) fn key(&self) -> &Key {
        let (Keys::One(key) | Keys::Prefix(key)) = self;
        key
    }

    pub(super) fn contain(&self, key: &str) -> bool {
        match self {
            Keys::One(one) => **one == *key,
            Keys::Prefix(prefix) => key.starts_with(&**prefix),
        }
    }
}

/// A read. A number that is 0 sets no bound.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Range {
    pub keys: Keys,
    pub revision: i64,
    pub limit: usize,
    pub sort: Field,
    pub descending: bool,
    /// The least and the greatest create revision.
    pub created: [i64; 2],
    /// The least and the greatest mod revision.
    pub modified: [i64; 2],
    pub serializable: bool,
    pub count_only: bool,
    pub keys_only: bool,
}

impl Range {
    pub fn of(keys: Keys) -> Range {
        Range {
            keys,
            revision: 0,
            limit: 0,
            sort: Field::Key,
            descending: false,
            created: [0; 2],
            modified: [0; 2],
            serializable: false,
            count_only: false,
            keys_only: false,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Put {
    pub key: Key,
    pub value: Key,
    pub lease: LeaseId,
    pub ignore_value: bool,
    pub ignore_lease: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Op {
    Range(Range),
    Put(Put),
    Delete(Keys),
}

/// A condition: `field` stands in one of the `allowed` orders to `number`, or to `text`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Compare {
    pub keys: Keys,
    pub field: Field,
    pub allowed: &'static [Ordering],
    pub number: i64,
    pub text: Key,
}

impl Compare {
    pub fn equal(key: &Key, field: Field, number: i64) -> Compare {
        let keys = Keys::One(key.clone());
        Compare { keys, field, allowed: &[Ordering::Equal], number, text: Key::default() }
    }
}

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Txn {
    pub compare: Vec<Compare>,
    pub success: Vec<Op>,
    pub failure: Vec<Op>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Watch {
    pub keys: Keys,
    /// The first revision to report. 0 means the next one.
    pub start_revision: i64,
    pub prev_kv: bool,
    pub no_put: bool,
    pub no_delete: bool,
}

impl Watch {
    pub fn new(keys: Keys, start_revision: i64) -> Watch {
        Watch { keys, start_revision, prev_kv: false, no_put: false, no_delete: false }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Request {
    Op(Op),
    Txn(Txn),
    Compact(i64),
    /// The TTL is in seconds. The server chooses the id if it is 0.
    Grant {
        id: LeaseId,
        ttl: i64,
    },
    Revoke(LeaseId),
    KeepAlive(LeaseId),
    TimeToLive(LeaseId),
    Leases,
    /// The number of this request becomes the id of the watch.
    Watch(Watch),
    CancelWatch(u64),
    Lock {
        name: Key,
        lease: LeaseId,
    },
    Status,
}

impl Request {
    /// Whether the request can change the store, and so goes through the log.
    pub(super) fn is_logged(&self) -> bool {
        matches!(self, Request::Compact(_) | Request::Grant { .. } | Request::Revoke(_))
            || self.ops().any(|op| !matches!(op, Op::Range(_)))
    }

    /// The operations of both branches.
    pub(super) fn ops(&self) -> impl Iterator<Item = &Op> {
        let (first, second) = match self {
            Request::Op(op) => (std::slice::from_ref(op), &[][..]),
            Request::Txn(txn) => (&txn.success[..], &txn.failure[..]),
            _ => (&[][..], &[][..]),
        };
        first.iter().chain(second)
    }
}

/// A change of one key, with the record before it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    pub kv: KeyValue,
    pub prev_kv: Option<KeyValue>,
}

impl Event {
    pub fn is_delete(&self) -> bool {
        self.kv.version == 0
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Response {
    Done,
    Range {
        kvs: Vec<KeyValue>,
        count: usize,
        more: bool,
    },
    /// The previous record.
    Put(Option<KeyValue>),
    /// The deleted records.
    Delete(Vec<KeyValue>),
    Txn {
        succeeded: bool,
        responses: Vec<Response>,
    },
    /// A granted or renewed lease. The TTL of a lease that no longer exists is 0.
    Lease {
        id: LeaseId,
        ttl: i64,
    },
    TimeToLive {
        id: LeaseId,
        ttl: i64,
        granted_ttl: i64,
        keys: Vec<Key>,
    },
    Leases(Vec<LeaseId>),
    Watching,
    /// The changes that a watch reports.
    Events(Vec<Event>),
    /// A watch ends, because the history before this revision is compacted.
    Canceled(i64),
    Locked(Key),
    /// The lock service passes an error on without its code.
    NotLocked(Error),
    Status {
        has_leader: bool,
        leads: bool,
        term: u32,
    },
    Error(Error),
}

impl Response {
    /// The first key that a range has found.
    pub(super) fn first_key(&self) -> Option<&KeyValue> {
        if let Response::Range { kvs, .. } = self { kvs.first() } else { None }
    }
}

/// A response, with the store's revision at that moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reply {
    pub revision: i64,
    pub response: Response,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Error {
    EmptyKey,
    KeyNotFound,
    ValueProvided,
    LeaseProvided,
    DuplicateKey,
    TooManyOps,
    Compacted,
    FutureRevision,
    LeaseNotFound,
    LeaseExists,
    TtlTooLarge,
    TimedOut,
    LeaderChanged,
    /// A write found no leader in time.
    DeadlineExceeded,
    SessionExpired,
    /// Another client's key holds the lock, and the recipe does not wait.
    Locked,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Packet {
    Request(Rc<Request>),
    Reply(Reply),
    /// News from the watch with this id.
    Watched(u64, Reply),
    /// A follower passes a request on to the leader, with its ticket.
    Forward(u64, Rc<Request>),
    /// The leader's response for that ticket.
    Forwarded(u64, Response),
    /// The client closes its connection.
    Close,
}
