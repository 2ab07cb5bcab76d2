//! Reads the arguments of a command on keys as Redis does. Programs, scripts and the recordings of
//! real servers all come this way.

use super::protocol::{Bounds, Command, Lifetime, Refusal, SetCommand, SetCondition, SetReply};
use super::string::Text;
use super::version::Version;

/// A command, or the error with which it fails when executed.
type Parsed = Result<Command, Refusal>;

/// The command with this name in capitals, or `None` if it is no command on keys. The caller has
/// checked the number of arguments. An error names a feature that is not modelled.
pub fn key_command(name: &str, args: &[Text], version: Version) -> Option<Result<Command, String>> {
    let parser = CommandParser { name, args, version };
    if name == "DELEX" && args.len() == 3 && matches!(parser.word(1).as_str(), "IFDEQ" | "IFDNE") {
        return Some(Err("DELEX by digest".into()));
    }
    Some(Ok(parser.keys()?.unwrap_or_else(|refusal| Command::Malformed { refusal, writes: true })))
}

struct CommandParser<'a> {
    name: &'a str,
    args: &'a [Text],
    version: Version,
}

/// The parsed options of `SET` or `GETEX`.
struct SetOptions {
    only: SetCondition,
    /// The expiry keyword, and the index of its number.
    unit: Option<String>,
    place: usize,
    reply: SetReply,
}

impl SetOptions {
    fn may_compare(&self, known: bool) -> bool {
        known && self.only == SetCondition::Always
    }

    fn life(&self, reader: &CommandParser<'_>) -> Result<Lifetime, Refusal> {
        match self.unit.as_deref() {
            None | Some("PERSIST") => Ok(Lifetime::Forever),
            Some("KEEPTTL") => Ok(Lifetime::Kept),
            Some(unit) => reader.life_of(unit, self.place),
        }
    }
}

