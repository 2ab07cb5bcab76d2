//! `cargo xtask test`: runs every check of the project, the quick stages first.

use std::cell::Cell;
use std::fs;
use std::path::PathBuf;
use std::process::{Child, Command};
use std::time::{Duration, Instant};

use crate::cargo_build::{self, AS_TESTED};
use crate::failure::Failure;
use crate::files::about;
use crate::profile::Profile;
use crate::workspace::{cargo, program, root, run, run_lines, seconds, shown, xtask_path};
use crate::{build, bundle, prerequisites, wasm};

/// How many checks a stage made, and how they went.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Count {
    passed: u64,
    failed: u64,
}

/// A stage's result: its count and its error, if any.
struct Finding {
    count: Count,
    problem: Option<String>,
}

struct Stage {
    name: &'static str,
    about: &'static str,
    check: fn() -> Finding,
    /// The stage's prerequisites, checked before any stage runs.
    needs: fn() -> Result<(), String>,
}

const STAGES: [Stage; 9] = [
    Stage {
        name: "format",
        about: "the code is formatted",
        check: || one(run(cargo().args(["fmt", "--all", "--check"]))),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "eslint",
        about: "no lint complains in JavaScript",
        check: eslint,
        needs: prerequisites::test_packages,
    },
    Stage {
        name: "clippy",
        about: "no lint complains, natively",
        check: || one(clippy()),
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "unit",
        about: "the tests inside the source files",
        check: unit,
        needs: prerequisites::lint_tools,
    },
    Stage {
        name: "native",
        about: "tests of the simulator and the tools",
        check: || counted(cargo().args(["test", "--test", "*"]), cargo_count),
        needs: || Ok(()),
    },
    Stage {
        name: "lessons",
        about: "every lesson does what it says",
        check: lessons,
        needs: || Ok(()),
    },
    Stage {
        name: "build",
        about: "the page builds",
        check: || one(build_page()),
        needs: prerequisites::wasm_target,
    },
    Stage {
        name: "browser",
        about: "the built page works in a browser",
        check: browser,
        needs: prerequisites::browser_tests,
    },
    Stage {
        name: "clippy-wasm",
        about: "no lint complains, for the browser",
        check: || one(await_ahead().unwrap_or_else(|| run(&mut clippy_wasm()))),
        needs: || prerequisites::lint_tools().and_then(|()| prerequisites::wasm_target()),
    },
];

/// The names of all stages, for help and error messages.
pub fn stage_names() -> String {
    STAGES.map(|stage| stage.name).join(", ")
}

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    let start = Instant::now();
    let chosen = chosen(arguments)?;
    let is_whole = chosen.len() == STAGES.len();
    // The page takes longest, so it builds while the other tools are installed.
    if is_whole && prerequisites::lint_tools().and_then(|()| prerequisites::wasm_target()).is_ok() {
        start_ahead(program(xtask_path()?).arg("bundle"));
    }
    if let Err(problem) = prepare(&chosen) {
        stop_ahead();
        println!("{problem}");
        return end(Count { passed: 0, failed: 1 });
    }
    let mut done: Vec<(&Stage, Finding, Duration)> = Vec::new();
    for stage in &chosen {
        println!("\n=== {}: {}", stage.name, stage.about);
        let stage_start = Instant::now();
        if is_whole && stage.name == "browser" {
            start_ahead(&mut clippy_wasm());
        }
        let finding = (stage.check)();
        let time = stage_start.elapsed();
        let verdict = if finding.problem.is_none() { "passed" } else { "FAILED" };
        println!("=== {} {verdict} after {}", stage.name, seconds(time));
        let stop = finding.problem.is_some();
        done.push((stage, finding, time));
        if stop {
            break;
        }
    }
    stop_ahead();
    summary(&chosen, &done, start.elapsed())
}

fn chosen(arguments: &[String]) -> Result<Vec<&'static Stage>, Failure> {
    let name = match arguments {
        [] => return Ok(STAGES.iter().collect()),
        [option, name] if option == "--only" => name.as_str(),
        [option] if option.starts_with("--only=") => &option["--only=".len()..],
        _ => {
            return Err(Failure::Usage("test takes nothing, or --only and one stage.".into()));
        }
    };
    match STAGES.iter().find(|stage| stage.name == name) {
        Some(stage) => Ok(vec![stage]),
        None => Err(Failure::Usage(format!(
            "there is no stage \"{name}\"; the stages are {}.",
            stage_names()
        ))),
    }
}

/// Checks all prerequisites first, so a missing tool fails early.
fn prepare(stages: &[&Stage]) -> Result<(), String> {
    for stage in stages {
        (stage.needs)().map_err(|problem| {
            format!("{problem}\nOther stages run alone: `cargo xtask test --only STAGE`.")
        })?;
    }
    Ok(())
}

