//! The in-memory store of a learner's work in all lessons, mirrored to browser storage. Work that
//! the browser cannot store lasts until the page closes.
//!
//! Every write first reads and merges, because another tab may have written meanwhile.

use lockscope_core::run::Branches;
use lockscope_core::sim::sort_by_key;

use super::document::Document;
use super::format as saved_format;
use super::key::{Origin, SavedKey};
use super::lesson_work::SavedWork;
use super::other_edition::EditionBranch;
use crate::strings;

/// The storage key prefix for a lesson's work. Its [`SavedKey`] follows.
pub const KEY: &str = "lockscope.kept.";
/// The key where version 1 stored all lessons. A tab that still runs that version keeps writing
/// there.
pub const OLD_KEY: &str = "lockscope.kept";

/// A key-value store for text, such as browser storage.
pub trait TextStorage {
    /// All keys.
    fn names(&self) -> Vec<String>;
    /// Reads a key's value.
    fn get(&self, name: &str) -> Option<String>;
    /// Stores a value. Returns whether there was room.
    fn set(&self, name: &str, text: &str) -> bool;
    /// Removes a key.
    fn remove(&self, name: &str);
}

/// Whether browser storage holds all the work in memory.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub enum StorageStatus {
    /// All work is stored.
    #[default]
    All,
    /// Some work is unsaved, because storage is full.
    NoMore,
    /// Some work is unsaved, because the stored data is unreadable and was left untouched.
    Foreign(String),
}

/// The result of importing a file, for one lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Imported {
    /// The lesson's [`SavedKey`].
    pub lesson: String,
    /// The number of added branches.
    pub new: usize,
    /// The number of old unnamed branches evicted, from both the page and the file.
    pub gone: usize,
}

/// Summarises an import by lesson. `here` is the open lesson's key. `lasts` says whether the browser
/// stored the result.
pub fn import_summary(came: &[Imported], here: &str, lasts: bool) -> String {
    let there = |came: &Imported| {
        let runs = if came.new == 1 { "one run".into() } else { format!("{} runs", came.new) };
        format!("{runs} in {}", place(&came.lesson, here))
    };
    if came.is_empty() {
        return "Loaded. The file contains nothing new.".into();
    }
    let gone: usize = came.iter().map(|c| c.gone).sum();
    let room = if gone == 0 { String::new() } else { format!(" {}", strings::oldest_go(gone)) };
    let end = if lasts {
        ""
    } else {
        " This browser cannot save your work, so it lasts only until you leave this lesson."
    };
    format!("Loaded: {}.{room}{end}", came.iter().map(there).collect::<Vec<_>>().join("; "))
}

/// Names the lesson with this key for somebody who has the lesson `here` open.
fn place(key: &str, here: &str) -> String {
    let Some(SavedKey { lesson, origin }) = SavedKey::parse(key) else { return key.into() };
    let open = SavedKey::parse(here).filter(|open| open.origin != Origin::File);
    match origin {
        _ if key == here => "this lesson".into(),
        Origin::File => format!("your file “{lesson}”"),
        Origin::Edition(_) if open.is_some_and(|open| open.lesson == lesson) => {
            "another version of this lesson".into()
        }
        Origin::Edition(_) => format!("the lesson “{lesson}”"),
    }
}

/// The work in all lessons that this page knows of.
#[derive(Default, Debug)]
pub struct SavedStore {
    lessons: Vec<StoredLesson>,
    /// Whether browser storage holds all this work.
    pub keeping: StorageStatus,
}

#[derive(Default, Debug)]
struct StoredLesson {
    id: String,
    kept: SavedWork,
    /// The stored text at the last access. The page parses storage again only if the text has
    /// changed.
    copy: String,
    /// Memory has changes that storage lacks.
    ahead: bool,
}

impl StoredLesson {
    fn name(&self) -> String {
        format!("{KEY}{}", self.id)
    }

    /// Merges the stored work into memory.
    fn hear(&mut self, storage: &dyn TextStorage) -> Result<(), String> {
        let Some(text) = storage.get(&self.name()).filter(|text| *text != self.copy) else {
            return Ok(());
        };
        for (_, kept) in saved_format::read(&text)?.iter().filter(|l| l.0 == self.id) {
            self.kept.merge(kept);
            // Two tabs can write at once. The later write then lacks this tab's work.
            self.ahead |= self.kept.has_more_than(kept);
        }
        self.copy = text;
        Ok(())
    }

    /// Merges the writes of other tabs, then stores the result.
    fn save(&mut self, storage: &dyn TextStorage) -> StorageStatus {
        if let Err(why) = self.hear(storage) {
            return StorageStatus::Foreign(why);
        }
        let text = saved_format::write([(self.id.as_str(), &self.kept)].into_iter());
        self.ahead = !storage.set(&self.name(), &text);
        if self.ahead {
            return StorageStatus::NoMore;
        }
        self.copy = text;
        StorageStatus::All
    }
}

impl SavedStore {
    fn lesson(&mut self, id: &str) -> &mut StoredLesson {
        let place = self.lessons.iter().position(|l| l.id == id).unwrap_or_else(|| {
            self.lessons.push(StoredLesson { id: id.into(), ..StoredLesson::default() });
            self.lessons.len() - 1
        });
        &mut self.lessons[place]
    }

    fn hear(&mut self, storage: &dyn TextStorage, id: &str) -> &mut StoredLesson {
        let lesson = self.lesson(id);
        // The next write attempt reports unreadable data.
        lesson.ahead |= lesson.hear(storage).is_err();
        lesson
    }

