//! The reducer: computes the state that follows an action.

use std::rc::Rc;

use super::action::{DebateAction, PageAction, PlaybackAction, WorkAction};
use super::branches::SaveEffect;
use super::{Action, State};
use crate::sim::Micros;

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
            Action::Story(_) | Action::Answer(_) | Action::Debate(DebateAction::Point(..)) => {
                StoryRole::Leads
            }
            Action::Page(
                PageAction::Dialog(Some(_)) | PageAction::Workbench(true) | PageAction::Panel(_),
            ) => StoryRole::Interrupts,
            Action::Playback(
                PlaybackAction::Reached(_) | PlaybackAction::Arrived(_) | PlaybackAction::Speed(_),
            )
            | Action::Work(WorkAction::TakeOver(_))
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
        let mut next = self.clone();
        let is_step = matches!(action, Action::Playback(PlaybackAction::Step(..)));
        let effect = SaveEffect::of(&action, self);
        let role = StoryRole::of(&action);
        if role == StoryRole::Interrupts {
            next.hold_story();
        }
        let from = next.head.event;
        next.take(action);
        next.keep_words_true(self, role, from);
        // A new run invalidates the selection and the time seen so far.
        let same = Rc::ptr_eq(&next.show.run, &self.show.run);
        if !same {
            next.reset_selection(self);
        }
        if next.playback.jumps != self.playback.jumps {
            next.playback.elsewhere = !same && next.head.at != self.head.at;
        }
        next.playback.seen = if same { self.playback.seen } else { Micros::ZERO }.max(next.head.at);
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
        if new_run {
            self.fit_words_to_run(before);
        } else if self.head.event > from && self.story.slide == before.story.slide {
            self.fit_words_to_playhead(from);
        }
    }

    fn take(&mut self, action: Action) {
        self.settle(&action);
        match action {
            Action::Playback(action) => self.reduce_playback(action),
            Action::Story(action) => self.reduce_story(action),
            Action::Answer(action) => self.reduce_answer(action),
            Action::Edit(action) => self.reduce_edit(action),
            Action::Drag(action) => self.reduce_drag(action),
            Action::Task(action) => self.reduce_task(action),
            Action::Debate(action) => self.reduce_debate(action),
            Action::Search(action) => self.reduce_search(action),
            Action::Work(action) => self.reduce_work(action),
            Action::Present(action) => self.reduce_present(action),
            Action::Page(action) => self.reduce_page(action),
            Action::Select(action) => self.reduce_select(action),
        }
    }
}
