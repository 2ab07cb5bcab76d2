//! Texts for the diagram and the topology.

pub const NO_DIAGRAM_NAME: &str = "Space-time diagram";
pub const AT_START: &str = "At the start. Nothing has happened yet.";
pub const PLAY_FROM_START: &str = "Play from the start";
pub const DELIVERED: &str = "→ delivered";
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
