//! Tests of the Redis commands that programs write by name.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::Run;
use lockscope_narrate::log;

use crate::run::blocks::{alone, is_refused};
use crate::support::{Case, counters, sentences};

/// Two clients with one program and their own `me`.
pub fn tellers(program: &str) -> Case {
    let mut case = counters("redis", program, "500ms").set("redis.version", "redis-8.4");
    for (id, me) in [("client-a", 1), ("client-b", 2)] {
        case.scenario.clients.get_mut(id).unwrap().inputs.insert("me".into(), me);
    }
    case
}

fn locked(take: &str, then: &str, release: &str) -> Case {
    tellers(&format!(
        "loop; {take}; if ok break; sleep 1s; end; {then}; read x; work 3s; write x = x + 1; {release}"
    ))
}

fn clients(run: &Run, kind: IntervalKind) -> Vec<u16> {
    run.judgement.intervals.iter().filter(|i| i.kind == kind).map(|i| i.client.0).collect()
}

#[test]
fn a_set_with_nx_is_a_grant_and_a_delete_is_a_release() {
    for (take, release) in [
        ("SET lock me NX", "DEL lock"),
        ("set lock me px 5000 nx", "delex lock ifeq me"),
        ("SET lock me NX", "release"),
        ("SET lock 1 NX PX 4000", ""),
    ] {
        let case = locked(take, "", release).edits("pause client-a before SET#1 for 100ms");
        case.expect("x == 2; overlap_us == 0; foreign_release == 0; stale_attempts == 0");
        let run = case.run();
        assert!(run.unused_edits.is_empty());
        assert_eq!(clients(&run, IntervalKind::Truth), [0, 1], "{take}");
        assert_eq!(clients(&run, IntervalKind::Belief), [0, 1], "{take}");
        assert!(!log(&run).contains("gives up") && !log(&run).contains("random value"));
    }
}

#[test]
fn only_a_plain_command_touches_the_key_of_another_client() {
    locked("SET lock me NX PX 2000", "", "DEL lock").expect("x == 1; foreign_release == 1");
    locked("SET lock me NX PX 2000", "", "DELEX lock IFEQ me").expect("foreign_release == 0");
    for take in ["SET lock me", "SET lock 1"] {
        locked(take, "", "DEL lock").expect("lost_updates == 1; overlap_us > 0");
    }
}

#[test]
fn a_heartbeat_keeps_the_key_until_its_client_crashes() {
    for renew in ["SET lock me IFEQ me PX 2000", "PEXPIRE lock 2000"] {
        let beat = format!("spawn beat; loop; sleep 1s; {renew}; end; end");
        let case = locked("SET lock me NX PX 2000", &beat, "DEL lock");
        case.expect("x == 2; overlap_us == 0; renewal_failures == 0");
        case.edits("at 2s kill client-a").expect("x == 1");
    }
}

#[test]
fn a_client_can_find_the_key_whose_reply_was_lost() {
    let program = "loop; SET lock me NX; GET lock as owner; until owner == me; read x; write x = x + 1; DEL lock";
    let case = tellers(program).edits("drop redis-a>client-a#1");
    case.expect("x == 2; stale_attempts == 0");
    assert_eq!(clients(&case.run(), IntervalKind::Belief), [0, 1]);
}

#[test]
fn nil_and_zero_are_refusals_and_an_error_is_a_rejection() {
    for (lines, condition) in [
        ("let n = 5; GET lock as n", "refused and n == 0"),
        ("SET lock 7; SET lock 8 IFEQ 7; GET lock as n", "ok and n == 8"),
        ("SET lock 7; SET lock 8 IFEQ 8", "refused"),
        ("SET lock 7; PEXPIRE lock 0; DEL lock", "refused"),
        ("PEXPIRE lock 10", "refused"),
        ("SET lock 1 PX 0", "rejected"),
        ("SET lock 1 PX 9223372036854775807; PEXPIRE lock 4000000000000000000", "ok"),
        ("SET lock 1 NX PX 4000000000000000000", "ok"),
    ] {
        let case = alone(&format!("{lines}; if {condition}; write x = 1; end")).system("redis");
        let case = case.set("redis.version", "redis-8.4");
        case.expect("x == 1");
        assert!(log(&case.run()).contains("finishes its program"));
    }
}

