//! The names of etcd's messages, and the full text of the requests that a lock uses.

use super::protocol::{Field, KEEPALIVE, Keys, Op, Packet, Request, Response};
use crate::systems::Body;

impl Packet {
    /// The packet as a message with this request number.
    pub fn body(self, number: u64) -> Body {
        let name = match &self {
            Packet::Request(request) => request_name(request),
            Packet::Reply(reply) => match reply.response {
                Response::Txn { succeeded: true, .. } => "succeeded",
                Response::Txn { succeeded: false, .. } => "failed",
                Response::Lease { ttl: 0, .. } => "no such lease",
                Response::Error(_) | Response::NotLocked(_) => "error",
                _ => "ok",
            },
            Packet::Forward(..) | Packet::Forwarded(..) => KEEPALIVE,
            Packet::Watched(..) => "event",
            Packet::Close => "close",
        };
        Body::new(name, number, self).spelled(spell)
    }
}

fn request_name(request: &Request) -> &'static str {
    match request {
        Request::Op(Op::Range(_)) => "get",
        Request::Op(Op::Put(_)) => "put",
        Request::Op(Op::Delete(_)) => "delete",
        Request::Txn(_) => "txn",
        Request::Compact(_) => "compact",
        Request::Grant { .. } => "lease grant",
        Request::Revoke(_) => "lease revoke",
        Request::KeepAlive(_) => KEEPALIVE,
        Request::TimeToLive(_) => "time to live",
        Request::Leases => "lease list",
        Request::Watch(_) => "watch",
        Request::CancelWatch(_) => "cancel watch",
        Request::Lock { .. } => "lock",
        Request::Status => "status",
    }
}

fn spell(body: &Body, _: &[String]) -> Option<String> {
    let Some(Packet::Request(request)) = body.get() else { return None };
    Some(match &**request {
        Request::Op(op) => spell_op(op),
        Request::Txn(txn) => {
            let (compare, then) = txn.compare.first().zip(txn.success.first())?;
            let field = if compare.field == Field::Lease { "lease" } else { "create revision" };
            let (key, number) = (compare.keys.key(), compare.number);
            format!("txn: if the {field} of {key} is {number}, {}", spell_op(then))
        }
        Request::Grant { ttl, .. } => format!("lease grant {ttl}"),
        Request::Watch(watch) => {
            format!("watch {} from revision {}", watch.keys.key(), watch.start_revision)
        }
        _ => return None,
    })
}

fn spell_op(op: &Op) -> String {
    match op {
        Op::Range(range) => match &range.keys {
            Keys::One(key) => format!("get {key}"),
            Keys::Prefix(prefix) => {
                format!("get the last key in {prefix} created by revision {}", range.created[1])
            }
        },
        Op::Put(put) => format!("put {} with lease {:x}", put.key, put.lease),
        Op::Delete(keys) => format!("delete {}", keys.key()),
    }
}
