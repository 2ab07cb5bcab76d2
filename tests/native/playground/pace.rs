//! On the player's own clock, no caption is replaced before it can have been read.

use lockscope_playground::{Press, words};

use super::learner::{FRAME_MILLIS, Learner, TABS};
use super::random_presses::press_at_random;
use crate::support::{seeds, stream};

/// Watches up to the next stop, or for at most this long. Returns the milliseconds.
fn read_along(learner: &mut Learner, most: f64, place: &str) -> f64 {
    let (mut shown, mut since, mut now) = (words(&learner.play).caption, 0.0, 0.0);
    while learner.is_playing() && now < most {
        now += learner.watch(FRAME_MILLIS);
        let caption = words(&learner.play).caption;
        // Who holds the lock is said at once. The title is what must be read, unless it is the learner's own action.
        if caption.title != shown.title {
            let is_own = shown.title.starts_with("You ");
            let count = shown.title.split_whitespace().count();
            let (stood, needed) = (now - since, (count as f64 * 250.0).max(1500.0));
            println!("{stood} ms: {}", shown.title);
            assert!(
                is_own || stood >= needed,
                "{place}: {shown:?} stood {stood} ms, until {caption:?}"
            );
            (shown, since) = (caption, now);
        }
    }
    now
}

/// The milliseconds before each stop of a scenario.
fn follow(mut learner: Learner) -> Vec<f64> {
    let (name, mut legs) = (learner.play.scenario_name().to_owned(), Vec::new());
    loop {
        legs.push(read_along(&mut learner, 60_000.0, &name));
        println!("{name} stops: {}", learner.words());
        if learner.play.is_scenario_over() {
            return legs;
        }
        assert!(legs.len() < 9, "{name} leads nowhere");
        learner.press(Press::Main);
    }
}

#[test]
fn each_caption_of_each_scenario_has_its_time() {
    for learner in Learner::in_each_scenario() {
        follow(learner);
    }
}

#[test]
fn each_first_story_begins_at_a_stop_and_soon_reaches_each_further_one() {
    for tab in TABS {
        let legs = follow(Learner::guided(tab));
        assert!(legs[0] == 0.0 && legs.iter().all(|millis| *millis < 13_000.0), "{legs:?}");
    }
}

#[test]
fn each_caption_of_random_free_play_has_its_time() {
    for seed in seeds(9) {
        let (mut draw, mut learner) = (stream(seed, 3), Learner::free(seed as usize % TABS.len()));
        for _ in 0..12 {
            let press = press_at_random(&mut learner, &mut draw);
            read_along(&mut learner, draw(12_000) as f64, &format!("SEED={seed}, after {press}"));
        }
    }
}
