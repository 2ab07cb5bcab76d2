//! What a teacher can choose from on one site.

use lockscope_lesson::{Lesson, LessonTask};
use lockscope_problem::Problem;
use serde::{Deserialize, Serialize};

use crate::assignment::Item;
use crate::task::exercise_title;

/// The content of `lessons/homework.json`.
#[derive(PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Catalogue {
    /// In the order of their ladder.
    pub problems: Vec<Offer>,
    /// In the order of their lessons.
    pub exercises: Vec<Offer>,
}

/// One box to tick.
#[derive(PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Offer {
    /// The [`Item`] as text.
    pub item: String,
    /// Its title.
    pub title: String,
    /// What it asks.
    pub about: String,
}

impl Catalogue {
    /// `lessons` are the newest editions.
    pub fn of(problems: &[Problem], lessons: &[Lesson]) -> Catalogue {
        let problem = |one: &Problem| Offer {
            item: one.id.clone(),
            title: one.title.clone(),
            about: one.story.clone(),
        };
        let exercise = |lesson: &Lesson, task: &LessonTask| Offer {
            item: Item::Exercise(lesson.id.clone(), lesson.edition, task.level).to_string(),
            title: exercise_title(lesson, task.level),
            about: task.goal.clone(),
        };
        let exercises =
            lessons.iter().flat_map(|one| one.tasks.iter().map(move |task| exercise(one, task)));
        Catalogue {
            problems: problems.iter().map(problem).collect(),
            exercises: exercises.collect(),
        }
    }
}
