//! Tests of liveness verdicts: deadlock, livelock, ignored refusals and orphaned locks.

use lockscope_core::run::Run;
use lockscope_core::sim::Table;
use lockscope_narrate::headline;

use crate::support::Case;

fn word(run: &Run) -> String {
    headline(run).word
}

#[test]
fn two_clients_that_make_way_for_each_other_do_not_get_on_whenever_one_looks() {
    let program = |one: &str, other: &str| {
        format!(
            "again:; acquire {one}; work 1s; acquire {other} within 1s; if ok goto both; release {one}; \
             sleep 1s; goto again; both:"
        )
    };
    for until in 20..41 {
        let mut case = Case::new(&[])
            .set("lease.ttl", "10m")
            .set("acquire.wait", "retry")
            .until(&format!("{until}s"))
            .client("client-a", "0s", &program("lock", "other"))
            .client("client-b", "0s", &program("other", "lock"));
        case.scenario.locks.push("other".into());
        let run = case.run();
        assert_eq!(
            (run.judgement.verdict.stalled, word(&run)),
            (2, "No progress.".into()),
            "{until} s"
        );
    }
}

#[test]
fn a_holder_that_is_cut_off_in_its_release_has_stalled_nobody() {
    for millis in (12_200..12_500).step_by(10) {
        let run = Case::new(&[("x", 0)])
            .set("lease.ttl", "10m")
            .until(&format!("{millis}ms"))
            .client("client-a", "0s", "acquire; read x; write x = x + 1; work 12s; release")
            .client("client-b", "100ms", "acquire; read x; write x = x + 1; release")
            .run();
        assert_ne!(word(&run), "No progress.", "at {millis} ms");
    }
}

#[test]
fn two_clients_that_wait_for_each_other_are_deadlocked() {
    let program = |one: &str, other: &str| format!("acquire {one}; work 1s; acquire {other}");
    let mut case = Case::new(&[])
        .set("lease.ttl", "10m")
        .client("client-a", "0s", &program("lock", "other"))
        .client("client-b", "0s", &program("other", "lock"))
        .client("client-c", "5s", "acquire");
    case.scenario.locks.push("other".into());
    let run = case.run();
    assert_eq!((run.judgement.verdict.stalled, word(&run)), (3, "No progress.".into()));
}

#[test]
fn a_client_that_waits_for_one_at_work_gets_on() {
    let tries =
        "repeat 8; acquire within 100ms; if ok goto in; sleep 500ms; end; stop; in:; release";
    let case = Case::new(&[])
        .client("client-a", "0s", "acquire; work 9s; release")
        .client("client-b", "1s", tries);
    assert_eq!(case.run().judgement.verdict.stalled, 0);
    // A works, so B is a healthy standby at every cut-off time, also between two retries.
    for until in 30..60 {
        let mut case = Case::new(&[]).until(&format!("{until}00ms"));
        case.scenario.clients = Table::new();
        let case = case
            .client("client-a", "0s", "acquire; work 9s; release")
            .client("client-b", "1s", tries);
        let run = case.run();
        assert_eq!(
            (run.judgement.verdict.stalled, word(&run)),
            (0, "Safe so far.".into()),
            "{until}"
        );
    }
    // A dead holder makes no progress, so the waiter counts as stalled.
    let run = Case::new(&[])
        .set("lease.ttl", "10m")
        .client("client-a", "0s", "acquire; work 9s; release")
        .client("client-b", "1s", tries)
        .edits("at 500ms power-off client-a")
        .run();
    assert_eq!(run.judgement.verdict.stalled, 1);
}

#[test]
fn nobody_got_the_lock_is_a_verdict() {
    let run = Case::new(&[])
        .client("client-a", "0s", "repeat 2; acquire within 1s; end")
        .edits("at 0s power-off lock-service")
        .run();
    assert_eq!((run.judgement.verdict.stalled, word(&run)), (1, "No client got the lock.".into()));
}

