//! Designs that need no lock: a unique key, an idempotency key, an outbox and a lock table.

use std::collections::BTreeSet;

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Run, compile};
use lockscope_core::search::CrashSearch;
use lockscope_core::systems::Registry;

use crate::support::postgres::{assert_shows, database, deposits};
use crate::support::{Case, count};

/// The run of every crash point. The crashed client restarts.
fn crashes(case: &Case) -> Vec<Run> {
    let mut search =
        CrashSearch::new(&case.run().compiled, Registry::standard()).expect("it compiles");
    let runs: Vec<Run> = search.by_ref().map(|(_, run)| run).collect();
    assert!(search.untried() == 0 && runs.iter().all(|run| count(run, "crash") == 1));
    assert!(runs.len() >= 10, "{}", runs.len());
    runs
}

/// The values that a node has accepted, in order.
fn accepted(run: &Run, node: &str) -> Vec<i64> {
    let there = run.record.events.iter().filter(|e| Some(e.node) == run.names().find(node));
    let notes = there.filter_map(|event| event.note());
    notes
        .filter(|note| matches!(note, Testimony::Accept(..)))
        .filter_map(Testimony::value)
        .collect()
}

fn workers(n: usize, program: &str) -> Case {
    let add = |case: Case, index| case.client(&format!("worker-{index}"), "0s", program);
    (0..n).fold(database(), add)
}

#[test]
fn n_workers_make_one_row_and_n_minus_one_conflicts() {
    for (n, clause) in [2, 5, 20].into_iter().flat_map(|n| [(n, ""), (n, "on conflict do nothing")])
    {
        let program = format!(
            "begin; insert into invoices set id = 7 {clause}; if not ok goto out; job invoice; out:; commit"
        );
        let case = workers(n, &program).table("invoices", "").set("link.jitter", "30ms");
        let run = case.shows("duplicate_work == 0 and grants == 0");
        assert_eq!(["insert", "job", "conflict"].map(|kind| count(&run, kind)), [1, 1, n - 1]);
    }
}

#[test]
fn the_next_worker_gets_the_key_if_the_first_crashes_before_its_commit() {
    workers(3, "begin; insert into invoices set id = 7; commit")
        .table("invoices", "")
        .edits("kill worker-0 before commit#1")
        .shows("rollback worker-0 before insert worker-1 before commit worker-1 before conflict worker-2");
}

/// Stores the result under key 7, in the transaction that makes the deposit.
const KEYED_DEPOSIT: &str = "again:; begin; \
    insert into requests set id = 7 on conflict do nothing; if refused goto known; \
    lock-row balance; read balance; job deposit; write balance = balance + 10; \
    update requests set result = balance + 10 where id == 7; \
    known:; select result from requests where id == 7; commit; if not ok goto again; \
    write receipt = result";

fn payment(program: &str) -> Case {
    database()
        .table("requests", "result")
        .outside("customer", "receipt")
        .client("client-a", "0s", program)
}

#[test]
fn an_idempotency_key_gives_one_charge_and_one_result_at_every_crash_point() {
    let alone = crashes(&payment(KEYED_DEPOSIT));
    assert!(alone.iter().any(|run| count(run, "conflict") == 1));
    let racing = crashes(&payment(KEYED_DEPOSIT).client("client-b", "150ms", KEYED_DEPOSIT));
    for run in alone.iter().chain(&racing) {
        assert_eq!(accepted(run, "postgres"), [110], "{:?}", run.compiled.edits);
        assert_eq!(BTreeSet::from_iter(accepted(run, "customer")), [110].into());
        assert!(!run.judgement.verdict.harmed(), "{:?}", run.compiled.edits);
    }
}

#[test]
fn a_retry_after_a_lost_reply_charges_twice_under_a_lock_and_once_with_a_key() {
    let locked = "again:; begin; acquire; read balance; job deposit; write balance = balance + 10; \
                  commit; if not ok goto again";
    payment(locked)
        .edits("drop postgres>client-a#5")
        .shows("balance == 120 and duplicate_work == 1");
    for reply in 1..=8 {
        payment(KEYED_DEPOSIT)
            .edits(&format!("drop postgres>client-a#{reply}"))
            .shows("balance == 110 and receipt == 110 and duplicate_work == 0");
    }
}

