//! The client library: one session for the process, and a lock recipe for each task.

mod library;
mod locking;
mod session;
mod state;

pub(super) use state::EtcdClient;
