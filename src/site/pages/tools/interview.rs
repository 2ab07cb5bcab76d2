//! The format of `interview.toml`: an interviewer's questions, each with a model answer.

use lockscope_lesson::{Lesson, Level};
use serde::Deserialize;

use super::lesson_run::lesson_named;

/// The interview room's content.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interview {
    pub(in crate::pages) questions: Vec<Question>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::pages) struct Question {
    /// The name in links and in the candidate's saved results.
    pub id: String,
    /// The lesson whose exercise the candidate solves.
    pub lesson: String,
    pub text: String,
    /// The model answer, in three sentences.
    pub answer: String,
    /// What a good answer says. The candidate ticks them off.
    pub points: Vec<String>,
    /// What a weak answer says, and leaves out.
    pub weak: String,
    pub follow_ups: Vec<FollowUp>,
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
        let interview: Interview = toml::from_str(text).map_err(|error| error.to_string())?;
        for (index, question) in interview.questions.iter().enumerate() {
            let wrong = |why: &str| format!("in the question `{}`: {why}", question.id);
            let lesson = lesson_named(lessons, &question.lesson).map_err(|why| wrong(&why))?;
            if lesson.task(Level::Help).is_none() {
                return Err(wrong("its lesson needs a task with `level = \"help\"`"));
            }
            if question.points.is_empty() || question.follow_ups.is_empty() {
                return Err(wrong("expected at least one point and one follow-up"));
            }
            if interview.questions[..index].iter().any(|earlier| earlier.id == question.id) {
                return Err(wrong("an earlier question has the same id"));
            }
        }
        Ok(interview)
    }
}
