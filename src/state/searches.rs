//! Starts and closes the threshold search and the comparison.

use std::rc::Rc;

use lockscope_core::sim::EventId;

use super::State;
use super::action::SearchAction;
use super::model::{Comparison, ThresholdResult};
use crate::strings;

/// The event limit for a threshold search, which blocks the page while it simulates hundreds of
/// runs. Computing counts too.
const MOST_SOUGHT: u32 = 4_000;

impl State {
    pub(super) fn reduce_search(&mut self, action: SearchAction) {
        match action {
            SearchAction::Threshold(None) => self.found = None,
            SearchAction::Threshold(Some(edit)) => {
                self.find(&|state| ThresholdResult::of(state, edit))
            }
            SearchAction::ShortestPause => self.find(&ThresholdResult::shortest_pause),
            SearchAction::Compare(against) => {
                self.player().stop();
                self.comparison =
                    against.and_then(|other| Comparison::of(self, &other)).map(Rc::new);
                self.tell_compared();
            }
            SearchAction::Side(side) => self.open_side(side),
        }
    }

    /// Runs the threshold search, if the run is short enough to simulate hundreds of times.
    fn find(&mut self, search: &dyn Fn(&State) -> Option<ThresholdResult>) {
        self.player().stop();
        let last = EventId(self.show.run.record.events.len().saturating_sub(1) as u32);
        if self.show.run.world_at(last).cost() > MOST_SOUGHT {
            self.notices.notice = Some(strings::TOO_LONG_TO_SEARCH);
            self.done(strings::TOO_LONG_TO_SEARCH.into());
            return;
        }
        self.found = search(self).map(Rc::new);
    }
}
