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
    let others = reply.as_object().map(|all| {
        let others = all.iter().filter(|(name, _)| *name != "type");
        others.map(|(name, value)| (name.clone(), value.clone())).collect::<Map<_, _>>()
    });
    others.as_ref().map(pairs).unwrap_or_default()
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
