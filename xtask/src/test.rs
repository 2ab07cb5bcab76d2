//! `cargo xtask test`: chooses stages, runs them, and sums them up. [`stages`] lists them.

mod count;
mod native_build;
mod schedule;
mod stages;

use std::env;
use std::time::{Duration, Instant};

use count::Count;
use schedule::Done;
use stages::{EVERYDAY, REST, Stage};

use crate::failure::Failure;
use crate::workspace::{program, seconds};

/// The environment variable that selects the full run in the native tests and the browser tests.
const ALL_CASES: &str = "ALL_CASES";

/// The stages, for the help text.
pub fn stage_list() -> String {
    let lines = |stages: &[Stage]| {
        String::from_iter(stages.iter().map(|one| format!("  {:<24}{}\n", one.name, one.about)))
    };
    format!("The everyday stages:\n{}\nThe rest:\n{}", lines(EVERYDAY), lines(REST))
}

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    if arguments == ["--full"] {
        return full_run();
    }
    let start = Instant::now();
    let chosen = chosen(arguments)?;
    // A missing tool fails at once, and not after minutes of compiling.
    if let Err(problem) = chosen.iter().try_for_each(|stage| (stage.needs)()) {
        println!("{problem}\n`cargo test` needs only Rust, and `--only STAGE` runs one stage.");
        return end(Count { passed: 0, failed: 1 });
    }
    let done = schedule::run(&chosen);
    summary(&chosen, &done, start.elapsed())
}

/// Runs `test --all` in a child process whose stages all inherit [`ALL_CASES`].
/// Setting a variable in this process would need unsafe code.
fn full_run() -> Result<(), Failure> {
    let status = env::current_exe()
        .and_then(|xtask| program(xtask).args(["test", "--all"]).env(ALL_CASES, "1").status())
        .map_err(|error| format!("xtask could not start the full run: {error}."))?;
    if status.success() { Ok(()) } else { Err(Failure::Told) }
}

fn chosen(arguments: &[String]) -> Result<Vec<&'static Stage>, Failure> {
    let all = EVERYDAY.iter().chain(REST);
    match Vec::from_iter(arguments.iter().flat_map(|word| word.splitn(2, '=')))[..] {
        [] => Ok(EVERYDAY.iter().collect()),
        ["--rest"] => Ok(REST.iter().collect()),
        ["--all"] => Ok(all.collect()),
        ["--only", list] => {
            let names = Vec::from_iter(list.split(','));
            match names.iter().find(|name| all.clone().all(|stage| stage.name != **name)) {
                Some(name) => Err(Failure::Usage(format!("there is no stage \"{name}\"."))),
                None => Ok(all.filter(|stage| names.contains(&stage.name)).collect()),
            }
        }
        _ => Err(Failure::Usage(
            "test takes --all, --rest, --full, or --only and a list of stages.".into(),
        )),
    }
}

/// Prints each stage's result; the last line is the sum on a line of its own.
fn summary(chosen: &[&Stage], done: &[Done], time: Duration) -> Result<(), Failure> {
    println!("\n{:<12} {:>8} {:>8}   time", "stage", "passed", "failed");
    let mut sum = Count::default();
    for Stage { name, .. } in chosen {
        let Some(Done { finding, time, .. }) = done.iter().find(|one| one.name == *name) else {
            println!("{name:<12} {:>8}", "not run");
            continue;
        };
        let Count { passed, failed } = finding.count;
        println!("{name:<12} {passed:>8} {failed:>8}   {}", seconds(*time));
        sum.passed += passed;
        sum.failed += failed;
    }
    println!("All of it took {}.", seconds(time));
    let is_full = env::var_os(ALL_CASES).is_some_and(|value| !value.is_empty());
    let prefix = if is_full { format!("{ALL_CASES}=1 ") } else { String::new() };
    for Done { name, finding, .. } in done {
        if let Some(problem) = &finding.problem {
            println!("The stage {name} failed: {problem}");
            println!("To run it alone: {prefix}cargo xtask test --only {name}");
        }
    }
    end(sum)
}

/// Prints the totals as the last line, where CI looks for them.
fn end(sum: Count) -> Result<(), Failure> {
    println!("{} passed, {} failed", sum.passed, sum.failed);
    if sum.failed == 0 { Ok(()) } else { Err(Failure::Told) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(words: &[&str]) -> Result<Vec<&'static str>, Failure> {
        let words = Vec::from_iter(words.iter().map(|word| (*word).to_owned()));
        Ok(chosen(&words)?.iter().map(|stage| stage.name).collect())
    }

    #[test]
    fn a_stage_can_be_chosen_by_name() {
        assert_eq!(names(&["--only", "native"]).unwrap(), ["native"]);
        assert_eq!(names(&["--only=build"]).unwrap(), ["build"]);
        assert_eq!(names(&["--only", "browser,build"]).unwrap(), ["build", "browser"]);
        for wrong in [&["--only", "build,all"][..], &["fast"], &["--all", "--rest"]] {
            assert!(matches!(names(wrong), Err(Failure::Usage(_))), "{wrong:?}");
        }
    }

    #[test]
    fn the_workflow_runs_each_stage_once() {
        let workflow = include_str!("../../.github/workflows/test.yml");
        let lists = workflow.lines().filter_map(|line| line.trim().strip_prefix("stages: "));
        let mut listed = Vec::from_iter(lists.flat_map(|list| list.split(',')));
        let mut all = names(&["--all"]).unwrap();
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all);
    }

    /// A mistyped name would hold nothing back, and a circle would wait for ever.
    #[test]
    fn a_stage_waits_only_for_earlier_ones() {
        let all = names(&["--all"]).unwrap();
        for (index, stage) in EVERYDAY.iter().chain(REST).enumerate() {
            assert!(stage.after.iter().all(|name| all[..index].contains(name)), "{}", stage.name);
        }
    }
}
