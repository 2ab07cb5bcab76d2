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
            EditAction::Open(variant, edits, event) => self.open_run(variant, edits, event),
            EditAction::Seed(seed) => self.reseed(seed),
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

    /// Shows a run at `event`, or at the deciding event if that is later.
    fn open_run(&mut self, variant: usize, edits: Vec<String>, event: u32) {
        self.edit(variant, edits, None, String::new());
        let event = event.max(self.show.decided);
        self.jump_and_say(self.show.head(Some(event)));
        (self.found, self.dialog) = (None, None);
    }

    fn reseed(&mut self, seed: u64) {
        let (before, shown) = (self.snapshot(), self.show.clone());
        let mut wanted = before.clone();
        wanted.run_key.seed = Some(seed);
        if self.restore(wanted, "") {
            self.jump(shown.seen_in(&self.show, before.head));
            self.remember(before);
            let same = shown.run.record.events == self.show.run.record.events;
            self.report(strings::seed_drawn(seed, same));
        }
    }

    /// Announces a change of the run, and shows the same words in the workbench.
    fn report(&mut self, words: String) {
        self.tools.report = Some((self.run_key().id(), words.clone()));
        self.done(words);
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
            | EditAction::Seed(_)
            | EditAction::Variant(_)
            | EditAction::Undo
            | EditAction::Redo => false,
        };
        adds && self.edits.len() >= MOST_EDITS
    }
}
