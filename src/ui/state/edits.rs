//! Adds and removes the edits of the run on screen.

use super::State;
use super::action::EditAction;
use crate::narrate::edit_text;
use crate::run::MOST_EDITS;
use crate::ui::strings;

impl State {
    pub(super) fn reduce_edit(&mut self, action: EditAction) {
        if self.is_full(&action) {
            self.notices.notice = Some(strings::EDITS_FULL);
            return self.done(strings::EDITS_FULL.into());
        }
        let mut edits = self.edits.clone();
        match action {
            EditAction::Defend(index) => {
                let Some(defence) = self.lesson.defences.get(index).cloned() else { return };
                let words = match edits.iter().position(|e| *e == defence.edit.text) {
                    Some(place) => {
                        edits.remove(place);
                        strings::switched(&defence.title, false)
                    }
                    None => {
                        edits.push(defence.edit.text);
                        strings::switched(&defence.title, true)
                    }
                };
                self.edit(self.variant, edits, None, words);
            }
            EditAction::Inject(injection) => {
                let edit = self.edit_for(&injection);
                edits.push(edit.to_string());
                let words = edit_text(self.show.run.names(), &edit, injection.button.done);
                self.edit(self.variant, edits, edit.at(), words);
            }
            EditAction::Add(text) => {
                let text = text.trim().to_string();
                if text.is_empty() {
                    self.editing.wrong = Some((text, strings::EMPTY_EDIT.into()));
                    return;
                }
                edits.push(text);
                self.edit(self.variant, edits, None, strings::ADDED.into());
            }
            EditAction::Remove(index) if index >= edits.len() => {}
            EditAction::Remove(index) => {
                let gone = edits.remove(index);
                self.edit(self.variant, edits, None, strings::removed(&gone));
            }
            EditAction::Open(edits, event) => self.open_run(edits, event),
            EditAction::Variant(index) => {
                let Some(variant) = self.lesson.variants.get(index) else { return };
                let title = variant.title.clone();
                edits = variant.edits.iter().map(|e| e.text.clone()).collect();
                self.edit(index, edits, None, title);
            }
            EditAction::Send(token) => self.send(token),
            EditAction::Undo => self.undo(),
            EditAction::Redo => self.redo(),
        }
    }

    /// Whether an action would exceed the limit on edits per run.
    fn is_full(&self, action: &EditAction) -> bool {
        let adds = match action {
            EditAction::Inject(_) | EditAction::Send(_) => true,
            EditAction::Defend(index) => {
                self.lesson.defences.get(*index).is_some_and(|d| !self.edits.contains(&d.edit.text))
            }
            EditAction::Add(_)
            | EditAction::Remove(_)
            | EditAction::Open(..)
            | EditAction::Variant(_)
            | EditAction::Undo
            | EditAction::Redo => false,
        };
        adds && self.edits.len() >= MOST_EDITS
    }
}
