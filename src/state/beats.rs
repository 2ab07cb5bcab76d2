//! The caption while time runs, and where an experiment gets its answer.

use std::rc::Rc;

use lockscope_cluster::Conclusion;
use lockscope_diagram::is_crowd;
use lockscope_player::StageBeat;

use super::State;
use super::page_state::{HiddenDetails, Leg};

impl State {
    /// Attaches a scenario's beats and stops to the shown run. Before the last of these stops, the
    /// only other automatic stops are at harm and at rejected writes.
    pub fn guide(&mut self, legs: Vec<Leg>) {
        Rc::make_mut(&mut self.show).page.legs = legs.into();
        self.lay_out();
    }

    /// The details that the pictures leave out for now.
    pub fn hidden_details(&self) -> HiddenDetails {
        self.show.page.hidden
    }

    /// Leaves these details out of the pictures, and shows all others.
    pub fn hide_details(&mut self, hidden: HiddenDetails) {
        Rc::make_mut(&mut self.show).page.hidden = hidden;
        self.lay_out();
    }

    /// Whether a scenario has given this run its beats.
    pub fn is_guided(&self) -> bool {
        !self.show.page.legs.is_empty()
    }

    /// Makes the run on screen the learner's experiment, whose last fault gets a stop.
    pub(super) fn begin_experiment(&mut self) {
        Rc::make_mut(&mut self.show).page.is_experiment = true;
    }

    /// Makes it an experiment on a page without a verdict, where time cannot pass a standstill.
    pub fn begin_free_play(&mut self) {
        self.begin_experiment();
        Rc::make_mut(&mut self.show).page.is_free_play = true;
        if self.is_stuck() {
            self.player().stop();
        }
    }

    /// Whether [`State::begin_free_play`] has been called for the run on screen.
    pub fn is_free_play(&self) -> bool {
        self.show.page.is_free_play
    }

    /// The beat on screen. A story's words stand in the panel, and a crowd has too much news to wait for.
    pub fn stage_beat(&self) -> Option<StageBeat> {
        let is_told = self.playback.playing
            && !self.is_travelling()
            && !self.shows_tools()
            && self.takes_presses()
            && !is_crowd(&self.show.run);
        is_told.then(|| self.beat_at(self.head.event.unwrap_or(0)))
    }

    /// The current beat, if playback is running and the scenario gives the beat a duration. The
    /// stage dims whatever that beat is not about.
    pub fn written_beat(&self) -> Option<&StageBeat> {
        let event = self.head.event.unwrap_or(0);
        let mut beats = self.show.page.legs.iter().flat_map(|leg| &leg.beats);
        let beat = beats.find(|beat| beat.events.contains(&event) && beat.millis.is_some());
        beat.filter(|_| self.playback.playing)
    }

    pub(super) fn beat_at(&self, event: u32) -> StageBeat {
        let mut beats = self.show.page.legs.iter().flat_map(|leg| &leg.beats);
        let written = beats.find(|beat| event < beat.events.end);
        if let Some(beat) = written.filter(|beat| beat.events.contains(&event)) {
            return beat.clone();
        }
        let mut beat = StageBeat::of_remarks(self.show.cluster().remarks(), event);
        beat.events.end = beat.events.end.min(written.map_or(u32::MAX, |next| next.events.start));
        beat
    }

    /// Whether the playhead stands at the [`State::conclusion`].
    pub fn is_at_conclusion(&self) -> bool {
        self.conclusion().is_some_and(|answer| Some(answer.event) == self.head.event)
    }

    /// Where an experiment without harm or rejection has its answer.
    pub fn conclusion(&self) -> Option<Conclusion> {
        let cluster = self.show.page.is_experiment.then(|| self.show.cluster())?;
        cluster
            .conclusion()
            .filter(|answer| Some(answer.event) > self.show.page.guided_until())
            .cloned()
    }
}
