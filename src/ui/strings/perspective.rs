//! Texts for a node's perspective.

pub const LIFT_FOG: &str = "See everything";
pub const FOG_LIFTED: &str = "You see everything again.";
pub const PERSPECTIVE_NOTE: &str = "Only what it did, sent and read is here, by its own clock. Slow and dead look the same from here.";
pub const PERSPECTIVE_ASLEEP: &str = "It sees nothing: it does not run.";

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
