//! The reducer: computes the state that follows an action.
//!
//! It hands the action to its part, and then lets each part catch up with what has changed.
//! It has no clock. The browser sends `Arrived` when the animation has reached a stop, and `Read` when
//! a question has been on screen long enough to take presses. Native tests send both themselves.

use std::rc::Rc;

use crate::action::PlaybackAction::{End, GoTo, Play, Start, Step};
use crate::action::{
    DragAction, EditAction, SelectAction, StageAction, WorkAction, WorkbenchAction,
};
use crate::saved_work::autosave::SaveEffect;
use crate::stage::StepSize;
use crate::story::role::StoryRole;
use crate::{Action, State};

impl State {
    /// The state after an action.
    #[must_use]
    pub fn after(&self, action: Action) -> State {
        let mut next = self.clone();
        next.workbench.load_logic();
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
            Action::Workbench(WorkbenchAction::Explain) => return None,
            _ => {}
        }
        let mut is_taken = false;
        let next = self.reduce(self.clone(), action, &mut |next, action| {
            is_taken = next.take_in_story(action).is_none();
        });
        let shows_tools = next.workbench.is_open()
            || next.page.dialog().is_some()
            || next.story.level().is_some();
        (is_taken && !shows_tools).then_some(next)
    }

    fn reduce(
        &self,
        mut next: State,
        action: Action,
        take: &mut dyn FnMut(&mut State, Action),
    ) -> State {
        if matches!(action, Action::Guide(_)) {
            take(&mut next, action);
            return next;
        }
        let is_step = matches!(action, Action::Playback(Step(..)));
        let is_switch = matches!(action, Action::Edit(EditAction::Defend(_)));
        let chooses_picture = matches!(action, Action::Stage(StageAction::Timing(_)));
        let effect = SaveEffect::of(&action, self);
        let role = StoryRole::of(&action);
        if role == StoryRole::Interrupts {
            next.hold_story();
        }
        let from = next.head().event;
        next.settle(&action);
        take(&mut next, action);

        next.keep_words_true(self, role, from);
        if is_switch && self.replays_fix() && !(next.has_story() && next.shows_slide()) {
            next.replay_with_fix(self);
        }
        if !Rc::ptr_eq(&next.show().run, &self.show().run) {
            next.reset_selection(self);
        }
        next.note_seen(self, is_step);
        next.notice_the_goal();
        next.keep_label();
        next.keep_up(self, effect);
        if !chooses_picture {
            next.update_view(self);
        }
        next.follow_stops(self);
        next.lay_out();
        next
    }

    /// Carries out an action that the first download has the code for. Returns any other action.
    fn take_in_story(&mut self, action: Action) -> Option<Action> {
        match action {
            Action::Story(action) => self.reduce_story(action),
            Action::Answer(action) => self.reduce_answer(action),
            Action::Playback(action) => self.reduce_playback(action),
            Action::Stage(action) => self.reduce_stage(action),
            Action::Guide(action) => self.reduce_guide(action),
            Action::Hand(act, at) => self.act(act, at),
            Action::Workbench(action) => self.reduce_workbench(action),
            Action::Page(action) => self.reduce_page(action),
            Action::Present(action) => self.reduce_present(action),
            // Selecting a fold opens it. In the workbench, the log selects the same event.
            Action::Select(SelectAction::Event(event))
                if self.unfold(event) && !self.workbench.is_open() => {}
            Action::Edit(action) => return self.reduce_story_edit(action).map(Action::Edit),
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
            Some(Action::Select(action)) => self.reduce_select(action),
            Some(Action::Work(action)) => self.reduce_work(action),
            Some(
                Action::Drag(_)
                | Action::Story(_)
                | Action::Answer(_)
                | Action::Playback(_)
                | Action::Stage(_)
                | Action::Guide(_)
                | Action::Hand(..)
                | Action::Workbench(_)
                | Action::Page(_)
                | Action::Present(_),
            )
            | None => {}
        }
    }
}
