//! Tests of the verdict on rows: each harm, and the designs that avoid it.

use lockscope_narrate::{headline, log};

use crate::support::Case;

fn tables() -> Case {
    let case = Case::new(&[]).system("postgres").outside("mail", "sent");
    case.table("accounts", "balance; version")
        .table("jobs", "state; due")
        .table("payments", "amount")
}

/// Two clients run a program on an account of 100, at the same moment.
fn race(program: &str) -> Case {
    let case = tables().row("accounts", &[("balance", 100)]);
    case.client("client-a", "0s", program).client("client-b", "10ms", program)
}

/// Two workers handle the rows of `jobs`.
fn workers(pick: &str, handling: &str) -> Case {
    let program =
        format!("repeat 12; {pick}; if not ok goto next; {handling}; next:; sleep 1s; end");
    let case = tables().row("jobs", &[]).row("jobs", &[]);
    case.client("worker-a", "0s", &program).client("worker-b", "10ms", &program)
}

#[test]
fn a_spawned_task_does_its_job_for_the_row_that_was_picked() {
    let program = format!("repeat 2; {PICK}; spawn; job pay; {FINISH}; end; sleep 2s; end");
    let case = tables().row("jobs", &[]).row("jobs", &[]).client("worker-a", "0s", &program);
    case.expect("duplicate_work == 0 and missed_work == 0; verdict Safe");
}

const PICK: &str = "select id as row from jobs where state == 0";
const CLAIM: &str = "update jobs set state = 1 where id == row and state == 0; if not ok goto next";
const FINISH: &str = "update jobs set state = 2 where id == row";

#[test]
fn a_value_from_an_outdated_read_loses_an_update() {
    let read = "select balance as seen, version as v from accounts";
    let write = "update accounts set balance = seen - 10";
    race(&format!("{read}; {write}")).expect("lost_updates == 1; verdict Lost update");
    race(&format!("{read}; begin; {write}; commit")).expect("lost_updates == 1");
    race(&format!("{read}; {write} where balance > 0")).expect("lost_updates == 1");
    for mended in [
        format!("begin; {read} for update; {write}; commit"),
        format!(
            "again:; {read}; {write}, version = v + 1 where version == v; if refused goto again"
        ),
        format!("acquire; {read}; {write}; release"),
        format!("{read}; update accounts set balance = balance - 10 where balance >= 10"),
        "repeat 2; update accounts set balance = balance - 5; end".into(),
    ] {
        race(&mended).at_end("accounts.balance == 80").expect("verdict Safe");
    }
}

#[test]
fn two_decisions_that_miss_each_other_are_inconsistent() {
    let check = "select id from payments where amount == 10; if ok goto out";
    race(&format!("{check}; insert into payments set amount = 10; out:"))
        .expect("verdict Inconsistent data");
    race(&format!("{check}; job pay; insert into payments set amount = 10; out:"))
        .expect("verdict Duplicate work");
    race(&format!("{check}; job pay; insert into payments set id = 7, amount = 10; out:"))
        .expect("verdict Safe");
    let overdraws = "select balance as seen from accounts; if seen < 80 goto out; \
                     update accounts set balance = balance - 80; out:";
    race(overdraws).expect("corruption == 1");
}

#[test]
fn a_job_counts_when_its_row_is_committed() {
    let client = |program: &str| tables().client("client", "0s", program);
    let keyed = "repeat 2; job pay; insert into payments set id = 7 on conflict do nothing; end";
    client(keyed).expect("duplicate_work == 0 and missed_work == 0");
    client(&keyed.replace("do nothing", "do update set amount = 0")).expect("duplicate_work == 0");
    client("repeat 2; job pay; insert into payments; end").expect("duplicate_work == 1");
    let pays = || {
        client("begin; job pay; insert into payments; commit").edits("kill client before commit#1")
    };
    pays().expect("missed_work == 1");
    pays().edits("at 2s restart client").expect("duplicate_work == 0 and missed_work == 0");
}

#[test]
fn a_retry_of_a_statement_that_was_applied_is_duplicate_work() {
    let retries = |statement: &str| {
        let program = format!("again:; {statement}; if timeout goto again");
        tables()
            .row("accounts", &[])
            .client("client", "0s", &program)
            .edits("drop postgres>client#1")
    };
    retries("insert into payments").expect("duplicate_work == 1");
    retries("update accounts set balance = balance + 1").expect("duplicate_work == 1");
    retries("update accounts set balance = 1").expect("verdict Safe");
    retries("insert into payments set id = 7").expect("verdict Safe");
}

#[test]
fn two_workers_on_one_row_do_duplicate_work() {
    let handling = format!("job send; write sent = row; {FINISH}");
    workers(PICK, &handling).expect("duplicate_work == 2; verdict Duplicate work");
    workers(PICK, &format!("{CLAIM}; {handling}")).expect("verdict Safe");
    let locked = format!("begin; {PICK} for update skip locked");
    let case = workers(&locked, &format!("{handling}; commit"));
    case.expect("verdict Safe; skip worker-b value 1");
    let said = log(&case.run());
    assert!(
        said.contains("skips row 1 of the jobs table for Worker B, because Worker A has locked it")
    );
    assert!(
        said.contains("writes row 1 of the jobs table for Worker A (state = 2, due = 0)"),
        "{said}"
    );
}

