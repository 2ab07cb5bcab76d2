//! A run of a lesson that another page refers to.

use lockscope_core::run::{Link, Run};
use lockscope_documents::prose::{address, run_link};
use lockscope_lesson::Lesson;

/// The lesson with this id.
pub fn lesson_named<'l>(lessons: &'l [Lesson], id: &str) -> Result<&'l Lesson, String> {
    lessons
        .iter()
        .find(|lesson| lesson.id == id)
        .ok_or_else(|| format!("there is no lesson `{id}`. {}", crate::folder::BUILT_IN_HINT))
}

/// A variant's run, and the link to its outcome from a page at the top of the site.
pub struct LessonRun {
    pub run: Run,
    pub href: String,
}

impl LessonRun {
    /// Runs `LESSON/VARIANT`.
    pub fn of(lessons: &[Lesson], name: &str) -> Result<LessonRun, String> {
        let (id, variant) = name
            .split_once('/')
            .ok_or_else(|| format!("found the run `{name}`, expected `LESSON/VARIANT`"))?;
        let lesson = lesson_named(lessons, id)?;
        let run = Run::of(
            lesson
                .compile(variant, &[])
                .map_err(|_| format!("the lesson `{id}` has no run `{variant}`"))?,
        );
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
