//! Tests of the ZooKeeper lock recipe: its requests, its wake-ups, and the effect of each known
//! mistake.

use lockscope::judge::{Ask, SessionState, Testimony};
use lockscope::run::{Run, compile, event};
use lockscope::sim::{Micros, Outcome};
use lockscope::systems::Registry;
use lockscope::systems::zookeeper::PROFILES;

use crate::support::zookeeper::standalone;
use crate::support::{Case, Draws, seeds, sentences, waits, when};

const WORK: &str = "acquire; read x; work 1s; write x = x + 1; release";

/// The same program, with `acquire` written as its four steps.
const STEPS: &str = "enter; again:; list; if ok goto mine; watch; if refused goto again; await; goto again; \
                     mine:; read x; work 1s; write x = x + 1; release";

fn three(program: &str) -> Case {
    standalone()
        .client("client-a", "0s", program)
        .client("client-b", "1s", program)
        .client("client-c", "1100ms", program)
}

/// The send time, sender and name of every message.
fn wire(run: &Run) -> Vec<(u64, u16, &'static str)> {
    let sent = |m: &lockscope::sim::MessageInfo<lockscope::systems::Body>| {
        (run.record.event(m.sent).at.0, m.from.0, m.body.name)
    };
    run.record.messages.iter().map(sent).collect()
}

fn named(run: &Run, name: &str, of: &str) -> Vec<Micros> {
    let node = run.names().find(of).expect("the node exists");
    let messages = run.record.messages.iter();
    let sent = messages.filter(|m| m.from == node && m.body.name == name);
    sent.map(|m| run.record.event(m.sent).at).collect()
}

#[test]
fn three_clients_take_turns_in_the_order_in_which_they_came() {
    let run = three(WORK).run();
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.double_grant, v.overlap_us, v.stalled), (3, 0, 0, 0));
    assert_eq!(v.invariant_broken, Some(0));
    let tokens = tokens(&run);
    assert!(tokens.is_sorted_by(|a, b| a < b), "{tokens:?}");
}

/// The tokens of all grants in the order in which they were made.
fn tokens(run: &Run) -> Vec<i64> {
    let notes = run.record.events.iter().filter_map(|e| e.note());
    let tokens = notes.filter_map(|note| match note {
        Testimony::Grant { token, .. } => token.map(|t| t.0),
        _ => None,
    });
    tokens.collect()
}

