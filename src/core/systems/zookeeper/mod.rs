//! Simulated ZooKeeper: an ensemble that matches recorded servers, and the client's lock recipe.
//!
//! Writes go through the leader and a majority. Each server answers reads from its local state. The
//! leader ends sessions, which deletes their ephemeral znodes.

mod client;
mod facts;
mod leader;
mod observer;
mod path;
mod peers;
mod prep;
mod presets;
mod protocol;
mod reads;
mod rules;
mod server;
mod session_tracker;
mod system;
mod tree;
mod txn;
mod watches;
mod wording;

pub use client::options::CLIENT_SETTINGS;
pub use observer::QueueObserver;
pub use path::{Path, number_of};
pub use presets::PROFILES;
pub use protocol::{
    AddWatch, Change, Code, CreateMode, Packet, Password, Reply, Request, SessionId, Stat,
    WatchKind, Zxid,
};
pub use server::{Server, Start};
pub use system::ZooKeeper;

use super::{LockClient, Settings};
use crate::sim::ProcId;

/// Creates a client library that uses these servers.
pub fn client(settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
    Box::new(client::lock::ZooKeeperClient::new(settings, servers))
}
