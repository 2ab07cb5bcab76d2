//! End-to-end tests of the command line: output, exit codes and error messages.

mod answers;
mod attack;
mod author;
mod authors_site;
mod changed_names;
mod check;
mod commands;
mod file_kinds;
mod grade;
mod mistakes;
mod mutated_keys;
mod one_harm;
mod own_lessons;
mod serve;
mod typing_mistakes;

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

const RACE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/lessons/05-lease-expiration.md");

/// A minimal valid lesson. Tests insert one mistake at a time.
const SMALL: &str = r#"+++
id = "small"
title = "Small"
minutes = 5
class = "efficiency"
hook = "A hook."
say = "A word."
[scenario]
system = "lease"
cells = { balance = 100 }
[scenario.clients.client-a]
program = ["acquire", "read balance", "write balance = balance - 10", "release"]
[variants.base]
edits = ["pause client-a before write#1 for 1s"]
expect = ["grants == 1"]
[teach]
script = [{ minute = 0, say = "Look.", show = "beat" }]
board = "A -> B"
discuss = [{ question = "Why?", answer = "So." }]
+++

## A beat {#beat at="grant client-a"}

Words.
"#;

/// The minimal input for `run` and `search`.
const SCENARIO: &str = r#"[scenario]
system = "lease"
[scenario.clients.client-a]
program = ["acquire", "work 1s", "release"]
"#;

struct Said {
    code: Option<i32>,
    out: String,
    err: String,
}

fn lockscope(arguments: &[&str], input: &[u8]) -> Said {
    let mut child = Command::new(env!("CARGO_BIN_EXE_lockscope"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // The program may exit before it has read all input.
    let _ = child.stdin.take().map(|mut stdin| stdin.write_all(input));
    let output = child.wait_with_output().expect("the program ends");
    let err = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(!err.contains("panicked") && !err.contains("backtrace"), "{err}");
    let out = String::from_utf8_lossy(&output.stdout).into_owned();
    Said { code: output.status.code(), out, err }
}

/// Checks a lesson from standard input. Returns the exit code and the errors without the file name.
fn check(text: impl AsRef<[u8]>) -> (Option<i32>, Vec<String>) {
    let said = lockscope(&["check", "-"], text.as_ref());
    assert!(said.out.ends_with(" failed\n"), "{}", said.out);
    let line = |l: &str| l.strip_prefix("-:").unwrap_or(l).to_string();
    (said.code, said.err.lines().map(line).collect())
}

/// Writes a test file into its own folder.
fn file(folder: &str, name: &str, text: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(folder);
    fs::create_dir_all(&folder).expect("a folder");
    let path = folder.join(name);
    fs::write(&path, text).expect("a file");
    path
}
