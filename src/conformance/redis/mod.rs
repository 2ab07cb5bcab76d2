//! Conformance checks for Redis and Valkey. Transcripts hold verbatim commands and RESP
//! replies.

mod adapter;
mod answers;
mod command_parser;
mod command_table;
mod config_parser;
mod display;
mod protocol;
mod redis_cli;
mod redlock;
mod servers;

use super::replay::replay_with;
use super::system::RecordedSystem;

/// The entry for the registry.
pub const SYSTEM: RecordedSystem = RecordedSystem {
    names: &["redis", "redlock"],
    deviations: DEVIATIONS,
    replay: replay_with::<protocol::RedisProtocol>,
    shell_client: "redis-cli",
    run_shell: redis_cli::run_shell,
    heading: display::heading,
    request_text: |_| None,
    reply_text: display::reply_text,
    event_text: display::event_text,
};

const DEVIATIONS: &[&str] = &[
    "Ten times a second a server looks for keys whose time is over, and where in that tenth it begins \
     is chance. A DBSIZE so soon after an end can count one key more or less than a real server.",
    "A replica never gives its master up: the time-out of a silent replication link (repl-timeout) is \
     not modelled.",
    "How much memory a key takes is not modelled: maxmemory is either off or always passed.",
    "SHUTDOWN does not wait for replicas that lag.",
    "A FAILOVER of Redis 7.0 takes one to two seconds, as it waits for periodic jobs; here it takes at \
     most one.",
];
