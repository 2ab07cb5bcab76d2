//! Texts for the program panel.

pub const NO_PROGRAM: &str = "It runs no program. It answers.";
pub const PROGRAM: &str = "Program";
pub const WHOSE_PROGRAM: &str = "Whose program";
pub const WHY_NOT: &str = "Why not?";
pub const LINE_EVENT: &str = "Select what this line did last";

pub fn program_of(label: &str) -> String {
    format!("{label}’s program")
}
