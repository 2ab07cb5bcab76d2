//! Tests of a ZooKeeper client's session: its pings, its lost connections, and how long a holder believes.

use lockscope_core::judge::{Ask, SessionState, Testimony};
use lockscope_core::run::event;
use lockscope_core::sim::{Micros, Outcome};

use super::zookeeper_lock::{STEPS, WORK, named, three, tokens};
use crate::support::zookeeper::standalone;
use crate::support::{Case, sentences, when};

#[test]
fn a_handle_pings_after_a_third_and_gives_its_connection_up_after_two_thirds_of_the_time_out() {
    let case = standalone()
        .set("session.timeout", "9s")
        .client("client-a", "0s", "acquire; work 60s; release")
        .until("40s")
        .edits("at 20s cut client-a zk-a");
    let run = case.run();
    let pings: Vec<u64> = named(&run, "ping", "client-a").iter().map(|at| at.0 / 1_000).collect();
    // The client's last request left at 0.2 s. The reply to the ping at 18.2 s arrives 0.1 s later.
    assert_eq!(pings, [3_200, 6_200, 9_200, 12_200, 15_200, 18_200, 21_200, 24_200][..pings.len()]);
    let lost = when(&run, "session", "client-a", 2);
    assert_eq!(lost, Micros::from_millis(18_300 + 6_000));
    assert_eq!(when(&run, "doubt", "client-a", 1), lost);
}

/// The holder's link is cut until after its session expires.
fn cut_off(stops: &str) -> Case {
    let careless = "acquire; read x; work 40s; write x = x + 1; release";
    standalone()
        .set("session.timeout", "9s")
        .set("lock.disconnected", stops)
        .client("client-a", "0s", careless)
        .client("client-b", "1s", "acquire; read x; work 20s; write x = x + 1; release")
        .until("80s")
        .edits("at 20s cut client-a zk-a for 15s")
}

#[test]
fn a_holder_believes_until_it_is_disconnected_or_until_it_hears_of_the_end_or_for_ever() {
    let believes_until = |case: Case| {
        let run = case.run();
        (when(&run, "doubt", "client-a", 1).0 / 1_000, run.judgement.verdict.overlap_us)
    };
    let figures = [
        cut_off("stop"),
        cut_off("wait").set("zookeeper.version", "zookeeper-3.9.3"),
        cut_off("wait"),
        cut_off("ignore"),
    ]
    .map(believes_until);
    expect_test::expect![[r#"
        [
            (
                24300,
                0,
            ),
            (
                30300,
                2150000,
            ),
            (
                35100,
                6950000,
            ),
            (
                40500,
                12350000,
            ),
        ]
    "#]]
    .assert_debug_eq(&figures);
}

#[test]
fn a_client_that_connects_again_does_not_overtake_what_its_session_asked_before() {
    // C's create is pending at a leader without a majority. C abandons its connection and
    // reconnects to the same server. The server answers the list after the create, so C finds its
    // own znode.
    let case = standalone()
        .set("session.timeout", "10s")
        .set("session.backoff", "100ms")
        .set("zookeeper.servers", "3")
        .set("zookeeper.sync_limit", "10")
        .client("client-a", "0s", WORK)
        .client("client-b", "500ms", WORK)
        .client("client-c", "0s", WORK);
    let cut = "at 220ms cut {zk-a zk-b}|{zk-c client-a client-b client-c} for 15s";
    let run = case.edits(cut).run();
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.double_grant, v.stalled), (3, 0, 0));
}

#[test]
fn a_waiter_looks_again_when_its_connection_was_lost_unless_watches_are_forgotten() {
    let lists = |rewatch| {
        let case = standalone().set("zookeeper.servers", "3").set("lock.rewatch", rewatch);
        let run = case
            .client("client-a", "0s", "acquire; work 20s; release")
            .client("client-b", "500ms", "acquire; release")
            .edits("at 2s crash zk-b")
            .until("15s")
            .run();
        let lists = |e: &&_| event::kind(e) == "list";
        let b = run.names().find("client-b").expect("it is there");
        run.record.events.iter().filter(lists).filter(|e| e.node == b).count()
    };
    assert_eq!(["again", "forget"].map(lists), [2, 1]);
}

#[test]
fn a_client_that_servers_turn_away_does_not_take_its_session_for_over() {
    // Since 3.9.3, a client expires its session after 13.3 s without an accepted connection. A
    // server without a majority accepts connections and then closes them.
    let over = |dead: &str| {
        let case =
            standalone().set("zookeeper.servers", "3").set("zookeeper.version", "zookeeper-3.9.3");
        let case = case.client("client-a", "0s", "acquire; work 60s; release").until("60s");
        let run = case.edits(dead).run();
        let ends = |e: &lockscope_core::sim::Event<Testimony>| {
            matches!(e.note(), Some(Testimony::Session(SessionState::Over)))
        };
        run.record.events.iter().any(ends)
    };
    assert!(!over("at 2s power-off zk-b; at 2s power-off zk-c"));
    assert!(over("at 2s cut {client-a}|{zk-a zk-b zk-c}"));
}

/// A's server is cut off from the others of the ensemble, but not from A.
fn cut_off_server(timeout: &str, policy: &str, phase: u64) -> Case {
    let hold = "acquire; work 100s; release";
    standalone()
        .set("zookeeper.servers", "3")
        .set("session.timeout", timeout)
        .set("lock.disconnected", policy)
        .client("client-a", "0s", hold)
        .client("client-b", "1s", hold)
        .until("90s")
        .edits(&format!("at {phase}ms cut zk-a zk-b; at {phase}ms cut zk-a zk-c"))
}