#[test]
fn a_row_that_stays_claimed_is_half_finished_until_another_worker_takes_it() {
    let crash = "kill worker-a before work#1";
    workers(PICK, &format!("{CLAIM}; work 1s; {FINISH}")).edits(crash).expect("torn_sections == 1");
    let free = "state < 2 and due < now";
    let claim = format!("update jobs set state = 1, due = now + 5000 where id == row and {free}");
    let handling =
        format!("{claim}; if not ok goto next; work 1s; job send; write sent = row; {FINISH}");
    let reclaims = workers(&format!("select id as row from jobs where {free}"), &handling);
    reclaims.edits(crash).at_end("count(jobs where state == 2) == 2").expect("verdict Safe");
}

#[test]
fn a_row_that_is_deleted_before_its_job_is_missed_in_a_crash() {
    let pops = "delete from jobs where id == row; if not ok goto next; job send; write sent = row";
    workers(PICK, pops).expect("verdict Safe");
    workers(PICK, pops).edits("kill worker-a before job#1").expect("missed_work == 1");
}

#[test]
fn a_row_that_the_relay_has_gone_past_is_missed() {
    let relay = "let last = 0; loop; select id as last from jobs where id > last; if not ok goto wait; \
                 job send; write sent = last; wait:; sleep 1s; end";
    let case = |slow: &str| {
        let first = format!("begin; insert into jobs; work {slow}; commit");
        let case = tables().client("client-a", "0s", &first).client("relay", "0s", relay);
        case.client("client-b", "500ms", "insert into jobs")
    };
    case("3s").expect("missed_work == 1; verdict Missed work");
    case("100ms").expect("verdict Safe");
    let unnamed = case("3s").client("relay", "0s", &relay.replace("job send;", ""));
    unnamed.expect("missed_work == 1");
}

#[test]
fn a_client_that_takes_some_rows_does_not_owe_the_others() {
    let books = format!("repeat 1; {PICK}; job book; {FINISH}; end");
    let case = tables().row("jobs", &[]).row("jobs", &[]).client("client", "0s", &books);
    case.expect("missed_work == 0");
}

#[test]
fn a_relay_that_repeats_a_harmless_write_survives_every_crash() {
    let relay = format!(
        "loop; {PICK}; if not ok goto wait; write sent = row; {FINISH}; wait:; sleep 1s; end"
    );
    let case = tables().row("jobs", &[]).row("jobs", &[]).client("relay", "0s", &relay).until("6s");
    case.expect("after every crash torn_sections + missed_work + duplicate_work == 0");
}

#[test]
fn a_failover_loses_the_rows_that_the_standby_lacks() {
    let case = |program: &str, edits: &str| {
        let case = tables().set("postgres.standby", "yes").client("client", "0s", program);
        case.edits(edits)
            .edits("at 1s fail-over postgres to standby")
            .at_end("count(payments) == 1")
    };
    let (pays, lags) = ("job pay; insert into payments", "at 0s cut postgres standby");
    case(pays, "").expect("verdict Safe");
    case(pays, lags).expect("lost_commits == 1 and final_broken == 1; verdict Commit lost");
    case(&format!("sleep 2s; {pays}"), lags).expect("lost_commits == 1");
}

#[test]
fn a_wait_behind_a_dead_transaction_is_an_outage() {
    let case = |holder: &str, waiter: &str| {
        let case = Case::new(&[("x", 0)]).system("postgres").client("holder", "0s", holder);
        case.client("waiter", "2s", waiter)
    };
    let (holder, dies) = ("begin; lock-row x; work 1h", "at 1s power-off holder");
    let patient = || case(holder, "write x = 1").set("request.timeout", "1h");
    patient().edits(dies).expect("stalled == 1; verdict No progress");
    patient().expect("stalled == 0");
    case(holder, "repeat 3; write x = 1; end")
        .edits(dies)
        .expect("stalled == 1; verdict No progress");
    let pool = case("begin; work 1h", "write x = 1").set("request.timeout", "1h");
    let pool = pool.set("pool.mode", "transaction").set("pool.size", "1").edits(dies);
    pool.expect("stalled == 1");
    let said = headline(&pool.run()).rest;
    assert!(
        said.contains("needs a session of the pool, and Holder keeps it although it is down"),
        "{said}"
    );
}

#[test]
fn a_deadlocks_victim_counts_unless_it_tries_again() {
    let case = |after: &str| {
        let program = |a: &str, b: &str| {
            format!(
                "again:; begin; write {a} = 1; work 500ms; write {b} = 1 within 5s; commit; {after}"
            )
        };
        let case = Case::new(&[("x", 0), ("y", 0)]).system("postgres");
        case.client("client-a", "0s", &program("x", "y")).client(
            "client-b",
            "10ms",
            &program("y", "x"),
        )
    };
    case("").expect("stalled == 1; verdict Deadlock");
    case("if not ok goto again").expect("deadlock postgres; stalled == 0; verdict Safe");
}

