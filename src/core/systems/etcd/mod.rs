//! etcd: a key-value store with revisions, leases and watches, replicated with Raft.
//!
//! `store` is the state that the log builds. `server` runs the log, `requests` answers clients, and
//! `lessor` times the leases. `recipe` holds the steps of a lock, for the client library and for the
//! server's `lock_service`.

mod client;
mod events;
mod facts;
mod insides;
mod labels;
mod lessor;
mod lock_service;
mod observer;
mod peers;
mod protocol;
mod recipe;
mod requests;
mod rules;
mod server;
mod settings;
mod state;
mod steps;
mod store;
mod system;
mod watches;
mod wording;

pub use protocol::{
    Compare, Error, Event, Field, Key, KeyValue, Keys, LeaseId, Op, Packet, Put, Range, Reply,
    Request, Response, Txn, Watch,
};
pub use settings::{Config, Version};
pub use state::Server;
pub use system::Etcd;
