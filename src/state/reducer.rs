//! The reducer: computes the state that follows an action.
//!
//! It has no clock. The browser sends `Arrived` when the animation has reached a stop, and `Read` when
//! a question has been on screen long enough to take presses. Native tests send both themselves.
//! It lays the picture out last, and only if the run or its `PictureLayout` has changed.

use std::rc::Rc;

use lockscope_core::sim::Micros;

use super::action::PlaybackAction::{End, GoTo, Play, Start, Step};
use super::action::{
    DebateAction, DragAction, EditAction, PageAction, PlaybackAction, SelectAction, WorkAction,
};
use super::branches::SaveEffect;
use super::playhead::StepSize;
use super::workbench_logic::WORKBENCH_LOGIC;
use super::{Action, State};

/// What an action means for the story.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StoryRole {
    /// The action chooses the slide itself.
    Leads,
    /// The learner does something else, so the story stops.
    Interrupts,
    /// The story plays on.
    Passes,
}

impl StoryRole {
    fn of(action: &Action) -> StoryRole {
        match action {
            Action::Story(_)
            | Action::Answer(_)
            | Action::Hand(..)
            | Action::Debate(DebateAction::Point(..)) => StoryRole::Leads,
            Action::Page(
                PageAction::Dialog(Some(_)) | PageAction::Workbench(true) | PageAction::Panel(_),
            ) => StoryRole::Interrupts,
            Action::Playback(
                PlaybackAction::Reached(_) | PlaybackAction::Arrived(_) | PlaybackAction::Speed(_),
            )
            | Action::Work(WorkAction::TakeOver(_))
            | Action::Select(SelectAction::View(_))
            | Action::Page(_) => StoryRole::Passes,
            Action::Playback(_)
            | Action::Edit(_)
            | Action::Drag(_)
            | Action::Task(_)
            | Action::Debate(_)
            | Action::Search(_)
            | Action::Work(_)
            | Action::Present(_)
            | Action::Select(_) => StoryRole::Interrupts,
        }
    }
}

impl State {
    /// The state after an action.
    #[must_use]
    pub fn after(&self, action: Action) -> State {
        let mut next = State { logic: Some(&WORKBENCH_LOGIC), ..self.clone() };
        next.add_saved_setups();
        let mut next = self.reduce(next, action, &mut State::take);
        // The action itself may have brought saved runs, which the page now lists.
        next.add_saved_setups();
        next
    }

    /// The state after an action, or `None` if the action needs the workbench's code. The page uses
    /// this reducer until that code has loaded.
    pub fn after_without_workbench(&self, action: Action) -> Option<State> {
        // These need the log's sentences, or the verdict's explanation.
        match action {
            Action::Playback(Play) if self.takes_presses() => {}
            Action::Playback(Step(StepSize::Event, _)) if self.steps_by_call() => {}
            Action::Playback(Step(..) | GoTo(_) | Start | End | Play) => return None,
            Action::Page(PageAction::Explain) => return None,
            _ => {}
        }
        let mut is_taken = false;
        let next = self.reduce(self.clone(), action, &mut |next, action| {
            is_taken = next.take_in_story(action).is_none();
        });
        let shows_tools = next.workbench || next.dialog.is_some() || next.tasks.level.is_some();
        (is_taken && !shows_tools).then_some(next)
    }

    /// The state with another run of this lesson, stopped at this time. *Undo* leads back.
    #[must_use]
    pub fn with_run(&self, variant: usize, edits: Vec<String>, at: Micros) -> State {
        // The action says only what kind of change this is.
        self.reduce(self.clone(), Action::Edit(EditAction::Variant(variant)), &mut |next, _| {
            next.edit(variant, edits.clone(), Some(at), String::new());
        })
    }

