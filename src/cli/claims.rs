//! Tests what an author's lessons and problems claim: their assertions, and their solutions.

use std::ops::ControlFlow;

use lockscope_adversary::search_on_all_cores;
use lockscope_lesson::{self as lesson, Lesson};
use lockscope_problem::{Example, Problem, ProblemFile, Report, Verdict};
use lockscope_site::{Findings, parallel};

use super::program_notes::program_notes;

#[cfg(feature = "conformance")]
mod real_servers;

/// The events that a quick attack may simulate, which takes about a second.
const QUICK_BUDGET: u64 = 3_000_000;

/// How much of a problem is attacked.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Attack {
    /// Every program, in full. That can take minutes.
    Everything,
    /// The solutions, briefly, until one survives. A better adversary may break one of several
    /// solutions, and that should not stop a site that once built.
    UntilSolved,
}

/// The results.
#[derive(Default)]
pub struct Claims {
    pub passed: usize,
    pub failures: Vec<String>,
    pub warnings: Vec<String>,
    /// A line for each file.
    pub tested: Vec<String>,
}

impl Claims {
    pub fn of(found: &Findings, attack: Attack) -> Claims {
        let lessons = parallel::map(&found.lessons, |(file, lesson)| of_lesson(file, lesson));
        let problems = found.problems.iter().map(|(file, problem)| match attack {
            Attack::Everything => of_problem(file, problem),
            Attack::UntilSolved => until_solved(file, problem),
        });
        let mut all = Claims::default();
        for one in lessons.into_iter().chain(problems) {
            all.passed += one.passed;
            all.failures.extend(one.failures);
            all.warnings.extend(one.warnings);
            all.tested.extend(one.tested);
        }
        all
    }

    fn of_file(file: &str, passed: usize, failures: Vec<String>, warnings: Vec<String>) -> Claims {
        let tested = vec![format!("{file}: {passed} passed, {} failed", failures.len())];
        Claims { passed, failures, warnings, tested }
    }
}

fn of_lesson(file: &str, lesson: &Lesson) -> Claims {
    let checked = lesson::check(lesson);
    #[cfg(feature = "conformance")]
    let checked = real_servers::add_to(checked, lesson);
    let mut warnings = Vec::from_iter(checked.notes.iter().map(|note| format!("{file}:{note}")));
    let mut said = Vec::new();
    for variant in &lesson.variants {
        for note in program_notes(&lesson.scenario_of(variant)) {
            if !said.contains(&note) {
                warnings.push(format!("{file}: variant {}, {note}", variant.name));
                said.push(note);
            }
        }
    }
    let failures = checked.failed.iter().map(|failure| format!("{file}:{failure}")).collect();
    Claims::of_file(file, checked.passed, failures, warnings)
}

fn of_problem(file: &str, ProblemFile { problem, examples }: &ProblemFile) -> Claims {
    let objection = |example: &Example| match attack(problem, example, u64::MAX) {
        Ok(report) => example.objection(&report).map(|objection| format!("{file}:{objection}")),
        Err(why) => Some(format!("{file}: {why}")),
    };
    let failures = Vec::from_iter(examples.iter().filter_map(objection));
    Claims::of_file(file, examples.len() - failures.len(), failures, Vec::new())
}

fn until_solved(file: &str, ProblemFile { problem, examples }: &ProblemFile) -> Claims {
    let mut objections = Vec::new();
    for example in examples.iter().filter(|example| example.is_right) {
        match attack(problem, example, QUICK_BUDGET) {
            Ok(report @ Report { verdict: Verdict::Failed(_), .. }) => {
                objections.extend(example.objection(&report).map(|why| format!("{file}:{why}")));
            }
            Ok(Report { verdict, .. }) => {
                let rest =
                    "the attack on its solution was cut short; `lockscope check` finishes it";
                let is_partial = matches!(verdict, Verdict::Partial(_));
                objections.extend(is_partial.then(|| format!("{file}: {rest}")));
                return Claims { warnings: objections, ..Claims::default() };
            }
            Err(why) => objections.push(format!("{file}: {why}")),
        }
    }
    Claims { failures: objections, ..Claims::default() }
}

fn attack(problem: &Problem, example: &Example, most_events: u64) -> Result<Report, String> {
    let mut brief =
        problem.brief(&example.programs).map_err(|all| all[0].mistake.message.clone())?;
    brief.budget = brief.budget.min(most_events);
    let search = search_on_all_cores(&brief, |_| ControlFlow::Continue(()))?;
    Ok(Report::of(problem, &example.programs, &search))
}
