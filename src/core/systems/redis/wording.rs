//! Redis's words in sentences and pictures, and the full text of its requests.

use super::protocol::{Command, Lifetime, Packet, SetCommand, SetCondition, SetReply};
use super::string::Text;
use super::testimony::LockKeys;
use crate::judge::{LockId, Token};
use crate::systems::{Body, Wording};

/// The full text of a client's command, or `None` if locks do not use it. Keys are named after
/// their locks.
fn spell(body: &Body, locks: &[String]) -> Option<String> {
    let Some(Packet::Ask(command)) = body.get::<Packet>() else { return None };
    let key = |key: &Text| name_of(key, locks);
    Some(match command.as_ref() {
        Command::Set(set) => set_in_full(set, &key(&set.key)),
        Command::Get(of) => format!("GET {}", key(of)),
        Command::Del(keys) => format!("DEL {}", key(keys.first()?)),
        Command::Expire { key: of, life: Lifetime::For(ms), .. } => {
            format!("PEXPIRE {} {ms}", key(of))
        }
        Command::Add(of, 1) => format!("INCR {}", key(of)),
        Command::Subscribe(channels, _) => format!("SUBSCRIBE {}", key(channels.first()?)),
        Command::Unsubscribe(channels, _) => format!("UNSUBSCRIBE {}", key(channels.first()?)),
        Command::Wait { replicas, timeout } => format!("WAIT {replicas} {timeout}"),
        Command::Eval(script, call) => {
            let head = format!("EVAL “{}” {}", script.name(), call.keys.len());
            let words = call.keys.iter().map(key).chain(call.args.iter().map(Text::to_string));
            words.fold(head, |text, word| text + " " + &word)
        }
        _ => return None,
    })
}

fn set_in_full(set: &SetCommand, key: &str) -> String {
    if set.reply == SetReply::Count {
        return format!("SETNX {key} {}", set.value);
    }
    let only = match &set.only {
        SetCondition::Absent => " NX",
        SetCondition::Present => " XX",
        _ => "",
    };
    let life = match set.life {
        Lifetime::For(ms) => format!(" PX {ms}"),
        _ => String::new(),
    };
    format!("SET {key} {}{only}{life}", set.value)
}

/// A key's display name, with the lock's name instead of its internal number.
fn name_of(key: &Text, locks: &[String]) -> String {
    let named = (0..).map(LockId).zip(locks).find_map(|(lock, name)| {
        let keys = [LockKeys::lock(lock), LockKeys::counter(lock), LockKeys::channel(lock)];
        let (_, last) = keys.iter().zip(["", ":token", ":channel"]).find(|own| own.0 == key)?;
        // A lock named `lock` needs no prefix.
        let first = if name == "lock" { "" } else { "lock:" };
        Some(format!("{first}{name}{last}"))
    });
    named.unwrap_or_else(|| key.to_string())
}

/// A client's request, which shows its lock value and its full text.
pub(super) fn request(command: Command, number: u64, value: i64) -> Body {
    Body::new(command.name(), number, Packet::Ask(command.into()))
        .with_token(Some(Token(value)))
        .spelled(spell)
}

/// Redis's words, with this name for the token. Redis has no sessions: a key can be set first and
/// get its expiry later.
pub(super) fn wording(token: &'static str) -> Wording {
    Wording { token, untimed_grant: "key", evicts_by_itself: true, ..Wording::default() }
}
