//! `lockscope attack`, and `lockscope check` on a problem file.

use super::{file, lockscope};

const PROBLEM: &str = include_str!("../../../lessons/problems/05-pause.toml");

#[test]
#[ignore = "long"]
fn only_a_pass_exits_with_zero() {
    let right = "\u{feff}loop\r\n\tsleep 1s\r\n\tSET lock me NX\r\nuntil ok\r\nread balance\r\n\
        let n = deposit(balance)\r\nwrite balance = n\r\nDEL lock";
    for (problem, code, verdict, words) in [
        ("take-turns", 0, "passed", "Solved. No attack found"),
        ("2", 1, "failed", "read balance   <- Teller A crashes"),
        ("pause", 2, "refused", "-:3: "),
    ] {
        let said = lockscope(&["attack", problem, "-"], right.as_bytes());
        let all = said.out + &said.err;
        assert!(said.code == Some(code) && all.contains(words), "{all}");
        let json = lockscope(&["attack", problem, "-", "--format=json"], right.as_bytes()).out;
        assert_eq!(serde_json::from_str::<serde_json::Value>(&json).unwrap()["verdict"], verdict);
    }
    assert_eq!(lockscope(&["attack", "1"], b"").code, Some(2));
    assert!(lockscope(&["list"], b"").out.contains("\n  take-turns "));
}

#[test]
fn the_task_shows_each_line_of_a_word() {
    let task = lockscope(&["attack", "your-own-lock", "--show", "task"], b"").out;
    assert!(task.contains("  EVAL \"\n    …\n  \" 1 lock me\n"), "{task}");
}

#[test]
fn the_terminal_prints_the_editors_notes() {
    let program = "loop\nSET lock me NX PX 900000\nif ok break\nsleep 1s\nend\n\
        EVAL \"return ARGV[1] == 1\" 1 lock me\n\
        read balance\nlet n = deposit(balance)\nwrite balance = n\nDEL lock";
    let said = lockscope(&["attack", "your-own-lock", "-", "--format=json"], program.as_bytes());
    assert!(said.err.starts_with("-:6: This compares a number with a string"), "{}", said.err);
    let scenario = "[scenario]\nsystem = \"redis\"\n[scenario.clients.client-a]\nprogram = [\"GETSET lock 1\"]";
    let said = lockscope(&["run", "-"], scenario.as_bytes());
    assert!(
        said.code == Some(0) && said.err.starts_with("-: client-a, line 1: The reply"),
        "{}",
        said.err
    );
}

#[test]
#[ignore = "long"]
fn check_names_the_line_of_an_authors_error() {
    let problem = PROBLEM.replace("\r\n", "\n");
    for (old, new, code) in [
        ("lesson =", "leson =", 2),
        ("currency =", "curency =", 2),
        ("\"renew\"", "\"renw\"", 2),
        ("faults = \"pause", "faults = \"pause:nobody", 2),
        ("{balance}", "{balanc}", 2),
        ("[10, 20]", "[10]", 2),
        ("    renew\n", "    DEL lock\n", 2),
        ("is fenced\"\nreport = \"(token", "is fenced\"\nreport = \"crashes", 1),
    ] {
        let path = file("problem-errors", "own.toml", &problem.replacen(old, new, 1));
        let said = lockscope(&["check", path.to_str().unwrap()], b"");
        let line = problem[..problem.find(old).unwrap()].split('\n').count();
        assert!(
            said.code == Some(code) && said.err.contains(&format!("own.toml:{line}:")),
            "{new}: {}",
            said.err
        );
    }
}

#[test]
fn check_refuses_a_problem_whose_lesson_the_folder_lacks() {
    file("unknown-lesson", "own.toml", PROBLEM);
    let path =
        file("unknown-lesson", "mine.md", include_str!("../../../src/cli/template/lesson.md"));
    let said = lockscope(&["check", path.parent().unwrap().to_str().unwrap()], b"");
    assert!(
        said.code == Some(2) && said.err.contains("no lesson `fencing-tokens`"),
        "{}",
        said.err
    );
}

#[test]
fn the_log_of_an_attack_leaves_the_verdict_to_the_problems_goals() {
    let program = include_bytes!("../problem/programs/unconditional-sale.txt");
    let out = lockscope(&["attack", "last-seat", "-", "--format=log"], program).out;
    let (log, report) = out.split_once("Your program fails").expect(&out);
    assert!(log.contains("Buyer C") && report.contains("The stock is -1"), "{out}");
    assert!(!out.contains("Safe") && !out.contains("not harmed"), "{out}");
}
