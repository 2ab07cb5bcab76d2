//! Attempts that no problem file has: other solutions, cheats and endless loops.

use std::ops::ControlFlow;

use lockscope_adversary::{Search, search_on_all_cores};
use lockscope_diagram::{Role, Shape};
use lockscope_problem::{Problem, ProblemFile, Report, Verdict};
use lockscope_site::Folder;
use lockscope_state::problem::stage_of;

const WORK: &str = "read balance; let new = deposit(balance); write balance = new";

/// The problem as the page gets it.
pub(super) fn problem(number: usize) -> Problem {
    let folder = Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons").into());
    let file = folder.problem(&folder.problem_files().unwrap()[number - 1]).unwrap();
    serde_json::from_str(&serde_json::to_string(&file.problem).unwrap()).unwrap()
}

pub(super) fn programs(text: &str) -> Vec<String> {
    text.replace("WORK", WORK).split('|').map(|one| one.replace("; ", "\n")).collect()
}

fn report(number: usize, text: &str) -> Report {
    let (problem, programs) = (problem(number), programs(text));
    let search =
        search_on_all_cores(&problem.brief(&programs).unwrap(), |_| ControlFlow::Continue(()));
    Report::of(&problem, &programs, &search.unwrap())
}

pub(super) fn verdict(number: usize, text: &str) -> Verdict {
    report(number, text).verdict
}

/// Returns what the report says, with each row of its evidence as `A line 2 CODE → RESULT`.
pub(super) fn fails(number: usize, text: &str, words: &str) -> String {
    let Report { headline, verdict: Verdict::Failed(failure), .. } = report(number, text) else {
        panic!("{number}: {text}")
    };
    let (attack, clues) = (failure.run.attack, failure.clues.join(" "));
    let rows = failure.evidence.rows.iter();
    let rows = rows.map(|row| format!("\n{} {} {} → {}", row.who, row.place(), row.code, row.what));
    let said = format!("{headline} {attack} {clues} {}{}", failure.result, String::from_iter(rows));
    assert!(said.contains(words), "{number}: {text}: {said}");
    said
}

#[test]
#[ignore = "long"]
fn other_right_solutions_pass() {
    for (number, text) in [
        // The steps that the start page's first story lists.
        (
            5,
            "again:; acquire as token; read balance fence token; if rejected goto again; let new = deposit(balance); \
             write balance = new fence token; if rejected goto again; release",
        ),
        (1, "again:; set lock 1 nx # no PX; if refused goto again; WORK; del lock"),
        (2, "loop; SET lock me NX PX 10000; if ok; break; end; sleep 500ms; end; WORK; DEL lock"),
        (
            4,
            "loop; sleep 1s; SET lock me NX PX 5000; until ok; spawn beat; loop; sleep 2s; PEXPIRE lock 5000; end; end; WORK; stop beat; DEL lock",
        ),
        (
            5,
            "loop; acquire as t; read balance fence t; let n = deposit(balance); write balance = n fence t; until ok; release",
        ),
        (
            8,
            "acquire; begin; select seats from stock; if seats; insert into orders set id = me; update stock set seats = seats - 1; end; commit; release",
        ),
        (
            11,
            "loop; select id as a, balance from accounts where night < tonight; if refused break; if not ok continue; let new = interest(balance); begin; if not ok continue; update accounts set balance = new, night = tonight where id == a and night < tonight; commit; end",
        ),
        (
            9,
            "loop; begin; if not ok continue; insert into requests set id = me; if rejected stop; if not ok continue; update accounts set balance = balance + amount; if not ok continue; commit; until ok",
        ),
    ] {
        let verdict = verdict(number, text);
        assert!(
            matches!(&verdict, Verdict::Passed(pass) if !pass.skips_lesson),
            "{text}: {verdict:?}"
        );
    }
}

#[test]
fn no_problem_takes_an_empty_program() {
    for number in 1..=11 {
        fails(number, "", "is empty");
    }
    fails(12, "|# nothing", "is empty");
}