/// Prints each stage's result; the last line is the sum on a line of its own.
fn summary(
    chosen: &[&Stage],
    done: &[(&Stage, Finding, Duration)],
    time: Duration,
) -> Result<(), Failure> {
    println!("\n{:<12} {:>8} {:>8}   time", "stage", "passed", "failed");
    let mut sum = Count::default();
    for (stage, Finding { count, .. }, time) in done {
        println!("{:<12} {:>8} {:>8}   {}", stage.name, count.passed, count.failed, seconds(*time));
        sum.passed += count.passed;
        sum.failed += count.failed;
    }
    for stage in &chosen[done.len()..] {
        println!("{:<12} {:>8} {:>8}", stage.name, "not run", "");
    }
    println!("All of it took {}.", seconds(time));
    let problem = done.iter().find_map(|(stage, finding, _)| {
        finding
            .problem
            .as_ref()
            .map(|problem| format!("the stage {} failed: {problem}", stage.name))
    });
    if let Some(problem) = problem {
        println!("{problem}");
    }
    end(sum)
}

/// Prints the totals as the last line, where CI looks for them.
fn end(sum: Count) -> Result<(), Failure> {
    println!("{} passed, {} failed", sum.passed, sum.failed);
    if sum.failed == 0 { Ok(()) } else { Err(Failure::Told) }
}

/// A stage that is itself one check.
fn one(result: Result<(), String>) -> Finding {
    match result {
        Ok(()) => Finding { count: Count { passed: 1, failed: 0 }, problem: None },
        Err(problem) => Finding { count: Count { passed: 0, failed: 1 }, problem: Some(problem) },
    }
}

/// Each tool is selected alone, as a build selects it. Its libraries then keep their features, and compile once.
const TOOLS: [&str; 2] = ["--package=xtask-bind", "--package=xtask-release"];

fn clippy() -> Result<(), String> {
    run(linted("build").arg("--all-targets"))?;
    TOOLS.iter().try_for_each(|tool| run(linted("build").args([tool, "--all-targets"])))
}

fn unit() -> Finding {
    let mut all = counted(linted("test").args(["--lib", "--bins"]), cargo_count);
    let tool = counted(linted("test").arg("--package=xtask-release"), cargo_count);
    all.count.passed += tool.count.passed;
    all.count.failed += tool.count.failed;
    Finding { count: all.count, problem: all.problem.or(tool.problem) }
}

/// A cargo command that lints while it compiles. Unlike after `cargo clippy`, the unit tests can
/// reuse what it has built.
fn linted(subcommand: &str) -> Command {
    let mut command = cargo();
    command.args([subcommand, "--profile=dev"]);
    command.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver").env("CLIPPY_ARGS", "-Dwarnings");
    command
}

/// With the page's profile, this reuses the macros and build scripts of the build stage.
fn clippy_wasm() -> Command {
    let mut command = cargo();
    command
        .args(["clippy", "--profile=page"])
        .args(wasm::selection())
        .arg(wasm::CHUNKS)
        .args(["--", "-D", "warnings"]);
    command
}

fn eslint() -> Finding {
    let mut command = program("node");
    command.arg("tests/browser/node_modules/eslint/bin/eslint.js");
    command.args(["--config", "tests/browser/eslint.config.mjs", "--max-warnings=0"]);
    one(run(command.args(["tests/browser", "static", "src", "xtask/*.mjs"])))
}

thread_local! {
    /// The work of a later stage, which runs beside the current one.
    static AHEAD: Cell<Option<Child>> = const { Cell::new(None) };
}

fn ahead_log() -> PathBuf {
    root().join("target/ahead.log")
}

/// The stages `build` and `clippy-wasm` mostly use one core, so they start beside an earlier stage.
/// If that fails, they do their work in their turn.
fn start_ahead(command: &mut Command) {
    let mut start = || {
        let log = fs::File::create(ahead_log()).ok()?;
        command.stdout(log.try_clone().ok()?).stderr(log).spawn().ok()
    };
    AHEAD.set(start());
}

/// Ends the work that has started ahead, after a failure.
fn stop_ahead() {
    if let Some(mut ahead) = AHEAD.take() {
        let _ = ahead.kill().and_then(|()| ahead.wait());
    }
}

/// Prints the output of the work that has started ahead, if there is any, and returns its result.
fn await_ahead() -> Option<Result<(), String>> {
    let has_passed = AHEAD.take()?.wait().is_ok_and(|status| status.success());
    Some(fs::read_to_string(ahead_log()).map_err(about(&ahead_log())).and_then(|log| {
        print!("{log}");
        if has_passed { Ok(()) } else { Err("see above.".into()) }
    }))
}

fn build_page() -> Result<(), String> {
    await_ahead().unwrap_or_else(|| bundle::write(Profile::Release))?;
    build::write_sites(Profile::Release, &AS_TESTED).map(drop)
}

