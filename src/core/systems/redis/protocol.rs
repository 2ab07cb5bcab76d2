//! The commands, replies and errors of the simulated Redis, as closed sets.
//!
//! The conformance code parses commands from text and reports those that are not modelled.

use std::rc::Rc;

use super::config::ConfigParameter;
use super::scripts::Script;
use super::string::Text;
use crate::sim::ProcId;

/// An error reply. Clients tell errors apart by the first word.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the texts say it")]
pub enum Refusal {
    Unknown,
    Arguments,
    Subcommand,
    Syntax,
    NotInteger,
    Overflow,
    ExpireTime,
    Options,
    WrongType,
    ReadOnly,
    NoReplicas,
    NoScript,
    Memory,
    Aborted,
    ExecAlone,
    DiscardAlone,
    Nested,
    WatchInside,
    Inside,
    Timeout,
    WaitOnReplica,
    NoAppendOnly,
    ScriptArguments,
    SubscriberOnly,
    FailOver,
    Setting,
    NoKey,
}

impl Refusal {
    /// The server's error text, without the details about the command.
    pub const fn text(self) -> &'static str {
        match self {
            Refusal::Unknown => "ERR unknown command",
            Refusal::Arguments => "ERR wrong number of arguments",
            Refusal::Subcommand => "ERR unknown subcommand",
            Refusal::Syntax => "ERR syntax error",
            Refusal::NotInteger => "ERR value is not an integer or out of range",
            Refusal::Overflow => "ERR increment or decrement would overflow",
            Refusal::ExpireTime => "ERR invalid expire time",
            Refusal::Options => "ERR options are not compatible",
            Refusal::WrongType => {
                "WRONGTYPE Operation against a key holding the wrong kind of value"
            }
            Refusal::ReadOnly => "READONLY You can't write against a read only replica.",
            Refusal::NoReplicas => "NOREPLICAS Not enough good replicas to write.",
            Refusal::NoScript => "NOSCRIPT No matching script.",
            Refusal::Memory => "OOM command not allowed when used memory > 'maxmemory'.",
            Refusal::Aborted => "EXECABORT Transaction discarded because of previous errors.",
            Refusal::ExecAlone => "ERR EXEC without MULTI",
            Refusal::DiscardAlone => "ERR DISCARD without MULTI",
            Refusal::Nested => "ERR MULTI calls can not be nested",
            Refusal::WatchInside => "ERR WATCH inside MULTI is not allowed",
            Refusal::Inside => "ERR Command not allowed inside a transaction",
            Refusal::Timeout => "ERR timeout is negative",
            Refusal::WaitOnReplica => "ERR WAIT cannot be used with replica instances.",
            Refusal::NoAppendOnly => {
                "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled."
            }
            Refusal::ScriptArguments => {
                "ERR Lua redis lib command arguments must be strings or integers"
            }
            Refusal::SubscriberOnly => "ERR Can't execute this in the context of a subscriber",
            Refusal::FailOver => "ERR FAILOVER is not possible here",
            Refusal::Setting => "ERR CONFIG SET failed",
            Refusal::NoKey => "ERR no such key",
        }
    }

    /// The error code, which is the first word.
    pub fn kind(self) -> &'static str {
        self.text().split(' ').next().unwrap_or_default()
    }
}

/// The condition of a `SET`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SetCondition {
    /// Always.
    Always,
    /// `NX`: the key does not exist.
    Absent,
    /// `XX`: the key exists.
    Present,
    /// `IFEQ`: the key has this value.
    Equal(Text),
    /// `IFNE`: the key has another value or does not exist.
    Unequal(Text),
}

/// A key's lifetime.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lifetime {
    /// No expiry.
    Forever,
    /// Keeps the current expiry.
    Kept,
    /// Expires this many milliseconds from now.
    For(i64),
    /// Expires at this wall-clock time, in milliseconds.
    Until(i64),
}

/// The reply format of a `SET`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SetReply {
    /// `OK`, or nil.
    Plain,
    /// 1, or 0.
    Count,
    /// The previous value.
    Old,
}

/// `SET` with all its options, and its older forms.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SetCommand {
    /// The key.
    pub key: Text,
    /// The new value.
    pub value: Text,
    /// The condition.
    pub only: SetCondition,
    /// The lifetime.
    pub life: Lifetime,
    /// The reply format.
    pub reply: SetReply,
}

impl SetCommand {
    /// The message name. It distinguishes an acquire from a plain write.
    const fn name(&self) -> &'static str {
        match (&self.only, self.life, self.reply) {
            (SetCondition::Absent, Lifetime::Forever, SetReply::Count) => "SETNX",
            (SetCondition::Absent, Lifetime::For(_), _) => "SET NX PX",
            (SetCondition::Absent, ..) => "SET NX",
            _ => "SET",
        }
    }
}

