//! Kubernetes' leader election and the DynamoDB lock client, on their store of conditional records.

use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

use crate::support::{Case, Draws, count, counters, nth_event, seeds, sentences, when};

const DEPOSIT: &str = "acquire; read x; work 1s; write x = x + 1; release";
/// The fifth message of A is the read of its second renewal in the old loop.
const SLOW_REQUEST: &str = "delay client-a>api-server#5 by 60s";

/// Two machines that lead until they are told to stop.
fn leaders() -> Case {
    let case = counters("kubernetes", "acquire; sleep 100s", "500ms").until("90s");
    case.set("renew.failure", "stop")
}

fn overlap_ms(case: &Case) -> u64 {
    case.verdict().overlap_us / 1000
}

#[test]
fn a_renewal_without_a_timeout_gives_two_leaders_for_some_45_seconds() {
    let mut overlaps = Vec::new();
    for seed in seeds(20) {
        let case = || leaders().seed(seed).edits(SLOW_REQUEST);
        overlaps.push(overlap_ms(&case().set("leader.timeout", "none")));
        assert_eq!(overlap_ms(&case()), 0);
    }
    // A stops 62 s after its last renewal. B takes over after 15 s, plus at most two waits of 4.4 s.
    assert!(overlaps.iter().all(|ms| (38_000..=47_200).contains(ms)), "{overlaps:?}");
    assert!(overlaps.iter().any(|ms| (44_000..=46_000).contains(ms)), "{overlaps:?}");
}

#[test]
fn the_margin_is_the_lease_less_the_retry_period_the_deadline_and_the_reply() {
    // The fourth reply to A confirms its second renewal. After that, A is cut off.
    let case = |deadline_ms: u64, slow_ms: u64| {
        let edits =
            format!("delay api-server>client-a#4 by {slow_ms}ms; drop client-a>api-server#5");
        leaders().set("leader.renew_deadline", &format!("{deadline_ms}ms")).edits(&edits)
    };
    for slow_ms in [1, 2_500, 9_800] {
        let run = case(10_000, slow_ms).run();
        let renewed = when(&run, "extend", "api-server", 2);
        let stop = renewed.plus(Micros::from_millis(50 + slow_ms + 2_000 + 10_000));
        assert_eq!(when(&run, "doubt", "client-a", 1), stop);
        let successor = when(&run, "believe", "client-b", 1);
        assert!(successor.since(renewed) > Micros::from_secs(15));
        // The longest deadline that gives no second leader.
        let longest_ms = successor.since(renewed).0 / 1000 - 50 - slow_ms - 2_000;
        if longest_ms > slow_ms + 100 {
            assert_eq!(overlap_ms(&case(longest_ms, slow_ms)), 0);
            assert_eq!(overlap_ms(&case(longest_ms + 1, slow_ms)), 1);
        } else {
            assert_eq!(overlap_ms(&case(10_000, slow_ms)), 10_000 - longest_ms);
        }
    }
}

#[test]
fn a_reply_within_the_margin_never_gives_two_leaders() {
    for seed in seeds(60) {
        let mut draws = Draws::new(seed);
        let (number, slow_ms) = (3 + draws.up_to(4), 1 + draws.up_to(2_949));
        let edits = format!(
            "delay api-server>client-a#{number} by {slow_ms}ms; drop client-a>api-server#{}; \
             at 0s clock client-b +3600s",
            number + 1
        );
        let case = leaders().seed(seed).set("leader.jitter", &draws.up_to(120).to_string());
        case.edits(&edits).expect("overlap_us == 0 and grants == 2");
    }
}

#[test]
fn a_fast_clock_at_the_candidate_gives_two_leaders() {
    let case = leaders().edits("at 0s rate client-b 2; at 5s cut client-a api-server");
    case.expect("overlap_us > 0 and broken_promises == 1");
}

#[test]
fn a_leader_that_reads_its_successor_goes_on_until_its_deadline() {
    let run = leaders().edits("at 1s pause client-a for 25s").run();
    let (woke, stop) = (when(&run, "resume", "client-a", 1), when(&run, "doubt", "client-a", 1));
    assert!(when(&run, "successor", "client-a", 1) < woke.plus(Micros::from_secs(1)));
    assert_eq!(stop.since(woke), Micros::from_secs(10));
}

