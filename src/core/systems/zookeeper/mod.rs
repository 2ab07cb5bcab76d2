//! Simulated ZooKeeper: an ensemble that matches recorded servers, and the client's lock recipe.
//!
//! Writes go through the leader and a majority. Each server answers reads from its local state. The
//! leader ends sessions, which deletes their ephemeral znodes.

mod handle;
mod lead;
mod line;
mod options;
mod path;
mod peers;
mod prep;
mod profiles;
mod queues;
mod reads;
mod recipe;
mod request;
mod rules;
mod server;
mod sessions;
mod shown;
mod spell;
mod steps;
mod system;
mod tree;
mod txn;
mod watches;

pub use options::CLIENT_SETTINGS;
pub use path::{Path, number_of};
pub use profiles::PROFILES;
pub use queues::Queues;
pub use request::{
    AddWatch, Change, Code, CreateMode, Packet, Password, Reply, Request, SessionId, Stat,
    WatchKind, Zxid,
};
pub use server::{Server, Start};
pub use system::ZooKeeper;

use super::{LockClient, Settings};
use crate::sim::ProcId;

/// Creates a client library that uses these servers.
pub fn client(settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
    Box::new(recipe::Library::new(settings, servers))
}
