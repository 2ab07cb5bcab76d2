//! The pace and the order of screen reader announcements.

use lockscope_state::page::announcer::{Announcement, Announcer, DueAnnouncement};
use lockscope_state::page::settings::Verbosity;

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
    assert_eq!(told(Verbosity::Decisions, &script), ["10 large", "20 paused", "5500 (summary)"]);
    assert_eq!(told(Verbosity::Events, &script).len(), 4);
}
