//! Writes simulated replies in the form of the transcripts, and compares the two.

use lockscope_core::systems::etcd::{Error, Event, KeyValue, Reply, Response};
use serde_json::{Value, json};

use crate::compare::{Difference, Symbols, is_within};

/// What a reply shows only on request.
#[derive(Clone, Default, Debug)]
pub struct Shown {
    /// The previous records of a put or a delete.
    pub previous: bool,
    /// The revision of a lease's reply. The recorder notes it only for a grant.
    pub lease_revision: bool,
    /// The same for the operations of a transaction: its `success`, then its `failure`.
    pub branches: [Vec<Shown>; 2],
}

/// Every field that a transcript may have. The replay ignores the last three.
const FIELDS: [&str; 35] = [
    "type",
    "revision",
    "op",
    "kvs",
    "count",
    "more",
    "key",
    "value",
    "create_revision",
    "mod_revision",
    "version",
    "lease",
    "prev_kv",
    "prev_kvs",
    "deleted",
    "succeeded",
    "responses",
    "ttl",
    "granted_ttl",
    "keys",
    "leases",
    "created",
    "canceled",
    "compact_revision",
    "events",
    "kv",
    "grpc_code",
    "grpc_status",
    "greater_than_before",
    "events_per_release",
    "total",
    "by_waiter_per_release",
    "message",
    "http_status",
    "note",
];

pub fn reply(reply: &Reply, shown: &Shown) -> Value {
    let mut value = response(&reply.response, shown);
    let has_revision = match reply.response {
        Response::Lease { .. } => shown.lease_revision,
        Response::TimeToLive { .. } | Response::Leases(_) => false,
        _ => value["type"] != "error",
    };
    if has_revision {
        value["revision"] = reply.revision.into();
    }
    if value.get("type").is_none() {
        value["type"] = "ok".into();
    }
    value
}

fn response(response: &Response, shown: &Shown) -> Value {
    let records = |kvs: &[KeyValue]| kvs.iter().map(record).collect::<Value>();
    let names = |keys: &[_]| keys.iter().map(|key: &std::rc::Rc<str>| &**key).collect::<Value>();
    match response {
        Response::Range { kvs, count, more } => {
            json!({ "kvs": records(kvs), "count": count, "more": more })
        }
        Response::Put(previous) if shown.previous => {
            json!({ "prev_kv": previous.as_ref().map(record) })
        }
        Response::Done | Response::Put(_) => json!({}),
        Response::Delete(kvs) if shown.previous => {
            json!({ "deleted": kvs.len(), "prev_kvs": records(kvs) })
        }
        Response::Delete(kvs) => json!({ "deleted": kvs.len() }),
        Response::Txn { succeeded, responses } => {
            let branch = responses.iter().zip(&shown.branches[usize::from(!succeeded)]);
            json!({ "succeeded": succeeded, "responses": branch.map(operation).collect::<Value>() })
        }
        Response::Lease { id, ttl } => json!({ "lease": id, "ttl": ttl }),
        Response::TimeToLive { id, ttl, granted_ttl, keys } => {
            json!({ "lease": id, "ttl": ttl, "granted_ttl": granted_ttl, "keys": names(keys) })
        }
        Response::Leases(ids) => json!({ "leases": ids }),
        Response::Watching => {
            json!({ "type": "watch_created", "created": true, "canceled": false })
        }
        Response::Events(events) => {
            json!({ "type": "watch", "events": events.iter().map(event).collect::<Value>() })
        }
        Response::Canceled(revision) => {
            json!({ "type": "watch", "events": [], "canceled": true, "compact_revision": revision })
        }
        Response::Locked(key) => json!({ "key": &**key }),
        Response::NotLocked(_) => status(2, "Unknown"),
        Response::Status { has_leader, leads, term } => {
            json!({ "has_leader": has_leader, "leads": leads, "term": term })
        }
        Response::Error(error) => error_status(*error),
    }
}

fn operation((done, shown): (&Response, &Shown)) -> Value {
    let mut value = response(done, shown);
    value["op"] = match done {
        Response::Put(_) => "put",
        Response::Delete(_) => "delete",
        _ => "range",
    }
    .into();
    value
}

fn record(kv: &KeyValue) -> Value {
    json!({
        "key": &*kv.key,
        "value": &*kv.value,
        "create_revision": kv.create_revision,
        "mod_revision": kv.mod_revision,
        "version": kv.version,
        "lease": kv.lease,
    })
}

fn event(event: &Event) -> Value {
    let kind = if event.is_delete() { "DELETE" } else { "PUT" };
    json!({ "type": kind, "kv": record(&event.kv), "prev_kv": event.prev_kv.as_ref().map(record) })
}

fn status(code: u8, name: &str) -> Value {
    json!({ "type": "error", "grpc_code": code, "grpc_status": name })
}

/// Source: `v3rpc/rpctypes/error.go` of etcd 3.5.1.
fn error_status(error: Error) -> Value {
    match error {
        Error::EmptyKey
        | Error::KeyNotFound
        | Error::ValueProvided
        | Error::LeaseProvided
        | Error::DuplicateKey
        | Error::TooManyOps => status(3, "InvalidArgument"),
        Error::LeaseNotFound => status(5, "NotFound"),
        Error::LeaseExists => status(9, "FailedPrecondition"),
        Error::Compacted | Error::FutureRevision | Error::TtlTooLarge => status(11, "OutOfRange"),
        Error::TimedOut | Error::LeaderChanged => status(14, "Unavailable"),
        Error::DeadlineExceeded | Error::SessionExpired | Error::Locked => status(2, "Unknown"),
    }
}

/// Compares a recorded value with a simulated one. A field that is null or false may be missing.
pub fn same(recorded: &Value, said: &Value, symbols: &mut Symbols) -> Result<(), Difference> {
    let is_same = match (recorded, said) {
        _ if recorded == said => true,
        (Value::Object(fields), Value::Object(own)) => {
            for (name, value) in fields {
                match FIELDS.iter().position(|field| field == name) {
                    None => return Err(Difference::NotModelled(format!("a reply with `{name}`"))),
                    Some(index) if index + 3 >= FIELDS.len() => {}
                    Some(_) if value == false && !own.contains_key(name) => {}
                    Some(_) => same(value, &said[name], symbols)?,
                }
            }
            own.iter().all(|(name, own)| fields.contains_key(name) || own.is_null() || own == false)
        }
        (Value::Array(items), Value::Array(own)) if items.len() == own.len() => {
            return items.iter().zip(own).try_for_each(|(item, own)| same(item, own, symbols));
        }
        (Value::Object(_), Value::Number(number)) => {
            let bounds = recorded.get("bounds").unwrap_or(recorded);
            is_within(bounds, number.as_i64().unwrap_or_default().saturating_mul(1000))?
        }
        (Value::String(text), Value::Number(number)) => {
            let lease = number.as_i64().unwrap_or_default();
            *text == number.to_string()
                || text.starts_with("lease") && symbols.is(text, lease.into())
        }
        (Value::String(text), Value::String(own)) => same_text(text, own, symbols),
        _ => false,
    };
    if is_same { Ok(()) } else { Err(Difference::Other) }
}

/// Compares with a text that ends in a lease's id, such as `L/{hex:lease1}`.
fn same_text(recorded: &str, own: &str, symbols: &mut Symbols) -> bool {
    let mut matches = || {
        let (start, name) = recorded.strip_suffix('}')?.split_once("{hex:")?;
        Some(symbols.is(name, i128::from_str_radix(own.strip_prefix(start)?, 16).ok()?))
    };
    matches().unwrap_or(false)
}
