//! A saga as a program: A moves $10 from the account to another bank, in three steps.
//!
//! Each step is an entry in another service, and its compensation is a second entry there. The
//! money in the account is `balance - debit + undo_debit`.

use lockscope_core::run::ResourceSpec;

use crate::support::Case;

const STEPS: [&str; 3] = ["debit", "clearing", "credit"];
const RETRY: &str = "if timeout goto start; if closed goto start";
const COMPLETED: &str =
    "debit + clearing + credit == 30 and undo_debit + undo_clearing + undo_credit == 0";
const COMPENSATED: &str =
    "undo_debit == debit and undo_clearing == clearing and undo_credit == credit";
const UNHARMED: &str =
    "corruption + lost_updates + torn_sections + invariant_broken + duplicate_work == 0";

/// Every write is a section of its own, because a saga promises no atomicity across its steps.
fn coordinator() -> String {
    // A rejection means either that the step has failed or that it ran before. The read tells which.
    let forward = STEPS.map(|step| {
        format!(
            "begin; job {step}; write {step} = 10 where {step} == 0 and {step}_open; {RETRY};
             begin; read {step}; {RETRY}; if {step} == 0 goto fail;"
        )
    });
    let mut backward = STEPS.map(|step| {
        format!(
            "begin; job undo_{step};
             write undo_{step} = 10 where undo_{step} == 0 and {step} > 0; {RETRY};"
        )
    });
    backward.reverse();
    format!(
        "start:; begin; read undoing; {RETRY}; if undoing goto undo; {} goto finish;
         fail:; begin; insert undoing = 1; {RETRY};
         undo:; {}
         finish:; begin; insert finished = 1; {RETRY}",
        forward.concat(),
        backward.concat()
    )
}

/// The node `resource` is the saga's log.
fn saga(program: &str, failing: &str) -> Case {
    let mut case = Case::new(&[("undoing", 0), ("finished", 0)])
        .invariant(&format!("not finished or ({COMPLETED}) or ({COMPENSATED})"))
        .client("client-a", "0s", program);
    for (service, step) in ["account", "clearing-house", "other-bank"].into_iter().zip(STEPS) {
        let open = i64::from(step != failing);
        let cells = [(step.into(), 0), (format!("undo_{step}"), 0), (format!("{step}_open"), open)];
        let balance = (service == "account").then(|| ("balance".into(), 100));
        let cells = cells.into_iter().chain(balance).collect();
        case.scenario
            .resources
            .insert(service.into(), ResourceSpec { label: None, cells, lock: None });
    }
    case
}

#[test]
fn after_every_crash_each_step_runs_once() {
    saga(&coordinator(), "").expect(&format!(
        "after every crash finished and {COMPLETED}; after every crash {UNHARMED}"
    ));
}

#[test]
fn after_every_crash_and_failing_step_compensations_equal_completed_steps() {
    for (completed, failing) in STEPS.into_iter().enumerate() {
        saga(&coordinator(), failing).expect(&format!(
            "after every crash finished and debit + clearing + credit == 10 * {completed};
             after every crash {COMPENSATED}; after every crash {UNHARMED}"
        ));
    }
}

#[test]
fn a_lost_request_or_reply_changes_nothing() {
    for link in ["client-a>account", "account>client-a", "client-a>resource", "resource>client-a"] {
        for number in 1..=3 {
            let case = saga(&coordinator(), "credit").edits(&format!("drop {link}#{number}"));
            case.expect(&format!(
                "lose client-a; finished and debit == 10; {COMPENSATED}; {UNHARMED}"
            ));
        }
    }
}

#[test]
fn another_client_sees_a_debit_that_is_later_undone() {
    let case = saga(&coordinator(), "credit").client("client-b", "300ms", "read debit");
    case.expect(&format!("learn client-b value 10; undo_debit == 10; {UNHARMED}"));
}

#[test]
fn a_coordinator_that_forgets_its_decision_pays_out_refunded_money() {
    // The other bank opens while the coordinator is down.
    let run = |program: &str| {
        saga(program, "credit").client("client-b", "1500ms", "write credit_open = 1")
    };
    run(&coordinator()).expect(&format!("after every crash {UNHARMED}"));
    run(&coordinator().replace("if undoing goto undo;", ""))
        .edits("kill client-a before insert#2; at 2s restart client-a")
        .expect("credit == 10 and undo_debit == 10 and invariant_broken == 1");
}

#[test]
fn the_judge_finds_a_missing_and_a_repeated_compensation() {
    let missing = coordinator().replace("fail:", "fail:; goto finish");
    saga(&missing, "credit").expect("invariant_broken == 1");
    saga(&coordinator().replace("undo_debit == 0 and", ""), "credit")
        .expect("duplicate_work == 0; 4 of 42 crashes do harm");
}
