//! The actions that change the run on screen.
#![allow(missing_docs, reason = "the names say it")]

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_lesson::live::LiveValue;

use super::faults::Injection;
use super::{Field, Number};

/// Changes the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EditAction {
    Defend(usize),
    Inject(Injection),
    /// Adds typed edits, separated by line breaks or semicolons.
    Add(String),
    Remove(usize),
    /// Shows the run of this variant with these edits, at this event.
    Open(usize, Vec<String>, u32),
    /// Shows the run of this variant with these edits, stopped at this time.
    Show(usize, Vec<String>, Micros),
    /// Shows the run of this variant with these edits, at the result of the edit with this index.
    ShowResult(usize, Vec<String>, usize),
    /// Plays the run of this variant with these edits on the cluster.
    Watch(usize, Vec<String>),
    /// Shows the sandbox's setup with this text, and those of the edits that fit it.
    Build(String, Rc<Vec<String>>),
    /// Runs the same edits with this seed.
    Seed(u64),
    /// Sets the TTL of the lock.
    Ttl(Micros),
    Variant(usize),
    /// Sends a token to the resource by hand.
    Send(i64),
    Undo,
    Redo,
}

/// Changes a number of the run: by pointer, key or field.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DragAction {
    /// Starts dragging an edge of a pause.
    Grab(Number),
    /// Drags to this y coordinate. The flag requests millisecond precision.
    Move(i32, bool),
    LetGo,
    /// Cancels the drag and restores the previous state.
    Cancel,
    /// Changes a duration by this many microseconds, or a count by this much.
    Nudge(Field, i64),
    /// A pointer drags a field to this value, until `LetGo`.
    Tune(Field, LiveValue),
    /// Updates the pending text of a field.
    Type(Field, String),
    /// Applies the typed value.
    Enter(Field),
    /// Drops the typed text, or takes back a series of nudges.
    Revert(Field),
}
