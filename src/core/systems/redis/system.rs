//! The Redis and Redlock systems: their servers and client libraries.
//!
//! Redis uses one master, and Redlock a majority of masters. Settings select the correct client or
//! a known faulty one.

use std::rc::Rc;

use super::client::RedisClient;
use super::config::Start;
use super::events::{EVENTS, NO_NODE, PAST_EXPIRY, VOTES};
use super::key_names::key_taken_by;
use super::labels::label;
use super::persistence::{Fsync, Persistence, default_save};
use super::presets::LIBRARIES;
use super::redlock_client::RedlockClient;
use super::redlock_presets::PROFILES;
use super::redlock_words::{NodeCommand, REDLOCK_WORDS};
use super::rules::{LIBRARY_RULES, REDLOCK_RULES, SERVER_RULES};
use super::server::Server;
use super::settings::{REDLOCK_SETTINGS, SETTINGS};
use super::version::Version;
use super::wording::wording;
use super::words::{WORDS, missing};
use crate::judge::EventSpec;
use crate::sim::Micros;
use crate::sim::{Cut, Expr, ProcId, statements};
use crate::systems::label::Labeller;
use crate::systems::mechanism::TokenOrder;
use crate::systems::steps::Step;
use crate::systems::{
    AdminCommand, Deployment, Example, Group, LockClient, OwnOp, OwnWord, Preset, Rules,
    ServerSpec, Setting, Settings, System, UNORDERED, Wording,
};

/// One Redis server, as node `redis-a`, and its replicas.
#[derive(Clone, Copy, Debug)]
pub struct Redis;

