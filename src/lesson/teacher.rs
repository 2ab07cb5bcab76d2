//! The data model of the teacher's notes.

use super::position::SourceText;

/// Notes for teaching the lesson in a few minutes with a projector.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Teach {
    /// The teacher's script, in time order.
    pub script: Vec<Cue>,
    /// A plain-text sketch to draw on the board.
    pub board: String,
    /// Discussion questions, each with a model answer.
    pub discuss: Vec<(String, String)>,
}

/// A line of a teacher's script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cue {
    /// The starting minute, from 0.
    pub minute: u32,
    /// The text to say.
    pub say: String,
    /// The id of the beat to show meanwhile.
    pub show: Option<SourceText>,
}
