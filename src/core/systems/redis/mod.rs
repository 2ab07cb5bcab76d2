//! Simulated Redis and Valkey servers, matched against recordings, and their lock clients.
//!
//! Each command, script or transaction runs at a single reading of the server's wall clock. Keys
//! expire at absolute times on that clock. Writes reach replicas asynchronously, and reach files
//! according to the persistence settings.
//!
//! The model contains only behaviour backed by a recording, source code or a document. The parser
//! reports a command outside [`Command`] as not modelled and never guesses.

mod circle;
mod command;
#[cfg(target_arch = "wasm32")]
mod common;
mod config;
mod drawn;
mod engine;
mod follow;
mod keyspace;
mod library;
mod majority;
mod options;
mod perform;
mod persist;
mod poll;
mod profiles;
#[cfg(not(target_arch = "wasm32"))]
mod rare;
pub mod redlock;
mod replica;
mod round;
mod rules;
mod scripts;
mod server;
mod session;
mod spell;
mod system;
mod text;
mod witness;

pub use command::{
    Bounds, Call, Command, Life, Only, Refusal, Reply, SetCommand, SetReply, Version,
};
pub use config::{Fsync, Notify, Policy, Setting};
pub use engine::{Engine, Happened};
pub use keyspace::{Entry, Keyspace, Value};
pub use persist::Persistence;
pub use poll::Polls;
pub use profiles::PROFILES;
pub use replica::Stream;
pub use rules::{REDLOCK_RULES, SERVER_RULES};
pub use scripts::Script;
pub use server::{DEFAULT_FSYNC, Packet, Server, Start, default_save};
pub use system::{Redis, Redlock};
pub use text::Text;
pub use witness::{LockKeys, Witness};
