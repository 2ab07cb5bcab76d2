//! The Redis and Redlock systems: their servers and client libraries.
//!
//! Redis uses one master, and Redlock a majority of masters. Settings select the correct client or
//! a known faulty one.

use std::rc::Rc;

use super::client::RedisClient;
use super::config::Start;
use super::persistence::{Fsync, Persistence, default_save};
use super::presets::PROFILES;
use super::redlock_client::RedlockClient;
use super::rules::{REDLOCK_RULES, SERVER_RULES};
use super::server::Server;
use super::settings::{REDLOCK_SETTINGS, SETTINGS};
use super::version::Version;
use crate::sim::{Actor, ProcId};
use crate::systems::{
    AdminCommand, Group, LockClient, Locks, Preset, Rules, Setting, Settings, System, UNORDERED,
};

/// One Redis server, as node `redis-a`, and its replicas.
#[derive(Clone, Copy, Debug)]
pub struct Redis;

impl System for Redis {
    fn name(&self) -> &'static str {
        "redis"
    }

    fn about(&self) -> &'static str {
        "One Redis server with keys that end by its wall clock, as node `redis-a`, and up to two \
         replicas of it."
    }

    fn token_word(&self) -> &'static str {
        UNORDERED
    }

    fn token_word_under(&self, settings: &Settings) -> &'static str {
        match settings.word("lock.acquire") {
            "script" | "set-then-incr" => "counter",
            _ => self.token_word(),
        }
    }

    fn settings(&self) -> &'static [Setting] {
        SETTINGS
    }

    fn rules(&self) -> &'static [Rules] {
        &[SERVER_RULES]
    }

    fn exclusive(&self) -> Option<&'static str> {
        Some(EXCLUSIVE)
    }

    fn cannot(&self, settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        let alone = settings.word("redis.replicas") == "0";
        let lead = matches!(order, AdminCommand::Lead { .. });
        (lead && alone).then_some("there is no replica; `redis.replicas` says how many there are")
    }

    fn servers(
        &self,
        settings: &Settings,
        locks: usize,
        first: ProcId,
    ) -> Vec<(String, String, Box<dyn Actor<Locks>>)> {
        let server = || Server::new(start(settings)).with_locks(locks, 1, settings);
        let replicas: u16 = settings.word("redis.replicas").parse().unwrap_or(0);
        if replicas == 0 {
            return vec![("redis-a".into(), "Redis".into(), Box::new(server()))];
        }
        let lanes: Rc<[ProcId]> = (first.0..=first.0 + replicas).map(ProcId).collect();
        let one = |place| named(place, Box::new(server().among(lanes.clone(), place)));
        (0..lanes.len()).map(one).collect()
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(RedisClient::new(settings, servers[0]))
    }
}

/// Independent Redis masters, as nodes `redis-a` to `redis-g`.
#[derive(Clone, Copy, Debug)]
pub struct Redlock;

impl System for Redlock {
    fn name(&self) -> &'static str {
        "redlock"
    }

    fn about(&self) -> &'static str {
        "Independent Redis masters that know nothing of each other, of which a majority grants a lock."
    }

    fn token_word(&self) -> &'static str {
        UNORDERED
    }

    fn settings(&self) -> &'static [Setting] {
        REDLOCK_SETTINGS
    }

    fn presets(&self) -> &'static [Preset] {
        PROFILES
    }

    fn rules(&self) -> &'static [Rules] {
        &[REDLOCK_RULES, SERVER_RULES]
    }

    fn exclusive(&self) -> Option<&'static str> {
        Some(EXCLUSIVE)
    }

    fn cannot(&self, _settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        let lead = matches!(order, AdminCommand::Lead { .. });
        lead.then_some("its masters know nothing of each other, and none has a replica")
    }

    fn group(&self) -> Option<Group> {
        Some(Group { name: "Redis masters", each: "Redis " })
    }

    fn servers(
        &self,
        settings: &Settings,
        locks: usize,
        _first: ProcId,
    ) -> Vec<(String, String, Box<dyn Actor<Locks>>)> {
        let count: usize = settings.word("redlock.masters").parse().unwrap_or(5);
        let master = |place| {
            let server = Server::new(start(settings));
            named(place, Box::new(server.with_locks(locks, count, settings)))
        };
        (0..count).map(master).collect()
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(RedlockClient::new(settings, servers))
    }
}

/// The reason why Redis has no shared locks.
const EXCLUSIVE: &str = "a lock on Redis is one key, which one client has";

/// Gives the server at this index its id and label: `redis-a`, `Redis A`.
fn named(place: usize, server: Box<dyn Actor<Locks>>) -> (String, String, Box<dyn Actor<Locks>>) {
    let letter = char::from(b'a' + (place % 26) as u8);
    let label = format!("Redis {}", letter.to_ascii_uppercase());
    (format!("redis-{letter}"), label, server)
}

fn start(settings: &Settings) -> Start {
    let version = match settings.word("redis.version") {
        "redis-8.4" => Version::REDIS_8_4,
        "valkey-9.1" => Version::VALKEY_9_1,
        _ => Version::REDIS_7_0,
    };
    let stays_out = settings.span("redis.restart_delay");
    Start { version, persistence: persistence(settings), master: None, stays_out }
}

fn persistence(settings: &Settings) -> Persistence {
    let log = |fsync| Persistence { append_only: true, fsync, ..Persistence::none() };
    match settings.word("redis.files") {
        "rdb" => Persistence { save: default_save(), ..Persistence::none() },
        "aof-everysec" => log(Fsync::EverySecond),
        "aof-always" => log(Fsync::Always),
        _ => Persistence::none(),
    }
}
