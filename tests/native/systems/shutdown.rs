//! A client's orderly shutdown: what each library does when it closes, and the words for it.

use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

use crate::support::{Case, count, counters, seeds, sentences, when};

const SHUT_DOWN: &str = "at 5s shut-down client-a";

/// A holds the lock, and B waits for it.
fn rolling_deploy(system: &str) -> Case {
    match system {
        // A consumer that joins earlier would start a rebalance.
        "kafka" => counters(system, "poll m", "6s"),
        "kubernetes" => {
            counters(system, "acquire; work 1h", "2s").set("leader.release", "on-cancel")
        }
        _ => counters(system, "acquire; work 1h", "2s"),
    }
}

const CLOSING: [&str; 6] = ["zookeeper", "etcd", "postgres", "kafka", "kubernetes", "dynamodb"];

#[test]
fn a_library_that_closes_hands_its_lock_over() {
    for system in CLOSING {
        let case = rolling_deploy(system).until("20s").edits(SHUT_DOWN);
        case.expect("crash client-a before free client-a; grant client-b; no expire client-a");
        case.expect("overlap_us == 0 and broken_promises == 0");
    }
    rolling_deploy("kubernetes").edits(SHUT_DOWN).expect("orphan_us < 1000000");
}

#[test]
fn the_close_of_the_connection_does_not_overtake_the_last_message() {
    for seed in seeds(10) {
        let case = rolling_deploy("zookeeper").until("8s").set("link.jitter", "40ms");
        case.seed(seed).edits(SHUT_DOWN).expect("free client-a");
    }
}

#[test]
fn a_lock_without_a_session_stays_until_it_expires() {
    let plain = rolling_deploy("kubernetes").set("leader.release", "never");
    for case in [rolling_deploy("lease"), rolling_deploy("redis"), plain] {
        case.edits(SHUT_DOWN).expect("no free client-a; expire client-a");
    }
}

#[test]
fn a_client_that_is_paused_or_cut_off_releases_nothing() {
    for trouble in ["at 4s pause client-a for 5s", "at 4s cut client-a api-server"] {
        let case = rolling_deploy("kubernetes").edits(trouble).edits(SHUT_DOWN);
        case.expect("no free client-a; take-over client-b; orphan_us > 10000000");
    }
}

#[test]
fn the_end_of_a_program_closes_the_library_too() {
    for system in ["kubernetes", "dynamodb"] {
        let case = rolling_deploy(system).client("client-a", "0s", "acquire; work 3s");
        case.expect("end client-a before free client-a; no take-over client-b");
    }
}

#[test]
fn a_shutdown_during_a_heartbeat_still_releases() {
    let case = rolling_deploy("dynamodb").edits("at 5220ms shut-down client-a");
    case.expect("renew client-a before crash client-a before extend client-a before free client-a");
}

#[test]
fn a_client_that_has_shut_down_can_restart_and_lead_again() {
    let edits = "at 6s restart client-a; at 15s shut-down client-b";
    let run = rolling_deploy("kubernetes").edits(SHUT_DOWN).edits(edits).run();
    assert!(when(&run, "believe", "client-a", 2) < Micros::from_secs(20));
    assert_eq!(count(&run, "take-over"), 0);
}

#[test]
fn a_shutdown_between_two_writes_leaves_the_work_half_finished() {
    let case = crate::support::transfer().edits("shut-down client-a before write#2");
    case.expect("torn_sections == 1");
}

#[test]
fn no_sentence_calls_a_shutdown_a_crash() {
    for system in CLOSING.into_iter().chain(["lease", "redis", "redlock"]) {
        let run = rolling_deploy(system).until("20s").edits(SHUT_DOWN).run();
        for text in [narrate::log(&run), narrate::mermaid(&run)] {
            assert!(!text.to_lowercase().contains("crashe"), "{system}: {text}");
        }
    }
    let run = rolling_deploy("lease").edits(SHUT_DOWN).run();
    assert_eq!(
        sentences(&run, "doubt", "client-a"),
        ["Client A has shut down, so it no longer uses the lock."]
    );
    assert!(narrate::log(&run).contains("Client A had shut down while holding the lock."));
}