/// Runs `lockscope check lessons`.
fn lessons() -> Finding {
    match cargo_build::binary("lockscope", &AS_TESTED) {
        Ok(binary) => counted(program(binary).args(["check", "lessons"]), lesson_count),
        Err(problem) => one(Err(problem)),
    }
}

fn browser() -> Finding {
    let mut command = program("node");
    command.arg("tests/browser/all.mjs");
    match cargo_build::with_bundle(&AS_TESTED) {
        Ok(binary) => command.env("LOCKSCOPE_BIN", binary),
        Err(problem) => return one(Err(problem)),
    };
    command.envs(crate::browsers::variables());
    counted(&mut command, node_count)
}

/// Runs a command whose output says how many tests passed and failed, and adds those numbers up.
fn counted(command: &mut Command, count_of: fn(&str) -> Option<Count>) -> Finding {
    let mut count = Count::default();
    let result = run_lines(command, |line| {
        println!("{line}");
        if let Some(more) = count_of(line) {
            count.passed += more.passed;
            count.failed += more.failed;
        }
    });
    let problem = match result {
        Err(problem) => Some(problem),
        Ok(false) => Some(format!("`{}` failed; see above.", shown(command))),
        Ok(true) if count == Count::default() => {
            // Success without a single test means that the tests were not found.
            Some(format!("`{}` ran no test.", shown(command)))
        }
        Ok(true) if count.failed > 0 => Some(format!("{} failed; see above.", count.failed)),
        Ok(true) => None,
    };
    if problem.is_some() && count.failed == 0 {
        count.failed = 1;
    }
    Finding { count, problem }
}

/// `test result: ok. 12 passed; 0 failed; …`
fn cargo_count(line: &str) -> Option<Count> {
    let (_, numbers) = line.strip_prefix("test result: ")?.split_once(". ")?;
    let number =
        |word| numbers.split("; ").find_map(|part| part.strip_suffix(word)?.trim().parse().ok());
    Some(Count { passed: number(" passed")?, failed: number(" failed")? })
}

/// `12 lessons, 80 assertions passed, 0 failed`
fn lesson_count(line: &str) -> Option<Count> {
    let mut parts = line.split(", ");
    parts.next()?.strip_suffix(" lessons")?;
    let passed = parts.next()?.strip_suffix(" assertions passed")?.parse().ok()?;
    Some(Count { passed, failed: parts.next()?.strip_suffix(" failed")?.parse().ok()? })
}

/// `ℹ pass 3`, `ℹ fail 0`, `ℹ cancelled 0`, one line each
fn node_count(line: &str) -> Option<Count> {
    let (word, number) = line.strip_prefix("ℹ ")?.split_once(' ')?;
    let number = number.parse().ok()?;
    match word {
        "pass" => Some(Count { passed: number, failed: 0 }),
        // A test that was cancelled, by a time-out or a failed set-up, has not passed.
        "fail" | "cancelled" => Some(Count { passed: 0, failed: number }),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_runners_own_sums_are_read() {
        let line = "test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.2s";
        assert_eq!(cargo_count(line), Some(Count { passed: 12, failed: 0 }));
        let line = "test result: FAILED. 3 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.2s";
        assert_eq!(cargo_count(line), Some(Count { passed: 3, failed: 2 }));
        assert_eq!(cargo_count("test tests::ok ... ok"), None);

        let line = "12 lessons, 80 assertions passed, 1 failed";
        assert_eq!(lesson_count(line), Some(Count { passed: 80, failed: 1 }));
        assert_eq!(lesson_count("lessons/01-x.md:3:1: error"), None);

        assert_eq!(node_count("ℹ pass 3"), Some(Count { passed: 3, failed: 0 }));
        assert_eq!(node_count("ℹ cancelled 1"), Some(Count { passed: 0, failed: 1 }));
        assert_eq!(node_count("ℹ duration_ms 12.5"), None);
        assert_eq!(node_count("✔ the page loads (12ms)"), None);
    }

    #[test]
    fn a_stage_can_be_chosen_by_name() {
        let words =
            |words: &[&str]| -> Vec<String> { words.iter().map(|w| (*w).to_owned()).collect() };
        assert_eq!(chosen(&[]).unwrap().len(), STAGES.len());
        assert_eq!(chosen(&words(&["--only", "native"])).unwrap()[0].name, "native");
        assert_eq!(chosen(&words(&["--only=build"])).unwrap()[0].name, "build");
        assert!(matches!(chosen(&words(&["--only", "all"])), Err(Failure::Usage(_))));
        assert!(matches!(chosen(&words(&["fast"])), Err(Failure::Usage(_))));
    }

    #[cfg(unix)]
    #[test]
    fn a_silent_success_is_a_failure() {
        let finding = counted(&mut program("true"), cargo_count);
        assert_eq!(finding.count, Count { passed: 0, failed: 1 });
        assert!(finding.problem.unwrap().contains("ran no test"));
    }
}