/// The longest overlap of beliefs over all phases of the pings and ticks, in milliseconds.
fn longest_overlap(timeout: &str, policy: &str, version: &str) -> u64 {
    let overlap = |phase: u64| {
        let case = cut_off_server(timeout, policy, 20_000 + phase * 100);
        let run = case.set("zookeeper.version", version).run();
        assert_eq!(run.judgement.verdict.double_grant, 0, "{timeout} {policy}");
        run.judgement.verdict.overlap_us / 1_000
    };
    (0..70).map(overlap).max().unwrap_or(0)
}

#[test]
fn a_follower_that_is_cut_off_keeps_its_clients_believing_for_as_long_as_its_sync_limit() {
    // A follower abandons its leader after 5 ticks of 2 s, or 10 s. Until then it answers pings.
    let mut table = Vec::new();
    for timeout in ["4s", "6s", "8s", "10s", "12s", "14s", "20s"] {
        let stop = longest_overlap(timeout, "stop", "zookeeper-3.8");
        let wait = longest_overlap(timeout, "wait", "zookeeper-3.8");
        let itself = longest_overlap(timeout, "wait", "zookeeper-3.9.3");
        table.push((timeout, stop, wait, itself));
    }
    expect_test::expect![[r#"
        [
            (
                "4s",
                5800,
                6834,
                6834,
            ),
            (
                "6s",
                4800,
                5834,
                5834,
            ),
            (
                "8s",
                3800,
                4834,
                4834,
            ),
            (
                "10s",
                1800,
                2834,
                2834,
            ),
            (
                "12s",
                800,
                1834,
                1834,
            ),
            (
                "14s",
                0,
                834,
                834,
            ),
            (
                "20s",
                0,
                0,
                0,
            ),
        ]
    "#]]
    .assert_debug_eq(&table);
}

#[test]
fn a_killed_leader_costs_every_client_its_connection_and_nobody_the_session() {
    let case = standalone()
        .set("zookeeper.servers", "3")
        .client("client-a", "0s", "acquire; read x; work 30s; write x = x + 1; release")
        .client("client-b", "1s", WORK)
        .until("120s")
        .set("lock.disconnected", "wait")
        .edits("at 10s crash zk-c");
    let run = case.run();
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.overlap_us, v.false_expiry, v.stalled), (2, 0, 0, 0), "{v:?}");
    for client in ["client-a", "client-b"] {
        let session = sentences(&run, "session", client);
        assert_eq!(session.len(), 3, "{session:?}");
        assert!(session[2].contains("keeps its session"), "{session:?}");
    }
    let tokens = tokens(&run);
    assert!(tokens[0] >> 32 == 1, "{tokens:?}");
}

#[test]
fn a_session_goes_on_at_another_server_and_its_holder_with_it_if_it_waits() {
    let case = |stops| {
        standalone()
            .set("zookeeper.servers", "3")
            .set("lock.disconnected", stops)
            .client("client-a", "0s", "acquire; read x; work 30s; write x = x + 1; release")
            .client("client-b", "1s", WORK)
            .until("90s")
            .edits("at 10s cut client-a zk-a for 9s")
    };
    let waits = case("wait").run();
    let v = &waits.judgement.verdict;
    assert_eq!((v.grants, v.overlap_us, v.stalled, v.broken_promises), (2, 0, 0, 0), "{v:?}");
    assert!(sentences(&waits, "doubt", "client-a").len() == 1, "it is the release");
    let session = sentences(&waits, "session", "client-a");
    assert_eq!(session.len(), 3, "{session:?}");
    let stops = case("stop").run();
    assert!(when(&stops, "doubt", "client-a", 1) < when(&stops, "session", "client-a", 3));
}

#[test]
fn a_silence_is_told_by_the_clock_that_counts_it() {
    // The leader's clock runs at double speed.
    let case = standalone().client("client-a", "0s", "acquire; work 50s; release");
    let edits = "at 1s rate zk-a 2; at 2s pause client-a for 40s";
    let log = lockscope_narrate::log(&case.edits(edits).run());
    let line = log.lines().find(|line| line.contains("has not heard from")).expect("it ends");
    expect_test::expect![[r#"
        " 6.500 s  ZooKeeper A  ZooKeeper A has not heard from Client A's session for 11.75 s by its own clock. The session timeout is 10 s, so ZooKeeper A starts to expire the session."
    "#]]
    .assert_debug_eq(&line);
}

#[test]
fn what_is_answered_by_the_end_of_a_connection_is_what_was_asked() {
    for watch in ["parent", "predecessor"] {
        let mut broken = 0;
        for message in 1..=8 {
            let case = three(STEPS).set("lock.watch", watch);
            let run = case.edits(&format!("drop zk-a>client-b#{message}")).run();
            let notes = || run.record.events.iter().filter_map(|e| Some((e.node, e.note()?)));
            let mut asked = Vec::new();
            for (node, note) in notes() {
                match note {
                    Testimony::Ask { ask: Ask::Watch | Ask::WatchAll, .. } => {
                        asked.push((node, note))
                    }
                    Testimony::Answer(_, of @ (Ask::Watch | Ask::WatchAll), outcome) => {
                        let same = |(who, note): &(_, &Testimony)| {
                            *who == node && matches!(note, Testimony::Ask { ask, .. } if ask == of)
                        };
                        assert!(asked.iter().any(same), "{watch}, {message}: {of:?} {outcome:?}");
                        broken += usize::from(*outcome == Outcome::Closed);
                    }
                    _ => {}
                }
            }
        }
        assert!(broken > 0, "{watch}");
    }
}
