//! The reducer: computes the state that follows an action.

use std::rc::Rc;

use super::action::PlaybackAction;
use super::branches::SaveEffect;
use super::{Action, State};
use crate::sim::Micros;

impl State {
    /// The state after an action.
    #[must_use]
    pub fn after(&self, action: Action) -> State {
        let mut next = self.clone();
        let is_step = matches!(action, Action::Playback(PlaybackAction::Step(..)));
        let effect = SaveEffect::of(&action, self);
        if !(next.presenter.present && next.asks_first(&action)) {
            next.take(action);
        }
        // A new run invalidates the selection and the time seen so far.
        let same = Rc::ptr_eq(&next.show.run, &self.show.run);
        if !same {
            next.reset_selection();
        }
        if next.playback.jumps != self.playback.jumps {
            next.playback.elsewhere = !same && next.head.at != self.head.at;
        }
        next.playback.seen = if same { self.playback.seen } else { Micros::ZERO }.max(next.head.at);
        next.ask_to_look(self);
        next.notice_the_goal();
        next.keep_label();
        next.keep_up(self, effect);
        next.update_stage(self, is_step);
        next
    }

    fn take(&mut self, action: Action) {
        self.settle(&action);
        self.settle_cards(&action);
        match action {
            Action::Playback(action) => self.reduce_playback(action),
            Action::Story(action) => self.reduce_story(action),
            Action::Answer(action) => self.reduce_answer(action),
            Action::Edit(action) => self.reduce_edit(action),
            Action::Drag(action) => self.reduce_drag(action),
            Action::Task(action) => self.reduce_task(action),
            Action::Cards(action) => self.reduce_cards(action),
            Action::Debate(action) => self.reduce_debate(action),
            Action::Search(action) => self.reduce_search(action),
            Action::Work(action) => self.reduce_work(action),
            Action::Present(action) => self.reduce_present(action),
            Action::Page(action) => self.reduce_page(action),
            Action::Select(action) => self.reduce_select(action),
        }
    }
}
