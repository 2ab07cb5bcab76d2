//! Texts for “why?” and its answer.

pub const ASK_WHY: &str = "Why?";
pub const WHY_TITLE: &str = "Why this happened";
pub const WHY_IS_FOG: &str =
    "A single node cannot see what caused an event. Press “See everything” first.";
pub const BECAUSE: &str = "Causes";
pub const DECIDES_IT: &str = "The deciding factors in this run";
pub const GOES_ON: &str = "This node is not waiting for anything.";

pub fn why_told(steps: usize, missing: &str) -> String {
    let steps = if steps == 1 { "one step".into() } else { format!("{steps} steps") };
    format!("The panel beside the picture explains the causes in {steps}. {missing}")
        .trim_end()
        .into()
}

pub fn left_out(count: usize) -> String {
    format!("{count} more steps")
}

pub fn why_node(label: &str) -> String {
    format!("{label}: what it waits for and relies on")
}
