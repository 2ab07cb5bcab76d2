//! The timing diagram of a run that makes no progress shows who waits, for how long, and why.

use lockscope_core::run::Run;
use lockscope_diagram::Element;
use lockscope_diagram::timing::whole_run;

use crate::cluster::support::{attribute, descendants};
use crate::support::{Case, postgres};

pub fn labels(picture: &Element) -> Vec<&str> {
    let texts = descendants(picture).into_iter().filter(|element| element.tag == "text");
    texts.map(|element| element.text.as_str()).collect()
}

/// The percentage of the axis that is dotted, for each lane with a wait, from the top.
fn waits(picture: &Element) -> Vec<f64> {
    let mut lanes = std::collections::BTreeMap::<i32, f64>::new();
    for line in descendants(picture) {
        if attribute(line, "stroke-dasharray") == Some("2 4") {
            let number =
                |name| attribute(line, name).unwrap().trim_end_matches('%').parse::<f64>().unwrap();
            *lanes.entry(number("y1") as i32).or_default() += number("x2") - number("x1");
        }
    }
    lanes.into_values().collect()
}

#[test]
fn the_axis_covers_a_wait_that_never_ends() {
    let case = Case::new(&[]).system("lease").set("lease.ttl", "none").until("90s");
    let case = case.client("client-a", "0s", "acquire; sleep 10m");
    let picture = whole_run(&case.client("client-b", "1s", "acquire; work 1s; release").run());
    assert!(labels(&picture).contains(&"80 s"), "{:?}", labels(&picture));
    assert!(matches!(waits(&picture)[..], [share] if share > 95.0), "{:?}", waits(&picture));
}

#[test]
fn clients_that_queue_by_hand_are_shown_as_waiting() {
    let worker = "loop; create lock ephemeral sequential as n; getChildren lock; \
        pick lowest as head; if head == n break; sleep 2s; delete lock/n; end; \
        locked; write turns = 1; unlocked; delete lock/n";
    let case = Case::new(&[("turns", 0)]).system("zookeeper").set("zookeeper.servers", "1");
    let case = case.until("30s").client("idler", "0s", "acquire; work 1500ms; release");
    let case = case.client("worker-a", "300ms", worker).client("worker-b", "1300ms", worker);
    let waits = waits(&whole_run(&case.run()));
    assert!(waits.len() == 2 && waits.iter().all(|share| *share > 70.0), "{waits:?}");
}

fn marks_a_refused_release(run: &Run) -> bool {
    labels(&whole_run(run)).contains(&"release refused")
}

#[test]
fn a_refused_release_is_marked_if_the_lock_stays_held() {
    let holder = "acquire; BEGIN; INSERT INTO tags (id) VALUES (4); release; ROLLBACK; sleep 5m";
    let case = postgres::database().table("tags", "n").row("tags", &[("id", 4)]).until("30s");
    let case = case.client("client-a", "0s", holder).client("client-b", "1s", "acquire; release");
    assert!(marks_a_refused_release(&case.run()));

    let redis = |program| {
        let case = Case::new(&[]).system("redis").set("redis.version", "redis-8.4");
        case.client("client-a", "0s", program).run()
    };
    assert!(marks_a_refused_release(&redis("SET lock 1 NX EX 90; DELEX lock IFEQ 2; sleep 5s")));
    assert!(!marks_a_refused_release(&redis("SET lock 1 NX EX 1; sleep 2s; DELEX lock IFEQ 1")));
}
