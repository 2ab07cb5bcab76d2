//! The file that carries all of a learner's work to another browser.
//!
//! It is a document of saved work with one more field, which earlier releases skip. That field,
//! `stored`, has progress, the interview's dates, programs and homework, by their keys in the storage.

use lockscope_core::sim::{Set, Table};
use lockscope_lesson::input;
use lockscope_lesson::sandbox::SANDBOX;
use serde_json::Value;

use super::document::{Document, wrong};
use super::store::{Imported, SavedStore, TextStorage};
use super::versions::Versions;
use crate::strings::work_file as strings;

/// The id of the page that saves and opens the file.
pub const PAGE: &str = "my-work";
/// Before a draft's name, this names the list of texts that have lost a conflict with it.
/// Only the draft's own page knows its other editors, so that page makes versions of them.
pub const CONFLICTS: &str = "conflicts.";

const FIELD: &str = "stored";
/// The start of each key under which the browser keeps typed text.
pub const DRAFT: &str = "lockscope.draft.";
const SIGNATURE: [&str; 2] = ["lockscope.draft.homework.name", "lockscope.draft.homework.id"];

type Entries = Table<String, String>;

/// What a key holds, which decides how two values merge.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// A finished lesson, a name, or the like. The browser's own value stays.
    Note,
    /// A set of words, to which both sides contribute.
    Words,
    /// The interview's dates. For each question, the later answer counts.
    Reviews,
    /// A typed text. The newer one is the draft, and the other a conflict.
    Draft,
    ChangeTime,
    Versions,
    Conflicts,
}

impl Kind {
    /// `None` for a key that does not travel, such as that of the settings.
    fn of(key: &str) -> Option<Kind> {
        let parts = Vec::from_iter(key.strip_prefix("lockscope.")?.split('.'));
        Some(match parts[..] {
            ["done" | "place" | "shown" | "read" | "answer", _, ..]
            | ["last-lesson" | "last-part" | "full-round"]
            | ["draft", "homework", "name" | "id" | "downloaded" | "opened" | "taken", ..] => {
                Kind::Note
            }
            ["draft", "homework", "profiles"] => Kind::Words,
            ["interview"] => Kind::Reviews,
            ["draft", "changed", ..] => Kind::ChangeTime,
            ["draft", "versions", ..] => Kind::Versions,
            ["draft", "conflicts", ..] => Kind::Conflicts,
            ["draft", _, ..] => Kind::Draft,
            _ => return None,
        })
    }

    fn can_read(self, text: &str) -> bool {
        match self {
            Kind::Note | Kind::Words | Kind::Draft => true,
            Kind::Reviews => matches!(serde_json::from_str(text), Ok(Value::Object(_))),
            Kind::ChangeTime => text.parse::<u64>().is_ok(),
            Kind::Versions => Versions::read(text).is_some(),
            Kind::Conflicts => !conflicts(text).is_empty(),
        }
    }
}

/// What opening a file has changed.
#[derive(PartialEq, Eq, Debug)]
pub struct Opened {
    /// The new runs of each lesson.
    pub runs: Vec<Imported>,
    /// Whether the storage has anything else that is new.
    pub has_news: bool,
    /// How many texts differed between file and browser.
    pub conflicts: usize,
    /// Whether the storage had room for all of it.
    pub is_stored: bool,
}

/// The texts in a list of conflicts.
pub fn conflicts(list: &str) -> Vec<String> {
    serde_json::from_str(list).unwrap_or_default()
}

fn entries_of(storage: &dyn TextStorage) -> Entries {
    let entry = |key: String| {
        let kind = Kind::of(&key)?;
        let text = storage.get(&key).filter(|text| kind.can_read(text))?;
        Some((key, text))
    };
    storage.names().into_iter().filter_map(entry).collect()
}

/// The file's text.
pub fn write(store: &mut SavedStore, storage: &dyn TextStorage) -> String {
    let runs = store.document(storage);
    Document { stored: Some(entries_of(storage).into_iter().collect()), ..runs }.file()
}

/// Adds a file's work to the browser's.
///
/// # Errors
/// The message for a damaged file, or for another student's. Nothing has changed then.
pub fn open(
    store: &mut SavedStore,
    storage: &dyn TextStorage,
    file: &[u8],
) -> Result<Opened, String> {
    let damaged = |why: String| crate::strings::not_imported(&why);
    let (here, theirs) = (entries_of(storage), read_entries(file).map_err(damaged)?);
    for key in SIGNATURE {
        if let (Some(working), Some(owner)) = (here.get(key), theirs.get(key))
            && !working.trim().eq_ignore_ascii_case(owner.trim())
        {
            return Err(strings::of_another_student(owner, working));
        }
    }
    let before = store.file(storage);
    let runs = store.load(storage, file).map_err(damaged)?;
    let has_new_guesses = runs.is_empty() && store.file(storage) != before;
    let mut merge = Merge { storage, here: &here, theirs: &theirs, conflicts: 0 };
    // A time that arrived without its draft would make the browser's draft look new at the next try.
    let (times, others): (Vec<_>, Vec<_>) =
        theirs.iter().partition(|(key, _)| Kind::of(key) == Some(Kind::ChangeTime));
    let is_stored = others.into_iter().chain(times).all(|(key, text)| merge.take(key, text));
    let has_news = has_new_guesses || entries_of(storage) != here;
    Ok(Opened { runs, has_news, conflicts: merge.conflicts, is_stored })
}