#[test]
fn four_words_of_a_program_do_what_acquire_does_message_by_message() {
    let (whole, steps) = (three(WORK).run(), three(STEPS).run());
    assert_eq!(wire(&whole), wire(&steps));
    assert_eq!(whole.judgement.verdict, steps.judgement.verdict);
    let b = sentences(&steps, "answer", "client-b");
    expect_test::expect![[r#"
        [
            "Client B learns that it has joined the queue for the lock.",
            "Client B sees that it is not first in the queue for the lock.",
            "Client B now watches the entry ahead of it in the queue.",
            "Client B sees no entry ahead of its own in the queue for the lock.",
            "Client B learns that it was granted the lock.",
            "Client B learns that its release request succeeded.",
        ]
    "#]]
    .assert_debug_eq(&b);
}

#[test]
fn a_system_without_steps_says_so_where_they_stand() {
    let case = Case::new(&[("x", 0)]).client("client-a", "0s", "acquire; list; release");
    let errors = compile(&case.scenario, &[], &Registry::standard())
        .expect_err("leases have no queue to list");
    let error = errors.first().expect("one is enough");
    assert_eq!(error.place.path, ["clients", "client-a", "program", "1"]);
    expect_test::expect![
        "found `list`, but this system has no such steps; `acquire` takes a lock in every system"
    ]
    .assert_eq(&error.message);
}

/// A run with `n` contenders. The first holds the lock until all others are waiting.
fn drain(n: usize, watch: &str) -> Run {
    let mut case = standalone().set("lock.watch", watch).until("400s");
    for place in 0..n {
        let (start, work) = if place == 0 { (0, "20s") } else { (1_000 + place * 100, "1s") };
        let id = format!("client-{place:02}");
        case = case.client(&id, &format!("{start}ms"), &format!("acquire; work {work}; release"));
    }
    case.run()
}

/// The number of watch events that each release triggers.
fn wake_ups(run: &Run) -> Vec<usize> {
    let releases = run.record.events.iter().filter(|e| event::kind(e) == "free").map(|e| e.at);
    let woken = |at| {
        let messages = run.record.messages.iter();
        let events = messages.filter(|m| m.body.name.starts_with("Node"));
        events.filter(|m| run.record.event(m.sent).at == at).count()
    };
    releases.map(woken).collect()
}

#[test]
fn a_release_wakes_one_waiter_or_all_of_them() {
    for n in 2..=50 {
        let [herd, queue] = ["parent", "predecessor"].map(|watch| drain(n, watch));
        for run in [&herd, &queue] {
            let v = &run.judgement.verdict;
            assert_eq!((v.grants, v.overlap_us, v.stalled), (n as u64, 0, 0), "{n}");
        }
        let each: Vec<usize> = (0..n).rev().collect();
        assert_eq!(wake_ups(&herd), each, "{n}");
        assert_eq!(each.iter().sum::<usize>(), n * (n - 1) / 2);
        let one: Vec<usize> = (0..n).rev().map(|left| left.min(1)).collect();
        assert_eq!(wake_ups(&queue), one, "{n}");
        assert_eq!(one.iter().sum::<usize>(), n - 1);
    }
    // Watching the lowest znode also wakes every waiter.
    assert_eq!(wake_ups(&drain(5, "lowest")), [4, 3, 2, 1, 0]);
}

#[test]
fn a_waiter_woken_by_a_crash_before_it_looks_again_and_is_not_yet_first() {
    let case = standalone()
        .client("client-a", "0s", "acquire; work 30s; release")
        .client("client-b", "1s", WORK)
        .client("client-c", "2s", WORK)
        .edits("at 5s crash client-b");
    let run = case.run();
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.double_grant, v.overlap_us), (2, 0, 0), "{v:?}");
    let c = sentences(&run, "answer", "client-c");
    expect_test::expect![[r#"
        [
            "Client C sees that it is not first in the queue for the lock.",
            "Client C now watches the entry ahead of it in the queue.",
            "Client C sees that it is not first in the queue for the lock.",
            "Client C now watches the entry ahead of it in the queue.",
            "Client C sees no entry ahead of its own in the queue for the lock.",
            "Client C learns that it was granted the lock.",
            "Client C learns that its release request succeeded.",
        ]
    "#]]
    .assert_debug_eq(&c);
}

#[test]
fn a_waiter_that_gives_up_wakes_the_one_behind_who_is_not_yet_first() {
    let case = standalone()
        .client("client-a", "0s", "acquire; work 10s; release")
        .client("client-b", "1s", "acquire within 3s")
        .client("client-c", "2s", WORK);
    let run = case.run();
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.stalled, v.overlap_us), (2, 0, 0), "{v:?}");
    assert_eq!(named(&run, "NodeDeleted", "zk-a").len(), 2);
    assert_eq!(named(&run, "getChildren", "client-c").len(), 3);
}

#[test]
fn readers_share_a_lock_and_writers_have_it_alone() {
    let read = "acquire shared; read x; work 2s; release";
    let case = standalone()
        .client("client-a", "0s", read)
        .client("client-b", "100ms", read)
        .client("client-c", "500ms", WORK)
        .client("client-d", "1s", read)
        .client("client-e", "1100ms", read);
    let run = case.run();
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.double_grant, v.overlap_us, v.stalled), (5, 0, 0, 0), "{v:?}");
    let begins: Vec<u64> = ["client-a", "client-b", "client-c", "client-d", "client-e"]
        .map(|id| when(&run, "believe", id, 1).0 / 1_000)
        .to_vec();
    expect_test::expect![[r#"
        [
            300,
            400,
            2700,
            4100,
            4100,
        ]
    "#]]
    .assert_debug_eq(&begins);
    // Two readers wait for one writer: waking both is right.
    assert_eq!(wake_ups(&run).iter().max(), Some(&2));
}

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
            "Client A learns that it was granted the lock.",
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
        let ends = |e: &lockscope::sim::Event<Testimony>| {
            matches!(e.note(), Some(Testimony::Session(SessionState::Over)))
        };
        run.record.events.iter().any(ends)
    };
    assert!(!over("at 2s power-off zk-b; at 2s power-off zk-c"));
    assert!(over("at 2s cut {client-a}|{zk-a zk-b zk-c}"));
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
fn each_library_is_a_preset_with_a_source() {
    let words: Vec<&str> = PROFILES.iter().map(|p| p.word).collect();
    assert_eq!(words, ["by-the-book", "curator", "kazoo", "write-lock"]);
    for profile in PROFILES {
        assert!(!profile.place.is_empty());
        let case = three(WORK).set("zookeeper.profile", profile.word);
        let v = case.run().judgement.verdict;
        assert_eq!((v.grants, v.overlap_us, v.stalled), (3, 0, 0), "{}", profile.word);
    }
}

