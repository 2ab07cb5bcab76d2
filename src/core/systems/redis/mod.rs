//! Simulated Redis and Valkey servers, matched against recordings, and their lock clients.
//!
//! Each command, script or transaction runs at a single reading of the server's wall clock. Keys
//! expire at absolute times on that clock. Writes reach replicas asynchronously, and reach files
//! according to the persistence settings.
//!
//! The model contains only behaviour backed by a recording, source code or a document. The parser
//! reports a command outside [`Command`] as not modelled and never guesses.

mod client;
mod client_options;
mod commands;
mod config;
mod connection;
mod events;
mod execute;
mod expiry;
mod facts;
mod failover;
mod instruction;
mod key_commands;
mod key_names;
mod keyspace;
mod labels;
mod lock_value;
mod lua;
mod named_calls;
mod observer;
mod other_commands;
mod pending_call;
mod persistence;
mod presets;
mod protocol;
pub mod redlock;
mod redlock_client;
mod redlock_commands;
mod redlock_options;
mod redlock_presets;
mod redlock_round;
mod redlock_steps;
mod redlock_words;
mod replication;
mod replication_stream;
mod rules;
mod script_engine;
mod scripts;
mod server;
mod settings;
mod signatures;
mod string;
mod subscriptions;
mod system;
mod testimony;
mod typed_scripts;
mod version;
mod wait;
mod watchdog;
mod wording;
mod words;

pub use commands::Engine;
pub use config::{ConfigParameter, Notify, Policy, Start};
pub use key_commands::key_command;
pub use keyspace::{KeyEntry, KeyEvent, KeyValue, Keyspace};
pub use persistence::{Fsync, Persistence, default_save};
pub use protocol::{
    Bounds, Command, Lifetime, Packet, Refusal, Reply, ScriptCall, SetCommand, SetCondition,
    SetReply,
};
pub use redlock_presets::PROFILES;
pub use replication_stream::ReplicationMessage;
pub use rules::{REDLOCK_RULES, SERVER_RULES};
pub use scripts::Script;
pub use server::Server;
pub use string::Text;
pub use system::{Redis, Redlock};
pub use testimony::{LockKeys, Witness};
pub use version::Version;
