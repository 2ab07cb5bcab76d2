//! Tests of causal explanations: why an event happened, and why a node is waiting.
//!
//! `UPDATE_EXPECT=1 cargo test narrate::why` rewrites the snapshots. Read them before committing.

use std::collections::BTreeSet;

use expect_test::{Expect, expect};
use lockscope::judge::{SessionState, Testimony};
use lockscope::narrate;
use lockscope::run::{Run, event, why};
use lockscope::sim::{EventId, Micros, What};

use crate::support::{Case, Draws, nth_event, race, random_case, replaying, seeds, world_at};

const CASES: u64 = 50;

fn because(run: &Run, what: &str, node: &str, n: usize, expected: Expect) {
    expected.assert_eq(&narrate::why_text(run, nth_event(run, what, node, n)));
}

/// Compares a node's wait explanation with a snapshot. Includes the events that cause and decide
/// the wait.
fn waits(run: &Run, node: &str, at: &str, expected: Expect) {
    let world = world_at(run, Micros::parse(at).expect("a moment"));
    let node = run.names().find(node).expect("the node exists");
    let text = match narrate::waits(run, &world, node) {
        Some(missing) => {
            let named = |id: Option<EventId>| {
                id.map_or("nothing".into(), |id| {
                    let event = run.record.event(id);
                    format!("{} at {}", event::kind(event), narrate::moment(event.at))
                })
            };
            let (because, decides) = (named(missing.because), named(missing.decides));
            format!("{}\nbecause: {because}; decides: {decides}\n", missing.words)
        }
        None => "It goes on.\n".into(),
    };
    expected.assert_eq(&text);
}

