//! Texts for the program panel.

pub const NO_PROGRAM: &str = "This node has no program. It only answers requests.";
pub const PROGRAM: &str = "Program";
pub const WHOSE_PROGRAM: &str = "Whose program";
pub const WHY_NOT: &str = "Why not?";
pub const LINE_EVENT: &str = "Select this line’s latest event";

pub fn program_of(label: &str) -> String {
    format!("{label}’s program")
}
