//! Parses the cards to sort in the front matter.

use super::toml_reader::{Fields, FrontMatterReader, TomlValue};
use crate::model::{Card, Class};

/// The maximum number of cards in a lesson. Learners would not sort more.
pub const MOST_CARDS: usize = 16;

impl FrontMatterReader<'_, '_> {
    pub(super) fn cards(&mut self, value: &TomlValue<'_>) -> Option<Vec<Card>> {
        let cards = self.table_list(value, "tables `[[card]]`", "this card", Self::card)?;
        self.within(value, cards.len(), "cards", 0..=MOST_CARDS);
        for tray in Class::ALL {
            if !cards.iter().any(|c| c.tray == tray) {
                let message = format!("found no card for the tray `{}`", tray.word());
                self.wrong(value.span().start, format!("{message}, expected one for each"));
            }
        }
        Some(cards)
    }

    fn card(&mut self, f: &mut Fields<'_, '_>) -> Option<Card> {
        let text = self.required(f, "text", Self::words);
        let tray = self.required(f, "tray", Self::class);
        let variant = self.required(f, "variant", Self::line);
        let misconception = self.optional(f, "misconception", Self::misconception);
        let why = self.required(f, "why", Self::words);
        Some(Card {
            text: text?,
            tray: tray?,
            variant: variant?,
            misconception: misconception.unwrap_or_default(),
            why: why?,
        })
    }
}
