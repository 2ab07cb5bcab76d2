//! Compares a simulated reply with a recorded one.

use lockscope_core::systems::postgres::engine::{TransactionStatus, Value};
use serde_json::{Value as Json, json};

use super::reply::{Outcome, Reply};
use crate::compare::{Difference, another_type};
use crate::fields::all_known;

pub const REPLY_TYPES: &[&str] = &["ok", "error"];
const COMPARED: &[&str] = &[
    "type",
    "sqlstate",
    "tag",
    "columns",
    "rows",
    "rowcount",
    "notices",
    "connection_closed",
    "transaction",
];
/// These fields describe an error in words. The SQLSTATE stands for them.
const ERROR_TEXTS: &[&str] = &["condition", "message", "detail", "hint", "constraint"];

/// Compares a reply with the recording.
///
/// # Errors
/// The values differ, or cannot be compared.
pub fn compare(recorded: &Json, reply: &Reply) -> Result<(), Difference> {
    let simulated = as_recorded(reply);
    if recorded["type"] != simulated["type"] {
        return another_type(recorded["type"].as_str().unwrap_or_default(), REPLY_TYPES);
    }
    let mut recorded = recorded.clone();
    let notices = recorded.get_mut("notices").and_then(Json::as_array_mut);
    for notice in notices.into_iter().flatten().filter_map(Json::as_object_mut) {
        notice.retain(|name, _| !ERROR_TEXTS.contains(&name.as_str()));
    }
    // The recorder notes less about setup steps, and about clients in other processes.
    let is_brief = recorded["type"] == "ok" && recorded.get("tag").is_none();
    let irreproducible = recorded.get("rows").and(reply.outcome.irreproducible());
    let differs = |name: &&str| match recorded.get(name) {
        None if is_brief => false,
        Some(_) if *name == "rows" && irreproducible.is_some() => false,
        value => value != simulated.get(name),
    };
    if COMPARED.iter().any(differs) {
        return Err(Difference::Other);
    }
    let known = all_known(&recorded, &[COMPARED, ERROR_TEXTS].concat(), "a reply");
    irreproducible.map_or(known, Err).map_err(Difference::NotModelled)
}

/// A reply in the form of a transcript, without the texts of errors.
pub fn as_recorded(reply: &Reply) -> Json {
    let mut fields = match &reply.outcome {
        Outcome::Command(tag) => json!({ "type": "ok", "tag": tag, "rowcount": -1 }),
        Outcome::Rows { verb, columns, rows } => {
            let tag = format!("{verb} {}", rows.len());
            let mut fields = json!({ "type": "ok", "tag": tag, "rowcount": rows.len() });
            if !columns.is_empty() {
                fields["columns"] = columns.iter().map(|column| column.name.as_str()).collect();
                fields["rows"] =
                    rows.iter().map(|row| row.iter().map(cell).collect::<Json>()).collect();
            }
            fields
        }
        Outcome::Error(error) => json!({ "type": "error", "sqlstate": error.0 }),
        Outcome::Disconnected => json!({ "type": "error", "sqlstate": null }),
        Outcome::NotModelled(what) => json!({ "type": "not_modelled", "what": what }),
    };
    if !reply.warnings.is_empty() {
        let notices =
            reply.warnings.iter().map(|it| json!({ "severity": "WARNING", "sqlstate": it.0 }));
        fields["notices"] = notices.collect();
    }
    if reply.status.is_none() {
        fields["connection_closed"] = true.into();
    }
    fields["transaction"] = Json::from(match reply.status {
        Some(TransactionStatus::Idle) => "idle",
        Some(TransactionStatus::InTransaction) => "in_transaction",
        Some(TransactionStatus::Failed) => "in_failed_transaction",
        None => "closed",
    });
    fields
}

fn cell(value: &Value) -> Json {
    match value {
        Value::Null => Json::Null,
        Value::Bool(flag) => Json::from(*flag),
        Value::Int(number) => Json::from(*number),
        Value::Text(text) => Json::from(&**text),
    }
}
