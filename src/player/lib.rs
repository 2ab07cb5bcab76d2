//! The player of every stage: the start page, a lesson, a problem and the sandbox.
//!
//! A page supplies only its own stops and words. Its state owns the player's data, which
//! [`Player`] and [`UndoStack`] borrow. Nothing else writes that data.
//!
//! | To change | open |
//! |---|---|
//! | what playing, stopping and jumping do | `player.rs` |
//! | how the playhead moves from frame to frame | `clock.rs` |
//! | how long a caption stays | `beat.rs` |
//! | where time stops by itself | `stops.rs` |
//! | which edits a press leaves, and whether it starts time | `press.rs` |

mod beat;
mod clock;
mod player;
mod playhead;
mod press;
mod stops;
mod undo;

pub use beat::StageBeat;
pub use clock::{Clock, Course, Pace, time_at, y_at};
pub use player::{Playback, Player};
pub use playhead::{Playhead, StepSize};
pub use press::{Pressed, Refusal, is_over, press, starts_time};
pub use stops::{Wait, second_chance, sleeper, waits};
pub use undo::{MOST_UNDO, UndoStack};
