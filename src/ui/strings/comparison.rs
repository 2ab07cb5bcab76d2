//! Texts for the comparison of two runs.

use super::branches::COMPARE;

pub const HERE_AND_THERE: [&str; 2] = ["here", "There"];
pub const WITH_AND_WITHOUT: [&str; 2] = ["with it", "Without it"];
pub const COMPARED: &str = "Two runs compared";
pub const ON: &str = "On";
pub const OFF: &str = "Off";
pub const FIGURES_DIFFER: &str = "Figures that differ";
pub const NO_FIGURE_DIFFERS: &str = "No figure of the verdict differs.";
pub const FIGURE: &str = "Figure";
pub const ABOVE_EQUAL: &str = "Both pictures have one scale and begin shortly before the first difference, which is marked. \
     Verdicts and figures are those of the whole runs.";
pub const PICTURE: &str = "Picture";
pub const OPEN_OTHER: &str = "Open this run";

pub fn compare_on_and_off(title: &str) -> String {
    format!("{COMPARE} on and off: {title}")
}

pub fn cannot_compare(why: &str) -> String {
    format!("That run cannot be computed any more: {why}.")
}
