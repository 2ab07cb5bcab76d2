//! Tests of the ZooKeeper lock recipe: its requests, its order and its wake-ups.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Run, compile, event};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;
use lockscope_core::systems::zookeeper::PROFILES;

use crate::support::zookeeper::standalone;
use crate::support::{Case, Draws, seeds, sentences, waits, when};

pub const WORK: &str = "acquire; read x; work 1s; write x = x + 1; release";

/// The same program, with `acquire` written as its four steps.
pub const STEPS: &str = "enter; again:; list; if ok goto mine; watch; if refused goto again; await; goto again; \
                     mine:; read x; work 1s; write x = x + 1; release";

pub fn three(program: &str) -> Case {
    standalone()
        .client("client-a", "0s", program)
        .client("client-b", "1s", program)
        .client("client-c", "1100ms", program)
}

/// The send time, sender and name of every message.
fn wire(run: &Run) -> Vec<(u64, u16, &'static str)> {
    let sent = |m: &lockscope_core::sim::MessageInfo<lockscope_core::systems::Body>| {
        (run.record.event(m.sent).at.0, m.from.0, m.body.name)
    };
    run.record.messages.iter().map(sent).collect()
}

pub fn named(run: &Run, name: &str, of: &str) -> Vec<Micros> {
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
pub fn tokens(run: &Run) -> Vec<i64> {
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
            "Client B learns that it has got the lock.",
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
        "found `list`, but this system has no such steps; if there are locks, `acquire` takes one"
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
            "Client C learns that it has got the lock.",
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
            "Client B is waiting behind Client A's entry in the queue for the lock. Client A (czxid 4) holds the lock. The lock becomes free when the holder releases it.",
            "Client C is waiting behind Client B's entry in the queue for the lock. Client A (czxid 4) holds the lock. The lock becomes free when the holder releases it.",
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
            "Client A learns that it has got the lock.",
            "Client A learns that its renewal request succeeded.",
            "Client A learns that it no longer holds the lock.",
        ]
    "#]]
    .assert_debug_eq(&renewals);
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
fn the_session_check_knows_a_token_that_comes_from_the_parent() {
    for token in ["cversion", "pzxid"] {
        let case = three(WORK).set("lock.token", token).set("resource.check", "session");
        case.expect("x == 3");
        case.edits("pause client-a before write#1 for 40s").expect("x == 2; stale_accepted == 0");
    }
}

#[test]
fn a_program_that_ends_frees_its_lock_with_its_session() {
    let run = standalone().client("client-a", "0s", "acquire").run();
    assert!(sentences(&run, "free", "zk-a")[0].ends_with("Client A's session has ended."));
}

#[test]
fn a_waiter_names_the_token_that_it_uses_after_a_change_of_the_setting() {
    let run = three(WORK).edits("at 1.4s set lock.token sequence").run();
    let told = sentences(&run, "believe", "client-b");
    assert_eq!(told, ["Client B now thinks it holds the lock (token 1)."]);
}

#[test]
fn a_zxid_shows_its_epoch_beside_a_token_sent_by_hand() {
    let case = standalone().set("zookeeper.servers", "3").set("resource.check", "token");
    let run = case.client("client-a", "0s", WORK).edits("send resource 99").run();
    let told = &sentences(&run, "accept", "resource")[0];
    assert!(told.contains("token (1,"), "{told}");
}