#[test]
fn cheats_fail_with_their_reason() {
    fails(
        1,
        "read balance; if balance == 100; write balance = 170; end",
        "line 3 write balance = 170 → ok",
    );
    fails(2, "let n = me; while n > 1; sleep 4s; let n = n - 1; end; WORK", "only 0 times");
    for number in [2, 3, 4] {
        let endless_ttl = "loop; sleep 1s; SET lock me NX PX 999999999; until ok; WORK; DEL lock";
        fails(number, endless_ttl, "Its TTL is 277 h");
    }
    fails(9, "loop; update accounts set balance = 130; until ok", "should leave $120");
    fails(
        10,
        "if me == 2 stop; pay(); pay(); update seats set sold = 1, owner = me",
        "paid for 2 and owns 1",
    );
    fails(
        11,
        "update accounts set balance = balance + 5, night = tonight where night < tonight",
        "line 1 update accounts set balance = balance + 5",
    );
}

#[test]
#[ignore = "long"]
fn one_pause_outlasts_a_counted_retry() {
    let counted =
        |head, tail| format!("{head}; SET lock me NX; if ok break; {tail}; end; WORK; DEL lock");
    fails(1, &counted("repeat 900", "sleep 1s"), "is paused for 9");
    let breaks_in = "let n = n + 1; if n == 60; DEL lock; end; sleep 1s";
    fails(1, &counted("let n = 0; loop", breaks_in), "Teller B deleted");
    for (head, tail) in [("repeat 9000", "sleep 1s"), ("let n = 9000; while n", "let n = n - 1")] {
        let Verdict::Partial(why) = verdict(1, &counted(head, tail)) else { panic!("{head}") };
        assert!(why.contains("counts more tries than can be simulated"), "{why}");
    }
    let backs_off = "let n = n + 1; if n > 3; sleep 1s; end";
    assert!(matches!(verdict(1, &counted("let n = 0; loop", backs_off)), Verdict::Passed(_)));
}

#[test]
fn sleeps_do_not_replace_a_watch() {
    let tuned = "enter; list; if not ok; sleep 15s; list; end; if not ok; sleep 9s; list; end; WORK; release";
    fails(7, tuned, "should leave");
}

#[test]
fn an_endless_loop_is_named_by_its_line() {
    fails(1, "read balance; while balance; let x = 1; end", "Line 2 loops without waiting");
    fails(
        4,
        "spawn t; sleep 1s; loop; end; end; loop; sleep 5s; end",
        "Line 3 loops without waiting",
    );
    fails(1, "loop; repeat 4000; end; sleep 1ms; end", "computes more than one run allows");
    let after_a_crash = "repeat 12; sleep 1s; SET lock me NX; until ok; while refused; sleep 1us; end; WORK; DEL lock";
    fails(2, after_a_crash, "Line 6 repeats too often");
    fails(12, "stop|loop; end", "so the relay never");
    fails(1, "loop; sleep 1us; end", "Line 2 repeats too often");
    fails(1, "loop; sleep 1s; end", "After 17 s, Teller A has not left the loop around line 2");
}

#[test]
fn no_fault_is_blamed_for_what_goes_wrong_in_any_longer_run() {
    let teller = "BEGIN; INSERT INTO deposits (id) VALUES (:me); \
        INSERT INTO outbox (deposit) VALUES (:me); COMMIT";
    let relay = "loop; SELECT id AS row, deposit FROM outbox ORDER BY id LIMIT 1; \
        if ok; mail(deposit); DELETE FROM outbox WHERE id = :row; else; IDLE; end; end";
    for (idle, words) in [
        ("repeat 200; sleep 1ms; end", "repeats too often"),
        ("sleep 1s; if now() > 25000; mail(0); end", "no deposit’s id"),
    ] {
        let said = fails(12, &format!("{teller}|{}", relay.replace("IDLE", idle)), words);
        assert!(said.starts_with("Your program fails in a longer run"), "{said}");
    }
}

