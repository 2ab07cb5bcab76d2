//! What a lesson asks of the learner: predictions, recall questions and tasks.

use serde::{Deserialize, Serialize};

use super::position::SourceText;

/// A question asked before the deciding event. The run determines the right answer, not the lesson
/// text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Predict {
    /// The prediction's id.
    pub id: String,
    /// The question.
    pub question: String,
    /// The question is asked just after this event.
    pub at: SourceText,
    /// The variant in which the question is asked.
    pub variant: String,
    /// Two to four answers.
    #[serde(default)]
    pub answers: Vec<Answer>,
    /// The event that shows the answer.
    pub shown: SourceText,
    /// Whether the question is about a stale write. The run must then have one.
    #[serde(default)]
    pub look: bool,
    /// The explanation, in a sentence or two.
    pub why: String,
}

impl Predict {
    /// Whether the question asks why something happened, rather than what happens next. That is the
    /// case if it is asked at the same event that shows its answer.
    pub fn asks_why(&self) -> bool {
        self.at.text == self.shown.text
    }
}

/// One answer to a prediction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Answer {
    /// The answer's text.
    pub text: String,
    /// The answer is right if this assertion holds in the run.
    pub when: SourceText,
    /// The misconception behind a wrong answer: `M3`, or a sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub misconception: Option<String>,
    /// The explanation for a learner who chose this answer, in place of the prediction's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
}

/// A closing question, with a model answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Recall {
    /// The question.
    pub question: String,
    /// The answer.
    pub answer: String,
    /// The lesson that the question reviews, if it is another one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<SourceText>,
}

/// How much of a task is left to the learner.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Level {
    /// A goal with steps, some of them done.
    Help,
    /// A goal and nothing else.
    Challenge,
}

impl Level {
    /// Both, in the order of the documentation.
    pub const ALL: [Level; 2] = [Level::Help, Level::Challenge];

    /// The keyword in lesson files.
    pub const fn word(self) -> &'static str {
        match self {
            Level::Help => "help",
            Level::Challenge => "challenge",
        }
    }
}

/// A goal for the learner. The run on screen decides whether it is reached.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LessonTask {
    /// The level of guidance.
    pub level: Level,
    /// The description of the goal.
    pub goal: String,
    /// The starting variant.
    pub variant: String,
    /// The steps towards the goal. A challenge has none.
    #[serde(default)]
    pub steps: Vec<TaskStep>,
    /// The assertions that must all hold to complete the task.
    #[serde(default)]
    pub done: Vec<SourceText>,
    /// A hint shown on request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hint: Option<String>,
    /// The full edit list of a run that completes the task.
    #[serde(default)]
    pub solution: Vec<SourceText>,
    /// Whether the site build has removed the solution. An empty one can be real: it undoes the
    /// starting variant's edits.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub hides_solution: bool,
}

/// A step of a task.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TaskStep {
    /// The description of the step.
    pub text: String,
    /// The assertion that must hold to complete the step.
    pub done: SourceText,
    /// A hint shown on request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hint: Option<String>,
}