/// Compares the explanation of a client's belief at a moment with a snapshot.
fn rule(run: &Run, node: &str, at: &str, expected: Expect) {
    let world = world_at(run, Micros::parse(at).expect("a moment"));
    let node = run.names().find(node).expect("the node exists");
    let said = narrate::beliefs(run, &world, node).into_iter().map(|b| b.words + "\n");
    expected.assert_eq(&said.collect::<String>());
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
fn a_waiter_is_told_what_would_have_to_happen() {
    let retry = race().run();
    waits(
        &retry,
        "client-b",
        "5s",
        expect![[r#"
            Client B is waiting. Client A (token 41) holds the lock. The lock becomes free when the holder releases it or the lease expires at 10.05 s. Client B retries at 7.20 s.
            because: grant at 0.05 s; decides: acquire at 7.20 s
        "#]],
    );
    waits(
        &retry,
        "client-a",
        "5s",
        expect![[r#"
            Client A is paused until 13.20 s, so it cannot run code or handle messages.
            because: pause at 1.20 s; decides: resume at 13.20 s
        "#]],
    );
    waits(
        &retry,
        "client-a",
        "1s",
        expect![[r#"
        It goes on.
    "#]],
    );
    let queue =
        race().set("acquire.wait", "queue").client("client-c", "2s", "acquire; release").run();
    waits(
        &queue,
        "client-b",
        "5s",
        expect![[r#"
            Client B is waiting. Client A (token 41) holds the lock. The lock becomes free when the holder releases it or the lease expires at 10.05 s.
            because: grant at 0.05 s; decides: expire at 10.05 s
        "#]],
    );
    waits(
        &queue,
        "client-c",
        "5s",
        expect![[r#"
            Client C is waiting. Client A (token 41) holds the lock. The lock becomes free when the holder releases it or the lease expires at 10.05 s. Client B is ahead of Client C in the queue.
            because: grant at 0.05 s; decides: expire at 10.05 s
        "#]],
    );
}

#[test]
fn a_client_that_is_cut_off_or_forgotten_is_told_what_keeps_the_answer_away() {
    let cut = race().edits("at 500ms cut client-b lock-service").run();
    waits(
        &cut,
        "client-b",
        "1500ms",
        expect![[r#"
            Client B's “acquire” request is held up until the link to the lock service is back up.
            because: hold at 1.05 s; decides: nothing
        "#]],
    );
    let still = race().edits("at 500ms pause lock-service for 20s").run();
    waits(
        &still,
        "client-b",
        "1500ms",
        expect![[r#"
            The lock service has not read Client B's “acquire” request yet. The lock service is paused until 20.50 s.
            because: pause at 0.50 s; decides: resume at 20.50 s
        "#]],
    );
    let lost = race().edits("drop resource>client-a#1").run();
    waits(
        &lost,
        "client-a",
        "500ms",
        expect![[r#"
            The resource's reply was lost on its way to Client A.
            because: lose at 0.15 s; decides: nothing
        "#]],
    );
    let dead = race().edits("at 500ms crash client-b").run();
    waits(
        &dead,
        "client-b",
        "6s",
        expect![[r#"
            Client B is down until it is restarted.
            because: crash at 0.50 s; decides: nothing
        "#]],
    );
}

#[test]
fn a_restarted_client_may_stand_in_its_own_way() {
    let run = race().edits("at 2s crash client-a; at 3s restart client-a").run();
    let refused = nth_event(&run, "refuse", "lock-service", 2);
    let words = narrate::sentence(&run, refused);
    assert!(words.contains("from an earlier request"), "{words}");
    let missing = narrate::missing(&run, refused).expect("it is a refusal");
    assert!(missing.words.contains("still holds") && missing.because.is_some(), "{missing:?}");
}

#[test]
fn a_belief_rests_on_a_grant_and_a_deadline_that_the_client_has_to_check() {
    rule(
        &race().run(),
        "client-a",
        "12s",
        expect![[r#"
            Client A thinks it holds the lock (token 41) because it received the grant at 0.10 s. Client A's local deadline has passed. Client A never checks the deadline, so it acts as the holder until it learns otherwise.
        "#]],
    );
    let looks = Case::new(&[("x", 0)])
        .set("lease.deadline", "receipt")
        .client("client-a", "0s", "acquire; work 4s; check; release")
        .task("client-a", "heartbeat", "sleep 3s; renew");
    rule(
        &looks.run(),
        "client-a",
        "1s",
        expect![[r#"
            Client A thinks it holds the lock (token 41) because it received the grant at 0.10 s. Client A's local deadline is at 10.10 s, 10 s after the grant arrived. Client A checks the deadline only when its program runs “check”.
        "#]],
    );
    rule(
        &looks.run(),
        "client-a",
        "3500ms",
        expect![[r#"
            Client A thinks it holds the lock (token 41) because it received the grant at 0.10 s. Client A's local deadline is at 13.10 s, 10 s after its renewal was accepted. Client A checks the deadline only when its program runs “check”.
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

/// Three servers with the third as leader. A client of the first server holds the lock for a long
/// time.
fn session(timeout: &str, edits: &str) -> Run {
    let case = Case::new(&[("x", 0)]).system("zookeeper");
    let work = "acquire; read x; work 40s; write x = x + 1; release";
    let case = case.set("zookeeper.servers", "3").set("session.timeout", timeout);
    case.client("client-a", "0s", work).edits(edits).run()
}

#[test]
fn the_end_of_a_session_leads_back_to_what_kept_its_client_silent() {
    let ends = |timeout: &str, edits: &str, expected: Expect| {
        because(&session(timeout, edits), "expire", "zk-c", 1, expected);
    };
    // The earlier short pause did not cause the silence, so the explanation omits it.
    ends(
        "10s",
        "at 1s pause client-a for 100ms; at 1500ms suspend client-a for 20s",
        expect![[r#"
             1.50 s  Client A is suspended for 20 s, so its monotonic clock stops.
            12.00 s  ZooKeeper C has not heard from Client A's session for 10.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            12.10 s  Client A's session (czxid 1:4) expires. Client A still thinks it holds the lock.
        "#]],
    );
    ends(
        "10s",
        "at 5s crash client-a",
        expect![[r#"
             5.00 s  Client A crashes. The lock service still lists Client A as the holder of the lock.
            16.00 s  ZooKeeper C has not heard from Client A's session for 11.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            16.10 s  Client A's session (czxid 1:4) expires. Client A had crashed while holding the lock.
        "#]],
    );
    ends(
        "10s",
        "at 1500ms cut {client-a}|{zk-a zk-b zk-c} for 20s",
        expect![[r#"
             1.50 s  The link from Client A to ZooKeeper A is cut.
             1.50 s  The link from Client A to ZooKeeper B is cut.
            3.983 s  Client A's “ping” message is held up because the link to ZooKeeper A is cut.
            8.250 s  Client A's “connect” message is held up because the link to ZooKeeper B is cut.
            12.00 s  ZooKeeper C has not heard from Client A's session for 10.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            12.10 s  Client A's session (czxid 1:4) expires.
        "#]],
    );
    // The client's server receives its pings but cannot forward them to the leader.
    ends(
        "4s",
        "at 1500ms cut {client-a zk-a}|{zk-b zk-c} for 20s",
        expect![[r#"
            0.00 s  ZooKeeper C becomes the leader for epoch 1.
            1.50 s  The link from ZooKeeper C to ZooKeeper A is cut.
            2.05 s  ZooKeeper C's “ping” message is held up because the link to ZooKeeper A is cut.
            6.00 s  ZooKeeper C has not heard from Client A's session for 4.9 s. The session timeout is 4 s, so ZooKeeper C starts to expire the session.
            6.10 s  Client A's session (czxid 1:4) expires. Client A still thinks it holds the lock.
        "#]],
    );
}

#[test]
fn two_sessions_that_end_have_each_their_own_reason() {
    let work = "acquire; read x; work 40s; write x = x + 1; release";
    let case = Case::new(&[("x", 0)]).system("zookeeper");
    let case = case.client("client-a", "0s", work).client("client-b", "1s", work);
    let run = case.edits("at 1800ms crash client-a; at 1800ms pause client-b for 20s").run();
    because(
        &run,
        "expire",
        "zk-c",
        2,
        expect![[r#"
             1.80 s  Client B is paused for 20 s.
            14.00 s  ZooKeeper C has not heard from Client B's session for 11.9 s. The session timeout is 10 s, so ZooKeeper C starts to expire the session.
            14.10 s  Client B's session (czxid 1:6) expires. Client B never learned that it had the lock.
        "#]],
    );
}

/// Up to four random faults, some of them long, for the scenario of `session`.
fn faults(draws: &mut Draws) -> String {
    let edit = |draws: &mut Draws| {
        let (at, lasts) = (500 * draws.up_to(30), 2 + draws.up_to(24));
        let node = draws.pick(&["client-a", "zk-a", "zk-b", "zk-c"]);
        let (one, other) = draws.pick(&[
            ("client-a", "zk-a zk-b zk-c"),
            ("client-a zk-a", "zk-b zk-c"),
            ("client-a zk-a zk-b", "zk-c"),
        ]);
        match draws.up_to(5) {
            0 => format!("at {at}ms pause {node} for {lasts}s"),
            1 => format!("at {at}ms suspend {node} for {lasts}s"),
            2 => format!("at {at}ms freeze {node} for {lasts}s"),
            3 => format!("at {at}ms crash {node}"),
            _ => format!("at {at}ms cut {{{one}}}|{{{other}}} for {lasts}s"),
        }
    };
    let edits: Vec<String> = (0..=draws.up_to(3)).map(|_| edit(draws)).collect();
    edits.join("; ")
}

#[test]
fn no_session_that_a_client_had_ends_without_what_kept_it_silent() {
    let mut ends = 0;
    for seed in seeds(4 * CASES) {
        let mut draws = Draws::new(seed);
        let timeout = draws.pick(&["4s", "10s"]);
        let run = session(timeout, &faults(&mut draws));
        let events = || run.record.events.iter().enumerate();
        for (index, event) in events() {
            let Some(Testimony::Lapse { which, heard, .. }) = event.note() else { continue };
            // A server may have a session that its client never learned of and never pinged.
            let begun = Testimony::Session(SessionState::Begun);
            let had = events().filter(|(_, e)| e.note() == Some(&begun) && e.at < *heard).count();
            if had >= usize::from(*which) {
                ends += 1;
                let id = EventId(index as u32);
                let story = narrate::why_text(&run, id);
                assert!(!why::observed(&run, id).is_empty(), "{story}");
            }
        }
    }
    assert!(ends > 0 || replaying());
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
fn a_node_that_stands_still_or_waits_for_an_answer_always_gets_a_sentence() {
    let mut asked = 0;
    for seed in seeds(CASES) {
        let run = random_case(seed).run();
        for index in (0..run.record.events.len()).step_by(11) {
            let id = EventId(index as u32);
            let world = run.world_at(id);
            for node in run.names().of_kind(lockscope::run::NodeKind::Client) {
                let found = narrate::waits(&run, &world, node);
                let stands = world.is_down(node) || world.halt(node).is_some();
                assert!(!stands || found.is_some(), "seed {seed}, event {index}");
                if let Some(missing) = found {
                    asked += 1;
                    let words = &missing.words;
                    assert!(words.ends_with('.') && !words.contains("  "), "{words}");
                    // One simulation step may record several events.
                    let last = EventId(world.events() - 1);
                    assert!(missing.decides.is_none_or(|d| d > last), "seed {seed}: {words}");
                    assert!(missing.because.is_none_or(|b| b <= last), "seed {seed}: {words}");
                }
                for rule in narrate::beliefs(&run, &world, node) {
                    assert!(rule.because.is_some_and(|b| b.0 < world.events()), "seed {seed}");
                }
            }
        }
    }
    assert!(asked > 100 || replaying(), "{asked}");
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
fn ensemble() -> Case {
    Case::new(&[("x", 0)])
        .system("zookeeper")
        .set("zookeeper.servers", "3")
        .set("link.delay", "20ms")
}

#[test]
fn a_refusal_by_a_server_that_lags_says_so_and_what_keeps_it_back() {
    // Lane order decides which server a client contacts first.
    let run = ensemble()
        .set("resource.check", "session")
        .client("client-a", "0s", "sleep 1s")
        .client("client-b", "1s", "acquire; read x; release")
        .edits("at 1050ms cut zk-c>zk-a for 2s")
        .run();
    because(
        &run,
        "reject",
        "resource",
        1,
        expect![[r#"
            1.05 s  The link from ZooKeeper C to ZooKeeper A is cut.
            1.06 s  ZooKeeper C's “proposal” message (zxid 1:4) is held up because the link to ZooKeeper A is cut.
            1.20 s  ZooKeeper C grants Client B the lock (czxid 1:6).
            1.30 s  The resource asks the lock service whether token 1:6 belongs to the holder.
            1.34 s  The resource rejects Client B's read of “x” because the lock service did not confirm token 1:6 as the holder's token. Client B is rejected even though it holds the lock. ZooKeeper A lags behind, so it does not know the new holder yet.

            The resource rejected the request because the lock service did not confirm token 1:6 as the holder's token. ZooKeeper A lagged behind, so it gave the resource an outdated answer.
        "#]],
    );
}

#[test]
fn a_lock_that_is_taken_for_granted_names_what_misled_its_client() {
    let hold = "sleep 500ms; acquire; read x; work 4s; write x = x + 1; release";
    let by_name = ensemble()
        .set("lock.name", "session")
        .set("lock.sort", "name")
        .client("client-a", "0s", hold)
        .client("client-b", "1s", hold)
        .run();
    because(
        &by_name,
        "believe",
        "client-b",
        1,
        expect![[r#"
            0.50 s  Client A asks for the lock (create2 /locks/lock/x-72057594039238657-lock-, ephemeral sequential).
            0.66 s  Client A now thinks it holds the lock (czxid 1:4).
            1.66 s  Client B assumes that it holds the lock (czxid 1:6). Client B sorts the queue by full name, so its own entry comes first. In fact, Client A (number 0) is ahead of Client B (number 1).
            1.66 s  The servers do not list Client B as the holder.
            1.66 s  Client B now thinks it holds the lock (czxid 1:6). In fact, the lock service has not granted Client B the lock. Client A still thinks it holds the lock too, so there are two holders at once for 3.08 s.
        "#]],
    );
    because(
        &by_name,
        "accept",
        "resource",
        2,
        expect![[r#"
            0.50 s  Client A asks for the lock (create2 /locks/lock/x-72057594039238657-lock-, ephemeral sequential).
            1.66 s  Client B assumes that it holds the lock (czxid 1:6). Client B sorts the queue by full name, so its own entry comes first. In fact, Client A (number 0) is ahead of Client B (number 1).
            1.66 s  The servers do not list Client B as the holder.
            1.68 s  The resource returns x = 0 to Client B. The lock service had not granted Client B the lock.
            4.72 s  The resource accepts Client A's write (x = 1, token 1:4).
            5.70 s  Client B sends a write (x = 1) with token 1:6.
            5.72 s  The resource accepts Client B's write (x = 1, token 1:6). The write overwrites Client A's value 1, which Client B never read. The data is now inconsistent.
        "#]],
    );
    let runs_over = ensemble()
        .set("zookeeper.version", "zookeeper-3.5")
        .set("zookeeper.created", "2147483647")
        .client("client-a", "0s", hold)
        .client("client-b", "1s", hold)
        .run();
    because(
        &runs_over,
        "believe",
        "client-b",
        1,
        expect![[r#"
            0.50 s  Client A asks for the lock (create2 /locks/lock/da00-lock-, ephemeral sequential).
            0.66 s  Client A now thinks it holds the lock (czxid 1:4).
            1.66 s  Client B assumes that it holds the lock (czxid 1:6). The counter has overflowed, so Client B's number (-2147483648) is lower than Client A's (2147483647).
            1.66 s  The servers do not list Client B as the holder.
            1.66 s  Client B now thinks it holds the lock (czxid 1:6). In fact, the lock service has not granted Client B the lock. Client A still thinks it holds the lock too, so there are two holders at once for 3.08 s.
        "#]],
    );
}

#[test]
fn an_old_look_at_the_queue_leads_back_to_the_end_of_its_session() {
    // The reply stays unread until after the session has expired.
    let old_look = ensemble()
        .set("lock.token", "sequence")
        .set("session.timeout", "4s")
        .client("client-a", "0s", "acquire; read x; release")
        .edits("at 250ms pause client-a for 20s")
        .run();
    because(
        &old_look,
        "believe",
        "client-a",
        1,
        expect![[r#"
             0.12 s  Client A asks to join the queue for the lock (create /locks/lock/da00-lock-, ephemeral sequential).
             0.24 s  Client A asks which clients are in the queue for the lock (getChildren /locks/lock).
             0.25 s  Client A is paused for 20 s.
             6.00 s  ZooKeeper C has not heard from Client A's session for 4.96 s. The session timeout is 4 s, so ZooKeeper C starts to expire the session.
             6.04 s  Client A's session (number 0) expires. Client A has not yet learned that it got the lock.
            20.25 s  Client A wakes up.
            20.25 s  Client A now thinks it holds the lock (number 0). In fact, Client A has already lost the lock.
        "#]],
    );
}

#[test]
fn where_no_majority_of_masters_can_be_had_it_is_said_what_is_missing() {
    let redlock = Case::new(&[("x", 0)]).system("redlock");
    let redlock = redlock.client("client-a", "0s", "acquire; read x; release");
    let dead = "at 0s power-off redis-c; at 0s power-off redis-d; at 0s power-off redis-e";
    waits(
        &redlock.edits(dead).run(),
        "client-a",
        "5s",
        expect![[r#"
            Client A is waiting for a majority. The lock needs 3 of the 5 Redis nodes, but Redis C, Redis D and Redis E are down.
            because: crash at 0.00 s; decides: nothing
        "#]],
    );
    // Each client got two of the four live masters in its first attempt, and leaves its keys there.
    let split = Case::new(&[("x", 0)]).seed(2).until("9s").system("redlock");
    let split = split
        .set("redlock.failed", "leave")
        .set("acquire.retry", "1s")
        .set("acquire.jitter", "0s")
        .set("redlock.patience", "200ms")
        .set("link.delay", "20ms")
        .client("client-a", "0s", "acquire; release")
        .client("client-b", "0s", "acquire; release")
        .edits("at 0s power-off redis-e")
        .edits("delay client-a>redis-c#1 by 5ms; delay client-a>redis-d#1 by 5ms")
        .edits("delay client-b>redis-a#1 by 5ms; delay client-b>redis-b#1 by 5ms");
    waits(
        &split.run(),
        "client-a",
        "800ms",
        expect![[r#"
            Client A is waiting. A client needs 3 of the 5 Redis nodes. Client A has a key on Redis A and Redis B. Client B has a key on Redis C and Redis D. Client A retries at 1.20 s.
            because: nothing; decides: acquire at 1.20 s
        "#]],
    );
}

#[test]
fn where_an_ensemble_cannot_go_on_it_is_said_what_is_missing() {
    let two = "acquire; work 20s; release";
    let case = || ensemble().client("client-a", "0s", two).client("client-b", "500ms", two);
    let down =
        case().edits("at 2s power-off zk-b; at 2s power-off zk-c; at 20s restart zk-b").run();
    waits(
        &down,
        "client-b",
        "15s",
        expect![[r#"
            Client B is waiting for a majority. A commit needs 2 of the 3 servers to be connected, but ZooKeeper B and ZooKeeper C are down.
            because: crash at 2.00 s; decides: restart at 20.00 s
        "#]],
    );
    let apart = case().edits("at 2s cut {zk-a}|{zk-b zk-c}; at 2s cut zk-b zk-c").run();
    waits(
        &apart,
        "client-b",
        "15s",
        expect![[r#"
            Client B is waiting for a majority. A commit needs 2 of the 3 servers to be connected, but the links between the servers are cut.
            because: cut at 2.00 s; decides: nothing
        "#]],
    );
    let alone = case().edits("at 2s cut {client-b}|{zk-a zk-b zk-c}").run();
    waits(
        &alone,
        "client-b",
        "15s",
        expect![[r#"
            Client B is waiting to reconnect to a server. Every attempt fails because ZooKeeper A, ZooKeeper B and ZooKeeper C are unreachable.
            because: session at 7.486 s; decides: nothing
        "#]],
    );
    let forgets = case().set("lock.rewatch", "forget").edits("at 2s crash zk-b").run();
    waits(
        &forgets,
        "client-b",
        "10s",
        expect![[r#"
            Client B is waiting for Client A's entry to leave the queue for the lock. Client B will never be notified because the servers have lost its watch.
            because: session at 3.043 s; decides: nothing
        "#]],
    );
    waits(
        &forgets,
        "client-b",
        "25s",
        expect![[r#"
            Client B is waiting for Client A's entry to leave the queue for the lock. Client B will never be notified because the servers have lost its watch. It is already Client B's turn.
            because: session at 3.043 s; decides: nothing
        "#]],
    );
}
