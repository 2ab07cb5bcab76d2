//! Compares simulated Redis replies with recorded ones.

use lockscope_core::systems::redis::Reply;
use serde_json::Value;

use crate::compare::{Difference, Symbols, another_type, is_within};
use crate::fields::all_known;

/// The value compared with the recording: a reply, or a Redlock library's conclusion from the
/// masters' replies.
#[derive(Clone, Debug)]
pub enum ServerAnswer {
    /// A server's reply.
    Reply(Reply),
    /// The result of an acquire.
    Acquire {
        /// How many masters said yes.
        votes: usize,
        /// The validity in microseconds. `None` if the acquire failed.
        validity_us: Option<u64>,
        /// Why the acquire failed.
        why: Option<&'static str>,
    },
    /// The result of a release: the number of masters that deleted the key.
    Release(usize),
}

/// The reply types in Redis transcripts.
pub const FORMS: [&str; 8] =
    ["simple", "integer", "bulk", "nil", "nil_array", "array", "error", "decision"];

/// Compares a simulated reply with the recording.
///
/// # Errors
/// The values differ, or the recording has an unknown form.
pub fn compare(
    recorded: &Value,
    said: &ServerAnswer,
    symbols: &mut Symbols,
) -> Result<(), Difference> {
    let kind = recorded.get("type").and_then(Value::as_str).unwrap_or_default();
    match said {
        ServerAnswer::Reply(reply) => answered(recorded, reply, symbols),
        decision if kind == "decision" => decided(recorded, decision),
        _ => another_type(kind, &FORMS),
    }
}

pub fn answered(recorded: &Value, reply: &Reply, symbols: &mut Symbols) -> Result<(), Difference> {
    let kind = recorded.get("type").and_then(Value::as_str).unwrap_or_default();
    let known: &[&str] = match kind {
        "error" => &["type", "code", "message"],
        "integer" | "bulk" => &["type", "value", "bounds"],
        // A `ROLE` reply has its own comparison.
        "array" if recorded.get("role").is_some() => &["type", "role", "link", "replicas"],
        _ => &["type", "value"],
    };
    let place = format!("an answer of type `{kind}`");
    all_known(recorded, known, &place).map_err(Difference::NotModelled)?;
    let value = recorded.get("value");
    let same = match (kind, reply) {
        ("simple", Reply::Word(word)) => value.and_then(Value::as_str) == Some(word),
        ("integer", Reply::Number(number)) => is_number(recorded, *number, symbols)?,
        ("bulk", Reply::Bulk(text)) => match (text.number(), recorded.get("bounds")) {
            (Some(number), Some(_)) => is_number(recorded, number, symbols)?,
            _ => value.and_then(Value::as_str) == Some(text.to_string().as_str()),
        },
        ("nil", Reply::Nil) | ("nil_array", Reply::NilArray) => true,
        ("error", Reply::Error(refusal)) => {
            recorded.get("code").and_then(Value::as_str) == Some(refusal.kind())
        }
        ("array", Reply::Array(replies)) => match (value, recorded.get("role")) {
            (Some(Value::Array(values)), _) if values.len() != replies.len() => false,
            (Some(Value::Array(values)), _) => {
                let mut pairs = values.iter().zip(replies);
                return pairs.try_for_each(|(value, reply)| answered(value, reply, symbols));
            }
            (None, Some(_)) => is_role(recorded, replies)?,
            _ => return Err(Difference::NotModelled("an array without `value`".into())),
        },
        _ => return another_type(kind, &FORMS),
    };
    if same { Ok(()) } else { Err(Difference::Other) }
}

/// Compares a number with a recorded literal, symbol or range.
fn is_number(recorded: &Value, number: i64, symbols: &mut Symbols) -> Result<bool, Difference> {
    match (recorded.get("value"), recorded.get("bounds")) {
        (Some(Value::String(name)), _) => Ok(symbols.is(name, i128::from(number))),
        (Some(value), _) => Ok(value.as_i64() == Some(number)),
        (None, Some(bounds)) => is_within(bounds, number.saturating_mul(1_000)),
        (None, None) => Err(Difference::NotModelled("a number without `value` or `bounds`".into())),
    }
}

/// Compares a `ROLE` reply. The recording holds only a summary of the server's role.
fn is_role(recorded: &Value, replies: &[Reply]) -> Result<bool, Difference> {
    let Some(fields) = recorded.as_object() else { return Ok(false) };
    let text = |place: usize| match replies.get(place) {
        Some(Reply::Bulk(text)) => text.to_string(),
        _ => String::new(),
    };
    let mut same = true;
    for (name, value) in fields {
        same &= match name.as_str() {
            "type" => true,
            "role" => value.as_str() == Some(&text(0)),
            "link" => value.as_str() == Some(&text(2)),
            "replicas" => match replies.get(2) {
                Some(Reply::Array(replicas)) => value.as_u64() == Some(replicas.len() as u64),
                _ => false,
            },
            other => return Err(Difference::NotModelled(format!("`{other}` of a role"))),
        };
    }
    Ok(same)
}

fn decided(recorded: &Value, decision: &ServerAnswer) -> Result<(), Difference> {
    let Some(fields) = recorded.as_object() else { return Err(Difference::Other) };
    let mut same = true;
    for (name, value) in fields {
        same &= match (name.as_str(), decision) {
            ("type", _) => true,
            ("acquired", ServerAnswer::Acquire { validity_us, .. }) => {
                value.as_bool() == Some(validity_us.is_some())
            }
            ("votes", ServerAnswer::Acquire { votes, .. }) => value.as_u64() == Some(*votes as u64),
            ("why", ServerAnswer::Acquire { why, .. }) => value.as_str() == *why,
            ("validity_ms", ServerAnswer::Acquire { validity_us, .. }) => match validity_us {
                Some(us) => is_within(value, i64::try_from(*us).unwrap_or(i64::MAX))?,
                None => false,
            },
            ("nodes_deleted", ServerAnswer::Release(count)) => {
                value.as_u64() == Some(*count as u64)
            }
            (other, _) if ["acquired", "votes", "why", "nodes_deleted"].contains(&other) => false,
            (other, _) => return Err(Difference::NotModelled(format!("`{other}` of a decision"))),
        };
    }
    if same { Ok(()) } else { Err(Difference::Other) }
}

/// Formats a reply or a conclusion as readable text.
pub fn describe(said: &ServerAnswer) -> String {
    match said {
        ServerAnswer::Reply(reply) => reply_told(reply),
        ServerAnswer::Release(count) => format!("deleted on {count} nodes"),
        ServerAnswer::Acquire { votes, validity_us: Some(us), .. } => {
            format!("acquired with {votes} votes for {}.{:03} ms", us / 1_000, us % 1_000)
        }
        ServerAnswer::Acquire { votes, why, .. } => {
            format!("not acquired with {votes} votes: {}", why.unwrap_or("?"))
        }
    }
}

fn reply_told(reply: &Reply) -> String {
    match reply {
        Reply::Word(word) => (*word).to_string(),
        Reply::Number(number) => number.to_string(),
        Reply::Bulk(text) => format!("{:?}", text.to_string()),
        Reply::Nil => "nil".into(),
        Reply::NilArray => "nil array".into(),
        Reply::Array(replies) => {
            let describe: Vec<String> = replies.iter().map(reply_told).collect();
            format!("[{}]", describe.join(", "))
        }
        Reply::Error(refusal) => format!("error {}", refusal.text()),
    }
}
