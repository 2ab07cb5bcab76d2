//! The sequence diagram of the stage: one bar for each client, and only the messages that have news.
//!
//! `plot/` chooses and words the marks, and `lanes` sets the columns. `rows` puts the marks in
//! order, each as high as the `skyline` of those above it allows, so no two can overlap and no
//! later event moves an earlier one. `arrows`, `labels` and `spans` draw them.

mod arrows;
mod canvas;
mod labels;
mod lanes;
mod plot;
mod rows;
mod skyline;
mod spans;

use canvas::Canvas;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, MsgId, sort_by_key};
use plot::model::{Note, Subject};

use super::hue::is_crowd;
use super::picture::Picture;
use super::scene::messages::flights;

/// The options of the story's picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryLayout {
    /// The width in pixels.
    pub width: i32,
    /// The visible height in pixels. It sets the distance between rows. A long run is taller.
    pub height: i32,
    /// Whether grants and writes name their tokens.
    pub tokens: bool,
    /// The events that the words speak of. Each gets a mark, except the end of a program.
    pub told: Vec<EventId>,
}

/// Lays out a run for the story.
pub fn layout_story(run: &Run, options: &StoryLayout) -> Picture {
    let mut plot = plot::plot(run, &options.told, is_crowd(run));
    let frame = lanes::frame(&plot, options.width);
    // Servers with lanes of their own show their votes as bars.
    let unfolded = |note: &Note| frame.lane(note.node).is_some_and(|lane| lane.grouped);
    plot.notes.retain(|note| !(matches!(note.subject, Subject::Votes(_)) && unfolded(note)));
    let hidden = (0..).map(MsgId).zip(&plot.arrows).filter(|(_, arrow)| arrow.is_none());
    let flights = flights(run, &hidden.map(|(id, _)| id).collect());
    let mut canvas = Canvas::new(&plot, frame, options.height, options.tokens);
    canvas.rows(&flights);
    canvas.lifelines();
    canvas.client_bars();
    canvas.cuts();
    canvas.breaks();
    canvas.crowd_dots();
    canvas.server_bars();
    let mut picture = canvas.picture;
    sort_by_key(&mut picture.marks, |mark| (mark.shape.behaviour().layer, !mark.grows()));
    sort_by_key(&mut picture.durations, |slot| slot.edit);
    picture
}