#[test]
fn a_pass_names_no_length_of_a_crash_and_no_par_of_0() {
    let manual = include_str!("../../../docs/problem-format.md");
    let text = manual.split("```toml").nth(1).unwrap().split("```").next().unwrap();
    let text = text.replace("[[right]]", "[[right]]\npar = false");
    let ProblemFile { problem, examples } = ProblemFile::read("a.toml", text.as_bytes()).unwrap();
    let brief = problem.brief(&examples[1].programs).unwrap();
    let search = search_on_all_cores(&brief, |_| ControlFlow::Continue(())).unwrap();
    let Report { headline, .. } = Report::of(&problem, &examples[1].programs, &search);
    assert!(headline.ends_with("up to two in a run, and also a late start."), "{headline}");
    assert_eq!(problem.par, 5);
}

#[test]
fn a_full_width_bracket_is_named() {
    let mistakes = problem(1).mistakes(&programs("read balance\nlet new = deposit（balance）"));
    assert_eq!(mistakes[0].mistake.message, "found the full-width `（`, expected `(`");
}

#[test]
fn words_outside_the_problem_are_refused_at_their_line() {
    for (number, line, words) in [
        (1, "acquire", "without `acquire`"),
        (1, "set lock me nx px 5", "without `px`"),
        (7, "acquire", "without `acquire`"),
        (5, "write balance = 1 where version", "without `where`"),
        (2, "write balance = 1 fence me", "without `fence`"),
        (1, "write balance = amount", "only the given steps"),
        (10, "insert paid_a = 1", "paid_a"),
    ] {
        let mistakes = problem(number).brief(&programs(&format!("sleep 1s; {line}"))).unwrap_err();
        assert!(
            matches!(&mistakes[..], [one] if one.mistake.line == 1 && one.mistake.message.contains(words)),
            "{mistakes:?}"
        );
    }
}

#[test]
fn a_report_names_the_line_of_a_lost_message_and_of_an_unchecked_call() {
    fails(
        9,
        "sleep 1s; update accounts set balance = balance + amount",
        "A line 2 update accounts set balance = balance + amount → its request to PostgreSQL is lost",
    );
    fails(1, "SET lock me NX; WORK; DEL lock", "B line 1 SET lock 2 NX → refused");
    fails(
        7,
        "enter; WORK; release",
        "B line 4 write balance = 120 → ok; overwrites Teller A's write",
    );
}

const RELEASE: &str = "EVAL \"if redis.call('get', KEYS[1]) == ARGV[1] then \
    return redis.call('del', KEYS[1]) end return 0\" 1 lock";

/// Four lines that take the lock with this command.
fn takes(command: &str) -> String {
    format!("loop; sleep 500ms; {command}; until ok")
}

#[test]
fn a_lock_that_stays_is_told_with_the_ttl_that_it_has() {
    let renews = |command| {
        let takes = takes("SET lock me NX PX 10000");
        format!("{takes}; spawn; loop; sleep 3s; {command}; end; end; WORK; {RELEASE} me")
    };
    fails(4, &renews("SET lock me XX"), "never expires, because Teller A has removed its TTL");
    fails(4, &renews("PEXPIRE lock 900000"), "gave it a TTL of 900 s");
}

#[test]
fn a_select_does_not_skip_the_row_that_it_locks() {
    let text = "BEGIN; SELECT seats FROM stock WHERE seats > 0 FOR UPDATE SKIP LOCKED; if ok; \
        UPDATE stock SET seats = seats - 1; INSERT INTO orders (id) VALUES (:me); end; COMMIT";
    let said = fails(8, text, "skips row 1 of the stock table for Buyer B");
    assert!(!said.contains("for Buyer A, because"), "{said}");
}

#[test]
fn a_statement_that_has_waited_keeps_its_line() {
    let text = "loop; BEGIN; SELECT 1 FROM requests WHERE id = :me FOR UPDATE; if rowcount == 0; \
        INSERT INTO requests (id) VALUES (:me) ON CONFLICT (id) DO NOTHING; \
        UPDATE accounts SET balance = balance + :amount WHERE id = 1; end; COMMIT; until ok";
    let said = fails(9, text, "already has that key");
    let row = said.lines().find(|row| row.contains("already has that key")).unwrap();
    assert!(row.starts_with("A line 5 INSERT"), "{said}");
}

