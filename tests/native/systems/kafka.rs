//! The partitioned queue: A and B put their deposits into it, and both offer to consume.

use lockscope_core::judge::LockId;
use lockscope_core::run::perspective::Perspective;
use lockscope_core::run::{NodeKind, Run, compile, event, rules_behind};
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_core::systems::{Fact, Registry};
use lockscope_diagram as diagram;
use lockscope_lesson::cells_at_end;
use lockscope_narrate as narrate;

use crate::support::{Case, Draws, count, seeds, sentences, world_at};

const AT_LEAST_ONCE: &str = "read balance; work 1s; write balance = balance + amount; commit";
const AT_MOST_ONCE: &str =
    "commit; if not ok goto next; read balance; write balance = balance + amount";
/// Each deposit is an entry under a unique key. The amount tells the two deposits apart.
const IDEMPOTENT: &str = "if amount == 20 goto b; job a; insert from_a = amount; goto done; \
                          b:; job b; insert from_b = amount; done:; commit";
const PAUSE: &str = "pause client-a before write#1 for 12s";

fn consumer(handle: &str) -> String {
    format!("next:; poll amount within 15s; if not ok goto idle; {handle}; goto next; idle:")
}

fn queue(handle: &str) -> Case {
    Case::new(&[("balance", 100), ("from_a", 0), ("from_b", 0)])
        .system("kafka")
        .set("session.timeout", "10s")
        .set("lock.first_token", "41")
        .invariant("balance <= 130")
        .client("client-a", "0s", &format!("produce 10; {}", consumer(handle)))
        .client("client-b", "500ms", &format!("produce 20; {}", consumer(handle)))
}

fn values(run: &Run, kind: &str) -> Vec<i64> {
    let events = run.record.events.iter().filter(|e| event::kind(e) == kind);
    events.filter_map(|e| event::value(&run.record, e)).collect()
}

#[test]
fn one_consumer_applies_the_deposits_in_order() {
    // The partition is unused only while the last request of A, which leaves the group, is in flight.
    queue(AT_LEAST_ONCE).expect(
        "accept client-a value 110 before commit client-a value 1 before accept client-a#2 value 130;
         no consume client-b; no redeliver broker; overlap_us == 0 and stalled == 0;
         corruption == 0 and invariant_broken == 0 and broken_promises == 0 and orphan_us == 50000",
    );
}

#[test]
fn a_partition_shows_a_window_around_its_committed_offset() {
    let produce: String = (0..12).map(|offset| format!("produce {}; ", 100 + offset)).collect();
    let program = format!("{produce}repeat 3; poll amount within 15s; commit; end; work 20s");
    let run = Case::new(&[]).system("kafka").client("client-a", "0s", &program).run();
    let broker = run.names().find("broker").expect("it is there");
    let world = world_at(&run, Micros::from_secs(10));
    let (facts, messages) = (world.facts(broker), (101..109).collect());
    let window = Fact::Partition { lock: LockId(0), first: 1, messages, committed: 3 };
    assert!(facts.contains(&window), "{facts:?}");
    let lines = crate::support::node_reports(&run, &world).swap_remove(usize::from(broker.0)).lines;
    let told: Vec<&str> = lines[1..4].iter().map(|line| line.1.as_str()).collect();
    assert_eq!(told, ["3", "103 104 105 106 107 108", "109 110 …"]);
}

#[test]
fn the_broker_refuses_a_stale_commit_but_cannot_stop_a_stale_write() {
    let case = queue(AT_LEAST_ONCE).edits(PAUSE);
    case.expect(
        "grant client-a token 41 at 150ms before expire client-a at 10150ms before grant client-b token 42;
         redeliver client-b value 10; accept client-a before refuse-commit client-a token 41;
         stale_accepted == 1 and lost_updates == 1 and balance == 110 and overlap_us > 0",
    );
    assert!(sentences(&case.run(), "grant", "broker")[0].contains("the partition"));
}

#[test]
fn storage_that_compares_rejects_the_stale_write() {
    for check in ["token", "version", "session"] {
        let case = queue(AT_LEAST_ONCE).set("resource.check", check).edits(PAUSE);
        case.expect("stale_rejected == 1 and corruption == 0 and balance == 130");
    }
}

