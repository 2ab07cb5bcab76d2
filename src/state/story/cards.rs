//! State of the card-sorting exercise. The learner sorts each card, and the card's run decides the
//! answer.

use lockscope_lesson::{Class, misconception};

use super::script::Content;
use crate::{State, strings};

impl State {
    /// Puts the card on screen into a tray, and shows its run.
    pub(super) fn sort_card(&mut self, tray: Class) {
        let Content::Card(card) = self.slide().content else { return };
        self.story.answers.trays[card] = Some(tray);
        self.open_slide(self.story.slide);
        let card = &self.lesson().cards[card];
        self.done(format!("{} {}", strings::sorted(tray, card.tray), card.why));
    }

    /// A card's title.
    pub fn card_title(&self, card: usize) -> &str {
        let variant = self.lesson().cards.get(card).map_or("", |c| c.variant.text.as_str());
        self.lesson().variant(variant).map_or("", |v| v.title.as_str())
    }

    /// Whether a card's run agrees with the learner's choice. `check` has already verified the
    /// lesson's tray against the run.
    pub fn agrees(&self, card: usize) -> bool {
        let tray = self.lesson().cards.get(card).map(|c| c.tray);
        tray.is_some() && self.story.answers.trays.get(card).copied().flatten() == tray
    }

    /// The misconceptions behind wrongly sorted cards, each with the titles of those cards.
    pub fn stumbled(&self) -> Vec<(&'static str, String)> {
        let mut found: Vec<(&'static str, String)> = Vec::new();
        for (index, card) in self.lesson().cards.iter().enumerate() {
            let said = self.story.answers.trays.get(index).copied().flatten();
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
}
