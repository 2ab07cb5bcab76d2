//! Adds and removes the edits of the run on screen.

use lockscope_core::run::MOST_EDITS;
use lockscope_core::sim::Micros;
use lockscope_lesson::Defence;
use lockscope_lesson::live::{self, LiveValue};
use lockscope_narrate::edit_sentence;

use super::shown_run::{own_edits, parsed_edit};
use crate::action::EditAction;
use crate::{State, strings};

impl State {
    /// Carries out an edit that a story or the start page makes. Returns any other, whose code
    /// loads with the workbench.
    pub(crate) fn reduce_story_edit(&mut self, action: EditAction) -> Option<EditAction> {
        match action {
            EditAction::Defend(index) => self.defend(index),
            EditAction::Undo => self.undo(),
            EditAction::Show(variant, edits, at) => {
                self.edit(variant, edits, Some(at), String::new())
            }
            EditAction::ShowResult(variant, edits, edit) => {
                self.show_result(variant, edits, Some(edit))
            }
            action => return Some(action),
        }
        None
    }

    pub(crate) fn reduce_edit(&mut self, action: EditAction) {
        let adds = matches!(action, EditAction::Inject(_) | EditAction::Send(_));
        if adds && self.refuses_more_edits() {
            return;
        }
        let mut edits = self.edits().to_vec();
        match action {
            EditAction::Inject(injection) => self.add(&self.edit_for(&injection).to_string()),
            EditAction::Add(text) => self.add(&text),
            EditAction::Ttl(ttl) => {
                let Some((key, _)) = self.ttl().filter(|(_, now)| *now != ttl) else { return };
                let changed =
                    live::with_value(&self.show().run, &edits, key, LiveValue::Duration(ttl));
                self.edit(
                    self.variant(),
                    changed.unwrap_or(edits),
                    None,
                    strings::ttl_set(key, ttl),
                );
            }
            EditAction::Remove(index) if index >= edits.len() => {}
            EditAction::Remove(index) => {
                let gone = self.edit_in_words(index);
                edits.remove(index);
                self.edit(self.variant(), edits, None, strings::removed(&gone));
            }
            EditAction::Open(variant, edits, event) => self.open_run(variant, edits, event),
            EditAction::Watch(variant, edits) => self.watch(variant, edits),
            EditAction::Build(setup, edits) => self.build(&setup, &edits),
            EditAction::Seed(seed) => self.reseed(seed),
            EditAction::Variant(index) => {
                let Some(variant) = self.lesson().variants.get(index) else { return };
                self.edit(index, own_edits(self.lesson(), index), None, variant.title.clone());
            }
            EditAction::Send(token) => self.send(token),
            EditAction::Redo => self.redo(),
            // `reduce_story_edit` has taken these.
            EditAction::Defend(_)
            | EditAction::Undo
            | EditAction::Show(..)
            | EditAction::ShowResult(..) => {}
        }
    }

    /// Switches a fix on or off.
    fn defend(&mut self, index: usize) {
        let (lesson, mut edits) = (self.lesson().clone(), self.edits().to_vec());
        let Some(defence) = lesson.defences.get(index) else { return };
        let place = edits.iter().position(|edit| *edit == defence.edit.text);
        match place {
            Some(place) => drop(edits.remove(place)),
            None if self.refuses_more_edits() => return,
            None => edits.push(defence.edit.text.clone()),
        }
        self.edit(self.variant(), edits, None, strings::switched(&defence.title, place.is_none()));
    }

    /// The lesson's switches that fit the run on screen, with their indices. Another design may
    /// lack the node or the setting that a switch names.
    pub fn defences(&self) -> Vec<(usize, &Defence)> {
        let compiled = &self.show().run.compiled;
        let fits = |defence: &Defence| {
            parsed_edit(&compiled.names, &defence.edit.text).is_some_and(|edit| {
                edit.setting().is_none_or(|(key, value, _)| compiled.allows_setting(key, value))
            })
        };
        self.lesson().defences.iter().enumerate().filter(|(_, defence)| fits(defence)).collect()
    }

    /// The sentence for the edit with this index.
    pub fn edit_in_words(&self, index: usize) -> String {
        let run = &self.show().run;
        run.compiled.edits.get(index).map_or_default(|edit| edit_sentence(run.names(), edit))
    }

    /// The key and the value of the lock's TTL, if the system has one.
    pub fn ttl(&self) -> Option<(&'static str, Micros)> {
        let settings = &self.show().run.compiled.settings;
        let key = settings.ttl_key()?;
        Some((key, settings.duration(key))).filter(|(_, ttl)| *ttl > Micros::ZERO)
    }

    /// Adds all edits of a text as one undo step, or none. The playhead moves on until all are drawn.
    fn add(&mut self, text: &str) {
        let mut lines = Vec::new();
        for (number, line) in (1..).zip(text.lines()) {
            let edits = line.split(';').map(str::trim).filter(|edit| !edit.is_empty());
            lines.extend(edits.map(|edit| (number, edit)));
        }
        if lines.is_empty() {
            self.current.editing.wrong = Some((String::new(), strings::EMPTY_EDIT.into()));
            return;
        }
        let (first, mut edits) = (self.edits().len(), self.edits().to_vec());
        edits.extend(lines.iter().map(|(_, edit)| edit.to_string()));
        self.edit(self.variant(), edits, None, String::new());
        if let Some((wrong, why)) = &mut self.current.editing.wrong {
            let line = lines.iter().find(|(_, edit)| edit == wrong);
            if let Some((number, _)) = line.filter(|_| text.trim().contains('\n')) {
                *why = strings::in_line(*number, why);
            }
            return;
        }
        let run = self.show().run.clone();
        let last = run.edit_events.iter().skip(first).flatten().map(|event| event.0).max();
        if last > self.head().event {
            self.jump(self.show().head(last));
        }
        let unused = run.unused_edits.iter().any(|edit| *edit >= first);
        self.report(strings::edits_added(&self.edit_in_words(first), lines.len(), unused));
    }

    /// Shows a run at `event`, or at the deciding event if that is later.
    fn open_run(&mut self, variant: usize, edits: Vec<String>, event: u32) {
        self.edit(variant, edits, None, String::new());
        let event = event.max(self.show().decided);
        self.jump_and_say(self.show().head(Some(event)));
        self.page.set_dialog(None);
    }

    fn reseed(&mut self, seed: u64) {
        let (before, shown) = (self.snapshot(), self.show().clone());
        let mut wanted = before.clone();
        wanted.run_key.seed = Some(seed);
        if self.restore(wanted, "") {
            self.jump(shown.seen_in(self.show(), before.head));
            self.remember(before);
            let same = shown.run.record.events == self.show().run.record.events;
            self.report(strings::seed_drawn(seed, same));
        }
    }

    /// Whether the run has reached the limit on edits. If so, tells the learner.
    fn refuses_more_edits(&mut self) -> bool {
        let is_full = self.edits().len() >= MOST_EDITS;
        if is_full {
            self.notify(strings::EDITS_FULL);
        }
        is_full
    }
}
