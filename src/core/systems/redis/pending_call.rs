//! A pending request of the client for a single Redis, and the commands that it stands for.

use super::client_options::{AcquireMethod, ExtendMethod, RedisOptions};
use super::named_calls::NamedCall;
use super::protocol::{Bounds, Command, Lifetime, ScriptCall, SetCommand, SetCondition, SetReply};
use super::scripts::Script;
use super::string::Text;
use super::testimony::LockKeys;
use crate::judge::{Ask, LockId, Testimony};
use crate::sim::{ClockKind, ConnId, Local, Micros};
use crate::systems::{ClientCx, asks};

/// The purpose of a pending request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum CallPurpose {
    /// Sets the key.
    Set,
    /// Sets the key's expiry in a second request.
    Expire,
    /// Increments the token counter in a second request.
    Count,
    /// Waits until replicas have the key.
    Wait,
    /// Reads the key's value before deleting it.
    Look,
    /// Extends the lock.
    Extend,
    /// Releases the lock.
    Release,
    /// Backs off before the next attempt.
    Rest,
    /// Deletes the key that an unanswered attempt may have set. No task waits for the reply.
    Clean,
    /// Releases a lock that too few replicas have. No task waits for the reply.
    Return,
    /// Asks a server that turned out to be a replica for its master. No task waits for the reply.
    Role,
    /// Runs a command that the program names.
    Named(NamedCall),
    /// Subscribes to the lock's channel.
    Subscribe,
    /// Sleeps until a message on that channel, or until the holder's TTL has passed.
    Listen,
    /// The watchdog sleeps until its next renewal.
    WatchdogRest,
    /// The watchdog extends the lock. No task waits for the reply.
    WatchdogExtend,
}

impl CallPurpose {
    /// Whether a request is on its way. The other purposes only wait for a timer.
    pub fn is_sent(self) -> bool {
        !matches!(self, CallPurpose::Rest | CallPurpose::Listen | CallPurpose::WatchdogRest)
    }

    pub fn is_watchdog(self) -> bool {
        matches!(self, CallPurpose::WatchdogRest | CallPurpose::WatchdogExtend)
    }
}

/// A pending request.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingCall {
    pub task: usize,
    pub lock: LockId,
    pub step: CallPurpose,
    /// The lock value of this attempt.
    pub value: i64,
    /// The start of the attempt, on the clock that measures the client's own deadline.
    pub sent: Local,
    /// The requested TTL, fixed at the start of the attempt. `None` for a key without expiry.
    pub ttl: Option<Micros>,
    /// The deadline of the whole acquire.
    pub until: Option<Local>,
    /// The number of earlier attempts.
    pub tries: u64,
    /// The connection that carried the request.
    pub conn: Option<ConnId>,
    /// The counter value, if it serves as the token.
    pub counted: Option<i64>,
}

impl PendingCall {
    /// The time until the deadline of the whole acquire, or `span` if that is shorter.
    pub fn patience(&self, cx: &ClientCx, span: Option<Micros>) -> Option<Micros> {
        let left = self.until.map(|until| cx.clock(ClockKind::Mono).until(until));
        span.into_iter().chain(left).min()
    }

    /// What the judge hears when the request is sent.
    pub fn testimony(&self, cx: &ClientCx, timeout: Micros) -> Option<Testimony> {
        let ask = match self.step {
            CallPurpose::Set => {
                let within = self.patience(cx, Some(timeout));
                return asks(self.lock, Ask::Acquire, self.tries == 0, within);
            }
            CallPurpose::Count => Ask::Token,
            CallPurpose::Look => Ask::Holder,
            CallPurpose::Extend | CallPurpose::WatchdogExtend => Ask::Renew,
            CallPurpose::Release | CallPurpose::Return => Ask::Release,
            CallPurpose::Named(call) => call.ask?,
            _ => return None,
        };
        asks(self.lock, ask, true, Some(timeout))
    }

    /// The requested TTL in whole milliseconds.
    fn ms(&self) -> i64 {
        i64::try_from(self.ttl.unwrap_or_default().0 / 1_000).unwrap_or(i64::MAX)
    }

    pub fn acquire(&self, options: &RedisOptions) -> Command {
        let counter = || Some(LockKeys::counter(self.lock));
        match (options.taking, self.ttl) {
            (AcquireMethod::SetNxPx | AcquireMethod::SetThenIncr, Some(_)) => {
                self.set(SetCondition::Absent)
            }
            (AcquireMethod::Script, Some(_)) => self.script(Script::Acquire, counter()),
            (AcquireMethod::Script, None) => self.script(Script::AcquireForever, counter()),
            (AcquireMethod::Reentrant, _) => self.script(Script::AddHold, None),
            (AcquireMethod::ReentrantFenced, _) => self.script(Script::AddHold, counter()),
            _ => {
                let (only, life) = (SetCondition::Absent, Lifetime::Forever);
                let reply = if options.is_redis_py { SetReply::Plain } else { SetReply::Count };
                let (key, value) = (LockKeys::lock(self.lock), Text::Number(self.value));
                Command::Set(Box::new(SetCommand { key, value, only, life, reply }))
            }
        }
    }

    pub fn extend(&self, options: &RedisOptions) -> Command {
        match options.extending {
            _ if options.is_reentrant() => self.script(Script::ExtendHold, None),
            ExtendMethod::Compare => self.script(Script::Extend, None),
            ExtendMethod::Pexpire => self.pexpire(),
            ExtendMethod::Set => self.set(SetCondition::Always),
            ExtendMethod::SetIfPresent => self.set(SetCondition::Present),
        }
    }

    /// The release that compares the owner.
    pub fn release(&self, options: &RedisOptions) -> Command {
        match options.is_reentrant() {
            true => self.script(Script::DropHold, Some(LockKeys::channel(self.lock))),
            false => self.script(Script::Release, None),
        }
    }

    pub fn pexpire(&self) -> Command {
        let (key, only) = (LockKeys::lock(self.lock), Bounds::default());
        Command::Expire { key, life: Lifetime::For(self.ms()), only }
    }

    fn set(&self, only: SetCondition) -> Command {
        Command::set_for(LockKeys::lock(self.lock), Text::Number(self.value), only, self.ms())
    }

    fn script(&self, script: Script, second_key: Option<Text>) -> Command {
        let (mut keys, mut args) =
            (vec![LockKeys::lock(self.lock)], vec![Text::Number(self.value)]);
        keys.extend(second_key);
        if script != Script::Release && self.ttl.is_some() {
            args.push(Text::Number(self.ms()));
        }
        Command::Eval(script, ScriptCall { keys, args })
    }
}
