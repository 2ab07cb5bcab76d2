//! A learner's saved work in one lesson: branches, undo history, predictions and tasks.
//!
//! Two tabs may change the work independently. Their versions always merge.
//!
//! Each run that the learner makes becomes a branch, and so does the lesson's run that it came from.
//! An edit therefore never loses the previous run. Reading the story creates no branch.

use lockscope_core::run::Branches;
use lockscope_core::sim::sort_by_key;
use lockscope_lesson::Level;

use crate::current_run::Snapshot;
use crate::story::answer::{CommittedAnswer, ResourceOutcome};

/// The maximum number of tabs per lesson whose undo history is saved.
const MOST_TABS: usize = 3;

/// A learner's saved answer to a prediction.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SavedAnswer {
    /// The prediction's id.
    pub id: String,
    /// The committed answer.
    pub said: Option<CommittedAnswer>,
    /// The learner's observation at the resource.
    pub looked: Option<ResourceOutcome>,
    /// The logical timestamp of the last change.
    pub changed: u64,
}

/// Whether a task was solved.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Solved {
    /// The task.
    pub level: Level,
    /// Whether the learner solved the task.
    pub yes: bool,
    /// The logical timestamp of the last change.
    pub changed: u64,
}

/// One tab's undo history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Undo {
    /// The tab's unique id.
    pub tab: u64,
    /// The id of the run that the tab shows.
    pub now: u64,
    /// The undo stack, newest last.
    pub past: Vec<Snapshot>,
    /// The redo stack, newest last.
    pub future: Vec<Snapshot>,
    /// The logical timestamp of the last change.
    pub changed: u64,
}

/// All saved work of one lesson.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct SavedWork {
    /// The runs that the learner made.
    pub branches: Branches,
    /// The answers to predictions.
    pub answers: Vec<SavedAnswer>,
    /// The status of tasks.
    pub solved: Vec<Solved>,
    /// The undo histories, newest last.
    pub undo: Vec<Undo>,
}

impl SavedWork {
    /// The highest logical timestamp.
    fn clock(&self) -> u64 {
        let answers = self.answers.iter().map(|a| a.changed);
        let solved = self.solved.iter().map(|s| s.changed);
        let undo = self.undo.iter().map(|u| u.changed);
        answers.chain(solved).chain(undo).fold(self.branches.clock(), u64::max)
    }

    /// Returns a logical timestamp later than every change so far.
    pub fn tick(&mut self) -> u64 {
        // Merged entries may have later timestamps.
        self.branches.hear(self.clock());
        self.branches.tick()
    }

    /// Merges the newer entries of `other`. Returns whether anything changed.
    pub fn merge(&mut self, other: &SavedWork) -> bool {
        let before = self.clone();
        self.branches.merge(&other.branches);
        for answer in &other.answers {
            let rank = |a: &SavedAnswer| {
                (a.changed, a.said.is_some(), format!("{:?}{:?}", a.said, a.looked))
            };
            merge_entry(&mut self.answers, answer.clone(), |a, b| a.id == b.id, rank);
        }
        sort_by_key(&mut self.answers, |a| a.id.clone());
        for solved in &other.solved {
            let rank = |s: &Solved| (s.changed, s.yes);
            merge_entry(&mut self.solved, *solved, |a, b| a.level == b.level, rank);
        }
        sort_by_key(&mut self.solved, |s| s.level.word());
        for undo in &other.undo {
            self.keep_undo(undo.clone());
        }
        *self != before
    }

    /// Whether this work has changes that `other` lacks, ignoring undo histories.
    pub fn has_more_than(&self, other: &SavedWork) -> bool {
        let mut both = other.clone();
        both.merge(&SavedWork { undo: Vec::new(), ..self.clone() })
    }

    /// Saves a tab's undo history and evicts the oldest tabs.
    pub fn keep_undo(&mut self, undo: Undo) {
        merge_entry(&mut self.undo, undo, |a, b| a.tab == b.tab, |u| u.changed);
        sort_by_key(&mut self.undo, |u| (u.changed, u.tab));
        let over = self.undo.len().saturating_sub(MOST_TABS);
        self.undo.drain(..over);
    }

    /// The undo history for a tab that shows this run: its own, or else the newest match. `tabs`
    /// lists the tab's current and former ids.
    pub fn undo_for(&self, tabs: &[u64], run_key: u64) -> Option<&Undo> {
        let fits = || self.undo.iter().rev().filter(|u| u.now == run_key);
        fits().find(|u| tabs.contains(&u.tab)).or_else(|| fits().next())
    }
    /// A copy for export, without deleted branches and per-tab undo histories.
    #[must_use]
    pub fn for_file(&self) -> SavedWork {
        let branches = Branches::default().with_file(&self.branches);
        SavedWork { branches, undo: Vec::new(), ..self.clone() }
    }
}

/// Adds an entry to a list. It replaces one for the same thing only if it has a higher rank.
pub(super) fn merge_entry<T, R: Ord>(
    list: &mut Vec<T>,
    new: T,
    is_same: fn(&T, &T) -> bool,
    rank: fn(&T) -> R,
) {
    match list.iter_mut().find(|own| is_same(own, &new)) {
        Some(own) if rank(own) < rank(&new) => *own = new,
        Some(_) => {}
        None => list.push(new),
    }
}
