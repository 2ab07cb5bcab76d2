//! The announcement queue: filters and paces screen reader messages for the live region.
//!
//! The queue reads no clock. Callers pass the time in milliseconds.
//!
//! Screen reader output has one path: the state requests an `Announcement`, this queue schedules it,
//! and the `LiveRegion` writes it. The event log is never a live region.

use super::settings::Verbosity;

/// The minimum interval between announcements during playback.
pub const PACE: u64 = 1500;
/// The time that the playhead must rest before its position is announced.
pub const STILL: u64 = 500;

/// A request for an announcement.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Announcement {
    /// The learner went to an event.
    Step {
        /// The event's sentence.
        words: String,
        /// Whether the event is a decision.
        decision: bool,
    },
    /// Playback passed a decision or stopped.
    Passed {
        /// The event's kind. A new request replaces a pending one of the same kind.
        kind: &'static str,
        /// The event's sentence.
        words: String,
    },
    /// The learner is scrubbing.
    Moving,
    /// A learner's action has completed.
    Done(String),
}

/// An announcement that is due.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DueAnnouncement {
    /// A fixed text.
    Words(String),
    /// A summary of the situation, generated at announcement time.
    Summary,
}

/// The announcement queue.
#[derive(Clone, Default, Debug)]
pub struct Announcer {
    /// The text to announce immediately.
    now: Option<String>,
    waiting: Vec<(&'static str, String)>,
    still: Option<u64>,
    last: Option<u64>,
}

impl Announcer {
    /// Queues a request.
    pub fn announce(&mut self, now: u64, verbosity: Verbosity, announcement: Announcement) {
        // Pending announcements describe a position that the learner has left.
        if !matches!(announcement, Announcement::Passed { .. }) {
            self.waiting.clear();
            self.still = None;
            self.now = None;
        }
        match announcement {
            _ if verbosity == Verbosity::Off => {}
            Announcement::Step { decision: false, .. } if verbosity == Verbosity::Decisions => {}
            Announcement::Step { words, .. } | Announcement::Done(words) => self.now = Some(words),
            Announcement::Moving => self.still = Some(now + STILL),
            Announcement::Passed { kind, words } => {
                match self.waiting.iter_mut().find(|w| w.0 == kind) {
                    Some(waits) => waits.1 = words,
                    None => self.waiting.push((kind, words)),
                }
            }
        }
    }

    /// Takes the next due announcement. Call until it returns `None`.
    pub fn due(&mut self, now: u64) -> Option<DueAnnouncement> {
        if let Some(words) = self.now.take() {
            self.last = Some(now);
            return Some(DueAnnouncement::Words(words));
        }
        if self.still.is_some_and(|at| at <= now) {
            (self.still, self.last) = (None, Some(now));
            return Some(DueAnnouncement::Summary);
        }
        if self.waiting.is_empty() || self.free() > now {
            return None;
        }
        self.last = Some(now);
        Some(DueAnnouncement::Words(self.waiting.remove(0).1))
    }

    /// The time when the next announcement is due.
    pub fn next(&self) -> Option<u64> {
        let free = (!self.waiting.is_empty()).then(|| self.free());
        self.still.into_iter().chain(free).min()
    }

    fn free(&self) -> u64 {
        self.last.map_or(0, |last| last + PACE)
    }
}
