//! Texts for a node's perspective.

pub const LIFT_FOG: &str = "See everything";
pub const FOG_LIFTED: &str = "You can see all nodes again.";
pub const PERSPECTIVE_NOTE: &str = "You see only what this node did, sent and received. All times come from the node’s clock. The node cannot tell a slow peer from a crashed peer.";
pub const PERSPECTIVE_ASLEEP: &str = "This node sees nothing because it is not running.";

pub fn see_as(label: &str) -> String {
    format!("See as {label}")
}

pub fn sees_as(label: &str) -> String {
    format!("You see only what {label} sees.")
}

pub fn perspective_title(label: &str) -> String {
    format!("You are {label}")
}

pub fn perspective_picture(label: &str) -> String {
    format!("What {label} has seen, by its own clock")
}
