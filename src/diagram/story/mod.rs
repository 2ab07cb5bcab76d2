//! The sequence diagram of the stage: the run's calls in rows, with their labels in two gutters.
//!
//! `plot/` chooses the rows, and words the notes. `lanes` sets the columns, and `rows` stacks the
//! rows from the top. `calls` and `notes` place one row each, and `spans` adds the bars at the
//! heights of `levels`. `folds` places a row that replaces several, with its label from
//! `summaries`. `fit` moves rows together at a stop, and `texts` describes the rows as text.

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
mod summaries;
mod texts;
mod wording;

use canvas::Canvas;
use fit::Extent;
pub use fit::StoryStop;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, sort, sort_by_key};
use plot::Plot;
use plot::model::FoldKind;
pub use result::{Exchange, Fold, FoldedRows, RowText, StoryRows};
pub use steps::story_steps;
use wording::Wording;

use super::picture::{Picture, Shape};

/// The options of a sequence diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryLayout {
    /// The width in pixels.
    pub width: i32,
    /// The visible height in pixels. It sets the distance between rows. A long run is taller.
    pub height: i32,
    /// Whether grants and writes name their tokens.
    pub tokens: bool,
    /// The events that the text beside the diagram mentions; it may be empty. Each of them gets a
    /// label, except the end of a program, and its call is not folded.
    pub told: Vec<EventId>,
}

/// The part of a run that the page shows, and what the learner has done with it.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct StoryView {
    /// Only the rows that begin by this time are laid out. They have their places in the whole picture.
    pub horizon: Micros,
    /// The last stop. Earlier rows move together if they would not fit.
    pub stop: Option<StoryStop>,
    /// The events that the current caption is about. Their operations are not folded.
    pub subjects: Vec<EventId>,
    /// No operation is folded.
    pub shows_all_calls: bool,
    /// The folds that the learner has opened.
    pub opened: Vec<FoldedRows>,
    /// A quorum does not name its validity time, because a lesson is about to ask for it.
    pub hides_deadlines: bool,
    /// Calls have everyday words instead of their commands, and connecting is left out.
    pub is_plain: bool,
    /// The rows get no texts. Nobody reads those while time runs, and they would slow each press.
    pub omits_texts: bool,
}

/// Lays out a run's sequence diagram, as a lesson shows it.
pub fn layout_story(run: &Run, options: &StoryLayout) -> Picture {
    let plot = plot::plot(run, &options.told, run.end, false);
    draw(&plot, lanes::frame(&plot, options.width), options, Extent::default(), None).0
}

/// Lays out a run for the page.
pub fn layout_story_view(
    run: &Run,
    options: &StoryLayout,
    view: &StoryView,
) -> (Picture, StoryRows) {
    let mut plot = plot::plot(run, &options.told, view.horizon, view.is_plain);
    if view.hides_deadlines {
        plot.hide_deadlines();
    }
    fold(&mut plot, view);
    let wording = Wording { plot: &plot, shows_tokens: options.tokens, stands_alone: true };
    let texts = if view.omits_texts { Vec::new() } else { texts::texts(wording) };
    plot.shorten_losses();
    let frame = lanes::frame(&plot, options.width);
    // A crowd's turns are already scaled to the height.
    let stop = view.stop.filter(|_| !plot.crowd);
    let height = |extent| {
        let mut canvas = Canvas::new(&plot, frame.clone(), options.height, options.tokens);
        canvas.rows(extent, stop);
        canvas.needed_height()
    };
    let fitted = stop.map_or_else(Extent::default, |stop| fit::fit(&plot, stop, &height));
    let (picture, rows) = draw(&plot, frame, options, fitted, stop);
    let completions = plot.rows.iter().map(|row| steps::completion(&plot, row)).collect();
    (picture, StoryRows { texts, completions, ..rows })
}

/// Folds the finished operations, except those that the caption is about, and expands the folds
/// that the learner has opened.
fn fold(plot: &mut Plot, view: &StoryView) {
    let operations = if view.shows_all_calls { Vec::new() } else { plot.operations() };
    for operation in operations {
        let kind = FoldKind::Operation(operation.begins);
        let end = steps::completion(plot, &plot.rows[operation.rows.end - 1]);
        let is_open = view.opened.iter().any(|fold| fold.kind == kind)
            || view.subjects.iter().any(|event| (operation.begins..=end).contains(event));
        for row in &mut plot.rows[operation.rows.clone()] {
            row.fold = (!is_open).then_some(kind);
        }
        plot.folded.insert(operation.begins, operation);
    }
    for fold in view.opened.iter().filter(|fold| fold.kind == FoldKind::Repeat) {
        for row in plot.rows.iter_mut().filter(|row| (fold.first..=fold.last).contains(&row.when)) {
            row.fold.take_if(|kind| *kind == FoldKind::Repeat);
        }
    }
}

/// Draws a plot whose folds are decided, and sorts the marks from back to front.
fn draw(
    plot: &Plot,
    frame: Picture,
    options: &StoryLayout,
    fitted: Extent,
    stop: Option<StoryStop>,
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
    (picture, StoryRows { folds, tops, areas, delays, levels, ..StoryRows::default() })
}

/// An arrival is shown by its message's arrow, which may in turn be that of a twin.
fn sort_shared(picture: &mut Picture) {
    sort(&mut picture.shared);
    let direct = picture.shared.iter().map(|(event, shown)| (*event, picture.shows(*shown)));
    picture.shared = direct.collect();
}