/// The entries of a file's field `stored`, after checking each. `SavedStore::load` reports a
/// file that is no JSON.
fn read_entries(file: &[u8]) -> Result<Entries, String> {
    let text = String::from_utf8_lossy(file);
    let document: Option<Value> = serde_json::from_str(input::without_marks(&text)).ok();
    let fields = match document.as_ref().and_then(|document| document.get(FIELD)) {
        None => return Ok(Entries::new()),
        Some(Value::Object(fields)) => fields,
        Some(_) => return Err(wrong(FIELD, "texts by their keys")),
    };
    let mut entries = Entries::new();
    for (key, value) in fields {
        match (Kind::of(key), value) {
            // A later release may carry more.
            (None, _) => {}
            (Some(kind), Value::String(text)) if kind.can_read(text) => {
                _ = entries.insert(key.clone(), text.clone())
            }
            _ => {
                return Err(wrong(
                    &format!("{FIELD}.{key:.80}"),
                    "the text that the page has saved",
                ));
            }
        }
    }
    Ok(entries)
}

struct Merge<'m> {
    storage: &'m dyn TextStorage,
    here: &'m Entries,
    theirs: &'m Entries,
    conflicts: usize,
}

impl Merge<'_> {
    /// Stores one entry of the file. Returns whether there was room.
    fn take(&mut self, key: &str, text: &str) -> bool {
        let merged = match (Kind::of(key), self.here.get(key)) {
            (Some(Kind::Conflicts), _) => return self.add_conflicts(key, conflicts(text)),
            (Some(Kind::Versions), _) => {
                return self.change_versions(key, |versions| {
                    versions.merge(&Versions::read(text).unwrap_or_default())
                });
            }
            (_, None) => text.into(),
            (_, Some(present)) if present == text => return true,
            (Some(Kind::Note) | None, _) => return true,
            (Some(Kind::Draft), Some(present)) => return self.keep_both(key, present, text),
            (Some(Kind::Words), Some(present)) => all_words(present, text),
            (Some(Kind::Reviews), Some(present)) => later_reviews(present, text),
            (Some(Kind::ChangeTime), Some(present)) => {
                millis(present).max(millis(text)).to_string()
            }
        };
        self.storage.set(key, &merged)
    }

    /// Makes the newer of two texts the draft, and keeps the older as a conflict. Returns whether
    /// there was room. The older text is stored first, so that a full storage loses neither.
    fn keep_both(&mut self, key: &str, present: &str, text: &str) -> bool {
        let name = &key[DRAFT.len()..];
        let is_file_newer = changed_ms(self.theirs, name) > changed_ms(self.here, name);
        let (newer, older) = if is_file_newer { (text, present) } else { (present, text) };
        self.conflicts += 1;
        // All setups of the sandbox share one list of versions, and each version is one text.
        let is_older_kept = if name.split('.').next() == Some(SANDBOX) {
            self.change_versions(&format!("{DRAFT}versions.{SANDBOX}"), |versions| {
                versions.keep_conflict(vec![older.into()], 0)
            })
        } else {
            self.add_conflicts(&format!("{DRAFT}{CONFLICTS}{name}"), vec![older.into()])
        };
        is_older_kept && self.storage.set(key, newer)
    }

    fn change_versions(&self, key: &str, change: impl FnOnce(&mut Versions)) -> bool {
        let mut versions =
            self.storage.get(key).and_then(|text| Versions::read(&text)).unwrap_or_default();
        change(&mut versions);
        self.storage.set(key, &versions.write())
    }

    fn add_conflicts(&self, key: &str, mut texts: Vec<String>) -> bool {
        let known = conflicts(&self.storage.get(key).unwrap_or_default());
        texts.retain(|text| !known.contains(text));
        self.storage.set(key, &serde_json::to_string(&[known, texts].concat()).unwrap_or_default())
    }
}

/// The words of both texts, each once.
pub fn all_words(one: &str, other: &str) -> String {
    let words = Set::from_iter(one.split_whitespace().chain(other.split_whitespace()));
    Vec::from_iter(words.iter().copied()).join(" ")
}

fn millis(text: &str) -> u64 {
    text.parse().unwrap_or(0)
}

/// When a draft was changed last. A problem's programs, such as `outbox.service` and `outbox.relay`,
/// share the time of the first.
fn changed_ms(entries: &Entries, name: &str) -> u64 {
    let key = format!("{DRAFT}changed.{name}");
    // What was typed last in the sandbox has the time of the setup that was changed last.
    if name == SANDBOX {
        let times = entries.iter().filter(|(other, _)| other.starts_with(&key));
        return times.map(|(_, time)| millis(time)).max().unwrap_or(0);
    }
    let problem = |key: &str| key.rsplit_once('.').map(|(problem, _)| problem.to_owned());
    let shared =
        entries.iter().find(|(other, _)| problem(other) == problem(&key)).map(|(_, time)| time);
    entries.get(&key).or(shared).map_or(0, |time| millis(time))
}

/// Merges two JSON objects of interview dates. For each question, the later answer wins. Earlier
/// releases did not note the time of an answer. The day on which it is due then stands in.
fn later_reviews(present: &str, theirs: &str) -> String {
    let (Ok(Value::Object(mut reviews)), Ok(Value::Object(more))) =
        (serde_json::from_str(present), serde_json::from_str(theirs))
    else {
        return present.into();
    };
    fn dates(review: &Value) -> [&str; 2] {
        ["answered", "due"].map(|field| review[field].as_str().unwrap_or_default())
    }
    for (question, review) in more {
        if reviews.get(&question).is_none_or(|kept| dates(kept) < dates(&review)) {
            reviews.insert(question, review);
        }
    }
    Value::Object(reviews).to_string()
}
