//! Tests of how the judge groups operations into sections. A task's reads count regardless of where
//! its lock begins and ends. Two tasks of one client are separate workers.

use lockscope_core::judge::{CellId, Testimony, Verdict};
use lockscope_core::run::Run;
use lockscope_core::sim::ProcId;

use crate::support::{Case, Draws, lines, replaying, seeds};

fn harm(v: &Verdict) -> (u64, u64) {
    (v.lost_updates, v.corruption)
}

/// Two clients with the same program, the second half a second later.
fn two(program: &str) -> Case {
    Case::new(&[("x", 0), ("y", 0), ("limit", 9)])
        .client("client-a", "0s", program)
        .client("client-b", "500ms", program)
}

#[test]
fn an_update_is_lost_wherever_the_lock_begins_and_ends() {
    for program in [
        // In order: a read before the lock, writes after the release, a lock given up, no lock.
        "read x; acquire; work 1s; write x = x + 1; release",
        "acquire; read x; release; work 1s; write x = x + 1",
        "acquire; read x; release; work 1s; acquire; write x = x + 1; release",
        "acquire; read x; give-up; work 12s; write x = x + 1",
        "read x; work 1s; write x = x + 1",
        // The value goes through another local, and through another cell.
        "read x as old; let new = old + 1; acquire; work 1s; write x = new; release",
        "read x; acquire; write y = 1; release; acquire; work 1s; write x = x + 1; release",
        // A decision that was made before the lock.
        "read x; if x == 1 goto out; acquire; work 1s; write x = 1; release; out:",
    ] {
        assert_eq!(harm(&two(program).verdict()), (1, 1), "{program}");
    }
}

#[test]
fn a_condition_on_the_version_holds_for_what_was_read_before_the_lock() {
    let program = "read x; acquire; work 1s; write x = x + 1 where version; release";
    let run = two(program).run();
    let v = &run.judgement.verdict;
    assert_eq!((harm(v), v.legit_rejected), ((0, 0), 0));
    let count = |kind| {
        run.record.events.iter().filter(move |e| lockscope_core::run::event::kind(e) == kind)
    };
    assert_eq!((count("accept").count(), count("reject").count()), (1, 1));
}

#[test]
fn half_a_change_is_seen_where_its_other_half_is_written_after_the_release() {
    let transfer = "acquire; read x; read y; write x = x - 5; release; work 1s; write y = y + 5";
    let case = |reader: &str| {
        Case::new(&[("x", 10), ("y", 0)])
            .client("client-a", "0s", transfer)
            .client("client-b", "700ms", reader)
    };
    assert_eq!(case("acquire; read x; read y; release").verdict().corruption, 1);
    assert_eq!(case("sleep 2s; acquire; read x; read y; release").verdict().corruption, 0);
}

#[test]
fn what_is_read_again_or_not_used_does_no_harm() {
    for program in [
        // Each round reads anew.
        "repeat 3; acquire; read x; write x = x + 1; release; sleep 300ms; end",
        "repeat 3; read x; write x = x + 1; sleep 2s; end",
        "read x; acquire; read x; work 1s; write x = x + 1; release",
        // Two locks for two cells, in turn, with one local for both.
        "repeat 3; acquire; read x as v; write x = v + 1; release; acquire; read y as v; \
         write y = v + 1; release; end",
        // Each round uses a value that never changes.
        "read limit; repeat 3; acquire; read x; write x = x + limit; release; end",
        // Polling for a change.
        "again:; read x; if x == 0 goto go; if x > 1 goto out; sleep 100ms; goto again; go:; out:",
        // A rejected optimistic attempt reads again.
        "again:; read x; read y; work 200ms; write x = x + y + 1 where version; if rejected goto again",
        // Blind writers.
        "acquire; write x = 7; release; sleep 1s; acquire; write x = 8; release",
    ] {
        let v = two(program).verdict();
        assert!(!v.harmed(), "{program}: {v:?}");
    }
}

