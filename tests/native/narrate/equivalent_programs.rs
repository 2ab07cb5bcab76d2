//! Programs that mean the same get the same headline, whatever faults strike them.

use lockscope_core::judge::{Finding, IntervalKind};
use lockscope_narrate::headline;

use crate::support::{Case, Draws, seeds, usual_or_full};

/// Up to two faults on two clients, with these names, and on their server.
fn faults(draws: &mut Draws, clients: [&str; 2], server: &str) -> String {
    let fault = |draws: &mut Draws| {
        let (client, at) = (draws.pick(&clients), draws.up_to(6000));
        let (span, number) = (100 + draws.up_to(12_000), 1 + draws.up_to(3));
        match draws.up_to(5) {
            0 | 1 => format!("at {at}ms pause {client} for {span}ms"),
            2 => format!("at {at}ms kill {client}"),
            3 => format!("delay {client}>{server}#{number} by {span}ms"),
            4 => format!("drop {client}>{server}#{number}"),
            _ => format!("drop {server}>{client}#{number}"),
        }
    };
    let (count, first, second) = (draws.up_to(2) as usize, fault(draws), fault(draws));
    let mut all = vec![first, second];
    // A message can have only one fault.
    all.dedup_by_key(|fault| fault.contains('>'));
    all[..count.min(all.len())].join(";")
}

fn redis() -> Case {
    Case::new(&[("x", 0)]).system("redis").set("redis.version", "redis-8.4")
}

#[track_caller]
fn assert_same_headline(one: &Case, other: &Case) {
    let [first, second] = [one, other].map(|case| headline(&case.run()));
    assert_eq!(first.word, second.word, "{:?}\n{}\n{}", one.edits, first.rest, second.rest);
}

const CLIENTS: [&str; 2] = ["client-a", "client-b"];

#[test]
fn a_swap_by_set_ifeq_and_a_swap_by_a_script() {
    const SWAPS: [&str; 2] = [
        "SET lock new IFEQ old PX 4000",
        "EVAL \"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('set', KEYS[1], \
         ARGV[2], 'PX', 4000) end return 0\" 1 lock old new",
    ];
    for seed in seeds(usual_or_full(150, 3000)) {
        let mut draws = Draws::new(seed);
        let test = draws.pick(&["if not ok stop", ""]);
        let released = draws.pick(&["new", "new", "old"]);
        let [before, after, start] = [5000, 5000, 6000].map(|most| 1 + draws.up_to(most));
        let edits = faults(&mut draws, CLIENTS, "redis-a");
        let [by_command, by_script] = SWAPS.map(|swap| {
            let program = |old: i64| {
                format!(
                    "old = {old}; new = old + 1; SET lock old NX PX 4000; if not ok stop; read x; \
                     work {before}ms; {swap}; {test}; work {after}ms; write x = x + 1; \
                     DELEX lock IFEQ {released}"
                )
            };
            let first = redis().client("client-a", "0s", &program(10));
            first.client("client-b", &format!("{start}ms"), &program(20)).edits(&edits)
        });
        assert_same_headline(&by_command, &by_script);
    }
}

/// A program that may give up on the lock before it does its job.
fn worker(draws: &mut Draws) -> String {
    let acquire = draws.pick(&["acquire", "acquire within 1s", "acquire within 6s"]);
    let rest = draws.pick(&["", "sleep 2m"]);
    let work = 1 + draws.up_to(12_000);
    format!(
        "{acquire}; if not ok stop; JOB; read x; work {work}ms; write x = x + 1; release; {rest}"
    )
}

#[test]
fn two_jobs_and_one_job_with_two_constant_subjects() {
    for seed in seeds(usual_or_full(150, 3000)) {
        let mut draws = Draws::new(seed);
        let programs = [worker(&mut draws), worker(&mut draws)];
        let edits = faults(&mut draws, CLIENTS, "lock-service");
        let with_jobs = |jobs: [&str; 2]| {
            Case::new(&[("x", 0)])
                .client("client-a", "0s", &programs[0].replace("JOB", jobs[0]))
                .client("client-b", "1s", &programs[1].replace("JOB", jobs[1]))
                .edits(&edits)
        };
        let subjects = with_jobs(["job mail 41", "order = 42; job mail order"]);
        assert_same_headline(&with_jobs(["job mail", "job bill"]), &subjects);
    }
}

#[test]
fn a_renaming_that_keeps_the_order_of_the_names() {
    for seed in seeds(usual_or_full(100, 2000)) {
        let with_names = |clients: [&str; 2], cell: &str, job: &str| {
            let mut draws = Draws::new(seed);
            let mut program =
                || worker(&mut draws).replace("JOB", job).replace(" x", &format!(" {cell}"));
            let case = Case::new(&[(cell, 0)]).client(clients[0], "0s", &program());
            let case = case.client(clients[1], "1s", &program());
            case.edits(&faults(&mut draws, clients, "lock-service"))
        };
        let renamed = with_names(["packer", "picker"], "stock", "job ship");
        assert_same_headline(&with_names(CLIENTS, "x", "job mail"), &renamed);
    }
}

#[test]
fn a_refused_release_in_one_task_does_not_end_another_tasks_hold() {
    const RELEASES: [&str; 2] = [
        "DELEX lock IFEQ 1",
        "EVAL \"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) \
         end return 0\" 1 lock 1",
    ];
    for seed in seeds(usual_or_full(40, 500)) {
        let mut draws = Draws::new(seed);
        let earlier_hold = draws.pick(&["SET lock 1 NX PX 1000", ""]);
        let (pause, release) = (2200 + draws.up_to(2500), draws.pick(&RELEASES));
        let booking = "sleep 2s; SET lock 2 NX PX 9000; read x; work 3s; write x = x + 1; \
            DELEX lock IFEQ 2";
        let main = format!("{earlier_hold}; sleep {pause}ms; {release}; sleep 9s");
        let run =
            redis().client("client-a", "0s", &main).task("client-a", "booking", booking).run();
        let beliefs = run.judgement.intervals.iter().filter(|one| one.kind == IntervalKind::Belief);
        let end = beliefs.map(|belief| belief.to).max().expect("the task holds the lock");
        assert!(end.0 >= 5_000_000, "the hold ends at {end:?}");
        let mut findings = run.judgement.findings.iter();
        assert!(!findings.any(|finding| matches!(finding, Finding::Outlived { .. })));
    }
}
