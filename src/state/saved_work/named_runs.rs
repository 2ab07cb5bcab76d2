//! The learner's runs, called branches: names, opens, deletes and judges them.

use lockscope_core::run::{Branch, RunKey};
use lockscope_lesson::Lesson;
use lockscope_narrate as narrate;
use lockscope_narrate::Tone;

use crate::action::{TaskAction, WorkAction};
use crate::current_run::Snapshot;
use crate::current_run::shown_run::{own_edits, parsed_edit};
use crate::stage::Playhead;
use crate::{State, strings};

impl State {
    pub(crate) fn reduce_work(&mut self, action: WorkAction) {
        match action {
            WorkAction::Branch(id) => self.open_branch(id),
            WorkAction::Rename(id, name) => {
                self.work.kept_mut().branches.rename(id, &name);
                let called = self.work.kept.branches.get(id).map(|b| self.name_of(b));
                self.done(called.map_or_else(String::new, |n| strings::renamed(&n)));
            }
            // The current branch cannot be deleted.
            WorkAction::Delete(id) if id == self.work.branch => {}
            WorkAction::Delete(id) => {
                if let Some(branch) = self.work.kept_mut().branches.delete(id) {
                    self.done(strings::deleted(&self.name_of(&branch)));
                    self.work.deleted = Some(branch);
                }
            }
            WorkAction::Revive => {
                if let Some(branch) = self.work.deleted.take() {
                    self.done(strings::revived(&self.name_of(&branch)));
                    self.work.kept_mut().branches.revive(branch);
                }
            }
            WorkAction::TakeOver(kept) => self.take_over(&kept),
            WorkAction::Forget => {
                // A run that reaches the goal would earn the tick again.
                if self.has_solved() {
                    self.reduce_task(TaskAction::Restart);
                }
                self.forget_answers();
                self.done(strings::FORGOTTEN.into());
            }
        }
    }

    /// How many branches the learner has made.
    pub fn made(&self) -> usize {
        let list = self.work.kept.branches.list();
        list.iter().filter(|b| !self.is_lessons(&b.run_key)).count()
    }

    /// Marks both verdicts as seen, because a comparison reveals them.
    pub(crate) fn tell_compared(&mut self) {
        let Some(comparison) = self.workbench.comparison().cloned() else { return };
        for side in comparison.sides.iter().filter(|s| s.run.is_ok()) {
            self.work.tell(side.run_key.id());
        }
    }

    /// Opens a branch at its saved playhead. Undo restores the previous run.
    fn open_branch(&mut self, id: u64) {
        let Some(branch) = self.work.kept.branches.get(id).cloned() else { return };
        let name = self.name_of(&branch);
        self.open_run_key(name, branch.run_key, Playhead { event: branch.event, at: branch.at });
    }

    /// Opens a run at this playhead. Undo restores the previous run.
    pub(crate) fn open_run_key(&mut self, name: String, run_key: RunKey, head: Playhead) {
        self.work.unopened = None;
        let id = run_key.id();
        let to = Snapshot { level: self.story.level(), run_key, head };
        let opened = match self.variant_of(&to.run_key) {
            Some(_) => self.open_snapshot(to, &strings::branch_opened(&name)),
            None => Err(strings::NO_SUCH_RUN.into()),
        };
        if let Err(why) = opened {
            let words = strings::not_opened(&name, &why);
            self.done(words.clone());
            self.work.unopened = Some((id, words));
        }
    }

    /// A branch's given name, or else a name built from its variant and edits.
    pub fn name_of(&self, branch: &Branch) -> String {
        branch.name.clone().unwrap_or_else(|| name_of(self.lesson(), &branch.run_key))
    }

    /// The verdict on a branch, if the learner has seen it and it can still run.
    pub fn verdict_of(&self, branch: &Branch) -> Option<(Tone, String)> {
        if !branch.told {
            return None;
        }
        if branch.id == self.work.branch {
            return Some((self.show().headline.ending.tone(), self.show().headline.word.clone()));
        }
        if let Some(known) = self.work.verdicts.borrow().get(&branch.id) {
            return known.clone();
        }
        let run = self.run_of(&branch.run_key).ok();
        let said = run.map(|run| narrate::result(&run)).map(|said| (said.ending.tone(), said.word));
        self.work.verdicts.borrow_mut().insert(branch.id, said.clone());
        said
    }

    /// The runs that the learner has named, the newest first.
    pub fn named_runs(&self) -> Vec<&Branch> {
        self.work.kept.branches.list().into_iter().rev().filter(|run| run.name.is_some()).collect()
    }

    /// The name under which the learner has saved the run on screen.
    pub fn run_name(&self) -> Option<&String> {
        self.work.kept.branches.get(self.work.branch)?.name.as_ref()
    }
}

/// The default name of a run: `A long pause, with “Reject stale writes”`.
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
    let in_words = |edit: &str| edit_in_words(lesson, &run_key.variant, edit);
    strings::branch_name(title, [&more, &missing], &in_words, run_key)
}

/// A fix by the title of its switch, and any other edit as a sentence without its full stop.
fn edit_in_words(lesson: &Lesson, variant: &str, text: &str) -> String {
    if let Some(fix) = lesson.defences.iter().find(|fix| fix.edit.text == text) {
        return fix.title.clone();
    }
    let sentence = lesson.compile(variant, &[]).ok().and_then(|compiled| {
        Some(narrate::edit_sentence(&compiled.names, &parsed_edit(&compiled.names, text)?))
    });
    sentence.as_deref().unwrap_or(text).trim_end_matches('.').into()
}
