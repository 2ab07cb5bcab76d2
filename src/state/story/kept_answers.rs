//! Converts the learner's answers and solved tasks to and from saved work.

use lockscope_lesson::{Card, Class};

use super::answer::CommittedAnswer;
use crate::State;
use crate::saved_work::lesson_work::SavedAnswer;

impl State {
    /// The learner's answers to all predictions and cards.
    pub(crate) fn saved_answers(&self) -> Vec<SavedAnswer> {
        let (lesson, answers) = (self.lesson(), &self.story.answers);
        let ids = lesson.predictions.iter().map(|p| p.id.clone());
        let guesses = ids.zip(answers.guesses.iter().cloned());
        let trays = lesson.cards.iter().zip(&answers.trays).map(|(card, tray)| {
            let place = Class::ALL.iter().position(|class| Some(*class) == *tray);
            (card_id(card), place.map(CommittedAnswer::of))
        });
        let saved = |(id, said)| SavedAnswer { id, said, looked: None, changed: 0 };
        guesses.chain(trays).map(saved).collect()
    }

    /// Takes the answers and the solved tasks from the saved work.
    pub(crate) fn take_answers(&mut self) {
        let (kept, lesson) = (self.work.kept().clone(), self.lesson().clone());
        let saved = |id: &str| kept.answers.iter().find(|answer| answer.id == id);
        for (prediction, guess) in lesson.predictions.iter().zip(&mut self.story.answers.guesses) {
            if let Some(answer) = saved(&prediction.id) {
                *guess = answer.said.clone().filter(|said| said.answer < prediction.answers.len());
            }
        }
        for (card, tray) in lesson.cards.iter().zip(&mut self.story.answers.trays) {
            if let Some(answer) = saved(&card_id(card)) {
                *tray = answer.said.as_ref().and_then(|s| Class::ALL.get(s.answer).copied());
            }
        }
        for (task, is_solved) in lesson.tasks.iter().zip(&mut self.story.tasks.solved) {
            if let Some(solved) = kept.solved.iter().find(|s| s.level == task.level) {
                *is_solved = solved.yes;
            }
        }
    }

    /// Restores a class's hands. They are in the order of the questions, answers and rounds.
    #[must_use]
    pub fn with_hands(mut self, counts: impl Iterator<Item = Option<u16>>) -> State {
        for (hands, count) in self.story.answers.hands.iter_mut().flatten().flatten().zip(counts) {
            *hands = count;
        }
        self
    }

    pub(crate) fn forget_guesses(&mut self) {
        self.story.answers.guesses.fill(None);
    }

    /// Clears the learner's guesses, sorted cards and solved tasks.
    pub(crate) fn forget_answers(&mut self) {
        self.forget_guesses();
        self.story.answers.trays.fill(None);
        self.story.tasks.solved.fill(false);
    }
}

/// The id of a card's saved answer. The space prevents collisions with prediction ids.
fn card_id(card: &Card) -> String {
    format!("card {}", card.variant.text)
}
