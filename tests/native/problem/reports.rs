//! What a report shows, and that nothing around it contradicts the problem's goals.

use lockscope_core::run::{Run, compile};
use lockscope_core::systems::Registry;
use lockscope_editor::{Dialect, Note, notes, remarks};
use lockscope_narrate::{EvidenceRow, Loss, LossKind};
use lockscope_problem::{Failure, Verdict};
use lockscope_state::Action;
use lockscope_state::action::PlaybackAction;
use lockscope_state::problem::{client_marks, stage_of};

use super::attempts::{fails, problem, programs, verdict};

fn failure(number: usize, text: &str) -> Failure {
    let Verdict::Failed(failure) = verdict(number, text) else { panic!("{number}: {text}") };
    failure
}

fn editor_notes(number: usize, text: &str) -> Vec<Note> {
    let (problem, programs) = (problem(number), programs(text));
    let mistakes = Vec::from_iter(problem.mistakes(&programs).into_iter().map(|one| one.mistake));
    let dialect = Dialect { words: &problem.words(), compiles: &|text| problem.compiles(0, text) };
    notes(&programs[0], &mistakes, Some(dialect))
}

/// Checks the report, the log of `--format log`, and what the stage says at the end of the run.
pub(super) fn assert_never_called_safe(number: usize, programs: &[String], failure: &Failure) {
    let stage = stage_of(&problem(number), programs, Some(&failure.run)).unwrap();
    // The timing diagram's summary is the judge's verdict.
    assert!(!stage.offers_timing() || stage.show().run.judgement.verdict.harmed());
    let end = stage.after(Action::Playback(PlaybackAction::Reached(stage.show().last().unwrap())));
    let spoken = format!("{:?}", end.page.spoken());
    let log = lockscope_narrate::log_without_verdict(&stage.show().run);
    assert!(spoken.contains(&format!("{:?}", failure.result)), "{spoken}");
    for said in [log, failure.clues.join(" "), format!("{:?}", end.caption())] {
        for words in ["Safe", "not harmed", "Harmless", "No harm"] {
            assert!(!said.contains(words), "{programs:?}\n{said}");
        }
    }
}

#[test]
fn a_run_that_misses_a_goal_is_not_called_safe() {
    for (number, text) in [
        (8, include_str!("programs/unconditional-sale.txt")),
        (7, include_str!("programs/lists-in-a-loop.txt")),
        (3, include_str!("programs/number-and-string.txt")),
    ] {
        assert_never_called_safe(number, &programs(text), &failure(number, text));
    }
}

#[test]
fn a_report_shows_the_calls_that_failed_and_what_followed() {
    fails(9, include_str!("programs/stops-after-any-failure.txt"), "finishes its program");
    let twice = fails(9, include_str!("programs/ignores-the-conflict.txt"), "A line 5 INSERT");
    let (_, after) = twice.split_once("already has that key").expect(&twice);
    assert!(after.contains("A line 7 COMMIT → ok"), "{twice}");
    let fenced = "acquire as t; read balance fence t; let new = deposit(balance); \
        write balance = new fence t; release";
    fails(5, fenced, "line 4 write balance = 110 (token 1) → rejected");
}

#[test]
fn a_late_release_is_told_from_the_expiry_to_the_lost_deposit() {
    let late = fails(3, &problem(3).starters()[0], "lease expired after 8 s");
    let mut rest = &*late;
    for part in [
        "A line 9 DEL lock → its request to Redis is delayed",
        "expired",
        "gets the lock",
        "lock (lock value 2) at Teller A's request",
        "gets the lock",
        "overwrites Teller",
    ] {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("{part}: {late}")).1;
    }
}

#[test]
fn a_client_that_only_assumes_the_lock_is_not_said_to_get_it() {
    fails(13, &problem(13).starters()[0], "Teller B assumed that it had the lock");
}

#[test]
fn a_release_keeps_its_line_beside_a_heartbeat() {
    let early = "loop; SET lock me NX PX 10000; if ok break; sleep 1s; end; spawn; loop; sleep 3s; \
        PEXPIRE lock 10000; end; end; read balance; let new = deposit(balance); DEL lock; \
        write balance = new";
    let said = fails(4, early, "line 14 DEL lock → ok; reply 1; frees the lock");
    assert_eq!(
        said.matches("frees the lock").count(),
        said.matches("line 14 DEL").count(),
        "{said}"
    );
}

#[test]
fn a_release_that_frees_nothing_shows_its_reply_and_gets_no_guess_at_the_reason() {
    let other_key = include_str!("programs/number-and-string.txt")
        .replace("tonumber(ARGV[1])", "ARGV[1]")
        .replace("tonumber(redis.call('get', KEYS[1]))", "redis.call('get', KEYS[1])")
        .replace("'del', KEYS[1]", "'del', ARGV[1]");
    for text in [include_str!("programs/number-and-string.txt"), &other_key] {
        let said = fails(3, text, "A line 9 EVAL \"…\" 1 lock 1 → refused");
        assert!(!said.contains("compares"), "{said}");
    }
}

