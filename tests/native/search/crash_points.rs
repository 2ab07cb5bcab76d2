//! The crash points of a program, and the assertions about them.

use std::collections::BTreeSet;

use lockscope_core::run::{MOST_EDITS, Run};
use lockscope_core::search::CrashMoment::{Before, InFlight};
use lockscope_core::sim::Micros;
use lockscope_lesson::{Assertion, cells_at_end};

use crate::support::{Case, count};

const DEPOSIT: &str = "acquire; read balance; job deposit; write balance = balance + 10; release";

fn account(program: &str) -> Case {
    Case::new(&[("balance", 100), ("sent", 0)]).client("client-a", "0s", program)
}

fn failure(case: &Case, assertion: &str) -> String {
    let run = case.run();
    Assertion::parse(assertion, run.names())
        .expect(assertion)
        .test_with_searches(&run)
        .expect_err(assertion)
}

#[test]
fn a_lock_does_not_keep_a_restarted_client_from_depositing_again() {
    let runs = account(DEPOSIT).crashes();
    let harmful = runs.iter().filter(|(_, run)| run.judgement.verdict.harmed());
    let ms = Micros::from_millis;
    assert_eq!(
        harmful.map(|(point, _)| point.moment).collect::<Vec<_>>(),
        [Before("release", 1), InFlight("write", ms(200)), InFlight("release", ms(300))]
    );
    account(DEPOSIT).expect("3 of 9 crashes do harm; after every crash balance >= 110");
    assert_eq!(failure(&account(DEPOSIT), "0 of 9 crashes do harm"), "3 of 9 crashes do harm");
    assert_eq!(
        failure(&account(DEPOSIT), "after every crash balance == 110"),
        "balance == 120 with `kill client-a before release#1; at 1300ms restart client-a`"
    );
}

#[test]
fn every_run_has_one_crash_and_one_restart() {
    let edits =
        "at 10ms kill client-a; at 5s restart client-a; pause client-a before write#1 for 1s";
    for system in ["lease", "redis", "redlock", "zookeeper"] {
        for (point, run) in account(DEPOSIT).system(system).edits(edits).crashes() {
            assert_eq!(
                [count(&run, "crash"), count(&run, "restart")],
                [1, 1],
                "{system} {point:?}"
            );
        }
    }
}

#[test]
fn a_crash_falls_between_two_instructions_of_one_instant() {
    let email = account("read sent; if sent goto out; job email; begin; write sent = 1; out:");
    email.expect("2 of 6 crashes do harm");
    email
        .edits("crash client-a before write#1")
        .expect("job client-a before crash client-a; no write client-a");
}

#[test]
fn a_crash_at_any_time_ends_like_one_of_the_points() {
    let program =
        "read balance; work 70ms; write balance = balance + 10; read sent; write sent = sent + 1";
    let outcome = |run: &Run| {
        (cells_at_end(run), Vec::from_iter(run.judgement.verdict.harms().map(|harm| harm.key())))
    };
    let points: BTreeSet<_> = account(program).crashes().iter().map(|c| outcome(&c.1)).collect();
    let timed = (0..470).step_by(5).map(|ms| {
        let edits = format!("at {ms}ms kill client-a; at {}ms restart client-a", ms + 1_000);
        outcome(&account(program).edits(&edits).run())
    });
    assert_eq!(points, timed.collect());
    assert_eq!(points.len(), 3);
}

#[test]
fn an_incomplete_search_proves_nothing() {
    let full = account(DEPOSIT).edits(&"set lease.ttl 9s;".repeat(MOST_EDITS));
    assert!(failure(&full, "after every crash balance > 0").contains("9 crashes left"));
}
