//! Counts the checks of a stage from what its runner prints.

use std::process::Command;

use crate::workspace::{run_lines, shown};

/// How many checks a stage made, and how they went.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    pub passed: u64,
    pub failed: u64,
}

/// A stage's result: its count and its error, if any.
pub struct Finding {
    pub count: Count,
    pub problem: Option<String>,
}

/// A stage that is itself one check.
pub fn one(result: Result<(), String>) -> Finding {
    match result {
        Ok(()) => Finding { count: Count { passed: 1, failed: 0 }, problem: None },
        Err(problem) => Finding { count: Count { passed: 0, failed: 1 }, problem: Some(problem) },
    }
}

/// Runs a command whose output says how many tests passed and failed, and adds those numbers up.
pub fn counted(command: &mut Command, count_of: fn(&str) -> Option<Count>) -> Finding {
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
pub fn cargo_count(line: &str) -> Option<Count> {
    let (_, numbers) = line.strip_prefix("test result: ")?.split_once(". ")?;
    let number =
        |word| numbers.split("; ").find_map(|part| part.strip_suffix(word)?.trim().parse().ok());
    Some(Count { passed: number(" passed")?, failed: number(" failed")? })
}

/// `12 lessons, 80 assertions passed, 0 failed`
pub fn lesson_count(line: &str) -> Option<Count> {
    let mut parts = line.split(", ");
    parts.next()?.strip_suffix(" lessons")?;
    let passed = parts.next()?.strip_suffix(" assertions passed")?.parse().ok()?;
    Some(Count { passed, failed: parts.next()?.strip_suffix(" failed")?.parse().ok()? })
}

/// `ℹ pass 3`, `ℹ fail 0`, `ℹ cancelled 0`, one line each
pub fn node_count(line: &str) -> Option<Count> {
    let (word, number) = line.strip_prefix("ℹ ")?.split_once(' ')?;
    let number = number.parse().ok()?;
    match word {
        "pass" => Some(Count { passed: number, failed: 0 }),
        // A test that was cancelled, by a time-out or a failed set-up, has not passed.
        "fail" | "cancelled" => Some(Count { passed: 0, failed: number }),
        _ => None,
    }
}

/// `=== 1 failed, 40 passed, 2 errors in 3.20s ===`
pub fn pytest_count(line: &str) -> Option<Count> {
    let (numbers, _) = line.strip_prefix('=')?.trim_matches(['=', ' ']).split_once(" in ")?;
    let mut count = Count::default();
    for part in numbers.split(", ") {
        let (number, word) = part.split_once(' ')?;
        let number: u64 = number.parse().ok()?;
        match word {
            "passed" => count.passed += number,
            "failed" | "error" | "errors" => count.failed += number,
            _ => {}
        }
    }
    Some(count)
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

        let line = "=== 1 failed, 40 passed, 1 skipped, 2 errors in 63.20s (0:01:03) ===";
        assert_eq!(pytest_count(line), Some(Count { passed: 40, failed: 3 }));
        assert_eq!(pytest_count("=== test session starts ==="), None);
    }

    #[cfg(unix)]
    #[test]
    fn a_silent_success_is_a_failure() {
        let finding = counted(&mut Command::new("true"), cargo_count);
        assert_eq!(finding.count, Count { passed: 0, failed: 1 });
        assert!(finding.problem.unwrap().contains("ran no test"));
    }
}
