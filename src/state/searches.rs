//! Starts and closes the threshold search and the comparison.

use std::rc::Rc;

use super::State;
use super::action::SearchAction;
use super::model::Comparison;

impl State {
    pub(super) fn reduce_search(&mut self, action: SearchAction) {
        match action {
            SearchAction::Compare(against) => {
                self.player().stop();
                self.comparison =
                    against.and_then(|other| Comparison::of(self, &other)).map(Rc::new);
                self.tell_compared();
            }
            SearchAction::Side(side) => self.open_side(side),
        }
    }
}
