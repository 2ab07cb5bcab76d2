//! The format of `interview.toml`: an interviewer's questions, each with a model answer.

use lockscope_lesson::{Lesson, Level};
use lockscope_problem::Problem;
use serde::Deserialize;

use super::comparison::Comparison;
use super::lesson_run::lesson_named;
use super::whiteboard::Whiteboard;

/// The interview room's content.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interview {
    /// The ids of the questions for a candidate with one evening, in their order.
    #[serde(default)]
    tonight: Vec<String>,
    pub(in crate::pages) questions: Vec<Question>,
    pub(super) sheet: Option<Sheet>,
}

/// The content of the cheat sheet.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Sheet {
    /// The sentences above the diagrams.
    pub rule: String,
    pub diagrams: Vec<Whiteboard>,
    pub table: Comparison,
    /// Short texts below the table.
    #[serde(default)]
    pub notes: Vec<Note>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Note {
    pub title: String,
    pub text: String,
    /// Whether the text is code, which is shown preformatted.
    #[serde(default)]
    pub code: bool,
}

/// A page of the site that says more about a question.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::pages) struct Reading {
    pub title: String,
    pub page: String,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::pages) struct Question {
    /// The name in links and in the candidate's saved results.
    pub id: String,
    /// The lesson that explains the answer. Without `part`, the candidate solves its exercise.
    pub lesson: String,
    /// The id of a problem that the candidate may solve.
    pub problem: Option<String>,
    /// The part of the lesson that the candidate plays.
    pub part: Option<String>,
    /// Whether the question asks for a choice that no run can settle. Its run is then optional.
    #[serde(default)]
    pub judgement: bool,
    /// How the lesson's run relates to the question.
    pub note: Option<String>,
    pub text: String,
    /// The model answer, in three sentences.
    pub answer: String,
    /// What a good answer says. The candidate ticks them off.
    pub points: Vec<String>,
    /// What a weak answer says, and leaves out.
    pub weak: String,
    pub follow_ups: Vec<FollowUp>,
    /// Where the sentences about vendors and libraries come from.
    #[serde(default)]
    pub sources: Vec<String>,
    pub see: Option<Reading>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::pages) struct FollowUp {
    pub text: String,
    pub answer: String,
}

impl Interview {
    /// Parses the file, and checks it against the lessons.
    ///
    /// # Errors
    /// The first mistake.
    pub fn parse(text: &str, lessons: &[Lesson]) -> Result<Interview, String> {
        let interview: Interview =
            lockscope_lesson::read_toml(text).map_err(|error| error.to_string())?;
        for (index, question) in interview.questions.iter().enumerate() {
            let wrong = |why: &str| format!("in the question `{}`: {why}", question.id);
            let lesson = lesson_named(lessons, &question.lesson).map_err(|why| wrong(&why))?;
            question.check_second_step(lesson).map_err(|why| wrong(&why))?;
            if question.points.is_empty() || question.follow_ups.is_empty() {
                return Err(wrong("expected at least one point and one follow-up"));
            }
            if interview.questions[..index].iter().any(|earlier| earlier.id == question.id) {
                return Err(wrong("an earlier question has the same id"));
            }
        }
        for (index, id) in interview.tonight.iter().enumerate() {
            if interview.question(id).is_none() {
                return Err(format!("in `tonight`: there is no question `{id}`"));
            }
            if interview.tonight[..index].contains(id) {
                return Err(format!("in `tonight`: found `{id}` twice"));
            }
        }
        Ok(interview)
    }

    /// Checks the problems that the questions name.
    ///
    /// # Errors
    /// The first problem that does not exist.
    pub fn with_problems(self, problems: &[Problem]) -> Result<Interview, String> {
        for question in &self.questions {
            let is_missing = |id: &&String| problems.iter().all(|problem| problem.id != **id);
            if let Some(id) = question.problem.as_ref().filter(is_missing) {
                return Err(format!(
                    "in the question `{}`: there is no problem `{id}`",
                    question.id
                ));
            }
        }
        Ok(self)
    }

    /// The questions for tonight, and the others.
    pub(super) fn groups(&self) -> [Vec<&Question>; 2] {
        let others = self.questions.iter().filter(|question| !self.tonight.contains(&question.id));
        [self.tonight.iter().filter_map(|id| self.question(id)).collect(), others.collect()]
    }

    fn question(&self, id: &str) -> Option<&Question> {
        self.questions.iter().find(|question| question.id == id)
    }
}

impl Question {
    fn check_second_step(&self, lesson: &Lesson) -> Result<(), String> {
        match (&self.problem, &self.part) {
            (_, Some(id)) if !lesson.beats.iter().any(|part| part.id == *id) => {
                Err(format!("its lesson has no part `{id}`"))
            }
            (None, None) if lesson.task(Level::Help).is_none() => {
                Err("its lesson needs a task with `level = \"help\"`".into())
            }
            _ => Ok(()),
        }
    }
}
