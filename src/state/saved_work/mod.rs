//! What outlives the page: named runs, answers and solved tasks, their formats, and the work file.

pub(crate) mod action;
pub(crate) mod autosave;
mod document;
pub mod format;
pub mod key;
pub mod lesson_work;
pub mod named_runs;
pub mod other_edition;
pub mod store;
pub(crate) mod strings;
pub mod versions;
pub mod work_file;

use std::cell::RefCell;
use std::rc::Rc;

use lesson_work::SavedWork;
use lockscope_core::run::Branch;
use lockscope_core::sim::Table;
use lockscope_narrate::Tone;

/// The open lesson's saved work. Each run that the learner has made is a *branch* of it.
#[derive(Clone, Default, Debug)]
pub struct Work {
    kept: Rc<SavedWork>,
    branch: u64,
    /// The branch that the last nudge created. The next nudge replaces it.
    fresh: Option<u64>,
    deleted: Option<Branch>,
    unopened: Option<(u64, String)>,
    verdicts: Verdicts,
    keeps: u32,
}

/// A cache of verdicts by branch id, so that each run is judged once.
type Verdicts = Rc<RefCell<Table<u64, Option<(Tone, String)>>>>;

impl Work {
    /// The work as it is saved.
    pub fn kept(&self) -> &Rc<SavedWork> {
        &self.kept
    }

    /// The id of the branch on screen.
    pub fn branch(&self) -> u64 {
        self.branch
    }

    /// The branch that was just deleted.
    pub fn deleted(&self) -> Option<&Branch> {
        self.deleted.as_ref()
    }

    /// The id of a run that could not be put on screen, and why.
    pub fn unopened(&self) -> Option<&(u64, String)> {
        self.unopened.as_ref()
    }

    /// Counts the changes that need saving.
    pub fn keeps(&self) -> u32 {
        self.keeps
    }

    /// Notes that the learner has seen a branch's verdict. Touching the work would cause a save.
    fn tell(&mut self, id: u64) {
        if self.kept.branches.get(id).is_some_and(|branch| !branch.told) {
            self.kept_mut().branches.tell(id);
        }
    }

    fn kept_mut(&mut self) -> &mut SavedWork {
        Rc::make_mut(&mut self.kept)
    }
}
