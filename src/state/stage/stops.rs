//! Determines the last stop and the calls to show unfolded, for the sequence diagram's layout.

use std::rc::Rc;

use lockscope_core::sim::EventId;
use lockscope_diagram::StoryStop;

use super::Leg;
use crate::State;
use crate::current_run::shown_run::same_until;
use crate::story::Pace;
use crate::story::script::Content;

/// A question mark stands this far under the playhead.
const QUESTION: i32 = 40;

impl State {
    /// Updates the stop up to which the diagram fits its rows. `before` is the state before the
    /// action. The previous stop is kept during playback and after an edit later in the run, so
    /// that rows do not jump.
    pub(crate) fn follow_stops(&mut self, before: &State) {
        let (run, earlier_run) = (&self.show().run, &before.show().run);
        let last = before.stage.this_run.last_stop.filter(|stop| {
            Some(stop.event.0) <= self.head().event
                && (Rc::ptr_eq(run, earlier_run) || stop.event.0 < same_until(run, earlier_run))
        });
        self.stage.this_run.last_stop = self.stop_here().or(last).filter(|_| !self.shows_tools());
    }

    /// The events whose calls the diagram shows unfolded: those of the scenario's current leg, or
    /// the event of the lesson's slide.
    pub(super) fn subjects(&self) -> Vec<EventId> {
        if self.has_story() {
            let slide = match self.story.pace() {
                Pace::Travel(target) => self.slide_at(target),
                _ => self.slide(),
            };
            let is_told =
                (self.shows_story() || self.is_attempt()) && slide.content != Content::End;
            return Vec::from_iter(self.fits().event(slide).filter(|_| is_told).map(EventId));
        }
        // A link has only a time, so it opens at the end of its stop's instant.
        let is_current = |leg: &&Leg| {
            Some(leg.stop) > self.head().event
                || self.show().time(leg.stop) == self.head().at && !self.playback().playing
        };
        let leg = self.stage.this_run.legs.iter().find(is_current);
        leg.map(|leg| leg.subjects.clone()).unwrap_or_default()
    }

    /// Records the playhead's position as the last stop, unless the learner is playing or stepping.
    pub(crate) fn mark_stop(&mut self) {
        if let Some(stop) = self.resting_place() {
            self.stage.this_run.last_stop = Some(stop);
            self.lay_out();
        }
    }

    /// Whether the learner has stopped time. Otherwise it runs, or waits by itself.
    pub fn is_stopped_by_learner(&self) -> bool {
        let is_at_stop = self
            .stage
            .this_run
            .last_stop
            .is_some_and(|stop| self.show().time(stop.event.0) == self.head().at);
        let opens_task = self.is_at_start_of_task() && self.head() == self.opening_of_task();
        !self.playback().playing && !is_at_stop && !self.at_end() && !opens_task
    }

    /// The playhead's position as a stop. `None` during playback, and after a step, because rows
    /// must not move while the learner steps through them.
    fn resting_place(&self) -> Option<StoryStop> {
        let rests = !self.playback().playing && !self.stage.stepped();
        let event = EventId(self.head().event.filter(|_| rests)?);
        let height = self.stage.size.height - self.open_question().map_or(0, |_| QUESTION);
        Some(StoryStop { event, height })
    }

    /// A part of the lesson, an outcome, or the moment at which time waits for a fault to end.
    fn stop_here(&self) -> Option<StoryStop> {
        let here = self.resting_place()?;
        if self.has_story() && self.shows_story() && !self.is_attempt() {
            return self.told_events().contains(&here.event).then_some(here);
        }
        // A link has only a time, so it opens at the end of its stop's instant.
        let is_reached =
            |halt: &u32| *halt <= here.event.0 && self.show().time(*halt) == self.head().at;
        self.halts().iter().any(is_reached).then_some(here)
    }
}
