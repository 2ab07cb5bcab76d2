//! Keeps the saved work up to date with the page, and merges the work of other tabs and visits.

use std::rc::Rc;

use lockscope_cluster::Act;
use lockscope_core::run::RunKey;

use super::key::{Origin, SavedKey};
use super::lesson_work::{SavedAnswer, SavedWork, Solved, Undo};
use crate::action::{DragAction, WorkAction};
use crate::stage::Playhead;
use crate::{Action, State};

/// Classifies an action by its effect on saved work.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SaveEffect {
    /// A nudge. The flag is set if the previous nudge changed the same value.
    Nudge(bool),
    /// A merge of another tab's work.
    Merge,
    /// Any other action.
    Other,
}

impl SaveEffect {
    pub(crate) fn of(action: &Action, before: &State) -> SaveEffect {
        match action {
            Action::Drag(
                DragAction::Nudge(field, _)
                | DragAction::Tune(field, _)
                | DragAction::Revert(field),
            ) => SaveEffect::Nudge(before.current.editing().nudged.as_ref() == Some(field)),
            // The run with an unfinished pause is only the way to the run with its length.
            Action::Hand(act, _) => {
                SaveEffect::Nudge(matches!(act, Act::Wake(_) | Act::Deliver(_) | Act::Lose(_)))
            }
            Action::Work(WorkAction::TakeOver(_)) => SaveEffect::Merge,
            _ => SaveEffect::Other,
        }
    }
}

impl State {
    /// The key of this lesson's saved work.
    pub fn saved_key(&self) -> String {
        let origin = if self.current.own_file().is_some() {
            Origin::File
        } else {
            Origin::Edition(self.lesson().edition)
        };
        SavedKey { lesson: &self.lesson().id, origin }.to_string()
    }

    /// Updates saved work after an action.
    ///
    /// Each run that the learner makes becomes a branch, as does the lesson run it came from. Runs
    /// that the story opens do not. Consecutive nudges of one value share a branch. Work merged
    /// from another tab needs no new write.
    pub(crate) fn keep_up(&mut self, before: &State, action: SaveEffect) {
        if self.current.editing().drag.is_some() {
            return;
        }
        let known = if action == SaveEffect::Merge { &self.work.kept } else { &before.work.kept };
        let known = known.clone();
        let moved = self.variant() != before.variant()
            || self.lesson().scenario.seed != before.lesson().scenario.seed
            || self.edits() != before.edits()
            || before.current.editing().drag.is_some();
        if moved {
            self.change_branch(before, action);
        }
        if self.knows_outcome() {
            self.work.tell(self.work.branch);
        }
        if action != SaveEffect::Merge {
            self.keep_answers(before);
        }
        let undo = |s: &State| (s.current.undo().past().len(), s.current.undo().future().len());
        let undone = moved || undo(self) != undo(before);
        if undone || !Rc::ptr_eq(&self.work.kept, &known) {
            self.work.keeps += 1;
        }
        // Only the timestamp distinguishes this undo history from the tab's previous one, so always
        // advance it.
        if undone {
            self.work.kept_mut().tick();
        }
    }

    fn change_branch(&mut self, before: &State, action: SaveEffect) {
        let (run_key, head, left) = (self.run_key(), self.head(), before.work.branch);
        let id = run_key.id();
        if id == left {
            return;
        }
        // After a drag, use the playhead from before the drag.
        let was = before.current.editing().drag.as_ref().map_or(before.head(), |h| h.before_head());
        let goes_on = action == SaveEffect::Nudge(true);
        let step = self.work.fresh.filter(|fresh| goes_on && *fresh == left);
        let theirs = self.is_lessons(&run_key);
        let from = self.lessons_run_key(left).filter(|_| !theirs);
        let told = before.knows_outcome();
        let branches = &mut self.work.kept_mut().branches;
        if from.is_some_and(|from| branches.visit(&from, was.event, was.at)) && told {
            branches.tell(left);
        }
        let unnamed = branches.get(left).is_some_and(|b| b.name.is_none());
        match step {
            Some(step) if unnamed => drop(branches.delete(step)),
            _ => branches.leave(left, was.event, was.at),
        }
        let new = !theirs && branches.visit(&run_key, head.event, head.at);
        self.work.fresh = (new && matches!(action, SaveEffect::Nudge(_))).then_some(id);
        self.work.branch = id;
        self.work.deleted = None;
    }

    /// The lesson's own run with this id.
    fn lessons_run_key(&self, id: u64) -> Option<RunKey> {
        let mut all = (0..self.lesson().variants.len()).map(|variant| self.own_run_key(variant));
        all.find(|run_key| run_key.id() == id)
    }

    fn keep_answers(&mut self, before: &State) {
        let (now, then) = (self.saved_answers(), before.saved_answers());
        for (answer, old) in now.into_iter().zip(then) {
            if answer != old {
                let kept = self.work.kept_mut();
                let changed = kept.tick();
                kept.answers.retain(|a| a.id != answer.id);
                kept.answers.push(SavedAnswer { changed, ..answer });
            }
        }
        let levels =
            self.lesson().tasks.iter().map(|t| t.level).zip(self.story.tasks().solved.clone());
        for (index, (level, yes)) in levels.collect::<Vec<_>>().into_iter().enumerate() {
            if before.story.tasks().solved.get(index) != Some(&yes) {
                let kept = self.work.kept_mut();
                let changed = kept.tick();
                kept.solved.retain(|s| s.level != level);
                kept.solved.push(Solved { level, yes, changed });
            }
        }
    }

    /// Restores saved work from an earlier visit. `tabs` lists this tab's current and former ids.
    #[must_use]
    pub fn recall(mut self, kept: SavedWork, tabs: &[u64]) -> State {
        let run_key = self.run_key();
        let undo = kept.undo_for(tabs, run_key.id()).cloned();
        self.work.kept = Rc::new(kept);
        self.work.branch = run_key.id();
        self.take_answers();
        self.visit(&run_key);
        if let Some(undo) = undo {
            let [past, future] = [undo.past, undo.future].map(|mut list| {
                list.retain(|back| self.variant_of(&back.run_key).is_some());
                list
            });
            self.set_undo(past, future);
        }
        self
    }

    /// The work to save, including this tab's undo history.
    pub fn to_keep(&self, tab: u64) -> SavedWork {
        let mut kept = (*self.work.kept).clone();
        let changed = kept.tick();
        kept.keep_undo(Undo {
            tab,
            now: self.work.branch,
            past: self.current.undo().past().to_vec(),
            future: self.current.undo().future().to_vec(),
            changed,
        });
        kept
    }

    /// Merges work from another tab or a file.
    pub(crate) fn take_over(&mut self, other: &SavedWork) {
        let mut all = (*self.work.kept).clone();
        if !all.merge(other) {
            return;
        }
        // If the other copy lacks changes, it may have overwritten this tab's write. Save again.
        self.work.keeps += u32::from(all.has_more_than(other));
        self.work.kept = Rc::new(all);
        self.take_answers();
        // The current run stays a branch, even if another tab deleted it.
        self.visit(&self.run_key());
    }

    /// Records the current run as a branch, unless it is one of the lesson's own.
    fn visit(&mut self, run_key: &RunKey) {
        let Playhead { event, at } = self.head();
        if !self.is_lessons(run_key) {
            self.work.kept_mut().branches.visit(run_key, event, at);
        }
    }
}
