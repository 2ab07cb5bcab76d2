//! Tests of "Why?": the causes of an event.
//!
//! `UPDATE_EXPECT=1 cargo test narrate::why` rewrites the snapshots. Read them before committing.

use std::collections::BTreeSet;

use expect_test::{Expect, expect};
use lockscope_core::run::{Run, why};
use lockscope_core::sim::{EventId, What};
use lockscope_narrate as narrate;

use crate::support::{Case, nth_event, race, random_case, seeds};

pub const CASES: u64 = 50;

pub fn because(run: &Run, what: &str, node: &str, n: usize, expected: Expect) {
    expected.assert_eq(&narrate::why_text(run, nth_event(run, what, node, n)));
}

#[test]
fn a_refused_write_leads_back_to_the_pause_the_expiry_and_the_newer_write() {
    let run = race().edits("set resource.check token").run();
    because(
        &run,
        "reject",
        "resource",
        1,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
             1.20 s  Client A is paused for 12 s.
            10.05 s  Client A's lease (token 41) expires. Client A still thinks it holds the lock.
            10.35 s  The lock service grants Client B the lock for 10 s (token 42).
            12.55 s  The resource accepts Client B's write (balance = 90, token 42).
            13.20 s  Client A wakes up. Client A still thinks it holds the lock, but its lease expired 3.15 s ago.
            13.20 s  Client A sends a write (balance = 90) with token 41.
            13.25 s  The resource rejects Client A's stale write (balance = 90) because token 41 is lower than token 42.

            The request needed token 42 or higher because the resource had seen token 42. That token came with Client B's write (balance = 90, token 42).
        "#]],
    );
}

#[test]
fn a_lost_update_leads_back_to_what_was_read_and_what_was_replaced() {
    because(
        &race().run(),
        "accept",
        "resource",
        2,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
             0.15 s  The resource returns balance = 100 to Client A.
             1.20 s  Client A is paused for 12 s.
            10.05 s  Client A's lease (token 41) expires. Client A still thinks it holds the lock.
            10.35 s  The lock service grants Client B the lock for 10 s (token 42).
            12.55 s  The resource accepts Client B's write (balance = 90, token 42).
            13.20 s  Client A wakes up. Client A still thinks it holds the lock, but its lease expired 3.15 s ago.
            13.20 s  Client A sends a write (balance = 90) with token 41.
            13.25 s  The resource accepts Client A's stale write (balance = 90, token 41). The write overwrites Client B's value 90, which Client A never read. The data is now inconsistent.
        "#]],
    );
}

#[test]
fn a_grant_from_the_queue_and_an_expiry_have_their_stories() {
    let run = race().set("acquire.wait", "queue").run();
    because(
        &run,
        "grant",
        "lock-service",
        2,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
             1.05 s  The lock service puts Client B in the queue for the lock because Client A holds the lock (token 41).
            10.05 s  Client A's lease (token 41) expires. Client A still thinks it holds the lock.
            10.05 s  The lock service grants Client B the lock for 10 s (token 42). Client B was next in the queue.
        "#]],
    );
    because(
        &run,
        "expire",
        "lock-service",
        1,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
            10.05 s  Client A's lease (token 41) expires. Client A still thinks it holds the lock.
        "#]],
    );
}

