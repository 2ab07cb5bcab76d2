//! The format of `advisor.toml`: questions whose answers lead to a design and fill in its statement.

use std::collections::BTreeMap;

use lockscope_lesson::Lesson;
use serde::Deserialize;

use super::comparison::Comparison;
use super::lesson_run::{LessonRun, lesson_named};
use super::statement::{Claim, Statement};

/// The texts for the names that stand between braces.
pub(super) type Words = BTreeMap<String, String>;

/// The advisor's content.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Advisor {
    /// Each name's text, until a job or an answer replaces it.
    pub(super) words: Words,
    pub(super) jobs: Vec<Job>,
    /// The first one opens. An answer leads only to a later one.
    pub questions: Vec<Question>,
    pub(super) designs: Vec<Design>,
    #[serde(default)]
    pub(super) limits: Vec<Limit>,
    pub(super) comparison: Comparison,
    /// Where the sentences about vendors and the code come from, by a short name.
    #[serde(default)]
    pub(super) sources: BTreeMap<String, String>,
}

/// A job to choose a design for. It changes the words, but answers no question.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Job {
    pub id: String,
    pub title: String,
    pub words: Words,
    /// Help with a question, by its id.
    #[serde(default)]
    pub hints: BTreeMap<String, String>,
}

/// A question of the checklist.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// The name in links.
    pub id: String,
    pub(super) text: String,
    pub(super) why: String,
    /// The answer of a finished link that is older than this question.
    pub(super) assumed: Option<String>,
    /// The answers.
    pub answers: Vec<Answer>,
}

/// An answer, and what follows from it.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    /// The name in links.
    pub id: String,
    pub(super) text: String,
    /// The question that follows. Without one, the path ends.
    pub next: Option<String>,
    /// The design that this answer decides on.
    pub design: Option<String>,
    /// The limit that this answer ends at, in place of a design.
    pub(super) limit: Option<String>,
    #[serde(default)]
    pub(super) words: Words,
    /// What the user still has to do.
    pub(super) todo: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Design {
    pub id: String,
    pub title: String,
    pub summary: String,
    /// The ids of the lessons that explain it.
    pub lessons: Vec<String>,
    /// The id of its row in the comparison.
    pub row: String,
    pub shown: Example,
    pub cheaper: Example,
    pub statement: Statement,
    /// The id of the scenario that the statement's claims are about.
    pub scenario: Option<String>,
    #[serde(default)]
    pub code: Vec<Code>,
    /// Names from the table `sources`.
    #[serde(default)]
    pub sources: Vec<String>,
    /// The ids of the limits whose cases are easily mistaken for this one.
    #[serde(default)]
    pub near: Vec<String>,
}

/// A case that no design covers. It gets advice in words, and no statement.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Limit {
    pub id: String,
    /// The case, as its user would say it.
    pub case: String,
    /// What to do, in one line.
    pub title: String,
    pub advice: Vec<String>,
    #[serde(default)]
    pub lessons: Vec<String>,
    #[serde(default)]
    pub sources: Vec<String>,
    /// The ids of other limits that may be the user's case.
    #[serde(default)]
    pub near: Vec<String>,
}

/// A run with its caption.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Example {
    /// `LESSON/VARIANT`.
    pub run: String,
    pub title: String,
    pub says: String,
}

/// How to build a design on one system: code, sentences, or both.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Code {
    pub title: String,
    /// Sentences above the code, or in its place.
    pub says: Option<String>,
    /// The code itself.
    pub text: Option<String>,
    /// The address of the vendor's manual.
    pub manual: Option<String>,
    /// Only the title shows, until the user presses it.
    #[serde(default)]
    pub folded: bool,
    /// The page shows the code only if the answers have led to these words.
    #[serde(default)]
    pub when: Words,
}