    /// A lesson's work, merged from memory and storage.
    pub fn recall(&mut self, storage: &dyn TextStorage, id: &str) -> SavedWork {
        self.hear(storage, id);
        self.save(storage);
        self.lesson(id).kept.clone()
    }

    /// The branches of a lesson's other editions, oldest first. A user's own file has none.
    pub fn other_editions(&mut self, storage: &dyn TextStorage, here: &str) -> Vec<EditionBranch> {
        let open = SavedKey::parse(here).filter(|open| open.origin != Origin::File);
        let edition_of = |key: &str| match SavedKey::parse(key)? {
            SavedKey { lesson, origin: Origin::Edition(edition) }
                if lesson == open?.lesson && key != here =>
            {
                Some(edition)
            }
            _ => None,
        };
        for name in storage.names() {
            if let Some(key) = name.strip_prefix(KEY).filter(|key| edition_of(key).is_some()) {
                // The other edition reports its unreadable data when it opens.
                let _ = self.lesson(key).hear(storage);
            }
        }
        let mut all = Vec::new();
        for lesson in &self.lessons {
            let Some(edition) = edition_of(&lesson.id) else { continue };
            let branches = lesson.kept.branches.list().into_iter().cloned();
            all.extend(branches.map(|branch| EditionBranch { edition, branch }));
        }
        sort_by_key(&mut all, |other| (other.edition, other.branch.made));
        all
    }

    /// Saves work for a lesson. Returns the merged result.
    pub fn keep(&mut self, storage: &dyn TextStorage, id: &str, kept: &SavedWork) -> SavedWork {
        let lesson = self.lesson(id);
        lesson.kept.merge(kept);
        lesson.ahead = true;
        self.save(storage);
        self.lesson(id).kept.clone()
    }

    /// Raises the timestamps of the answers that are not saved yet to the time of day.
    /// Each lesson counts its own changes, but the ideas to revise need one order for all guesses.
    pub fn with_dated_answers(&mut self, id: &str, mut work: SavedWork, now_ms: u64) -> SavedWork {
        let saved = &self.lesson(id).kept.answers;
        for answer in &mut work.answers {
            if !saved.iter().any(|known| known.id == answer.id && known.changed >= answer.changed) {
                answer.changed = answer.changed.max(now_ms);
            }
        }
        work
    }

    /// Writes all unsaved changes to storage.
    fn save(&mut self, storage: &dyn TextStorage) {
        let old = storage.get(OLD_KEY);
        match old.as_deref().map_or_else(|| Ok(Vec::new()), saved_format::read) {
            Err(why) => return self.keeping = StorageStatus::Foreign(why),
            Ok(lessons) => {
                for (id, kept) in lessons {
                    let lesson = self.lesson(&id);
                    lesson.ahead |= lesson.kept.merge(&kept);
                }
            }
        }
        self.keeping = StorageStatus::All;
        for lesson in self.lessons.iter_mut().filter(|l| l.ahead) {
            let keeping = lesson.save(storage);
            if keeping != StorageStatus::All {
                self.keeping = keeping;
            }
        }
        if old.is_some() && self.keeping == StorageStatus::All {
            storage.remove(OLD_KEY);
        }
    }

    /// Deletes unreadable stored data, then saves again.
    pub fn discard(&mut self, storage: &dyn TextStorage) {
        let ahead = self.lessons.iter().filter(|l| l.ahead).map(StoredLesson::name);
        for name in ahead.chain([OLD_KEY.into()]) {
            if storage.get(&name).is_some_and(|text| saved_format::read(&text).is_err()) {
                storage.remove(&name);
            }
        }
        self.save(storage);
    }

    /// Serialises the work in all lessons for export.
    pub fn file(&mut self, storage: &dyn TextStorage) -> String {
        self.document(storage).file()
    }

    pub(super) fn document(&mut self, storage: &dyn TextStorage) -> Document {
        for name in storage.names() {
            if let Some(id) = name.strip_prefix(KEY) {
                self.hear(storage, id);
            }
        }
        self.save(storage);
        let all: Vec<_> = self.lessons.iter().map(|l| (l.id.as_str(), l.kept.for_file())).collect();
        let made = all.iter().filter(|l| l.1 != SavedWork::default()).map(|l| (l.0, &l.1));
        saved_format::document(made)
    }

    /// Imports a file. Parses the whole file before changing anything. Restores branches that were
    /// deleted after the export.
    ///
    /// # Errors
    /// Describes the problem in the file and its location.
    pub fn load(
        &mut self,
        storage: &dyn TextStorage,
        file: &[u8],
    ) -> Result<Vec<Imported>, String> {
        let text = std::str::from_utf8(file).map_err(|_| strings::NOT_UTF_8)?;
        let mut all = Vec::new();
        for (id, new) in saved_format::read(lockscope_lesson::input::without_marks(text))? {
            let lesson = self.hear(storage, &id);
            let (before, theirs) = (lesson.kept.branches.clone(), new.branches.clone());
            lesson.kept.branches = before.with_file(&theirs);
            // Undo histories belong to their tabs and are not imported.
            lesson.kept.merge(&SavedWork {
                branches: Branches::default(),
                undo: Vec::new(),
                ..new
            });
            lesson.ahead = true;
            let now = &lesson.kept.branches;
            let added =
                |all: &Branches| all.list().iter().filter(|b| before.get(b.id).is_none()).count();
            let new = added(now);
            let gone = before.list().len() + added(&theirs) - now.list().len();
            if new + gone > 0 {
                all.push(Imported { lesson: id, new, gone });
            }
        }
        self.save(storage);
        Ok(all)
    }
}