#[test]
fn two_tasks_of_one_client_are_two_workers() {
    for (lock, unlock) in [("", ""), ("acquire; ", "; release")] {
        let work = |local: &str| {
            format!("{lock}read x as {local}; work 1s; write x = {local} + 1{unlock}")
        };
        let v = Case::new(&[("x", 0)])
            .invariant("x == done")
            .client("client-a", "0s", &format!("{}; sleep 2s", work("a")))
            .task("client-a", "second", &format!("sleep 200ms; {}", work("b")))
            .verdict();
        assert_eq!((harm(&v), v.invariant_broken), ((1, 1), Some(1)), "{lock:?}");
    }
    // Tasks that take turns, as under a local mutex, do not conflict.
    let v = Case::new(&[("x", 0)])
        .client("client-a", "0s", "read x as a; write x = a + 1; sleep 3s")
        .task("client-a", "second", "sleep 1s; read x as b; write x = b + 1")
        .verdict();
    assert_eq!(harm(&v), (0, 0));
}

#[test]
fn a_job_is_done_by_its_write_or_by_its_name() {
    let twice = |program: &str| two(program).verdict().duplicate_work;
    assert_eq!(twice("acquire; job mail; work 20ms; release"), Some(1));
    assert_eq!(twice("acquire; job mail; write x = 1; release"), Some(1));
    assert_eq!(twice("acquire; write x = 1; job mail; release"), Some(1));
    // The second client finds the first client's row and does nothing.
    assert_eq!(twice("acquire; job mail; insert x = 1; release"), Some(0));
    assert_eq!(
        twice("acquire; read x; if x == 1 goto out; job mail; write x = 1; out:; release"),
        Some(0)
    );
    let one = Case::new(&[]).client("client-a", "0s", "acquire; job mail; release");
    assert_eq!(one.verdict().duplicate_work, Some(0));
    // The write belongs to the last job that was named before it.
    assert_eq!(twice("acquire; job one; job two; write x = 1; release"), Some(2));
}

#[test]
fn a_refusal_teaches_what_it_refused_on() {
    let case = |second: &str| {
        Case::new(&[("stored", 1), ("valid", 1), ("dead", 0)])
            .client("client-a", "0s", "read stored; write valid = 2; work 2s; write stored = 2")
            .client("client-b", "1s", second)
            .verdict()
    };
    let by_refusal =
        "read stored; write valid = 2 where valid == stored; if ok goto end; write dead = 1; end:";
    assert_eq!(case(by_refusal).corruption, 1);
    let by_reading = "read stored; read valid; if valid == stored goto end; write dead = 1; end:";
    assert_eq!(case(by_reading).corruption, 1);
    // The client reads both cells again before it decides.
    let again = "read stored; write valid = 2 where valid == stored; if ok goto end; sleep 3s; \
                 read stored; read valid; if valid == stored goto end; write dead = 1; end:";
    assert_eq!(case(again).corruption, 0);
}

#[test]
fn a_look_at_one_cell_is_no_harm() {
    let case = |reader: &str| {
        Case::new(&[("status", 0), ("rows", 0)])
            .client(
                "client-a",
                "0s",
                "acquire; write status = 1; write rows = 9; work 1s; write status = 2; release",
            )
            .client("client-b", "700ms", reader)
            .verdict()
    };
    let result = |reader| (case(reader).corruption, case(reader).undecided);
    assert_eq!(result("read status"), (0, 0));
    // The second write of the status may be an update of its own.
    assert_eq!(result("read status; read rows"), (0, 1));
    assert_eq!(result("read status; write rows = status"), (0, 1));
}

/// A random program without jumps. It reads cells, then writes values that depend on all its reads.
/// An optional lock covers a random part. The whole program is one section.
fn random_program(draws: &mut Draws, task: usize) -> String {
    let mut cells = vec!["x", "y", "z"];
    let (mut lines, mut sum) = (Vec::new(), "1".to_string());
    for _ in 0..1 + draws.up_to(1) {
        let cell = cells.remove(draws.up_to(cells.len() as u64 - 1) as usize);
        lines.push(format!("read {cell} as {cell}{task}"));
        sum += &format!(" + {cell}{task}");
    }
    let reads = lines.len();
    for _ in 0..1 + draws.up_to(1) {
        lines.push(format!("write {} = {sum}", draws.pick(&["x", "y", "z"])));
    }
    if draws.up_to(3) > 0 {
        // A read after a release would start another section, so the release follows the reads.
        let end = reads + draws.up_to((lines.len() - reads) as u64) as usize;
        lines.insert(end, "release".into());
        lines.insert(draws.up_to(reads as u64) as usize, "acquire".into());
    }
    let work = |line: String| [format!("work {}ms", draws.up_to(900)), line];
    let lines: Vec<String> = lines.into_iter().flat_map(work).collect();
    lines.join("; ")
}

