//! A student's answers, as the browser keeps them among its drafts.

use lockscope_homework::{Answer, Gradebook, Item, Submission, Task};
use lockscope_problem::Problem;
use lockscope_state::problem::ProblemLink;

use crate::browser::drafts::{keep_draft, newest_draft};

fn edits_key(item: &Item) -> String {
    format!("homework.{item}")
}

pub fn kept_edits(item: &Item) -> Option<Answer> {
    Some(newest_draft(&edits_key(item))?.lines().map(String::from).collect())
}

pub fn keep_edits(item: &Item, edits: &[String]) {
    keep_draft(&edits_key(item), Some(edits.join("\n")));
}

/// Unchanged starters are no answer.
fn kept_programs(problem: &Problem) -> Option<Answer> {
    let mut programs = problem.starters();
    for (role, program) in programs.iter_mut().enumerate() {
        if let Some(typed) = newest_draft(&ProblemLink::default().draft_key(problem, role)) {
            *program = typed;
        }
    }
    (programs != problem.starters()).then_some(programs)
}

/// The student's file as of now, without a name.
pub fn submission(book: &Gradebook) -> Submission {
    let answers = book.assignment.items.iter().zip(&book.tasks).filter_map(|(item, task)| {
        let answer = match task {
            Task::Problem(problem) => kept_programs(problem),
            Task::Exercise(..) => kept_edits(item),
        };
        Some((item.to_string(), answer?))
    });
    Submission {
        assignment: book.assignment.query(),
        saved_ms: js_sys::Date::now() as u64,
        answers: answers.collect(),
        ..Submission::default()
    }
}
