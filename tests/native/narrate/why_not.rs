//! Tests of "Why not?": what a node waits for, and what a belief rests on.

use expect_test::{Expect, expect};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate as narrate;

use super::why::{CASES, ensemble};
use crate::support::{Case, nth_event, race, random_case, replaying, seeds, world_at};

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
fn a_node_that_stands_still_or_waits_for_an_answer_always_gets_a_sentence() {
    let mut asked = 0;
    for seed in seeds(CASES) {
        let run = random_case(seed).run();
        for index in (0..run.record.events.len()).step_by(11) {
            let id = EventId(index as u32);
            let world = run.world_at(id);
            for node in run.names().of_kind(lockscope_core::run::NodeKind::Client) {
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
fn where_no_majority_of_masters_can_be_had_it_is_said_what_is_missing() {
    let redlock = Case::new(&[("x", 0)]).system("redlock");
    let redlock = redlock.client("client-a", "0s", "acquire; read x; release");
    let dead = "at 0s power-off redis-c; at 0s power-off redis-d; at 0s power-off redis-e";
    waits(
        &redlock.edits(dead).run(),
        "client-a",
        "5s",
        expect![[r#"
            Client A is waiting for a quorum. The lock needs 3 of the 5 Redis nodes, but Redis C, Redis D and Redis E are down.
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
            Client B is waiting for a quorum. A commit needs 2 of the 3 servers to be connected, but ZooKeeper B and ZooKeeper C are down.
            because: crash at 2.00 s; decides: restart at 20.00 s
        "#]],
    );
    let apart = case().edits("at 2s cut {zk-a}|{zk-b zk-c}; at 2s cut zk-b zk-c").run();
    waits(
        &apart,
        "client-b",
        "15s",
        expect![[r#"
            Client B is waiting for a quorum. A commit needs 2 of the 3 servers to be connected, but the links between the servers are cut.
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