    pub(super) fn reduce(
        &self,
        mut next: State,
        action: Action,
        take: &mut dyn FnMut(&mut State, Action),
    ) -> State {
        let is_step = matches!(action, Action::Playback(PlaybackAction::Step(..)));
        let effect = SaveEffect::of(&action, self);
        let role = StoryRole::of(&action);
        if role == StoryRole::Interrupts {
            next.hold_story();
        }
        let from = next.head.event;
        let is_switch = matches!(action, Action::Edit(EditAction::Defend(_)));
        next.settle(&action);
        take(&mut next, action);
        next.keep_words_true(self, role, from);
        if is_switch && self.replays_fix() && !(next.has_story() && next.shows_slide()) {
            next.replay_with_fix(self);
        }
        // A new run invalidates the selection and the time seen so far.
        let same = Rc::ptr_eq(&next.show.run, &self.show.run);
        if !same {
            next.reset_selection(self);
            // A new run resets `PageState`. Carry over only what the pictures show, and the puzzle.
            let before = &self.show.page;
            let page = &mut Rc::make_mut(&mut next.show).page;
            page.hides_diagram = before.hides_diagram;
            page.chosen_picture = before.chosen_picture;
            page.hidden = before.hidden;
            page.timing.is_shown = before.timing.is_shown;
            page.timing.puzzle = before.timing.puzzle;
        }
        next.player().note_seen(self.head, &self.playback, same);
        next.notice_the_goal();
        next.keep_label();
        next.keep_up(self, effect);
        next.update_stage(self, is_step);
        next
    }

    fn keep_words_true(&mut self, before: &State, role: StoryRole, from: Option<u32>) {
        // New words would take the dragged field from under the pointer.
        if self.editing.drag.is_some() || self.editing.tuning {
            return;
        }
        let run_id = self.run_key().id();
        let new_run = std::mem::replace(&mut self.story.run_id, run_id) != run_id;
        if role == StoryRole::Leads {
            return;
        }
        if !self.has_story() {
            self.set_slide(self.story.slide);
        } else if new_run {
            self.fit_words_to_run(before);
        } else if self.head.event > from && self.story.slide == before.story.slide {
            self.fit_words_to_playhead(from);
        }
    }

    /// Carries out an action of the story. Returns any other action.
    fn take_in_story(&mut self, action: Action) -> Option<Action> {
        match action {
            Action::Playback(action) => self.reduce_playback(action),
            Action::Story(action) => self.reduce_story(action),
            Action::Answer(action) => self.reduce_answer(action),
            Action::Present(action) => self.reduce_present(action),
            Action::Page(action) => self.reduce_page(action),
            Action::Hand(act, at) => self.act(act, at),
            Action::Select(SelectAction::View(view)) => self.choose_picture(view),
            // Selecting a fold opens it. In the workbench, the log selects the same event.
            Action::Select(SelectAction::Event(event)) if self.unfold(event) && !self.workbench => {
            }
            Action::Edit(EditAction::Defend(index)) => self.defend(index),
            Action::Edit(EditAction::Undo) => self.undo(),
            Action::Drag(action) => return self.reduce_field(action).map(Action::Drag),
            Action::Work(WorkAction::TakeOver(kept)) => self.take_over(&kept),
            action => return Some(action),
        }
        None
    }

    fn take(&mut self, action: Action) {
        match self.take_in_story(action) {
            Some(Action::Edit(action)) => self.reduce_edit(action),
            Some(Action::Drag(DragAction::Grab(number))) => self.grab(number),
            Some(Action::Drag(DragAction::Move(y, fine))) => self.drag_to(y, fine),
            Some(Action::Task(action)) => self.reduce_task(action),
            Some(Action::Debate(action)) => self.reduce_debate(action),
            Some(Action::Search(action)) => self.reduce_search(action),
            Some(Action::Work(action)) => self.reduce_work(action),
            Some(Action::Select(action)) => self.reduce_select(action),
            Some(
                Action::Playback(_)
                | Action::Story(_)
                | Action::Answer(_)
                | Action::Hand(..)
                | Action::Drag(_)
                | Action::Present(_)
                | Action::Page(_),
            )
            | None => {}
        }
    }
}
