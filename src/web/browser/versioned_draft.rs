//! A draft that keeps its earlier versions, so that no tab, file or link can overwrite work for good.
//!
//! | key after `lockscope.draft.` | holds |
//! |---|---|
//! | `NAME` | the text |
//! | `changed.NAME` | the time of its last change |
//! | `versions.NAME` | a JSON list of `texts`, `status` and `saved_ms` |
//! | `conflicts.NAME` | a JSON list of the texts that an opened file has put aside, until they are versions |
//!
//! A page adds the stored text to the versions before it overwrites one that it has not written itself.
//! A draft without versions comes from version 0.3.0, and counts as `unchecked`. The assignment's page
//! attacks each `unchecked` version, and the pass that it hands in.

use lockscope_problem::Problem;
use lockscope_state::problem::{ProblemLink, page_id};
use lockscope_state::saved_work::versions::{Status, Version, Versions};
use lockscope_state::saved_work::work_file;

use super::device::now;
use super::drafts::{draft, is_from_elsewhere, is_overtaken, keep_draft, stored_draft};

/// The texts of some editors that belong together, such as the programs of a problem.
#[derive(Clone, PartialEq)]
pub struct VersionedDraft {
    /// The texts before anything is typed.
    pub first: Vec<String>,
    /// One for each text.
    keys: Vec<String>,
    versions_key: String,
    time_key: String,
}

impl VersionedDraft {
    /// The versions are stored under `name`.
    pub fn new(name: &str, keys: Vec<String>, first: Vec<String>) -> VersionedDraft {
        let time_key = format!("changed.{}", keys[0]);
        VersionedDraft { first, keys, versions_key: format!("versions.{name}"), time_key }
    }

    /// The learner's own programs, or what is typed over those of a link.
    pub fn of_programs(problem: &Problem, link: &ProblemLink) -> VersionedDraft {
        let first = link.first_programs(problem);
        let keys = Vec::from_iter((0..first.len()).map(|role| link.draft_key(problem, role)));
        // Without the roles' names, the versions outlast an author's renaming them.
        let name = if link.programs.is_empty() { page_id(&problem.id) } else { keys[0].clone() };
        VersionedDraft::new(&name, keys, first)
    }

    /// What the editors show.
    pub fn texts(&self) -> Vec<String> {
        self.read(draft)
    }

    fn read(&self, source: fn(&str) -> Option<String>) -> Vec<String> {
        let text = |(key, first): (&String, &String)| source(key).unwrap_or_else(|| first.clone());
        self.keys.iter().zip(&self.first).map(text).collect()
    }

    /// When the texts were changed last, since 1970. 0 if that is unknown.
    pub fn changed_ms(&self) -> u64 {
        draft(&self.time_key).and_then(|text| text.parse().ok()).unwrap_or(0)
    }

    /// Says when the texts were changed last, if that was elsewhere and earlier.
    pub fn set_changed_ms(&self, ms: u64) {
        keep_draft(&self.time_key, Some(ms.to_string()));
    }

    /// Whether another tab has changed what this page has typed.
    pub fn is_overtaken(&self) -> bool {
        self.keys.iter().any(|key| is_overtaken(key))
    }

    /// The earlier versions.
    pub fn versions(&self) -> Versions {
        let mut versions = self.listed_versions();
        let conflicts = Vec::from_iter(
            self.conflict_keys()
                .map(|key| work_file::conflicts(&stored_draft(&key).unwrap_or_default())),
        );
        for turn in 0..conflicts.iter().map(Vec::len).max().unwrap_or(0) {
            let texts = self.texts().into_iter().zip(&conflicts);
            versions.keep_conflict(
                texts.map(|(text, others)| others.get(turn).cloned().unwrap_or(text)).collect(),
                self.changed_ms(),
            );
        }
        versions
    }

    fn conflict_keys(&self) -> impl Iterator<Item = String> {
        self.keys.iter().map(|key| [work_file::CONFLICTS, key].concat())
    }

    fn listed_versions(&self) -> Versions {
        let read =
            |source: fn(&str) -> Option<String>| Versions::read(&source(&self.versions_key)?);
        match (read(draft), read(stored_draft)) {
            // The storage has refused this tab's list, and another tab may have added to its own.
            (Some(own), Some(mut all)) if own != all => {
                own.all().iter().rev().for_each(|one| all.add(one.clone()));
                all
            }
            (Some(own), _) => own,
            (None, _) => self.released_versions(),
        }
    }

    /// Version 0.3.0 kept no versions, so its draft may be a pass. *Start again* put a text aside.
    fn released_versions(&self) -> Versions {
        let aside =
            self.read(|key| stored_draft(&format!("{key}.aside")).or_else(|| stored_draft(key)));
        let mut versions = Versions::default();
        for (texts, status) in
            [(self.read(stored_draft), Status::Unchecked), (aside, Status::Replaced)]
        {
            if texts != self.first {
                versions.add(Version { texts, status, saved_ms: 0 });
            }
        }
        versions
    }

    /// Changes the versions.
    pub fn update(&self, change: impl FnOnce(&mut Versions)) {
        let mut versions = self.versions();
        change(&mut versions);
        let text = Some(versions.write());
        if text != stored_draft(&self.versions_key) || text != draft(&self.versions_key) {
            keep_draft(&self.versions_key, text.clone());
        }
        if text == stored_draft(&self.versions_key) {
            self.conflict_keys()
                .filter(|key| stored_draft(key).is_some())
                .for_each(|key| keep_draft(&key, None));
        }
    }

    /// Adds a version as of now.
    pub fn keep(&self, texts: Vec<String>, status: Status) {
        let saved_ms = now();
        self.update(|versions| versions.add(Version { texts, status, saved_ms }));
    }

    /// Stores typed texts. What another tab or visit has typed first becomes a version.
    pub fn change(&self, texts: &[String]) {
        // The list must exist before the draft does, or the draft would pass for one of 0.3.0.
        self.update(|_| ());
        if self.keys.iter().any(|key| is_from_elsewhere(key)) {
            self.set_aside(self.read(stored_draft), texts);
        }
        for ((key, text), first) in self.keys.iter().zip(texts).zip(&self.first) {
            keep_draft(key, (text != first).then(|| text.clone()));
        }
        self.set_changed_ms(now());
    }

    /// Puts other texts into the editors. The present ones become a version.
    pub fn replace(&self, texts: &[String]) {
        let present = self.texts();
        self.change(texts);
        self.set_aside(present, texts);
    }

    fn set_aside(&self, old: Vec<String>, new: &[String]) {
        if old != new && old != self.first {
            self.keep(old, Status::Replaced);
        }
    }

    /// Tries again to store what only this tab has from before a reload.
    pub fn store_again(&self) {
        let mut keys = self.keys.iter().chain([&self.versions_key]);
        if keys.any(|key| draft(key) != stored_draft(key)) {
            self.change(&self.texts());
        }
    }
}
