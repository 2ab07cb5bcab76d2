//! Locks on a store that can only read a record and replace it if its version is unchanged.
//!
//! The store has no timer, so a record never expires. A waiter judges the lease itself: it takes
//! over when it has seen the same version for a whole lease, by its own clock. Kubernetes' leader
//! election (`elector`) and the DynamoDB lock client (`lock_client`) both work this way.

mod elector;
mod events;
mod labels;
mod lock_client;
mod protocol;
mod rules;
mod server;
mod settings;
mod sighting;
mod system;

pub use system::{DynamoDb, Kubernetes};
