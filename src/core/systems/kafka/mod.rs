//! A partitioned queue: one Kafka broker with one topic and one consumer group.
//!
//! Each of the scenario's locks is a partition. The judge sees an assignment as a grant, and the
//! group's generation as its token. So it judges a consumer that has lost its partition exactly like
//! a client that has lost its lock.

mod client;
mod events;
mod facts;
mod group;
mod protocol;
mod rules;
mod server;
mod settings;
mod system;
mod words;

pub use system::Kafka;
