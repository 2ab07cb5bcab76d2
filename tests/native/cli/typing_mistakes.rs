//! Mistakes that are easy to overlook get a warning, and errors say what to write instead.

use std::fs;

use lockscope_lesson::draft_of_bytes;

use super::{Said, check, file, lockscope};
use crate::support::RELEASED;

const SEAT: &str = include_str!("files/seat.md");
const RULE: &str = "Every payment is in the till";
const GOAL: &str = " goal=\"lost_updates >= 1\"";
const NAMES: &str = r#"["free", "held", "sold"]"#;
const TILL: &str = r#"{ label = "Till", as = "money" }"#;

const PUZZLE: &str = r#"[[scenarios]]
tab = "base"
name = "my-shortest"
title = "My shortest pause"
find_shortest = true
edits = ["at 210ms pause client-a for 14s"]

[[scenarios.stops]]
at = "grant client-a"
ask = "Drag the pause. How short can it be?"
"#;

fn edited(sample: &str, from: &str, to: &str) -> String {
    assert!(sample.contains(from), "{from}");
    sample.replacen(from, to, 1)
}

/// Checks a file in a folder that also has the built-in lessons.
fn check_file(folder: &str, name: &str, text: &str) -> Said {
    file(folder, "course.toml", "built_in_lessons = true");
    lockscope(&["check", file(folder, name, text).to_str().unwrap()], b"")
}

#[test]
fn a_lesson_with_a_harmless_mistake_passes_with_a_warning() {
    assert!(!lockscope(&["check", "-"], SEAT.as_bytes()).out.contains("no failure"));
    let second_rule =
        "[[rule]]\nname = \"Two\"\nholds = \"balance == 100 + 10 * done\"\n[scenario]";
    let cases = [
        (
            "me\"}",
            "me\"} goal=\"grants == 2\"",
            "readers see `goal=…` in the title; move it inside",
        ),
        ("A payment is gone", "Gone mark=\"client-a\"", "readers see `mark=…` in the title"),
        ("currency = \"$\"", "", "12:1: the format `money` needs a currency"),
        (NAMES, "\"client\"", "13:1: the format `client` needs a number for each client"),
        (NAMES, "[\"free, held, sold\"]", "13:1: this list needs each name in its own quotes"),
        ("[scenario]", "[messages]\nas = \"client\"\n[scenario]", "the format `client` needs"),
        ("[scenario]", second_rule, "21:9: lines 17 and 21 name the same condition"),
        (RULE, &"é".repeat(1000), "16:8: readers see only the first 80 characters"),
        ("Till", &"é".repeat(81), "12:21: readers see only the first 80 characters"),
    ];
    for (from, to, warning) in cases {
        let said = lockscope(&["check", "-"], edited(SEAT, from, to).as_bytes());
        assert_eq!(said.code, Some(0), "{warning}\n{}", said.err);
        assert!(said.out.contains(warning), "{warning}\n{}", said.out);
    }
}

#[test]
fn the_page_gets_a_long_rule_name_shortened() {
    let draft = draft_of_bytes("seat.md", edited(SEAT, RULE, &"é".repeat(1000)).as_bytes());
    let terms = draft.runnable().unwrap().story_terms;
    let names = Vec::from_iter(terms.get().unwrap().rules.values().cloned());
    assert_eq!(names, ["é".repeat(80) + "…"]);
}

#[test]
fn an_error_in_a_lesson_says_what_to_write() {
    let cases = [
        ("[show]", "[scenario.show]", "expected it at the top level, as `[show]`"),
        ("[[rule]]", "[[scenario.rule]]", "expected it at the top level, as `[[rule]]`"),
        ("[show]", "[[show]]", "write `[show]` with single brackets"),
        ("[scenario]", "[[messages]]\n[scenario]", "write `[messages]` with single brackets"),
        ("[show]", "", "expected it below a line `[show]`"),
        (TILL, "\"Till\"", "for a label, write `{ label = \"Till\" }`"),
        ("100 + 10 * done", "100+10*done", "this file has `balance == 100 + 10 * done`"),
        (GOAL, " goal=\"Lose a payment\"", "a goal is an assertion, such as `goal=\"lost_updates"),
        (GOAL, " goal=\"state == held\"", "write `1` for `held`"),
        ("balance == 120", "state == sold", "write `2` for `sold`"),
        (GOAL, &format!("\n{GOAL}"), "expected the whole heading on one line, as in `## Title"),
        ("a longer pause", "a \"longer\" pause", "as in `hint=\"Try a 'longer' pause.\"`"),
        ("button=", "button ", "found `button`, expected `{#id"),
        ("Show me", "Show \"me\"", "found a double quote too many"),
    ];
    for (from, to, advice) in cases {
        let (code, errors) = check(edited(SEAT, from, to));
        assert_eq!(code, Some(2), "{advice}");
        assert!(errors.iter().all(|error| error.contains(advice)), "{advice}\n{errors:#?}");
    }
}

