//! Locks that a program builds from a key, a row or a queue, and declares with `locked`.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_narrate::headline;

use crate::support::{Case, Draws, HAND_MADE, hand_made, random_faults, seeds, usual_or_full};

const TAKES_ROW: &str = "loop; insert into guard set id = 1, ends = now + 4000; if ok break; sleep 4s; end; \
    locked in guard; read stock; work 1s; write stock = stock - 1; unlocked; delete from guard where id == 1";
const SWEEPS: &str = "delete from guard where ends < now";

fn lease_row(program: &str, sweeper_starts: &str, sweeper: &str) -> Case {
    let mut case = Case::new(&[("stock", 9)]).system("postgres").set("postgres.cells", "outside");
    case.scenario.tables.insert("guard".into(), vec!["ends".into()]);
    case.client("client-a", "0s", program).client("sweeper", sweeper_starts, sweeper)
}

#[test]
fn a_row_that_is_taken_again_after_a_lost_reply_is_no_duplicate_work() {
    let case = lease_row(TAKES_ROW, "5s", SWEEPS).edits("drop postgres>client-a#1");
    case.expect("stock == 8; verdict Safe");
}

#[test]
fn a_holder_that_dies_before_its_work_harms_nothing_and_stalls_no_sweeper() {
    for sweeper in [SWEEPS, "sleep 1s"] {
        let case = lease_row(TAKES_ROW, "1s", sweeper).edits("kill client-a before read#1");
        case.expect("stock == 9; torn_sections == 0; stalled == 0; verdict Safe");
    }
}

#[test]
fn the_loss_of_the_only_write_is_no_half_finished_update() {
    let case = lease_row(TAKES_ROW, "5s", SWEEPS).edits("drop client-a>resource#2");
    case.expect("stock == 9; verdict Write never applied");
}

#[test]
fn a_flawed_row_is_told_with_its_two_holders_and_the_lost_data() {
    let case = lease_row(TAKES_ROW, "5s", SWEEPS).client("client-b", "6s", TAKES_ROW);
    let (verdict, evidence) =
        lockscope_narrate::explained(&case.edits("pause client-a before write#1 for 10s").run());
    assert!(verdict.word.starts_with("Lost update"), "{}", verdict.word);
    assert!(
        verdict.rest.contains("two holders at once")
            && evidence
                .rows
                .iter()
                .any(|row| row.who == "Sweeper" && row.what.contains("deletes row 1"))
            && verdict.rest.ends_with("which Client A never read."),
        "{}",
        verdict.rest
    );
}

#[test]
fn a_verdict_that_takes_a_lock_for_data_names_the_missing_line() {
    let undeclared = TAKES_ROW.replace("locked in guard; ", "").replace("unlocked; ", "");
    let case = lease_row(&undeclared, "5s", SWEEPS).edits("drop postgres>client-a#1");
    let said = headline(&case.run()).rest;
    assert!(said.contains("write “locked in guard”"), "{said}");
}

const COUNTS: &str = "loop; INCR lock as n; if n == 1 break; sleep 1s; end";

fn tellers(system: &str, takes: &str, frees: &str) -> Case {
    let program = format!("{takes}; locked; read x; work 1s; write x = x + 10; unlocked; {frees}");
    let case = Case::new(&[("x", 100)]).system(system);
    case.client("client-a", "0s", &program).client("client-b", "500ms", &program)
}

#[test]
fn a_correct_lock_from_a_counter_is_safe() {
    let script = "EVAL \"local n = redis.call('incr', KEYS[1]) \
        if n == 1 then redis.call('expire', KEYS[1], 5) end return n\" 1 lock";
    let locks = [
        (COUNTS, "DEL lock"),
        (COUNTS, "SET lock 0"),
        (&format!("{COUNTS}; EXPIRE lock 5; GET lock"), "DEL lock"),
        (&COUNTS.replace("INCR lock", script), "DEL lock"),
        (&COUNTS.replace("lock", "mutex:count"), "DEL mutex:count"),
        (&COUNTS.replace("sleep", "DECR lock; sleep"), "DECR lock"),
        ("loop; DECR lock as n; if n == -1 break; INCR lock; sleep 1s; end", "INCR lock"),
        ("INCR lock as ticket; loop; GET served; until served + 1 == ticket", "INCR served"),
    ];
    for (takes, frees) in locks {
        let case = tellers("redis", takes, frees);
        case.expect(
            "x == 120; grants == 2; foreign_release == 0; silent_reacquire == 0; verdict Safe",
        );
    }
}

#[test]
fn a_flawed_lock_from_a_counter_shows_its_flaw() {
    let expiring = tellers("redis", &format!("{COUNTS}; EXPIRE lock 5"), "DEL lock");
    let paused = expiring.edits("pause client-a before write#1 for 12s");
    paused
        .expect("expire client-a before grant client-b; stale_accepted == 1; verdict Lost update");
    for frees in ["DEL lock", "SET lock 0"] {
        tellers("redis", &COUNTS.replace("== 1", "<= 2"), frees)
            .expect("overlap_us > 0; verdict Lost update");
        let case = || tellers("redis", COUNTS, frees);
        case().edits("kill client-a before write#1").expect("verdict No progress");
        case().edits("drop redis-a>client-a#1").expect("verdict No client got the lock");
    }
}

