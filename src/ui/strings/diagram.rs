//! Texts for the stage, the time line and the verdict.

pub const NO_DIAGRAM_NAME: &str = "Space-time diagram";
pub const AT_START: &str = "At the start. Nothing has happened yet.";
pub const ONE_EVENT_BACK: &str = "One event back";
pub const ONE_EVENT_FORWARD: &str = "One event forward";
pub const VERDICT_DETAILS: &str = "The verdict in full";
pub const SELECTED: &str = "selected";
pub const DIAGRAM: &str = "Diagram";
pub const TOPOLOGY: &str = "Topology";
pub const SHOWS_DIAGRAM: &str = "The picture is the diagram: time runs down.";
pub const SHOWS_TOPOLOGY: &str = "The picture is the topology: this moment on a plane.";

pub fn break_node(label: &str) -> String {
    format!("{label}: break it")
}

pub fn diagram_name(step: usize, all: usize) -> String {
    format!(
        "Space-time diagram, step {step} of {all}. The list “What happened” says the same in words."
    )
}

pub fn topology_name(step: usize, all: usize) -> String {
    format!("Topology, step {step} of {all}")
}

/// The name of the story's picture, with the sentence of its newest event.
pub fn story_picture_name(newest: Option<&str>) -> String {
    format!("{NO_DIAGRAM_NAME}. {}", newest.unwrap_or(AT_START))
}
