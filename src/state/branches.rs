//! Branch management: keeps branches and saved work in sync with the page's state.

use std::rc::Rc;

use lockscope_cluster::Act;
use lockscope_core::run::{Branch, RunKey};
use lockscope_lesson::{Card, Class, Lesson};
use lockscope_narrate::{self as narrate, Tone};

use super::action::{DragAction, WorkAction};
use super::answer::CommittedAnswer;
use super::playhead::Playhead;
use super::saved_key::{Origin, SavedKey};
use super::saved_work::{SavedAnswer, SavedWork, Snapshot, Solved, Undo};
use super::shown_run::{own_edits, simulated};
use super::{Action, State};
use crate::strings;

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
            ) => SaveEffect::Nudge(before.editing.nudged.as_ref() == Some(field)),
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
    pub(super) fn reduce_work(&mut self, action: WorkAction) {
        match action {
            WorkAction::Branch(id) => self.open_branch(id),
            WorkAction::Rename(id, name) => {
                self.keep_mut().branches.rename(id, &name);
                let called = self.work.kept.branches.get(id).map(|b| self.name_of(b));
                self.done(called.map_or_else(String::new, |n| strings::renamed(&n)));
            }
            // The current branch cannot be deleted.
            WorkAction::Delete(id) if id == self.work.branch => {}
            WorkAction::Delete(id) => {
                if let Some(branch) = self.keep_mut().branches.delete(id) {
                    self.done(strings::deleted(&self.name_of(&branch)));
                    self.work.deleted = Some(branch);
                }
            }
            WorkAction::Revive => {
                if let Some(branch) = self.work.deleted.take() {
                    self.done(strings::revived(&self.name_of(&branch)));
                    self.keep_mut().branches.revive(branch);
                }
            }
            WorkAction::TakeOver(kept) => self.take_over(&kept),
            WorkAction::Forget => {
                self.answers.guesses.iter_mut().for_each(|s| *s = None);
                self.answers.trays.iter_mut().for_each(|c| *c = None);
                self.tasks.solved.iter_mut().for_each(|s| *s = false);
                self.done(strings::FORGOTTEN.into());
            }
        }
    }

    /// The key of this lesson's saved work.
    pub fn saved_key(&self) -> String {
        let origin = if self.own_file.is_some() {
            Origin::File
        } else {
            Origin::Edition(self.lesson.edition)
        };
        SavedKey { lesson: &self.lesson.id, origin }.to_string()
    }

    /// The inputs that determine the current run.
    pub fn run_key(&self) -> RunKey {
        self.run_key_of(self.variant, self.lesson.scenario.seed, &self.edits)
    }

    pub(super) fn run_key_of(&self, variant: usize, seed: u64, edits: &[String]) -> RunKey {
        let name = self.lesson.variants.get(variant).map(|v| v.name.clone());
        RunKey {
            variant: name.unwrap_or_default(),
            seed: (seed != self.own_seed).then_some(seed),
            edits: Rc::new(edits.to_vec()),
        }
    }

    /// The index of a course's variant.
    pub(crate) fn variant_of(&self, run_key: &RunKey) -> Option<usize> {
        self.lesson.variant_index(&run_key.variant)
    }

    /// Updates saved work after an action.
    ///
    /// Each run that the learner makes becomes a branch, as does the lesson run it came from. Runs
    /// that the story opens do not. Consecutive nudges of one value share a branch. Work merged
    /// from another tab needs no new write.
    pub(crate) fn keep_up(&mut self, before: &State, action: SaveEffect) {
        if self.editing.drag.is_some() {
            return;
        }
        let known = if action == SaveEffect::Merge {
            self.work.kept.clone()
        } else {
            before.work.kept.clone()
        };
        let moved = self.variant != before.variant
            || self.lesson.scenario.seed != before.lesson.scenario.seed
            || self.edits != before.edits
            || before.editing.drag.is_some();
        if moved {
            self.change_branch(before, action);
        }
        if self.knows_outcome()
            && self.work.kept.branches.get(self.work.branch).is_some_and(|b| !b.told)
        {
            let id = self.work.branch;
            self.keep_mut().branches.tell(id);
        }
        if action != SaveEffect::Merge {
            self.keep_answers(before);
        }
        let undo = |s: &State| (s.editing.past.len(), s.editing.future.len());
        let undone = moved || undo(self) != undo(before);
        if undone || !Rc::ptr_eq(&self.work.kept, &known) {
            self.work.keeps += 1;
        }
        // Only the timestamp distinguishes this undo history from the tab's previous one, so always
        // advance it.
        if undone {
            self.keep_mut().tick();
        }
    }

    fn keep_mut(&mut self) -> &mut SavedWork {
        Rc::make_mut(&mut self.work.kept)
    }

    fn change_branch(&mut self, before: &State, action: SaveEffect) {
        let (run_key, head, left) = (self.run_key(), self.head, before.work.branch);
        let id = run_key.id();
        if id == left {
            return;
        }
        // After a drag, use the playhead from before the drag.
        let was = before.editing.drag.as_ref().map_or(before.head, |h| h.before_head());
        let goes_on = action == SaveEffect::Nudge(true);
        let step = self.work.fresh.filter(|fresh| goes_on && *fresh == left);
        let theirs = self.is_lessons(&run_key);
        let from = self.lessons_run_key(left).filter(|_| !theirs);
        let told = before.knows_outcome();
        let branches = &mut self.keep_mut().branches;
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

    /// Whether a course is one of the lesson's own, unedited runs.
    pub fn is_lessons(&self, run_key: &RunKey) -> bool {
        // In the sandbox, the learner has made every variant but the empty stage.
        let is_given = |variant: &usize| *variant == 0 || !self.is_sandbox();
        let variant = self.variant_of(run_key).filter(is_given);
        run_key.seed.is_none()
            && variant.is_some_and(|v| own_edits(&self.lesson, v) == *run_key.edits)
    }

    /// The lesson's own run with this id.
    fn lessons_run_key(&self, id: u64) -> Option<RunKey> {
        let variants = 0..self.lesson.variants.len();
        let mut all =
            variants.map(|v| self.run_key_of(v, self.own_seed, &own_edits(&self.lesson, v)));
        all.find(|run_key| run_key.id() == id)
    }

    /// How many branches the learner has made.
    pub fn made(&self) -> usize {
        let list = self.work.kept.branches.list();
        list.iter().filter(|b| !self.is_lessons(&b.run_key)).count()
    }

    /// Marks both verdicts as seen, because a comparison reveals them.
    pub(crate) fn tell_compared(&mut self) {
        let Some(comparison) = self.comparison.clone() else { return };
        for side in comparison.sides.iter().filter(|s| s.run.is_ok()) {
            let id = side.run_key.id();
            if self.work.kept.branches.get(id).is_some_and(|b| !b.told) {
                self.keep_mut().branches.tell(id);
            }
        }
    }

    fn keep_answers(&mut self, before: &State) {
        let (now, then) = (self.answers(), before.answers());
        for (answer, old) in now.into_iter().zip(then) {
            if answer != old {
                let kept = self.keep_mut();
                let changed = kept.tick();
                kept.answers.retain(|a| a.id != answer.id);
                kept.answers.push(SavedAnswer { changed, ..answer });
            }
        }
        let levels = self.lesson.tasks.iter().map(|t| t.level).zip(self.tasks.solved.clone());
        for (index, (level, yes)) in levels.collect::<Vec<_>>().into_iter().enumerate() {
            if before.tasks.solved.get(index) != Some(&yes) {
                let kept = self.keep_mut();
                let changed = kept.tick();
                kept.solved.retain(|s| s.level != level);
                kept.solved.push(Solved { level, yes, changed });
            }
        }
    }

    /// The learner's answers to all predictions and cards.
    fn answers(&self) -> Vec<SavedAnswer> {
        let predictions = self.lesson.predictions.iter().enumerate().map(|(i, p)| SavedAnswer {
            id: p.id.clone(),
            said: self.answers.guesses.get(i).cloned().flatten(),
            looked: None,
            changed: 0,
        });
        let cards = self.lesson.cards.iter().enumerate().map(|(i, card)| {
            let tray = self.answers.trays.get(i).copied().flatten();
            let place = tray.and_then(|tray| Class::ALL.iter().position(|c| *c == tray));
            let said = place.map(CommittedAnswer::of);
            SavedAnswer { id: card_id(card), said, looked: None, changed: 0 }
        });
        predictions.chain(cards).collect()
    }

    /// Restores saved work from an earlier visit. `tabs` lists this tab's current and former ids.
    #[must_use]
    pub fn recall(mut self, kept: SavedWork, tabs: &[u64]) -> State {
        let run_key = self.run_key();
        let undo = kept.undo_for(tabs, run_key.id()).cloned();
        self.work.kept = Rc::new(kept);
        self.take_answers();
        self.visit(&run_key);
        if let Some(undo) = undo {
            let mut lists = [undo.past, undo.future];
            for list in &mut lists {
                list.retain(|back| self.variant_of(&back.run_key).is_some());
            }
            self.undo_stack().replace(lists);
        }
        self
    }

    fn take_answers(&mut self) {
        let kept = self.work.kept.clone();
        for (index, prediction) in self.lesson.predictions.iter().enumerate() {
            let Some(answer) = kept.answers.iter().find(|a| a.id == prediction.id) else {
                continue;
            };
            let known = |said: &CommittedAnswer| said.answer < prediction.answers.len();
            if let Some(place) = self.answers.guesses.get_mut(index) {
                *place = answer.said.clone().filter(known);
            }
        }
        for (index, card) in self.lesson.cards.iter().enumerate() {
            let id = card_id(card);
            let Some(answer) = kept.answers.iter().find(|a| a.id == id) else { continue };
            if let Some(place) = self.answers.trays.get_mut(index) {
                *place = answer.said.as_ref().and_then(|s| Class::ALL.get(s.answer).copied());
            }
        }
        for (index, task) in self.lesson.tasks.iter().enumerate() {
            let solved = kept.solved.iter().find(|s| s.level == task.level);
            if let (Some(place), Some(solved)) = (self.tasks.solved.get_mut(index), solved) {
                *place = solved.yes;
            }
        }
    }

    /// The work to save, including this tab's undo history.
    pub fn to_keep(&self, tab: u64) -> SavedWork {
        let mut kept = (*self.work.kept).clone();
        let changed = kept.tick();
        kept.keep_undo(Undo {
            tab,
            now: self.work.branch,
            past: self.editing.past.clone(),
            future: self.editing.future.clone(),
            changed,
        });
        kept
    }

    /// Merges work from another tab or a file.
    pub(super) fn take_over(&mut self, other: &SavedWork) {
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
        let Playhead { event, at } = self.head;
        if !self.is_lessons(run_key) {
            self.keep_mut().branches.visit(run_key, event, at);
        }
    }

    /// Opens a branch at its saved playhead. Undo restores the previous run.
    fn open_branch(&mut self, id: u64) {
        let Some(branch) = self.work.kept.branches.get(id).cloned() else { return };
        let name = self.name_of(&branch);
        self.open_run_key(name, branch.run_key, Playhead { event: branch.event, at: branch.at });
    }

    /// Opens one of two compared runs at the divergence.
    pub(super) fn open_side(&mut self, side: usize) {
        let Some(comparison) = self.comparison.take() else { return };
        let Some(chosen) = comparison.sides.get(side) else { return };
        let head = comparison.head(side);
        if chosen.run_key == self.run_key() {
            return self.jump_and_say(head);
        }
        self.open_run_key(chosen.name.clone(), chosen.run_key.clone(), head);
    }

    fn open_run_key(&mut self, name: String, run_key: RunKey, head: Playhead) {
        self.work.unopened = None;
        let id = run_key.id();
        if self.variant_of(&run_key).is_none() {
            return self.cannot_open(id, &name, strings::NO_SUCH_RUN);
        }
        let to = Snapshot { level: self.tasks.level, run_key, head };
        let before = (self.snapshot(), self.editing.wrong.take());
        if self.restore(to, &strings::branch_opened(&name)) {
            return self.remember(before.0);
        }
        // The error belongs to the branch, not to the edit field.
        let why = std::mem::replace(&mut self.editing.wrong, before.1);
        let why = why.map_or_else(String::new, |(edit, why)| format!("{edit}: {why}"));
        self.cannot_open(id, &name, &why);
    }

    fn cannot_open(&mut self, id: u64, name: &str, why: &str) {
        let words = strings::not_opened(name, why);
        self.done(words.clone());
        self.work.unopened = Some((id, words));
    }

    /// A branch's given name, or else a name built from its variant and edits.
    pub fn name_of(&self, branch: &Branch) -> String {
        branch.name.clone().unwrap_or_else(|| name_of(&self.lesson, &branch.run_key))
    }

    /// The verdict on a branch, if the learner has seen it and it can still run.
    pub fn verdict_of(&self, branch: &Branch) -> Option<(Tone, String)> {
        if !branch.told {
            return None;
        }
        if branch.id == self.work.branch {
            return Some((self.show.headline.ending.tone(), self.show.headline.word.clone()));
        }
        if let Some(known) = self.work.verdicts.borrow().get(&branch.id) {
            return known.clone();
        }
        let run = self.run_of(&branch.run_key).ok();
        let said = run.map(|run| narrate::result(&run)).map(|said| (said.ending.tone(), said.word));
        self.work.verdicts.borrow_mut().insert(branch.id, said.clone());
        said
    }

    /// Simulates a course of this lesson.
    ///
    /// # Errors
    /// Explains why the course cannot run.
    pub fn run_of(&self, run_key: &RunKey) -> Result<lockscope_core::run::Run, String> {
        let variant = self.variant_of(run_key).ok_or(strings::NO_SUCH_RUN)?;
        let seed = run_key.seed.unwrap_or(self.own_seed);
        let mut lesson = self.lesson.clone();
        if lesson.scenario.seed != seed {
            Rc::make_mut(&mut lesson).scenario.seed = seed;
        }
        simulated(&lesson, variant, &run_key.edits).map_err(|e| e.1)
    }
}

/// The default name of a course: `A long pause, with: set resource.check token`.
pub fn name_of(lesson: &Lesson, run_key: &RunKey) -> String {
    let Some(variant) = lesson.variant_index(&run_key.variant) else {
        return run_key.variant.clone();
    };
    let title = lesson.variants.get(variant).map_or("", |v| v.title.as_str());
    let own = own_edits(lesson, variant);
    // A duplicate of a lesson edit counts as an added edit.
    let mut missing: Vec<&str> = own.iter().map(String::as_str).collect();
    let mut more: Vec<&str> = Vec::new();
    for edit in run_key.edits.iter() {
        match missing.iter().position(|own| own == edit) {
            Some(place) => drop(missing.remove(place)),
            None => more.push(edit),
        }
    }
    strings::branch_name(title, &more, &missing, run_key.edits.is_empty(), run_key.seed)
}

/// The id of a card's saved answer. The space prevents collisions with prediction ids.
fn card_id(card: &Card) -> String {
    format!("card {}", card.variant.text)
}
