//! Tests of the verdict on messages: lost, doubled, and safely repeated.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use crate::support::Case;

const ADDS: &str = "read total; write total = total + m";

fn queue(producer: &str, handling: &str) -> Case {
    let consumer = format!("loop; poll m within 20s; if not ok goto idle; {handling}; end; idle:");
    let case =
        Case::new(&[("total", 0), ("seen", 0)]).system("kafka").set("session.timeout", "10s");
    case.client("producer", "0s", producer).client("consumer", "0s", &consumer)
}

fn restarted_before(word: &str) -> String {
    format!("kill consumer before {word}#1; at 5s restart consumer")
}

#[test]
fn each_message_is_a_piece_of_work_of_its_own() {
    let two = || queue("produce 1; produce 1", "job deliver; commit");
    two().expect("duplicate_work == 0 and missed_work == 0; verdict Safe");
    two().edits(&restarted_before("commit")).expect("duplicate_work == 1");
}

#[test]
fn a_job_that_queues_two_different_messages_is_done_twice() {
    let case = Case::new(&[]).system("kafka").client("client-a", "0s", "job m; produce 1");
    case.client("client-b", "1s", "job m; produce 2").expect("duplicate_work == 1");
}

#[test]
fn a_commit_before_the_effect_loses_the_message_in_a_crash() {
    let early = queue("produce 10", "commit; write total = m").edits(&restarted_before("write"));
    early.expect("total == 0 and torn_sections == 1 and missed_work == 1; verdict Missed work");
    let late = queue("produce 10", "write total = m; commit").edits(&restarted_before("write"));
    late.expect("total == 10; verdict Safe");
    let busy =
        queue("produce 10", "commit; work 3s").edits("at 2s kill consumer; at 5s restart consumer");
    busy.expect("missed_work == 1");
}

#[test]
fn a_commit_after_a_failed_write_loses_the_message() {
    let case = queue("produce 10", "write total = m; commit").edits("drop consumer>resource#1");
    case.expect("missed_work == 1; verdict Missed work");
}

#[test]
fn a_redelivery_is_duplicate_work_unless_it_changes_nothing() {
    let case = |handling: &str| {
        queue("produce 10", &format!("{handling}; commit")).edits(&restarted_before("commit"))
    };
    case(ADDS).expect("total == 20 and duplicate_work == 1; verdict Duplicate work");
    case("work 1s").expect("duplicate_work == 1");
    case("write total = m").expect("verdict Safe");
    case("insert total = m").expect("verdict Safe");
}

#[test]
fn a_producers_retry_is_the_same_message() {
    let retries = "again:; produce 10; if not ok goto again";
    let case = |handling: &str| queue(retries, handling).edits("drop broker>producer#1");
    case(&format!("{ADDS}; commit")).expect("total == 20 and duplicate_work == 1");
    case("insert total = m; commit").expect("append producer#2; verdict Safe");
    let alone = Case::new(&[]).system("kafka").client("producer", "0s", retries);
    alone.edits("drop broker>producer#1").expect("duplicate_work == 1");
}

#[test]
fn a_message_is_missed_only_if_no_consumer_will_poll_again() {
    let case = || queue("produce 1; produce 2", "work 20s; write total = m; commit").until("30s");
    case().expect("missed_work == 0");
    case().edits("at 25s kill consumer").expect("missed_work == 1");
    let filter = queue("produce 1", "if m == 1 goto skip; write total = m; skip:; commit");
    filter.expect("verdict Safe");
}

#[test]
fn a_crash_between_a_write_and_its_message_is_a_half_finished_update() {
    let case = queue("write seen = 1; produce 10", "write total = m; commit");
    case.edits("kill producer before produce#1").expect("torn_sections == 1");
}

#[test]
fn an_endless_redelivery_makes_no_progress() {
    let case = queue("produce 1", "work 7s; write total = m; commit")
        .set("consumer.max_poll_interval", "5s")
        .set("consumer.heartbeat", "1s");
    case.expect("no commit broker; verdict No progress");
}

