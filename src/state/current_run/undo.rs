//! Edit history: applies edits to the current run, with undo and redo.

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_player::UndoStack;

use super::Snapshot;
use super::shown_run::ShownRun;
use crate::stage::ThisRun;
use crate::{State, strings};

impl State {
    /// Replaces what *Undo* and *Redo* bring back.
    pub(crate) fn set_undo(&mut self, past: Vec<Snapshot>, future: Vec<Snapshot>) {
        self.current.undo = UndoStack::new(past, future);
    }

    /// Puts another run on screen.
    pub(super) fn put_on_screen(&mut self, variant: usize, edits: Vec<String>, show: ShownRun) {
        self.current.variant = variant;
        self.current.edits = edits;
        self.current.show = Rc::new(show);
        self.stage.set_run(ThisRun::default());
    }

    /// Captures the current run and position for undo.
    pub(crate) fn snapshot(&self) -> Snapshot {
        Snapshot { level: self.story.level(), run_key: self.run_key(), head: self.head() }
    }

    /// Runs new edits if they are valid, and pushes the previous state onto the undo stack.
    pub(crate) fn edit(
        &mut self,
        variant: usize,
        edits: Vec<String>,
        at: Option<Micros>,
        words: String,
    ) {
        let before = self.snapshot();
        let Some(show) = self.try_run(variant, &edits) else { return };
        let head = match at {
            Some(at) => show.head_at(at),
            None => self.show().seen_in(&show, self.head()),
        };
        self.put_on_screen(variant, edits, show);
        self.jump(head);
        self.remember(before);
        self.current.editing.wrong = None;
        self.done(words);
    }

    /// Simulates a run for the screen. If that fails, stops time and notes the invalid edit.
    fn try_run(&mut self, variant: usize, edits: &[String]) -> Option<ShownRun> {
        let show = ShownRun::of(self.lesson(), variant, edits, &self.current.written);
        if let Err((index, words)) = show {
            self.player().stop();
            self.current.editing.wrong =
                Some((edits.get(index).cloned().unwrap_or_default(), words));
            return None;
        }
        show.ok()
    }

    /// Pushes a snapshot onto the undo stack and clears the redo stack.
    pub(crate) fn remember(&mut self, before: Snapshot) {
        self.current.undo.remember(before);
        self.current.editing.typed = None;
    }

    pub(crate) fn undo(&mut self) {
        let Some(back) = self.current.undo.pop_undo() else { return };
        let now = self.snapshot();
        if self.restore(back, strings::UNDONE) {
            self.current.undo.keep_for_redo(now);
        }
    }

    pub(crate) fn redo(&mut self) {
        let Some(back) = self.current.undo.pop_redo() else { return };
        let now = self.snapshot();
        if self.restore(back, strings::REDONE) {
            self.current.undo.keep_for_undo(now);
        }
    }

    /// Restores a snapshot. Returns whether that succeeded.
    pub(crate) fn restore(&mut self, back: Snapshot, words: &str) -> bool {
        // A stored snapshot may name a variant that the lesson no longer has.
        let Some(variant) = self.variant_of(&back.run_key) else { return false };
        let now = self.lesson().scenario.seed;
        self.set_seed(back.run_key.seed.unwrap_or(self.current.own_seed));
        let edits = &*back.run_key.edits;
        let Some(show) = self.try_run(variant, edits) else {
            self.set_seed(now);
            return false;
        };
        self.put_on_screen(variant, edits.clone(), show);
        // A stored snapshot may come from a lesson version with other tasks or another run length.
        self.set_level(back.level.filter(|level| self.lesson().task(*level).is_some()));
        let end = self.show().end();
        self.jump(if back.head.event <= end.event { back.head } else { end });
        self.current.editing.wrong = None;
        self.current.editing.typed = None;
        self.done(words.into());
        true
    }

    /// Opens a saved run, as an undo step. An error describes the edit that does not fit.
    pub(crate) fn open_snapshot(&mut self, to: Snapshot, words: &str) -> Result<(), String> {
        let before = self.snapshot();
        // The error belongs to the saved run, not to the edit field.
        let typed = self.current.editing.wrong.take();
        if self.restore(to, words) {
            self.remember(before);
            return Ok(());
        }
        let wrong = std::mem::replace(&mut self.current.editing.wrong, typed);
        Err(wrong.map_or_else(String::new, |(edit, why)| format!("{edit}: {why}")))
    }

    /// Sets the seed for subsequent runs.
    fn set_seed(&mut self, seed: u64) {
        if self.lesson().scenario.seed != seed {
            Rc::make_mut(&mut self.current.lesson).scenario.seed = seed;
        }
    }
}