/// Under any client or link fault, the standard recipe never ranks two znodes first.
#[test]
fn the_service_gives_the_lock_to_one_at_a_time_under_any_schedule_with_growing_numbers() {
    for seed in seeds(60) {
        let mut draws = Draws::new(seed);
        let mut case = standalone().seed(seed).until("120s").set("link.jitter", "20ms");
        let timeout = draws.pick(&["4s", "6s", "10s"]);
        case = case.set("session.timeout", timeout);
        for (place, id) in ["client-a", "client-b", "client-c", "client-d"].into_iter().enumerate()
        {
            let start = format!("{}ms", place as u64 * 300 + draws.up_to(400));
            let program = "repeat 3; acquire within 30s; if not ok goto out; read x; work 700ms; \
                           write x = x + 1; out:; release; sleep 300ms; end";
            case = case.client(id, &start, program);
        }
        let ids = ["client-a", "client-b", "client-c", "client-d"];
        let servers = draws.pick(&["1", "3"]);
        case = case.set("zookeeper.servers", servers);
        for _ in 0..draws.up_to(5) {
            let (id, at, span) = (draws.pick(&ids), draws.up_to(40), 1 + draws.up_to(14));
            let edit = match draws.up_to(6) {
                5 if servers == "3" => {
                    let one = draws.pick(&["zk-a", "zk-b", "zk-c"]);
                    format!("at {at}s crash {one}; at {}s restart {one}", at + span)
                }
                6 if servers == "3" => {
                    let one = draws.pick(&["zk-a", "zk-b"]);
                    format!("at {at}s cut {one} zk-c for {span}s")
                }
                0 => format!("at {at}s pause {id} for {span}s"),
                1 => format!("at {at}s cut {id} zk-a for {span}s"),
                2 => format!("at {at}s crash {id}; at {}s restart {id}", at + span),
                3 => format!("drop {id}>zk-a#{}", 2 + draws.up_to(9)),
                _ => format!("drop zk-a>{id}#{}", 2 + draws.up_to(9)),
            };
            case = case.edits(&edit);
        }
        let run = case.run();
        let v = &run.judgement.verdict;
        assert_eq!(v.double_grant, 0, "{seed}: {v:?}");
        let tokens = tokens(&run);
        assert!(tokens.is_sorted_by(|a, b| a < b), "{seed}: {tokens:?}");
    }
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
fn fifty_contenders_on_five_servers_take_turns() {
    let mut case = standalone().set("zookeeper.servers", "5").until("600s");
    for place in 0..50 {
        let id = format!("client-{place:02}");
        case = case.client(&id, &format!("{}ms", place * 40), "acquire; work 300ms; release");
    }
    let run = case.run();
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.overlap_us, v.stalled), (50, 0, 0), "{v:?}");
}

