//! The guided round: two presses lose money, and the third has the write rejected.

use lockscope_cluster::Act;
use lockscope_core::judge::Testimony;
use lockscope_playground::{Press, check};
use lockscope_state::action::PlaybackAction;

use super::learner::{A, B, FILE, LEASE, Learner, TABS, parsed};

pub fn at_first_harm(tab: usize) -> Learner {
    let mut learner = Learner::guided(tab);
    follow_the_guide(&mut learner);
    learner
}

/// Does what the caption asks for, until money is lost.
pub fn follow_the_guide(learner: &mut Learner) {
    for _ in 0..8 {
        learner.watch(600_000.0);
        match learner.play.asked_act() {
            _ if learner.missing_money() > 0 => return,
            Some(act) => learner.act(act),
            None if learner.play.state.conclusion().is_some() => learner.press(Press::Main),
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
#[ignore = "long"]
fn two_presses_lose_money_and_one_more_saves_it_wherever_the_pause_begins() {
    for tab in TABS {
        let mut intro = Learner::guided(tab);
        let intro_millis = intro.watch(60_000.0);
        assert!(
            intro.words().ends_with("Now pause A, just before it writes."),
            "{}",
            intro.words()
        );
        for eighth in 0..=8 {
            let mut learner = Learner::guided(tab);
            learner.watch(intro_millis * f64::from(eighth) / 8.0);
            learner.watch_to_invitation();
            learner.click("Pause A");
            learner.watch_to_stop();
            assert!(learner.words().ends_with("Now wake A."), "{}", learner.words());
            learner.click("Wake A");
            learner.watch_to_stop();
            assert_eq!(learner.missing_money(), 20, "tab {tab}, {eighth}/8: {}", learner.words());
            fence(&mut learner);
        }
    }
}

#[test]
fn a_late_wake_loses_money_too() {
    for (tab, millis) in TABS.into_iter().flat_map(|tab| [350, 3000, 20_000].map(|n| (tab, n))) {
        let mut learner = Learner::guided(tab);
        learner.watch_to_invitation();
        learner.act(Act::Pause(A));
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
        let mut learner = Learner::guided(tab);
        learner.watch_to_invitation();
        for now in 0..4 {
            if now == step {
                learner.press(Press::Switch);
            }
            match now {
                0 => learner.act(Act::Pause(A)),
                2 => learner.act(Act::Wake(A)),
                _ => drop(learner.watch_to_stop()),
            }
        }
        let words = learner.words();
        assert!(words.starts_with("A’s stale write is rejected."), "{tab}, {step}: {words}");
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
