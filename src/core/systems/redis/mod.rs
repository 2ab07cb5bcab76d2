//! Simulated Redis and Valkey servers, matched against recordings, and their lock clients.
//!
//! Each command, script or transaction runs at a single reading of the server's wall clock. Keys
//! expire at absolute times on that clock. Writes reach replicas asynchronously, and reach files
//! according to the persistence settings.
//!
//! The model contains only behaviour backed by a recording, source code or a document. The parser
//! reports a command outside [`Command`] as not modelled and never guesses.

mod client;
#[cfg(target_arch = "wasm32")]
mod common;
mod config;
mod connection;
mod engine;
mod execute;
mod failover;
mod keyspace;
mod lock_value;
mod observer;
#[cfg(not(target_arch = "wasm32"))]
mod other_commands;
mod persistence;
mod presets;
mod protocol;
pub mod redlock;
mod redlock_client;
mod redlock_options;
mod redlock_round;
mod replication;
mod replication_stream;
mod rules;
mod scripts;
mod server;
mod string;
mod system;
mod testimony;
mod wording;

pub use config::{ConfigParameter, Fsync, Notify, Policy};
pub use engine::{Engine, KeyEvent};
pub use keyspace::{KeyEntry, KeyValue, Keyspace};
pub use observer::RedisObserver;
pub use persistence::Persistence;
pub use presets::PROFILES;
pub use protocol::{
    Bounds, Command, Lifetime, Refusal, Reply, ScriptCall, SetCommand, SetCondition, SetReply,
    Version,
};
pub use replication_stream::ReplicationMessage;
pub use rules::{REDLOCK_RULES, SERVER_RULES};
pub use scripts::Script;
pub use server::{DEFAULT_FSYNC, Packet, Server, Start, default_save};
pub use string::Text;
pub use system::{Redis, Redlock};
pub use testimony::{LockKeys, Witness};