/// An operation: its worker, its cell, its position in the cell's history, and whether it writes.
type Done = ((ProcId, u16), CellId, u32, bool);

/// All reads and writes of a run. Writing version v has position 2v; reading it has position 2v +
/// 1.
fn operations(run: &Run) -> Vec<Done> {
    let events = run.record.events.iter();
    let done = events.filter_map(|event| match event.note()? {
        Testimony::Accept(op, _, version, _) => Some((op, version * 2, true)),
        Testimony::Learn(served) => match run.record.event(*served).note()? {
            Testimony::Serve(op, version, _) => Some((op, version * 2 + 1, false)),
            _ => None,
        },
        _ => None,
    });
    done.map(|(op, at, writes)| ((op.section.client, op.section.task), op.cell, at, writes))
        .collect()
}

/// Whether the history is serialisable. Tries every order of the workers.
fn one_after_the_other(done: &[Done]) -> bool {
    let mut workers: Vec<(ProcId, u16)> = done.iter().map(|d| d.0).collect();
    workers.sort_unstable();
    workers.dedup();
    let mut orders: Vec<Vec<(ProcId, u16)>> = vec![Vec::new()];
    for worker in &workers {
        let longer = |order: &Vec<_>| {
            (0..=order.len())
                .map(|at| [&order[..at], &[*worker], &order[at..]].concat())
                .collect::<Vec<_>>()
        };
        orders = orders.iter().flat_map(longer).collect();
    }
    orders.iter().any(|order| {
        let place = |worker| order.iter().position(|o| *o == worker);
        done.iter().all(|a| {
            let conflicts = |b: &&Done| a.0 != b.0 && a.1 == b.1 && (a.3 || b.3) && a.2 < b.2;
            done.iter().filter(conflicts).all(|b| place(a.0) < place(b.0))
        })
    })
}

/// Counts lost updates: writes over another worker's unread value, by a worker that had accessed
/// the cell before.
fn lost(done: &[Done]) -> u64 {
    let unread = done.iter().enumerate().filter(|(n, (worker, cell, at, writes))| {
        let before = || done[..*n].iter().filter(|d| d.1 == *cell);
        let other = before().any(|d| d.3 && d.2 + 2 == *at && d.0 != *worker);
        let own = || before().filter(|d| d.0 == *worker);
        *writes && other && own().next().is_some() && !own().any(|d| d.2 + 1 == *at)
    });
    unread.count() as u64
}

#[test]
fn the_judge_agrees_with_brute_force_on_random_programs() {
    let mut harmful = 0;
    for seed in seeds(400) {
        let mut draws = Draws::new(seed);
        let mut case = Case::new(&[("x", 0), ("y", 0), ("z", 0)]);
        for id in ["client-a", "client-b"] {
            let start = format!("{}ms", draws.up_to(1_500));
            // The process exits with its main task, so that task sleeps until the second is done.
            case = case.client(id, &start, &(random_program(&mut draws, 0) + "; sleep 30s"));
            if draws.up_to(1) == 0 {
                case = case.task(id, "second", &random_program(&mut draws, 1));
            }
        }
        let run = case.run();
        let (done, v) = (operations(&run), &run.judgement.verdict);
        // A task that writes a cell twice may mean two updates, which leaves the run undecided.
        assert_eq!(
            v.corruption + v.undecided == 0,
            one_after_the_other(&done),
            "{:?}",
            case.scenario.clients
        );
        if v.stale_accepted == 0 {
            // The judge also counts stale writes by workers that had not accessed the cell. `lost`
            // does not.
            assert_eq!(v.lost_updates, lost(&done), "{:?}", case.scenario.clients);
        }
        harmful += u64::from(v.corruption > 0);
    }
    assert!(replaying() || harmful > 50, "{harmful} of 400 did harm");
}

fn beside(first: &str, second: &str) -> Case {
    let case = Case::new(&[("x", 0), ("y", 0), ("z", 0)]);
    case.client("client-a", "0s", first).client("client-b", "700ms", second)
}

