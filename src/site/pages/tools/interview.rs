//! The format of `interview.toml`: an interviewer's questions, each with a model answer.

use lockscope_lesson::{Lesson, Level};
use serde::Deserialize;

use super::comparison::Comparison;
use super::lesson_run::lesson_named;
use super::whiteboard::Whiteboard;
use crate::names::{self, Entry, Names};

/// The interview room's content.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Interview {
    /// The ids of the questions for a candidate with one evening, in their order.
    #[serde(default)]
    tonight: Vec<String>,
    pub(in crate::pages) questions: Vec<Question>,
    pub(super) sheet: Option<Sheet>,
    /// The answers' pictures, besides those of the sheet.
    #[serde(default)]
    diagrams: Vec<Whiteboard>,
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
    /// Its short name, for the index of the model answers.
    pub name: Option<String>,
    /// Other names under which interviewers ask it.
    #[serde(default)]
    pub also: Vec<String>,
    /// The model answer, in three sentences.
    pub answer: String,
    /// The id of the answer's picture.
    pub diagram: Option<String>,
    /// The answer in full, if three sentences cannot hold it.
    #[serde(default)]
    pub sections: Vec<Section>,
    /// The address of the code behind the answer.
    pub code: Option<String>,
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

impl Question {
    pub fn name(&self) -> &str {
        self.name.as_ref().unwrap_or(&self.text)
    }
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(in crate::pages) struct Section {
    pub title: String,
    pub text: String,
    pub code: Option<String>,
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
    /// The mistakes, one to a line.
    pub fn parse(text: &str, lessons: &[Lesson]) -> Result<Interview, String> {
        let interview: Interview =
            lockscope_lesson::read_toml(text).map_err(|error| error.to_string())?;
        names::check(text, |top, names| {
            let ids = top.all("questions.id");
            names.once(&ids);
            names.once(&top.all("tonight"));
            names.among(top.all("tonight"), "question", &ids);
            for question in top.all("questions") {
                check_question(question, names, lessons);
            }
            let pictures = top.all("sheet.diagrams.id diagrams.id");
            names.once(&pictures);
            names.among(top.all("questions.diagram"), "diagram", &pictures);
            for (diagram, written) in interview.diagrams().zip(top.all("sheet.diagrams diagrams")) {
                diagram.check(written, names, lessons);
            }
            top.get("sheet.table").inspect(|table| Comparison::check(*table, names, lessons));
        })?;
        Ok(interview)
    }

    /// The questions for tonight, and the others.
    pub(super) fn groups(&self) -> [Vec<&Question>; 2] {
        let others = self.questions.iter().filter(|question| !self.tonight.contains(&question.id));
        let named = |id: &String| self.questions.iter().find(|question| question.id == *id);
        [self.tonight.iter().filter_map(named).collect(), others.collect()]
    }

    pub(super) fn diagrams(&self) -> impl Iterator<Item = &Whiteboard> {
        self.sheet.iter().flat_map(|sheet| &sheet.diagrams).chain(&self.diagrams)
    }
}

fn check_question(question: Entry<'_>, names: &mut Names<'_>, lessons: &[Lesson]) {
    if question.get("points").is_none() || question.get("follow_ups").is_none() {
        names.wrong(question, "expected at least one point and one follow-up");
    }
    let Some(id) = question.get("lesson") else { return };
    let Some(lesson) = names.keep(id, lesson_named(lessons, id.text)) else { return };
    if let Some(part) = question.get("part") {
        names.find(part, "part", &lesson.beats, |beat| &beat.id);
    } else if question.get("problem").is_none() && lesson.task(Level::Help).is_none() {
        let why = "this lesson needs a task with `level = \"help\"`, or the question a `part` or a `problem`";
        names.wrong(id, why);
    }
}
