//! Locks that never expire, and their deletion by hand.

use lockscope_narrate as narrate;

use crate::support::{Case, count, counters, sentences};

/// Each system that deletes a lock by hand, with a server to tell. `zk-a` and `etcd-a` follow.
const SERVERS: [(&str, &str); 7] = [
    ("lease", "lock-service"),
    ("zookeeper", "zk-a"),
    ("zookeeper", "zk-c"),
    ("etcd", "etcd-a"),
    ("etcd", "etcd-c"),
    ("kubernetes", "api-server"),
    ("dynamodb", "dynamodb"),
];

/// A holds the lock, and B waits for it.
fn held(system: &str) -> Case {
    counters(system, "acquire; work 1h", "1s").until("9s")
}

fn without_expiry(system: &str) -> Case {
    held(system).set(if system == "redis" { "lock.ttl" } else { "lease.ttl" }, "none").until("200s")
}

#[test]
fn a_lock_without_expiry_outlives_its_holder_until_it_is_deleted() {
    for (system, server) in
        [("lease", "lock-service"), ("redis", "redis-a"), ("dynamodb", "dynamodb")]
    {
        let case = without_expiry(system).edits("at 2s kill client-a");
        case.expect("no expire client-a; no grant client-b");
        let case = case.edits(&format!("at 100s evict {server} lock"));
        case.expect("forget client-a before believe client-b; broken_promises == 0");
    }
}

#[test]
fn a_lock_without_expiry_can_be_renewed_checked_and_released() {
    let program =
        "acquire; read x; work 30s; renew; check; if lost goto out; write x = x + 1; release; out:";
    let recipes = ["set-nx-px", "setnx-then-expire", "set-then-incr", "script"];
    let redis = recipes.map(|recipe| without_expiry("redis").set("lock.acquire", recipe));
    for case in redis.into_iter().chain(["lease", "dynamodb"].map(without_expiry)) {
        let case = case.client("client-a", "0s", program).client("client-b", "1s", program);
        case.expect("x == 2 and overlap_us == 0 and renewal_failures == 0; no expire client-a");
    }
}

#[test]
fn deleting_a_dead_holders_lock_lets_the_waiter_in() {
    for (system, server) in SERVERS {
        let case = held(system).edits(&format!("at 2s kill client-a; at 3s evict {server} lock"));
        case.expect("forget client-a before believe client-b; overlap_us == 0");
    }
}

#[test]
fn deleting_a_living_holders_lock_gives_two_holders() {
    for (system, server) in SERVERS {
        // The pause keeps a Kubernetes leader from creating the Lease again.
        let edits = format!("at 3s pause client-a for 5s; at 3s evict {server} lock");
        held(system).edits(&edits).expect("overlap_us > 0 and broken_promises == 1");
    }
}

#[test]
fn deleting_a_free_lock_does_nothing() {
    for (system, server) in SERVERS {
        let run = held(system).edits(&format!("at 0s evict {server} lock")).run();
        assert_eq!((run.unused_edits.len(), count(&run, "evict")), (1, 0), "{system}");
    }
}

#[test]
fn a_version_of_a_deleted_lease_never_returns() {
    // A's version is 2, and B writes the new Lease twice before A wakes up.
    let case = held("kubernetes").set("leader.jitter", "0");
    let case = case.edits("at 1s pause client-a for 1s; at 1s evict api-server lock");
    case.expect("successor client-a; grants == 2");
}

#[test]
fn the_words_tell_of_an_administrator_and_not_of_memory() {
    let run = held("lease").edits("at 3s evict lock-service lock").run();
    let said =
        ["hand", "evict", "forget"].map(|kind| sentences(&run, kind, "lock-service").concat());
    expect_test::expect![[r#"
        An administrator tells the lock service to delete the lock.
        The lock service deletes the lock at an administrator's request.
        Client A's lock (token 1) is gone. Client A still thinks it holds the lock. Client A's lease ended 7.05 s early."#]].assert_eq(&said.join("\n"));
    assert_eq!(
        narrate::edit_sentence(run.names(), &run.compiled.edits[0]),
        "The lock “lock” is deleted on the lock service at 3 s."
    );
    for (system, server) in SERVERS {
        let log = narrate::log(&held(system).edits(&format!("at 3s evict {server} lock")).run());
        assert!(log.contains("at an administrator's request") && !log.contains("memory"), "{log}");
    }
}
