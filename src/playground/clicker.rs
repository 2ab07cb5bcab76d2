//! A presenter's clicker: one key does what the caption asks for, and the other takes that back.

use lockscope_state::Action;
use lockscope_state::action::{EditAction, PlaybackAction, StageAction, TimingChange};
use lockscope_state::stage::Puzzle;
use lockscope_state::stage::progress::Progress;

use crate::guidance::Next;
use crate::mode::Mode;
use crate::play::{Play, Press};

impl Play {
    /// While time runs, this skips to where it will stop.
    pub(crate) fn forward(&self) -> Play {
        let now = self.state.head().at;
        match self.asked_act() {
            _ if self.mode == Mode::Comparison => self.clone(),
            _ if matches!(self.next(), Some(Next::Comparison)) => self.in_mode(Mode::Comparison),
            _ if self.state.playback().playing => self.at_next_stop(),
            _ if let Some(next) = self.with_asked_edit() => next,
            Some(act) => self.after(Action::Hand(act, now)),
            None if self.asks_for_shortest() => self
                .after(Action::Stage(StageAction::Timing(TimingChange::Puzzle(Puzzle::GivenUp)))),
            None if self.asks_for_switch() => self.press(Press::Switch, now),
            None if self.state.at_end() => self.clone(),
            None => self.playing(PlaybackAction::Play),
        }
    }

    /// Goes to the stop before this moment, or else undoes the last press.
    pub(crate) fn back(&self) -> Play {
        if self.mode == Mode::Comparison {
            return self.in_mode(Mode::Story);
        }
        self.at_earlier_stop().or_else(|| self.replayed_to_earlier_stop()).unwrap_or_else(|| {
            let undone = self.after(Action::Edit(EditAction::Undo)).playing(PlaybackAction::Pause);
            // A pause before a write takes effect later than the stop that asked for it.
            let is_at_stop = undone.reached_stop().is_some();
            undone.at_earlier_stop().filter(|_| !is_at_stop).unwrap_or(undone)
        })
    }

    /// Whether a clicker stands at the first stop, or has no way back to it.
    pub fn has_nothing_to_take_back(&self) -> bool {
        let is_first = self.place_of_stop().map_or_else(
            || self.state.current.undo().past().is_empty() && self.at_earlier_stop().is_none(),
            |place| place == 0,
        );
        self.mode != Mode::Comparison && is_first
    }

    /// The index in its scenario of the stop at which time stands.
    fn place_of_stop(&self) -> Option<usize> {
        let reached = self.reached_stop()?;
        self.scenario()?.stops.iter().position(|stop| std::ptr::eq(stop, reached))
    }

    /// A link brings no presses to undo, so the scenario is played again.
    fn replayed_to_earlier_stop(&self) -> Option<Play> {
        let place = self.place_of_stop().filter(|_| self.state.current.undo().past().is_empty())?;
        let start =
            Play { has_checked: false, ..self.clone() }.in_scenario(self.scenario_name())?;
        let first = if start.state.playback().playing { start.at_next_stop() } else { start };
        Some((0..place.checked_sub(1)?).fold(first, |play, _| play.at_stop_after_press()))
    }

    fn at_earlier_stop(&self) -> Option<Play> {
        let state = &self.state;
        let is_past =
            |at| at < state.head().at || at == state.head().at && state.playback().playing;
        self.stops().rfind(|stop| is_past(stop.at(state))).map(|stop| self.at_stop(stop))
    }

    /// The event at which running time will stop, if anything stops it.
    pub fn halt(&self) -> Option<u32> {
        Progress::with_stop(&self.state, self.stop()).halt
    }

    /// The stop that a press on the main button leads to, without the beats on the way there.
    #[must_use]
    pub fn at_stop_after_press(&self) -> Play {
        self.press(Press::Main, self.state.head().at).at_next_stop()
    }

    /// Where running time will stop. If nothing stops it, that is now.
    pub(crate) fn at_next_stop(&self) -> Play {
        self.playing(self.halt().map_or(PlaybackAction::Pause, PlaybackAction::Arrived))
    }
}
