//! A program's own flaw comes before the limits of every lease, and an outage is no secret.

use lockscope_adversary::{Cause, Kind, NamedGoal, Search};
use lockscope_narrate::adversary as words;
use lockscope_state::workbench::adversary::worst_first;

use super::checks::{brief, searched};
use crate::support::Case;

const WORK: &str = "read x; if not ok stop; work 1s; write x = x + 1";
const LOOKS_THEN_SETS: &str =
    "loop; GET lock as v; if refused break; sleep 1s; end; SET lock me PX 20000";
const SETS: &str = "loop; SET lock me NX PX 20000; if ok break; sleep 1s; end";

fn on_redis(clients: usize, acquire: &str, release: &str) -> Case {
    let mut case = Case::new(&[("x", 0)]).system("redis").set("redis.version", "redis-8.4");
    for (index, id) in ["client-a", "client-b", "client-c"][..clients].iter().enumerate() {
        let program = format!("let me = {}; {acquire}; {WORK}; {release}", index + 1);
        case = case.client(id, &format!("{index}s"), &program);
    }
    case
}

fn told(search: &Search) -> Vec<(Cause, String)> {
    let sentence = |attack| words::attack_sentence(&search.run_of(attack).unwrap(), attack);
    search.attacks.iter().map(|attack| (attack.cause, sentence(attack))).collect()
}

#[test]
fn a_flaw_and_its_mend_get_different_answers() {
    let lease = (Cause::EveryLease, "Client A is paused for 20 s before its write.".into());
    let own = (Cause::Own, "Client A is paused for 1 s before its SET.".into());
    let flawed = searched(&brief(&on_redis(2, LOOKS_THEN_SETS, "DEL lock"), "pause", 1, "harm"));
    assert_eq!((told(&flawed), words::no_own_flaw(&flawed)), (vec![own, lease.clone()], None));
    let mended = searched(&brief(&on_redis(2, SETS, "DEL lock"), "pause", 1, "harm"));
    assert_eq!(told(&mended), [lease]);
    assert!(words::no_own_flaw(&mended).is_some());
}

const TAKES_ROW: &str = "loop; INSERT INTO guard (id, owner, ends) VALUES (1, :me, now() + interval '4 seconds') \
    ON CONFLICT (id) DO UPDATE SET owner = :me, ends = now() + interval '4 seconds' WHERE guard.ends < now(); \
    if ok break; sleep 1s; end";
const FREES_ROW: &str = "DELETE FROM guard WHERE id = 1 AND owner = :me";

/// Clients with these starts, whose lock is a row. The causes of the attacks on them.
fn causes_on_a_row(starts: &[&str], [takes, work, frees]: [&str; 3], faults: &str) -> Vec<Cause> {
    let case = Case::new(&[("x", 0)]).system("postgres").until("20s").table("guard", "owner; ends");
    let mut case = case.table("stock", "units").row("stock", &[("units", 5)]);
    for (index, (id, start)) in ["client-a", "client-b", "client-c"].iter().zip(starts).enumerate()
    {
        let me = index + 1;
        let program = format!("let me = {me}; {takes}; locked in guard; {work}; unlocked; {frees}");
        case = case.client(id, start, &program);
    }
    let search = searched(&brief(&case, faults, 1, "corruption"));
    let mut causes = Vec::from_iter(search.attacks.iter().map(|attack| attack.cause));
    causes.dedup();
    causes
}

#[test]
#[ignore = "long"]
fn a_correct_lease_row_is_not_blamed_for_what_breaks_every_lease() {
    let sweeps = "loop; DELETE FROM guard WHERE ends < now(); \
        INSERT INTO guard (id, owner, ends) VALUES (1, :me, now() + interval '4 seconds'); \
        if ok break; sleep 1s; end";
    let on_rows = "SELECT units AS had FROM stock WHERE id = 1; if not ok stop; work 1s; \
        UPDATE stock SET units = :had + 1 WHERE id = 1";
    for (takes, work, second) in
        [(TAKES_ROW, WORK, "1s"), (TAKES_ROW, on_rows, "10s"), (sweeps, on_rows, "1s")]
    {
        let faults = "pause,delay,cut,clock-forward:servers";
        let causes = causes_on_a_row(&["0s", second], [takes, work, FREES_ROW], faults);
        assert_eq!(causes, [Cause::EveryLease], "{takes}; {work}");
    }
}