#[test]
fn labels_and_formats_apply_to_the_whole_log_and_verdict() {
    let run = |format| {
        lockscope(&["run", "-", "--variant", "long", "--format", format], SEAT.as_bytes()).out
    };
    let log = run("log");
    for text in [
        "(Till = $110, token 1) overwrote Client B's value $110",
        "overwrites Client B's value sold",
        "with Till = $110 and 2 completed",
        "The value of “Till” was $110 instead of $120.",
    ] {
        assert!(log.contains(text), "{text}\n{log}");
    }
    // The executed lines are code, so they keep the program's names.
    let is_prose = |line: &&str| !line.contains("  line ");
    for output in [String::from_iter(log.lines().filter(is_prose)), run("mermaid")] {
        assert!(!output.replace("balance == 100", "").contains("balance"), "{output}");
    }
}

#[test]
fn a_puzzle_without_an_answer_passes_with_a_warning() {
    let pause = "\"at 210ms pause client-a for 14s\"";
    let check = |text: &str| check_file("typing-puzzle", "playground.toml", text);
    for (edits, why) in [
        ("", "this scenario has no pause or delay"),
        ("\"at 210ms crash client-a\"", "this scenario has no pause or delay"),
        (&format!("{pause}, \"set resource.check token\""), "no length of the pause or delay"),
    ] {
        let said = check(&edited(PUZZLE, pause, edits));
        assert_eq!(said.code, Some(0), "{}", said.err);
        let warning = format!("5:17: `find_shortest` has nothing to find: {why}");
        assert!(said.out.contains(&warning), "{edits}\n{}", said.out);
    }
    // The learner can solve the puzzle before a later action makes the pause harmless.
    for text in [PUZZLE.into(), format!("{PUZZLE}press = \"switch\"")] {
        let said = check(&text);
        assert!(
            said.code == Some(0) && !said.out.contains("no failure"),
            "{}{}",
            said.out,
            said.err
        );
    }
}

#[test]
fn a_key_in_an_inner_table_is_sent_to_its_own() {
    let key = "find_shortest = true\n";
    let said = check_file("typing-keys", "playground.toml", &(edited(PUZZLE, key, "") + key));
    assert!(said.err.contains("`find_shortest` belongs right below the header in line 1"));
    let said = check_file("typing-keys", "playground.toml", &format!("{PUZZLE}colour = 1"));
    assert!(said.code == Some(2) && !said.err.contains("belongs"), "{}", said.err);
}

#[test]
fn an_error_in_a_quiz_names_the_real_mistake() {
    let quiz = fs::read_to_string(format!("{RELEASED}/course/quiz.toml")).unwrap();
    let main = edited(&quiz, "truth =", "main = true\ntruth =");
    let never = "catches = { pause-keeps-lease = \"ttl > 99\" }\nrequire =";
    for (text, message) in [
        (edited(&main, "require =", never), "12:33: `pause-keeps-lease` is a main idea, but this"),
        (main, "no template `catches` it"),
        (edited(&quiz, "truth =", "part = \"expierd\"\ntruth ="), "has no part `expierd`; "),
    ] {
        let said = check_file("typing-quiz", "quiz.toml", &text);
        assert_eq!((said.code, said.err.lines().count()), (Some(2), 1), "{}", said.err);
        assert!(said.err.contains(message), "{message}\n{}", said.err);
    }
}

#[test]
fn run_takes_a_scenario_of_a_playground_with_its_own_tabs() {
    let playground = concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/playground.toml");
    let run = |variant| lockscope(&["run", playground, "--variant", variant], b"");
    let herd = run("zookeeper.herd");
    assert_eq!((herd.code, herd.err.as_str()), (Some(0), ""));
    assert_ne!(herd.out, run("zookeeper").out);
    assert!(run("zookeeper.hred").err.contains("`zookeeper.herd`"));
}
