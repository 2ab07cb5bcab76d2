//! Locks that a program builds from a key, a row or a queue, and declares with `locked`.

use lockscope::judge::Testimony;
use lockscope::narrate::headline;
use lockscope::run::Run;

use crate::support::{Case, Draws, HAND_MADE, hand_made, random_faults, seeds};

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
    let verdict = headline(&case.edits("pause client-a before write#1 for 10s").run());
    assert!(verdict.word.starts_with("Lost update"), "{}", verdict.word);
    assert!(
        verdict.rest.contains("two holders at once") && !verdict.rest.contains("guard"),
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
fn each_correct_lock_gets_no_false_alarm_under_ten_thousand_faults() {
    let mut faults = [0; HAND_MADE.len()];
    for seed in seeds(16_500) {
        faults[seed as usize % HAND_MADE.len()] += raises_no_false_alarm(seed);
    }
    assert!(crate::support::replaying() || faults.iter().all(|n| *n >= 10_000), "{faults:?}");
}
