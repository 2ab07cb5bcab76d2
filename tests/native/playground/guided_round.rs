//! The guided round: two presses lose money, and the third has the write rejected.

use lockscope_cluster::Act;
use lockscope_core::judge::Testimony;
use lockscope_core::sim::{Event, Micros};
use lockscope_playground::{Press, check, words};
use lockscope_state::action::PlaybackAction;

use super::learner::{A, B, FILE, LEASE, Learner, TABS, parsed};

pub fn at_first_harm(tab: usize) -> Learner {
    let mut learner = Learner::guided(tab);
    follow_the_guide(&mut learner);
    learner
}

/// Does what the caption asks for, until money is lost.
pub fn follow_the_guide(learner: &mut Learner) {
    for _ in 0..10 {
        learner.watch(600_000.0);
        match learner.play.asked_act() {
            _ if learner.missing_money() > 0 => return,
            Some(act) => learner.act(act),
            None if learner.play.state.conclusion().is_some()
                || words(&learner.play).is_written =>
            {
                learner.press(Press::Main)
            }
            None => panic!("time stands without an instruction: {}", learner.words()),
        }
    }
    panic!("the guide does not lead to a harm");
}

/// One press on the switch at a harm must lead to the rejection.
pub fn fence(learner: &mut Learner) {
    assert!(learner.missing_money() > 0 && !learner.is_playing());
    learner.press(Press::Switch);
    learner.watch_to_stop();
    assert!(learner.words().contains("write is rejected."), "{}", learner.words());
    assert_eq!(learner.missing_money(), 0);
    assert!(learner.play.offers_switch() && learner.play.is_checking());
}

#[test]
fn two_presses_lose_money_in_the_first_story_and_the_third_saves_it() {
    let mut learner = Learner::guided(LEASE);
    assert!(
        learner.words().ends_with("Now pause A, just before it writes."),
        "{}",
        learner.words()
    );
    learner.click("Pause A");
    learner.watch_to_stop();
    assert!(learner.words().ends_with("Now wake A."), "{}", learner.words());
    learner.click("Wake A");
    learner.watch_to_stop();
    assert_eq!(learner.missing_money(), 20);
    fence(&mut learner);
}

#[test]
fn a_pause_at_any_moment_between_the_read_and_the_write_gets_the_write_rejected() {
    for (tab, millis) in TABS.into_iter().flat_map(|tab| [10, 700, 1_900].map(|n| (tab, n))) {
        let mut learner = Learner::holding(tab);
        learner.press(Press::Free);
        let run = learner.run();
        let is_read = |event: &&Event<_>| matches!(event.note(), Some(Testimony::Learn(..)));
        let read = run.record.events.iter().find(is_read).unwrap().at;
        learner.playback(PlaybackAction::Seek(Micros(read.0 + 1_000 * millis)));
        learner.act(Act::Pause(A));
        learner.playback(PlaybackAction::Play);
        follow_the_guide(&mut learner);
        fence(&mut learner);
    }
}

/// Time goes on by itself only after a press that the stop has asked for.
fn pause_and_play(learner: &mut Learner) {
    learner.act(Act::Pause(A));
    learner.playback(PlaybackAction::Play);
}

#[test]
fn a_late_wake_loses_money_too() {
    for (tab, millis) in TABS.into_iter().flat_map(|tab| [350, 3000, 20_000].map(|n| (tab, n))) {
        let mut learner = Learner::holding(tab);
        pause_and_play(&mut learner);
        learner.watch_to_stop();
        let mut left = f64::from(millis);
        while left > 0.0 {
            learner.playback(PlaybackAction::Play);
            left -= learner.watch(left);
        }
        learner.act(Act::Wake(A));
        learner.watch_to_stop();
        fence(&mut learner);
    }
}

#[test]
fn the_switch_works_at_each_step_before_the_harm_and_can_be_taken_back() {
    for (tab, step) in TABS.into_iter().flat_map(|tab| [0, 1, 2, 3].map(|step| (tab, step))) {
        let mut learner = Learner::holding(tab);
        for now in 0..4 {
            if now == step {
                learner.press(Press::Switch);
            }
            match now {
                0 => pause_and_play(&mut learner),
                2 => learner.act(Act::Wake(A)),
                _ => drop(learner.watch_to_stop()),
            }
        }
        let words = learner.words();
        assert!(words.contains("A’s stale write is rejected."), "{tab}, {step}: {words}");
        learner.press(Press::Switch);
        learner.watch_to_stop();
        assert_eq!(learner.missing_money(), 20);
    }
}

#[test]
fn the_switch_also_rejects_a_write_that_was_held_back() {
    let mut learner = Learner::guided(LEASE);
    let run = learner.run();
    let write = run.record.events.iter().find(|e| matches!(e.note(), Some(Testimony::Write(..))));
    let write = write.unwrap();
    learner.playback(PlaybackAction::Seek(write.at));
    learner.act(Act::Hold(write.message().unwrap()));
    learner.playback(PlaybackAction::Play);
    follow_the_guide(&mut learner);
    fence(&mut learner);
}

#[test]
fn after_a_miss_the_guide_offers_the_next_chance() {
    let misses = [
        &[Act::Pause(B)][..],
        &[Act::Pause(A), Act::Wake(A)],
        &[Act::Pause(A), Act::Pause(B)],
        &[Act::Pause(B), Act::Pause(A)],
    ];
    for (tab, acts) in TABS.into_iter().flat_map(|tab| misses.map(|acts| (tab, acts))) {
        for millis in [0.0, 1000.0, 3000.0] {
            println!("tab {tab}, {acts:?}, {millis} ms");
            let mut learner = Learner::guided(tab);
            for act in acts {
                learner.watch(millis);
                learner.act(*act);
            }
            learner.playback(PlaybackAction::Play);
            follow_the_guide(&mut learner);
        }
    }
}

#[test]
fn a_file_that_cannot_show_the_guided_round_is_refused() {
    assert_eq!(check(&parsed(FILE)), Ok(()));
    for (from, to, words) in [
        ("read balance", "let balance = 1", "`base`, no client reads"),
        ("\"lease.ttl\" = \"10s\"", "\"lease.ttl\" = \"1h\"", "a lock that expires"),
        (
            "\"lock.ttl\"",
            "\"resource.check\" = \"version\", \"lock.ttl\"",
            "`redlock`, the storage",
        ),
    ] {
        let error = check(&parsed(&FILE.replace(from, to))).expect_err(to);
        assert!(error.contains(words), "{error}");
    }
}
