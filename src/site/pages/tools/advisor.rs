//! The format of `advisor.toml`: questions whose answers lead to a design and fill in its statement.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::comparison::Comparison;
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
    /// Each design's scenario, with the claims of its statement.
    pub fn claims(&self) -> impl Iterator<Item = (Option<&str>, Vec<Claim>)> {
        self.designs.iter().map(|design| {
            let claims = design.statement.lines().into_iter().flat_map(|(_, claims)| claims);
            (design.scenario.as_deref(), claims.collect())
        })
    }
}
