//! Formats transcript steps for display: requests as typed, replies as a terminal prints them.

use serde_json::Value;

use super::registry::find;
use super::transcript::{Step, Transcript};
use super::value_text::{pairs, plain, quoted, rest, words};

/// The recorded server's name and version.
pub fn version_text(Transcript { system, version, .. }: &Transcript) -> String {
    find(system).map_or_else(|| version.clone(), |found| (found.version_text)(version))
}

/// The heading for a folder of recordings.
pub fn heading(system: &str, version: &str) -> String {
    find(system).map_or_else(|| version.into(), |found| (found.heading)(system, version))
}

/// Formats a step's command or environment change.
pub fn request_text(system: &str, step: &Step) -> String {
    if step.client != "env"
        && let Some(text) = find(system).and_then(|system| (system.request_text)(step))
    {
        return text;
    }
    match &step.argv {
        Some(argv) => argv.iter().map(|word| quoted(word)).collect::<Vec<_>>().join(" "),
        None if step.args.is_empty() => words(&step.name),
        None => format!("{} ({})", words(&step.name), pairs(&step.args)),
    }
}

/// Formats a reply as a terminal prints it.
pub fn reply_text(system: &str, reply: &Value) -> String {
    if let Some(text) = find(system).and_then(|system| (system.reply_text)(reply)) {
        return text;
    }
    match reply.get("type").and_then(Value::as_str).unwrap_or_default() {
        "blocked" => "no answer yet".into(),
        "done" => "done".into(),
        "connection_refused" => "connection refused".into(),
        "connection_closed" => "connection closed".into(),
        "client_timeout" => format!("no answer: the client times out ({})", rest(reply)),
        _ => rest(reply),
    }
}

/// Formats a late reply or a push message.
pub fn event_text(system: &str, event: &Value) -> String {
    if let Some(reply) = event.get("reply") {
        let step = event.get("to_step").map(plain).unwrap_or_default();
        return format!("the answer to step {step}: {}", reply_text(system, reply));
    }
    find(system).and_then(|system| (system.event_text)(event)).unwrap_or_else(|| plain(event))
}
