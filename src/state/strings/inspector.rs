//! Texts for the inspector.

pub const KNOWS: &str = "What each node knows";
pub const KNOWS_TABLE: &str = "What each node knows, as a table";

/// The note below a truncated list of a server's knowledge.
pub fn more_lines(more: usize) -> String {
    format!("and {more} more; select it to see all")
}

/// The note below a truncated queue.
pub fn more_queued(more: usize) -> String {
    format!("and {more} more in the queue; select it to see all")
}
