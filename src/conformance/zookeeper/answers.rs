//! Converts simulated ZooKeeper replies to the transcript format and compares them with recorded
//! ones.

use lockscope_core::systems::zookeeper::{Change, CreateMode, Path, Reply, Request, Stat, Zxid};
use serde_json::{Value, json};

use crate::compare::{Difference, Symbols, another_type, is_within};

/// The result types in ZooKeeper transcripts: replies, counts and state checks.
pub const FORMS: [&str; 9] = [
    "ok",
    "error",
    "connected",
    "session_expired",
    "role",
    "zxid_epochs",
    "closed_by_server",
    "counts",
    "event_count",
];

/// Converts a reply. `zxid` is the server's last applied transaction. `before` counts the
/// connection's watch events before the reply.
pub fn answer(request: &Request, reply: &Reply, zxid: Zxid, before: usize) -> Value {
    let mut said = body(request, reply);
    if !matches!(reply, Reply::Connected { .. } | Reply::Expired) {
        said["header_zxid"] = zxid.0.into();
    }
    if before > 0 {
        said["events_before_reply"] = before.into();
    }
    said
}

fn body(request: &Request, reply: &Reply) -> Value {
    match reply {
        Reply::Connected { session, timeout, .. } => json!({
            "type": "connected",
            "negotiated_timeout_ms": timeout.0 / 1_000,
            "session": session.0,
        }),
        // The server closes the connection after this reply.
        Reply::Expired => json!({
            "type": "session_expired",
            "negotiated_timeout_ms": 0,
            "session": 0,
            "socket_closed_by_server": true,
        }),
        Reply::Error(code) => {
            json!({ "type": "error", "code": code.number(), "error": code.name() })
        }
        Reply::Done => match request {
            Request::Sync { path } => json!({ "type": "ok", "path": path.as_str() }),
            _ => json!({ "type": "ok" }),
        },
        Reply::Created(path, books) => {
            with_stat(json!({ "type": "ok", "path": path.as_str() }), books.as_ref())
        }
        Reply::Stat(books) => with_stat(json!({ "type": "ok" }), Some(books)),
        Reply::Data(data, books) => {
            with_stat(json!({ "type": "ok", "data": &**data }), Some(books))
        }
        Reply::Children(names, books) => {
            let names: Vec<&str> = names.iter().map(|name| &**name).collect();
            with_stat(json!({ "type": "ok", "children": names }), books.as_ref())
        }
        Reply::Multi(replies) => {
            json!({ "type": "ok", "results": results(request, replies) })
        }
    }
}

fn with_stat(mut fields: Value, books: Option<&Stat>) -> Value {
    if let Some(books) = books {
        fields["stat"] = stat(books);
    }
    fields
}

fn results(request: &Request, replies: &[Reply]) -> Vec<Value> {
    let parts: &[Request] = match request {
        Request::Multi(parts) => parts,
        _ => &[],
    };
    let one = |(part, reply): (&Request, &Reply)| {
        let mut fields = body(part, reply);
        if !matches!(reply, Reply::Error(_)) {
            fields["op"] = part_name(part).into();
        }
        fields
    };
    parts.iter().zip(replies).map(one).collect()
}

fn part_name(part: &Request) -> &'static str {
    match part {
        // The result type shows whether a stat is included, regardless of the requested create
        // variant.
        Request::Create { mode: CreateMode::Container, .. } => "create2",
        Request::Create { .. } => "create",
        Request::Delete { .. } => "delete",
        Request::SetData { .. } => "setData",
        Request::Check { .. } => "check",
        _ => "?",
    }
}

fn stat(books: &Stat) -> Value {
    json!({
        "czxid": books.czxid.0,
        "mzxid": books.mzxid.0,
        "pzxid": books.pzxid.0,
        "version": books.version,
        "cversion": books.cversion,
        "aversion": 0,
        "ephemeralOwner": books.owner.map_or(0, |session| session.0),
        "dataLength": books.length,
        "numChildren": books.children,
    })
}

