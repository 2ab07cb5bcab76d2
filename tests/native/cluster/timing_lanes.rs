//! The lanes that a lesson about time adds to the timing diagram. The cluster reads the same facts
//! from the servers' states, so it is the oracle for random faults.

use std::rc::Rc;

use lockscope_cluster::Cluster;
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_diagram::timing::{
    LabelPlaces, LabelSet, LiveRun, Options, Outcome, OutcomeKind, Room, TimeAxis,
};

use super::story_terms::run_with_terms;
use super::support::{cards_at, descendants, text};
use crate::support::{Draws, seeds};

const SEAT_HOLD: &str = include_str!("../../../lessons/28-seat-hold.md");
const CRON: &str = include_str!("../../../lessons/20-leaders-and-cron.md");
const REDISSON: &str = include_str!("../../../lessons/29-redisson.md");
const RENEWAL: &str = include_str!("../../../lessons/09-renewal-is-not-ownership.md");

/// The labels of a wide diagram that is drawn up to a time.
fn labels(run: &Rc<Run>, now_ms: u64) -> Vec<String> {
    let options = Options {
        axis: TimeAxis::until(Micros::from_millis(2 * now_ms)),
        gutter: 56,
        label_sets: &[LabelSet { class: "", width: 2_000, size: 13 }],
        shows_tokens: false,
        room: Room::Ample,
    };
    let now = Some(Micros::from_millis(now_ms));
    let diagram = LiveRun::of(run.clone()).draw(now, &options, &mut LabelPlaces::default());
    let all = diagram.elements.iter().flat_map(descendants);
    all.filter(|element| element.tag == "text").map(text).collect()
}

#[track_caller]
fn assert_shown(file: &str, variant: &str, now_ms: u64, [shown, hidden]: [&[&str]; 2]) {
    let labels = labels(&Rc::new(run_with_terms(file, variant, &[])), now_ms);
    let has = |part: &&str| labels.iter().any(|label| label.contains(part));
    assert!(shown.iter().all(has) && !hidden.iter().any(has), "{variant}: {labels:?}");
}

#[test]
fn a_hold_expires_and_the_seat_changes_hands() {
    assert_shown(SEAT_HOLD, "paused", 9_000, [&["A’s hold, for 10 s"], &["expires", "B’s hold"]]);
    let sold_twice = ["A’s hold expires", "yes, owner B", "yes, owner A"];
    assert_shown(SEAT_HOLD, "paused", 25_000, [&sold_twice, &["B’s hold expires"]]);
    assert_shown(SEAT_HOLD, "fixed", 25_000, [&["yes, owner B", "write A paid: $0"], &["owner A"]]);
}

#[test]
fn the_band_calls_a_double_booking_a_broken_rule() {
    assert_eq!(Outcome::of(&run_with_terms(SEAT_HOLD, "paused", &[])).label, "rule broken");
    assert_eq!(Outcome::of(&run_with_terms(SEAT_HOLD, "fixed", &[])).kind, OutcomeKind::Safe);
}

#[test]
fn a_scheduled_job_counts_its_effects() {
    let twice = ["due every night", "A’s term as leader", "done once, by A", "done twice"];
    assert_shown(CRON, "twice", 18_000, [&twice, &[]]);
    assert_shown(CRON, "never", 18_000, [&["due, and not done"], &["done once"]]);
    assert_shown(CRON, "fixed", 18_000, [&["done once, by A", "row exists"], &["twice", "Tues"]]);
}

#[test]
fn only_a_lock_without_a_lease_time_is_renewed() {
    assert_shown(REDISSON, "base", 31_000, [&["A calls lock()", "watchdog renews"], &["expires"]]);
    assert_shown(REDISSON, "lease-time", 31_000, [&["lock(30, SECONDS)", "expires"], &["renews"]]);
    assert_shown(RENEWAL, "cut", 11_000, [&["renewal does not arrive"], &["renews"]]);
}

/// The number of the only text such as `6.9 s left` among these words, in tenths of a second.
fn tenths_left(words: &str) -> Option<f64> {
    let before = words.split(" left").next().filter(|_| words.contains(" left"))?;
    let mut last = before.split_whitespace().rev();
    let (unit, number) = (last.next()?, last.next()?.parse::<f64>().ok()?);
    Some(if unit == "ms" { number / 100.0 } else { number * 10.0 })
}

#[test]
fn under_random_faults_the_time_left_is_that_of_the_lock_service() {
    let mut compared = 0;
    for seed in seeds(40) {
        let mut draws = Draws::new(seed);
        let fault = draws.pick(&["pause client-a", "cut client-a lock-service"]).to_owned();
        let edits =
            [format!("at {}ms {fault} for {}ms", draws.up_to(9_000), 1 + draws.up_to(12_000))];
        let (run, now) =
            (Rc::new(run_with_terms(RENEWAL, "renewed", &edits)), 507 + 10 * draws.up_to(1_200));
        let drawn = labels(&run, now)
            .iter()
            .filter(|label| *label != "TTL left")
            .find_map(|label| tenths_left(label));
        let kept = tenths_left(&cards_at(&Cluster::of(run), &format!("{now}ms")));
        let agree = match (drawn, kept) {
            (Some(drawn), Some(kept)) => (drawn - kept).abs() <= 1.5,
            (drawn, kept) => drawn == kept,
        };
        assert!(agree, "{edits:?} at {now} ms: {drawn:?} and {kept:?}");
        compared += u32::from(drawn.is_some());
    }
    assert!(compared >= 10, "{compared}");
}
