//! Branches: a mergeable list of the runs that a learner made in a lesson, kept until deleted.
//!
//! Two tabs, or two machines that exchange a file, may change the same branches concurrently. Each
//! change carries a logical timestamp above all that its author has seen. A deleted branch leaves a
//! tombstone with its timestamp. So lists merge to the same result in any order, and no work is
//! lost.

use std::rc::Rc;

use super::fnv::Fnv;
use crate::sim::{Micros, sort_by_key};

/// The number of recent unnamed branches to keep. Named branches are always kept.
pub const MOST_UNNAMED: usize = 300;
/// The number of tombstones to keep.
const MOST_GONE: usize = 200;
/// The longest name, in characters.
pub const LONGEST_NAME: usize = 80;

/// The inputs that determine a run of a lesson.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub struct RunKey {
    /// The variant's name. The variant determines the clients.
    pub variant: String,
    /// The seed, if it differs from the lesson's.
    pub seed: Option<u64>,
    /// All edits. Clones share the list.
    pub edits: Rc<Vec<String>>,
}

impl RunKey {
    /// A hash of the inputs. Equal inputs have the same id in every tab and on every machine.
    pub fn id(&self) -> u64 {
        let mut hash = Fnv::new();
        hash.bytes(self.variant.as_bytes());
        hash.number(self.seed.map_or(0, |s| s.wrapping_add(1)));
        for edit in self.edits.iter() {
            hash.bytes(&[0]);
            hash.bytes(edit.as_bytes());
        }
        hash.0
    }
}

/// A run that a learner made.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub struct Branch {
    /// The logical timestamp of the last change. In a merge, the larger one wins.
    pub changed: u64,
    /// Whether this is a tombstone: a deleted branch without its content.
    pub gone: bool,
    /// The id of `run_key`.
    pub id: u64,
    /// The logical timestamp of the branch's creation.
    pub made: u64,
    /// The name that the learner gave the branch.
    pub name: Option<String>,
    /// The inputs of the run.
    pub run_key: RunKey,
    /// The last event before the playhead when the learner left the branch.
    pub event: Option<u32>,
    /// The playhead's time when the learner left the branch.
    pub at: Micros,
    /// Whether the learner has seen the outcome.
    pub told: bool,
}

/// All branches of a lesson.
#[derive(Clone, Default, Debug)]
pub struct Branches {
    /// Sorted by id.
    all: Vec<Branch>,
    /// The logical clock: the largest timestamp so far.
    clock: u64,
}

/// Equality ignores the logical clock.
impl PartialEq for Branches {
    fn eq(&self, other: &Branches) -> bool {
        self.all == other.all
    }
}

impl Eq for Branches {}

impl Branches {
    /// The live branches, oldest first.
    pub fn list(&self) -> Vec<&Branch> {
        let mut list: Vec<&Branch> = self.all.iter().filter(|b| !b.gone).collect();
        sort_by_key(&mut list, |b| (b.made, b.id));
        list
    }

    /// All branches including tombstones, for saving.
    pub fn all(&self) -> &[Branch] {
        &self.all
    }

    /// The live branch with this id.
    pub fn get(&self, id: u64) -> Option<&Branch> {
        self.all.get(self.place(id).ok()?).filter(|b| !b.gone)
    }

    /// The logical clock: the largest timestamp so far.
    pub fn clock(&self) -> u64 {
        self.clock
    }

    /// Advances the logical clock to a timestamp seen elsewhere.
    pub fn hear(&mut self, clock: u64) {
        self.clock = self.clock.max(clock);
    }

    /// Advances the logical clock and returns the new timestamp.
    pub fn tick(&mut self) -> u64 {
        self.clock = self.clock.saturating_add(1);
        self.clock
    }

    fn place(&self, id: u64) -> Result<usize, usize> {
        self.all.binary_search_by(|b| b.id.cmp(&id))
    }

    /// Records that a run is on screen. Returns whether this created a branch.
    pub fn visit(&mut self, run_key: &RunKey, event: Option<u32>, at: Micros) -> bool {
        let id = run_key.id();
        if self.get(id).is_some() {
            return false;
        }
        let (changed, run_key) = (self.tick(), run_key.clone());
        self.put(Branch { changed, id, made: changed, run_key, event, at, ..Branch::default() });
        self.prune(id);
        true
    }

    /// Saves the playhead when the learner leaves a branch.
    pub fn leave(&mut self, id: u64, event: Option<u32>, at: Micros) {
        self.change(id, |b| (b.event, b.at) = (event, at));
    }

    /// Records that the learner has seen the outcome.
    pub fn tell(&mut self, id: u64) {
        self.change(id, |b| b.told = true);
    }

