//! Adds a page for each problem. Its solutions stay off the site.

use lockscope_lesson::{Lesson, NextLesson};
use lockscope_problem::{Problem, ProblemFile};
use lockscope_state::problem::{PackedProblem, page_id};

use crate::files::Files;
use crate::folder::Folder;
use crate::pages::tools::program_page;
use crate::unwritten::Unwritten;

/// A problem of an earlier folder hides those with its id in later ones. A lesson with the id of a
/// problem's page keeps that address.
pub fn add(
    folders: &[&Folder],
    lessons: &[Lesson],
    files: &mut Files,
    unwritten: &mut Unwritten,
    warnings: &mut Vec<String>,
) -> Result<Vec<ProblemFile>, String> {
    let mut problems: Vec<ProblemFile> = Vec::new();
    for folder in folders {
        let mut more = folder.problems_with_solutions()?;
        more.retain(|file| problems.iter().all(|earlier| earlier.problem.id != file.problem.id));
        problems.append(&mut more);
    }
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
    Ok(problems)
}
