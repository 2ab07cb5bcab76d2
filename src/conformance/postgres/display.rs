//! Formats recorded PostgreSQL steps for the evidence pages.

use serde_json::Value;

use crate::transcript::Step;
use crate::value_text::plain;

/// A step's SQL.
pub fn request_text(step: &Step) -> Option<String> {
    step.args.get("sql").map(plain)
}

/// Formats a reply: warnings, rows, and the command tag or the error.
pub fn reply_text(reply: &Value) -> Option<String> {
    let mut lines: Vec<String> = items(&reply["notices"])
        .map(|notice| report(&plain(&notice["severity"]), notice))
        .collect();
    for row in reply.get("columns").into_iter().chain(items(&reply["rows"])) {
        lines.push(items(row).map(plain).collect::<Vec<_>>().join(" | "));
    }
    match reply["type"].as_str()? {
        "error" => lines.push(report("ERROR", reply)),
        "ok" => lines.extend(reply.get("tag").map(plain)),
        _ => return None,
    }
    lines.retain(|line| !line.is_empty());
    Some(if lines.is_empty() { "done".into() } else { lines.join("\n") })
}

/// Formats a notification.
pub fn event_text(event: &Value) -> Option<String> {
    Some(format!("notification {} on channel {}", event.get("payload")?, event.get("channel")?))
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn report(severity: &str, fields: &Value) -> String {
    let message = plain(&fields["message"]);
    match fields["sqlstate"].as_str() {
        Some(code) => format!("{severity} {code}: {message}"),
        None => message,
    }
}
