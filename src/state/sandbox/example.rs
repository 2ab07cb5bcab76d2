//! What the sandbox opens on, if neither a link nor a draft says otherwise.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::Micros;

use crate::action::PlaybackAction;
use crate::{Action, Destination, State};

impl State {
    /// The empty sandbox with the first example of its system, at the moment of the first read's
    /// reply, so that both pictures have something to show.
    pub fn with_first_example(&self, place: &Destination) -> Option<State> {
        let empty = self.program_setup();
        let setup = empty.with_example(empty.examples(self.lesson()).first()?, self.lesson());
        let place = Destination { variant: Some(setup.to_string()), ..place.clone() };
        let state = State::open((**self.lesson()).clone(), &place).ok()?;
        let mut events = state.show().run.record.events.iter();
        let read = events.find(|event| matches!(event.note(), Some(Testimony::Learn(_))));
        let at = read.map_or(Micros::ZERO, |event| event.at);
        Some(state.after(Action::Playback(PlaybackAction::Seek(at))))
    }
}
