//! Texts for the comparison of two runs.

pub const FIRST_AND_SECOND: [&str; 2] = ["in run 1", "In run 2"];
pub const WITH_AND_WITHOUT: [&str; 2] = ["with the fix", "Without the fix"];
pub const COMPARED: &str = "Two runs compared";
pub const WITH_FIX: &str = "With the fix";
pub const WITHOUT_FIX: &str = "Without the fix";
pub const FIGURES_DIFFER: &str = "Figures that differ";
pub const NO_FIGURE_DIFFERS: &str = "Both runs have the same figures.";
pub const FIGURE: &str = "Figure";
pub const ABOVE_EQUAL: &str = "Both pictures use the same scale and begin just before the runs differ. A mark shows the first difference. The verdicts and figures cover the whole runs.";
pub const PICTURE: &str = "Picture";

pub fn cannot_compare(why: &str) -> String {
    format!("Lockscope can no longer simulate that run ({why}).")
}

pub fn numbered_run(number: usize, name: &str) -> String {
    format!("Run {number} ({name})")
}

pub fn with_wakeups(verdict: &str, count: u64) -> String {
    format!("{verdict}, {count} notification{}", if count == 1 { "" } else { "s" })
}

pub const WATCH_THIS_RUN: &str = "Watch this run";
