//! A loaded problem or exercise, and how one answer to it is graded.

use lockscope_adversary::{Brief, Search};
use lockscope_core::run::{Link, Run, compile};
use lockscope_core::sim::sort;
use lockscope_core::systems::Registry;
use lockscope_lesson::{Lesson, Level, unmet};
use lockscope_narrate::overflowed;
use lockscope_problem::{Problem, Report, ShownRun, Verdict, without_comments};
use lockscope_state::problem::{ProblemLink, page_id};

use crate::assignment::one_line;
use crate::strings;

/// A reason may quote a student's text.
const LONGEST_REASON: usize = 600;

/// What an item names. It comes from the teacher's site or folder, and never from a student's file.
#[derive(Clone, PartialEq, Debug)]
pub enum Task {
    /// The student writes programs.
    Problem(Box<Problem>),
    /// The student edits a run.
    Exercise(Box<Lesson>, Level),
}

/// The kinds of result. Only a pass earns the point.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Grade {
    /// The adversary has found no attack, or the run reaches its goal.
    Passed,
    /// A run misses the goal.
    Failed,
    /// The answer does not compile, or stores more than a run allows.
    Refused,
    /// The adversary has used up its budget.
    Undecided,
    /// The file has no answer.
    Missing,
    /// The grading itself has failed, which says nothing about the answer.
    Ungraded,
}

impl Grade {
    /// The word in a table.
    pub fn word(self) -> &'static str {
        match self {
            Grade::Passed => "passed",
            Grade::Failed => "failed",
            Grade::Refused => "does not run",
            Grade::Undecided => "undecided",
            Grade::Missing => "no answer",
            Grade::Ungraded => "not graded",
        }
    }

    pub(crate) fn because(self, why: &str) -> Outcome {
        Outcome { grade: self, why: one_line(why, LONGEST_REASON) }
    }
}

/// The result of one answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// Its kind.
    pub grade: Grade,
    /// The reason, if there is one to give. Backticks enclose code.
    pub why: String,
}

impl Task {
    /// `None` if the lesson is another edition, or lacks the task.
    pub fn exercise(lesson: Lesson, edition: u32, level: Level) -> Option<Task> {
        let fits = lesson.edition == edition && lesson.task(level).is_some();
        fits.then(|| Task::Exercise(lesson.into(), level))
    }

    /// The heading of its column. Gradebooks match their columns by these titles, so they do not
    /// follow the page's labels.
    pub fn title(&self) -> String {
        match self {
            Task::Problem(problem) => problem.title.clone(),
            Task::Exercise(lesson, Level::Help) => format!("Exercise: {}", lesson.title),
            Task::Exercise(lesson, Level::Challenge) => format!("Challenge: {}", lesson.title),
        }
    }

    /// What it asks.
    pub fn about(&self) -> &str {
        match self {
            Task::Problem(problem) => &problem.story,
            Task::Exercise(lesson, level) => lesson.task(*level).map_or("", |(_, task)| &task.goal),
        }
    }

    /// The address of its page, from the site's folder. With an answer, the page shows that run.
    pub fn address(&self, answer: Option<&[String]>) -> String {
        let route = match (self, answer) {
            (Task::Problem(one), Some(programs)) => ProblemLink::route(&one.id, programs, true),
            (Task::Problem(one), None) => format!("#/lesson/{}", page_id(&one.id)),
            (Task::Exercise(lesson, level), edits) => {
                let (level, edits) = (Some(level.word().into()), edits.map(Vec::from));
                let link = Link { lesson: lesson.id.clone(), level, edits, ..Link::default() };
                link.of_edition(lesson.edition).write_plain()
            }
        };
        let route = route.trim_start_matches("#/lesson/");
        match route.split_once('?') {
            Some((id, query)) => format!("lessons/{id}.html#{query}"),
            None => format!("lessons/{route}.html"),
        }
    }

    /// The adversary's task, or the outcome if the answer needs no search.
    pub(crate) fn brief(&self, answer: &[String]) -> Result<Brief, Outcome> {
        match self {
            Task::Exercise(lesson, level) => Err(grade_exercise(lesson, *level, answer)),
            Task::Problem(problem) if answer.len() != problem.roles.len() => {
                Err(Grade::Refused.because(strings::WRONG_ROLES))
            }
            Task::Problem(problem) => problem.brief(answer).map_err(|all| {
                let (role, mistake) = (&problem.roles[all[0].role].name, &all[0].mistake);
                let (line, message) = (mistake.line + 1, &mistake.message);
                Grade::Refused.because(&format!("Line {line} of the {role}: {message}"))
            }),
        }
    }

    pub(crate) fn outcome(&self, answer: &[String], search: Option<&Search>) -> Outcome {
        let (Task::Problem(problem), Some(search)) = (self, search) else {
            return Grade::Ungraded.because(strings::SEARCH_FAILED);
        };
        match Report::of(problem, answer, search).verdict {
            Verdict::Passed(_) if search.rounds_left_out.is_some() => {
                Grade::Passed.because(strings::PAIRS_LEFT_OUT)
            }
            Verdict::Passed(_) => Grade::Passed.because(""),
            Verdict::Failed(found) => match overflow(problem, answer, &found.run) {
                Some(why) => Grade::Refused.because(&strings::run_stopped(&why)),
                None if found.run.edits.is_empty() => Grade::Failed.because(&found.result),
                None => Grade::Failed.because(&format!("{} {}", found.run.attack, found.result)),
            },
            Verdict::Partial(why) => Grade::Undecided.because(&why),
        }
    }
}

/// The limit that the programs pass in a failed run, if they store too much.
fn overflow(problem: &Problem, programs: &[String], run: &ShownRun) -> Option<String> {
    let scenario = problem.scenario(programs, run.data_set);
    overflowed(&Run::of(compile(&scenario, &run.edits, &Registry::standard()).ok()?))
}

/// What stays of an answer without its comments and layout, or without the order of its edits.
pub(crate) fn essence(answer: &[String], is_program: bool) -> Vec<String> {
    let bare = |text: &String| {
        let code = if is_program { &without_comments(text) } else { text };
        String::from_iter(code.split_whitespace())
    };
    let mut parts = Vec::from_iter(answer.iter().map(bare));
    if !is_program {
        sort(&mut parts);
    }
    parts
}

/// Runs the edits on the task's own scenario, and tests its goal with all its restrictions.
pub fn grade_exercise(lesson: &Lesson, level: Level, edits: &[String]) -> Outcome {
    let task = lesson.task(level).map(|(_, task)| task);
    let Some((task, variant)) = task.and_then(|task| Some((task, lesson.variant(&task.variant)?)))
    else {
        return Grade::Ungraded.because("The lesson has no such task.");
    };
    let run = match compile(&lesson.scenario_of(variant), edits, &Registry::standard()) {
        Ok(compiled) => Run::of(compiled),
        Err(errors) => {
            let message = errors.first().map_or("", |error| &error.message);
            return Grade::Refused.because(&format!("An edit is wrong: {message}"));
        }
    };
    match task.done.iter().find_map(|goal| unmet(&run, goal)) {
        Some(missing) => Grade::Failed.because(&missing),
        None => Grade::Passed.because(""),
    }
}
