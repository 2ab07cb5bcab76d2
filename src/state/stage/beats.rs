//! The caption while time runs, and where an experiment gets its answer.

use lockscope_cluster::Conclusion;
use lockscope_diagram::is_crowd;
use lockscope_player::StageBeat;

use crate::State;

impl State {
    /// Whether a scenario has given this run its beats.
    pub fn is_guided(&self) -> bool {
        !self.stage.this_run.legs.is_empty()
    }

    /// Whether the run is an experiment on a page without a verdict.
    pub fn is_free_play(&self) -> bool {
        self.stage.this_run.is_free_play
    }

    /// The beat on screen. A story's words stand in the panel, and a crowd has too much news to wait for.
    pub fn stage_beat(&self) -> Option<StageBeat> {
        let is_told = self.playback().playing
            && !self.is_travelling()
            && !self.shows_tools()
            && self.takes_presses()
            && !is_crowd(&self.show().run);
        is_told.then(|| self.beat_at(self.head().event.unwrap_or(0)))
    }

    /// The current beat, if playback is running and the scenario gives the beat a duration. The
    /// stage dims whatever that beat is not about.
    pub fn written_beat(&self) -> Option<&StageBeat> {
        let event = self.head().event.unwrap_or(0);
        let mut beats = self.stage.this_run.legs.iter().flat_map(|leg| &leg.beats);
        let beat = beats.find(|beat| beat.events.contains(&event) && beat.millis.is_some());
        beat.filter(|_| self.playback().playing)
    }

    pub(crate) fn beat_at(&self, event: u32) -> StageBeat {
        let mut beats = self.stage.this_run.legs.iter().flat_map(|leg| &leg.beats);
        let written = beats.find(|beat| event < beat.events.end);
        if let Some(beat) = written.filter(|beat| beat.events.contains(&event)) {
            return beat.clone();
        }
        let mut beat = StageBeat::of_remarks(self.show().cluster().remarks(), event);
        beat.events.end = beat.events.end.min(written.map_or(u32::MAX, |next| next.events.start));
        beat
    }

    /// Whether the playhead stands at the [`State::conclusion`].
    pub fn is_at_conclusion(&self) -> bool {
        self.conclusion().is_some_and(|answer| Some(answer.event) == self.head().event)
    }

    /// Where an experiment without harm or rejection has its answer.
    pub fn conclusion(&self) -> Option<Conclusion> {
        let cluster = self.stage.this_run.is_experiment.then(|| self.show().cluster())?;
        cluster
            .conclusion()
            .filter(|answer| Some(answer.event) > self.stage.this_run.guided_until())
            .cloned()
    }
}