    /// Renames a branch. A blank name removes the name.
    pub fn rename(&mut self, id: u64, name: &str) {
        self.change(id, |b| b.name = tidy(name));
    }

    /// Deletes a branch, and returns it as it was.
    pub fn delete(&mut self, id: u64) -> Option<Branch> {
        let before = self.get(id)?.clone();
        self.change(id, bury);
        self.prune(id);
        Some(before)
    }

    /// Brings a deleted branch back.
    pub fn revive(&mut self, branch: Branch) {
        let changed = self.tick();
        self.put(Branch { changed, gone: false, ..branch });
    }

    fn put(&mut self, branch: Branch) {
        match self.place(branch.id) {
            Ok(i) => self.all[i] = branch,
            Err(i) => self.all.insert(i, branch),
        }
    }

    fn change(&mut self, id: u64, change: impl Fn(&mut Branch)) {
        let Some(branch) = self.place(id).ok().and_then(|i| self.all.get_mut(i)) else { return };
        let mut new = branch.clone();
        change(&mut new);
        if !branch.gone && new != *branch {
            new.changed = self.clock.saturating_add(1);
            *branch = new;
            self.tick();
        }
    }

    /// Merges the newer versions from another list. Returns whether this list changed.
    pub fn merge(&mut self, other: &Branches) -> bool {
        let before = self.all.clone();
        for branch in &other.all {
            self.insert(branch.clone());
        }
        self.hear(other.clock);
        self.prune(0);
        self.all != before
    }

    /// Returns this list merged with a file that the learner imports. An import restores deleted
    /// branches and deletes none. Tombstones only synchronise tabs: a learner who imports a branch
    /// wants it back.
    #[must_use]
    pub fn with_file(&self, file: &Branches) -> Branches {
        let mut both = self.clone();
        both.hear(file.clock);
        for branch in file.list() {
            let own = self.place(branch.id).ok().and_then(|i| self.all.get(i));
            match own.is_some_and(|own| own.gone) {
                true => both.revive(branch.clone()),
                false => both.insert(branch.clone()),
            }
        }
        both.prune(0);
        both
    }

    /// Inserts a branch, unless the list has a newer version.
    pub fn insert(&mut self, branch: Branch) {
        self.clock = self.clock.max(branch.changed).max(branch.made);
        match self.place(branch.id) {
            Err(i) => self.all.insert(i, branch),
            Ok(i) if self.all[i] < branch => self.all[i] = branch,
            Ok(_) => {}
        }
    }

    /// The number of live branches without a name.
    pub fn unnamed(&self) -> usize {
        self.all.iter().filter(|b| !b.gone && b.name.is_none()).count()
    }

    /// Drops the oldest unnamed branches and the oldest tombstones beyond their limits.
    fn prune(&mut self, keep: u64) {
        let over = self.unnamed().saturating_sub(MOST_UNNAMED);
        let may_go = self.list().into_iter().filter(|b| b.name.is_none() && b.id != keep);
        let old: Vec<u64> = may_go.take(over).map(|b| b.id).collect();
        // Keep the timestamps, so that all lists with the same branches drop the same ones.
        for branch in self.all.iter_mut().filter(|b| old.contains(&b.id)) {
            bury(branch);
        }
        let mut gone: Vec<u64> = self.all.iter().filter(|b| b.gone).map(|b| b.changed).collect();
        if gone.len() > MOST_GONE {
            crate::sim::sort(&mut gone);
            let least = gone.get(gone.len() - MOST_GONE).copied().unwrap_or(0);
            self.all.retain(|b| !b.gone || b.changed >= least);
        }
    }
}

/// Turns a branch into a tombstone, which keeps only the id and timestamps.
fn bury(branch: &mut Branch) {
    let Branch { changed, id, made, .. } = *branch;
    *branch = Branch { changed, gone: true, id, made, ..Branch::default() };
}

