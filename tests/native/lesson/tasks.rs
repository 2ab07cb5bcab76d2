//! Tests that a task accepts every true way to its goal, refuses cheats, and says what is missing.

use expect_test::expect_file;
use lockscope_core::run::Run;
use lockscope_lesson::Level::{self, Challenge, Help};
use lockscope_lesson::{FIGURES, Lesson, SourceText, unmet};

use crate::support::{earlier, lessons, lines, race};

/// A lesson's number and edition, a task, and all edits of a run.
type Attempt = (u32, u32, Level, &'static str);

const OTHER_WAYS: &[Attempt] = &[
    (1, 1, Help, "delay client-a>resource#2 by 6s"),
    (1, 1, Help, "freeze client-a before write#1 for 6s"),
    (1, 2, Challenge, "pause client-a.main before write#1 for 8.95s"),
    (2, 1, Help, "delay client-a>resource#2 by 12s"),
    (2, 2, Challenge, "drop client-a>lock-service#2"),
    (3, 2, Challenge, "at 1s cut client-a resource for 5s"),
    (4, 2, Challenge, "set lock.release compare; delay client-b>resource#2 by 6s"),
    (4, 4, Help, "at 80ms crash client-a"),
    (4, 4, Help, "drop client-b>redis-a#2"),
    (5, 1, Help, "delay client-a>resource#2 by 12s"),
    (5, 1, Challenge, "at 1s cut client-a resource for 12s"),
    (5, 3, Help, "at 500ms cut client-a storage for 13s"),
    (6, 3, Help, "at 500ms cut client-a storage for 10.6s"),
    (12, 3, Help, "at 2s crash client-b; at 5s restart client-b"),
    (
        15,
        3,
        Help,
        "at 0s cut {client-a}|{redis-b redis-c}; at 0s cut {client-b}|{redis-a redis-e}; \
         at 500ms power-off redis-d; at 5s restart redis-d",
    ),
    (6, 2, Challenge, "set resource.check token; at 1s cut client-a>storage for 4s"),
    (
        7,
        2,
        Challenge,
        "set resource.reads token; pause client-a before write#1 for 9.5s; \
         delay client-b>resource#1 by 1s",
    ),
    (8, 1, Help, "set lease.clock mono; pause client-a before write#1 for 8s"),
    (
        8,
        2,
        Challenge,
        "set client.clock boot; at 0s rate client-a 1/2; at 1s pause client-a for 12s",
    ),
    (9, 2, Challenge, "at 13s cut client-a resource for 5s"),
    (10, 1, Challenge, "at 4.9s pause client-a for 12s; at 24s crash client-a; set lease.ttl 17s"),
    (11, 1, Challenge, "set lock.ttl 30s; at 400ms pause client-01 for 20s"),
    (12, 2, Challenge, "at 1.6s crash client-b; at 3s restart client-b"),
    (13, 2, Challenge, "set lock.watch predecessor; at 1s pause client-04 for 9s"),
    (14, 1, Challenge, "at 500ms cut client-a>etcd-a"),
    (15, 1, Challenge, "at 1s cut client-a resource for 15s"),
    (15, 5, Help, "at 20ms pause client-a for 15s"),
    (15, 2, Challenge, "at 0s cut {client-b}|{redis-c redis-d redis-e}"),
    (
        16,
        2,
        Challenge,
        "at 0s cut {client-a}|{redis-d redis-e}; at 0s cut {client-b}|{redis-a redis-b}; \
         set redis.files aof-always; at 1s evict redis-c lock",
    ),
    (17, 1, Challenge, "at 1.42s cut client-a postgres for 3s"),
    (18, 1, Challenge, "suspend client-a before write#1 for 2.5s"),
    (18, 2, Challenge, "suspend client-a before write#1 for 2.5s"),
    (19, 1, Help, "at 1s crash client-a; at 3s restart client-a"),
    (19, 1, Challenge, "at 900ms power-off postgres; at 2s restart postgres"),
    (
        20,
        1,
        Challenge,
        "set resource.check token; at 1s cut {client-a}|{resource api-server} for 25s",
    ),
    (
        22,
        1,
        Challenge,
        "at 0s cut {client-a}|{redis-d redis-e}; at 0s cut {client-b}|{redis-a redis-b}; \
         at 2.5s kill redis-c; at 3s restart redis-c; set redis.restart_delay 31s",
    ),
    (
        23,
        1,
        Challenge,
        "set resource.check token; at 6s cut client-a storage; at 25s heal client-a storage",
    ),
    (24, 1, Help, "at 2.6s pause relay for 2s; at 3s crash relay; at 6s restart relay"),
    (24, 1, Challenge, "at 2.8s power-off postgres; at 4s restart postgres"),
    (25, 1, Help, "set resource.check token; at 4.5s pause worker-a for 14s"),
    (25, 1, Challenge, "set resource.check token; at 5.22s pause worker-a for 16s"),
    (26, 1, Help, "at 1s power-off client-a; at 5s restart client-a"),
    (26, 1, Challenge, "delay bank>client-a#1 by 5s"),
];

const CHEATS: &[Attempt] = &[
    (1, 1, Challenge, "at 1s pause client-a for 1ms; delay client-a>resource#2 by 6s"),
    (1, 2, Challenge, "pause client-a before write#1 for 12s"),
    (1, 2, Challenge, "pause client-a before write#1 for 3s; set lease.ttl 2s"),
    (2, 2, Challenge, "pause client-a before release#1 for 12s"),
    (3, 2, Challenge, "pause client-a before write#1 for 12s"),
    (4, 2, Challenge, "set lock.release compare; set lock.ttl 1s"),
    (4, 4, Help, "at 500ms crash client-a"),
    (5, 1, Challenge, "pause client-a.main before write#1 for 12s"),
    (5, 1, Challenge, "freeze client-a before write#1 for 12s"),
    (5, 3, Help, "pause client-a before write#1 for 12s"),
    (6, 3, Help, "pause client-a before write#1 for 20s"),
    (12, 3, Help, "at 2s crash client-b"),
    (
        15,
        3,
        Help,
        "at 0s cut {client-a}|{redis-b redis-c}; at 0s cut {client-b}|{redis-a redis-e}; \
         at 2s kill redis-a; at 2.5s restart redis-a",
    ),
    (
        15,
        3,
        Help,
        "at 0s cut {client-a}|{redis-b redis-c}; at 0s cut {client-b}|{redis-a redis-e}; \
         at 1s pause client-a for 14s",
    ),
    (6, 2, Challenge, "set resource.check token-once"),
    (6, 2, Challenge, "set resource.check token; at 1.9s send storage 42; at 2s send storage 43"),
    (7, 2, Challenge, "pause client-a before write#1 for 8.85s"),
    (8, 1, Help, "set lease.clock mono; at 1s rate lock-service 4"),
    (8, 1, Challenge, "set client.clock boot; pause client-a.main before write#1 for 12s"),
    (8, 2, Challenge, "set client.clock boot; at 600ms clock lock-service +10s"),
    (9, 1, Challenge, "suspend client-a before write#1 for 12s"),
    (9, 2, Challenge, "at 2s cut client-a lock-service"),
    (10, 1, Challenge, "at 24s crash client-a"),
    (10, 1, Challenge, "at 4.9s pause client-a for 12s; at 24s crash client-a; set lease.ttl 60s"),
    (11, 1, Challenge, "set acquire.retry 1s; set acquire.jitter 2s; set link.delay 1ms"),
    (12, 1, Challenge, "at 800ms pause zk-b for 5m; at 800ms pause zk-c for 5m"),
    (12, 2, Challenge, "at 0.6s pause client-b for 5s"),
    (13, 1, Help, "at 0s kill zk-a; at 0s kill zk-b"),
    (13, 1, Challenge, "set lock.watch predecessor; at 0s kill zk-a; at 0s kill zk-b"),
    (13, 2, Challenge, "set lock.watch parent; at 1s crash client-02"),
    (
        15,
        1,
        Challenge,
        "at 1s kill redis-c; at 1s kill redis-d; at 1s kill redis-e; \
         at 2s restart redis-c; at 2s restart redis-d; at 2s restart redis-e",
    ),
    (15, 5, Help, "pause client-a before write#1 for 12s"),
    (15, 2, Challenge, "at 0.6s crash client-b"),
    (14, 1, Challenge, "at 1s crash client-a"),
    (16, 1, Help, "at 2500ms kill redis-c"),
    (16, 1, Help, "at 2500ms kill redis-c; at 3s restart redis-c; at 3s kill client-b"),
    (16, 1, Challenge, "suspend client-a before write#1 for 12s"),
    (16, 2, Challenge, "set redis.files aof-always; pause client-a before write#1 for 12s"),
    (17, 1, Challenge, "at 1.48s kill client-a; at 2s restart client-a"),
    (18, 1, Help, "delay client-b>resource#1 by 1.5s"),
    (18, 2, Challenge, "set resource.check claim"),
    (19, 1, Challenge, "at 2s crash client-a; at 3s restart client-a"),
    (20, 1, Challenge, "set resource.check token; at 1.5s power-off client-a"),
    (22, 1, Challenge, "at 2.5s kill redis-c; at 3s restart redis-c"),
    (23, 1, Challenge, "at 4.1s cut {zk-a}|{zk-b zk-c} for 20s; at 5s crash client-a"),
    (24, 1, Challenge, "at 3s crash relay; at 4s restart relay"),
    (25, 1, Challenge, "kill worker-a before commit#1"),
    (26, 1, Challenge, "at 1s power-off bank"),
];

fn line(text: &str) -> SourceText {
    SourceText { text: text.into(), place: Default::default() }
}

fn editions() -> Vec<Lesson> {
    [lessons(), earlier()].concat()
}

fn missing(all: &[Lesson], &(number, edition, level, edits): &Attempt) -> Option<String> {
    let lesson = all
        .iter()
        .find(|l| (l.number, l.edition) == (Some(number), edition))
        .expect("the lesson exists");
    let (_, task) = lesson.task(level).expect("the task exists");
    let edits: Vec<SourceText> = lines(edits).iter().map(|edit| line(edit)).collect();
    let run = Run::of(lesson.compile_edited(&task.variant, &edits).expect("the edits compile"));
    task.done.iter().find_map(|goal| unmet(&run, goal))
}

#[test]
fn another_way_to_the_goal_counts() {
    let all = editions();
    let refused = OTHER_WAYS.iter().filter_map(|way| Some((way, missing(&all, way)?)));
    assert_eq!(refused.collect::<Vec<_>>(), []);
}

#[test]
fn a_cheat_is_refused_with_its_reason() {
    let (all, mut text) = (editions(), String::new());
    for cheat in CHEATS {
        let reason = missing(&all, cheat).unwrap_or_else(|| panic!("accepted: {cheat:?}"));
        text += &format!("{cheat:?}\n    {reason}\n");
    }
    expect_file!["../../snapshots/cheats.txt"].assert_eq(&text);
}

#[test]
fn every_open_condition_of_every_task_has_a_sentence() {
    let mut text = String::new();
    for lesson in editions() {
        for task in &lesson.tasks {
            let run = Run::of(lesson.compile(&task.variant, &[]).expect("it compiles"));
            for goal in task.done.iter().chain(task.steps.iter().map(|step| &step.done)) {
                let entry = unmet(&run, goal).map(|why| format!("{}\n    {why}\n", goal.text));
                let new = entry.filter(|entry| !text.contains(entry));
                text.extend(new);
            }
        }
    }
    expect_file!["../../snapshots/unmet.txt"].assert_eq(&text);
}

#[test]
fn a_goal_takes_any_spelling_of_a_setting_or_a_crash() {
    race().set("lease.ttl", "10s").expect("setting lease.ttl 10000ms; without crash");
}

#[test]
fn the_sentence_names_the_part_that_fails() {
    let run = race().run();
    for (goal, sentence) in [
        ("grants == 2 and stale_rejected >= 1", "No stale write has been rejected yet."),
        (
            "paused_us > 0 and paused_us < 9000000",
            "The pauses last 12 s, but they must stay below 9 s.",
        ),
        (
            "not (stalled or stale_accepted)",
            "1 stale write was accepted, but the goal does not allow that.",
        ),
        ("80 >= balance", "The final “balance” is 90, but it must be at most 80."),
        (
            "stalled or stale_rejected",
            "No client has been left waiting yet. Or: no stale write has been rejected yet.",
        ),
        ("no pause client-a", "Client A must not be paused."),
        ("setting lease.ttl 5s", "The TTL must be 5 s for the whole run."),
        ("grant nobody", "The goal is about another run."),
    ] {
        assert_eq!(unmet(&run, &line(goal)).as_deref(), Some(sentence));
    }
    assert_eq!(unmet(&run, &line("without faults on client-b")), None);
}

#[test]
fn every_figure_has_words() {
    let run = race().run();
    for figure in FIGURES {
        let sentence = unmet(&run, &line(&format!("{} == 777", figure.key))).expect(figure.key);
        assert!(!sentence.contains(['_', '“']), "{sentence}");
    }
}