#[test]
fn a_flawed_lease_row_is_blamed() {
    let looks_first = "loop; SELECT owner FROM guard WHERE ends > now(); if refused break; sleep 1s; end; \
        INSERT INTO guard (id, owner, ends) VALUES (1, :me, now() + interval '4 seconds') \
        ON CONFLICT (id) DO UPDATE SET owner = :me, ends = now() + interval '4 seconds'";
    let (two, three) = (["0s", "1s"], ["0s", "1s", "2s"]);
    let too_long = WORK.replace("1s", "3500ms");
    for (starts, program) in [
        (&two[..], [looks_first, WORK, FREES_ROW]),
        (&three, [TAKES_ROW, WORK, "DELETE FROM guard WHERE id = 1"]),
        (&two, [TAKES_ROW, &too_long, FREES_ROW]),
    ] {
        assert_eq!(causes_on_a_row(starts, program, "pause")[0], Cause::Own, "{program:?}");
    }
}

#[test]
fn the_page_lists_harm_before_outages_and_says_what_causes_those() {
    let takes = "loop; SET lock me NX PX 7200000; if ok break; sleep 1s; end";
    let mut asked = brief(&on_redis(2, takes, "DEL lock"), "kill,restart", 1, "harm");
    asked.targets[0].goals.push("stall".into());
    let search = searched(&asked);
    let outcome = |attack: &_| words::outcome(&search.run_of(attack).unwrap(), attack);
    assert!(outcome(&search.attacks[0]).starts_with("No progress. Client A's lease has"));
    assert_eq!(outcome(&worst_first(&search.attacks)[0]), "Lost update.");
}

#[test]
fn each_stage_of_the_usual_tutorial_gets_its_own_flaw() {
    let takes = |command| format!("loop; {command}; if ok break; sleep 1s; end");
    let stamps = "SETNX lock now() + 10000; if ok break; GET lock as ends; if not ok or ends >= now() continue; \
        GETSET lock now() + 10000 as old; if old == ends break";
    let looks = "GET lock as owner; if owner == me; DEL lock; end";
    let script = "EVAL \"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end\" 1 lock me";
    for (acquire, release, faults, flaw) in [
        (takes("SETNX lock me"), "DEL lock", "kill", Some("crashes before its read")),
        (
            takes("SETNX lock me") + "; EXPIRE lock 10",
            "DEL lock",
            "kill",
            Some("crashes before its EXPIRE"),
        ),
        (
            format!("loop; sleep 500ms; {stamps}; end; locked"),
            "unlocked; DEL lock",
            "clock",
            Some("clock jumps"),
        ),
        (takes("SET lock me NX EX 10"), looks, "pause", Some("before its DEL")),
        (takes("SET lock me NX EX 10"), script, "pause,kill", None),
    ] {
        let found = told(&searched(&brief(&on_redis(3, &acquire, release), faults, 1, "any")));
        let own = Vec::from_iter(found.iter().filter(|attack| attack.0 == Cause::Own));
        let is_right =
            flaw.map_or(own.is_empty(), |flaw| own.iter().any(|attack| attack.1.contains(flaw)));
        assert!(is_right && !found.is_empty(), "{acquire}: {found:#?}");
    }
}

#[test]
#[ignore = "long"]
fn no_single_fault_of_any_kind_blames_a_correct_lock() {
    let search = searched(&brief(&on_redis(3, SETS, "DELEX lock IFEQ me"), "all", 1, "any"));
    assert!(!search.has_own_flaw(), "{:#?}", told(&search));
    for kind in [Kind::Pause, Kind::Delay, Kind::Cut, Kind::ClockForward, Kind::Restart] {
        let mut all = search.attacks.iter();
        assert!(
            all.any(|one| (one.cause, one.kind()) == (Cause::EveryLease, Some(kind))),
            "{kind:?}"
        );
    }
    let last = search.attacks.last().unwrap();
    assert_eq!((last.cause, last.named_goal()), (Cause::AnyLock, Some(NamedGoal::Stall)));
}