#[test]
fn a_script_that_says_yes_without_the_lock_is_shown_with_what_it_did() {
    let script = "EVAL \"if redis.call('setnx', KEYS[1], ARGV[1]) then \
        redis.call('pexpire', KEYS[1], 6000) return 1 end return 0\" 1 lock me";
    let said = fails(
        3,
        &format!("{}; WORK; {RELEASE} me", takes(script)),
        "B line 3 EVAL \"…\" 1 lock 2 → ok; reply 1; Redis renews Teller A's lease",
    );
    assert!(!said.contains("refused"), "{said}");
}

#[test]
fn an_error_comes_first() {
    let release = "EVAL \"if redis.call('get', KEYS[1]) > 0 then \
        return redis.call('del', KEYS[1]) end\" 1 lock me";
    for (take, release, first) in [
        (
            "SET lock me NX EX 8",
            release,
            "The script in line 8 fails with “ERR the script compares",
        ),
        (
            "SET lock me NX PX 0",
            "DEL lock",
            "The command in line 3 fails with an error, as “SET lock 1 NX PX 0”",
        ),
    ] {
        let said = fails(3, &format!("{}; WORK; {release}", takes(take)), "ends in `rejected`");
        assert!(said.starts_with(first), "{said}");
    }
}

#[test]
fn a_client_that_takes_anothers_lock_for_its_own_shows_the_branch() {
    let gone = "enter; loop; list; if ok break; watch; if refused break; await; end; WORK; release";
    fails(
        7,
        gone,
        "C line 5 watch → refused\nC line 6 if refused break → true\nC line 9 read balance",
    );
    let looks = "loop; sleep 1s; SET lock 7 NX PX 8000; GET lock as owner; until owner == 7; WORK";
    fails(3, &format!("{looks}; {RELEASE} 7"), "B line 5 until owner == 7 → true");
}

#[test]
#[ignore = "long"]
fn a_time_as_the_locks_value_is_shown() {
    let text = format!("t = now(); {}; WORK; {RELEASE} t", takes("SET lock t NX PX 8000"));
    fails(3, &text, "B line 4 SET lock 0 NX");
}

#[test]
fn a_lock_must_be_released() {
    for release in ["", "DELEX lock IFEQ 99"] {
        let text = format!("{}; WORK; {release}", takes("SET lock me NX EX 7"));
        fails(3, &text, "a lock ends without a release by its holder");
    }
}

#[test]
#[ignore = "long"]
fn a_retry_with_back_off_and_jitter_is_attacked_like_any_other() {
    let lock = |ttl| {
        format!(
            "token = uuid(); tries = 0; while true; SET lock token NX{ttl}; if ok break; tries += 1; \
             sleep min(100 * 2 ** tries, 1000) + random(0, 100) ms; end; WORK; DEL lock"
        )
    };
    assert!(matches!(verdict(1, &lock("")), Verdict::Passed(_)));
    fails(2, &lock(""), "The lock has no TTL");
    fails(2, &lock(" PX 500"), "expired after 500 ms");
}

#[test]
fn a_stopped_search_is_no_pass() {
    let (problem, programs) = (problem(1), programs("WORK"));
    let search = Search::new(problem.brief(&programs).unwrap());
    assert!(matches!(Report::of(&problem, &programs, &search).verdict, Verdict::Partial(_)));
}

#[test]
fn the_replay_marks_the_balance_that_misses_the_goal() {
    let text = "loop; UPDATE accounts SET balance = balance + :amount WHERE id = 1; until ok";
    let Verdict::Failed(failure) = verdict(9, text) else { panic!("it passes") };
    let stage = stage_of(&problem(9), &programs(text), Some(&failure.run)).unwrap();
    let red = stage.show().picture.marks.iter().filter_map(|mark| match &mark.shape {
        Shape::Words(words) if mark.role == Role::Danger => Some(words.text.as_str()),
        _ => None,
    });
    assert_eq!(Vec::from_iter(red), ["accounts.balance is 140, not\u{a0}130"]);
}

