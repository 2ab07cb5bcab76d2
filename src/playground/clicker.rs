//! A presenter's clicker: one key does what the caption asks for, and the other takes that back.

use lockscope_state::action::{EditAction, PlaybackAction};
use lockscope_state::progress::Progress;
use lockscope_state::{Action, Puzzle, TimingChange};

use crate::play::{Play, Press};

impl Play {
    /// While time runs, this skips to where it will stop.
    pub(crate) fn forward(&self) -> Play {
        let now = self.state.head.at;
        match self.asked_act() {
            _ if self.state.playback.playing => self.at_next_stop(),
            Some(act) => self.after(Action::Hand(act, now)),
            None if self.asks_for_shortest() => {
                self.with_timing(TimingChange::Puzzle(Puzzle::GivenUp))
            }
            None if self.asks_for_switch() => self.press(Press::Switch, now),
            None if self.state.at_end() => self.clone(),
            None => self.playing(PlaybackAction::Play),
        }
    }

    /// Goes to the stop before this moment, or else undoes the last press.
    pub(crate) fn back(&self) -> Play {
        let state = &self.state;
        let is_past = |at| at < state.head.at || at == state.head.at && state.playback.playing;
        match self.stops().rfind(|stop| is_past(stop.at(state))) {
            Some(stop) => self.at_stop(stop),
            None => self.after(Action::Edit(EditAction::Undo)).playing(PlaybackAction::Pause),
        }
    }

    /// The event at which running time will stop, if anything stops it.
    pub fn halt(&self) -> Option<u32> {
        Progress::with_stop(&self.state, self.stop()).halt
    }

    /// Where running time will stop. If nothing stops it, that is now.
    pub(crate) fn at_next_stop(&self) -> Play {
        self.playing(self.halt().map_or(PlaybackAction::Pause, PlaybackAction::Arrived))
    }
}
