//! What a teacher can choose from on one site.

use lockscope_lesson::{Lesson, LessonTask, Level};
use lockscope_problem::{ProblemFile, count_lines};
use serde::{Deserialize, Serialize};

use crate::assignment::Item;
use crate::strings;
use crate::task::{Task, essence};

/// The minutes to read a problem. Each line of its shortest solution adds one.
const TO_READ_A_PROBLEM: usize = 5;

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
    /// Roughly how long it takes.
    pub minutes: usize,
    /// The address of its page, from the site's folder.
    pub address: String,
    /// The problems that have its starter as a right solution, apart from numbers.
    pub gives_away: Vec<String>,
}

impl Offer {
    fn of(item: &Item, task: &Task, minutes: usize) -> Offer {
        Offer {
            item: item.to_string(),
            title: task.title(),
            about: task.about().into(),
            minutes,
            address: task.address(None),
            gives_away: Vec::new(),
        }
    }
}

impl Catalogue {
    /// `lessons` are the newest editions.
    pub fn of(problems: &[ProblemFile], lessons: &[Lesson]) -> Catalogue {
        let problem = |file: &ProblemFile| {
            let one = &file.problem;
            let starter = shape(&one.starters());
            let solved = problems.iter().filter(|other| {
                let mut right = other.examples.iter().filter(|example| example.is_right);
                other.problem.id != one.id && right.any(|right| shape(&right.programs) == starter)
            });
            let right = file.examples.iter().filter(|example| example.is_right);
            let lines = right.map(|right| count_lines(&right.programs));
            let minutes = (TO_READ_A_PROBLEM + lines.min().unwrap_or(0)).next_multiple_of(5);
            Offer {
                gives_away: solved.map(|other| other.problem.id.clone()).collect(),
                ..Offer::of(
                    &Item::Problem(one.id.clone()),
                    &Task::Problem(one.clone().into()),
                    minutes,
                )
            }
        };
        let exercise = |lesson: &Lesson, task: &LessonTask| {
            let item = Item::Exercise(lesson.id.clone(), lesson.edition, task.level);
            let minutes = if task.level == Level::Help { 5 } else { 10 };
            Offer::of(&item, &Task::Exercise(lesson.clone().into(), task.level), minutes)
        };
        let exercises =
            lessons.iter().flat_map(|one| one.tasks.iter().map(move |task| exercise(one, task)));
        Catalogue {
            problems: problems.iter().map(problem).collect(),
            exercises: exercises.collect(),
        }
    }

    /// A sentence for each ticked problem that another ticked problem gives away.
    pub fn warnings(&self, ticked: &[String]) -> Vec<String> {
        let chosen = || self.problems.iter().filter(|offer| ticked.contains(&offer.item));
        let warnings = chosen().flat_map(|giver| {
            let solved = chosen().filter(|other| giver.gives_away.contains(&other.item));
            solved.map(|solved| strings::gives_away(&giver.title, &solved.title))
        });
        warnings.collect()
    }
}

/// Numbers do not count, because a solution with another TTL still gives the idea away.
fn shape(programs: &[String]) -> String {
    essence(programs, true).join("\n").replace(|c: char| c.is_ascii_digit(), "")
}
