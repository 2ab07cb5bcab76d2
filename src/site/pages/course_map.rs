//! The chapters, challenges and class plans of `course.toml`.

use lockscope_core::run::Link;
use lockscope_lesson::{Lesson, LessonTask};
use serde::Deserialize;

/// A numbered part of the course.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Chapter {
    pub title: String,
    /// The id of the lesson that everybody takes.
    pub core: String,
    /// What the end of the core says about it. The default is the lesson's `say`.
    pub learned: Option<String>,
    /// The deeper lessons.
    #[serde(default)]
    pub lessons: Vec<String>,
    #[serde(default)]
    pub cases: Vec<String>,
}

/// A lesson's exercise that is also listed by itself.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Challenge {
    pub lesson: String,
    /// The word of the exercise's level.
    pub level: String,
    pub name: String,
    /// What somebody who has not taken the lesson needs to know about the run.
    #[serde(default)]
    pub about: String,
}

impl Challenge {
    fn lesson_among<'l>(&self, lessons: &'l [Lesson]) -> Option<&'l Lesson> {
        lessons.iter().find(|lesson| lesson.id == self.lesson && lesson.newest_edition.is_none())
    }

    /// Its exercise, if the site has that.
    pub fn task<'l>(&self, lessons: &'l [Lesson]) -> Option<&'l LessonTask> {
        self.lesson_among(lessons)?.tasks.iter().find(|task| task.level.word() == self.level)
    }

    /// The link that opens it. Without the edition, a link to an exercise would mean the first.
    pub fn link(&self, lessons: &[Lesson]) -> Link {
        let link = Link {
            lesson: self.lesson.clone(),
            level: Some(self.level.clone()),
            ..Link::default()
        };
        link.of_edition(self.lesson_among(lessons).map_or(1, |lesson| lesson.edition))
    }

    /// The name under which a lesson's page notes that the exercise is solved.
    pub fn done_key(&self) -> String {
        format!("{}.{}", self.lesson, self.level)
    }
}

/// A plan for one class.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ClassPlan {
    pub title: String,
    pub steps: Vec<PlanStep>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PlanStep {
    pub minutes: u32,
    pub title: String,
    pub text: String,
    /// An address in the site or with `https://`, to which the title links.
    pub page: Option<String>,
    /// Problems by id, and exercises as `LESSON.LEVEL`. The title then links to that assignment.
    #[serde(default)]
    pub homework: Vec<String>,
    /// What the class reads on the step's slide, in place of its text.
    #[serde(default)]
    pub slide: Vec<String>,
}
