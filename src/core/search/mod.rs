//! Searches over many runs: the threshold search and the exhaustive search. They find which
//! schedule change alters the outcome, if any does.

mod ear;
mod knife;
mod orders;
mod placements;
mod repeats;

pub use knife::{Compile, Edge, Goal, NoEdge, Swap, knife_edge, knife_edge_between};
pub use placements::{Aim, CHECKS, MOST_WORK, Plain, Proof, Row, Schedule};
