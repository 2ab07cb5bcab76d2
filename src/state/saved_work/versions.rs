//! The earlier versions of a typed text or an answer. They keep a pass apart from the draft.

use lockscope_core::sim::sort_by_key;
use serde::{Deserialize, Serialize};

use super::lesson_work::merge_entry;

/// Each status has this limit of its own, so that no amount of typing pushes a pass out.
const MOST_OF_A_STATUS: usize = 8;

/// What is known of a version. A later one in this list overrules an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// Another text has taken its place in the editor.
    Replaced,
    /// It may have passed elsewhere. It comes from a student's file, or from version 0.3.0.
    Unchecked,
    /// It has passed, perhaps on an earlier version of the site.
    Passed,
}

/// One version.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Version {
    /// One for each editor.
    pub texts: Vec<String>,
    /// What is known of it.
    pub status: Status,
    /// When it was replaced, passed or downloaded, since 1970. 0 if that is unknown.
    pub saved_ms: u64,
}

/// No two have the same texts. The one that was added last comes first.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Versions(Vec<Version>);

impl Versions {
    /// Reads what [`write`](Self::write) wrote.
    pub fn read(text: &str) -> Option<Versions> {
        serde_json::from_str(text).ok().map(Versions)
    }

    /// The text for the browser's storage.
    pub fn write(&self) -> String {
        // This cannot fail: a version holds only text and numbers.
        serde_json::to_string(&self.0).unwrap_or_default()
    }

    /// All versions.
    pub fn all(&self) -> &[Version] {
        &self.0
    }

    /// Adds a version. Replacing a pass in the editor neither demotes it nor makes it the last pass.
    pub fn add(&mut self, mut new: Version) {
        if let Some(place) = self.0.iter().position(|old| old.texts == new.texts) {
            let old = self.0.remove(place);
            let is_news = new.status > Status::Replaced || old.status == Status::Replaced;
            new.saved_ms = if is_news { new.saved_ms.max(old.saved_ms) } else { old.saved_ms };
            new.status = new.status.max(old.status);
        }
        self.0.insert(0, new);
        let status = self.0[0].status;
        let alike = self.0.iter().enumerate().filter(|(_, one)| one.status == status);
        if alike.clone().count() > MOST_OF_A_STATUS {
            let oldest = alike.skip(1).min_by_key(|(_, one)| one.saved_ms).map(|(place, _)| place);
            oldest.map(|place| self.0.remove(place));
        }
    }

    /// Adds the versions of another browser. This loses none, so the list may pass its limits.
    pub fn merge(&mut self, other: &Versions) {
        for version in &other.0 {
            let rank = |one: &Version| (one.status, one.saved_ms);
            merge_entry(&mut self.0, version.clone(), |a, b| a.texts == b.texts, rank);
        }
    }

    /// Adds texts that have lost a conflict with the draft. They push no other version out.
    pub fn keep_conflict(&mut self, texts: Vec<String>, saved_ms: u64) {
        if self.0.iter().all(|known| known.texts != texts) {
            self.0.insert(0, Version { texts, status: Status::Replaced, saved_ms });
        }
    }

    /// Gives an unchecked version its result.
    pub fn settle(&mut self, texts: &[String], has_passed: bool) {
        for one in
            self.0.iter_mut().filter(|one| one.texts == texts && one.status == Status::Unchecked)
        {
            one.status = if has_passed { Status::Passed } else { Status::Replaced };
        }
    }

    /// Takes the status from each version that a hand-in would prefer to these texts.
    pub fn go_back_to(&mut self, texts: &[String]) {
        let preferred = self.candidates().into_iter().take_while(|one| one.texts != texts);
        let preferred = Vec::from_iter(preferred.cloned());
        for one in self.0.iter_mut().filter(|one| preferred.contains(one)) {
            one.status = Status::Replaced;
        }
    }

    /// The versions that a hand-in prefers to the draft: the last pass first, and the unchecked last.
    pub fn candidates(&self) -> Vec<&Version> {
        let mut all = Vec::from_iter(self.0.iter().filter(|one| one.status > Status::Replaced));
        sort_by_key(&mut all, |one| (one.status != Status::Passed, u64::MAX - one.saved_ms));
        all
    }
}
