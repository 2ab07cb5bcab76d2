//! Formats etcd's requests, replies and events for the evidence page.

use serde_json::Value;

use crate::transcript::Step;
use crate::value_text::{others, plain, words};

fn list(value: &Value, each: impl Fn(&Value) -> String) -> String {
    let items: Vec<String> = value.as_array().into_iter().flatten().map(each).collect();
    if items.is_empty() { "nothing".into() } else { items.join("; ") }
}

fn with_details(head: String, details: &str) -> String {
    if details.is_empty() { head } else { format!("{head} ({details})") }
}

fn record(kv: &Value) -> String {
    with_details(format!("{} = {}", plain(&kv["key"]), kv["value"]), &others(kv, &["key", "value"]))
}

pub fn request_text(step: &Step) -> Option<String> {
    let branch = |name| {
        list(step.args.get(name).unwrap_or(&Value::Null), |op| {
            let head = format!("{} {}", plain(&op["op"]), plain(&op["key"]));
            with_details(head, &others(op, &["op", "key"]))
        })
    };
    let conditions = list(step.args.get("compare").filter(|_| step.name == "txn")?, |c| {
        format!("{}({}) {} {}", plain(&c["target"]), plain(&c["key"]), plain(&c["op"]), c["value"])
    });
    Some(format!("txn: if {conditions}, then {}, else {}", branch("success"), branch("failure")))
}

pub fn reply_text(reply: &Value) -> Option<String> {
    let kind = reply.get("type").or(reply.get("op"))?.as_str()?;
    if kind == "error" {
        return Some(format!("error: {}", plain(&reply["message"])));
    }
    if !["ok", "range", "put", "delete", "watch_created"].contains(&kind) {
        return None;
    }
    let spelled = ["type", "op", "kvs", "responses", "prev_kv", "created", "canceled"];
    let mut text = with_details(words(kind), &others(reply, &spelled));
    if let Some(kvs) = reply.get("kvs") {
        text += &format!(": {}", list(kvs, record));
    }
    if let Some(responses) = reply.get("responses") {
        text += &format!(": {}", list(responses, |one| reply_text(one).unwrap_or_default()));
    }
    Some(text + &previous(reply))
}

pub fn event_text(event: &Value) -> Option<String> {
    let changes = list(event.get("events")?, |change| match change["type"].as_str() {
        Some("DELETE") => format!("DELETE {}{}", plain(&change["kv"]["key"]), previous(change)),
        _ => format!("PUT {}{}", record(&change["kv"]), previous(change)),
    });
    Some(format!(
        "{}: {changes}",
        with_details("watch".into(), &others(event, &["type", "events"]))
    ))
}

fn previous(value: &Value) -> String {
    let kv = value.get("prev_kv").filter(|kv| kv.is_object());
    kv.map(|kv| format!(", before: {}", record(kv))).unwrap_or_default()
}
