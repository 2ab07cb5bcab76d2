//! Texts for the selection, “why?”, the topology and a node's perspective.

/// Selection and perspective.
pub const NOT_YET_EXECUTED: &str = "Not executed yet.";
pub const NOTHING_SELECTED: &str = "Nothing is selected.";
pub const WHY_IS_FOG: &str = "Why is not for one node to see. Lift the fog first.";
pub const FOG_LIFTED: &str = "The fog is lifted. Everything is in sight again.";
pub const ASK_WHY: &str = "Why?";
pub const WHY_TITLE: &str = "How this came about";
pub const GO_THERE: &str = "Go there";
pub const CLEAR: &str = "Clear";
pub const BECAUSE: &str = "What made it so";
pub const DECIDES_IT: &str = "What decides it in this run";
pub const GOES_ON: &str = "It goes on; nothing stands in its way.";
pub const DIAGRAM: &str = "Diagram";
pub const TOPOLOGY: &str = "Topology";
pub const LIFT_FOG: &str = "Lift the fog";
pub const SELECTED_EVENT: &str = "Selected";
pub const PERSPECTIVE_NOTE: &str = "Only what it did, sent and read is here, by its own clock. Slow and dead look the same from here.";

pub fn selected(label: &str) -> String {
    format!("{label} is selected.")
}

pub fn selected_event(words: &str) -> String {
    format!("Selected: {words}")
}

pub fn why_told(steps: usize, missing: &str) -> String {
    let steps = if steps == 1 { "one step".into() } else { format!("{steps} steps") };
    format!("How it came about, in {steps}, beside the picture. {missing}").trim_end().into()
}

pub fn see_as(label: &str) -> String {
    format!("See as {label}")
}

pub fn sees_as(label: &str) -> String {
    format!("You see what {label} sees. Everything else is fog.")
}

pub fn perspective_title(label: &str) -> String {
    format!("You are {label}")
}

pub fn perspective_picture(label: &str) -> String {
    format!("What {label} has seen, by its own clock")
}

pub fn topology_name(step: usize, all: usize) -> String {
    format!("Topology, step {step} of {all}")
}

pub fn left_out(count: usize) -> String {
    format!("{count} more steps")
}

pub fn why_node(label: &str) -> String {
    format!("{label}: what it waits for, what it relies on")
}