#[test]
fn wake_ups_are_as_many_as_were_recorded() {
    let text = include_str!("../../golden/zookeeper-3.8/herd.jsonl");
    let mut compared = 0;
    for line in text.lines() {
        let step: serde_json::Value = serde_json::from_str(line).expect("a line is JSON");
        let args = &step["op"]["args"];
        let Some(clients) = args["clients"].as_u64() else { continue };
        let watch = args["watch"].as_str().expect("what they watched");
        let recorded = step["reply"]["events_per_release"].as_array().expect("the counts");
        let recorded: Vec<u64> = recorded.iter().filter_map(|n| n.as_u64()).collect();
        let counted = wake_ups(&drain(clients as usize, watch));
        assert_eq!(counted.iter().map(|n| *n as u64).collect::<Vec<_>>(), recorded, "{clients}");
        compared += 1;
    }
    assert_eq!(compared, 14);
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

#[test]
fn who_waits_is_told_for_whom_it_waits() {
    let case = three(STEPS).client("client-a", "0s", "acquire; work 20s; release");
    let calm = case.run();
    let cut = three(WORK).edits("at 500ms cut client-b zk-a for 20s").run();
    let words = [
        waits(&calm, "client-b", 1_120),
        waits(&calm, "client-b", 5_000),
        waits(&calm, "client-c", 5_000),
        waits(&cut, "client-b", 5_000),
        waits(&cut, "client-b", 15_000),
    ];
    expect_test::expect![[r#"
        [
            "Client B's “create2” request is on its way to ZooKeeper A.",
            "Client B is waiting behind Client A's entry in the queue for the lock. Client A (czxid 0:4) holds the lock. The lock becomes free when the holder releases it.",
            "Client C is waiting behind Client B's entry in the queue for the lock. Client A (czxid 0:4) holds the lock. The lock becomes free when the holder releases it.",
            "Client B's “connect” request is held up until the link to ZooKeeper A is back up.",
            "Client B's “connect” request is held up until the link to ZooKeeper A is back up.",
        ]
    "#]]
    .assert_debug_eq(&words);
}

#[test]
fn a_program_can_be_stopped_before_a_step() {
    // B has entered the queue and pauses before listing it. The resulting wait does not count as a
    // stall.
    let case = three(STEPS)
        .edits("pause client-b before list#2 for 9s; pause client-c before await#1 for 3s");
    let run = case.run();
    assert!(run.unused_edits.is_empty());
    let v = &run.judgement.verdict;
    assert_eq!((v.grants, v.overlap_us, v.stalled), (3, 0, 0), "{v:?}");
    let begins = when(&run, "believe", "client-b", 1);
    assert!(begins > Micros::from_secs(10), "{begins}");
}

#[test]
fn a_client_that_asks_whether_its_znode_is_there_learns_that_it_is_gone() {
    let case = standalone()
        .set("lock.disconnected", "ignore")
        .client("client-a", "0s", "acquire; sleep 3s; renew; sleep 27s; renew; sleep 1s")
        .client("client-b", "1s", WORK)
        .edits("at 5s cut client-a zk-a for 20s");
    let run = case.run();
    let renewals =
        [sentences(&run, "answer", "client-a"), sentences(&run, "doubt", "client-a")].concat();
    expect_test::expect![[r#"
        [
            "Client A sees no entry ahead of its own in the queue for the lock.",
            "Client A learns that it was granted the lock.",
            "Client A learns that its renewal request succeeded.",
            "Client A learns that it no longer holds the lock.",
        ]
    "#]]
    .assert_debug_eq(&renewals);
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
    let log = lockscope::narrate::log(&case.edits(edits).run());
    let line = log.lines().find(|line| line.contains("has not heard from")).expect("it ends");
    expect_test::expect![[r#"
        " 6.500 s  ZooKeeper A  ZooKeeper A has not heard from Client A's session for 11.75 s by its own clock. The session timeout is 10 s, so ZooKeeper A starts to expire the session."
    "#]]
    .assert_debug_eq(&line);
}

#[test]
fn a_tick_that_is_too_short_and_a_counter_that_is_too_large_are_refused_in_words() {
    let refused = |key: &str, value: &str| {
        let case = standalone().set(key, value).client("client-a", "0s", WORK);
        let errors = compile(&case.scenario, &[], &Registry::standard()).map(|_| ());
        errors.map_err(|errors| errors[0].message.clone())
    };
    let least = refused("zookeeper.tick", "99ms").expect_err("it is too short");
    assert!(least.contains("a duration of at least 100ms"), "{least}");
    assert_eq!(refused("zookeeper.tick", "100ms"), Ok(()));
    for key in ["zookeeper.created", "zookeeper.created.lock"] {
        let most = refused(key, "2147483648").expect_err("it is too large");
        assert!(most.contains("a whole number from 0 to 2147483647"), "{most}");
        assert_eq!(refused(key, "2147483647"), Ok(()));
    }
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
