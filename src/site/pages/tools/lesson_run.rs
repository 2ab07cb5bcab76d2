//! A run of a lesson that another page refers to.

use lockscope_core::run::{Link, Run};
use lockscope_documents::prose::{address, run_link};
use lockscope_lesson::Lesson;

use crate::folder::BUILT_IN_HINT;
use crate::names::{Entry, Names, unknown};

/// The lesson with this id.
pub fn lesson_named<'l>(lessons: &'l [Lesson], id: &str) -> Result<&'l Lesson, String> {
    let newest = || lessons.iter().filter(|lesson| lesson.newest_edition.is_none());
    newest().find(|lesson| lesson.id == id).ok_or_else(|| {
        let why = unknown(id, "lesson", newest().map(|lesson| &*lesson.id));
        if why.ends_with('?') { why } else { format!("{why}. {BUILT_IN_HINT}") }
    })
}

/// The lesson and the variant that `LESSON/VARIANT` names.
fn run_named<'l>(lessons: &'l [Lesson], name: &'l str) -> Result<(&'l Lesson, &'l str), String> {
    let (id, variant) = name
        .split_once('/')
        .ok_or_else(|| format!("found the run `{name}`, expected `LESSON/VARIANT`"))?;
    let lesson = lesson_named(lessons, id)?;
    let known = lesson.variants.iter().map(|variant| &*variant.name);
    lesson.variant(variant).map(|_| (lesson, variant)).ok_or_else(|| unknown(variant, "run", known))
}

/// Reports each of these entries that names no run. It simulates none of them.
pub fn check_runs(names: &mut Names<'_>, runs: Vec<Entry<'_>>, lessons: &[Lesson]) {
    for run in runs {
        names.keep(run, run_named(lessons, run.text));
    }
}

/// A variant's run, and the link to its outcome from a page at the top of the site.
pub struct LessonRun {
    pub run: Run,
    pub href: String,
}

impl LessonRun {
    /// Runs `LESSON/VARIANT`.
    pub fn of(lessons: &[Lesson], name: &str) -> Result<LessonRun, String> {
        let (lesson, variant) = run_named(lessons, name)?;
        let compiled = lesson.compile(variant, &[]);
        let run = Run::of(compiled.map_err(|_| format!("the run `{name}` has a mistake"))?);
        let event = (run.record.events.len() as u32).checked_sub(1);
        Ok(LessonRun {
            href: format!(
                "lessons/{}",
                address(lesson, Link { event, ..run_link(lesson, variant) })
            ),
            run,
        })
    }
}