impl Command {
    /// `SET key value PX ms`, optionally with `NX`. Acquires a lock or sets it again.
    pub fn set_for(key: Text, value: Text, only: SetCondition, ms: i64) -> Command {
        let (life, reply) = (Lifetime::For(ms), SetReply::Plain);
        Command::Set(Box::new(SetCommand { key, value, only, life, reply }))
    }
}

/// The conditions of `PEXPIRE` and its relatives.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Bounds {
    /// `NX`: only if the key has no expiry.
    pub absent: bool,
    /// `XX`: only if the key has an expiry.
    pub present: bool,
    /// `GT`: only if the new expiry is later. No expiry counts as infinitely late.
    pub later: bool,
    /// `LT`: only if the new expiry is earlier.
    pub earlier: bool,
}

/// A script's keys and arguments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptCall {
    /// `KEYS`.
    pub keys: Vec<Text>,
    /// `ARGV`.
    pub args: Vec<Text>,
}

/// A command.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are those of the commands")]
pub enum Command {
    Ping,
    Get(Text),
    Set(Box<SetCommand>),
    SetMany(Vec<(Text, Text)>, SetCondition),
    GetMany(Vec<Text>),
    GetDel(Text),
    /// `None` keeps the expiry. An invalid time is an error only if the key exists.
    GetEx(Text, Result<Option<Lifetime>, Refusal>),
    Append(Text, Text),
    Del(Vec<Text>),
    /// Deletes the key if its value equals, or differs from, the given one.
    DelIf(Text, SetCondition),
    Exists(Vec<Text>),
    /// `TTL`, `PTTL`, `EXPIRETIME`, `PEXPIRETIME`.
    Left {
        key: Text,
        seconds: bool,
        absolute: bool,
    },
    Expire {
        key: Text,
        life: Lifetime,
        only: Bounds,
    },
    Persist(Text),
    Add(Text, i64),
    Type(Text),
    Strlen(Text),
    Push {
        key: Text,
        values: Vec<Text>,
        left: bool,
        only_present: bool,
    },
    ListLen(Text),
    Rename {
        from: Text,
        to: Text,
        only_absent: bool,
    },
    DbSize,
    Flush,
    Eval(Script, ScriptCall),
    /// `None` stands for the hash of an unknown script.
    EvalSha(Option<Script>, ScriptCall),
    ScriptLoad(Script),
    ScriptExists(Vec<Option<Script>>),
    ScriptFlush,
    Multi,
    Exec,
    Discard,
    Watch(Vec<Text>),
    Unwatch,
    Wait {
        replicas: i64,
        timeout: i64,
    },
    WaitAof {
        local: i64,
        replicas: i64,
        timeout: i64,
    },
    Role,
    /// None is `NO ONE`.
    ReplicaOf(Option<ProcId>),
    FailOver(Option<ProcId>),
    Pause {
        ms: i64,
        writes_only: bool,
    },
    Unpause,
    /// Subscribes to channels, or to patterns if the flag is set.
    Subscribe(Vec<Text>, bool),
    /// An empty list unsubscribes from all.
    Unsubscribe(Vec<Text>, bool),
    Publish(Text, Text),
    Configure(Vec<ConfigParameter>),
    Save,
    /// Whether to save first. With `None`, the save points decide.
    Shutdown(Option<bool>),
    ActiveExpire(bool),
    /// A command unknown to this version, or with the wrong number of arguments. The server refuses
    /// it before any other check.
    Rejected(Refusal),
    /// A command that fails only when it is executed.
    Malformed {
        refusal: Refusal,
        writes: bool,
    },
}

