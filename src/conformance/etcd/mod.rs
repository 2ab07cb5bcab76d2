//! Conformance checks for etcd. Transcripts use the JSON gateway, and name servers by their role.

mod adapter;
mod answers;
mod cluster;
mod display;
mod etcdctl;
mod herd;
mod protocol;
mod requests;

use super::replay::replay_with;
use super::system::RecordedSystem;

/// The entry for the registry.
pub const SYSTEM: RecordedSystem = RecordedSystem {
    names: &["etcd"],
    deviations: DEVIATIONS,
    replay: replay_with::<protocol::EtcdProtocol>,
    shell_client: "etcdctl",
    run_shell: etcdctl::run_shell,
    version_text: str::to_string,
    heading: |_, version| version.into(),
    request_text: display::request_text,
    reply_text: display::reply_text,
    event_text: display::event_text,
};

const DEVIATIONS: &[&str] = &[
    "Lockscope does not model etcd’s authentication, quotas, nested transactions, lease \
     checkpoints or changes of membership.",
    "A simulated etcd server writes its log instantly. A lagging server always catches up from log \
     entries, never from a snapshot.",
    "A simulated etcd client uses one server until that server fails. The Go client spreads its \
     calls over all servers, and its calls can overtake each other.",
    "A simulated watch delivers past events at once. A real server takes up to 100 ms.",
];
