//! The ZooKeeper client: a session, and the lock recipe on top of it.

pub(super) mod lock;
pub(super) mod lock_steps;
pub(super) mod options;
pub(super) mod queue;
pub(super) mod session;