/// Compares a simulated reply with the recording. The recording must have every field, except an
/// event count of zero.
///
/// # Errors
/// The values differ, or the recording is incomplete or has an unknown form.
pub fn compare(recorded: &Value, said: &Value, symbols: &mut Symbols) -> Result<(), Difference> {
    let wanted = recorded["type"].as_str().unwrap_or_default();
    if said["type"] != wanted {
        return another_type(wanted, &FORMS);
    }
    if wanted == "error" && recorded.get("code").is_none() {
        return Err(Difference::NotModelled("an error without `code`".into()));
    }
    let compared = same("an answer", recorded, said, symbols);
    let before = |value: &Value| value.get("events_before_reply").and_then(Value::as_u64);
    if before(recorded).unwrap_or(0) != before(said).unwrap_or(0) {
        return Err(Difference::Other);
    }
    compared
}

/// Free-text fields, which are not compared.
const REMARKS: [&str; 2] = ["note", "message"];

/// Checks that both sides have the same fields and values. A field missing from the recording would
/// otherwise accept any reply. `of` describes the value in errors.
///
/// # Errors
/// A field differs, is missing or has an unknown form.
pub fn same(
    of: &str,
    recorded: &Value,
    said: &Value,
    symbols: &mut Symbols,
) -> Result<(), Difference> {
    match (recorded, said) {
        (Value::Object(fields), Value::Object(others)) => {
            let mut first = Ok(());
            for (name, value) in fields.iter().filter(|f| !REMARKS.contains(&f.0.as_str())) {
                let compared = match others.get(name) {
                    Some(other) => same(of, value, other, symbols),
                    None if KNOWN.contains(&name.as_str()) => Err(Difference::Other),
                    None => Err(Difference::NotModelled(format!("the field `{name}` of {of}"))),
                };
                // A definite difference takes precedence over an unmodelled feature.
                if first != Err(Difference::Other) && compared.is_err() {
                    first = compared;
                }
            }
            // The recording omits an event count of zero, so the count is compared separately.
            let counted = |name: &str| name == "events_before_reply";
            let missing = others.keys().find(|name| !counted(name) && !fields.contains_key(*name));
            match missing {
                Some(name) if first.is_ok() => {
                    Err(Difference::NotModelled(format!("{of} without `{name}`")))
                }
                _ => first,
            }
        }
        (Value::Object(bounds), Value::Number(number)) => {
            let thousands = number.as_i64().and_then(|number| number.checked_mul(1_000));
            let bounds = bounds.get("bounds").unwrap_or(recorded);
            is_within(bounds, thousands.unwrap_or(i64::MAX))?.ok_or(Difference::Other)
        }
        (Value::Array(values), Value::Array(others)) if values.len() == others.len() => {
            let mut pairs = values.iter().zip(others);
            pairs.try_for_each(|(value, other)| same(of, value, other, symbols))
        }
        (Value::String(name), Value::Number(number)) if is_symbol(name) => {
            let number = number.as_u64().map(i128::from).or(number.as_i64().map(i128::from));
            number.is_some_and(|number| symbols.is(name, number)).ok_or(Difference::Other)
        }
        _ if recorded == said => Ok(()),
        // A session id has 64 bits and may be written signed or unsigned.
        (Value::Number(a), Value::Number(b)) => {
            let bits = |n: &serde_json::Number| n.as_u64().or(n.as_i64().map(|n| n as u64));
            if bits(a) == bits(b) { Ok(()) } else { Err(Difference::Other) }
        }
        _ => Err(Difference::Other),
    }
}

/// Whether a name is a symbol, such as `zxid7` or `session2`.
fn is_symbol(name: &str) -> bool {
    let digits = name.strip_prefix("zxid").or(name.strip_prefix("session"));
    digits.is_some_and(|digits| !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit()))
}

/// Fields that answers may have.
const KNOWN: [&str; 15] = [
    "path",
    "stat",
    "data",
    "children",
    "results",
    "header_zxid",
    "negotiated_timeout_ms",
    "session",
    "code",
    "error",
    "op",
    "value",
    "events_before_reply",
    "socket_closed_by_server",
    "type",
];

/// A watch event in the transcript format. Only connected clients receive events, so the state is
/// fixed.
pub fn event(change: Change, path: &Path) -> Value {
    json!({
        "type": "watch",
        "state": "SyncConnected",
        "path": path.as_str(),
        "event": change.name(),
    })
}
