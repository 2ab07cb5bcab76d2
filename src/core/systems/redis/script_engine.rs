//! Runs the scripts of the lock libraries, which Rust code stands for. A program's own script is [Lua](super::lua).

use super::commands::{CommandResult, Engine};
use super::keyspace::{KeyEvent, KeyValue};
use super::protocol::{Lifetime, Refusal, Reply, ScriptCall, SetCommand, SetCondition, SetReply};
use super::scripts::Script;
use super::string::Text;

impl Script {
    /// Runs the script atomically. A failure does not roll back earlier writes.
    pub(super) fn run(self, engine: &mut Engine<'_>, call: &ScriptCall) -> CommandResult {
        // A key or an argument that was not given is `nil`, which no command takes.
        let key = call.keys.first().ok_or(Refusal::ScriptArguments)?;
        let second = || call.args.get(1).ok_or(Refusal::ScriptArguments);
        match self {
            Script::AddHold | Script::ExtendHold | Script::DropHold => {
                self.count_holds(engine, key, call)
            }
            Script::Refresh if engine.string(key)?.is_none() => {
                let (Some(value), Some(ms)) = (call.args.first(), second()?.number()) else {
                    return Err(Refusal::ScriptArguments);
                };
                engine.may_write()?;
                let (only, life, reply) =
                    (SetCondition::Absent, Lifetime::For(ms), SetReply::Count);
                let (key, value) = (key.clone(), value.clone());
                engine.set(&SetCommand { key, value, only, life, reply })
            }
            Script::Release | Script::Extend | Script::Refresh => {
                // A missing key is Lua's `false`, which equals no argument.
                let held = engine.string(key)?;
                if held.is_none() || held.as_ref() != call.args.first() {
                    return Ok(Reply::Number(0));
                }
                if self == Script::Release {
                    engine.may_write()?;
                    return Ok(Reply::yes(engine.delete(key)));
                }
                let ms = second()?;
                engine.may_write()?;
                let ms = ms.number().ok_or(Refusal::NotInteger)?;
                engine.expire(key, Lifetime::For(ms), Default::default()).map(Reply::yes)
            }
            Script::Acquire | Script::AcquireForever => {
                let ms = (self == Script::Acquire).then(second).transpose()?;
                let value = call.args.first().ok_or(Refusal::ScriptArguments)?;
                engine.may_write()?;
                engine.may_grow()?;
                let life = match ms.map(Text::number) {
                    None => Lifetime::Forever,
                    Some(None) => return Err(Refusal::NotInteger),
                    Some(Some(ms @ 1..)) => Lifetime::For(ms),
                    Some(Some(_)) => return Err(Refusal::ExpireTime),
                };
                let set = SetCommand {
                    key: key.clone(),
                    value: value.clone(),
                    only: SetCondition::Absent,
                    life,
                    reply: SetReply::Plain,
                };
                if engine.set(&set)? == Reply::Nil {
                    return Ok(Reply::Nil);
                }
                let counter: &Text = call.keys.get(1).ok_or(Refusal::ScriptArguments)?;
                engine.add(counter, 1).map(|count| Reply::Number(through_lua(count)))
            }
        }
    }

    /// The scripts of a re-entrant lock. Their arguments are the owner and, if there is one, the TTL.
    fn count_holds(self, engine: &mut Engine<'_>, key: &Text, call: &ScriptCall) -> CommandResult {
        let (me, now) = (call.args.first().ok_or(Refusal::ScriptArguments)?, engine.now);
        let holds = match (engine.find(key).map(|entry| (&entry.value, entry.expires)), self) {
            (Some((KeyValue::Holds(owner, holds), _)), _) if owner == me => *holds,
            (Some((KeyValue::Text(_) | KeyValue::List(_), _)), _) => {
                return Err(Refusal::WrongType);
            }
            (Some((_, end)), Script::AddHold) => {
                return Ok(Reply::taken(end.map_or(-1, |end| end - now)));
            }
            (None, Script::AddHold) => 0,
            _ => return Ok(Reply::Number(0)),
        };
        engine.may_write()?;
        let holds =
            holds + i64::from(self == Script::AddHold) - i64::from(self == Script::DropHold);
        if holds == 0 {
            return Ok(Reply::yes(engine.delete(key)));
        }
        let life = call.args.get(1).and_then(Text::number).map_or(Lifetime::Forever, Lifetime::For);
        engine.place(key, KeyValue::Holds(me.clone(), holds), engine.end(life)?, KeyEvent::Expire);
        match call.keys.get(1).filter(|_| self == Script::AddHold) {
            Some(counter) => engine.add(counter, 1).map(Reply::Number),
            None => Ok(Reply::OK),
        }
    }
}

/// Rounds a number as a round trip through Lua does: 53 significant bits, nearest, ties to even. An
/// overflow gives `i64::MIN`. So tokens above 2^53 can repeat.
fn through_lua(number: i64) -> i64 {
    let size = number.unsigned_abs();
    let spare = (64 - size.leading_zeros()).saturating_sub(53);
    let half = (1_u64 << spare) >> 1;
    let (kept, rest) = (size >> spare, size & ((1 << spare) - 1));
    let up = rest > half || (rest == half && half > 0 && kept & 1 == 1);
    let size = (u128::from(kept) + u128::from(up)) << spare;
    match i64::try_from(size) {
        Ok(size) if number < 0 => -size,
        Ok(size) => size,
        Err(_) => i64::MIN,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_that_go_through_lua_keep_53_bits() {
        for (number, left) in [
            (7, 7),
            (-7, -7),
            ((1 << 53) + 1, 1 << 53),
            ((1 << 53) + 3, (1 << 53) + 4),
            (-9_223_372_036_854_775_805, i64::MIN),
            (i64::MAX, i64::MIN),
        ] {
            assert_eq!(through_lua(number), left, "{number}");
        }
    }
}
