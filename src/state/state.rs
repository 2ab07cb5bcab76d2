//! [`State`] and its parts.

use std::rc::Rc;

use lockscope_lesson::Lesson;

use crate::current_run::CurrentRun;
use crate::current_run::shown_run::ShownRun;
use crate::page::Page;
use crate::saved_work::Work;
use crate::stage::{Playback, Playhead, Stage};
use crate::story::Story;
use crate::workbench::Workbench;

/// Everything about an open lesson. Each part has a folder, and only that folder can write its fields.
#[derive(Clone, Debug)]
pub struct State {
    /// The lesson, and the run of it that is on screen.
    pub current: CurrentRun,
    /// Where the learner is in the lesson.
    pub story: Story,
    /// The playhead and the pictures.
    pub stage: Stage,
    /// The tools and the selection.
    pub workbench: Workbench,
    /// The saved work.
    pub work: Work,
    /// Dialogs, notices and the class view.
    pub page: Page,
}

/// Shorthands for what nearly every part reads.
impl State {
    /// See [`CurrentRun::lesson`].
    pub fn lesson(&self) -> &Rc<Lesson> {
        self.current.lesson()
    }

    /// See [`CurrentRun::variant`].
    pub fn variant(&self) -> usize {
        self.current.variant()
    }

    /// See [`CurrentRun::edits`].
    pub fn edits(&self) -> &[String] {
        self.current.edits()
    }

    /// See [`CurrentRun::show`].
    pub fn show(&self) -> &Rc<ShownRun> {
        self.current.show()
    }

    /// See [`Stage::head`].
    pub fn head(&self) -> Playhead {
        self.stage.head()
    }

    /// See [`Stage::playback`].
    pub fn playback(&self) -> &Playback {
        self.stage.playback()
    }
}
