//! The protected resource: named, versioned cells behind a fencing check or an optional gateway.
//!
//! These rules are inferred from the requirement to refuse a stale holder:
//!
//! - The resource remembers the highest accepted token (the *mark*) and refuses lower ones.
//! - Check and apply are one atomic step.
//! - The mark is durable together with the data.
//!
//! Each alternative check breaks one rule, to show why that rule matters.

pub(crate) mod check;
mod facts;
mod fencing;
mod gateway;
mod protocol;
mod rules;
mod store;

pub use gateway::Gateway;
pub use protocol::{Condition, Reply, Request, Terms, by_hand};
pub use rules::RESOURCE_RULES;
pub use store::Resource;