#[test]
fn a_task_with_its_own_connection_can_wait_for_its_client() {
    let case = |connections: &str| {
        let main =
            "let finished = 0; begin; acquire; wait:; sleep 5s; if not finished goto wait; commit";
        let case = Case::new(&[("x", 0)]).system("postgres").client("request", "0s", main);
        let case = case.task("request", "work", "sleep 1s; write x = 1; let finished = 1");
        let case = case.set("pool.mode", "transaction").set("request.timeout", "1h");
        case.set("postgres.connections", connections)
    };
    case("per-task").set("pool.size", "1").expect("x == 0 and stalled == 1; verdict No progress");
    case("per-task")
        .set("pool.size", "2")
        .expect("accept request before commit request; verdict Safe");
    case("shared").set("pool.size", "1").expect("commit request before accept request");
    // A crash closes every connection.
    let holds = Case::new(&[]).system("postgres").set("postgres.connections", "per-task");
    let holds = holds.client("client", "0s", "sleep 1h").task("client", "work", "acquire");
    holds.edits("at 1s kill client").expect("free client at 1.05s");
}

#[test]
fn a_job_that_gives_up_before_its_row_commits_is_missed() {
    let case = |ending: &str, worker: &str| {
        let web = format!("begin; insert into jobs set id = 1; work 2s; {ending}");
        tables().client("web", "0s", &web).client("worker", "1s", worker)
    };
    let update = "update jobs set state = 1 where id == 1";
    let look = format!("select state from jobs where id == 1; if not ok goto out; {update}; out:");
    case("commit", &format!("job run; {look}")).expect("verdict Missed work");
    case("commit", &format!("job run; {update}")).expect("verdict Missed work");
    case("rollback", &format!("job run; {look}")).expect("verdict Safe");
    for healthy in [
        format!("repeat 2; job run; {look}; sleep 20s; end"),
        format!("job run; {look}; sleep 2s; select state from jobs where id == 1"),
        format!("job run; {look}; insert into jobs set id = 1 on conflict do nothing"),
    ] {
        case("commit", &healthy).expect("verdict Safe");
    }
    // A job that takes any row, or runs in each period, may not have been meant for this one.
    for open in [
        &format!("job run every 10s; {look}"),
        "job run; update jobs set state = 1 where state == 0",
    ] {
        case("commit", open).expect("verdict Cannot tell");
        case("commit", open).at_end("jobs.state == 1").expect("verdict Wrong data");
    }
}

#[test]
fn a_write_that_waits_misses_the_row_that_replaces_its_own() {
    let case = |first: &str, second: &str| {
        let program = |rest| format!("begin; delete from jobs; {rest}; work 1s; commit");
        let case = tables().row("jobs", &[]).client("client-a", "0s", &program(first));
        case.client("client-b", "500ms", &program(second))
    };
    let (replace, pay) = ("insert into jobs set id = 1", "insert into payments");
    case(replace, pay).expect("corruption == 1; verdict Inconsistent data");
    let said = headline(&case(replace, pay).run()).rest;
    assert!(said.starts_with("Client B waited for a row and then found none"), "{said}");
    case("", pay).expect("verdict Safe");
    case(replace, "").expect("verdict Safe");
    case(replace, &format!("{pay}; delete from jobs")).expect("verdict Safe");
}

#[test]
fn a_doubled_job_is_duplicate_work_whichever_worker_finishes_first() {
    let program = |span: &str| {
        format!(
            "update jobs set due = now; job backup; work {span}; write sent = 1; delete from jobs"
        )
    };
    for span in ["100ms", "1s"] {
        let case = tables().row("jobs", &[]).client("worker-a", "0s", &program("1s"));
        case.client("worker-b", "500ms", &program(span)).expect("verdict Duplicate work");
    }
}

#[test]
fn an_ignored_unique_violation_is_a_write_never_applied() {
    let insert = "insert into payments set id = 7, amount = now";
    race(insert).expect("verdict Write never applied");
    race(&format!("{insert}; read sent; if ok goto out; out:"))
        .expect("verdict Write never applied");
    for meant in [
        &format!("{insert}; if not ok goto out; out:"),
        &format!("{insert}; if rowcount == 0 stop"),
        &format!("{insert}; let n = rowcount; if n == 0 stop"),
        &format!("begin; {insert}; commit; if rejected goto out; out:"),
        &format!("{insert} on conflict do nothing"),
        "insert into payments set id = 7, amount = 1",
        "begin; insert into payments set id = 7, amount = 1; work 1s; commit",
    ] {
        race(meant).expect("verdict Safe");
    }
}

#[test]
fn a_delete_that_only_makes_room_leaves_the_job_to_the_next_write() {
    race("job load; delete from payments; work 1s; insert into payments set amount = 1")
        .expect("verdict Duplicate work");
    race("job close; delete from accounts; insert into jobs set state = 2")
        .expect("duplicate_work == 0");
}