#[test]
fn a_time_out_leads_to_what_kept_the_answer_away() {
    let cut = race().edits("at 120ms cut client-a resource for 5s").run();
    because(
        &cut,
        "told",
        "client-a",
        1,
        expect![[r#"
            0.00 s  Client A asks for the lock.
            0.05 s  The lock service grants Client A the lock for 10 s (token 41).
            0.10 s  Client A sends a request to read “balance”.
            0.12 s  The link from Client A to the resource is cut.
            0.15 s  Client A's “read” message (token 41) is held up because the link to the resource is cut.
            2.10 s  Client A times out waiting for a reply. The request may or may not have taken effect.

            The reply did not arrive in time. Client A's “read” message (token 41) is held up because the link to the resource is cut.
        "#]],
    );
    let lost = race().edits("drop client-a>resource#2").run();
    because(
        &lost,
        "told",
        "client-a",
        1,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
             1.20 s  Client A is paused for 12 s.
            13.20 s  Client A wakes up. Client A still thinks it holds the lock, but its lease expired 3.15 s ago.
            13.20 s  Client A sends a write (balance = 90) with token 41.
            13.20 s  Client A's “write” message (token 41) is lost on its way to the resource.
            15.20 s  Client A times out waiting for a reply. The request may or may not have taken effect.

            The reply did not arrive in time. Client A's “write” message (token 41) is lost on its way to the resource.
        "#]],
    );
}

#[test]
fn a_grant_after_a_renewed_lease_names_the_renewal_that_its_end_was_counted_from() {
    let run = Case::new(&[])
        .client("client-a", "0s", "acquire; work 30s; release")
        .task(
            "client-a",
            "heartbeat",
            "loop; sleep 3s; renew; if timeout goto lost; end; lost:; give-up; stop main",
        )
        .client("client-b", "1s", "acquire; release")
        .edits("drop lock-service>client-a#2")
        .run();
    because(
        &run,
        "grant",
        "lock-service",
        2,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
             1.05 s  The lock service puts Client B in the queue for the lock because Client A holds the lock (token 41).
             3.05 s  The lock service renews Client A's lease for 10 s.
            13.05 s  Client A's lease (token 41) expires. Client A had already abandoned the lock.
            13.05 s  The lock service grants Client B the lock for 10 s (token 42). Client B was next in the queue.
        "#]],
    );
}

#[test]
fn an_expiry_that_a_changed_clock_brought_about_names_the_change() {
    let wall = || {
        Case::new(&[])
            .set("lease.clock", "wall")
            .client("client-a", "0s", "acquire; work 20s; release")
            .client("client-b", "1s", "acquire; release")
    };
    let early = wall().edits("at 4s clock lock-service +60s").run();
    because(
        &early,
        "grant",
        "lock-service",
        2,
        expect![[r#"
            0.00 s  Client A asks for the lock.
            0.05 s  The lock service grants Client A the lock for 10 s (token 41).
            1.05 s  The lock service puts Client B in the queue for the lock because Client A holds the lock (token 41).
            4.00 s  The lock service's wall clock jumps forward by 60 s.
            4.00 s  Client A's lease (token 41) expires. Client A still thinks it holds the lock. Client A's lease ended 6.05 s early.
            4.00 s  The lock service grants Client B the lock for 10 s (token 42). Client B was next in the queue. Client A is still entitled to the same lock.
        "#]],
    );
    let late = wall().edits("at 4s clock lock-service -5s").run();
    because(
        &late,
        "expire",
        "lock-service",
        1,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
             4.00 s  The lock service's wall clock jumps back by 5 s.
            15.05 s  Client A's lease (token 41) expires. Client A still thinks it holds the lock.
        "#]],
    );
    // The explanation omits a jump of a clock that the lease does not use.
    let other = wall().set("lease.clock", "mono").edits("at 4s clock lock-service +60s").run();
    let expiry = narrate::why_text(&other, nth_event(&other, "expire", "lock-service", 1));
    assert!(!expiry.contains("jumps"), "{expiry}");
}

#[test]
fn a_late_write_that_a_restarted_resource_lets_in_names_the_restart_and_the_forgotten_mark() {
    let volatile = |edits: &str| {
        race().set("resource.check", "token-volatile").edits("at 12.7s kill resource").edits(edits)
    };
    let run = volatile("at 12.9s restart resource").run();
    because(
        &run,
        "accept",
        "resource",
        2,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 10 s (token 41).
             0.15 s  The resource returns balance = 100 to Client A.
             1.20 s  Client A is paused for 12 s.
            10.05 s  Client A's lease (token 41) expires. Client A still thinks it holds the lock.
            10.35 s  The lock service grants Client B the lock for 10 s (token 42).
            12.55 s  The resource accepts Client B's write (balance = 90, token 42).
            12.70 s  The resource crashes.
            12.90 s  The resource restarts. The resource has forgotten that its highest token was 42.
            13.20 s  Client A wakes up. Client A still thinks it holds the lock, but its lease expired 3.15 s ago.
            13.20 s  Client A sends a write (balance = 90) with token 41.
            13.25 s  The resource accepts Client A's stale write (balance = 90, token 41). The write overwrites Client B's value 90, which Client A never read. The data is now inconsistent.
        "#]],
    );
    // If the resource forgot nothing, the sentence does not mention forgetting.
    let kept = race().set("resource.check", "token").edits("at 12.7s kill resource");
    let kept = kept.edits("at 12.9s restart resource").run();
    let words = narrate::sentence(&kept, nth_event(&kept, "restart", "resource", 1));
    assert_eq!(words, "The resource restarts.");
    // The first restart loses the highest token, so the second has nothing to forget.
    let twice =
        volatile("at 12.8s restart resource; at 12.9s kill resource; at 13s restart resource");
    let twice = twice.run();
    let words = |n| narrate::sentence(&twice, nth_event(&twice, "restart", "resource", n));
    assert_eq!(
        words(1),
        "The resource restarts. The resource has forgotten that its highest token was 42."
    );
    assert_eq!(words(2), "The resource restarts.");
    let late = why::reasons(&twice, nth_event(&twice, "accept", "resource", 2));
    assert!(late.contains(&nth_event(&twice, "restart", "resource", 1)));
}

#[test]
fn a_write_after_a_belief_names_how_the_belief_ended() {
    let run = Case::new(&[("n", 0)])
        .set("lease.ttl", "15s")
        .set("client.margin", "5s")
        .set("deadline.rule", "timer")
        .client("client-a", "0s", "acquire; work 20s; write n = 1")
        .task("client-a", "heartbeat", "loop; sleep 3s; renew; end")
        .client("client-b", "1s", "acquire; release")
        .edits("at 4.5s cut client-a lock-service for 60s")
        .run();
    because(
        &run,
        "accept",
        "resource",
        1,
        expect![[r#"
             0.00 s  Client A asks for the lock.
             0.05 s  The lock service grants Client A the lock for 15 s (token 41).
             3.05 s  The lock service renews Client A's lease for 15 s.
             4.50 s  The link from Client A to the lock service is cut.
             6.15 s  Client A's “renew” message is held up because the link to the lock service is cut.
            11.15 s  Client A's “renew” message is held up because the link to the lock service is cut.
            13.00 s  Client A treats the lock as lost because its local deadline has passed.
            18.05 s  Client A's lease (token 41) expires.
            18.05 s  The lock service grants Client B the lock for 15 s (token 42). Client B was next in the queue.
            20.10 s  Client A sends a write (n = 1) with token 41, although it no longer thinks it holds the lock.
            20.15 s  The resource accepts Client A's stale write (n = 1, token 41). Client B got the lock (token 42) before the write arrived.
        "#]],
    );
    let released = Case::new(&[("n", 0)]).client("client-a", "0s", "acquire; release; write n = 1");
    because(
        &released.run(),
        "write",
        "client-a",
        1,
        expect![[r#"
            0.00 s  Client A asks for the lock.
            0.05 s  The lock service grants Client A the lock for 10 s (token 41).
            0.10 s  Client A now thinks it holds the lock (token 41).
            0.10 s  Client A stops using the lock.
            0.20 s  Client A sends a write (n = 1) with token 41, although it has released the lock.
        "#]],
    );
}

/// The causal past of an event: earlier events at its node and, transitively, their causes.
fn past(run: &Run, id: EventId) -> BTreeSet<EventId> {
    let mut last = vec![None; run.names().nodes.len()];
    let before: Vec<Option<EventId>> = run
        .record
        .events
        .iter()
        .enumerate()
        .map(|(i, e)| last[usize::from(e.node.0)].replace(EventId(i as u32)))
        .collect();
    let (mut near, mut found) = (vec![id], BTreeSet::new());
    while let Some(id) = near.pop() {
        let event = run.record.event(id);
        for cause in event.causes.iter().chain(before[id.0 as usize]) {
            if found.insert(cause) {
                near.push(cause);
            }
        }
    }
    found
}

#[test]
fn what_is_called_known_could_have_reached_the_event_and_every_reason_lies_before_it() {
    for seed in seeds(CASES) {
        let run = random_case(seed).run();
        for index in (0..run.record.events.len()).step_by(7) {
            let id = EventId(index as u32);
            let past = past(&run, id);
            for reason in why::known(&run, id) {
                let words = narrate::sentence(&run, reason);
                let to = narrate::sentence(&run, id);
                assert!(past.contains(&reason), "seed {seed}: {words} -> {to}");
            }
            for reason in why::reasons(&run, id) {
                assert!(reason < id, "seed {seed}");
            }
        }
    }
}

#[test]
fn every_story_ends_with_its_event_and_is_short_and_in_order() {
    for seed in seeds(CASES) {
        let run = random_case(seed).run();
        for index in (0..run.record.events.len()).step_by(5) {
            let id = EventId(index as u32);
            let why = narrate::why(&run, id);
            assert_eq!(why.steps.last(), Some(&id), "seed {seed}");
            assert!(why.steps.len() <= 12, "seed {seed}");
            assert!(why.steps.windows(2).all(|w| w[0] < w[1]), "seed {seed}");
            assert!(why.steps.iter().all(|s| why.thread.contains(s)), "seed {seed}");
            let text = narrate::why_text(&run, id);
            assert!(!text.contains('?') && !text.contains("does something"), "seed {seed}: {text}");
        }
    }
}

#[test]
fn a_story_of_ten_thousand_events_is_told_from_its_first_causes() {
    let case = Case::new(&[("x", 0)])
        .until("600s")
        .client("client-a", "0s", "loop; acquire; read x; write x = x + 1; release; end")
        .client("client-b", "0s", "loop; acquire; read x; write x = x + 1; release; end");
    let run = case.run();
    let last = run.record.events.iter().rposition(|e| matches!(e.what, What::Deliver(_)));
    let id = EventId(last.expect("messages arrive") as u32);
    assert!(id.0 > 10_000, "{}", id.0);
    let why = narrate::why(&run, id);
    assert!(why.thread.len() < 200, "{}", why.thread.len());
    assert!(why.steps.len() > 1);
}

/// Three ZooKeeper servers; the resource asks the first of them, which follows the third.
pub fn ensemble() -> Case {
    Case::new(&[("x", 0)])
        .system("zookeeper")
        .set("zookeeper.servers", "3")
        .set("link.delay", "20ms")
}