#[test]
fn an_expiry_without_a_late_write_is_no_excuse() {
    let case = on_redis(3, SETS, "DEL lock");
    let search = searched(&brief(&case, "pause", 1, "harm"));
    let (cause, sentence) = &told(&search)[0];
    assert!(*cause == Cause::Own && sentence.ends_with("before its DEL."), "{sentence}");
}

#[test]
fn the_search_goes_on_to_two_faults_if_one_shows_only_the_limits() {
    let case = Case::new(&[("x", 0)])
        .system("redis")
        .client(
            "client-a",
            "0s",
            "acquire; read x; if not ok stop; work 16s; write x = x + 1; release",
        )
        .task("client-a", "beat", "loop; sleep 3s; renew; end")
        .client("client-b", "1s", &format!("acquire; {WORK}; release"));
    let search = searched(&brief(&case, "drop:servers clock-forward", 2, "harm"));
    let found = Vec::from_iter(search.attacks.iter().map(|one| (one.cause, one.faults.len())));
    assert_eq!(found, [(Cause::Own, 2), (Cause::EveryLease, 1)]);
}

#[test]
fn an_outage_is_an_attack_for_any_and_a_note_for_harm() {
    let case = on_redis(2, &SETS.replace(" PX 20000", ""), "DEL lock");
    let any = searched(&brief(&case, "kill", 1, "any"));
    assert!(any.has_own_flaw() && any.attacks[0].named_goal() == Some(NamedGoal::Stall));
    let mut harm = brief(&case, "kill", 1, "harm");
    harm.targets[0].watched = vec!["stall".into()];
    let harm = searched(&harm);
    assert!(harm.has_passed());
    assert_eq!(harm.noticed.map(|outage| outage.edits), Some(any.attacks[0].edits.clone()));
}

#[test]
fn a_lock_that_was_only_assumed_is_the_programs_own_flaw() {
    let takes_any_news = "create lock ephemeral sequential as mine; if not ok stop; getChildren; if not ok stop; pick highest below mine as n; if ok; exists n watch; if not ok stop; await; end; locked";
    let case = Case::new(&[("x", 0)])
        .system("zookeeper")
        .seed(0)
        .client("client-a", "0s", "acquire; read x; work 4s; write x = x + 1; release")
        .client("client-b", "1s", &format!("{takes_any_news}; {WORK}"));
    assert!(searched(&brief(&case, "restart:servers", 1, "harm")).has_own_flaw());
}

#[test]
fn a_renewal_between_two_lines_cannot_make_up_for_a_long_pause() {
    let case = Case::new(&[("x", 0)])
        .client(
            "client-a",
            "0s",
            "acquire; read x; work 2s; renew; if not ok stop; work 4s; write x = x + 1; release",
        )
        .client("client-b", "1s", &format!("acquire; {WORK}; release"));
    let search = searched(&brief(&case, "pause", 1, "harm"));
    assert_eq!(search.attacks[0].cause, Cause::EveryLease, "{:?}", told(&search));
}

#[test]
fn a_pass_tells_of_a_write_that_is_lost_without_any_fault() {
    let program = "BEGIN ISOLATION LEVEL REPEATABLE READ; UPDATE t SET n = n + 1; work 1s; COMMIT";
    let case = crate::support::counters("postgres", program, "500ms").table("t", "n").row("t", &[]);
    let verdict = lockscope_narrate::headline(&case.run()).rest;
    assert!(verdict.contains("because the row has changed since the snapshot"), "{verdict}");
    let answer = words::answer(&searched(&brief(&case, "late-start", 1, "harm")));
    assert!(
        answer.contains("even without a fault, the verdict is “Write never applied”"),
        "{answer}"
    );
}

#[test]
fn an_attack_is_never_called_safe() {
    let case = on_redis(2, SETS, "DEL lock").until("3s");
    for goal in ["stall", "unfinished"] {
        let search = searched(&brief(&case, "kill:servers", 1, goal));
        let outcome =
            words::outcome(&search.run_of(&search.attacks[0]).unwrap(), &search.attacks[0]);
        assert!(!outcome.contains("Safe"), "{outcome}");
    }
}
