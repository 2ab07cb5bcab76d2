//! Connects the player's clock to a lesson's state.

use lockscope_player::{Clock, Course, Pace};
pub use lockscope_player::{time_at, y_at};

use super::View;
use crate::State;
use crate::action::PlaybackAction;

/// The playhead's way from where playing began to the next halt.
#[derive(Clone, Copy, Default, Debug)]
pub struct Progress {
    /// The playhead's time in microseconds. It is ahead of the state's, which moves by events.
    pub at: f64,
    /// The event at which playing stops.
    pub halt: Option<u32>,
    clock: Clock,
}

impl Progress {
    /// Starts at the state's playhead.
    pub fn new(state: &State) -> Progress {
        Progress::with_stop(state, None)
    }

    /// The same for a page that has a stop of its own.
    pub fn with_stop(state: &State, stop: Option<u32>) -> Progress {
        let (clock, halts) = (Clock::at(state.head()), state.halts().into_iter().chain(stop));
        let halt = halts.filter(|halt| Some(*halt) > state.head().event).min();
        Progress { at: clock.at, halt, clock }
    }

    /// Lets some milliseconds pass. Returns the action for the last event that the playhead passed.
    pub fn advance(
        &mut self,
        state: &State,
        millis: f64,
        reduced_motion: bool,
    ) -> Option<PlaybackAction> {
        let (show, goal) = (state.show(), self.halt.or(state.show().last())?);
        let (cluster, is_diagram) = (show.cluster(), state.stage.front() == View::Diagram);
        let beat = state.stage_beat();
        let is_timed = beat.as_ref().is_some_and(|beat| beat.millis.is_some());
        let pace = match (state.is_travelling(), reduced_motion) {
            (true, true) => Pace::Jump,
            (true, false) if is_diagram => Pace::GlideLeg,
            (true, false) => Pace::TempoLeg(cluster.tempo()),
            (false, true) if is_diagram && !is_timed => Pace::Steps(&show.decisions),
            (false, _) if state.takes_presses() => Pace::Tempo(cluster.tempo()),
            (false, _) => Pace::Glide,
        };
        let course = Course { run: &show.run, picture: &show.picture, goal, pace };
        self.clock.at = self.at;
        let millis = millis * f64::from(state.playback().speed) / 4.0;
        let event = match &beat {
            Some(beat) => self.clock.advance_in(beat, course, millis),
            None => self.clock.advance(&course, millis),
        };
        self.at = self.clock.at;
        let report =
            if event == self.halt { PlaybackAction::Arrived } else { PlaybackAction::Reached };
        event.map(report)
    }
}
