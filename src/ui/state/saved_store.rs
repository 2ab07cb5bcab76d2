//! The in-memory store of a learner's work in all lessons, mirrored to browser storage. Work that
//! the browser cannot store lasts until the page closes.
//!
//! Every write first reads and merges, because another tab may have written meanwhile.

use super::saved_format;
use super::saved_work::Kept;
use crate::run::Branches;
use crate::ui::strings;

/// The storage key prefix for a lesson's work. The lesson's id follows.
pub const KEY: &str = "lockscope.kept.";
/// The key where version 1 stored all lessons. A tab that still runs that version keeps writing
/// there.
pub const OLD_KEY: &str = "lockscope.kept";

/// A key-value store for text, such as browser storage.
pub trait Shelf {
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
pub enum Keeping {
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
pub struct Came {
    /// The lesson's id.
    pub lesson: String,
    /// The number of added branches.
    pub new: usize,
    /// The number of old unnamed branches evicted, from both the page and the file.
    pub gone: usize,
}

/// The work in all lessons that this page knows of.
#[derive(Default, Debug)]
pub struct Memory {
    lessons: Vec<Lesson>,
    /// Whether browser storage holds all this work.
    pub keeping: Keeping,
}

#[derive(Default, Debug)]
struct Lesson {
    id: String,
    kept: Kept,
    /// The stored text at the last access. The page parses storage again only if the text has
    /// changed.
    copy: String,
    /// Memory has changes that storage lacks.
    ahead: bool,
}

impl Lesson {
    fn name(&self) -> String {
        format!("{KEY}{}", self.id)
    }

    /// Merges the stored work into memory.
    fn hear(&mut self, shelf: &dyn Shelf) -> Result<(), String> {
        let Some(text) = shelf.get(&self.name()).filter(|text| *text != self.copy) else {
            return Ok(());
        };
        for (_, kept) in saved_format::read(&text)?.iter().filter(|l| l.0 == self.id) {
            self.kept.merge(kept);
        }
        self.copy = text;
        Ok(())
    }

    /// Merges the writes of other tabs, then stores the result.
    fn save(&mut self, shelf: &dyn Shelf) -> Keeping {
        if let Err(why) = self.hear(shelf) {
            return Keeping::Foreign(why);
        }
        let text = saved_format::write([(self.id.as_str(), &self.kept)].into_iter()).to_string();
        self.ahead = !shelf.set(&self.name(), &text);
        if self.ahead {
            return Keeping::NoMore;
        }
        self.copy = text;
        Keeping::All
    }
}

impl Memory {
    fn lesson(&mut self, id: &str) -> &mut Lesson {
        let place = self.lessons.iter().position(|l| l.id == id).unwrap_or_else(|| {
            self.lessons.push(Lesson { id: id.into(), ..Lesson::default() });
            self.lessons.len() - 1
        });
        &mut self.lessons[place]
    }

    fn hear(&mut self, shelf: &dyn Shelf, id: &str) -> &mut Lesson {
        let lesson = self.lesson(id);
        // The next write attempt reports unreadable data.
        lesson.ahead |= lesson.hear(shelf).is_err();
        lesson
    }

    /// A lesson's work, merged from memory and storage.
    pub fn recall(&mut self, shelf: &dyn Shelf, id: &str) -> Kept {
        self.hear(shelf, id);
        self.save(shelf);
        self.lesson(id).kept.clone()
    }

    /// Saves work for a lesson. Returns the merged result.
    pub fn keep(&mut self, shelf: &dyn Shelf, id: &str, kept: &Kept) -> Kept {
        let lesson = self.lesson(id);
        lesson.kept.merge(kept);
        lesson.ahead = true;
        self.save(shelf);
        self.lesson(id).kept.clone()
    }

    /// Writes all unsaved changes to storage.
    fn save(&mut self, shelf: &dyn Shelf) {
        let old = shelf.get(OLD_KEY);
        match old.as_deref().map_or_else(|| Ok(Vec::new()), saved_format::read) {
            Err(why) => return self.keeping = Keeping::Foreign(why),
            Ok(lessons) => {
                for (id, kept) in lessons {
                    let lesson = self.lesson(&id);
                    lesson.ahead |= lesson.kept.merge(&kept);
                }
            }
        }
        self.keeping = Keeping::All;
        for lesson in self.lessons.iter_mut().filter(|l| l.ahead) {
            let keeping = lesson.save(shelf);
            if keeping != Keeping::All {
                self.keeping = keeping;
            }
        }
        if old.is_some() && self.keeping == Keeping::All {
            shelf.remove(OLD_KEY);
        }
    }

    /// Deletes unreadable stored data, then saves again.
    pub fn discard(&mut self, shelf: &dyn Shelf) {
        let ahead = self.lessons.iter().filter(|l| l.ahead).map(Lesson::name);
        for name in ahead.chain([OLD_KEY.into()]) {
            if shelf.get(&name).is_some_and(|text| saved_format::read(&text).is_err()) {
                shelf.remove(&name);
            }
        }
        self.save(shelf);
    }

    /// Serialises the work in all lessons for export.
    pub fn file(&mut self, shelf: &dyn Shelf) -> String {
        for name in shelf.names() {
            if let Some(id) = name.strip_prefix(KEY) {
                self.hear(shelf, id);
            }
        }
        self.save(shelf);
        let all: Vec<_> = self.lessons.iter().map(|l| (l.id.as_str(), l.kept.for_file())).collect();
        let made = all.iter().filter(|l| l.1 != Kept::default()).map(|l| (l.0, &l.1));
        format!("{:#}\n", saved_format::write(made))
    }

    /// Imports a file. Parses the whole file before changing anything. Restores branches that were
    /// deleted after the export.
    ///
    /// # Errors
    /// Describes the problem in the file and its location.
    pub fn load(&mut self, shelf: &dyn Shelf, file: &[u8]) -> Result<Vec<Came>, String> {
        let text = std::str::from_utf8(file).map_err(|_| strings::NOT_UTF_8)?;
        let mut all = Vec::new();
        for (id, new) in saved_format::read(text.trim_start_matches('\u{feff}'))? {
            let lesson = self.hear(shelf, &id);
            let (before, theirs) = (lesson.kept.branches.clone(), new.branches.clone());
            lesson.kept.branches = before.with_file(&theirs);
            // Undo histories belong to their tabs and are not imported.
            lesson.kept.merge(&Kept { branches: Branches::default(), undo: Vec::new(), ..new });
            lesson.ahead = true;
            let now = &lesson.kept.branches;
            let new = now.list().iter().filter(|b| before.get(b.id).is_none()).count();
            let both = before.list().len()
                + theirs.list().iter().filter(|b| before.get(b.id).is_none()).count();
            let gone = both - now.list().len();
            if new + gone > 0 {
                all.push(Came { lesson: id, new, gone });
            }
        }
        self.save(shelf);
        Ok(all)
    }
}
