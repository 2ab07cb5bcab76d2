//! The first step of reading a folder: its course, lessons and problems, which all other files
//! refer to.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use lockscope_lesson::{FileKind, Lesson, id_of_stem};
use lockscope_problem::ProblemFile;
use lockscope_state::problem::page_id;

use crate::findings::Findings;
use crate::folder::Folder;
use crate::pages::{ARTICLE, Course, Tool, WALK_THROUGH};
use crate::{lessons, problems};

/// The file that arranges a folder's lessons.
pub const COURSE: &str = "course.toml";

/// The course of a folder of lessons. Without the file, it is the default.
pub fn course(folder: &Folder) -> Result<Course, String> {
    let text = folder.text_of_kind(COURSE, FileKind::Course)?;
    Course::parse(&text).map_err(|why| folder.blame(COURSE, &why))
}

/// The author's lessons and problems, and the built-in ones if the course asks for them.
pub struct Material<'f> {
    /// The author's folder, and then the built-in one if the site uses it.
    pub folders: Vec<&'f Folder>,
    pub course: Course,
    /// Every edition of every lesson.
    pub editions: Vec<Lesson>,
    /// The newest ones.
    pub lessons: Arc<[Lesson]>,
    pub problems: Vec<ProblemFile>,
}

impl<'f> Material<'f> {
    /// `None` if a file of the folder has a mistake, whether this reads it or an earlier step did.
    pub fn read(folder: &'f Folder, built_in: &'f Folder, found: &mut Findings) -> Option<Self> {
        let course = found.keep(course(folder));
        lessons::read_own(folder, found);
        let mut problems = problems::read_own(folder, found);
        let mut course = course.filter(|_| found.errors.is_empty())?;
        let own = Vec::from_iter(found.lessons.iter().map(|(_, lesson)| lesson.clone()));
        let (mut folders, mut editions) = (vec![folder], own.clone());
        if !course.exercise_solutions.unwrap_or(true) {
            editions.iter_mut().for_each(lessons::remove_solutions);
        }
        if course.built_in_lessons {
            folders.push(built_in);
            let more = found.keep(lessons::read(built_in))?;
            add_unless_replaced(&mut editions, more, |one| &one.id, "lesson", found);
            let more = found.keep(built_in.problems_with_solutions())?;
            add_unless_replaced(&mut problems, more, |one| &one.problem.id, "problem", found);
        }
        if course.teacher_sheets == Some(false) {
            editions.iter_mut().for_each(|lesson| lesson.without_teacher_sheet = true);
        }
        lessons::mark_outdated(&mut editions);
        if course.built_in_lessons {
            course.borrow_groups(found.keep(self::course(built_in))?, &newest(&editions));
            course.borrow_challenges(found.keep(self::course(built_in))?, &own);
        }
        lessons::link_course(&mut editions, &course);
        Some(Material { folders, course, lessons: newest(&editions), editions, problems })
    }
}

fn newest(editions: &[Lesson]) -> Arc<[Lesson]> {
    editions.iter().filter(|lesson| lesson.newest_edition.is_none()).cloned().collect()
}

/// Adds the built-in lessons or problems, except those whose ids the author's `own` ones have.
fn add_unless_replaced<T>(
    own: &mut Vec<T>,
    mut more: Vec<T>,
    id: impl Fn(&T) -> &String,
    what: &str,
    found: &mut Findings,
) {
    let replaced = more.extract_if(.., |one| own.iter().any(|other| id(other) == id(one)));
    let ids = BTreeSet::from_iter(replaced.map(|one| id(&one).clone()));
    let warning = |id| format!("Your {what} `{id}` replaces the built-in one with that id.");
    found.warnings.extend(ids.iter().map(warning));
    own.append(&mut more);
}

/// The ids and pages of the built-in lessons, problems, tools and articles, from the files' names.
pub fn built_in_names(built_in: &Folder) -> BTreeSet<String> {
    let mut names = BTreeSet::from([ARTICLE, WALK_THROUGH].map(String::from));
    names.extend(Tool::ALL.map(|tool| tool.page().into()));
    for file in built_in.names().unwrap_or_default() {
        let id = id_of_stem(Path::new(&file).file_stem().and_then(|s| s.to_str()).unwrap_or(""));
        let is_problem = file.starts_with("problems/");
        if is_problem || file.ends_with(".md") {
            let page = if is_problem { page_id(id) } else { id.into() };
            names.extend([id.into(), format!("lessons/{page}.html")]);
        }
    }
    names
}