#[test]
fn a_token_does_not_stop_a_redelivery_from_being_applied_twice() {
    let case = queue(AT_LEAST_ONCE).set("resource.check", "token");
    case.edits("kill client-a before commit#1")
        .expect("balance == 140 and invariant_broken == 1 and recovery_us == 8650000");
}

#[test]
fn a_commit_before_the_work_loses_the_deposit() {
    queue(AT_MOST_ONCE)
        .edits("kill client-a before write#1")
        .expect("balance == 120; no redeliver broker");
}

#[test]
fn over_every_crash_point_only_the_idempotent_consumer_deposits_exactly_once() {
    // A restarted program also produces again, so a third client produces here and never crashes.
    let totals = |handle: &str| {
        let case = queue(handle)
            .client("client-a", "0s", &consumer(handle))
            .client("client-b", "500ms", &consumer(handle))
            .client("producer", "0s", "produce 10; produce 20");
        let runs = case.crashes().into_iter().filter(|(point, _)| point.client != ProcId(2));
        let mut totals: Vec<i64> = runs.map(|(_, run)| cells_at_end(&run).iter().sum()).collect();
        totals.sort_unstable();
        totals.dedup();
        totals
    };
    assert_eq!(totals(AT_LEAST_ONCE), [130, 140, 150]);
    assert_eq!(totals(AT_MOST_ONCE), [110, 120, 130]);
    queue(IDEMPOTENT).expect("after every crash from_a + from_b == 30 and duplicate_work + corruption + torn_sections == 0");
}

#[test]
fn the_search_of_pauses_finds_no_harm_in_the_idempotent_consumer() {
    queue(IDEMPOTENT).set("session.timeout", "4s").until("6s").expect("0 of 419 pauses do harm");
}

#[test]
fn a_rebalance_waits_for_the_work_in_hand_and_then_shares_the_partitions() {
    let program = consumer("work 4s; commit");
    let mut case =
        queue("").client("client-a", "0s", &program).client("client-b", "1s", &program).client(
            "producer",
            "0s",
            "produce 1; produce 2 to savings; produce 3; produce 4 to savings",
        );
    case.scenario.locks = vec!["checking".into(), "savings".into()];
    case.expect(
        "rebalance broker before commit client-a before free client-a before grant client-b token 42;
         consume client-a value 1 before consume client-a#2 value 3;
         consume client-b value 2 before consume client-b#2 value 4;
         no redeliver broker; overlap_us == 0 and stalled == 0",
    );
}

#[test]
fn heartbeats_cover_slow_work_until_the_poll_is_overdue() {
    let slow = || queue(AT_LEAST_ONCE).edits("pause client-a.main before write#1 for 12s");
    slow().expect("no expire client-a; balance == 130");
    slow().set("consumer.max_poll_interval", "5s").expect(
        "overdue client-a before grant client-b before refuse-commit client-a; balance == 110",
    );
}

#[test]
fn a_consumer_that_stops_on_a_loss_stops_in_its_poll() {
    let case =
        queue("work 8s").set("consumer.max_poll_interval", "5s").set("renew.failure", "stop");
    case.expect(
        "overdue client-a before doubt client-a before end client-a; no consume client-a#2",
    );
}

#[test]
fn an_idle_consumer_does_not_keep_the_invariant_from_being_judged() {
    queue(AT_LEAST_ONCE).invariant("balance < 130").until("8s").expect("invariant_broken == 1");
}

#[test]
fn a_restarted_broker_keeps_messages_offsets_and_members() {
    let case = queue(AT_LEAST_ONCE).edits("at 5s power-off broker; at 7s restart broker");
    case.client("client-c", "8s", "produce 40")
        .expect("consume client-a#3 value 40; no lapse broker; balance == 170");
}

