//! etcd's calls and replies, as the pictures name them.

use super::protocol::{Field, Keys, LeaseId, Op, Packet, Reply, Request, Response};
use crate::judge::Testimony;
use crate::systems::Body;
use crate::systems::label::Label;

pub(super) fn label(body: &Body, _: Option<&Testimony>, _: &[String]) -> Option<Label> {
    match body.get()? {
        Packet::Request(request) => call(request).or_else(|| Some(Label::new(body.name, ""))),
        Packet::Reply(reply) | Packet::Watched(_, reply) => result(reply),
        _ => None,
    }
}

/// The id of the lease that a reply grants or renews. `None` for any other message.
pub(super) fn granted_lease(reply: &Body) -> Option<String> {
    match reply.get()? {
        Packet::Reply(Reply { response: Response::Lease { id, .. }, .. }) => Some(lease_name(*id)),
        _ => None,
    }
}

fn call(request: &Request) -> Option<Label> {
    Some(match request {
        Request::Op(op @ Op::Range(range)) if matches!(range.keys, Keys::Prefix(_)) => {
            Label::new(&operation(op), &format!("last up to revision {}", range.created[1]))
        }
        Request::Op(op) => Label::new(&operation(op), ""),
        Request::Txn(txn) => {
            let (compare, then) = txn.compare.first().zip(txn.success.first())?;
            let condition = match (compare.field, compare.number) {
                (Field::Lease, lease) => format!("if its lease is {}", lease_name(lease)),
                (_, 0) => "if absent".into(),
                (_, revision) => format!("if of revision {revision}"),
            };
            let lease = match then {
                Op::Put(put) if put.lease != 0 => format!("\nwith lease {}", lease_name(put.lease)),
                _ => String::new(),
            };
            Label::new(&format!("txn {}", operation(then)), &(condition + &lease))
        }
        Request::Grant { ttl, .. } => Label::new("lease grant", &format!("for {ttl} s")),
        Request::Watch(watch) => {
            let start = (watch.start_revision > 0)
                .then(|| format!("from revision {}", watch.start_revision));
            Label::new(&format!("watch {}", watch.keys.key()), &start.unwrap_or_default())
        }
        _ => return None,
    })
}

fn operation(op: &Op) -> String {
    match op {
        Op::Range(range) => format!("get {}", range.keys.key()),
        Op::Put(put) => format!("put {}", put.key),
        Op::Delete(keys) => format!("delete {}", keys.key()),
    }
}

fn result(reply: &Reply) -> Option<Label> {
    let words = match &reply.response {
        Response::Events(events) => {
            let event = events.last()?;
            let kind = if event.is_delete() { "DELETE" } else { "PUT" };
            return Some(Label::new(&format!("{kind} {}", event.kv.key), ""));
        }
        Response::Range { kvs, .. } => kvs.first().map_or("no key", |kv| &kv.key).into(),
        Response::Txn { succeeded: true, .. } => format!("revision {}", reply.revision),
        Response::Txn { responses, .. }
            if responses.iter().any(|own| own.first_key().is_some()) =>
        {
            "failed: key exists".into()
        }
        Response::Txn { .. } => "failed".into(),
        Response::Lease { id, ttl: 1.. } => format!("lease {}", lease_name(*id)),
        Response::Locked(key) => key.to_string(),

        Response::Done | Response::Watching | Response::Put(_) | Response::Delete(_) => "OK".into(),
        _ => return None,
    };
    Some(Label::new("", &words))
}

/// A lease's id as `etcdctl` prints it, which is also the name of its lock key.
fn lease_name(id: LeaseId) -> String {
    format!("{id:x}")
}
