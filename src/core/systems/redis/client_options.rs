//! The options of the client for a single Redis, read from the settings.

use crate::sim::Micros;
use crate::systems::Settings;
use crate::systems::client::DeadlineStart;

/// The way a client acquires a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum AcquireMethod {
    SetNxPx,
    SetnxThenExpire,
    SetThenIncr,
    Script,
    Reentrant,
    ReentrantFenced,
}

/// The way a client releases a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ReleaseMethod {
    Compare,
    Del,
    GetThenDel,
}

/// The way a client extends a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ExtendMethod {
    Compare,
    Pexpire,
    Set,
    SetIfPresent,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct RedisOptions {
    pub(super) ttl: Option<Micros>,
    pub(super) retry: Micros,
    pub(super) jitter: Micros,
    pub(super) timeout: Micros,
    pub(super) cleans: bool,
    /// The most attempts of one acquire. 0 sets no limit.
    pub(super) tries: u64,
    pub(super) has_watchdog: bool,
    pub(super) subscribes: bool,
    pub(super) shortest_hold: Micros,
    pub(super) counts: DeadlineStart,
    pub(super) taking: AcquireMethod,
    pub(super) giving: ReleaseMethod,
    pub(super) extending: ExtendMethod,
    /// `WAIT` settings: the number of replicas, the timeout, and whether a lower count fails the
    /// attempt.
    pub(super) replicas: i64,
    pub(super) wait: Micros,
    pub(super) minds: bool,
    /// As redis-py, the client keeps one value for all tries of an acquire, and cannot renew a lock
    /// that has no TTL.
    pub(super) is_redis_py: bool,
}

impl RedisOptions {
    pub(super) fn is_reentrant(&self) -> bool {
        matches!(self.taking, AcquireMethod::Reentrant | AcquireMethod::ReentrantFenced)
    }

    pub(super) fn of(settings: &Settings) -> RedisOptions {
        RedisOptions {
            ttl: settings.optional_duration("lock.ttl"),
            retry: settings.duration("acquire.retry"),
            jitter: settings.duration("acquire.jitter"),
            timeout: settings.duration("request.timeout"),
            replicas: settings.choice("lock.wait").parse().unwrap_or(0),
            wait: settings.duration("lock.wait_timeout"),
            minds: settings.choice("lock.wait_rule") != "careless",
            is_redis_py: settings.choice("redis.profile") == "redis-py",
            tries: settings.count("lock.tries"),
            has_watchdog: settings.choice("lock.watchdog") == "on",
            subscribes: settings.choice("acquire.wait") == "queue",
            shortest_hold: settings.duration("lock.shortest_hold"),
            cleans: settings.choice("lock.unknown") == "delete",
            counts: DeadlineStart::of(settings.choice("lock.deadline")),
            taking: match settings.choice("lock.acquire") {
                "setnx-then-expire" => AcquireMethod::SetnxThenExpire,
                "set-then-incr" => AcquireMethod::SetThenIncr,
                "script" => AcquireMethod::Script,
                "reentrant" => AcquireMethod::Reentrant,
                "reentrant-fenced" => AcquireMethod::ReentrantFenced,
                _ => AcquireMethod::SetNxPx,
            },
            giving: match settings.choice("lock.release") {
                "del" => ReleaseMethod::Del,
                "get-then-del" => ReleaseMethod::GetThenDel,
                _ => ReleaseMethod::Compare,
            },
            extending: match settings.choice("lock.extend") {
                "pexpire" => ExtendMethod::Pexpire,
                "set" => ExtendMethod::Set,
                "set-xx" => ExtendMethod::SetIfPresent,
                _ => ExtendMethod::Compare,
            },
        }
    }
}
