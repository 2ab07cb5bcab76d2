//! The ZooKeeper client: a session, and the lock recipe on top of it.

mod call_state;
mod call_words;
mod facts;
pub(super) mod lock;
mod lock_replies;
mod lock_steps;
mod named_calls;
mod options;
mod queue_order;
mod recovery;
mod session;
mod state;
pub(super) mod words;
