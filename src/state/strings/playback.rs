//! Texts for playback.

pub const POSITION: &str = "Position in the run";
pub const NOTHING_MORE_SEEN: &str = "This node sees no further events.";

pub fn at_speed(quarters: u32) -> String {
    format!("Speed {}.", speed(quarters))
}

pub fn position(seconds: &str, step: usize, all: usize) -> String {
    format!("{seconds}, step {step} of {all}")
}

pub fn speed(quarters: u32) -> String {
    match quarters {
        1 => "0.25×".into(),
        2 => "0.5×".into(),
        n => format!("{}×", n / 4),
    }
}
