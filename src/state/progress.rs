//! Moves the playhead from frame to frame while a run plays.

use lockscope_cluster::Tempo;
use lockscope_core::sim::Micros;
use lockscope_diagram::Picture;

use super::State;
use super::action::PlaybackAction;

/// The playhead's normal speed, in pixels per millisecond. Folded time therefore plays in
/// proportion to its height.
const SPEED: f64 = 0.072;
/// The shortest and the longest way from one part of the story to the next, in milliseconds.
const SHORTEST_LEG: f64 = 500.0;
const LONGEST_LEG: f64 = 2400.0;
/// The cluster shows each message on its way, so its legs may take longer.
const LONGEST_CLUSTER_LEG: f64 = 10_000.0;
/// How long a decision stays on screen under reduced motion at most, in milliseconds.
const LONGEST_SLIDE: f64 = 1000.0;

/// The playhead's way from where playing began to the next halt.
#[derive(Clone, Copy, Default, Debug)]
pub struct Progress {
    /// The playhead's time in microseconds. It is ahead of the state's, which moves by events.
    pub at: f64,
    /// The event at which playing stops.
    pub halt: Option<u32>,
    /// The last event that was reported.
    event: Option<u32>,
    /// The time at which the way began.
    from: f64,
    /// The milliseconds since the way began, or since the last slide.
    elapsed: f64,
    /// Whether an event was reported on this way.
    has_moved: bool,
}

impl Progress {
    /// Starts at the state's playhead.
    pub fn new(state: &State) -> Progress {
        let (event, at) = (state.head.event, state.head.at.0 as f64);
        let halt = state.halts().into_iter().filter(|halt| Some(*halt) > event).min();
        Progress { at, halt, event, from: at, elapsed: 0.0, has_moved: false }
    }

    /// Lets some milliseconds pass. Returns the action for the last event that the playhead passed.
    pub fn advance(
        &mut self,
        state: &State,
        millis: f64,
        reduced_motion: bool,
    ) -> Option<PlaybackAction> {
        let goal = self.halt.or(state.show.last())?;
        let at_speed = millis * f64::from(state.playback.speed) / 4.0;
        let event = match (state.cluster(), state.is_travelling(), reduced_motion) {
            (_, true, true) => self.land(state, goal),
            (Some(cluster), ..) => self.keep_tempo(state, cluster.tempo(), goal, at_speed)?,
            (None, true, false) => self.travel(state, goal, millis)?,
            (None, false, true) => self.slide(state, goal, at_speed)?,
            (None, false, false) => self.glide(state, goal, at_speed)?,
        };
        if Some(event) <= self.event {
            return None;
        }
        (self.event, self.has_moved) = (Some(event), true);
        let arrives = self.event == self.halt;
        Some(if arrives { PlaybackAction::Arrived(event) } else { PlaybackAction::Reached(event) })
    }

    fn land(&mut self, state: &State, event: u32) -> u32 {
        self.at = state.show.time(event).0 as f64;
        event
    }

    /// Moves to a height, but not as far as the goal. Returns the last event that has happened.
    fn approach(&mut self, state: &State, goal: u32, y: f64) -> Option<u32> {
        self.move_to(state, goal, time_at(&state.show.picture, y))
    }

    fn move_to(&mut self, state: &State, goal: u32, at: f64) -> Option<u32> {
        let show = &state.show;
        self.at = at.max(self.at).min(show.time(goal).0 as f64);
        let passed = show.run.record.events.partition_point(|e| e.at.0 as f64 <= self.at);
        goal.min(passed as u32).checked_sub(1)
    }

    /// Moves at the cluster's tempo, or faster if a leg of the story would take too long.
    fn keep_tempo(&mut self, state: &State, tempo: &Tempo, goal: u32, millis: f64) -> Option<u32> {
        let end = state.show.time(goal);
        let leg =
            state.is_travelling().then(|| tempo.millis_between(Micros(self.from as u64), end));
        let hurry = leg.map_or(1.0, |leg| (leg as f64 / LONGEST_CLUSTER_LEG).max(1.0));
        let at = tempo.after(Micros(self.at as u64), millis * hurry);
        if at >= end {
            return Some(self.land(state, goal));
        }
        self.move_to(state, goal, at.0 as f64)
    }

    /// Covers one leg of the story in a bounded time.
    fn travel(&mut self, state: &State, goal: u32, millis: f64) -> Option<u32> {
        self.elapsed += millis;
        let top = y_at(&state.show.picture, self.from);
        let distance = y_of(state, goal) - top;
        let share = self.elapsed / LONGEST_LEG.min(SHORTEST_LEG.max(distance / SPEED));
        if share >= 1.0 {
            return Some(self.land(state, goal));
        }
        self.approach(state, goal, top + distance * share)
    }

    /// Moves at constant speed.
    fn glide(&mut self, state: &State, goal: u32, millis: f64) -> Option<u32> {
        let y = y_at(&state.show.picture, self.at) + SPEED * millis;
        if y >= y_of(state, goal) {
            return Some(self.land(state, goal));
        }
        self.approach(state, goal, y)
    }

    /// Jumps from decision to decision, and never waits longer than gliding there would take.
    fn slide(&mut self, state: &State, goal: u32, millis: f64) -> Option<u32> {
        let next = state.show.decisions.iter().find(|event| Some(**event) > self.event);
        let next = next.map_or(goal, |next| goal.min(*next));
        if self.has_moved {
            let distance = y_of(state, next) - y_at(&state.show.picture, self.at);
            let wait = (distance / SPEED).min(LONGEST_SLIDE);
            self.elapsed += millis;
            if self.elapsed < wait {
                return None;
            }
            self.elapsed -= wait;
        }
        Some(self.land(state, next))
    }
}

fn y_of(state: &State, event: u32) -> f64 {
    y_at(&state.show.picture, state.show.time(event).0 as f64)
}

/// Converts a time to a y coordinate, with subpixel precision.
pub fn y_at(picture: &Picture, at: f64) -> f64 {
    let next = picture.knots.partition_point(|k| k.at.0 as f64 <= at);
    let knot = |i: usize| picture.knots.get(i).map(|k| (k.at.0 as f64, f64::from(k.y)));
    match (next.checked_sub(1).and_then(knot), knot(next)) {
        (Some(a), Some(b)) => a.1 + (b.1 - a.1) * (at - a.0) / (b.0 - a.0).max(1.0),
        (Some(only), None) | (None, Some(only)) => only.1,
        (None, None) => f64::from(picture.header_height),
    }
}

/// Converts a y coordinate to a time, with subpixel precision.
pub fn time_at(picture: &Picture, y: f64) -> f64 {
    let next = picture.knots.partition_point(|k| f64::from(k.y) <= y);
    let knot = |i: usize| picture.knots.get(i).map(|k| (k.at.0 as f64, f64::from(k.y)));
    match (next.checked_sub(1).and_then(knot), knot(next)) {
        (Some(a), Some(b)) => a.0 + (b.0 - a.0) * (y - a.1) / (b.1 - a.1).max(1.0),
        (Some(only), None) => only.0,
        _ => 0.0,
    }
}
