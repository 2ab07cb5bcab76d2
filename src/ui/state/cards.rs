//! State of the card-sorting exercise. The learner sorts each card, and the card's run decides the
//! answer.

use std::rc::Rc;

use super::action::{CardsAction, EditAction, PresentAction, StoryAction, TaskAction};
use super::model::Cards;
use super::shown_run::own_edits;
use super::{Action, State};
use crate::lesson::{Card, Class, misconception};
use crate::ui::strings;

impl Cards {
    /// Starts with `count` unsorted cards.
    pub fn of(count: usize) -> Cards {
        Cards { top: 0, said: vec![None; count], sorting: None }
    }

    /// Whether all cards are sorted.
    pub fn done(&self) -> bool {
        self.said.iter().all(Option::is_some)
    }
}

impl State {
    pub(super) fn reduce_cards(&mut self, action: CardsAction) {
        match action {
            CardsAction::Deal(card) => self.deal(card),
            CardsAction::Sort(tray) => self.sort_card(tray),
        }
    }

    /// The top card and the tray that the learner chose for it.
    pub fn card(&self) -> Option<(&Card, Option<Class>)> {
        let top = self.cards.top;
        Some((self.lesson.cards.get(top)?, self.cards.said.get(top).copied().flatten()))
    }

    /// A card's title.
    pub fn card_title(&self, card: usize) -> &str {
        let variant = self.lesson.cards.get(card).map_or("", |c| c.variant.text.as_str());
        self.lesson.variant(variant).map_or("", |v| v.title.as_str())
    }

    /// The cards that were put into this tray, by their index.
    pub fn tray(&self, tray: Class) -> Vec<usize> {
        let said = self.cards.said.iter().enumerate();
        said.filter(|(_, s)| **s == Some(tray)).map(|(i, _)| i).collect()
    }

    /// Whether a card's run agrees with the learner's choice. `check` has already verified the
    /// lesson's tray against the run.
    pub fn agrees(&self, card: usize) -> bool {
        let tray = self.lesson.cards.get(card).map(|c| c.tray);
        tray.is_some() && self.cards.said.get(card).copied().flatten() == tray
    }

    /// The misconceptions behind wrongly sorted cards, each with the titles of those cards.
    pub fn stumbled(&self) -> Vec<(&'static str, String)> {
        let mut found: Vec<(&'static str, String)> = Vec::new();
        for (index, card) in self.lesson.cards.iter().enumerate() {
            let said = self.cards.said.get(index).copied().flatten();
            let Some(belief) = misconception(&card.misconception) else { continue };
            if said.is_none() || self.agrees(index) {
                continue;
            }
            let title = self.card_title(index);
            match found.iter_mut().find(|f| f.0 == belief) {
                Some((_, titles)) => *titles = format!("{titles}, {title}"),
                None => found.push((belief, title.to_string())),
            }
        }
        found
    }

    /// Puts a card on top, and shows its run if the card is already sorted.
    pub(crate) fn deal(&mut self, card: usize) {
        if card >= self.lesson.cards.len() {
            return;
        }
        self.cards.top = card;
        self.debate.at = None;
        self.begin_sorting();
        match self.cards.said.get(card).copied().flatten() {
            Some(_) => self.show_card(card),
            None => self.done(strings::card_of(card + 1, self.lesson.cards.len())),
        }
    }

    /// Puts the top card into a tray and shows its run.
    pub(crate) fn sort_card(&mut self, tray: Class) {
        let top = self.cards.top;
        let Some(place) = self.cards.said.get_mut(top) else { return };
        *place = Some(tray);
        self.begin_sorting();
        self.show_card(top);
    }

    pub(crate) fn begin_sorting(&mut self) {
        if self.cards.sorting.is_none() {
            self.cards.sorting = Some(Rc::new(self.snapshot()));
        }
    }

    /// Ends sorting if the action switches the run or the story text. The story resumes at its
    /// saved position.
    pub(crate) fn settle_cards(&mut self, action: &Action) {
        match action {
            Action::Story(StoryAction::Resume)
            | Action::Story(StoryAction::Next(_))
            | Action::Present(PresentAction::Enter) => {
                let Some(back) = self.cards.sorting.take() else { return };
                let variant = self.variant_of(&back.run_key).unwrap_or(self.variant);
                if self.variant != variant || self.edits != *back.run_key.edits {
                    self.edit(variant, back.run_key.edits.to_vec(), None, String::new());
                }
                self.jump(back.head);
                self.done(strings::BACK_TO_STORY.into());
            }
            Action::Story(StoryAction::Beat(_))
            | Action::Edit(EditAction::Variant(_))
            | Action::Task(TaskAction::Level(_))
            | Action::Story(StoryAction::Follow(_)) => {
                self.cards.sorting = None;
            }
            _ => {}
        }
    }

    /// Shows a card's run at its end, where the whole outcome is visible.
    fn show_card(&mut self, card: usize) {
        let lesson = self.lesson.clone();
        let Some(found) = lesson.cards.get(card) else { return };
        let name = &found.variant.text;
        let Some(variant) = lesson.variants.iter().position(|v| v.name == *name) else { return };
        let said = self.cards.said.get(card).copied().flatten();
        let words = said.map_or_else(String::new, |said| strings::sorted(said, found.tray));
        let edits = own_edits(&lesson, variant);
        if self.variant != variant || self.edits != edits {
            self.edit(variant, edits, None, words.clone());
        }
        self.jump(self.show.end());
        self.done(words);
    }
}
