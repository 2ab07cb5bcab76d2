//! A round of the quiz is a lesson that has only predictions, each about a variant of its own.

use super::exercise::Predict;
use super::model::Lesson;

/// The id of the quiz's page, and of each round.
pub const QUIZ: &str = "quiz";

/// The name of the variant in which the right change prevents the harm of this one.
pub fn changed_variant(variant: &str) -> String {
    format!("{variant}-changed")
}

impl Lesson {
    /// Whether this is a round of the quiz. An author's lesson may have that id too, but it has parts.
    pub fn is_quiz(&self) -> bool {
        self.id == QUIZ && self.beats.is_empty() && !self.predictions.is_empty()
    }

    /// For a question that asks which change prevents a harm: the name of the variant with that change.
    pub fn changed_run(&self, question: &Predict) -> Option<&str> {
        let variant =
            self.is_quiz().then(|| self.variant(&changed_variant(&question.variant)))??;
        Some(&variant.name)
    }
}
