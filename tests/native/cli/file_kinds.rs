//! Each command recognises each kind of file. It uses the file, or says where it belongs.

use std::fs;

use lockscope_homework::unpack;
use lockscope_lesson::read_for_page;

use super::{SCENARIO, SMALL, Said, file, lockscope};
use crate::support::RELEASED;

const FILES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/native/cli/files");

fn text(path: &str) -> String {
    fs::read_to_string(path).expect(path)
}

/// A sample of each kind, with the words that name that kind.
fn samples() -> Vec<(&'static str, String)> {
    let (root, released) = (env!("CARGO_MANIFEST_DIR"), |name| text(&format!("{RELEASED}/{name}")));
    vec![
        ("a lesson", SMALL.into()),
        ("a scenario", SCENARIO.into()),
        ("an exported run", lockscope(&["run", "-", "--format", "json"], SCENARIO.as_bytes()).out),
        ("scenarios for the start page", released("course/playground.toml")),
        ("a problem", released("problems/01-take-turns.toml")),
        ("a course file", released("course/course.toml")),
        ("a list of terms", released("course/terms.toml")),
        ("a quiz", released("course/quiz.toml")),
        ("interview questions", released("course/interview.toml")),
        ("an advisor's file", text(&format!("{root}/lessons/advisor.toml"))),
        ("a learner's saved work", text(&format!("{FILES}/lockscope-work.json"))),
        ("a student's homework answers", released("homework/answers.json")),
        (
            "a transcript of a real server",
            text(&format!("{root}/tests/golden/postgres-15/advisory_transaction.jsonl")),
        ),
        ("an empty file", String::new()),
    ]
}

const RUNNABLE: [&str; 3] = ["a lesson", "a scenario", "an exported run"];

#[test]
fn no_command_gives_a_file_the_errors_of_another_kind() {
    let runs = [&RUNNABLE[..], &["scenarios for the start page"]].concat();
    let commands: [(&[&str], &[&str]); 10] = [
        (&["run", "FILE"], &runs),
        (&["search", "FILE"], &runs),
        (&["sweep", "FILE"], &runs),
        (&["race", "FILE"], &runs),
        (&["link", "FILE"], &RUNNABLE),
        (&["pack", "FILE"], &RUNNABLE),
        (&["attack", "FILE"], &["a problem"]),
        (&["attack", "1", "FILE"], &["an empty file"]),
        (&["replay", "FILE"], &["a transcript of a real server"]),
        (&["grade", "FILE", "."], &["a learner's saved work", "a student's homework answers"]),
    ];
    for (kind, content) in samples() {
        // The name tells nothing.
        let path = file("kinds", "file.txt", &content);
        for (command, _) in commands.iter().filter(|(_, taken)| !taken.contains(&kind)) {
            let filled = command.iter().map(|word| word.replace("FILE", path.to_str().unwrap()));
            let filled = Vec::from_iter(filled);
            let Said { code, err, .. } =
                lockscope(&Vec::from_iter(filled.iter().map(String::as_str)), b"");
            let is_told =
                err.lines().count() == 1 && err.contains(&format!("found {kind}, expected"));
            assert!(is_told && code == Some(2), "{command:?} on {kind}: {err}");
        }
    }
}

#[test]
fn no_file_input_of_the_page_gives_a_file_the_errors_of_another_kind() {
    for (kind, content) in samples() {
        let bytes = content.as_bytes();
        let is_saved_work = lockscope_state::current_run::own_file::is_saved_work(bytes);
        assert_eq!(is_saved_work, kind == "a learner's saved work");
        let reply = read_for_page("file.txt", bytes);
        let is_told = reply.contains(&format!("found {kind}, expected"));
        assert_eq!(is_told, !RUNNABLE.contains(&kind), "{kind}: {reply:.300}");
        match &unpack("file.txt", bytes)[0].content {
            Ok(file) => assert!(!file.answers.is_empty() && kind.contains("'s "), "{kind}"),
            Err(why) => assert!(why.contains(kind) || why == "The file is empty.", "{kind}: {why}"),
        }
    }
}