#[test]
fn a_row_of_the_evidence_leads_to_its_line_and_its_moment() {
    let (problem, programs) = (problem(3), problem(3).starters());
    let found = failure(3, &programs[0]);
    let stage = stage_of(&problem, &programs, Some(&found.run)).unwrap();
    for (row, line) in found.evidence.rows.iter().filter_map(|row| Some((row, row.line?))) {
        let there = stage.after(Action::Playback(PlaybackAction::GoTo(Some(row.event.0))));
        assert_eq!(there.head().at, row.at, "{row:?}");
        let marks = client_marks(&problem, &there, Some(row));
        assert!(marks.iter().any(|one| one.mark.line == line.index), "{row:?}");
    }
}

#[test]
fn the_editor_warns_only_of_a_comparison_that_mixes_types() {
    for (script, is_mixed) in [
        ("return tonumber(GET) == ARGV[1]", true),
        ("return GET ~= tonumber(ARGV[1])", true),
        ("return GET == 1", true),
        ("local owner = tonumber(GET) return ARGV[1] == owner", true),
        ("return GET == ARGV[1]", false),
        ("return tonumber(GET) == tonumber(ARGV[1])", false),
        ("return GET + 0 == 1", false),
        ("return 0 + GET == 1", false),
        ("return GET == 1 .. ARGV[1]", false),
        ("return redis.call('setnx', KEYS[1], ARGV[1]) == 1", false),
        ("local owner = GET owner = tonumber(owner) return owner == 1", false),
        ("local n = GET and 1 or 0 return n == 1", false),
        ("local owner = GET + 0 return owner == 1", false),
        ("local n, owner = 1, GET return owner == ARGV[1]", false),
        ("local n = 0\n-- GET == 1\nreturn n", false),
    ] {
        let script = script.replace("GET", "redis.call('get', KEYS[1])");
        let found = remarks(&format!("EVAL \"{script}\" 1 lock me"));
        let warns = found.iter().any(|note| note.message.contains("a number with a string"));
        assert_eq!(warns, is_mixed, "{script}");
    }
}

#[test]
fn a_limit_on_calls_is_told_with_the_line_that_repeats_them() {
    let polls = failure(7, include_str!("programs/lists-in-a-loop.txt"));
    assert!(polls.result.contains("lists the queue"), "{polls:?}");
    let is_poll = |row: &EvidenceRow| row.code == "list" && row.what.contains(" rounds");
    assert!(polls.evidence.rows.iter().any(is_poll), "{polls:?}");
}

#[test]
fn a_release_that_fails_with_an_error_is_not_said_to_compare() {
    let text = include_str!("programs/shared-value.txt").replace(
        "DELEX lock IFEQ id",
        "EVAL \"return redis.call('get', KEYS[0]) == ARGV[1] and redis.call('del', KEYS[1])\" 1 lock id",
    );
    let said = fails(14, &text, "ends in `rejected` for that error");
    assert!(!said.contains("another value"), "{said}");
}

#[test]
fn a_repeated_write_is_not_blamed_for_an_endless_loop() {
    let text = "loop; UPDATE seats SET owner = :me WHERE id = 1; sleep 5s; end";
    let said = fails(10, text, "has not left the loop");
    assert!(!said.contains("more than once"), "{said}");
}

#[test]
fn a_given_step_after_a_condition_gets_the_advice_of_any_instruction() {
    let text = include_str!("programs/step-after-a-condition.txt");
    let [Note { line: 2, message, .. }] = &editor_notes(10, text)[..] else { panic!("{text}") };
    assert!(message.contains("go on the lines between `if` and `end`"), "{message}");
}

#[test]
fn a_given_step_inside_sql_is_sent_to_its_own_line() {
    let text = include_str!("programs/step-in-sql.txt");
    for (text, line) in [(text, 0), (&text.replace(" SET", "\nSET"), 1)] {
        let note = &editor_notes(11, text)[0];
        let advice = "It needs a line of its own, as in `let new = interest(balance)`.";
        assert!(note.line == line && note.message.ends_with(advice), "{note:?}");
    }
}

#[test]
fn a_statement_that_runs_is_not_said_to_be_rejected() {
    let found = editor_notes(10, include_str!("programs/time-and-number.txt"));
    assert!(found[0].message.starts_with("A real PostgreSQL would reject this"), "{found:?}");
}

#[test]
#[ignore = "long"]
fn redlocks_goal_says_that_it_excuses_a_key_which_a_late_unlock_deletes() {
    let text = include_str!("programs/shared-value.txt");
    let Verdict::Passed(pass) = verdict(14, text) else { panic!("no deposit is lost") };
    assert!(pass.remark.unwrap().contains("so that a late unlock cannot delete a newer key"));
    let (problem, late) = (problem(14), "delay teller-b>redis-a#18 by 2s");
    let edits = ["at 0s kill redis-d", "at 0s kill redis-e", "at 1s kill teller-a", late];
    let scenario = problem.scenario(&programs(text), 2);
    let run = Run::of(compile(&scenario, &edits.map(String::from), &Registry::standard()).unwrap());
    let mut losses = run.judgement.intervals.iter().filter_map(|held| Loss::of(&run, held.grant));
    assert!(losses.any(|loss| loss.kind == LossKind::StrayRelease));
    assert!(problem.goal[1].contains("still counts if a late unlock"), "{}", problem.goal[1]);
}
