//! Texts for presenter mode.

pub const MORE: &str = "One more of the";
pub const FEWER: &str = "One fewer of the";
pub const LEAVE: &str = "Leave the projector";
pub const VOTE: &str = "Vote by show of hands. Count, then discuss with your neighbour.";
pub const VOTE_AGAIN: &str = "Now vote again.";
pub const DISCUSSED: &str = "Vote again";
pub const RUN_DECIDES_NOW: &str = "Let the run decide";
pub const SKIP_VOTE: &str = "Skip";
pub const PRESENT: &str = "Present";

pub fn hands(own: u32, all: u32) -> String {
    format!("{own} of {all} hands")
}

pub fn then(hands: &str) -> String {
    format!(", after discussing {hands}")
}

pub fn hands_for(answer: &str, round: usize) -> String {
    format!("hands in vote {} for: {answer}", round + 1)
}
