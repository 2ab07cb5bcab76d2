//! Texts for the dialog that jumps to a step.

pub const GO: &str = "Go to a step";
pub const GO_BUTTON: &str = "Go";

pub fn step_up_to(all: usize) -> String {
    format!("Step, 0 to {all}")
}
