//! Conformance checks for ZooKeeper.
//!
//! Transcripts send requests on raw connections. They identify sessions by symbol and servers by
//! role.

mod adapter;
mod answers;
mod display;
mod herd;
mod kazoo;
mod kazoo_steps;
mod protocol;
mod raw_client;
mod requests;
mod roles;
mod servers;
mod zkcli;

use super::replay::replay_with;
use super::system::RecordedSystem;

/// The entry for the registry.
pub const SYSTEM: RecordedSystem = RecordedSystem {
    names: &["zookeeper"],
    deviations: DEVIATIONS,
    replay: replay_with::<protocol::ZooKeeperProtocol>,
    shell_client: "zkCli.sh",
    run_shell: zkcli::run_shell,
    version_text: |version| version.replace("zookeeper", "ZooKeeper"),
    heading: |_, version| {
        format!("{version}: names, errors, transactions, watches, sessions, ensembles")
    },
    request_text: display::request_text,
    reply_text: display::reply_text,
    event_text: display::event_text,
};

const DEVIATIONS: &[&str] = &[
    "Lockscope does not model ZooKeeper’s access control, quotas, TTL znodes, observers or \
     reconfiguration. Every client can access every znode, and an ensemble’s members never change.",
    "A simulated ZooKeeper server writes its log instantly. A lagging server always catches up \
     from log entries, never from a snapshot.",
    "The simulation sends a transaction’s watch events in the order of its changes. When a real \
     ZooKeeper server ends a session, it iterates over a hash set, so the events have no fixed \
     order.",
    "A replay assumes that no time passes between the steps of a ZooKeeper recording. Only the \
     recorded waits bring a session closer to its expiry.",
    "After a pause, a simulated client learns that its connection is closed before it does any \
     work. In a real client two threads race, so the client may do some work first.",
];
