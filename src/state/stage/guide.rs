//! Carries out what a scenario of the start page tells the stage.

use std::rc::Rc;

use super::View;
use crate::State;
use crate::action::GuideAction;

impl State {
    pub(crate) fn reduce_guide(&mut self, action: GuideAction) {
        match action {
            GuideAction::Legs(legs) => {
                self.stage.this_run.legs = legs;
                self.lay_out();
            }
            GuideAction::Hide(hidden) => {
                self.stage.hidden = hidden;
                self.lay_out();
            }
            GuideAction::FreePlay => self.begin_free_play(),
            GuideAction::MarkStop => self.mark_stop(),
            GuideAction::StopAt(event) => self.stop_at(event),
            GuideAction::EndPuzzle => self.end_puzzle(),
            GuideAction::AddVariant(variant) => {
                if self.lesson().variant_index(&variant.name).is_none() {
                    self.current.add_variant(Rc::unwrap_or_clone(variant));
                }
            }
        }
    }

    fn begin_free_play(&mut self) {
        self.stage.this_run.is_experiment = true;
        self.stage.this_run.is_free_play = true;
        if self.is_stuck() {
            self.player().stop();
        }
    }

    fn stop_at(&mut self, event: u32) {
        self.jump(self.show().head(Some(event)));
        let seen = self.playback().seen.max(self.head().at);
        self.player().set_seen(seen);
        self.mark_stop();
    }

    fn end_puzzle(&mut self) {
        self.stage.puzzle = None;
        self.stage.this_run.uncovered = 0;
        self.stage.this_run.timed_edit = None;
        if self.stage.view() == View::Timing {
            self.bring_to_front(View::Cluster);
        }
    }
}
