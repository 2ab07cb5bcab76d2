//! Edit history: applies edits to the current run, with undo and redo.

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_player::UndoStack;

use super::State;
use super::saved_work::Snapshot;
use super::shown_run::ShownRun;
use crate::strings;

impl State {
    /// The way to change what *Undo* and *Redo* bring back.
    pub(crate) fn undo_stack(&mut self) -> UndoStack<'_, Snapshot> {
        UndoStack::of(&mut self.editing.past, &mut self.editing.future)
    }

    /// Captures the current run and position for undo.
    pub(crate) fn snapshot(&self) -> Snapshot {
        Snapshot { level: self.tasks.level, run_key: self.run_key(), head: self.head }
    }

    /// Runs new edits if they are valid, and pushes the previous state onto the undo stack.
    pub(crate) fn edit(
        &mut self,
        variant: usize,
        edits: Vec<String>,
        at: Option<Micros>,
        words: String,
    ) {
        self.tasks.shown_solution = false;
        let before = self.snapshot();
        match ShownRun::of(&self.lesson, variant, &edits, &self.written) {
            Ok(show) => {
                let head = match at {
                    Some(at) => show.head_at(at),
                    None => self.show.seen_in(&show, self.head),
                };
                self.show = Rc::new(show);
                self.variant = variant;
                self.edits = edits;
                self.jump(head);
                self.remember(before);
                self.editing.wrong = None;
                self.done(words);
            }
            Err((index, words)) => {
                let text = edits.get(index).cloned().unwrap_or_default();
                self.player().stop();
                self.editing.wrong = Some((text, words));
            }
        }
    }

    /// Pushes a snapshot onto the undo stack and clears the redo stack.
    pub(crate) fn remember(&mut self, before: Snapshot) {
        self.undo_stack().remember(before);
        self.editing.typed = None;
    }

    pub(crate) fn undo(&mut self) {
        let Some(back) = self.undo_stack().pop() else { return };
        let now = self.snapshot();
        if self.restore(back, strings::UNDONE) {
            self.undo_stack().keep_for_redo(now);
        }
    }

    pub(crate) fn redo(&mut self) {
        let Some(back) = self.undo_stack().reversed().pop() else { return };
        let now = self.snapshot();
        if self.restore(back, strings::REDONE) {
            self.undo_stack().reversed().keep_for_redo(now);
        }
    }

    /// Restores a snapshot. Returns whether that succeeded.
    pub(crate) fn restore(&mut self, back: Snapshot, words: &str) -> bool {
        self.tasks.shown_solution = false;
        // A stored snapshot may name a variant that the lesson no longer has.
        let Some(variant) = self.variant_of(&back.run_key) else { return false };
        let now = self.lesson.scenario.seed;
        self.set_seed(back.run_key.seed.unwrap_or(self.own_seed));
        let edits = &*back.run_key.edits;
        match ShownRun::of(&self.lesson, variant, edits, &self.written) {
            Ok(show) => {
                self.variant = variant;
                self.show = Rc::new(show);
                self.edits.clone_from(edits);
                // A stored snapshot may come from a lesson version with other tasks or another run
                // length.
                self.set_level(back.level.filter(|level| self.lesson.task(*level).is_some()));
                let end = self.show.end();
                self.jump(if back.head.event <= end.event { back.head } else { end });
                self.editing.wrong = None;
                self.editing.typed = None;
                self.done(words.into());
                true
            }
            Err((index, words)) => {
                self.set_seed(now);
                self.player().stop();
                self.editing.wrong = Some((edits.get(index).cloned().unwrap_or_default(), words));
                false
            }
        }
    }

    /// Sets the seed for subsequent runs.
    pub(crate) fn set_seed(&mut self, seed: u64) {
        if self.lesson.scenario.seed != seed {
            Rc::make_mut(&mut self.lesson).scenario.seed = seed;
        }
    }
}