#[test]
fn a_key_does_not_cover_a_charge_outside_its_transaction() {
    let case = payment(&KEYED_DEPOSIT.replace("lock-row balance;", ""));
    let runs = crashes(&case.set("postgres.cells", "outside"));
    assert!(runs.iter().any(|run| accepted(run, "resource") == [110, 120]));
}

const OUTBOX_DEPOSIT: &str = "begin; insert into requests set id = $; \
    insert into outbox set amount = $; \
    lock-row balance; read balance; write balance = balance + $; commit";

/// Each message is a job, so that the judge counts a second delivery.
const PUBLISH: &str = "if amount == 20 goto b; job message-a; write message = amount; goto sent; \
                       b:; job message-b; write message = amount; sent:";

fn outbox(relay: &str) -> Case {
    deposits(OUTBOX_DEPOSIT)
        .table("requests", "")
        .table("outbox", "amount; sent")
        .outside("broker", "message")
        .client("relay", "1500ms", relay)
}

fn marking_relay() -> String {
    format!(
        "repeat 4; begin; \
         select id as row, amount from outbox where sent == 0 limit 1 for update skip locked; \
         if not ok goto idle; {PUBLISH}; if not ok goto idle; \
         update outbox set sent = 1 where id == row; idle:; commit; sleep 1s; end"
    )
}

fn without_restart(run: &Run) -> Run {
    let crash = [run.compiled.edits[0].to_string()];
    Run::of(compile(&run.compiled.scenario, &crash, &Registry::standard()).expect("it compiles"))
}

#[test]
fn an_outbox_gives_a_message_for_every_commit_and_none_without_at_every_crash_point() {
    let restarted = crashes(&outbox(&marking_relay()));
    let of_writers = restarted.iter().filter(|run| run.compiled.edits[0].target.node() != "relay");
    let left_down: Vec<Run> = of_writers.map(without_restart).collect();
    let mut outcomes = BTreeSet::new();
    for run in restarted.iter().chain(&left_down) {
        let messages = accepted(run, "broker");
        let distinct = BTreeSet::from_iter(messages.iter().copied());
        let (sum, repeats) = (distinct.iter().sum::<i64>(), messages.len() - distinct.len());
        assert_shows(run, &format!("balance == 100 + {sum} and duplicate_work == {repeats}"));
        outcomes.insert((sum, repeats));
    }
    assert_eq!(outcomes, [(10, 0), (20, 0), (30, 0), (30, 1)].into());
}

#[test]
fn a_poller_that_asks_for_higher_ids_misses_the_row_that_commits_late() {
    let poller = format!(
        "let last = 0; repeat 8; select id as last, amount from outbox where id > last; \
         if not ok goto idle; {PUBLISH}; idle:; sleep 1s; end"
    );
    for (relay, messages) in [(poller, &[20][..]), (marking_relay(), &[20, 10])] {
        let run = outbox(&relay).edits("pause client-a before lock-row#1 for 2s").shows(
            "insert client-a#2 value 1 before select relay value 2 before commit client-a; balance == 130",
        );
        assert_eq!(accepted(&run, "broker"), messages);
    }
}

#[test]
fn two_relays_skip_each_others_rows() {
    outbox(&marking_relay())
        .client("second", "1550ms", &marking_relay())
        .shows("select relay value 1 before select second value 2 before commit relay; duplicate_work == 0");
}

#[test]
fn a_lock_row_outlives_its_crashed_owner_unless_it_has_an_expiry() {
    for (on_conflict, balance) in
        [("nothing", 100), ("update set expires = now + 5000 where expires < now", 120)]
    {
        deposits(&format!(
            "loop; insert into locks set id = 1, expires = now + 5000 on conflict do {on_conflict}; \
             if ok goto mine; sleep 2s; end; \
             mine:; read balance; work 1s; write balance = balance + $; delete from locks"
        ))
        .table("locks", "expires")
        .edits("at 1s kill client-a")
        .shows(&format!("conflict client-b; balance == {balance}"));
    }
}
