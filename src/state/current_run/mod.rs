//! The run on screen: its lesson, its edits, and the ways to change them.

pub(crate) mod action;
pub mod drag;
mod edits;
pub mod faults;
pub mod live_verdict;
mod moment_cache;
pub mod number_field;
mod opening;
pub mod own_file;
mod run_keys;
pub mod shown_run;
pub(crate) mod strings;
mod undo;

use std::rc::Rc;

use lockscope_core::run::{EditNumber, Run, RunKey};
use lockscope_core::sim::Micros;
use lockscope_diagram::{Frozen, Picture, StoryRows, StoryView};
use lockscope_lesson::{Lesson, Level, Variant};
use lockscope_player::{Playhead, UndoStack};
use own_file::OwnFile;
use shown_run::{PictureLayout, ShownRun};

use crate::stage::ThisRun;

/// The lesson, and the run of it that is on screen.
#[derive(Clone, Debug)]
pub struct CurrentRun {
    /// It has the seed of the run on screen.
    lesson: Rc<Lesson>,
    own_file: Option<Rc<OwnFile>>,
    own_seed: u64,
    written: Rc<Vec<Option<Rc<Run>>>>,
    variant: usize,
    edits: Vec<String>,
    show: Rc<ShownRun>,
    editing: Editing,
    undo: UndoStack<Snapshot>,
}

impl CurrentRun {
    /// The lesson, with the seed of the run on screen.
    pub fn lesson(&self) -> &Rc<Lesson> {
        &self.lesson
    }

    /// The user's file, unless the lesson comes from the site.
    pub fn own_file(&self) -> Option<&Rc<OwnFile>> {
        self.own_file.as_ref()
    }

    /// The seed that the lesson was written with.
    pub fn own_seed(&self) -> u64 {
        self.own_seed
    }

    /// For each variant, the run that its parts and questions were written for, if it has any.
    pub fn written(&self) -> &[Option<Rc<Run>>] {
        &self.written
    }

    /// The variant that the learner started from. It determines the clients.
    pub fn variant(&self) -> usize {
        self.variant
    }

    /// All edits, the variant's own first.
    pub fn edits(&self) -> &[String] {
        &self.edits
    }

    /// The run, with what the page derives from it.
    pub fn show(&self) -> &Rc<ShownRun> {
        &self.show
    }

    /// The edit in progress.
    pub fn editing(&self) -> &Editing {
        &self.editing
    }

    /// What *Undo* and *Redo* bring back.
    pub fn undo(&self) -> &UndoStack<Snapshot> {
        &self.undo
    }

    /// Adds a variant that has no parts or questions, and returns its index.
    pub(crate) fn add_variant(&mut self, variant: Variant) -> usize {
        Rc::make_mut(&mut self.lesson).variants.push(variant);
        Rc::make_mut(&mut self.written).push(None);
        self.written.len() - 1
    }

    /// Keeps the diagram that the stage has laid out for this run.
    pub(crate) fn keep_diagram(
        &mut self,
        (picture, rows): (Picture, StoryRows),
        layout: PictureLayout,
        view: StoryView,
    ) {
        let show = Rc::make_mut(&mut self.show);
        (show.picture, show.story_rows) = (Rc::new(picture), Rc::new(rows));
        (show.layout, show.view) = (Some(layout), view);
    }
}

/// The edit in progress.
#[derive(Clone, Default, Debug)]
pub struct Editing {
    /// The invalid edit and its error message.
    pub wrong: Option<(String, String)>,
    /// The drag in progress.
    pub drag: Option<Drag>,
    /// The field that is being nudged or dragged. The whole series is one undo step.
    pub nudged: Option<Field>,
    /// A pointer is dragging a number field.
    pub tuning: bool,
    /// The pending text in a number field, and why it was rejected.
    pub typed: Option<(Field, String, Option<String>)>,
}

/// Identifies one time value of an edit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Number {
    /// The index of the edit.
    pub edit: usize,
    /// The time value within that edit.
    pub span: EditNumber,
}

/// Identifies the number that a field changes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Field {
    /// A time value of an edit.
    Edit(Number),
    /// A live number of the lesson's words, by its name.
    Live(String),
}

/// A drag in progress.
#[derive(Clone, Debug)]
pub struct Drag {
    /// The value that the drag changes.
    pub number: Number,
    /// The current time of the dragged edge.
    pub edge: Micros,
    map: Rc<Frozen>,
    /// The time that the value is measured from.
    from: Micros,
    /// These three are as they were before the drag.
    show: Rc<ShownRun>,
    on_stage: ThisRun,
    before: Snapshot,
}

/// An undo or redo entry: a run and the learner's position in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Snapshot {
    /// The task, or `None` for the story.
    pub level: Option<Level>,
    /// The inputs that determine the run.
    pub run_key: RunKey,
    /// The playhead.
    pub head: Playhead,
}