#[test]
fn two_processes_with_one_identity_both_lead() {
    let case = leaders().set("leader.identity", "shared").until("30s");
    case.expect("double_grant == 1 and overlap_us > 29000000; no take-over client-b");
}

#[test]
fn only_a_release_on_cancel_spares_the_successor_a_whole_lease() {
    let case = || counters("kubernetes", DEPOSIT, "500ms");
    case().expect("wait_us_max > 15000000 and x == 2");
    case().set("leader.release", "on-cancel").expect("wait_us_max < 5000000 and x == 2");
}

#[test]
fn a_release_on_cancel_keeps_a_leader_that_is_cut_off_at_work() {
    for (timeout, works_s) in [("deadline", 22), ("half-deadline", 17)] {
        let case = leaders().set("leader.release", "on-cancel").set("leader.timeout", timeout);
        let run = case.edits("at 5s cut client-a api-server").run();
        let confirmed = when(&run, "extend", "api-server", 3).plus(Micros::from_millis(50));
        assert_eq!(when(&run, "doubt", "client-a", 1).since(confirmed), Micros::from_secs(works_s));
    }
}

#[test]
fn a_leader_that_has_read_its_successor_tries_no_release() {
    let case = leaders().set("leader.release", "on-cancel").edits("at 1s pause client-a for 25s");
    case.expect("successor client-a before doubt client-a at 36s; no release client-a");
}

#[test]
fn the_same_identity_raises_the_count_only_after_a_release() {
    let case = counters("kubernetes", "acquire; work 1s; release; acquire; work 1s", "50s");
    let case = case.set("lock.token", "transitions").until("10s");
    case.expect("believe client-a#2 token 0");
    case.set("leader.release", "on-cancel").expect("believe client-a#2 token 1");
}

#[test]
fn a_waiter_whose_poll_was_answered_is_not_told_of_silence() {
    for (system, server) in [("kubernetes", "api-server"), ("dynamodb", "dynamodb")] {
        let case = counters(system, "acquire; work 5s", "1s");
        let case = case.client("client-b", "1s", "acquire within 500ms");
        let run = case.run();
        assert_eq!(
            sentences(&run, "answer", "client-b"),
            ["Client B times out waiting for the lock."]
        );
        let why = narrate::missing(&run, nth_event(&run, "answer", "client-b", 1));
        assert!(why.expect("there is a reason").words.contains(" holds the lock. "));
        let run = case.edits(&format!("drop {server}>client-b#1")).run();
        assert!(sentences(&run, "answer", "client-b")[0].contains("waiting for a reply"));
    }
}

#[test]
fn the_count_of_transitions_works_as_an_epoch() {
    let case = counters("kubernetes", DEPOSIT, "500ms").set("lock.token", "transitions");
    let case = case.set("resource.check", "token").edits("pause client-a before write#1 for 25s");
    case.expect("accept client-b token 1 before reject client-a token 0");
}

fn dynamodb() -> Case {
    counters("dynamodb", "acquire; read x; work 30s; write x = x + 1; release", "500ms")
        .until("120s")
}

#[test]
fn heartbeats_keep_a_waiter_out_whatever_the_wall_clocks_say() {
    let case = dynamodb().edits("at 3s clock client-b +3600s; at 3s clock dynamodb +3600s");
    case.expect("no take-over client-b; overlap_us == 0 and x == 2");
}

#[test]
fn a_heartbeat_whose_reply_is_lost_fails_on_its_own_version() {
    let case = || dynamodb().edits("drop dynamodb>client-a#3");
    case().expect("extend client-a before heartbeats-end client-a before take-over client-b");
    let run = case().set("heartbeat.condition", "either-version").run();
    assert_eq!((count(&run, "heartbeats-end"), count(&run, "take-over")), (0, 0));
}

#[test]
fn a_release_waits_for_the_heartbeat_under_way() {
    let case = dynamodb().client("client-a", "0s", "acquire; work 5020ms; release");
    case.expect("extend client-a before free client-a; no take-over client-b");
}

#[test]
fn a_lease_can_have_its_own_first_token() {
    let first_grant = |key| {
        let run = leaders().set("lock.token", "transitions").set(key, "7").run();
        sentences(&run, "grant", "api-server").remove(0)
    };
    assert_eq!(first_grant("lock.first_token.lock"), first_grant("lock.first_token"));
}
