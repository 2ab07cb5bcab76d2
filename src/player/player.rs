//! Moves the playhead, and starts and stops time.

use lockscope_core::sim::Micros;

use crate::playhead::{Playhead, StepSize};

/// How the playhead moves.
#[derive(Clone, Debug)]
pub struct Playback {
    /// Counts the changes of `head` that did not come from playing.
    pub jumps: u32,
    /// The last jump led to another time in another run.
    pub elsewhere: bool,
    /// The latest time that the learner has seen in this run. The time line hides the rest.
    pub seen: Micros,
    /// Playback is running.
    pub playing: bool,
    /// The step size of the playback buttons.
    pub size: StepSize,
    /// The playback speed, in quarters of normal speed.
    pub speed: u32,
}

/// A stage's playhead and playback.
#[derive(Clone, Debug)]
pub struct Player {
    head: Playhead,
    playback: Playback,
}

impl Player {
    /// The player of a stage that has just opened at this playhead.
    pub fn stopped_at(head: Playhead) -> Player {
        let (seen, size) = (head.at, StepSize::Event);
        let playback =
            Playback { jumps: 0, elsewhere: false, seen, playing: false, size, speed: 4 };
        Player { head, playback }
    }

    /// The playhead.
    pub fn head(&self) -> Playhead {
        self.head
    }

    /// How the playhead moves.
    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    /// Starts time.
    pub fn play(&mut self) {
        self.play_if(true);
    }

    /// Stops time.
    pub fn stop(&mut self) {
        self.play_if(false);
    }

    /// Starts or stops time.
    pub fn play_if(&mut self, plays: bool) {
        self.playback.playing = plays;
    }

    /// Follows the clock to an event that it has passed.
    pub fn reach(&mut self, head: Playhead) {
        self.head = head;
    }

    /// Moves the playhead at once. If time runs, it goes on from there.
    pub fn skip_to(&mut self, head: Playhead) {
        self.head = head;
        self.playback.jumps += 1;
    }

    /// Moves the playhead at once, and stops time there.
    pub fn jump(&mut self, head: Playhead) {
        self.playback.playing = false;
        self.skip_to(head);
    }

    /// Sets the speed, in quarters of normal speed.
    pub fn set_speed(&mut self, speed: u32) {
        self.playback.speed = speed;
    }

    /// Sets the size of a step.
    pub fn set_step_size(&mut self, size: StepSize) {
        self.playback.size = size;
    }

    /// Sets how far the learner knows the run, such as from a link's sender.
    pub fn set_seen(&mut self, seen: Micros) {
        self.playback.seen = seen;
    }

    /// Notes what an action has shown. `before` is the player before that action.
    pub fn note_seen(&mut self, before: &Player, is_same_run: bool) {
        let Player { head, playback } = before;
        if self.playback.jumps != playback.jumps {
            self.playback.elsewhere = !is_same_run && self.head.at != head.at;
        }
        let known = if is_same_run { playback.seen } else { Micros::ZERO };
        self.playback.seen = known.max(self.head.at);
    }
}
