//! Texts for “why?” and its answer.

pub const ASK_WHY: &str = "Why?";
pub const WHY_TITLE: &str = "How this came about";
pub const WHY_IS_FOG: &str = "One node cannot see the causes. Press “See everything” first.";
pub const BECAUSE: &str = "What made it so";
pub const DECIDES_IT: &str = "What decides it in this run";
pub const GOES_ON: &str = "It goes on; nothing stands in its way.";

pub fn why_told(steps: usize, missing: &str) -> String {
    let steps = if steps == 1 { "one step".into() } else { format!("{steps} steps") };
    format!("How it came about, in {steps}, beside the picture. {missing}").trim_end().into()
}

pub fn left_out(count: usize) -> String {
    format!("{count} more steps")
}

pub fn why_node(label: &str) -> String {
    format!("{label}: what it waits for, what it relies on")
}
