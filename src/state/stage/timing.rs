//! The state of the stage's timing diagram, and the choice of the fault whose duration it varies.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::{Edit, EditNumber};
use lockscope_core::sim::Micros;
use lockscope_diagram::is_crowd;

use super::{PictureChoice, Puzzle, View};
use crate::action::TimingChange;
use crate::current_run::{Field, Number};
use crate::{State, own_edits};

/// A lesson's own fault that is shorter than this only orders messages, so it cannot be dragged.
const ARRANGING: Micros = Micros::from_millis(100);

/// The fault that the timing diagram's handle changes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedFault {
    /// The index of its edit.
    pub edit: usize,
    /// For each edit, whether it is kept when the duration changes. The learner's later faults are
    /// dropped, because the moments that they target may not exist at another duration.
    kept: Vec<bool>,
}

impl TimedFault {
    /// The number field for the fault's duration.
    pub fn field(&self) -> Field {
        Field::Edit(Number { edit: self.edit, span: EditNumber::Length })
    }

    /// Returns `edits` without the learner's later faults, and this fault's index in the result.
    pub fn without_later_presses(&self, edits: &[String]) -> (Vec<String>, usize) {
        let kept = edits.iter().zip(&self.kept).filter(|(_, is_kept)| **is_kept);
        let index = self.kept[..self.edit].iter().filter(|is_kept| **is_kept).count();
        (kept.map(|(text, _)| text.clone()).collect(), index)
    }

    /// Whether the learner added later faults, which the outcome band ignores.
    pub fn has_later_presses(&self) -> bool {
        self.kept.contains(&false)
    }
}

impl State {
    pub(super) fn reduce_timing(&mut self, change: TimingChange) {
        match change {
            TimingChange::Uncover(positions) => return self.stage.uncover(positions),
            TimingChange::ShowEdit(edit) => self.show_result_of(edit),
            TimingChange::ShowPause => {
                if let Some((variant, edits)) = self.run_with_pause() {
                    self.show_result(variant, edits, None);
                }
            }
            TimingChange::Puzzle(puzzle) => self.stage.puzzle = Some(puzzle),
        }
        self.choose_picture(PictureChoice::Tab(View::Timing));
    }

    /// Opens a run at the result of one of its edits, or else of its first pause.
    pub(crate) fn show_result(&mut self, variant: usize, edits: Vec<String>, edit: Option<usize>) {
        if variant != self.variant() || edits != self.edits() {
            self.edit(variant, edits, None, String::new());
        }
        let first_pause = || self.show().run.compiled.edits.iter().position(Edit::is_stop);
        if let Some(edit) = edit.or_else(first_pause) {
            self.show_result_of(edit);
        }
    }

    /// Selects an edit for dragging in the timing diagram, and moves the playhead to its result.
    pub(crate) fn show_result_of(&mut self, edit: usize) {
        self.stage.this_run.timed_edit = Some(edit);
        // Stop after all events with the result's timestamp, so that *Play* advances immediately.
        let result = self.show().result_of(edit).map(|event| self.show().time(event));
        self.jump(result.map_or_else(|| self.show().end(), |at| self.show().head_at(at)));
    }

    /// Whether the stage has a tab for the timing diagram. A quiz has none, because the diagram
    /// would reveal the answers.
    pub fn offers_timing(&self) -> bool {
        let run = &self.show().run;
        let has_lock = run.judgement.intervals.iter().any(|hold| hold.kind == IntervalKind::Truth);
        (has_lock || self.stage.view() == View::Timing || self.names_timing())
            && !is_crowd(run)
            && !self.lesson().is_quiz()
            && self.second_run().is_none()
            // Its summary would call a run safe that has failed a problem.
            && (self.stage.this_run.missed_goal.is_none() || run.judgement.verdict.harmed())
    }

    /// Whether the timing diagram only illustrates a lesson's part, without the outcome band. The
    /// band would reveal how the run ends, so it is hidden until the learner chooses to change a
    /// fault.
    pub fn tells_story_in_timing(&self) -> bool {
        self.names_timing()
            && self.shows_slide()
            && self.stage.this_run.timed_edit.is_none()
            && !self.has_goal()
    }

    /// The fault that the handle changes: the one that the learner selected, or else the latest
    /// pause or delay that began at or before the playhead.
    pub fn timed_fault(&self) -> Option<TimedFault> {
        let (run, planned) = (&self.show().run, own_edits(self.lesson(), self.variant()));
        let is_planned = |index: usize| planned.contains(&self.edits()[index]);
        let can_drag = |index: &usize| {
            let edit = &run.compiled.edits[*index];
            (edit.is_stop() || edit.fault.word == "delay")
                && edit.lasts.is_some_and(|length| length >= ARRANGING || !is_planned(*index))
                && run.edit_events[*index].is_some_and(|event| Some(event.0) <= self.head().event)
        };
        let latest =
            || (0..self.edits().len()).filter(can_drag).max_by_key(|index| run.edit_events[*index]);
        let edit = self.stage.this_run.timed_edit.or_else(latest)?;
        let begins = run.edit_events[edit]?;
        let is_kept = |index: usize| {
            is_planned(index)
                || run.compiled.edits[index].setting().is_some()
                || run.edit_events[index].is_some_and(|event| event <= begins)
        };
        Some(TimedFault { edit, kept: (0..self.edits().len()).map(is_kept).collect() })
    }

    /// Whether playback is paused at or after this fault's result, and the learner added no later
    /// faults. A summary of the whole run then reveals nothing new.
    pub fn is_at_result_of(&self, fault: &TimedFault) -> bool {
        let has_seen = |event| Some(event) <= self.head().event;
        !self.playback().playing
            && !fault.has_later_presses()
            && self.show().result_of(fault.edit).is_some_and(has_seen)
    }

    /// Whether to hide the band's outcomes, because they would reveal the answer to a puzzle, task,
    /// goal or question.
    pub fn covers_band(&self) -> bool {
        self.stage.puzzle == Some(Puzzle::Open)
            || self.story.level().is_some()
            || self.has_goal() && !self.deed_is_done()
            || self.slide().content.question().is_some()
    }
}