impl Command {
    /// The message name.
    pub const fn name(&self) -> &'static str {
        match self {
            Command::Ping => "PING",
            Command::Get(_) | Command::GetMany(_) => "GET",
            Command::Set(set) => set.name(),
            Command::SetMany(..) => "SET",
            Command::GetDel(_) => "GETDEL",
            Command::GetEx(..) => "GETEX",
            Command::Append(..) => "APPEND",
            Command::Del(_) => "DEL",
            Command::DelIf(..) => "DEL IFEQ",
            Command::Exists(_) => "EXISTS",
            Command::Left { .. } => "TTL",
            Command::Expire { .. } => "EXPIRE",
            Command::Persist(_) => "PERSIST",
            Command::Add(..) => "INCR",
            Command::Type(_) => "TYPE",
            Command::Strlen(_) => "STRLEN",
            Command::Push { .. } => "PUSH",
            Command::ListLen(_) => "LLEN",
            Command::Rename { .. } => "RENAME",
            Command::DbSize => "DBSIZE",
            Command::Flush => "FLUSHALL",
            Command::Eval(script, _) => script.name(),
            Command::EvalSha(Some(script), _) => script.name(),
            Command::EvalSha(None, _) => "EVALSHA",
            Command::ScriptLoad(_) | Command::ScriptExists(_) | Command::ScriptFlush => "SCRIPT",
            Command::Multi => "MULTI",
            Command::Exec => "EXEC",
            Command::Discard => "DISCARD",
            Command::Watch(_) => "WATCH",
            Command::Unwatch => "UNWATCH",
            Command::Wait { .. } => "WAIT",
            Command::WaitAof { .. } => "WAITAOF",
            Command::Role => "ROLE",
            Command::ReplicaOf(_) => "REPLICAOF",
            Command::FailOver(_) => "FAILOVER",
            Command::Pause { .. } | Command::Unpause => "CLIENT",
            Command::Subscribe(..) => "SUBSCRIBE",
            Command::Unsubscribe(..) => "UNSUBSCRIBE",
            Command::Publish(..) => "PUBLISH",
            Command::Configure(_) => "CONFIG",
            Command::Save => "SAVE",
            Command::Shutdown(_) => "SHUTDOWN",
            Command::ActiveExpire(_) => "DEBUG",
            Command::Rejected(_) | Command::Malformed { .. } => "wrong command",
        }
    }

    /// Whether the server classifies this as a write command.
    pub const fn writes(&self) -> bool {
        match self {
            Command::Malformed { writes, .. } => *writes,
            Command::Set(_)
            | Command::SetMany(..)
            | Command::GetDel(_)
            | Command::GetEx(..)
            | Command::Append(..)
            | Command::Del(_)
            | Command::DelIf(..)
            | Command::Expire { .. }
            | Command::Persist(_)
            | Command::Add(..)
            | Command::Push { .. }
            | Command::Rename { .. }
            | Command::Flush => true,
            _ => false,
        }
    }

    /// Whether the command's effect can reach a replica: writes, scripts and published messages.
    pub const fn may_replicate(&self) -> bool {
        matches!(self, Command::Eval(..) | Command::EvalSha(..) | Command::Publish(..))
            || self.writes()
    }

    /// Whether the command can allocate memory.
    pub const fn grows(&self) -> bool {
        match self {
            Command::Malformed { writes, .. } => *writes,
            Command::Set(_)
            | Command::SetMany(..)
            | Command::Append(..)
            | Command::Add(..)
            | Command::Push { .. } => true,
            _ => false,
        }
    }

    /// Whether the command is forbidden in a transaction.
    pub const fn stands_alone(&self) -> bool {
        matches!(self, Command::Save | Command::Shutdown(_))
    }

    /// Whether the command runs immediately, even inside a transaction.
    pub const fn is_never_queued(&self) -> bool {
        matches!(self, Command::Multi | Command::Exec | Command::Discard | Command::Watch(_))
    }
}

/// A server's reply.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reply {
    /// A simple string such as `OK`.
    Word(&'static str),
    /// A number.
    Number(i64),
    /// A bulk string.
    Bulk(Text),
    /// The nil string.
    Nil,
    /// The nil array: a transaction was not executed.
    NilArray,
    /// An array of replies.
    Array(Vec<Reply>),
    /// An error.
    Error(Refusal),
}

impl Reply {
    /// `OK`.
    pub const OK: Reply = Reply::Word("OK");

    /// A bulk string, or nil for a missing key.
    pub fn bulk(text: Option<Text>) -> Reply {
        text.map_or(Reply::Nil, Reply::Bulk)
    }

    /// The refusal of a re-entrant lock, with the holder's TTL as `PTTL` gives it.
    pub(super) fn taken(ms: i64) -> Reply {
        Reply::Array(vec![Reply::Word("taken"), Reply::Number(ms)])
    }

    /// The TTL in such a refusal.
    pub(super) fn taken_for(&self) -> Option<i64> {
        let Reply::Array(parts) = self else { return None };
        if let [Reply::Word("taken"), Reply::Number(ms)] = parts[..] { Some(ms) } else { None }
    }

    /// Whether a lock library takes this for a refusal.
    pub(super) fn is_no(&self) -> bool {
        matches!(self, Reply::Nil | Reply::Number(0) | Reply::Error(_))
    }

    /// 1 or 0.
    pub fn yes(yes: bool) -> Reply {
        Reply::Number(i64::from(yes))
    }

    /// The message name.
    pub fn name(&self) -> &'static str {
        match self {
            Reply::Word(word) => word,
            Reply::Number(0) => "0",
            Reply::Number(1) => "1",
            Reply::Number(_) => "number",
            Reply::Bulk(_) => "value",
            Reply::Nil | Reply::NilArray => "nil",
            Reply::Array(_) if self.taken_for().is_some() => "taken",
            Reply::Array(_) => "array",
            Reply::Error(refusal) => refusal.kind(),
        }
    }
}

/// A message between a client and a server.
#[derive(Clone, Debug)]
pub enum Packet {
    /// A command.
    Ask(Rc<Command>),
    /// The reply to a command.
    Answer(Reply),
    /// An unsolicited message from the server.
    Push(Reply),
    /// The sender is now the master, through the failover with this number.
    Moved(u32),
    /// The client closes the connection. The server reads earlier messages first.
    Close,
}
