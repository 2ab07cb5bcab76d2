//! A lease service: one server that grants time-limited locks with an increasing generation.
//!
//! All rules are *inferred* from the common behaviour of well-known lease services:
//!
//! - The generation is durable and increases with every new grant of a lock.
//! - A lease expires on the service's clock, one TTL after the last accepted grant or renewal.
//! - The service refuses a later renewal and never re-creates the lease.
//! - Re-entry by the current holder renews the lease and keeps the generation.
//!
//! Other token schemes exist for comparison. One is a random value, which identifies its owner but
//! has no order. Another is a counter that is incremented in a second step after the grant.

mod client;
mod facts;
mod protocol;
mod rules;
mod server;
mod settings;
mod state;
mod steps;
mod system;

pub use system::Lease;
