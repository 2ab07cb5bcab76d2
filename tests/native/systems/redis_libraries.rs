//! The presets of `redis.profile`. The lesson `redisson` asserts their usual runs.

use crate::support::{Case, counters, sentences};

const COUNT: &str = "acquire; if not ok stop; read x; work 3s; write x = x + 1; release";

fn both(profile: &str, program: &str) -> Case {
    counters("redis", program, "500ms").set("redis.profile", profile).until("120s")
}

#[test]
fn a_reentry_keeps_the_grant_and_the_section() {
    for profile in ["redisson", "redisson-fenced"] {
        both(profile, "acquire; read x; acquire; release; work 40s; write x = x + 1; release")
            .set("resource.check", "session")
            .expect("x == 2; grants == 2; no begin client-a#2; orphan_us == 0; verdict Safe");
    }
}

#[test]
fn another_task_can_neither_enter_nor_release() {
    both("redisson", "acquire; spawn other; release; acquire within 1s; end; work 3s; release")
        .shows(
            "refuse client-a#3 before doubt client-a at 3.1s; no hold-count client-a; verdict Safe",
        );
}

#[test]
fn a_waiter_sleeps_until_the_message_the_ttl_or_its_own_limit() {
    let case = || both("redisson", COUNT);
    case().shows("wakeups == 1; attempts == 4; grant client-b at 3.45s");
    case()
        .edits("at 1s kill client-a")
        .shows("wakeups == 0; attempts == 4; grant client-b at 30.151s");
    case().set("acquire.wait", "retry").shows("no subscribe client-b; x == 2");
    both("redisson", "acquire within 1s; if not ok stop; work 3s; release")
        .shows("end client-b at 1.5s; wakeups == 0");
}

#[test]
fn a_message_that_overtakes_the_refusal_is_not_lost() {
    both("redisson", COUNT)
        .edits("delay redis-a>client-b#3 by 2800ms")
        .shows("grant client-b at 3.65s");
}

#[test]
fn the_watchdog_outlasts_a_stuck_task_and_a_failed_renewal_but_not_a_refusal() {
    let case = || both("redisson", COUNT).edits("at 1s pause client-a.main for 60s");
    case().shows("no expire client-a; x == 2");
    let slow = || both("redisson", "acquire; work 60s; release");
    slow().edits("drop client-a>redis-a#2").shows("renewal_failures == 1; no expire client-a");
    slow().edits("at 1s evict redis-a lock").shows("no renew client-a#2; doubt client-a at 60.1s");
}

#[test]
fn a_repeated_attempt_leaves_a_hold_that_expires() {
    both("redisson", COUNT)
        .edits("drop redis-a>client-a#1")
        .shows("hold-count client-a value 2 before end client-a before expire client-a; x == 2");
}

#[test]
fn a_waiter_gets_the_lock_after_a_restart_or_a_failover() {
    for edits in ["at 1s kill redis-a; at 2s restart redis-a", "at 1s fail-over redis-a to redis-b"]
    {
        both("redisson", COUNT).set("redis.replicas", "1").edits(edits).expect("x == 2");
    }
}

#[test]
fn redis_py_polls_and_blocks_itself() {
    both("redis-py", COUNT).shows("acquire client-b#2 at 700ms; x == 2");
    both("redis-py", "acquire; acquire").until("40s").shows("grants == 1; no end client-a");
}

#[test]
fn a_late_release_within_the_shortest_hold_is_refused_as_a_release() {
    let case = Case::new(&[("x", 0)]).client("client-a", "0s", "acquire; work 2s; release");
    let case = case.system("redis").set("lock.ttl", "1s").set("lock.shortest_hold", "5s");
    let told = lockscope_narrate::log(&case.run());
    assert!(told.contains("Redis refuses Client A's release request"), "{told}");
}

#[test]
fn an_unanswered_request_is_a_failed_attempt() {
    for (acquire, counts) in [
        ("acquire", "attempts == 2; failed_attempts == 1"),
        ("acquire within 1s", "attempts == 1; failed_attempts == 1"),
    ] {
        let case = Case::new(&[("x", 0)]).client("client-a", "0s", acquire).system("redis");
        case.edits("drop client-a>redis-a#1").expect(counts);
    }
}

#[test]
fn shedlock_skips_keeps_its_shortest_hold_and_compares_only_on_request() {
    both("shedlock", COUNT).shows("attempts == 2; x == 1; free client-a; verdict Safe");
    both("shedlock", COUNT)
        .set("lock.shortest_hold", "5s")
        .shows("no free client-a; expire client-a; false_expiry == 0; verdict Safe");
    let late =
        counters("redis", "acquire; work 12s; release", "11s").set("redis.profile", "shedlock");
    late.shows("foreign_release == 1");
    late.set("lock.release", "compare").shows("foreign_release == 0");
}

#[test]
fn a_refusal_names_the_token_of_the_holders_re_entry() {
    let program = "acquire; acquire; work 3s; release; release";
    let run = counters("redis", program, "1s").set("redis.profile", "redisson-fenced").run();
    let told = &sentences(&run, "refuse", "redis-a")[0];
    assert!(told.contains("Client A holds the lock (token 2)"), "{told}");
}
