//! A lesson's `[show]` and named rules reach the picture by way of its packed text.

use std::rc::Rc;

use lockscope_cluster::{Cluster, Options};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_lesson::{draft_of_bytes, pack, parse, unpack};

use crate::support::{Draws, seeds};

use super::support::{cards_at, has, lacks, moment_at, text, with_class};

const SEAT_HOLD: &str = include_str!("../../../lessons/28-seat-hold.md");
const SAGA: &str = include_str!("../../../lessons/26-saga.md");
const QUEUE: &str = include_str!("../../../lessons/25-partitioned-queue.md");
const CRON: &str = include_str!("../../../lessons/20-leaders-and-cron.md");
const WRITE_SKEW: &str = include_str!("../../../lessons/31-write-skew.md");

/// A variant's run with further edits, made as the page makes it.
pub fn run_with_terms(file: &str, variant: &str, edits: &[String]) -> Run {
    let draft = draft_of_bytes("lesson.md", file.as_bytes());
    let packed = pack(&draft.published().expect("a lesson"));
    let lesson = unpack(&packed).expect("a packed lesson");
    let run = Run::of(lesson.compile(variant, edits).expect("a run"));
    lesson.story_terms.attach_to(&run);
    run
}

fn cluster(file: &str, variant: &str) -> Cluster {
    Cluster::of(Rc::new(run_with_terms(file, variant, &[])))
}

fn texts_at(cluster: &Cluster, time: &str, class: &str) -> Vec<String> {
    let picture = cluster.picture(moment_at(cluster, time), &Options::default());
    with_class(&picture, class).into_iter().map(text).collect()
}

fn rule_at(cluster: &Cluster, time: &str) -> String {
    texts_at(cluster, time, "rule").concat()
}

#[test]
fn a_seat_shows_its_owner_and_counts_its_hold_down() {
    let paused = cluster(SEAT_HOLD, "paused");
    has(&cards_at(&paused, "0s"), "nobody none no");
    has(&cards_at(&paused, "3.5s"), "7 s left");
    has(&cards_at(&paused, "10.2s"), "expired");
    let taken_over = cards_at(&paused, "12s");
    has(&taken_over, "9 s left");
    lacks(&taken_over, "20650");
    has(&cards_at(&paused, "15s"), "B paid $30");
}

#[test]
fn an_invariant_holds_until_the_judge_finds_it_broken() {
    let (skew, fixed) = (cluster(WRITE_SKEW, "snapshot"), cluster(WRITE_SKEW, "fixed"));
    assert_eq!(rule_at(&skew, "1s"), "Rule holds: The total must not fall below $0");
    assert_eq!(rule_at(&skew, "20s"), "Rule broken: The total must not fall below $0");
    assert_eq!(rule_at(&fixed, "20s"), "Rule holds: The total must not fall below $0");
}

#[test]
fn a_final_condition_is_decided_only_at_the_end() {
    let (paused, fixed) = (cluster(SEAT_HOLD, "paused"), cluster(SEAT_HOLD, "fixed"));
    has(&rule_at(&paused, "15s"), "Rule for the end:");
    has(&rule_at(&paused, "60s"), "Rule broken:");
    has(&rule_at(&fixed, "60s"), "Rule holds:");
}

#[test]
fn a_saga_shows_what_is_done_and_what_is_owed() {
    let states = |variant, time| texts_at(&cluster(SAGA, variant), time, "saga-state");
    assert_eq!(states("base", "20s"), ["done", "done"]);
    assert_eq!(states("closed", "20s"), ["done", "stays as it is", "rejected"]);
    assert_eq!(states("refund", "1s"), ["done", "not needed so far", "not done"]);
    assert_eq!(states("refund", "2s"), ["done", "still owed", "rejected"]);
    assert_eq!(states("crashed", "20s"), ["done twice", "only 1 of 2 done", "rejected"]);
    assert_eq!(states("fixed", "20s"), ["done", "done", "rejected"]);
}

#[test]
fn after_random_crashes_a_saga_owes_a_refund_only_if_alice_lacks_money() {
    for seed in seeds(40) {
        let mut draws = Draws::new(seed);
        let at = 1 + draws.up_to(3_000);
        let edits =
            [format!("at {at}ms kill client-a"), format!("at {}ms restart client-a", at + 500)];
        let run = run_with_terms(SAGA, "refund", &edits);
        let mut writes = run.record.events.iter().filter_map(|event| match event.note()? {
            Testimony::Accept(op, write, ..) if run.names().cell(op.cell) == "alice" => {
                Some(write.value)
            }
            _ => None,
        });
        let alice = writes.next_back().unwrap_or(100);
        let owed = texts_at(&Cluster::of(Rc::new(run)), "29s", "is-owed");
        assert_eq!(!owed.is_empty(), alice < 100, "{edits:?}: {owed:?}, and Alice has {alice}");
    }
}

#[test]
fn a_queue_shows_each_key_and_gives_a_its_usual_colour() {
    let by_account = cluster(QUEUE, "by-account");
    assert_eq!(texts_at(&by_account, "4.5s", "record"), ["Alice $10", "Alice $20"]);
    let worker = by_account.run().names().find("worker-a").unwrap();
    assert_eq!(lockscope_diagram::hue_class(by_account.run(), worker), "hue-0");
}

#[test]
fn a_mistake_in_the_terms_gets_a_message_that_says_what_to_write() {
    for (file, right, wrong, advice) in [
        (SEAT_HOLD, "\"seats.owner\" =", "\"seats.ownr\" =", "`seats.owner`"),
        (SEAT_HOLD, "\"seats.owner\" =", "seats.owner =", "in quotes"),
        (SEAT_HOLD, "as = \"countdown\"", "as = \"timer\"", "\"countdown\""),
        (SEAT_HOLD, "{ label = \"hold\"", "{ lable = \"hold\"", "`label`"),
        (SEAT_HOLD, "holds = \"alice + bob", "holds = \"bob + alice", "`invariant` or `final`"),
        (SAGA, "writes = \"alice\"", "writes = \"alise\"", "`alice`"),
        (SAGA, "undo = ", "undoo = ", "`undo`"),
        (CRON, "job = \"interest\"", "job = \"intrest\"", "`interest`"),
        (QUEUE, "Alice = [10, 20]", "Alice = \"10\"", "a list of the messages"),
    ] {
        let errors = parse(&file.replacen(right, wrong, 1)).expect_err(wrong);
        let line = file.lines().position(|line| line.contains(right)).expect(right) + 1;
        has(&errors[0].to_string(), advice);
        assert!(errors[0].to_string().starts_with(&format!("{line}:")), "{}", errors[0]);
    }
}