impl System for Redis {
    fn name(&self) -> &'static str {
        "redis"
    }

    fn about(&self) -> &'static str {
        "One Redis server expires keys by its wall clock. Its node is `redis-a`, and it can have \
         up to two replicas."
    }

    fn token_order(&self, settings: &Settings) -> TokenOrder {
        match settings.choice("lock.acquire") {
            "script" | "set-then-incr" | "reentrant-fenced" => TokenOrder::Rising,
            _ => TokenOrder::Unordered,
        }
    }

    fn wording(&self, settings: &Settings) -> Wording {
        let counts = self.token_order(settings) == TokenOrder::Rising;
        wording(if counts { "token" } else { UNORDERED })
    }

    fn labeller(&self) -> Labeller {
        label
    }

    fn settings(&self) -> &'static [Setting] {
        SETTINGS
    }

    fn presets(&self) -> &'static [Preset] {
        LIBRARIES
    }

    fn events(&self) -> &'static [EventSpec] {
        EVENTS
    }

    fn renews_itself(&self, settings: &Settings) -> bool {
        settings.choice("lock.watchdog") == "on"
    }

    fn words(&self) -> &'static [OwnWord] {
        WORDS
    }

    fn cut(&self) -> Cut {
        statements
    }

    fn script_checks_owner(&self, statement: &str) -> bool {
        super::lua::checks_owner(statement)
    }

    fn key_taken_by<'l>(&self, line: &'l str) -> Option<&'l str> {
        key_taken_by(line)
    }

    fn cannot_run(&self, settings: &Settings, op: &OwnOp) -> Option<&'static str> {
        missing(start(settings).version, op)
    }

    fn rules(&self) -> &'static [Rules] {
        &[SERVER_RULES, LIBRARY_RULES]
    }

    fn examples(&self) -> &'static [Example] {
        &[Example {
            settings: &[("redis.replicas", "1")],
            edits: &["at 1s fail-over redis-a to redis-b"],
            ..Example::COUNTER
        }]
    }

    fn exclusive(&self) -> Option<&'static str> {
        Some(EXCLUSIVE)
    }

    fn cannot(&self, settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        let alone = settings.choice("redis.replicas") == "0";
        order.refusal(alone.then_some("there is no replica; add one with `redis.replicas`"))
    }

    fn servers(&self, settings: &Settings, locks: usize, first: ProcId) -> Vec<ServerSpec> {
        let server = || Server::new(start(settings)).with_locks(locks, 1, settings);
        let replicas: u16 = settings.choice("redis.replicas").parse().unwrap_or(0);
        if replicas == 0 {
            return vec![ServerSpec::new("redis-a", "Redis", Box::new(server()))];
        }
        let lanes: Rc<[ProcId]> = (first.0..=first.0 + replicas).map(ProcId).collect();
        let one = |place| {
            ServerSpec::lettered(
                "redis",
                "Redis",
                place,
                Box::new(server().among(lanes.clone(), place)),
            )
        };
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
        "Several Redis nodes run independently. A client holds the lock when a majority of them \
         grants it."
    }

    fn wording(&self, _settings: &Settings) -> Wording {
        wording(UNORDERED)
    }

    fn labeller(&self) -> Labeller {
        label
    }

    fn settings(&self) -> &'static [Setting] {
        REDLOCK_SETTINGS
    }

    fn presets(&self) -> &'static [Preset] {
        PROFILES
    }

    fn restart_delay(&self, settings: &Settings) -> Option<Micros> {
        settings.optional_duration("redis.restart_delay")
    }

    fn steps(&self, settings: &Settings) -> Vec<Step> {
        super::redlock_steps::steps(settings)
    }

    fn events(&self) -> &'static [EventSpec] {
        &[VOTES, NO_NODE, PAST_EXPIRY]
    }

    fn words(&self) -> &'static [OwnWord] {
        REDLOCK_WORDS
    }

    fn cut(&self) -> Cut {
        statements
    }

    fn script_checks_owner(&self, statement: &str) -> bool {
        super::lua::checks_owner(statement)
    }

    fn key_taken_by<'l>(&self, line: &'l str) -> Option<&'l str> {
        key_taken_by(line)
    }

    fn cannot_run(&self, settings: &Settings, op: &OwnOp) -> Option<&'static str> {
        let NodeCommand { single, node, .. } = op.get()?;
        let count = settings.choice("redlock.masters").parse().unwrap_or(5);
        match node {
            Some(Expr::Const(number)) if !(1..=count).contains(number) => {
                Some("there is no such node; the first one is `redis-a`, or 1")
            }
            _ => missing(start(settings).version, single),
        }
    }

    fn rules(&self) -> &'static [Rules] {
        &[REDLOCK_RULES, SERVER_RULES]
    }

    fn examples(&self) -> &'static [Example] {
        &[Example { edits: &["at 1s clock redis-c +20s"], ..Example::COUNTER }]
    }

    fn exclusive(&self) -> Option<&'static str> {
        Some(EXCLUSIVE)
    }

    fn cannot(&self, _settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        order.refusal(Some("its Redis nodes are independent and have no replicas"))
    }

    fn deployment(&self, _settings: &Settings) -> Deployment {
        Deployment::Independent(Group { name: "Redis nodes", each: "Redis " })
    }

    fn servers(&self, settings: &Settings, locks: usize, _first: ProcId) -> Vec<ServerSpec> {
        let count: usize = settings.choice("redlock.masters").parse().unwrap_or(5);
        let master = |place| {
            let stays_out = settings.duration("redis.restart_delay");
            let server = Server::new(Start { stays_out, ..start(settings) });
            ServerSpec::lettered(
                "redis",
                "Redis",
                place,
                Box::new(server.with_locks(locks, count, settings)),
            )
        };
        (0..count).map(master).collect()
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(RedlockClient::new(settings, servers))
    }
}

/// The reason why Redis has no shared locks.
const EXCLUSIVE: &str = "a Redis lock is one key with a single holder";

fn start(settings: &Settings) -> Start {
    let version = match settings.choice("redis.version") {
        "redis-8.4" => Version::REDIS_8_4,
        "valkey-9.1" => Version::VALKEY_9_1,
        _ => Version::REDIS_7_0,
    };
    Start { version, persistence: persistence(settings), master: None, stays_out: Micros::ZERO }
}

fn persistence(settings: &Settings) -> Persistence {
    let log = |fsync| Persistence { append_only: true, fsync, ..Persistence::none() };
    match settings.choice("redis.files") {
        "rdb" => Persistence { save: default_save(), ..Persistence::none() },
        "aof-everysec" => log(Fsync::EverySecond),
        "aof-always" => log(Fsync::Always),
        _ => Persistence::none(),
    }
}
