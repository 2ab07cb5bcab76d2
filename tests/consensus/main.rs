//! The tests of the consensus protocols. They visit millions of states, so they belong to the
//! package `lockscope-core`, which cargo optimises also for tests.

mod ensemble;
mod raft;
#[path = "../native/support/random.rs"]
mod random;
mod replicated_log;
mod replicated_log_orders;
mod state_key;