fn rounds(round: &str) -> String {
    format!("acquire; repeat 3; {round}; sleep 1s; end; release")
}

#[test]
fn others_may_come_between_the_rounds_of_a_loop() {
    for (round, other) in [
        ("read x; write y = x", "write x = 1"),
        ("read x; read y", "write x = 1; write y = 1"),
        ("write x = 1", "read x; write y = x"),
    ] {
        beside(&rounds(round), other).expect("corruption == 0; verdict Cannot tell");
        beside(&rounds(&format!("begin; {round}")), other).expect("verdict Safe");
    }
    let counts = || beside(&rounds("read x; write x = x + 1"), "read z");
    counts().edits("drop resource>client-a#2").expect("corruption == 0");
    counts().edits("drop client-a>resource#2").expect("corruption == 0");
}

#[test]
fn rounds_hide_no_harm() {
    for (first, second) in [
        (&*rounds("read x; work 1s; read y"), "write x = 1; write y = 1"),
        // A later round uses a read from before the loop.
        (
            "acquire; read x; repeat 2; read y; write z = x + y; sleep 1s; end",
            "write x = 1; write y = 1",
        ),
        // The loop only waits in the middle of an update.
        ("acquire; write x = 1; repeat 2; read z; sleep 1s; end; write y = 1", "read x; read y"),
    ] {
        beside(first, second).expect("verdict Inconsistent data");
    }
    beside(&rounds("read x; write y = x; work 1s; read x"), "write x = 1")
        .expect("verdict Cannot tell");
    let transaction = "begin; repeat 2; read x; read y; sleep 1s; end; commit";
    beside(transaction, "write x = 1").system("postgres").expect("verdict Inconsistent data");
}

#[test]
fn a_task_that_only_writes_begins_a_round_when_it_writes_a_cell_again() {
    let (writes, copies) = ("write x = 1; sleep 2s; write x = 2", "read x; write y = x");
    beside(writes, copies).expect("verdict Safe");
    beside(writes, "write x = 3").expect("verdict Lost update");
    beside(&format!("acquire; {writes}"), copies).expect("verdict Cannot tell");
    let takes_back = "read x; write x = x + 1; sleep 2s; write x = x";
    beside(takes_back, copies).expect("verdict Cannot tell");
    beside(takes_back, copies).at_end("y == x").expect("verdict Inconsistent data");
}

#[test]
fn a_rejected_write_is_made_once_its_retry_is_accepted() {
    let (adds, add) = ("sleep 2s; write x = x + 1 where version", "read x; write x = x + 1");
    for program in [
        format!("write y = 1; loop; read x; {adds}; until ok"),
        format!("job m; write y = 1; loop; read x; {adds}; until ok; read x; write y = x"),
        format!("acquire; write y = 1; loop; read x; {adds}; until ok; release"),
        format!("write y = 1; read x; loop; {adds}; if ok break; read x; end"),
        "acquire; write y = 1; loop; write x = 2 where x == 1; sleep 1s; until ok; release".into(),
        "loop; write y = 2 where x == 1; sleep 1s; until ok".into(),
    ] {
        beside(&program, add).expect("verdict Safe");
    }
    let both = "write z = 1; write x = 1";
    beside(&format!("write y = 1; loop; read x; read z; {adds}; until ok"), both)
        .expect("verdict Safe");
    let keeps_z =
        "write y = 1; read z; loop; read x; sleep 2s; write x = z where version; until ok";
    beside(keeps_z, both).at_end("x == z").expect("corruption == 1");
    for no_retry in [
        format!("write y = 1; repeat 2; read x; {adds}; end"),
        format!("loop; read x; read y; write y = y + 1; {adds}; until ok"),
    ] {
        beside(&no_retry, add).expect("torn_sections == 1");
    }
}

#[test]
fn a_second_read_does_not_excuse_a_write_from_the_first() {
    let add = "acquire; read x; write x = x + 1; release";
    for program in [
        "read x as old; sleep 3s; read x; write x = old + 1",
        "read x; let old = x; sleep 3s; repeat 2; read x; end; write x = old + 1 where version",
        "acquire; read x as a; release; sleep 3s; acquire; read x; write x = a + 1; release",
    ] {
        beside(program, add).expect("verdict Lost update");
        let said = lockscope_narrate::headline(&beside(program, add).run()).rest;
        assert!(said.contains("newer than the read that Client A used"), "{said}");
    }
    for program in [
        "read x as old; sleep 3s; read x; write x = x + old + 1",
        "read x; sleep 3s; if x == 0; read x; end; write x = x + 1",
        "sleep 3s; read x as old; write x = old + 1; read x; write x = old",
    ] {
        beside(program, add).expect("verdict Safe");
    }
}