/// Normalises a name's whitespace and limits its length. Returns `None` for a blank name.
pub fn tidy(name: &str) -> Option<String> {
    let line: Vec<&str> = name.split(|c: char| c.is_whitespace() || c.is_control()).collect();
    let words: Vec<&str> = line.into_iter().filter(|w| !w.is_empty()).collect();
    let name: String = words.join(" ").chars().take(LONGEST_NAME).collect();
    (!name.is_empty()).then_some(name)
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::{Branches, MOST_UNNAMED, RunKey};
    use crate::sim::{Micros, Purpose, keyed, up_to};

    fn run_key(number: u64) -> RunKey {
        RunKey {
            variant: "base".into(),
            seed: None,
            edits: Rc::new(vec![format!("at {number}s crash client-a")]),
        }
    }

    /// Performs a random learner action.
    fn act(branches: &mut Branches, seed: u64, step: u64) {
        let draw = |n: u64, most: u64| up_to(keyed(seed, Purpose::Backoff, n, step), most);
        let id = run_key(draw(1, 9)).id();
        match draw(0, 5) {
            0 => drop(branches.delete(id)),
            1 => branches.rename(id, &format!(" name  {} ", draw(2, 3))),
            2 => branches.leave(id, Some(draw(2, 9) as u32), Micros(7)),
            3 => branches.tell(id),
            _ => drop(branches.visit(&run_key(draw(1, 9)), None, Micros::ZERO)),
        }
    }

    #[test]
    fn two_lists_become_one_in_whichever_order_they_meet() {
        for seed in 0..2_000 {
            let mut lists = [Branches::default(), Branches::default(), Branches::default()];
            for step in 0..40 {
                let who = up_to(keyed(seed, Purpose::Jitter, 0, step), 2) as usize;
                act(&mut lists[who], seed, step);
                if step % 11 == 0 {
                    let other = lists[(who + 1) % 3].clone();
                    lists[who].merge(&other);
                }
            }
            let [a, b, c] = lists;
            let meet = |first: &Branches, second: &Branches, third: &Branches| {
                let mut all = first.clone();
                all.merge(second);
                all.merge(third);
                all
            };
            let all = meet(&a, &b, &c);
            assert_eq!(all, meet(&c, &b, &a), "{seed}");
            assert_eq!(all, meet(&b, &a, &c), "{seed}");
            let mut again = all.clone();
            assert!(!again.merge(&a) && again == all, "{seed}");
        }
    }

    #[test]
    fn what_one_tab_made_and_the_other_never_saw_is_kept_and_what_one_deleted_stays_deleted() {
        let mut one = Branches::default();
        for number in 0..3 {
            assert!(one.visit(&run_key(number), Some(1), Micros(5)));
        }
        assert!(!one.visit(&run_key(1), None, Micros::ZERO), "it is there already");
        let mut two = one.clone();
        one.delete(run_key(0).id());
        one.rename(run_key(1).id(), "  the \n good\tone ");
        two.visit(&run_key(9), None, Micros::ZERO);
        two.leave(run_key(2).id(), Some(4), Micros(6));
        assert!(two.merge(&one));
        assert!(one.merge(&two));
        assert_eq!(one.list(), two.list());
        let names: Vec<_> = one
            .list()
            .iter()
            .map(|b| (b.run_key.edits[0].clone(), b.name.clone(), b.event))
            .collect();
        let edit = |n: u64| run_key(n).edits[0].clone();
        let good = Some("the good one".to_string());
        assert_eq!(
            names,
            [(edit(1), good, Some(1)), (edit(2), None, Some(4)), (edit(9), None, None)]
        );
    }

    #[test]
    fn a_deleted_branch_comes_back_by_undo_and_by_being_made_again() {
        let mut branches = Branches::default();
        branches.visit(&run_key(1), Some(3), Micros(5));
        branches.rename(run_key(1).id(), "mine");
        let deleted = branches.delete(run_key(1).id()).unwrap();
        assert!(branches.list().is_empty() && branches.get(run_key(1).id()).is_none());
        let mut back = branches.clone();
        back.revive(deleted);
        assert_eq!(back.get(run_key(1).id()).unwrap().name.as_deref(), Some("mine"));
        branches.merge(&back);
        assert_eq!(branches.list().len(), 1);
        branches.delete(run_key(1).id());
        assert!(branches.visit(&run_key(1), None, Micros::ZERO));
        assert_eq!(branches.get(run_key(1).id()).unwrap().name, None);
    }

    #[test]
    fn the_oldest_without_a_name_go_first_and_named_ones_never() {
        let mut branches = Branches::default();
        for number in 0..MOST_UNNAMED as u64 + 10 {
            branches.visit(&run_key(number), None, Micros::ZERO);
            if number < 5 {
                branches.rename(run_key(number).id(), "mine");
            }
        }
        assert_eq!((branches.list().len(), branches.unnamed()), (MOST_UNNAMED + 5, MOST_UNNAMED));
        let there = |number| branches.get(run_key(number).id()).is_some();
        assert!(there(4) && !there(5) && !there(9) && there(10));
        assert!(there(MOST_UNNAMED as u64 + 9));
    }

    #[test]
    fn different_courses_have_different_ids() {
        let base = run_key(1);
        let others = [
            RunKey { seed: Some(0), ..base.clone() },
            RunKey { variant: "fixed".into(), ..base.clone() },
            RunKey { edits: Rc::default(), ..base.clone() },
            RunKey { edits: Rc::new(vec![base.edits[0].clone(), String::new()]), ..base.clone() },
        ];
        assert!(others.iter().all(|o| o.id() != base.id()));
    }
}
