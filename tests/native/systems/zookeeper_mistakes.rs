//! Tests of the known mistakes in the ZooKeeper lock recipe.

use lockscope_core::sim::Micros;

use super::zookeeper_lock::{WORK, named, three};
use crate::support::zookeeper::standalone;
use crate::support::{Case, sentences, when};

/// The reply to A's create is lost, along with all later messages on that connection.
fn lost_answer(name: &str) -> Case {
    standalone()
        .set("lock.name", name)
        .client("client-a", "0s", WORK)
        .client("client-b", "1s", WORK)
        .edits("drop zk-a>client-a#2")
}

#[test]
fn an_orphan_stands_in_the_way_until_its_session_ends_and_one_with_letters_is_found_again() {
    let found = lost_answer("guid").run();
    let v = &found.judgement.verdict;
    assert_eq!((v.grants, v.stalled, v.overlap_us), (2, 0, 0), "{v:?}");
    expect_test::expect![[r#"
        [
            "Client A finds its entry in the queue for the lock.",
            "Client A sees no entry ahead of its own in the queue for the lock.",
            "Client A learns that it has got the lock.",
            "Client A learns that its release request succeeded.",
        ]
    "#]]
    .assert_debug_eq(&sentences(&found, "answer", "client-a"));
    let found = lost_answer("session").run();
    assert_eq!((found.judgement.verdict.grants, found.judgement.verdict.stalled), (2, 0));
    // A waits for its own first znode, and B for both, for as long as A lives.
    let stuck = lost_answer("plain").until("300s").run();
    let v = &stuck.judgement.verdict;
    assert_eq!((v.grants, v.stalled), (1, 2), "{v:?}");
    let freed = lost_answer("plain").edits("at 30s crash client-a").run();
    let v = &freed.judgement.verdict;
    assert_eq!((v.grants, v.stalled), (2, 0), "{v:?}");
    let last_word = named(&freed, "ping", "client-a").last().copied().expect("it pings");
    let begins = when(&freed, "believe", "client-b", 1);
    let waits = begins.since(last_word);
    // The wait is the timeout rounded up to a tick, plus B's watch event, list request and reply.
    let (least, most) = (Micros::from_millis(10_000), Micros::from_millis(12_300));
    assert!(least < waits && waits <= most, "{waits}");
}

#[test]
fn sorting_by_whole_names_gives_a_lock_to_two() {
    // B's session is the older one, and A's znode the older znode (ZOOKEEPER-2931).
    let case = |sort| {
        standalone()
            .set("lock.name", "session")
            .set("lock.sort", sort)
            .client("client-a", "1s", "acquire; read x; work 5s; write x = x + 1; release")
            .client(
                "client-b",
                "0s",
                "sleep 2s; acquire; read x; work 1s; write x = x + 1; release",
            )
    };
    let v = case("name").run().judgement.verdict;
    assert_eq!((v.double_grant, v.corruption), (0, 1), "nobody has granted it twice: {v:?}");
    assert!(v.overlap_us >= 1_000_000);
    let v = case("number").run().judgement.verdict;
    assert_eq!((v.double_grant, v.corruption, v.overlap_us), (0, 0, 0), "{v:?}");
}

#[test]
fn a_watch_that_is_forgotten_with_its_connection_wakes_nobody() {
    // B's connection breaks while it waits; its session goes on.
    let case = |rewatch| {
        standalone()
            .set("lock.rewatch", rewatch)
            .client("client-a", "0s", "acquire; read x; work 15s; write x = x + 1; release")
            .client("client-b", "1s", WORK)
            .edits("drop zk-a>client-b#5")
    };
    let v = case("forget").run().judgement.verdict;
    assert_eq!((v.grants, v.stalled), (2, 1), "{v:?}");
    let again = case("again").run();
    let v = &again.judgement.verdict;
    assert_eq!((v.grants, v.stalled, v.overlap_us), (2, 0, 0), "{v:?}");
    assert_eq!(named(&again, "setWatches", "client-b").len(), 1);
}

#[test]
fn a_release_that_is_forgotten_with_its_connection_leaves_a_znode_that_nobody_has() {
    let case = |release| {
        standalone()
            .set("lock.release", release)
            .client("client-a", "0s", "acquire; read x; write x = x + 1; release; sleep 60s")
            .client("client-b", "1s", WORK)
            .until("100s")
            .edits("drop client-a>zk-a#4")
    };
    let [again, once] = ["again", "once"].map(|release| {
        let run = case(release).run();
        (when(&run, "believe", "client-b", 1).0 / 1_000, run.judgement.verdict.stalled)
    });
    expect_test::expect![[r#"
        [
            (
                9100,
                0,
            ),
            (
                67166,
                0,
            ),
        ]
    "#]]
    .assert_debug_eq(&[again, once]);
}

#[test]
fn adopting_the_znode_of_a_session_that_is_over_holds_what_is_about_to_go() {
    // The reply to A's create is lost. A considers its session expired before the server does.
    let case = |adopt| {
        standalone()
            .set("lock.adopt", adopt)
            .set("zookeeper.version", "zookeeper-3.9.3")
            .set("session.timeout", "4s")
            .set("session.backoff", "0s")
            .client(
                "client-a",
                "0s",
                "sleep 600ms; acquire; read x; work 6s; write x = x + 1; release",
            )
            .client("client-b", "1s", WORK)
            .edits("drop zk-a>client-a#2; at 700ms cut client-a zk-a for 4660ms")
    };
    let adopted = case("any").run();
    let v = &adopted.judgement.verdict;
    assert!(v.overlap_us > 0 && v.corruption == 1, "{v:?}");
    let v = case("own-session").run().judgement.verdict;
    assert_eq!((v.overlap_us, v.corruption, v.stalled), (0, 0, 0), "{v:?}");
}

#[test]
fn numbers_begin_anew_with_the_parent_and_transactions_do_not() {
    // A and B queue, so that B is number 1; C comes when the parent is gone, and is number 0.
    let case = |token: &str| {
        three(WORK)
            .set("lock.parent", "delete")
            .set("lock.token", token)
            .set("resource.check", "token")
            .client("client-c", "9s", WORK)
    };
    let v = case("sequence").run().judgement.verdict;
    assert_eq!((v.token_regress, v.legit_rejected), (Some(1), 1), "{v:?}");
    for token in ["czxid", "mzxid", "pzxid"] {
        let v = case(token).run().judgement.verdict;
        assert_eq!((v.token_regress, v.legit_rejected), (Some(0), 0), "{token}: {v:?}");
    }
}

#[test]
fn which_value_a_resource_may_compare() {
    // A is paused until its session has expired and B has written.
    let case = |token: &str| {
        standalone()
            .set("lock.token", token)
            .set("resource.check", "token")
            .client("client-a", "0s", WORK)
            .client("client-b", "1s", WORK)
            .edits("pause client-a before write#1 for 20s")
    };
    let words = ["czxid", "sequence", "version", "mzxid", "cversion", "pzxid", "session"];
    let stale = words.map(|token| {
        let v = case(token).run().judgement.verdict;
        (token, v.stale_accepted, v.stale_rejected, v.legit_rejected)
    });
    expect_test::expect![[r#"
        [
            (
                "czxid",
                0,
                1,
                0,
            ),
            (
                "sequence",
                0,
                1,
                0,
            ),
            (
                "version",
                1,
                0,
                0,
            ),
            (
                "mzxid",
                0,
                1,
                0,
            ),
            (
                "cversion",
                0,
                1,
                0,
            ),
            (
                "pzxid",
                0,
                1,
                0,
            ),
            (
                "session",
                0,
                1,
                0,
            ),
        ]
    "#]]
    .assert_debug_eq(&stale);
}

#[test]
fn a_number_that_runs_over_is_first_for_a_client_that_reads_it_as_it_is() {
    // ZOOKEEPER-4372, on servers up to 3.5: A is number 2147483647, B is −2147483648.
    let case = |version| {
        standalone()
            .set("zookeeper.version", version)
            .set("zookeeper.created", "2147483647")
            .client("client-a", "0s", "acquire; read x; work 5s; write x = x + 1; release")
            .client("client-b", "1s", WORK)
    };
    let v = case("zookeeper-3.5").run().judgement.verdict;
    assert_eq!((v.double_grant, v.corruption), (0, 1), "nobody has granted it twice: {v:?}");
}