#[test]
fn a_file_of_saved_work_is_graded_like_its_last_download() {
    let [work, download] = ["lockscope-work.json", "homework-answers.json"].map(|name| {
        let file = unpack(name, text(&format!("{FILES}/{name}")).as_bytes()).remove(0).content;
        file.map(|file| (file.name, file.answers))
    });
    assert!(work.is_ok() && work == download, "{work:?}");
    let without = unpack("work.json", &br#"{"lockscope": 3, "lessons": {}}"#[..]).remove(0);
    assert!(without.content.is_err_and(|why| why.contains("has no answer")));
}

/// Checks one of the files under its own name, in a folder with the built-in lessons.
fn check(name: &str) -> (Option<i32>, String) {
    file(name, "course.toml", "built_in_lessons = true");
    let path = file(name, name, &text(&format!("{FILES}/{name}")));
    let said = lockscope(&["check", path.to_str().unwrap()], b"");
    (said.code, said.out + &said.err)
}

#[test]
fn check_reads_each_file_as_what_it_is() {
    for (name, code, says) in [
        ("valid.terms.toml", 0, "found a list of terms, and no mistake"),
        (
            "words-not-a-list.terms.toml",
            2,
            ":2:9: found `\"minority\"`, expected a list in brackets: `words = [\"minority\"]`",
        ),
        (
            "single-brace.quiz.toml",
            0,
            ":13:12: found `{down}`, which stays as it is; write `{{down}}`",
        ),
        (
            "stops-dropped.playground.toml",
            0,
            ":6:3: found the key `stops` at the top of the file, expected `[[scenarios.stops]]`",
        ),
        ("scenario-singular.playground.toml", 2, ":21:3: found the key `scenario`"),
    ] {
        let (found, said) = check(name);
        assert!(found == Some(code) && said.contains(says), "{name}: {found:?} {said}");
        assert!(!said.contains("front matter"), "{name}: {said}");
    }
}

#[test]
fn run_lists_the_events_of_a_scenario_for_the_start_page() {
    let said = lockscope(&["run", &format!("{FILES}/valid.playground.toml")], b"");
    assert!(said.code == Some(0) && said.out.contains("is cut"), "{}{}", said.err, said.out);
}

#[test]
fn a_quiz_about_a_built_in_lesson_is_told_how_to_get_it() {
    file("lone-quiz", "01-small.md", SMALL);
    let path = file("lone-quiz", "quiz.toml", &text(&format!("{FILES}/single-brace.quiz.toml")));
    let said = lockscope(&["check", path.to_str().unwrap()], b"");
    assert!(said.err.contains("no lesson `redlock`") && said.err.contains("built_in_lessons"));
}

#[test]
fn a_folder_warns_of_each_file_that_its_site_leaves_out() {
    let (folder, terms) = ("left-out", text(&format!("{FILES}/valid.terms.toml")));
    file(folder, "my-terms.toml", &terms);
    file(folder, "quiz.toml", "[[tempaltes]]\nid = \"x\"\n");
    file(folder, "playground.toml", &terms);
    let lesson = file(folder, "01-small.md", SMALL);
    let said = lockscope(&["check", lesson.parent().unwrap().to_str().unwrap()], b"");
    for words in [
        "my-terms.toml: this file has a list of terms. It belongs in a folder of lessons, as `terms.toml`",
        "quiz.toml:1:3: found the key `tempaltes`, but no line `[[templates]]`",
        "playground.toml: found a list of terms, expected scenarios",
    ] {
        assert!(
            said.code == Some(0) && said.out.contains(words),
            "{words}: {}{}",
            said.out,
            said.err
        );
    }
}

#[test]
fn new_writes_a_quiz_and_terms_that_pass_the_check() {
    let folder = format!("{}/new-files", env!("CARGO_TARGET_TMPDIR"));
    let _ = fs::remove_dir_all(&folder);
    for name in ["", "/terms.toml", "/quiz.toml"] {
        assert_eq!(lockscope(&["new", &format!("{folder}{name}")], b"").code, Some(0), "{name}");
    }
    let said = lockscope(&["check", &folder], b"");
    assert!(said.code == Some(0) && said.out.contains("4 instances"), "{}{}", said.out, said.err);
    assert!(lockscope(&["new", &format!("{folder}/other.toml")], b"").err.contains("no template"));
}