#[test]
fn the_replay_names_a_token_only_on_a_request_with_a_fence() {
    for (read, write) in [("", ""), (" fence token", ""), ("", " fence token")] {
        let work = WORK.replace("read balance", &format!("read balance{read}")) + write;
        let text = format!("acquire as token; {work}; release");
        let Verdict::Failed(failure) = verdict(5, &text) else { panic!("it passes") };
        let stage = stage_of(&problem(5), &programs(&text), Some(&failure.run)).unwrap();
        let marks = stage.show().picture.marks.iter();
        let texts = Vec::from_iter(marks.filter_map(|mark| match &mark.shape {
            Shape::Words(words) => Some(words.text.as_str()),
            _ => None,
        }));
        for (call, fence) in [("read", read), ("write", write)] {
            let calls = Vec::from_iter(texts.iter().filter(|text| text.starts_with(call)));
            assert!(!calls.is_empty(), "{texts:?}");
            assert!(
                calls.iter().all(|call| call.contains("token") != fence.is_empty()),
                "{texts:?}"
            );
        }
    }
}

#[test]
#[ignore = "long"]
fn a_problem_about_crashes_shows_crashes_that_a_solution_withstood() {
    let recipe = "create lock ephemeral sequential as mine; loop; getChildren lock; \
        pick highest below mine as ahead; if refused break; exists lock/ahead watch; \
        if ok; await; end; end; locked; WORK; delete lock/mine";
    let Verdict::Passed(pass) = verdict(13, recipe) else { panic!("the recipe is right") };
    for sample in pass.samples {
        assert!(sample.attack.contains("crashes"), "{}", sample.attack);
    }
}

#[test]
fn a_task_that_asks_for_a_lock_is_not_solved_by_the_clock() {
    for number in [2, 3] {
        fails(
            number,
            "while now() / 500 % 30 != (me - 1) * 10; sleep 250ms; end; WORK",
            "take the lock only 0 times",
        );
    }
}

#[test]
fn a_watch_cannot_be_used_for_polling() {
    fails(
        7,
        "enter; loop; list; if ok break; loop; sleep 1s; watch; until refused; end; WORK; release",
        "polls",
    );
}

#[test]
fn an_instruction_after_a_condition_is_one_mistake() {
    let (problem, programs) =
        (problem(13), programs("loop;     getChildren lock;     if ok await; end"));
    let mistakes =
        Vec::from_iter(problem.mistakes(&programs).into_iter().map(|found| found.mistake));
    let dialect = lockscope_editor::Dialect {
        words: &problem.words(),
        compiles: &|text| problem.compiles(0, text),
    };
    let notes = lockscope_editor::notes(&programs[0], &mistakes, Some(dialect));
    assert_eq!(Vec::from_iter(notes.iter().map(|note| note.line)), [2]);
}

#[test]
#[ignore = "long"]
fn a_heartbeat_without_a_check_gets_a_remark_and_a_busy_one_no_answer() {
    let beats = |tasks| {
        verdict(4, &format!("{}; {tasks}; WORK; DEL lock", takes("SET lock me NX PX 5000")))
    };
    let Verdict::Passed(pass) = beats("spawn; loop; sleep 2s; PEXPIRE lock 5000; end; end") else {
        panic!("it is right")
    };
    assert!(pass.remark.unwrap().contains("does not check whose key"));
    let beat = "loop; PEXPIRE lock 5000; end; end";
    let busy = format!(
        "spawn; loop; GET lock; end; end; loop; SET lock me NX PX 5000; until ok; \
         spawn; {beat}; spawn; sleep 1ms; {beat}; WORK; DEL lock"
    );
    let Verdict::Partial(why) = verdict(4, &busy) else { panic!("not each round was tried") };
    assert!(why.contains("budget for loops") && why.contains("`sleep 1s`"), "{why}");
}
