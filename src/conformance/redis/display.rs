//! Formats recorded Redis replies as `redis-cli` prints them.

use serde_json::Value;

use crate::value_text::{bounded, plain, rest};

/// The heading for a folder of recordings.
pub fn heading(system: &str, version: &str) -> String {
    match system {
        "redlock" => format!("Five nodes of {version}"),
        _ => format!("{version}: commands, expiry, scripts, transactions, replication, restarts"),
    }
}

/// Formats a reply. `None` if the type is not specific to Redis.
pub fn reply_text(reply: &Value) -> Option<String> {
    let value = reply.get("value");
    let text = value.and_then(Value::as_str).unwrap_or_default();
    Some(match reply.get("type")?.as_str()? {
        "simple" => text.into(),
        "bulk" => format!("{text:?}"),
        "nil" | "nil_array" => "(nil)".into(),
        "integer" => format!("(integer) {}", number(reply)),
        "error" => format!("(error) {}", reply.get("message").map(plain).unwrap_or_default()),
        "array" => match value?.as_array()?.as_slice() {
            [] => "(empty array)".into(),
            items => {
                let lines = (1..).zip(items).map(|(n, item)| format!("{n}) {}", item_text(item)));
                lines.collect::<Vec<_>>().join("\n")
            }
        },
        _ => return None,
    })
}

/// Formats a message to a subscriber.
pub fn event_text(event: &Value) -> Option<String> {
    let items = event.get("message")?.as_array()?;
    Some(items.iter().map(item_text).collect::<Vec<_>>().join(" "))
}

fn item_text(item: &Value) -> String {
    reply_text(item).unwrap_or_else(|| rest(item))
}

/// Formats a number or its recorded bounds.
fn number(reply: &Value) -> String {
    if let Some(value) = reply.get("value") {
        return plain(value);
    }
    let bounds = reply.get("bounds").and_then(Value::as_object);
    bounds.map_or_else(String::new, bounded)
}
