//! The sequence diagram of the stage: the run's calls in rows, with their labels in two gutters.
//!
//! `plot/` chooses the rows, and words the notes. `lanes` sets the columns, and `rows` stacks the
//! rows from the top. `calls` and `notes` place one row each, and `spans` adds the bars at the
//! heights of `levels`. `fit` folds rows at a stop, and `texts` has the rows in words.

mod arrows;
mod calls;
mod canvas;
mod crowd;
mod fit;
mod folds;
mod labels;
mod lanes;
mod levels;
mod notes;
mod plot;
mod result;
mod rows;
mod spans;
mod steps;
mod texts;
mod wording;

use canvas::Canvas;
use fit::Extent;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, sort, sort_by_key};
use plot::Plot;
use plot::evidence::Relevance;
pub use plot::evidence::StoryStop;
use plot::model::{FoldKind, Row};
pub use result::{Exchange, Fold, FoldedRows, RowText, StoryRows};
pub use steps::story_steps;
use wording::Wording;

use super::picture::{Picture, Shape};

/// The options of the story's picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryLayout {
    /// The width in pixels.
    pub width: i32,
    /// The visible height in pixels. It sets the distance between rows. A long run is taller.
    pub height: i32,
    /// Whether grants and writes name their tokens.
    pub tokens: bool,
    /// The events that the words speak of. Each gets a mark, except the end of a program, and
    /// its call is not folded.
    pub told: Vec<EventId>,
}

/// The part of a run that the page shows, and what the learner has done with it.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct StoryView {
    /// Only the rows that begin by this time are laid out. They have their places in the whole picture.
    pub horizon: Micros,
    /// The last stop. Earlier rows are folded as far as it needs.
    pub stop: Option<StoryStop>,
    /// The folds that the learner has opened.
    pub opened: Vec<FoldedRows>,
    /// A quorum does not name its validity time, because a lesson is about to ask for it.
    pub hides_deadlines: bool,
    /// The rows get no texts. Nobody reads those while time runs, and they would slow each press.
    pub omits_texts: bool,
}

/// Lays out a run for the story.
pub fn layout_story(run: &Run, options: &StoryLayout) -> Picture {
    let plot = plot::plot(run, &options.told, run.end);
    draw(&plot, lanes::frame(&plot, options.width), options, Extent::default(), None).0
}

/// Lays out a run for the page.
pub fn layout_story_view(
    run: &Run,
    options: &StoryLayout,
    view: &StoryView,
) -> (Picture, StoryRows) {
    let mut plot = plot::plot(run, &options.told, view.horizon);
    if view.hides_deadlines {
        plot.hide_deadlines();
    }
    let frame = lanes::frame(&plot, options.width);
    // A crowd's turns are already scaled to the height.
    let stop = view.stop.as_ref().filter(|_| !plot.crowd);
    let relevance = stop.map(|stop| plot.relevance(stop)).unwrap_or_default();
    // The words may speak of a call that only repeats an earlier one.
    for (row, relevance) in plot.rows.iter_mut().zip(&relevance) {
        row.fold.take_if(|_| *relevance >= Relevance::Consequence);
    }
    let repeats = Vec::from_iter(plot.rows.iter().map(|row| row.fold));
    let is_opened = |row: &Row, kind| {
        let mut folds = view.opened.iter().filter(|fold| fold.kind == kind);
        folds.any(|fold| (fold.first..=fold.last).contains(&row.when))
    };
    let height = |plot: &Plot, extent| {
        let mut canvas = Canvas::new(plot, frame.clone(), options.height, options.tokens);
        canvas.rows(extent, stop);
        canvas.needed_height()
    };
    let fitted =
        stop.map_or_else(Extent::default, |stop| fit::fit(&mut plot, stop, &relevance, &height));
    // Folds open only now, so that opening one does not close others.
    let mut for_room = Vec::new();
    for (index, (row, repeat)) in plot.rows.iter_mut().zip(repeats).enumerate() {
        if row.fold == Some(FoldKind::ForRoom) && !is_opened(row, FoldKind::ForRoom) {
            for_room.push(index);
        }
        row.fold = repeat.filter(|kind| !is_opened(row, *kind));
    }
    // A list has no lack of room.
    let wording = Wording { plot: &plot, shows_tokens: options.tokens, stands_alone: true };
    let texts = if view.omits_texts { Vec::new() } else { texts::texts(wording) };
    for index in for_room {
        plot.rows[index].fold = Some(FoldKind::ForRoom);
    }
    let (picture, rows) = draw(&plot, frame, options, fitted, stop);
    (picture, StoryRows { texts, ..rows })
}

/// Draws a plot whose folds are decided, and sorts the marks from back to front.
fn draw(
    plot: &Plot,
    frame: Picture,
    options: &StoryLayout,
    fitted: Extent,
    stop: Option<&StoryStop>,
) -> (Picture, StoryRows) {
    let mut canvas = Canvas::new(plot, frame, options.height, options.tokens);
    canvas.rows(Extent { rows: plot.rows.len(), ..fitted }, stop);
    canvas.end_rows();
    sort_shared(&mut canvas.picture);
    canvas.strays();
    canvas.lifelines();
    canvas.bars();
    canvas.cuts();
    canvas.crowd_dots();
    let Canvas { mut picture, folds, tops, areas, delays, levels, .. } = canvas;
    sort_by_key(&mut picture.marks, |mark| match mark.shape {
        // A label's own line also interrupts a crowd's dots.
        Shape::Dots { .. } => (4, true),
        _ => (mark.shape.behaviour().layer, !mark.grows()),
    });
    sort_by_key(&mut picture.durations, |slot| slot.edit);
    (picture, StoryRows { texts: Vec::new(), folds, tops, areas, delays, levels })
}

/// An arrival is shown by its message's arrow, which may in turn be that of a twin.
fn sort_shared(picture: &mut Picture) {
    sort(&mut picture.shared);
    let direct = picture.shared.iter().map(|(event, shown)| (*event, picture.shows(*shown)));
    picture.shared = direct.collect();
}
