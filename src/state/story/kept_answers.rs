//! Converts the learner's answers and solved tasks to and from saved work.

use lockscope_lesson::{Card, Class};

use super::answer::CommittedAnswer;
use crate::State;
use crate::saved_work::lesson_work::SavedAnswer;

impl State {
    /// The learner's answers to all predictions and cards.
    pub(crate) fn saved_answers(&self) -> Vec<SavedAnswer> {
        let predictions = self.lesson().predictions.iter().enumerate().map(|(i, p)| SavedAnswer {
            id: p.id.clone(),
            said: self.story.answers.guesses.get(i).cloned().flatten(),
            looked: None,
            changed: 0,
        });
        let cards = self.lesson().cards.iter().enumerate().map(|(i, card)| {
            let tray = self.story.answers.trays.get(i).copied().flatten();
            let place = tray.and_then(|tray| Class::ALL.iter().position(|c| *c == tray));
            let said = place.map(CommittedAnswer::of);
            SavedAnswer { id: card_id(card), said, looked: None, changed: 0 }
        });
        predictions.chain(cards).collect()
    }

    /// Takes the answers and the solved tasks from the saved work.
    pub(crate) fn take_answers(&mut self) {
        let (kept, lesson) = (self.work.kept().clone(), self.lesson().clone());
        for (index, prediction) in lesson.predictions.iter().enumerate() {
            let Some(answer) = kept.answers.iter().find(|a| a.id == prediction.id) else {
                continue;
            };
            let known = |said: &CommittedAnswer| said.answer < prediction.answers.len();
            if let Some(place) = self.story.answers.guesses.get_mut(index) {
                *place = answer.said.clone().filter(known);
            }
        }
        for (index, card) in lesson.cards.iter().enumerate() {
            let id = card_id(card);
            let Some(answer) = kept.answers.iter().find(|a| a.id == id) else { continue };
            if let Some(place) = self.story.answers.trays.get_mut(index) {
                *place = answer.said.as_ref().and_then(|s| Class::ALL.get(s.answer).copied());
            }
        }
        for (index, task) in lesson.tasks.iter().enumerate() {
            let solved = kept.solved.iter().find(|s| s.level == task.level);
            if let (Some(place), Some(solved)) = (self.story.tasks.solved.get_mut(index), solved) {
                *place = solved.yes;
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