#[test]
fn a_counter_without_a_declaration_names_the_missing_line() {
    let mut case = tellers("redis", COUNTS, "DEL lock");
    assert!(!headline(&case.run()).rest.contains("This verdict"));
    for client in ["client-a", "client-b"] {
        case.scenario
            .clients
            .get_mut(client)
            .unwrap()
            .program
            .retain(|line| !line.ends_with("locked"));
    }
    let said = headline(&case.run());
    assert!(said.word == "Safe." && said.rest.contains("with INCR. Write “locked”"), "{said:?}");
}

#[test]
fn readers_share_a_declared_lock_and_exclude_a_writer() {
    let gate = "loop; SET lock 1 NX; until ok";
    let queue = "loop; list; if ok break; watch; await; end";
    let row =
        |set: &str, test: &str| format!("loop; update guard set n = {set} where {test}; until ok");
    let locks = [
        (
            "redis",
            "",
            [
                &*format!("{gate}; INCR readers; DEL lock"),
                "DECR readers",
                &format!("{gate}; loop; GET readers; until readers == 0"),
                "DEL lock",
            ]
            .map(String::from),
        ),
        (
            "zookeeper",
            "",
            [
                format!("enter shared; {queue}"),
                "release".into(),
                format!("enter; {queue}"),
                "release".into(),
            ],
        ),
        (
            "postgres",
            "in guard",
            [row("n + 1", "n >= 0"), row("n - 1", "n > 0"), row("-1", "n == 0"), row("0", "n < 0")],
        ),
    ];
    for (system, place, [shares, leaves, takes, frees]) in locks {
        let reader =
            format!("{shares}; locked shared {place}; read x; work 3s; unlocked; {leaves}");
        let with_writer = |takes: &str, frees: &str| {
            let mut case = Case::new(&[("x", 0)]).system(system);
            if !place.is_empty() {
                case = case.table("guard", "n").row("guard", &[("id", 1)]);
            }
            let writer = format!("{takes}; locked {place}; write x = 1; unlocked; {frees}");
            case.client("a", "0s", &reader).client("b", "1s", &reader).client("c", "2s", &writer)
        };
        with_writer(&takes, &frees).expect("believe b before doubt a; x == 1; verdict Safe");
        with_writer("work 1ms", "work 1ms").expect("overlap_us > 0; verdict Near miss");
        // In a queue, a plain `locked` has the mode of the client's entry.
        if system != "zookeeper" {
            let upgrades = format!("{shares}; locked shared {place}");
            with_writer(&upgrades, &leaves).expect("overlap_us > 0; verdict Near miss");
        }
    }
}

/// Whether the counter's last value is below the number of increments that the storage accepted.
fn has_lost_an_increment(run: &Run) -> bool {
    let writes = run.record.events.iter().filter_map(|event| match event.note()? {
        Testimony::Accept(op, write, ..) => Some((op.section, write.value)),
        _ => None,
    });
    let writes: Vec<_> = writes.collect();
    writes.windows(2).any(|pair| pair[0].0 != pair[1].0 && pair[1].1 != pair[0].1 + 1)
}

/// Runs one correct lock under one to three faults, and returns how many there were.
fn raises_no_false_alarm(seed: u64) -> usize {
    let mut draws = Draws::new(seed);
    let case = hand_made(HAND_MADE[seed as usize % HAND_MADE.len()]);
    // No lock survives a stop that outlasts its lease. Then an alarm needs a lost increment.
    let is_short = draws.up_to(3) > 0;
    let case = random_faults(case, &mut draws, if is_short { 3_000 } else { 60_000 });
    let run = case.run();
    let verdict = headline(&run);
    let about = format!("{} {} {:?}", verdict.word, verdict.rest, case.edits);
    assert_eq!(run.judgement.verdict.harmed(), has_lost_an_increment(&run), "{about}");
    let calm = ["Safe", "Write never applied", "All clients are down"];
    assert!(!is_short || calm.iter().any(|word| verdict.word.starts_with(word)), "{about}");
    case.edits.len()
}

#[test]
fn correct_locks_get_no_false_alarm() {
    seeds(300).for_each(|seed| _ = raises_no_false_alarm(seed));
}

#[test]
#[ignore = "long"]
fn each_correct_lock_gets_no_false_alarm_under_thousands_of_faults() {
    let mut faults = [0; HAND_MADE.len()];
    let cases = usual_or_full(3_600, 18_000);
    for seed in seeds(cases) {
        faults[seed as usize % HAND_MADE.len()] += raises_no_false_alarm(seed);
    }
    // Each lock must get 2,000 faults in the usual run, and 10,000 in the full run.
    let least = seeds(cases).count() * 5 / 9;
    assert!(crate::support::replaying() || faults.iter().all(|n| *n >= least), "{faults:?}");
}
