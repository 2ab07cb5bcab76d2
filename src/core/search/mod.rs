//! Searches over many runs: the threshold search and the exhaustive search. They find which
//! schedule change alters the outcome, if any does.

mod exhaustive;
mod fingerprint;
mod periodicity;
mod reorderings;
mod threshold;

pub use exhaustive::{Aim, CHECKS, MOST_WORK, Plain, Proof, Row, Schedule};
pub use threshold::{Compile, Edge, Goal, NoEdge, Swap, knife_edge, knife_edge_between};