#[test]
fn a_mistaken_line_says_what_was_expected() {
    for (line, said) in [
        ("acquire", "a queue has no locks"),
        ("enter", "if there are locks"),
        ("poll within 1s", "`poll amount`"),
        ("produce 1 to nowhere", "`nowhere`"),
    ] {
        let errors = compile(&queue(line).scenario, &[], &Registry::standard()).expect_err(line);
        assert!(errors[0].message.contains(said), "{errors:?}");
    }
}

/// Two consumers that never stop, under faults that all end.
fn troubled(seed: u64) -> Run {
    let mut draws = Draws::new(seed);
    let program = "loop; poll n within 4s; work 300ms; commit; end";
    let mut case = queue("")
        .until("70s")
        .seed(seed)
        .set("link.jitter", "30ms")
        .set("consumer.max_poll_interval", "8s")
        .client("client-a", "0s", program)
        .client("client-b", "1s", program)
        .client("producer", "0s", "let n = 0; repeat 6; let n = n + 1; produce n; sleep 2s; end");
    for _ in 0..4 {
        let client = draws.pick(&["client-a", "client-b"]);
        let (from, to) = draws.pick(&[(client, "broker"), ("broker", client)]);
        let (at, span, n) = (draws.up_to(12_000), 1 + draws.up_to(14_000), 1 + draws.up_to(8));
        case = case.edits(&match draws.up_to(6) {
            0 => format!("at {at}ms {} {from} for {span}ms", draws.pick(&["pause", "freeze"])),
            1 => format!("at {at}ms pause {client}.main for {span}ms"),
            2 => format!("at {at}ms cut {from}>{to} for {span}ms"),
            3 => format!("drop {from}>{to}#{n}"),
            4 | 5 => format!("{} {from}>{to}#{n} by {span}ms", draws.pick(&["delay", "duplicate"])),
            _ => format!(
                "at {at}ms {} {from}; at {}ms restart {from}",
                draws.pick(&["kill", "power-off"]),
                at + span
            ),
        });
    }
    case.run()
}

#[test]
fn under_random_faults_every_message_is_consumed_in_order_and_committed() {
    for seed in seeds(150) {
        let run = troubled(seed);
        let mut firsts = Vec::new();
        for value in values(&run, "consume") {
            if !firsts.contains(&value) {
                firsts.push(value);
            }
        }
        assert_eq!(firsts, values(&run, "append"));
        assert_eq!(values(&run, "commit").pop().unwrap_or(0), count(&run, "append") as i64);
        let verdict = &run.judgement.verdict;
        assert_eq!([verdict.double_grant, verdict.broken_promises], [0, 0]);
        assert_eq!(verdict.token_regress, Some(0));
    }
}

#[test]
fn every_decision_of_the_broker_has_a_rule_and_every_run_can_be_shown() {
    let asked = queue(AT_LEAST_ONCE).set("resource.check", "session").edits(PAUSE).run();
    for run in seeds(3).map(troubled).chain([asked]) {
        for (id, e) in (0..).map(EventId).zip(&run.record.events) {
            let (sentence, node) = (narrate::sentence(&run, id), run.names().node(e.node));
            assert!(!sentence.contains('{'), "{sentence}");
            if node.kind == NodeKind::Service && (e.note().is_some() || event::kind(e) == "send") {
                assert!(!rules_behind(&run, id).is_empty(), "{sentence}");
            }
            if event::weight(e) == event::Weight::Decision {
                assert!(!narrate::why_text(&run, id).is_empty());
                assert!(
                    node.kind != NodeKind::Service || !run.world_at(id).facts(e.node).is_empty()
                );
            }
        }
        for seen in Perspective::of(&run, ProcId(0)).seen {
            assert!(!narrate::seen_sentence(&run, ProcId(0), &seen).is_empty());
        }
        let layout =
            diagram::StoryLayout { width: 800, height: 600, tokens: true, told: Vec::new() };
        assert!(!diagram::layout_story(&run, &layout).marks.is_empty());
    }
}

#[test]
fn a_partition_can_have_its_own_first_token() {
    let run = queue(AT_LEAST_ONCE).set("lock.first_token.lock", "7").run();
    assert!(narrate::log(&run).contains(" 7)"), "{}", narrate::log(&run));
}
