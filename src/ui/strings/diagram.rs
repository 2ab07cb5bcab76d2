//! Texts for the diagram.

pub const NO_DIAGRAM_NAME: &str = "Space-time diagram";
pub const AT_START: &str = "At the start. Nothing has happened yet.";
pub const PLAY_FROM_START: &str = "Play from the start";
pub const DELIVERED: &str = "→ delivered";
pub const SELECTED: &str = "selected";

pub fn break_node(label: &str) -> String {
    format!("{label}: break it")
}

pub fn diagram_name(step: usize, all: usize) -> String {
    format!(
        "Space-time diagram, step {step} of {all}. The list “What happened” says the same in words."
    )
}
