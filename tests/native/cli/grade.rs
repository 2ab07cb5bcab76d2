//! `lockscope grade`.

use expect_test::expect;
use lockscope_homework::{Assignment, HandedIn, Item, Submission};

use super::{file, lockscope};
use crate::homework::support::{DELAY, RIGHT, WRONG, assignment, gradebook, submission, zipped};

#[test]
#[ignore = "long"]
fn a_folder_gets_its_table_and_a_student_gets_results() {
    let link = format!("https://a.example/lessons/homework.html#{}", assignment().query());
    let ada = file("grade/class/ada", "renamed.txt", &submission("Ada", &[WRONG, DELAY]).write());
    let archive = file("grade/class", "all.zip", "");
    let bo = submission("Bo", &["fly", DELAY]).write();
    std::fs::write(&archive, zipped(&[("bo", bo.as_bytes()), ("cy", b"")])).unwrap();
    let class = archive.parent().unwrap().to_str().unwrap();
    let said = lockscope(&["grade", &link, class], b"");
    assert_eq!(said.code, Some(0), "{}", said.err);
    expect![[r#"
        Week 3: é & #1
          task 1: Take turns
          task 2: Challenge: The lease-expiration race, slowly

        Check these first
          These could not be graded. Their rows give the causes.
            all.zip/cy

        points  task 1        task 2        student
        -       -             -             all.zip/cy  The file is empty.
        1/2     failed        passed        Ada  [ada/renamed.txt]
        1/2     does not run  passed        Bo  [all.zip/bo]

        Identical answers. Comments and spacing do not count. Short answers often agree by chance, so this is no proof of copying.
          Group 1, Challenge: The lease-expiration race, slowly: Ada, Bo

        Ada, task 1: The balance is $140, but the deposits should leave $170.
          https://a.example/lessons/problem-take-turns.html#sum=bfcf7dec&program=read+balance%0Alet+new+%3D+deposit%28balance%29%0Awrite+balance+%3D+new&attack=1&by=Ada,+in+ada/renamed.txt

        Bo, task 1: Line 1 of the teller: found `fly`, expected an instruction; the nearest words are `job`, `let` and `if`
          https://a.example/lessons/problem-take-turns.html#sum=39a0f942&program=fly&attack=1&by=Bo,+in+all.zip/bo

        Graded 2 students from 3 files. 1 file could not be graded. 1 thing to check first.
    "#]].assert_eq(&said.out);
    for (path, code, score) in [(ada.to_str().unwrap(), 0, 1), (class, 1, 0)] {
        let said = lockscope(&["grade", "-", path, "--format", "gradescope"], link.as_bytes());
        let json: serde_json::Value = serde_json::from_str(&said.out).unwrap();
        assert_eq!((said.code, &json["score"]), (Some(code), &score.into()));
    }
}

#[test]
fn an_own_problem_needs_its_folder() {
    let text = include_str!("../../../lessons/problems/01-take-turns.toml");
    let problem = file("grade/own/problems", "01-exam.toml", text);
    let own = problem.ancestors().nth(2).unwrap().to_str().unwrap();
    let link = Assignment::new("Exam", vec![Item::Problem("exam".into())]).query();
    let answers = [("exam".into(), vec![WRONG.into()])].into();
    let ada = Submission { assignment: link.clone(), answers, ..submission("Ada", &[]) };
    let ada = file("grade", "exam.json", &ada.write());
    let arguments = ["grade", &link, ada.to_str().unwrap(), "--format", "csv", "--lessons", own];
    let said = lockscope(&arguments[..3], b"");
    assert!(said.code == Some(2) && said.err.contains("--lessons"), "{}", said.err);
    assert!(lockscope(&arguments, b"").out.ends_with("Ada,,exam.json,yes,0,1,failed,,\n"));
}

#[cfg(unix)]
#[test]
#[ignore = "long"]
fn the_manuals_autograder_grades_an_own_problem() {
    let manual = include_str!("../../../docs/grading.md").replace("\r\n", "\n");
    let script = manual.split("```sh\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap();
    let problem = include_str!("../../../lessons/problems/01-take-turns.toml");
    for (folder, id) in [("with-own", "exam"), ("built-in", "take-turns")] {
        let within = |path: &str| format!("autograder/{folder}/{path}");
        let link = Assignment::new("Exam", vec![Item::Problem(id.into())]).query();
        let source = file(&within("source"), "link.txt", &link).with_file_name("");
        if id == "exam" {
            file(&within("source/my-lessons/problems"), "01-exam.toml", problem);
        }
        let _ = std::fs::remove_file(source.join("lockscope"));
        std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_lockscope"), source.join("lockscope"))
            .unwrap();
        // One student has uploaded two downloads, without a number.
        for (saved_ms, program) in [(1, WRONG), (2, RIGHT)] {
            let answers = [(id.into(), vec![program.into()])].into();
            let own = Submission {
                assignment: link.clone(),
                answers,
                saved_ms,
                ..submission("Ada", &[])
            };
            file(&within("submission"), &format!("{saved_ms}.json"), &own.write());
        }
        let results = file(&within("results"), "results.json", "");
        let script = script.replace("/autograder", &format!("'{}/..'", source.display()));
        assert!(std::process::Command::new("sh").args(["-c", &script]).status().unwrap().success());
        let json: serde_json::Value =
            serde_json::from_slice(&std::fs::read(results).unwrap()).unwrap();
        assert_eq!(json["score"], 1, "{json}");
    }
}

#[test]
fn a_file_of_saved_work_counts_with_its_latest_answers() {
    let inputs = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/native/cli/files/homework");
    let work = std::fs::read_to_string(format!("{inputs}/pass-after-download/lockscope-work.json"));
    let work = work.unwrap();
    let lines = work.lines().filter(|line| !line.contains("homework.downloaded"));
    let never = file("grade/never-downloaded", "work.json", &String::from_iter(lines));
    let folders = ["ranked-oldest", "pass-after-download"].map(|name| format!("{inputs}/{name}"));
    for path in folders.iter().map(String::as_str).chain(never.to_str()) {
        let said = lockscope(&["grade", &format!("{inputs}/link.txt"), path], b"").out;
        let first = said.lines().find(|line| line.contains("/3 ")).unwrap_or_default();
        assert!(first.starts_with("1/3") && first.contains("Ada King (701)"), "{said}");
    }
}

#[test]
fn a_file_without_a_name_is_something_to_check() {
    let nameless = HandedIn::new("work.json", Ok(submission("", &[RIGHT])));
    let warnings = gradebook(&[nameless]).warnings();
    assert!(warnings.iter().any(|warning| warning.text.contains("no name")), "{warnings:?}");
}

#[test]
fn without_a_number_one_browsers_later_file_counts_and_so_does_a_namesakes() {
    let files = [(1, "aa", WRONG), (2, "aa bb", RIGHT), (3, "cc", WRONG)];
    let files = files.map(|(saved_ms, profiles, program)| {
        let own =
            Submission { saved_ms, profiles: profiles.into(), ..submission("Ada", &[program]) };
        HandedIn::new(&saved_ms.to_string(), Submission::read(own.write().as_bytes()))
    });
    let counting = gradebook(&files).rows.into_iter().filter(|row| row.counts);
    assert_eq!(Vec::from_iter(counting.map(|row| row.file)), ["2", "3"]);
}
