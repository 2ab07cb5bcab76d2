//! The story's picture.

use super::layout::layout;
use super::picture::{Layout, Picture};
use crate::run::Run;
use crate::sim::EventId;

/// The options of the story's picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryLayout {
    /// The width in pixels.
    pub width: i32,
    /// The visible height in pixels. It sets the distance between rows. A long run is taller.
    pub height: i32,
    /// Whether grants and writes show their tokens. No other mark depends on this.
    pub tokens: bool,
    /// The events that the words speak of. Each gets a mark, except the end of a program.
    pub told: Vec<EventId>,
}

/// Lays out a run for the story.
pub fn layout_story(run: &Run, options: &StoryLayout) -> Picture {
    layout(run, &Layout { width: options.width, ..Layout::default() })
}
