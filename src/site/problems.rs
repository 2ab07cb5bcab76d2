//! Reads the problems, and adds a page for each. Their solutions stay off the site.

use lockscope_lesson::{Lesson, NextLesson};
use lockscope_problem::{Problem, ProblemFile};
use lockscope_state::problem::{PackedProblem, page_id};

use crate::files::Files;
use crate::findings::Findings;
use crate::folder::{Folder, is_among_problems};
use crate::pages::tools::program_page;
use crate::unwritten::Unwritten;

/// Adds a folder's problems to the findings, and returns those in `problems/`, which the site gets.
pub fn read_own(folder: &Folder, found: &mut Findings) -> Vec<ProblemFile> {
    let mut problems: Vec<ProblemFile> = Vec::new();
    let names = folder.list().unwrap_or_default().others;
    for name in names.iter().filter(|name| folder.is_problem(name)) {
        let Some(read) = found.keep(folder.problem(name)) else { continue };
        if is_among_problems(name) {
            found.keep(folder.check_id_is_free(name, &read, &problems));
            problems.push(read.clone());
        }
        found.problems.push((folder.shown(name), read));
    }
    problems.sort_by_key(|file| file.problem.number.unwrap_or(u32::MAX));
    problems
}

/// A lesson with the id of a problem's page keeps that address, and the problem is removed.
pub fn add(
    problems: &mut Vec<ProblemFile>,
    lessons: &[Lesson],
    files: &mut Files,
    unwritten: &mut Unwritten,
    warnings: &mut Vec<String>,
) {
    let is_taken = |file: &mut ProblemFile| {
        lessons.iter().any(|lesson| lesson.id == page_id(&file.problem.id))
    };
    warnings.extend(problems.extract_if(.., is_taken).map(|ProblemFile { problem, .. }| {
        let (id, page) = (&problem.id, page_id(&problem.id));
        format!("A lesson has the id `{page}`, so the site leaves out the problem `{id}`.")
    }));
    let page = |one: &Problem| NextLesson { id: page_id(&one.id), title: one.title.clone() };
    let ladder = Vec::from_iter(problems.iter().map(|file| page(&file.problem)));
    for problem in problems.iter().map(|file| file.problem.clone()) {
        let id = page_id(&problem.id);
        let lesson = lessons.iter().find(|lesson| Some(&lesson.id) == problem.lesson.as_ref());
        let lesson = lesson.map(|one| NextLesson { id: one.id.clone(), title: one.title.clone() });
        let packed = PackedProblem { problem, ladder: ladder.clone(), lesson };
        files.insert(format!("lessons/{id}.json"), packed.pack().into());
        let Problem { title, story, .. } = packed.problem;
        unwritten.add(format!("lessons/{id}.html"), move |shell| {
            Ok(program_page(&title, &story.replace('`', ""), shell))
        });
    }
}