#[test]
fn a_failed_message_is_missed_once_its_consumer_waits_beyond_it() {
    let case = |handling: &str| queue("produce 1", handling).until("15s");
    let goes_on = "write total = m; if not ok goto next; commit; next:";
    let fails = "drop consumer>resource#1";
    case(goes_on).edits(fails).expect("missed_work == 1; verdict Missed work");
    case(goes_on).edits("drop resource>consumer#1").expect("missed_work == 0");
    let restarts = format!("{fails}; at 13s kill consumer; at 14s restart consumer");
    case(goes_on).edits(&restarts).expect("missed_work == 0");
    let retries = "again:; write total = m; if ok goto next; sleep 20s; goto again; next:; commit";
    case(retries).edits(fails).expect("missed_work == 0");
}

/// The total is the oracle: the two messages add up to 11, and no other count of them does.
#[test]
fn a_spawned_worker_gets_the_verdict_that_its_total_calls_for() {
    let crashes = (0..12)
        .map(|step| format!("at {}ms kill consumer; at 9s restart consumer", 1170 + 400 * step));
    let others = ["at 0s kill resource; at 2s restart resource", "at 0s pause producer for 1ms"];
    let faults = Vec::from_iter(crashes.chain(others.map(String::from)));
    let mut verdicts = BTreeSet::new();
    for start in ["", "work 1s;", "job pay;", "job pay; work 1s;", "work 3s;"] {
        let worker =
            format!("spawn; {start} read total; if not ok stop; write total = total + m; end");
        for rest in ["commit; sleep 2s", "sleep 2s; commit"] {
            for edits in &faults {
                let case = queue("produce 10; produce 1", &format!("{worker}; {rest}"));
                let case = case.edits(edits);
                let [_seen, total] = case.run().judgement.values[..2] else { unreachable!() };
                let verdict = match total.cmp(&11) {
                    Ordering::Less => "Missed work",
                    Ordering::Equal => "Safe",
                    Ordering::Greater => "Duplicate work",
                };
                case.expect(&format!("verdict {verdict}"));
                verdicts.insert(verdict);
            }
        }
    }
    assert_eq!(verdicts.len(), 3);
}

#[test]
fn a_message_that_tasks_share_is_handled_only_when_each_has_written() {
    let (total, seen) = ("read total; if ok; write total = total + m; end", "write seen = m");
    let handlings = [
        format!("{seen}; spawn; {total}; end"),
        format!("spawn; {total}; end; {seen}"),
        format!("spawn; {total}; end; work 1s; {seen}"),
        format!("spawn one; {seen}; end; spawn two; work 1s; {total}; end"),
        format!("{seen}; work 1s; spawn; write total = m; end"),
    ];
    let crashes = (0..12)
        .map(|step| format!("at {}ms kill consumer; at 9s restart consumer", 1170 + 200 * step));
    let faults =
        Vec::from_iter(crashes.chain((1..=4).map(|n| format!("drop consumer>resource#{n}"))));
    let mut outcomes = BTreeSet::new();
    for (handling, edits) in handlings.iter().flat_map(|h| faults.iter().map(move |e| (h, e))) {
        let case = queue("produce 1", &format!("commit; {handling}; sleep 3s")).edits(edits);
        let judgement = case.run().judgement;
        let is_whole = judgement.values[..2].iter().all(|value| *value != 0);
        let is_lost =
            judgement.verdict.missed_work > Some(0) || judgement.verdict.torn_sections > 0;
        assert_eq!(is_lost, !is_whole, "{handling} with {edits}");
        outcomes.insert(is_whole);
    }
    assert_eq!(outcomes.len(), 2);
}

#[test]
fn a_heartbeat_is_no_part_of_a_message() {
    let beat = "spawn; loop; sleep 5s; write seen = 1; end; end";
    let case = queue("produce 1", &format!("{beat}; write total = m; commit"));
    case.edits("at 4s kill consumer").expect("total == 1; verdict Safe");
}

#[test]
fn a_spawned_worker_owes_nothing_without_a_message_or_while_it_works() {
    let handling = "spawn; job pay; work 15s; write total = m; end; commit";
    queue("sleep 1s", handling).expect("verdict Safe");
    queue("produce 1", handling).until("12s").expect("missed_work == 0");
    queue("produce 1", handling)
        .until("12s")
        .edits("at 9s kill consumer")
        .expect("missed_work == 1");
}