#[test]
fn a_client_that_deletes_the_first_znode_has_had_the_lock() {
    let program = "create lock ephemeral sequential as n; delete lock/n";
    let case = Case::new(&[]).system("zookeeper").client("client-a", "0s", program);
    case.expect("grants == 1 and stalled == 0; verdict Safe");
}

#[test]
fn a_deadlock_victim_that_gets_its_locks_later_has_tried_again() {
    let mut case = Case::new(&[]).system("postgres");
    case.scenario.locks = vec!["l".into(), "m".into()];
    let retries = "loop; acquire m; sleep 2s; acquire l; if ok break; release m; sleep 3s; end";
    case.client("client-a", "0s", "acquire l; sleep 2s; acquire m; release m; release l")
        .client("client-b", "1s", &format!("{retries}; release l; release m"))
        .expect("stalled == 0; verdict Safe");
}

#[test]
fn a_message_that_is_lost_or_late_just_before_the_end_is_no_stall() {
    let program = "sleep 57500ms; loop; write x = 1; sleep 1s; end";
    for edit in ["drop client-a>resource#1", "delay client-a>resource#1 by 5s"] {
        let case = Case::new(&[("x", 0)]).until("60s").client("client-a", "0s", program);
        case.edits(edit).expect("stalled == 0");
    }
}

#[test]
fn a_leader_whose_job_is_not_due_is_idle() {
    let program = "acquire; loop; read x; if x > 0; job m; write y = 1; end; sleep 1s; end";
    let case = Case::new(&[("x", 0), ("y", 0)]).system("zookeeper");
    let case = case.client("client-a", "0s", program).client("client-b", "1s", program);
    case.expect("stalled == 0 and undecided == 0");
}

#[test]
fn unused_quorums_are_an_open_question_whenever_the_run_ends() {
    let program = "loop; let id = random(); SET lock id NX PX 5000 on all as votes; \
                   DEL lock on all; sleep 1s; end";
    for tenths in 590..=603 {
        let case = Case::new(&[]).system("redlock").client("client-a", "0s", program);
        case.until(&format!("{tenths}00ms")).expect("verdict Cannot tell");
    }
}

#[test]
fn a_healed_cut_does_not_end_a_later_one() {
    let edits = "at 1s cut client-a resource for 5s; at 2s heal client-a resource; \
                 at 3s cut client-a resource";
    let case = Case::new(&[("x", 0)]).client("client-a", "0s", "sleep 9s; write x = 1");
    case.edits(edits).expect("x == 0");
}

#[test]
fn a_statement_or_a_message_that_a_cut_holds_back_is_never_applied() {
    let table = Case::new(&[]).system("postgres").table("t", "n").row("t", &[]);
    let update = table.client("client-a", "0s", "UPDATE t SET n = 1 WHERE id = 1");
    let produce = Case::new(&[]).system("kafka").client("client-a", "0s", "produce 1");
    for (case, server) in [(update, "postgres"), (produce, "broker")] {
        let run = case.edits(&format!("at 0s cut client-a {server}")).run();
        assert_eq!(word(&run), "Write never applied.");
    }
}

#[test]
fn a_handler_can_end_a_program_that_has_been_stopped() {
    let case = Case::new(&[("x", 0)]).set("renew.failure", "stop");
    let mut case = case.client("client-a", "0s", "acquire; work 11s; check; sleep 5s");
    let client = case.scenario.clients.get_mut("client-a").expect("the client exists");
    client.on.insert("lost".into(), crate::support::lines("stop main; write x = 1"));
    case.expect("x == 0");
}

#[test]
fn a_holder_that_does_not_heed_a_refused_renewal_acts_on() {
    let overlap = |a: &str| {
        let case = Case::new(&[("x", 0)]).client("client-a", "0s", a).client(
            "client-b",
            "1s",
            "acquire; work 8s; write x = 2; release",
        );
        let v = case.verdict();
        (v.overlap_us / 1_000_000, v.loss_unreported)
    };
    assert_eq!(overlap("acquire; sleep 11s; renew; work 20s; release"), (8, 1));
    // This client checks the renewal's outcome and stops.
    assert_eq!(overlap("acquire; sleep 11s; renew; if refused goto out; work 20s; out:"), (1, 0));
}

