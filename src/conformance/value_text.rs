//! Formats a transcript's JSON values as plain text.

use serde_json::{Map, Value};

/// Formats a value without quotes or brackets.
pub fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(plain).collect::<Vec<_>>().join(" "),
        other => other.to_string(),
    }
}

/// Quotes a word if typing it requires quotes.
pub fn quoted(word: &str) -> String {
    let bare = |c: char| c.is_ascii_alphanumeric() || "-_:.@*+,/".contains(c);
    if !word.is_empty() && word.chars().all(bare) { word.into() } else { format!("{word:?}") }
}

/// Formats a field name as lower-case words.
pub fn words(name: &str) -> String {
    name.replace('_', " ").to_lowercase()
}

/// Formats fields as name and value pairs.
pub fn pairs(map: &Map<String, Value>) -> String {
    let pair = |(name, value): (&String, &Value)| match value {
        Value::Object(bounds) => format!("{} {}", words(name), bounded(bounds)),
        value => format!("{} {}", words(name), plain(value)),
    };
    map.iter().map(pair).collect::<Vec<_>>().join(", ")
}

/// Formats all fields except the type.
pub fn rest(reply: &Value) -> String {
    others(reply, &["type"])
}

/// Formats the fields, except those that the caller has spelled out.
pub fn others(value: &Value, spelled: &[&str]) -> String {
    let mut fields = value.as_object().cloned().unwrap_or_default();
    fields.retain(|name, _| !spelled.contains(&name.as_str()));
    pairs(&fields)
}

/// Formats a value for a report of differences, without its `message` field.
pub fn describe_value(value: &Value) -> String {
    let mut text = String::new();
    for (name, value) in value.as_object().into_iter().flatten().filter(|f| f.0 != "message") {
        if !text.is_empty() {
            text.push(' ');
        }
        match (name.as_str(), value) {
            ("type", Value::String(kind)) => text += kind,
            (_, value) => text += &format!("{name} {value}"),
        }
    }
    text
}

/// Formats the recorded bounds of a number.
pub fn bounded(bounds: &Map<String, Value>) -> String {
    let said = bounds.iter().map(|(bound, value)| {
        let words = match bound.as_str() {
            "gt" => "more than",
            "ge" => "at least",
            "lt" => "less than",
            "le" => "at most",
            other => other,
        };
        format!("{words} {}", plain(value))
    });
    said.collect::<Vec<_>>().join(", ")
}
