//! What log, verdict and compiler say about a program that makes a service's calls itself.

use lockscope_core::run::compile;
use lockscope_core::systems::Registry;
use lockscope_narrate::log;

use crate::support::{Case, counters};

const CREATE: &str = "create lock ephemeral sequential as mine";

fn alone(system: &str, program: &str) -> Case {
    Case::new(&[("x", 0)]).system(system).client("client-a", "10ms", program)
}

/// The log ends in the verdict.
#[track_caller]
fn check_log(case: &Case, said: &[&str], unsaid: &[&str]) {
    let log = log(&case.run());
    assert!(said.iter().all(|words| log.contains(words)), "{said:?}\n{log}");
    assert!(!unsaid.iter().any(|words| log.contains(words)), "{unsaid:?}\n{log}");
}

#[test]
fn a_client_that_jumps_the_queue_has_no_overflow_and_no_lease() {
    let case =
        counters("zookeeper", &format!("{CREATE}; getChildren; locked; read x; work 4s"), "1s");
    check_log(&case, &["Client A (number 0) is still ahead"], &["overflow", "overran"]);
    case.expect("outlived == 0; verdict Near miss");
    alone("redlock", "SET lock 7 NX PX 900 on 1; locked; write x = 1").expect("verdict Near miss");
}

#[test]
fn the_line_unlocked_sends_no_release() {
    let case =
        alone("zookeeper", &format!("{CREATE}; locked; write x = 1; unlocked; delete lock/mine"));
    let paused = case.edits("pause client-a before delete#1 for 15s");
    check_log(
        &paused,
        &["had stopped using it"],
        &["had asked to release", "request had not freed"],
    );
}

#[test]
fn the_log_names_what_a_call_finds() {
    let watches_itself = alone("zookeeper", &format!("{CREATE}; locked; exists lock/mine watch"));
    check_log(&watches_itself, &["its own znode"], &["ahead of it", "earlier"]);
    let large = alone("zookeeper", "let n = 4294967296; exists lock/n; exists lock/n watch");
    check_log(
        &large,
        &["znode 4294967296", "no znode has the name lock-4294967296"],
        &["znode -1", "lock--"],
    );
    let node_zero = alone("redlock", "let node = 0; SET lock 1 NX PX 5000 on node");
    check_log(&node_zero, &["there is no node 0. The nodes are 1 to 5."], &[]);
}

#[test]
fn the_log_says_where_the_calls_differ_from_a_library() {
    let case = || alone("zookeeper", &format!("{CREATE}; work 3s; delete lock/mine; sleep 3s"));
    check_log(&case(), &[], &["lock.parent", "SessionExpired"]);
    check_log(&case().set("lock.parent", "delete"), &["lock.parent applies only"], &[]);
    check_log(
        &case().edits("at 2s pause client-a for 20s"),
        &["begins a new session. Java's"],
        &[],
    );
}

#[test]
fn a_client_that_misses_its_lock_is_told_why() {
    let retries =
        alone("redis", "repeat 2; SET lock 7 NX PX 10000; until ok; if not ok stop; write x = 1");
    check_log(
        &retries.edits("drop redis-a>client-a#1"),
        &["reply to Client A was lost", "own key from an earlier request refused its retry"],
        &[],
    );
    let reads_for_ever =
        alone("lease", "acquire; loop; read x; until ok").edits("at 0s kill resource");
    check_log(&reads_for_ever, &["No progress.", "the resource, which stays down"], &[]);
    let wants_all = "loop; SET lock 7 NX PX 5000 on all as votes; if votes == 5 break; DEL lock on all; sleep 1s; end; locked";
    let said =
        ["No client got the lock.", "votes = 4", "if votes == 5 break → false", "Redis C crashed"];
    check_log(&alone("redlock", wants_all).edits("at 0s kill redis-c"), &said, &["Safe"]);
}

#[test]
fn a_refusal_names_the_limit_or_the_way() {
    for (system, line, words) in [
        ("zookeeper", "pick highest write- below 3 as n", "read-write lock"),
        ("zookeeper", "pick highest below 3 below 2 as n", "found `below`, expected `as`"),
        ("zookeeper", "getData lock/0", "have no data"),
        (
            "zookeeper",
            "create election ephemeral sequential",
            "a lesson file can name more `locks`",
        ),
        ("zookeeper", "delete lock", "cannot reach the parent"),
        ("postgres", "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ", "`BEGIN ISOLATION LEVEL"),
        ("redlock", "let drift = 5000 * 0.01 + 2", "`/ 100`"),
    ] {
        let errors =
            compile(&alone(system, line).scenario, &[], &Registry::standard()).unwrap_err();
        assert!(errors[0].message.contains(words), "{line}: {errors:?}");
    }
}

#[test]
fn only_a_client_that_was_kept_out_is_said_to_give_up() {
    let mails = "acquire within 1s; if not ok stop; job mail; work 5s; write x = 1; release";
    let case = alone("lease", "acquire; release")
        .client("client-b", "1s", mails)
        .client("client-c", "2s", mails)
        .edits("at 4s kill client-b");
    check_log(
        &case,
        &["Missed work.", "Client C gave up while Client B held"],
        &["Client A gave up"],
    );
}
