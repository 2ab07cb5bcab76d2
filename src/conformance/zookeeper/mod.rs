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
    heading: display::heading,
    request_text: display::request_text,
    reply_text: display::reply_text,
    event_text: display::event_text,
};

const DEVIATIONS: &[&str] = &[
    "ZooKeeper’s access control, quotas, znodes with a time to live, observers and reconfiguration are \
     not modelled: every znode is open to everybody, and an ensemble stays as it is.",
    "A ZooKeeper server writes its log in no time, and one that lags gets what it lacks as log entries, \
     never as a snapshot.",
    "The watch events of one transaction come in the order of its changes. A real ZooKeeper server that \
     ends a session walks a hash set, so that the events of its znodes have no order.",
    "ZooKeeper’s time between the steps of a recording is taken as none, so a session is never closer to \
     its end than the waits that were written down make it.",
    "A client that goes on after a pause learns first that its connection is closed, and works then. In a \
     real one that is a race between two threads, and it may do a piece of work before.",
];
