//! Texts for the transport bar and playback.

pub const WATCH: &str =
    "Press play, or step with the buttons below the picture. Nothing moves by itself.";
pub const BREAK: &str = "Break it";
pub const TO_START: &str = "To the start";
pub const BACK: &str = "Step back";
pub const PLAY: &str = "Play";
pub const PAUSE: &str = "Pause playing";
pub const FORWARD: &str = "Step forward";
pub const STEP_SIZE: &str = "Step size";
pub const SPEED: &str = "Speed";
pub const MORE_TOOLS: &str = "Step size and speed";
pub const STOPPED_TO_TELL: &str = "Stopped for the story.";
pub const STOPPED_TO_LOOK: &str = "Stopped. What happened at the resource?";
pub const STOPPED_TO_ASK: &str = "Stopped for your prediction.";
pub const POSITION: &str = "Position in the run";
pub const NOTHING_MORE_SEEN: &str = "Nothing more happens that it could see.";
pub const BY_BEAT: &str = "Beat";
pub const BY_EVENT: &str = "Event";
pub const BY_DECISION: &str = "Decision";
pub const TRANSPORT: &str = "Transport";

pub fn at_speed(quarters: u32) -> String {
    format!("Speed {}.", speed(quarters))
}

pub fn step_of(step: usize, all: usize) -> String {
    format!("Step {step} of {all}")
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

pub fn seen_count(count: usize) -> String {
    format!("{count} seen")
}
