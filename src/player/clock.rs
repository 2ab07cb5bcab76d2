//! Moves the playhead from frame to frame while a run plays.

use lockscope_cluster::Tempo;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};
use lockscope_diagram::Picture;

use crate::beat::StageBeat;
use crate::playhead::Playhead;

/// The speed of a playhead that glides, in pixels per millisecond. Folded time therefore plays in
/// proportion to its height.
const SPEED: f64 = 0.072;
/// The shortest and the longest way from one part of the story to the next, in milliseconds.
const SHORTEST_LEG: f64 = 500.0;
const LONGEST_LEG: f64 = 2400.0;
/// The cluster shows each message on its way, so its legs may take longer.
const LONGEST_CLUSTER_LEG: f64 = 10_000.0;
/// How long a decision stays on screen under reduced motion at most, in milliseconds.
const LONGEST_STEP: f64 = 1000.0;
/// A timed beat moves for this share of its time. For the rest, its result stands still.
const MOVING_SHARE: f64 = 0.75;

/// How the playhead covers its way.
#[derive(Clone, Copy, Debug)]
pub enum Pace<'p> {
    /// Each message takes long enough to be read, and waits run faster.
    Tempo(&'p Tempo),
    /// The same, but the whole way takes a bounded time.
    TempoLeg(&'p Tempo),
    /// It moves down the diagram at a constant speed.
    Glide,
    /// The same, but the whole way takes a bounded time.
    GlideLeg,
    /// It jumps from one of these events to the next.
    Steps(&'p [u32]),
    /// It arrives at once.
    Jump,
}

/// The way that lies ahead.
#[derive(Clone, Copy, Debug)]
pub struct Course<'c> {
    /// The run.
    pub run: &'c Run,
    /// Its diagram.
    pub picture: &'c Picture,
    /// The event at which the way ends.
    pub goal: u32,
    /// How the playhead gets there.
    pub pace: Pace<'c>,
}

impl Course<'_> {
    fn time(&self, event: u32) -> Micros {
        self.run.record.event(EventId(event)).at
    }

    fn y_of(&self, event: u32) -> f64 {
        y_at(self.picture, self.time(event).0 as f64)
    }
}

/// The time on screen, from where playing began.
#[derive(Clone, Copy, Default, Debug)]
pub struct Clock {
    /// The time in microseconds. It is ahead of the playhead, which moves by events.
    pub at: f64,
    /// The last event that was reported.
    event: Option<u32>,
    /// The time at which the way began.
    from: f64,
    /// The milliseconds since the way began, or since the last step.
    elapsed: f64,
    /// Whether an event was reported on this way.
    has_moved: bool,
    /// The beat on screen.
    reading: Option<Reading>,
}

/// How far the learner has got with a beat.
#[derive(Clone, Copy, Debug)]
struct Reading {
    first_event: u32,
    /// The run's time at which the beat appeared.
    since: Micros,
    millis: f64,
}

impl Clock {
    /// Starts at a playhead.
    pub fn at(head: Playhead) -> Clock {
        let at = head.at.0 as f64;
        Clock { at, event: head.event, from: at, elapsed: 0.0, has_moved: false, reading: None }
    }

    /// Like [`Clock::advance`], but it never passes the beat's end, and waits there until the beat has been read.
    pub fn advance_in(&mut self, beat: &StageBeat, course: Course, millis: f64) -> Option<u32> {
        let course = &Course { goal: course.goal.min(beat.events.end), ..course };
        let (first_event, end) = (beat.events.start, course.time(course.goal));
        self.reading.take_if(|reading| reading.first_event != first_event);
        let reading = self.reading.get_or_insert(Reading {
            first_event,
            since: Micros(self.at as u64),
            millis: 0.0,
        });
        reading.millis += millis;
        let is_read = reading.millis >= beat.stays();
        let hurry = match course.pace {
            Pace::Tempo(tempo) if beat.millis.is_some() && !is_read => {
                tempo.millis_between(reading.since, end) as f64 / (beat.stays() * MOVING_SHARE)
            }
            _ => 1.0,
        };
        let before = *self;
        let event = self.advance(course, millis * hurry);
        if is_read || self.at < end.0 as f64 {
            return event;
        }
        // An expiry and the next grant share an instant, so waiting cannot be left to the tempo.
        *self = before;
        if self.at >= end.0 as f64 {
            return None;
        }
        let event = self.approach(course, end.0 as f64 - 1.0)?;
        self.report(event)
    }

