//! Whether the time of `lockscope run`, `search` and `build` grows with the work and no faster. Each
//! command gets some work, and then about ten times as much. A factor near ten is linear.
//!
//! `build` needs the page, so run `cargo xtask build` first.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Instant;

use lockscope_core::run::Run;
use lockscope_lesson::draft_of_bytes;

const ROUNDS: usize = 3;
const FORMATS: [&str; 6] = ["log", "json", "mermaid", "svg", "timing-svg", "markdown"];

fn main() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("growth");
    // Only an interrupted benchmark leaves the folder behind.
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("the folder can be made");
    let deposit = r#""read x", "work 10ms", "write x = x + 1""#;
    runs(&folder, "with a lock", &format!(r#""acquire", {deposit}, "release""#), 2_800);
    runs(&folder, "with a lost update in each round", deposit, 6_000);
    stores(&folder);
    searches(&folder);
    builds(&folder);
    fs::remove_dir_all(folder).expect("the folder can be removed");
}

/// Prints a run of two clients that repeat these lines, in every format.
fn runs(folder: &Path, title: &str, lines: &str, rounds: u32) {
    let files = [("short.md", rounds / 10), ("long.md", rounds)];
    let [few, many] = files.map(|(name, rounds)| {
        let text = format!(
            r#"+++
[scenario]
system = "lease"
until = "20000s"
cells = {{ x = 0 }}
settings = {{ "link.delay" = "2ms" }}
[scenario.clients.client]
copies = 2
every = "1ms"
program = ["repeat {rounds}", {lines}, "sleep 5ms", "end"]
+++
"#
        );
        fs::write(folder.join(name), &text).expect("the file can be written");
        let lesson = draft_of_bytes(name, text.as_bytes()).runnable().expect("it is a scenario");
        Run::of(lesson.compile("base", &[]).expect("the scenario is right")).record.events.len()
    });
    println!("run {title}: {few} and {many} events");
    report("folded log", files.map(|(name, _)| median(folder, &["run", name])));
    for format in FORMATS {
        report(format, files.map(|(name, _)| median(folder, &["run", name, "--format", format])));
    }
}

/// Runs a client that fills a server up to the limit of a run, and one that stores a tenth of that.
fn stores(folder: &Path) {
    let script = |more: &str, nodes: &str| {
        let set = |n| format!("redis.call('set', 'k{n}:' .. n, n{more}) ");
        let sets = String::from_iter((0..10).map(set));
        format!(r#"EVAL "local n = redis.call('incr', 'n') {sets}" 0{nodes}"#)
    };
    let insert = "INSERT INTO t (id, v) VALUES (n, 1)";
    let create = "create lock ephemeral sequential as mine";
    println!("run that stores more and more");
    for (name, system, lines, rounds) in [
        ("keys", "redis", script("", ""), 990),
        ("with TTL", "redis", script(", 'EX', 3600", ""), 990),
        ("Redlock", "redlock", script("", " on all"), 990),
        ("rows", "postgres", insert.into(), 10_000),
        ("updated", "postgres", format!("{insert}\nUPDATE t SET v = 2 WHERE id = n"), 10_000),
        ("znodes", "zookeeper", create.into(), 1_000),
        ("deleted", "zookeeper", format!("{create}\ndelete lock/mine"), 3_000),
    ] {
        let tables = if system == "postgres" { r#"tables = { t = ["v"] }"# } else { "" };
        let times = [rounds / 10, rounds].map(|rounds| {
            let lines = String::from_iter(lines.lines().map(|line| format!("{line:?}, ")));
            let text = format!(
                r#"[scenario]
system = "{system}"
until = "10h"
cells = {{ x = 0 }}
{tables}
[scenario.clients.client]
program = ["let n = 0", "repeat {rounds}", "let n = n + 1", {lines} "end"]
"#
            );
            fs::write(folder.join("store.toml"), text).expect("the file can be written");
            median(folder, &["run", "store.toml"])
        });
        report(name, times);
    }
}

/// The pauses to try grow with the square of the clients, and each run with their number. So 21
/// clients are 9.3 times the work of 10.
fn searches(folder: &Path) {
    let times = [10, 21].map(|clients| {
        let text = format!(
            r#"[scenario]
system = "lease"
cells = {{ x = 0 }}
settings = {{ "resource.check" = "token", "resource.reads" = "token" }}
[scenario.clients.client]
copies = {clients}
every = "100ms"
program = ["acquire as token", "read x fence token", "work 1s", "write x = x + 1 fence token", "release"]
"#
        );
        fs::write(folder.join("search.toml"), text).expect("the file can be written");
        median(folder, &["search", "search.toml"])
    });
    println!("search: 10 and 21 clients");
    report("pauses", times);
}

/// Builds sites from copies of the lesson that `lockscope new` writes.
fn builds(folder: &Path) {
    let template = include_str!("../src/cli/template/lesson.md");
    let times = [100, 1_000].map(|count| {
        let (course, site) = (format!("course-{count}"), format!("site-{count}"));
        fs::create_dir(folder.join(&course)).expect("the folder can be made");
        for number in 0..count {
            let id = format!("deposit-{number}");
            let file = folder.join(&course).join(format!("{number:04}-{id}.md"));
            fs::write(file, template.replace("slow-deposit", &id)).expect("it can be written");
        }
        median(folder, &["build", &course, "--out", &site])
    });
    println!("build: 100 and 1000 lessons");
    report("site", times);
}

/// The median seconds of several runs of the program.
fn median(folder: &Path, arguments: &[&str]) -> f64 {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockscope"));
    command.args(arguments).current_dir(folder).stdout(Stdio::null());
    let seconds = |_| {
        let start = Instant::now();
        let output = command.output().expect("the program starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        start.elapsed().as_secs_f64()
    };
    let mut times = Vec::from_iter((0..ROUNDS).map(seconds));
    times.sort_by(f64::total_cmp);
    times[ROUNDS / 2]
}

fn report(name: &str, [small, large]: [f64; 2]) {
    println!("  {name:<10} {small:>7.3} s {large:>7.3} s {:>6.1} times", large / small);
}
