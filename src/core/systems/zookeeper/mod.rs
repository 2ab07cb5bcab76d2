//! Simulated ZooKeeper: an ensemble that matches recorded servers, and the client's lock recipe.
//!
//! Writes go through the leader and a majority. Each server answers reads from its local state. The
//! leader ends sessions, which deletes their ephemeral znodes.

mod client;
mod connections;
mod events;
mod facts;
mod labels;
mod leader;
mod observer;
mod path;
mod peer_protocol;
mod peers;
mod presets;
mod proposal;
mod protocol;
mod reads;
mod rules;
mod server;
mod session_tracker;
mod settings;
mod steps;
mod system;
mod token_source;
mod tree;
mod txn;
mod watches;
mod wording;
mod writes;

pub use path::{Path, number_of};
pub use presets::PROFILES;
pub use protocol::{
    AddWatch, Change, Code, CreateMode, Packet, Password, Reply, Request, SessionId, Stat,
    WatchKind, Zxid,
};
pub use server::{Server, Start};
pub use system::ZooKeeper;