impl Advisor {
    /// Parses the file, and checks it against the lessons' runs.
    ///
    /// # Errors
    /// The first mistake.
    pub fn parse(text: &str, lessons: &[Lesson]) -> Result<Advisor, String> {
        let advisor: Advisor =
            lockscope_lesson::read_toml(text).map_err(|error| error.to_string())?;
        advisor.check_paths(0, false)?;
        for design in &advisor.designs {
            advisor
                .check_design(design, lessons)
                .map_err(|why| format!("in the design `{}`: {why}", design.id))?;
        }
        Ok(advisor)
    }

    /// Each design's scenario, with the claims of its statement.
    pub fn claims(&self) -> impl Iterator<Item = (Option<&str>, Vec<Claim>)> {
        self.designs.iter().map(|design| {
            let claims = design.statement.lines().into_iter().flat_map(|(_, claims)| claims);
            (design.scenario.as_deref(), claims.collect())
        })
    }

    pub(super) fn limit(&self, id: &str) -> Result<&Limit, String> {
        let known = self.limits.iter().find(|limit| limit.id == id);
        known.ok_or_else(|| format!("`[[limits]]` lacks `{id}`"))
    }

    /// Every path from this question on must end, at exactly one design or limit.
    fn check_paths(&self, index: usize, is_decided: bool) -> Result<(), String> {
        let question = self.questions.get(index).ok_or("expected at least one question")?;
        let is_unknown = |id: &String| question.answers.iter().all(|answer| answer.id != *id);
        if question.assumed.as_ref().is_some_and(is_unknown) {
            return Err(format!("the question `{}` assumes an unknown answer", question.id));
        }
        for answer in &question.answers {
            let wrong =
                |why: &str| format!("the answer `{}` to `{}` {why}", answer.id, question.id);
            if let Some(limit) = &answer.limit {
                if is_decided || answer.design.is_some() || answer.next.is_some() {
                    return Err(wrong("names a limit on a path with a design or a next question"));
                }
                self.limit(limit)?;
                continue;
            }
            if let Some(design) = &answer.design {
                if is_decided {
                    return Err(wrong("names a second design"));
                }
                self.designs
                    .iter()
                    .find(|known| known.id == *design)
                    .ok_or_else(|| wrong("names an unknown design"))?;
            }
            let is_decided = is_decided || answer.design.is_some();
            match &answer.next {
                Some(next) => {
                    let next = self
                        .questions
                        .iter()
                        .position(|known| known.id == *next)
                        .filter(|next| *next > index);
                    self.check_paths(
                        next.ok_or_else(|| wrong("leads to no later question"))?,
                        is_decided,
                    )?;
                }
                None if is_decided => {}
                None => return Err(wrong("ends without a design")),
            }
        }
        Ok(())
    }

    /// The design's run must avoid the damage that the cheaper choice suffers.
    fn check_design(&self, design: &Design, lessons: &[Lesson]) -> Result<(), String> {
        design.lessons.iter().try_for_each(|id| lesson_named(lessons, id).map(drop))?;
        if !self.comparison.has_row(&design.row) {
            return Err(format!("the comparison has no row `{}`", design.row));
        }
        for Code { title, says, text, manual, .. } in &design.code {
            if says.is_none() && text.is_none() {
                return Err(format!("the code `{title}` needs `text` or `says`"));
            }
            if manual.as_ref().is_some_and(|address| !address.starts_with("https://")) {
                return Err(format!("the `manual` of `{title}` must start with https://"));
            }
        }
        let is_damaged = |example: &Example| {
            let verdict = LessonRun::of(lessons, &example.run)?.run.judgement.verdict;
            Ok::<_, String>(
                verdict.lost_updates > 0
                    || verdict.duplicate_work > Some(0)
                    || verdict.final_broken > Some(0),
            )
        };
        if is_damaged(&design.shown)? || !is_damaged(&design.cheaper)? {
            return Err(
                "expected a lost update or duplicate work or a false `final` in `cheaper`, and none in `shown`".into(),
            );
        }
        Ok(())
    }
}