#[test]
fn a_lock_is_kept_for_nobody_where_no_program_works_or_waits_under_its_grant() {
    // The client's own orphan blocks it. Either the grant's reply or the release was lost.
    let redis = |program: &str, edit: &str| {
        let case = Case::new(&[]).client("client-a", "0s", program).system("redis");
        let case = case.set("lock.unknown", "leave").set("request.timeout", "500ms");
        case.set("lock.ttl", "20s").edits(edit).verdict().orphan_us
    };
    assert!(redis("acquire; work 1s; release", "drop redis-a>client-a#1") > 15_000_000);
    let again = "acquire; release; sleep 1s; acquire; release";
    assert!(redis(again, "drop client-a>redis-a#2") > 15_000_000);
    // A queue entry that its client gave up is an orphan too.
    let mut case = Case::new(&[]).client("client-a", "0s", "enter; give-up; sleep 30s");
    case.scenario.system = "zookeeper".into();
    case.scenario.settings = Table::new();
    assert!(case.verdict().orphan_us > 28_000_000);
}

#[test]
fn a_client_that_asks_for_its_own_lock_again_waits_for_itself() {
    let twice = |program: &str| {
        Case::new(&[("x", 0)])
            .client("client-a", "0s", program)
            .system("redis")
            .task("client-a", "heartbeat", "loop; sleep 3s; renew; end")
            .run()
    };
    let run = twice("acquire; acquire; release");
    let said = headline(&run);
    assert_eq!(said.word, "No progress.");
    assert!(said.rest.contains("Client A is deadlocked waiting for itself"), "{}", said.rest);
    // A failed attempt and its cleanup do not affect the lock that the client already holds.
    let case = Case::new(&[("x", 0)]).system("redlock");
    let program = "acquire; acquire within 500ms; write x = 1; release";
    let v = case.client("client-a", "0s", program).verdict();
    assert_eq!((v.outlived, v.broken_promises), (0, 0), "{v:?}");
}

#[test]
fn a_lock_that_a_dead_holder_keeps_is_an_outage_on_every_system() {
    for (system, ttl) in [
        ("lease", "lease.ttl"),
        ("redis", "lock.ttl"),
        ("etcd", "lease.ttl"),
        ("dynamodb", "lease.ttl"),
    ] {
        let case = |others: &str| {
            let case = Case::new(&[]).system(system).set(ttl, "24h");
            let case = case.client("holder", "0s", "acquire; work 1h");
            case.client("cron-a", "10s", others).client("cron-b", "20s", others)
        };
        for others in ["acquire", "acquire within 1s"] {
            case(others).edits("at 5s kill holder").expect("stalled == 2; verdict No progress");
            case(others).expect("stalled == 0; verdict Safe");
        }
    }
}

#[test]
fn a_standby_is_healthy_while_its_leader_works() {
    let case = |leader: &str| {
        let case = Case::new(&[("status", 0)]).system("kubernetes").client("leader", "0s", leader);
        case.client("standby", "2s", "acquire")
    };
    let works = "acquire; loop; write status = 1; sleep 5s; end";
    case(works).expect("stalled == 0; verdict Safe");
    case("acquire; sleep 1h").expect("stalled == 0");
    case(works).edits("at 8s cut leader resource").expect("stalled == 1; verdict No progress");
    case("acquire; write status = 1; sleep 1h; release").expect("verdict No progress");
}

#[test]
fn a_holder_that_never_looks_again_leaves_its_lock_unused() {
    let case = Case::new(&[]).system("zookeeper").client("client-a", "0s", "enter; sleep 18s");
    case.client("client-b", "1s", "acquire; work 1s; release").expect("orphan_us > 15000000");
}

#[test]
fn clients_whose_writes_are_all_rejected_make_no_progress() {
    let program = "again:; acquire; read x; work 1s; write x = x + 1; if rejected goto again";
    let case = Case::new(&[("x", 0)]).set("lease.ttl", "500ms").set("resource.check", "token");
    let case = case.set("resource.reads", "token").client("client-a", "0s", program);
    let case = case.client("client-b", "500ms", program);
    case.expect("stalled == 2; verdict No progress");
    assert!(headline(&case.run()).rest.contains("rejected"));
    case.edits("at 30s kill client-b").expect("stalled == 0; x == 1");
}

