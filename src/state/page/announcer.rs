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

#[cfg(test)]
mod tests {
    use super::{Announcement, Announcer, DueAnnouncement};
    use crate::page::settings::Verbosity;

    fn passed(kind: &'static str, words: &str) -> Announcement {
        Announcement::Passed { kind, words: words.into() }
    }

    fn step(words: &str, decision: bool) -> Announcement {
        Announcement::Step { words: words.into(), decision }
    }

    /// Replays timed requests and returns timed announcements. Polls only as often as the page
    /// does.
    fn told(verbosity: Verbosity, script: &[(u64, Announcement)]) -> Vec<String> {
        let mut announcer = Announcer::default();
        let mut said = Vec::new();
        let mut turn = |announcer: &mut Announcer, at: u64| {
            while let Some(saying) = announcer.due(at) {
                said.push(match saying {
                    DueAnnouncement::Words(words) => format!("{at} {words}"),
                    DueAnnouncement::Summary => format!("{at} (summary)"),
                });
            }
        };
        for (at, announcement) in script {
            while let Some(next) = announcer.next().filter(|next| next < at) {
                turn(&mut announcer, next);
            }
            announcer.announce(*at, verbosity, announcement.clone());
            turn(&mut announcer, *at);
        }
        while let Some(next) = announcer.next() {
            turn(&mut announcer, next);
        }
        said
    }

    #[test]
    fn a_step_is_told_once_and_at_once() {
        let script = [(0, step("a", false)), (10, step("b", true)), (20, step("b", true))];
        assert_eq!(told(Verbosity::Events, &script), ["0 a", "10 b", "20 b"]);
    }

    #[test]
    fn while_it_plays_the_newest_of_each_kind_is_told_and_one_in_a_second_and_a_half() {
        let script = [
            (100, passed("grant", "grant 41")),
            (200, passed("expire", "41 expires")),
            (300, passed("grant", "grant 42")),
            (400, passed("accept", "first write")),
            (900, passed("grant", "grant 43")),
            (4000, passed("accept", "second write")),
        ];
        let said = told(Verbosity::Events, &script);
        assert_eq!(
            said,
            ["100 grant 41", "1600 41 expires", "3100 grant 43", "4600 second write"],
            "the first write waited when the second one came"
        );
    }

    #[test]
    fn a_step_makes_what_waits_untold() {
        let script = [
            (0, passed("grant", "grant 41")),
            (100, passed("expire", "41 expires")),
            (200, step("back", false)),
        ];
        assert_eq!(told(Verbosity::Events, &script), ["0 grant 41", "200 back"]);
    }

    #[test]
    fn moving_is_silent_until_it_has_been_still_for_half_a_second() {
        let script =
            [(0, Announcement::Moving), (300, Announcement::Moving), (700, Announcement::Moving)];
        assert_eq!(told(Verbosity::Events, &script), ["1200 (summary)"]);
        let script = [(0, Announcement::Moving), (300, step("there", false))];
        assert_eq!(told(Verbosity::Events, &script), ["300 there"]);
    }

    #[test]
    fn the_reader_chooses_how_much_is_told() {
        let script = [
            (0, step("small", false)),
            (10, step("large", true)),
            (20, Announcement::Done("paused".into())),
            (5000, Announcement::Moving),
        ];
        assert!(told(Verbosity::Off, &script).is_empty());
        assert_eq!(
            told(Verbosity::Decisions, &script),
            ["10 large", "20 paused", "5500 (summary)"]
        );
        assert_eq!(told(Verbosity::Events, &script).len(), 4);
    }
}