#[test]
fn a_wrong_command_is_told_its_mend() {
    for (line, words) in [
        ("SET lock NX", "a value for the key"),
        ("SET lock 1 NX PX 5s", "`5000`"),
        ("SET lock 1 NX IFEQ 1", "at most one condition"),
        ("SET x 1", "a cell for `read` and `write`"),
        ("set x = 1", "`write"),
        ("GET lok", "did you mean `lock`?"),
        ("DELEX lock", "`DELEX lock IFEQ me`"),
        ("DELEX lock IFEQ 1", "`redis-8.4`"),
    ] {
        is_refused(&alone(line).system("redis"), "0", words);
    }
}

#[test]
fn a_set_without_nx_is_not_called_unasked() {
    for (system, line) in [("redis", "SET lock 1 EX 10"), ("redlock", "SET lock 1 EX 10 on all")] {
        let told = log(&alone(line).system(system).run());
        assert!(told.contains("asks for the lock"), "{told}");
        assert!(!told.contains("without being asked"), "{told}");
    }
}

#[test]
fn a_reply_of_0_is_no_refusal_for_a_count_or_a_ttl() {
    for lines in ["DECR n; INCR n", "SET lock 1 PX 400; TTL lock"] {
        let program = format!("{lines} as reply; if ok and reply == 0; write x = 1; end");
        alone(&program).system("redis").expect("x == 1");
    }
}

#[test]
fn a_value_that_the_holder_sets_is_not_issued_by_redis() {
    for expiry in ["EX 10", "KEEPTTL"] {
        let program = format!("SET lock 1 NX EX 10; SET lock 2 XX {expiry}; DEL lock");
        let run = Case::new(&[]).system("redis").client("client-a", "0s", &program).run();
        let told = sentences(&run, "mint", "redis-a");
        assert_eq!(told, ["Redis changes the value of Client A's key to 2."], "{expiry}");
    }
}

#[test]
fn a_script_that_sets_the_holders_value_again_makes_two_holders() {
    let beside_holder = |script: &str| {
        Case::new(&[])
            .system("redis")
            .client("client-a", "0s", "SET lock 1 NX PX 5000; work 3s; DEL lock")
            .client("client-b", "1s", &format!("EVAL \"{script}\" 1 lock; work 1s"))
    };
    beside_holder("return redis.call('set', KEYS[1], 1, 'PX', 5000)").expect("overlap_us > 0");
    beside_holder("redis.call('set', KEYS[1], 1, 'NX') return 2").expect("overlap_us == 0");
}

#[test]
fn a_client_has_the_deadline_that_its_commands_give_the_key() {
    for lines in [
        "SET lock 7 NX PX 1000; SET lock 7 XX KEEPTTL",
        "SET lock 7 NX PXAT now() + 1000",
        "SET lock 7 NX PX 300; EVAL \"return redis.call('pexpire', KEYS[1], 1000)\" 1 lock",
        "SET lock 7 NX PX 1000; EVAL \"redis.call('pexpire', KEYS[1], 5, 'GT') return 1\" 1 lock",
        "EVAL \"return redis.call('set', KEYS[1], 7, 'NX', 'PX', 1000)\" 1 lock",
    ] {
        let program = format!("{lines}; sleep 500ms; check; sleep 1s; check");
        let run = alone(&program).system("redis").run();
        let checks = sentences(&run, "check", "client-a");
        assert!(checks[0].contains("checks its clock and concludes"), "{lines}: {checks:?}");
        assert!(checks[1].ends_with("its deadline has passed."), "{lines}: {checks:?}");
    }
}

#[test]
fn a_client_without_a_deadline_does_not_check_its_clock() {
    let run = alone("SET lock 7 NX PX 1000 on all; locked; check").system("redlock").run();
    let told = "Client A has no deadline to check and concludes that it still holds the lock.";
    assert_eq!(sentences(&run, "check", "client-a"), [told]);
}