#[test]
fn a_failing_condition_is_a_stall_only_if_it_rests_on_an_old_read() {
    let case = |round: &str, other: &str| {
        let leader = format!("acquire; read x as seen; loop; sleep 2s; {round}; end");
        let case = Case::new(&[("x", 0)]).system("kubernetes").client("leader", "0s", &leader);
        case.client("other", "1s", other)
    };
    let outdated = "write x = seen + 1 where x == seen";
    case(outdated, "write x = 5").expect("verdict No progress");
    case(outdated, "loop; write x = 5; sleep 25s; end").expect("stalled == 0");
    for poll in [
        "write x = 2 where x == 1",
        "read x as seen; write x = seen - 1 where x > 5",
        "write x = seen + 5 where x < seen + 5",
    ] {
        case(poll, "write x = 5").expect("stalled == 0; verdict Cannot tell");
        case(poll, "write x = 5").at_end("x == 5").expect("verdict Safe");
    }
}

#[test]
fn a_busy_transaction_that_fills_the_pool_is_an_outage() {
    let case = |size: &str, hog: &str, app: &str| {
        let case = Case::new(&[("x", 0)]).system("postgres").table("jobs", "n").row("jobs", &[]);
        let case = case.set("pool.mode", "transaction").set("pool.size", size);
        case.client("hog", "0s", &format!("begin; {hog}; commit")).client(
            "app",
            "1s",
            &format!("loop; {app}; sleep 1s; end"),
        )
    };
    case("1", "work 1h", "write x = 1").expect("stalled == 1; verdict No progress");
    case("1", "work 1h", "write x = 1").until("10s").expect("stalled == 0");
    case("1", "work 30s", "write x = 1").expect("stalled == 0");
    // A standby stays healthy, behind a lock and behind a row.
    case("1", "acquire; work 1h", "acquire within 1s").expect("stalled == 0");
    let claim = "update jobs set n = 1 where id == 1";
    case("50", &format!("{claim}; work 1h"), claim).expect("stalled == 0");
}

#[test]
fn a_consumer_that_hangs_between_two_polls_is_an_outage_if_a_message_waits() {
    let case = |producer: &str, rest: &str| {
        let case = Case::new(&[]).system("kafka").client("producer", "0s", producer);
        case.client("consumer", "0s", &format!("loop; poll m; commit; {rest}; end"))
    };
    let (two, hang) = ("produce 1; produce 2", "pause consumer.main before poll#2 for 1h");
    case(two, "").edits(hang).expect("stalled == 1; verdict No progress");
    case(two, "")
        .set("consumer.max_poll_interval", "20s")
        .edits(hang)
        .expect("verdict No progress");
    case("produce 1", "").edits(hang).expect("stalled == 0");
    case("produce 1; sleep 55s; produce 2", "").edits(hang).expect("stalled == 0");
    for rest in ["", "sleep 2m", "work 2m", "repeat 100; sleep 1s; end"] {
        case(two, rest).expect("stalled == 0");
    }
}

#[test]
fn a_leader_that_can_never_work_again_may_be_finished_or_stuck() {
    let case = |round: &str| {
        let leader = format!(
            "let n = 0; acquire; loop; sleep 1s; {round} goto idle; write x = 1; \
             let n = 1; idle:; end"
        );
        Case::new(&[("x", 0)]).system("zookeeper").client("leader", "0s", &leader)
    };
    case("if n == 1").expect("stalled == 0; verdict Cannot tell");
    case("if n == 1").until("8s").expect("stalled == 0");
    case("if n == 1")
        .task("leader", "timer", "loop; sleep 5m; let n = 0; end")
        .expect("stalled == 0");
    for idle in ["read x; if x == 1", "let n = n + 1; if n < 100"] {
        case(idle).expect("stalled == 0; verdict Safe");
    }
}
