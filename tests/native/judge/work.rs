//! Tests of pieces of work: their subjects, missed work, and what the verdict says about both.

use lockscope_core::sim::{Expr, Scanner};
use lockscope_narrate::{headline, log};

use crate::support::Case;

fn explanation(case: &Case) -> String {
    headline(&case.run()).rest
}

fn worker(program: &str) -> Case {
    Case::new(&[("x", 0)]).client("worker", "0s", program)
}

#[test]
fn a_subject_is_constant_only_if_every_way_gives_it_the_same_value() {
    let skipped = "read x; if x == 1; let order = 7; end; job receipt order";
    worker(skipped).expect("missed_work == 0");

    let receipt = |order: u32| {
        let subject = format!("let order = {order}; let next = order + 1");
        format!("{subject}; acquire within 1s; if not ok stop; job receipt next; work 5s; release")
    };
    worker(&receipt(41)).client("other", "1s", &receipt(42)).expect("missed_work == 1");
}

#[test]
fn a_subject_tells_the_rounds_of_a_job_apart() {
    let rounds =
        |job: &str| worker(&format!("let n = 0; repeat 3; let n = n + 1; {job}; sleep 10s; end"));
    rounds("job scrape").expect("duplicate_work == 2");
    rounds("job scrape n").expect("duplicate_work == 0; missed_work == 0; verdict Safe");
    rounds("job scrape every 10s").expect("duplicate_work == 0; missed_work == 0");
    rounds("job scrape every 20s").expect("duplicate_work == 1");
    let restarted = rounds("job scrape n").edits("at 15s kill worker; at 16s restart worker");
    assert_eq!(
        explanation(&restarted),
        "The worker crashed and restarted. The job “scrape” for 1 ran twice."
    );
}

#[test]
fn a_period_in_which_nobody_runs_the_job_is_missed() {
    let cron = || worker("loop; job report every 10s; sleep 10s; end");
    cron().expect("missed_work == 0");
    cron().edits("at 15s kill worker; at 41s restart worker").expect("missed_work == 2");
    let watched = cron().client("other", "0s", "sleep 1h").edits("at 15s kill worker");
    watched.expect("missed_work == 4; verdict Missed work");
}

#[test]
fn a_clock_that_steps_back_owes_no_period_before_the_first_job() {
    let cron = "loop; job report every 10s; write x = 1; sleep 9900ms; end";
    let early = worker(cron).until("30s").edits("at 1s clock worker -1h");
    early.expect("missed_work == 2");
    let told = log(&early.run()) + &explanation(&early);
    assert!(
        told.contains("for a period before the start of the run") && !told.contains("period -"),
        "{told}"
    );
    let late = worker(&format!("sleep 100s; {cron}")).until("130s");
    late.edits("at 101s clock worker -90s").expect("missed_work == 2");
}

#[test]
fn a_job_that_every_client_skips_is_missed() {
    let cron = "acquire within 500ms; if not ok goto skip; job mail; release; skip:";
    let crons = || Case::new(&[]).client("cron-a", "0s", cron).client("cron-b", "1s", cron);
    crons().edits("kill cron-a before job#1").expect("missed_work == 1; verdict Missed work");
    crons().edits("kill cron-a before acquire#1").expect("missed_work == 0");
}

#[test]
fn a_client_that_lives_but_cannot_reach_its_job_does_not_save_it() {
    let program = "acquire; sleep 30s; check; if lost goto idle; job report; idle:; sleep 1h";
    let pod = || Case::new(&[]).system("kubernetes").client("pod", "0s", program);
    pod().edits("at 1s cut pod api-server for 20s").expect("missed_work == 1");
    pod().until("20s").expect("missed_work == 0; verdict Safe so far");
}

#[test]
fn a_job_that_the_program_decides_against_is_not_owed() {
    worker("read x; if x == 0 goto out; job mail; out:").expect("missed_work == 0");
    worker("write x = 1; if ok goto out; job refund; write x = 0; out:").expect("missed_work == 0");
    worker("job pay; write x = 1 where x == 5").expect("missed_work == 0");
    let lost = worker("job pay; write x = 1").edits("drop worker>resource#1");
    lost.expect("missed_work == 1");
}

#[test]
fn a_write_that_never_arrives_is_not_called_safe() {
    worker("write x = 1").edits("drop worker>resource#1").expect("verdict Write never applied");
    worker("again:; write x = 1; if not ok goto again")
        .edits("drop worker>resource#1")
        .expect("verdict Safe");
}

#[test]
fn a_late_write_that_undoes_a_later_step_is_a_lost_update() {
    let saga = |cancel: &str| {
        worker(&format!("write x = 1; begin; {cancel}")).edits("delay worker>resource#1 by 10s")
    };
    saga("write x = 2").expect("x == 1 and lost_updates == 1");
    saga("write x = 2 where x == 1").expect("x == 1 and lost_updates == 1");
    saga("write x = 1").expect("lost_updates == 0");
    saga("again:; sleep 5s; write x = 2 where x == 1; if not ok goto again")
        .expect("x == 2; verdict Safe");
}

#[test]
fn the_verdict_tells_of_work_that_ran_in_vain() {
    let program = "acquire; job render; work 40s; write x = 1; release";
    let case = Case::new(&[("x", 0)])
        .set("resource.check", "token")
        .client("client-a", "0s", &program.replace("40s", "55s"))
        .client("client-b", "1s", program);
    case.expect("stale_rejected == 1 and duplicate_work == 0 and missed_work == 0");
    assert!(explanation(&case).ends_with("was started twice, but it took effect only once."));
}

#[test]
fn a_rejection_by_random_values_is_luck() {
    let program = "acquire; read x; work 8s; write x = x + 10; release";
    let mut case = Case::new(&[("x", 100)]).system("redis").set("lock.ttl", "5s");
    case = case.set("resource.check", "token").set("resource.reads", "token");
    for (id, start) in [("client-01", "0s"), ("client-02", "1s"), ("client-03", "2s")] {
        case = case.client(id, start, program);
    }
    case.expect("stale_rejected == 2; verdict Stale write rejected by luck");
    let said = explanation(&case);
    assert!(said.contains("random values without an order"), "{said}");
    assert!(said.contains("Client 01 and Client 03 ended without making their writes."), "{said}");
}

#[test]
fn a_write_before_the_job_line_does_not_perform_the_job() {
    let crashed = || {
        Case::new(&[("taken", 0), ("x", 0)])
            .client("first", "0s", "write taken = 1; job run; work 2s; write x = 1")
            .edits("at 1s kill first")
    };
    crashed().expect("verdict Missed work");
    crashed().client("second", "3s", "job run; write x = 1").expect("verdict Safe");
}

#[test]
fn a_subject_that_was_never_set_gets_a_hint() {
    let error = Expr::parse(&mut Scanner::new("next"), &[]).unwrap_err();
    assert!(error.message.ends_with("set it first, for example with `let next = 0`"));
}