#[test]
fn the_locals_decide_whether_a_write_is_still_to_come() {
    let torn = |rest: &str| {
        let case = beside(&format!("read z; write x = 1; sleep 3s; {rest}"), "read z");
        case.edits("at 2s kill client-a").verdict().torn_sections
    };
    assert_eq!(torn("if z == 1; sleep 1s; else; write y = 1; end"), 1);
    assert_eq!(torn("if not ok; stop; else; write y = 1; end"), 1);
    assert_eq!(torn("let z = 1; if z == 1; write y = 1; end"), 1);
    assert_eq!(torn("if z == 1; write y = 1; end"), 0);
    assert_eq!(torn("if rejected; write y = 1; end"), 0);
}

#[test]
fn a_write_in_any_branch_performs_a_job() {
    two("job m; read y; if y == 1; sleep 1s; else; write y = 1; end").expect("verdict Safe");
    two("read y; job m; if y == 0; write y = 1; end").expect("verdict Safe");
}

#[test]
fn a_transaction_outlasts_a_failed_condition() {
    let case = |rest: &str| {
        beside(&format!("begin; write x = 1 where x == 3; {rest}"), "read z").system("postgres")
    };
    case("write y = 1; read y; write z = 1; read y; write x = 2; commit")
        .at_end("done == 1")
        .expect("verdict Safe");
    case("commit; repeat 2; read y; write y = y + 1; end")
        .at_end("done == 2")
        .expect("verdict Safe");
}

#[test]
fn a_crash_after_the_undo_leaves_a_section_reverted() {
    let case = |undo: &str| {
        let mut case = beside("acquire; write x = 1; sleep 12s; renew; write y = 1", "read z");
        let client = case.scenario.clients.get_mut("client-a").unwrap();
        client.on.insert("undo".into(), lines(undo));
        case.set("renew.failure", "stop-and-undo").at_end("done == 0").edits("at 14s kill client-a")
    };
    case("write x = 0; sleep 5s").expect("final_broken == 0 and torn_sections == 0");
    case("sleep 5s; write x = 0").expect("torn_sections == 1");
    case("write z = 0; sleep 5s; write x = 0").expect("torn_sections == 1");
}

#[test]
fn a_crash_after_a_branch_tears_the_section_only_if_that_way_has_a_write() {
    for (branch, torn) in [
        ("if y == 1; write y = 2; end; sleep 5s", 0),
        ("if y == 0; sleep 5s; write y = 2; end", 1),
        ("if y == 1; sleep 1s; else; sleep 5s; write y = 2; end", 1),
        ("if y == 0; sleep 5s; else; write y = 2; end", 0),
    ] {
        let case = Case::new(&[("x", 0), ("y", 0)]).edits("at 3s kill client-a");
        let case = case.client("client-a", "0s", &format!("write x = 1; read y; {branch}"));
        assert_eq!(case.verdict().torn_sections, torn, "{branch}");
    }
}

#[test]
fn a_crash_at_the_first_line_of_an_else_follows_the_branches_in_it() {
    for (inner, torn) in [("y == 5", 0), ("y == 0", 1)] {
        let rest = format!("else; work 1s; if {inner}; write y = 1; end; end");
        let program = format!("write x = 1; read y; if y == 1; sleep 1s; {rest}");
        let case = Case::new(&[("x", 0), ("y", 0)]).client("client-a", "0s", &program);
        assert_eq!(case.edits("kill client-a before work#1").verdict().torn_sections, torn);
    }
}

#[test]
fn another_tasks_read_is_not_behind_a_value_from_another_cell() {
    Case::new(&[("x", 0), ("y", 0)])
        .client("client-a", "0s", "read y; sleep 3s; read x; write x = y")
        .task("client-a", "watcher", "read x as seen")
        .client("client-b", "500ms", "write x = 5")
        .expect("lost_updates == 0");
}
