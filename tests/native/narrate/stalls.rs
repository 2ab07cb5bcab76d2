//! A stall that lasts to the end is never "Safe", and its verdict names what the client waits for.

use lockscope_core::run::NodeKind;
use lockscope_narrate::explained;

use super::lock_designs::{KEY, LOCKS, Lock, QUORUM, ROW, ZNODES, two_clients};
use crate::support::{Case, Draws, seeds};

/// What is wrong with the verdict. Each demand lists its wordings, parted by `|`.
fn flaw(case: &Case, demands: &[&str]) -> Option<String> {
    let run = case.run();
    let (mut verdict, evidence) = explained(&run);
    verdict.rest += &format!("\n{}", evidence.text());
    let is_met = |demand: &&str| demand.split('|').any(|words| verdict.rest.contains(words));
    let is_right =
        !run.cut_off.is_empty() && !verdict.word.starts_with("Safe") && demands.iter().all(is_met);
    let said =
        format!("{} {:?}: {} {}", case.scenario.system, case.edits, verdict.word, verdict.rest);
    println!("{said}");
    (!is_right).then(|| format!("{demands:?} in {said}"))
}

/// Plants a stall in each lock.
fn check_all(plant: impl Fn(Lock, &mut Draws) -> Option<String>) {
    for seed in seeds(3) {
        let mut draws = Draws::new(seed);
        let flaws = Vec::from_iter(LOCKS.into_iter().filter_map(|lock| plant(lock, &mut draws)));
        assert!(flaws.is_empty(), "{}", flaws.join("\n"));
    }
}

fn servers(case: &Case) -> Vec<String> {
    let run = case.run();
    run.names()
        .of_kind(NodeKind::Service)
        .map(|server| run.names().node(server).id.clone())
        .collect()
}

const BEHIND_A: &str =
    "Client A holds|Client A (|Client A's key|Client A keeps it|Client A inserted row";

#[test]
fn a_holder_that_hangs_is_named() {
    check_all(|lock, draws| {
        let case = two_clients(lock, draws, |program| program.replace("work 1s", "sleep 10m"));
        flaw(&case, &[BEHIND_A])
    });
}

#[test]
fn a_holder_that_cannot_reach_the_storage_is_named_with_that_storage() {
    check_all(|lock, draws| {
        let case = two_clients(lock, draws, |program| {
            program.replace("read x", "loop; sleep 1s; read x; until ok")
        });
        flaw(&case.edits("at 0s kill resource"), &[BEHIND_A, "stays down", "crashed"])
    });
}

#[test]
fn dead_servers_are_named() {
    check_all(|lock, draws| {
        let mut case = two_clients(lock, draws, |program| program);
        let (servers, at) = (servers(&case), draws.pick(&["0s", "7s"]));
        let majority =
            servers.iter().cycle().skip(draws.up_to(4) as usize).take(servers.len() / 2 + 1);
        case.edits.extend(majority.map(|server| format!("at {at} kill {server}")));
        flaw(&case, &["stays down|are down", "crashed"])
    });
}

#[test]
fn a_partition_is_named() {
    check_all(|lock, draws| {
        let mut case = two_clients(lock, draws, |program| program);
        let cuts = servers(&case).into_iter().map(|server| format!("at 7s cut client-b {server}"));
        case.edits.extend(cuts);
        flaw(&case, &["unreachable", "A partition cut"])
    });
}

#[test]
fn a_slip_in_a_hand_written_lock_is_named() {
    let dies = "kill client-a before write#1";
    let slips = [
        (KEY, "", "", dies, "has no TTL"),
        (KEY, "IFEQ id", "IFEQ 0", "", "DELEX lock IFEQ 0 → refused"),
        (KEY, "; DELEX lock IFEQ id", "", "", "Client A had finished"),
        (KEY, "", "", "drop redis-a>client-b#1", "was lost&Client B's own"),
        (
            KEY,
            "NX; if ok break",
            "NX PX 15000; if ok break; PEXPIRE lock 9000",
            dies,
            "Client B renews it",
        ),
        (QUORUM, "", "", dies, "0 of 5 votes&Client A's key&crashed"),
        (
            QUORUM,
            ">= 3",
            "== 5",
            "at 7s kill redis-c",
            "votes = 4&Redis C crashed&votes == 5 break → false",
        ),
        (QUORUM, "IFEQ id", "IFEQ 0", "", "DELEX lock IFEQ 0 on all → refused"),
        (ZNODES, "ephemeral ", "", dies, "is not “ephemeral”"),
        (
            ZNODES,
            "if refused break; exists lock/ahead watch; if ok",
            "if mine == 0 break; exists lock/0 watch; if true",
            "",
            "lock-0000000000, with a watch → refused&await → has not returned",
        ),
        (ZNODES, "if refused break", "await", "", "await → has not returned"),
        (ZNODES, "", "", "drop zk-a>client-a#2", "was lost&its own earlier"),
        (ROW, "", "", dies, "Client A inserted row 1&crashed"),
        (KEY, "SET lock id NX;", "GET lock; if ok continue; SET lock id NX;", dies, "has no TTL"),
        (
            KEY,
            "SET lock id NX;",
            "EXISTS lock; if ok continue; SET lock id NX;",
            dies,
            "has no TTL",
        ),
        (
            ZNODES,
            "loop; create",
            "getChildren lock watch; await; loop; create",
            "",
            "await → has not returned",
        ),
    ];
    for seed in seeds(4) {
        let mut draws = Draws::new(seed);
        let flaws =
            Vec::from_iter(slips.iter().filter_map(|(lock, right, wrong, edits, words)| {
                let case = two_clients(*lock, &mut draws, |program| program.replace(right, wrong));
                flaw(&case.edits(edits), &Vec::from_iter(words.split('&')))
            }));
        assert!(flaws.is_empty(), "{}", flaws.join("\n"));
    }
}

#[test]
fn a_stall_without_a_dead_holder_is_named() {
    let alone =
        |system, program| Case::new(&[("x", 0)]).system(system).client("client-a", "1s", program);
    let producer = alone("kafka", "loop; produce 2; until ok")
        .client("client-b", "0s", "loop; poll m; write x = m; commit; end")
        .edits("at 0s kill broker");
    let slow =
        alone("kafka", "produce 1; loop; poll m; work 15s; commit; if ok; write x = m; end; end")
            .set("consumer.max_poll_interval", "10s")
            .until("120s");
    let twice = alone("postgres", "acquire; acquire; release; sleep 10m")
        .client("client-b", "2s", "acquire");
    for (case, words) in [
        (producer, "which stays down"),
        (slow, "did not poll in time"),
        (twice, "hold count for the lock to 1"),
    ] {
        assert_eq!(flaw(&case, &[words]), None);
    }
}
