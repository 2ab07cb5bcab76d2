//! The commands that a program or a script can name: their arguments, and what they mean for a lock.

use super::key_commands::key_command;
use super::protocol::{Command, Lifetime, Refusal};
use super::string::Text;
use super::version::Version;

/// A longer TTL counts as 1,000 years, which fits the simulator's microseconds. No run can tell.
pub(super) const LONGEST_TTL_MS: i64 = 1_000 * 365 * 24 * 3_600_000;

/// An argument after the key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Slot {
    /// What the key gets.
    Value,
    /// What the key is compared with.
    Expected,
    Seconds,
    Milliseconds,
    Number,
}

/// What a command does to its key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Effect {
    Sets,
    Expires,
    Deletes,
    /// It reads the value.
    Gets,
    /// It adds 1.
    Increments,
    /// It adds another number, or subtracts.
    Adds,
    /// It reads something else than the value.
    Other,
}

#[derive(Debug)]
pub(super) struct Signature {
    pub name: &'static str,
    pub effect: Effect,
    pub slots: &'static [Slot],
    /// They follow the slots in any order.
    pub options: &'static [(&'static str, Option<Slot>)],
}

const fn plain(name: &'static str, effect: Effect, slots: &'static [Slot]) -> Signature {
    Signature { name, effect, slots, options: &[] }
}

const SET_OPTIONS: &[(&str, Option<Slot>)] = &[
    ("NX", None),
    ("XX", None),
    ("IFEQ", Some(Slot::Expected)),
    ("GET", None),
    ("EX", Some(Slot::Seconds)),
    ("PX", Some(Slot::Milliseconds)),
    ("EXAT", Some(Slot::Number)),
    ("PXAT", Some(Slot::Number)),
    ("KEEPTTL", None),
];
const BOUNDS: &[(&str, Option<Slot>)] = &[("NX", None), ("XX", None), ("GT", None), ("LT", None)];

pub(super) static SIGNATURES: [Signature; 18] = [
    Signature { options: SET_OPTIONS, ..plain("SET", Effect::Sets, &[Slot::Value]) },
    plain("SETNX", Effect::Sets, &[Slot::Value]),
    plain("SETEX", Effect::Sets, &[Slot::Seconds, Slot::Value]),
    plain("PSETEX", Effect::Sets, &[Slot::Milliseconds, Slot::Value]),
    plain("GETSET", Effect::Sets, &[Slot::Value]),
    plain("GET", Effect::Gets, &[]),
    plain("DEL", Effect::Deletes, &[]),
    plain("UNLINK", Effect::Deletes, &[]),
    Signature {
        options: &[("IFEQ", Some(Slot::Expected))],
        ..plain("DELEX", Effect::Deletes, &[])
    },
    Signature { options: BOUNDS, ..plain("EXPIRE", Effect::Expires, &[Slot::Seconds]) },
    Signature { options: BOUNDS, ..plain("PEXPIRE", Effect::Expires, &[Slot::Milliseconds]) },
    plain("TTL", Effect::Other, &[]),
    plain("PTTL", Effect::Other, &[]),
    plain("EXISTS", Effect::Other, &[]),
    plain("INCR", Effect::Increments, &[]),
    plain("DECR", Effect::Adds, &[]),
    plain("INCRBY", Effect::Adds, &[Slot::Number]),
    plain("DECRBY", Effect::Adds, &[Slot::Number]),
];

impl Signature {
    pub fn of(name: &str) -> Option<&'static Signature> {
        SIGNATURES.iter().find(|own| own.name.eq_ignore_ascii_case(name))
    }

    /// Whether every argument is a key.
    pub fn has_many_keys(&self) -> bool {
        matches!(self.name, "DEL" | "UNLINK" | "EXISTS")
    }

    /// The command that a server of this version reads. The first argument is the key.
    pub fn command(&self, args: &[Text], version: Version) -> Command {
        let (least, is_open) =
            (1 + self.slots.len(), self.has_many_keys() || !self.options.is_empty());
        if self.name == "DELEX" && !version.since(804, 902) {
            return Command::Rejected(Refusal::Unknown);
        } else if args.len() < least || args.len() > least && !is_open {
            return Command::Rejected(Refusal::Arguments);
        }
        let parsed = key_command(self.name, args, version).and_then(Result::ok);
        let mut command = parsed.unwrap_or(Command::Rejected(Refusal::Syntax));
        let life = match &mut command {
            Command::Set(set) => &mut set.life,
            Command::Expire { life, .. } => life,
            _ => return command,
        };
        if let Lifetime::For(ms) | Lifetime::Until(ms) = life {
            *ms = LONGEST_TTL_MS.min(*ms);
        }
        command
    }
}