impl CommandParser<'_> {
    fn key(&self) -> Text {
        self.text(0)
    }

    fn text(&self, place: usize) -> Text {
        self.args.get(place).cloned().unwrap_or_else(|| Text::new(""))
    }

    fn number(&self, place: usize) -> Result<i64, Refusal> {
        self.text(place).number().ok_or(Refusal::NotInteger)
    }

    fn word(&self, place: usize) -> String {
        self.text(place).to_string().to_ascii_uppercase()
    }

    fn keys(&self) -> Option<Parsed> {
        let key = self.key();
        Some(match self.name {
            "GET" => Ok(Command::Get(key)),
            "MGET" => Ok(Command::GetMany(self.args.to_vec())),
            "SET" => self.set(),
            "SETNX" => Ok(self.set_as(1, SetCondition::Absent, Lifetime::Forever, SetReply::Count)),
            "GETSET" => Ok(self.set_as(1, SetCondition::Always, Lifetime::Forever, SetReply::Old)),
            "SETEX" | "PSETEX" => self.set_with_life(),
            "MSET" | "MSETNX" => self.set_many(),
            "GETDEL" => Ok(Command::GetDel(key)),
            "GETEX" => self.get_and_expire(key),
            "APPEND" => Ok(Command::Append(key, self.text(1))),
            "DEL" | "UNLINK" => Ok(Command::Del(self.args.to_vec())),
            "DELIFEQ" => Ok(Command::DelIf(key, SetCondition::Equal(self.text(1)))),
            "DELEX" => self.delete_if(key),
            "EXISTS" | "TOUCH" => Ok(Command::Exists(self.args.to_vec())),
            "TTL" => Ok(Command::Left { key, seconds: true, absolute: false }),
            "PTTL" => Ok(Command::Left { key, seconds: false, absolute: false }),
            "EXPIRETIME" => Ok(Command::Left { key, seconds: true, absolute: true }),
            "PEXPIRETIME" => Ok(Command::Left { key, seconds: false, absolute: true }),
            "EXPIRE" | "PEXPIRE" | "EXPIREAT" | "PEXPIREAT" => self.expire(key),
            "PERSIST" => Ok(Command::Persist(key)),
            "INCR" => Ok(Command::Add(key, 1)),
            "DECR" => Ok(Command::Add(key, -1)),
            "INCRBY" => self.number(1).map(|by| Command::Add(key, by)),
            "DECRBY" => self
                .number(1)
                .and_then(|by| by.checked_neg().ok_or(Refusal::Overflow))
                .map(|by| Command::Add(key, by)),
            "TYPE" => Ok(Command::Type(key)),
            "STRLEN" => Ok(Command::Strlen(key)),
            "LPUSH" | "RPUSH" | "LPUSHX" | "RPUSHX" => Ok(Command::Push {
                key,
                values: self.args.get(1..).unwrap_or_default().to_vec(),
                left: self.name.starts_with('L'),
                only_present: self.name.ends_with('X'),
            }),
            "LLEN" => Ok(Command::ListLen(key)),
            "RENAME" | "RENAMENX" => Ok(Command::Rename {
                from: key,
                to: self.text(1),
                only_absent: self.name == "RENAMENX",
            }),
            "DBSIZE" => Ok(Command::DbSize),
            "FLUSHALL" | "FLUSHDB" => match (self.word(0).as_str(), self.args.len()) {
                ("", 0) | ("SYNC" | "ASYNC", 1) => Ok(Command::Flush),
                _ => Err(Refusal::Syntax),
            },
            "PING" if self.args.is_empty() => Ok(Command::Ping),
            _ => return None,
        })
    }

    fn set_as(&self, value: usize, only: SetCondition, life: Lifetime, reply: SetReply) -> Command {
        let (key, value) = (self.key(), self.text(value));
        Command::Set(Box::new(SetCommand { key, value, only, life, reply }))
    }

    fn set_with_life(&self) -> Parsed {
        let unit = if self.name == "SETEX" { "EX" } else { "PX" };
        Ok(self.set_as(2, SetCondition::Always, self.life_of(unit, 1)?, SetReply::Plain))
    }

    fn set_many(&self) -> Parsed {
        let (pairs, []) = self.args.as_chunks() else { return Err(Refusal::Arguments) };
        let pairs = pairs.iter().map(|[key, value]| (key.clone(), value.clone()));
        let only = if self.name == "MSETNX" { SetCondition::Absent } else { SetCondition::Always };
        Ok(Command::SetMany(pairs.collect(), only))
    }

    /// Parses the expiry at index `place`. `unit` is `EX`, `PX`, `EXAT` or `PXAT`.
    fn life_of(&self, unit: &str, place: usize) -> Result<Lifetime, Refusal> {
        let count = self.number(place)?;
        let seconds = unit.starts_with('E');
        let ms = if seconds { count.checked_mul(1_000) } else { Some(count) };
        match ms {
            Some(ms) if ms > 0 && unit.ends_with("AT") => Ok(Lifetime::Until(ms)),
            Some(ms) if ms > 0 => Ok(Lifetime::For(ms)),
            _ => Err(Refusal::ExpireTime),
        }
    }

    /// Parses `SET key value` and its options, in any order.
    fn set(&self) -> Parsed {
        let options = self.options(2)?;
        let life = options.life(self)?;
        Ok(self.set_as(1, options.only, life, options.reply))
    }

    /// Parses the options of `SET` or `GETEX` from index `from`. The expiry value is parsed later.
    fn options(&self, from: usize) -> Result<SetOptions, Refusal> {
        let sets = self.name == "SET";
        let mut options =
            SetOptions { only: SetCondition::Always, unit: None, place: 0, reply: SetReply::Plain };
        let mut place = from;
        while place < self.args.len() {
            let word = self.word(place);
            let more = place + 1 < self.args.len();
            // An option may repeat, and the last one wins. Different options exclude each other.
            let free = options.unit.as_ref().is_none_or(|unit| *unit == word);
            match word.as_str() {
                "NX" if sets
                    && matches!(options.only, SetCondition::Always | SetCondition::Absent) =>
                {
                    options.only = SetCondition::Absent;
                }
                "XX" if sets
                    && matches!(options.only, SetCondition::Always | SetCondition::Present) =>
                {
                    options.only = SetCondition::Present;
                }
                "GET" if sets => options.reply = SetReply::Old,
                "KEEPTTL" if sets && free => options.unit = Some(word),
                "PERSIST" if !sets && free => options.unit = Some(word),
                "EX" | "PX" | "EXAT" | "PXAT" if more && free => {
                    place += 1;
                    (options.unit, options.place) = (Some(word), place);
                }
                "IFEQ" if sets && more && options.may_compare(self.version.compares()) => {
                    place += 1;
                    options.only = SetCondition::Equal(self.text(place));
                }
                "IFNE"
                    if sets && more && options.may_compare(self.version.since(804, u16::MAX)) =>
                {
                    place += 1;
                    options.only = SetCondition::Unequal(self.text(place));
                }
                _ => return Err(Refusal::Syntax),
            }
            place += 1;
        }
        Ok(options)
    }

    fn get_and_expire(&self, key: Text) -> Parsed {
        let options = self.options(1)?;
        let life = match options.unit.as_deref() {
            None => Ok(None),
            // Valkey checks the expiry first. Redis checks the key first.
            Some(_) if self.version.since(u16::MAX, 900) => Ok(Some(options.life(self)?)),
            Some(_) => options.life(self).map(Some),
        };
        Ok(Command::GetEx(key, life))
    }

    fn delete_if(&self, key: Text) -> Parsed {
        match (self.word(1).as_str(), self.args.len()) {
            ("", 1) => Ok(Command::Del(vec![key])),
            ("IFEQ", 3) => Ok(Command::DelIf(key, SetCondition::Equal(self.text(2)))),
            ("IFNE", 3) => Ok(Command::DelIf(key, SetCondition::Unequal(self.text(2)))),
            _ => Err(Refusal::Syntax),
        }
    }

    fn expire(&self, key: Text) -> Parsed {
        let mut only = Bounds::default();
        for place in 2..self.args.len() {
            match self.word(place).as_str() {
                "NX" => only.absent = true,
                "XX" => only.present = true,
                "GT" => only.later = true,
                "LT" => only.earlier = true,
                _ => return Err(Refusal::Options),
            }
        }
        if (only.absent && (only.present || only.later || only.earlier))
            || (only.later && only.earlier)
        {
            return Err(Refusal::Options);
        }
        let count = self.number(1)?;
        let seconds = !self.name.starts_with('P');
        let ms = if seconds { count.checked_mul(1_000) } else { Some(count) };
        let ms = ms.ok_or(Refusal::ExpireTime)?;
        let life = if self.name.ends_with("AT") { Lifetime::Until(ms) } else { Lifetime::For(ms) };
        Ok(Command::Expire { key, life, only })
    }
}