    /// Lets some milliseconds pass. Returns the last event that has happened, if it is a new one.
    pub fn advance(&mut self, course: &Course, millis: f64) -> Option<u32> {
        let event = match course.pace {
            Pace::Tempo(tempo) => self.keep_tempo(course, tempo, millis)?,
            Pace::TempoLeg(tempo) => {
                let leg = tempo.millis_between(Micros(self.from as u64), course.time(course.goal));
                let hurry = (leg as f64 / LONGEST_CLUSTER_LEG).max(1.0);
                self.keep_tempo(course, tempo, millis * hurry)?
            }
            Pace::Glide => self.glide(course, millis)?,
            Pace::GlideLeg => self.glide_leg(course, millis)?,
            Pace::Steps(events) => self.step(course, events, millis)?,
            Pace::Jump => self.land(course, course.goal),
        };
        self.report(event)
    }

    fn report(&mut self, event: u32) -> Option<u32> {
        if Some(event) <= self.event {
            return None;
        }
        (self.event, self.has_moved) = (Some(event), true);
        self.event
    }

    fn land(&mut self, course: &Course, event: u32) -> u32 {
        self.at = course.time(event).0 as f64;
        event
    }

    /// Moves to a time, but not as far as the goal. Returns the last event that has happened.
    fn approach(&mut self, course: &Course, at: f64) -> Option<u32> {
        self.at = at.max(self.at).min(course.time(course.goal).0 as f64);
        let passed = course.run.record.events.partition_point(|e| e.at.0 as f64 <= self.at);
        course.goal.min(passed as u32).checked_sub(1)
    }

    fn keep_tempo(&mut self, course: &Course, tempo: &Tempo, millis: f64) -> Option<u32> {
        let at = tempo.after(Micros(self.at as u64), millis);
        if at >= course.time(course.goal) {
            return Some(self.land(course, course.goal));
        }
        self.approach(course, at.0 as f64)
    }

    fn glide(&mut self, course: &Course, millis: f64) -> Option<u32> {
        let y = y_at(course.picture, self.at) + SPEED * millis;
        if y >= course.y_of(course.goal) {
            return Some(self.land(course, course.goal));
        }
        self.approach(course, time_at(course.picture, y))
    }

    fn glide_leg(&mut self, course: &Course, millis: f64) -> Option<u32> {
        self.elapsed += millis;
        let top = y_at(course.picture, self.from);
        let distance = course.y_of(course.goal) - top;
        let share = self.elapsed / LONGEST_LEG.min(SHORTEST_LEG.max(distance / SPEED));
        if share >= 1.0 {
            return Some(self.land(course, course.goal));
        }
        self.approach(course, time_at(course.picture, top + distance * share))
    }

    /// Never waits longer for the next event than gliding there would take.
    fn step(&mut self, course: &Course, events: &[u32], millis: f64) -> Option<u32> {
        let next = events.iter().find(|event| Some(**event) > self.event);
        let next = next.map_or(course.goal, |next| course.goal.min(*next));
        if self.has_moved {
            let distance = course.y_of(next) - y_at(course.picture, self.at);
            let wait = (distance / SPEED).min(LONGEST_STEP);
            self.elapsed += millis;
            if self.elapsed < wait {
                return None;
            }
            self.elapsed -= wait;
        }
        Some(self.land(course, next))
    }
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
