//! The state of the stage's timing diagram, and the choice of the fault whose duration it varies.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::{Edit, EditNumber};
use lockscope_core::sim::Micros;
use lockscope_diagram::is_crowd;

use super::action::{EditAction, SelectAction};
use super::model::{Field, Number, View};
use super::page_state::{Puzzle, TimingView};
use super::{Action, State, own_edits};

/// A lesson's own fault that is shorter than this only orders messages, so it cannot be dragged.
const ARRANGING: Micros = Micros::from_millis(100);

/// What a view can change about the timing diagram.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimingChange {
    /// Shows the timing diagram.
    Show,
    /// Shows it, and moves the playhead to the result of the edit with this index.
    ShowEdit(usize),
    /// Like `ShowEdit`, for the run's first pause. If the run has none, switches to the lesson's
    /// first run with a pause.
    ShowPause,
    /// Uncovers more of the band. See [`TimingView::uncovered`].
    Uncover(u64),
    /// Starts a puzzle, or records how it ended.
    Puzzle(Puzzle),
}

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
    /// The state of the timing diagram.
    pub fn timing(&self) -> TimingView {
        self.show.page.timing
    }

    /// Whether the stage has a tab for the timing diagram. A quiz has none, because the diagram
    /// would reveal the answers.
    pub fn offers_timing(&self) -> bool {
        let run = &self.show.run;
        let has_lock = run.judgement.intervals.iter().any(|hold| hold.kind == IntervalKind::Truth);
        (has_lock || self.timing().is_shown || self.names_timing())
            && !is_crowd(run)
            && !self.lesson.is_quiz()
            && self.second_run().is_none()
            // Its summary would call a run safe that has failed a problem.
            && (self.show.page.missed_goal.is_none() || run.judgement.verdict.harmed())
    }

    /// Whether the timing diagram only illustrates a lesson's part, without the outcome band. The
    /// band would reveal how the run ends, so it is hidden until the learner chooses to change a
    /// fault.
    pub fn tells_story_in_timing(&self) -> bool {
        self.names_timing()
            && self.shows_slide()
            && self.timing().edit.is_none()
            && !self.has_goal()
    }

    /// The fault that the handle changes: the one that the learner selected, or else the latest
    /// pause or delay that began at or before the playhead.
    pub fn timed_fault(&self) -> Option<TimedFault> {
        let (run, planned) = (&self.show.run, own_edits(&self.lesson, self.variant));
        let is_planned = |index: usize| planned.contains(&self.edits[index]);
        let can_drag = |index: &usize| {
            let edit = &run.compiled.edits[*index];
            (edit.is_stop() || edit.fault.word == "delay")
                && edit.lasts.is_some_and(|length| length >= ARRANGING || !is_planned(*index))
                && run.edit_events[*index].is_some_and(|event| Some(event.0) <= self.head.event)
        };
        let latest =
            || (0..self.edits.len()).filter(can_drag).max_by_key(|index| run.edit_events[*index]);
        let edit = self.timing().edit.or_else(latest)?;
        let begins = run.edit_events[edit]?;
        let is_kept = |index: usize| {
            is_planned(index)
                || run.compiled.edits[index].setting().is_some()
                || run.edit_events[index].is_some_and(|event| event <= begins)
        };
        Some(TimedFault { edit, kept: (0..self.edits.len()).map(is_kept).collect() })
    }

    /// Whether playback is paused at or after this fault's result, and the learner added no later
    /// faults. A summary of the whole run then reveals nothing new.
    pub fn is_at_result_of(&self, fault: &TimedFault) -> bool {
        let has_seen = |event| Some(event) <= self.head.event;
        !self.playback.playing
            && !fault.has_later_presses()
            && self.show.result_of(fault.edit).is_some_and(has_seen)
    }

    /// Whether to hide the band's outcomes, because they would reveal the answer to a puzzle, task,
    /// goal or question.
    pub fn covers_band(&self) -> bool {
        self.timing().puzzle == Some(Puzzle::Open)
            || self.tasks.level.is_some()
            || self.has_goal() && !self.deed_is_done()
            || self.slide().content.question().is_some()
    }

    /// Returns a copy of the state with `change` applied. Every change except `Uncover` also shows
    /// the timing diagram.
    #[must_use]
    pub fn with_timing(&self, change: TimingChange) -> State {
        let mut next = match change {
            TimingChange::Uncover(more) => {
                let mut next = self.clone();
                next.change_timing(|timing| timing.uncovered |= more);
                return next;
            }
            TimingChange::ShowEdit(edit) => self.at_result(self.variant, &self.edits, Some(edit)),
            TimingChange::ShowPause if let Some((variant, edits)) = self.run_with_pause() => {
                self.at_result(variant, &edits, None)
            }
            _ => self.clone(),
        };
        // Select the cluster view behind the timing diagram: its playback speed suits both, and it
        // avoids laying out the sequence diagram.
        let to_cluster = Action::Select(SelectAction::View(View::Cluster));
        next = next.after_without_workbench(to_cluster).unwrap_or(next);
        next.change_timing(|timing| {
            timing.is_shown = true;
            if let TimingChange::Puzzle(puzzle) = change {
                timing.puzzle = Some(puzzle);
            }
        });
        next
    }

    /// Resets the timing diagram and its puzzle. Called when a scenario is left or restarted.
    pub fn end_puzzle(&mut self) {
        self.change_timing(|timing| *timing = TimingView::default());
    }

    /// Opens a run at the result of one of its edits, or else of its first pause.
    #[must_use]
    pub fn at_result(&self, variant: usize, edits: &[String], edit: Option<usize>) -> State {
        self.reduce(self.clone(), Action::Edit(EditAction::Variant(variant)), &mut |next, _| {
            if (variant, edits) != (next.variant, &next.edits) {
                next.edit(variant, edits.to_vec(), None, String::new());
            }
            let first_pause = || next.show.run.compiled.edits.iter().position(Edit::is_stop);
            if let Some(edit) = edit.or_else(first_pause) {
                next.show_result_of(edit);
            }
        })
    }
}
