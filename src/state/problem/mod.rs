//! The rules of a problem's page.

mod link;
mod packed;
mod stage;
pub mod strings;
pub mod variables;

pub use link::ProblemLink;
pub use packed::{PackedProblem, page_id};
pub use stage::{client_marks, stage_of};
