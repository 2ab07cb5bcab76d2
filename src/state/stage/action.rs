//! The actions that move the playhead, and change what the stage shows.
#![allow(missing_docs, reason = "the names say it")]

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_lesson::Variant;

use super::{HiddenDetails, Leg, Puzzle, StepSize, View};

/// Moves the playhead, or changes how it moves.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PlaybackAction {
    Play,
    Pause,
    /// Playback passed this event.
    Reached(u32),
    /// Playback reached an event where it stops.
    Arrived(u32),
    Seek(Micros),
    GoTo(Option<u32>),
    Step(StepSize, bool),
    Start,
    End,
    Size(StepSize),
    Speed(u32),
}

/// Chooses the picture, or reports how much room it has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StageAction {
    /// The stage has a new size, in the picture's pixels.
    Resize {
        width: i32,
        height: i32,
    },
    /// Whether the cluster and the sequence diagram fit side by side.
    RoomForBoth(bool),
    /// A press on one of the tabs above the pictures.
    Tab(View),
    /// Brings a picture to the front. Another may stay beside it.
    Front(View),
    Timing(TimingChange),
    /// The learner has turned *Explore* on or off. The page remembers that, for all lessons.
    Explore(bool),
}

/// Changes the timing diagram. Every change except `Uncover` also shows it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimingChange {
    /// Moves the playhead to the result of the edit with this index.
    ShowEdit(usize),
    /// Like `ShowEdit`, for the run's first pause. If the run has none, switches to the lesson's
    /// first run with a pause.
    ShowPause,
    /// Uncovers more of the band. Each bit is one position of the handle.
    Uncover(u64),
    /// Starts a puzzle, or records how it ended.
    Puzzle(Puzzle),
}

/// What a scenario of the start page tells the stage. The learner has done nothing, so these end no
/// drag, and change neither the story nor the saved work.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum GuideAction {
    /// Gives the run on screen its beats and stops. Before the last of these stops, the only other
    /// automatic stops are at harm and at rejected writes.
    Legs(Rc<[Leg]>),
    /// Leaves these details out of the pictures, and shows all others.
    Hide(HiddenDetails),
    /// Makes the run an experiment on a page without a verdict, where time cannot pass a standstill.
    FreePlay,
    /// Records the playhead's position as the last stop, unless the learner is playing or stepping.
    MarkStop,
    /// Goes to this event, and records it as the last stop.
    StopAt(u32),
    /// Closes the timing diagram, and forgets its puzzle.
    EndPuzzle,
    /// Adds a variant to the lesson, unless it has one of that name.
    AddVariant(Rc<Variant>),
}
