//! Tells the sequence diagram where time has last waited, so that it keeps the evidence in view.

use std::rc::Rc;

use lockscope_core::sim::EventId;
use lockscope_diagram::StoryStop;

use super::State;
use super::shown_run::same_until;

/// A question mark stands this far under the playhead.
const QUESTION: i32 = 40;

impl State {
    /// Chooses the stop for which the diagram folds its rows, after an action has changed `before`.
    /// A stop's folds stay while the run goes on, also after a press, so that no row jumps. A
    /// learner who goes back gets the rows one by one.
    pub(super) fn follow_stops(&mut self, before: &State) {
        let (run, earlier_run) = (&self.show.run, &before.show.run);
        let last = before.show.last_stop.clone().filter(|stop| {
            Some(stop.event.0) <= self.head.event
                && (Rc::ptr_eq(run, earlier_run) || stop.event.0 < same_until(run, earlier_run))
        });
        let stop = match (last, self.stop_here()) {
            // The playground has named this stop's evidence itself.
            (Some(last), Some(here)) if last.event == here.event => {
                Some(StoryStop { evidence: last.evidence, ..here })
            }
            (last, here) => here.or(last),
        };
        // The workbench can select any event, so it needs all rows.
        self.set_stop(stop.filter(|_| !self.shows_tools()));
    }

    /// Makes the playhead's moment a stop whose words speak of these events.
    #[doc(hidden)]
    pub fn stop_with_evidence(&mut self, evidence: &[u32]) {
        let evidence = evidence.iter().copied().map(EventId).collect();
        if let Some(stop) = self.resting_place() {
            self.set_stop(Some(StoryStop { evidence, ..stop }));
            self.lay_out();
        }
    }

    /// Makes an event the stop on screen. Unlike an action, this does not end the drag of a number.
    #[doc(hidden)]
    pub fn stop_at(&mut self, event: u32) {
        self.jump(self.show.head(Some(event)));
        let seen = self.playback.seen.max(self.head.at);
        self.player().set_seen(seen);
        self.stop_with_evidence(&[]);
    }

    /// Whether the learner has stopped time. Otherwise it runs, or waits by itself.
    #[doc(hidden)]
    pub fn is_stopped_by_learner(&self) -> bool {
        let is_at_stop = self
            .show
            .last_stop
            .as_ref()
            .is_some_and(|stop| self.show.time(stop.event.0) == self.head.at);
        !self.playback.playing && !is_at_stop && !self.at_end()
    }

    fn set_stop(&mut self, stop: Option<StoryStop>) {
        if self.show.last_stop != stop {
            Rc::make_mut(&mut self.show).last_stop = stop;
        }
    }

    /// The playhead's moment as a stop without evidence, while time stands. Rows must not fold
    /// under a learner who steps through them.
    fn resting_place(&self) -> Option<StoryStop> {
        let rests = !self.playback.playing && !self.stage.stepped;
        let event = EventId(self.head.event.filter(|_| rests)?);
        let height = self.stage.height - self.open_question().map_or(0, |_| QUESTION);
        Some(StoryStop { event, evidence: Vec::new(), since: None, height })
    }

    /// A part of the lesson, an outcome, or the moment at which time waits for a fault to end.
    fn stop_here(&self) -> Option<StoryStop> {
        let here = self.resting_place()?;
        if self.has_story() && self.shows_story() {
            let parts = self.told_events();
            let is_earlier = |part: &EventId| self.show.time(part.0) < self.head.at;
            let since = parts.iter().copied().filter(is_earlier).max().or(Some(EventId(0)));
            return parts.contains(&here.event).then_some(StoryStop { since, ..here });
        }
        // A link has only a time, so it opens at the end of its stop's instant.
        let is_reached =
            |halt: &u32| *halt <= here.event.0 && self.show.time(*halt) == self.head.at;
        self.halts().iter().any(is_reached).then_some(here)
    }
}
