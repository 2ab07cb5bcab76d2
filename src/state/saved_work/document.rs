//! The shape of a document of saved work, and the words for a text of another shape.

use std::fmt;

use lockscope_lesson::Level;
use serde::de::{DeserializeOwned, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use serde_path_to_error::Segment;

use crate::story::answer::ResourceOutcome;

#[derive(Serialize, Deserialize)]
pub(crate) struct Document {
    #[serde(rename = "lockscope")]
    pub version: u64,
    pub lessons: Lessons,
    /// What only the work file has. `work_file` reads it.
    #[serde(skip_deserializing, skip_serializing_if = "Option::is_none")]
    pub stored: Option<Value>,
}

// Writing cannot fail: a document holds only text and numbers under string keys.
impl Document {
    /// The text for browser storage, where room is scarce.
    pub fn line(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// The text for a file, which people may read.
    pub fn file(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default() + "\n"
    }

    /// Parses valid JSON. An error names the path of the wrong value, with lists counted from 1.
    pub fn parse(text: &str) -> Result<Document, String> {
        let mut json = serde_json::Deserializer::from_str(text);
        serde_path_to_error::deserialize(&mut json).map_err(|error| {
            let steps = error.path().iter().filter_map(|step| match step {
                Segment::Map { key } => Some(key.clone()),
                Segment::Seq { index } => Some((index + 1).to_string()),
                _ => None,
            });
            let path = steps.collect::<Vec<_>>().join(".");
            wrong(if path.is_empty() { "the document" } else { &path }, &expected(error.inner()))
        })
    }
}

/// The message for a wrong value.
pub(crate) fn wrong(path: &str, expected: &str) -> String {
    format!("`{path}`: expected {expected}")
}

/// What serde expected, in a learner's words. It leaves out the found value, which may be long.
fn expected(error: &serde_json::Error) -> String {
    let message = error.to_string();
    let message = message.rsplit_once(" at line ").map_or(&*message, |(what, _)| what);
    if let Some(name) = message.strip_prefix("missing field ") {
        return format!("a field {name}");
    }
    if let Some(name) = message.strip_prefix("duplicate field ") {
        return format!("only one field {name}");
    }
    match message.rsplit_once("expected ").map_or(message, |(_, expected)| expected) {
        "a string" | "value" => "a text",
        "u64" => WHOLE,
        "a boolean" => "true or false",
        "a sequence" => "a list",
        "`help` or `challenge`" => "help or challenge",
        "one of `accepted`, `rejected`, `nothing`" => "accepted, rejected or nothing",
        other => other,
    }
    .into()
}

/// The work by its saved key. It keeps its order, which the summary of an import follows.
pub(crate) struct Lessons(pub Vec<(String, Work)>);

impl Serialize for Lessons {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, work)| (key, work)))
    }
}

impl<'de> Deserialize<'de> for Lessons {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Lessons, D::Error> {
        deserializer.deserialize_map(LessonsVisitor)
    }
}

struct LessonsVisitor;

impl<'de> Visitor<'de> for LessonsVisitor {
    type Value = Lessons;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("lessons by their ids")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Lessons, A::Error> {
        std::iter::from_fn(|| map.next_entry().transpose()).collect::<Result<_, _>>().map(Lessons)
    }
}

/// The work in one lesson.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Work {
    /// The edit texts by number.
    #[serde(deserialize_with = "shared", skip_serializing_if = "Vec::is_empty")]
    pub edits: Vec<Unchecked<String>>,
    /// The parent list and the last edit of each list. Lists count from 1, and 0 is the empty list.
    #[serde(deserialize_with = "shared", skip_serializing_if = "Vec::is_empty")]
    pub lists: Vec<Unchecked<u64>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub branches: Vec<Branch>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub answers: Vec<Answer>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub solved: Vec<Solved>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub undo: Vec<Undo>,
}

/// A list that runs refer to. Damage to it is an error only for a run that needs the damaged part.
fn shared<'de, D: Deserializer<'de>, T: DeserializeOwned>(list: D) -> Result<Vec<T>, D::Error> {
    Ok(Unchecked::deserialize(list)?.0.unwrap_or_default())
}

/// A run of the learner. A deleted one has only `gone`, `made` and `changed`.
#[derive(Default, Serialize, Deserialize)]
#[serde(expecting = "a saved run")]
pub(crate) struct Branch {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub gone: Option<Id>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<Unchecked<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<Unchecked<u64>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub edits: Option<Edits>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<Small>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_us: Option<Whole>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub told: bool,
    pub made: Whole,
    pub changed: Whole,
}

/// The number of a list of edits, or in version 1 the edits themselves.
pub(crate) type Edits = Value;

/// An answer. `sure` and `why` count only beside `answer`.
#[derive(Serialize, Deserialize)]
#[serde(expecting = "an answer")]
pub(crate) struct Answer {
    pub id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<Small>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sure: Option<Unchecked<Small>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<Unchecked<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub looked: Option<ResourceOutcome>,
    pub changed: Whole,
}

#[derive(Serialize, Deserialize)]
#[serde(expecting = "the result of a task")]
pub(crate) struct Solved {
    pub level: Level,
    pub yes: bool,
    pub changed: Whole,
}

#[derive(Serialize, Deserialize)]
#[serde(expecting = "the undo steps of a tab")]
pub(crate) struct Undo {
    pub tab: Whole,
    pub now: Id,
    pub past: Vec<Snapshot>,
    pub future: Vec<Snapshot>,
    pub changed: Whole,
}

#[derive(Serialize, Deserialize)]
#[serde(expecting = "an undo step")]
pub(crate) struct Snapshot {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub level: Option<Level>,
    pub run: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    pub edits: Edits,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<Small>,
    #[serde(default)]
    pub at_us: Whole,
}

/// A value whose damage is an error only if something uses it. It then says what was expected.
pub(crate) struct Unchecked<T>(Result<T, String>);

impl<T> Unchecked<T> {
    pub fn of(value: T) -> Unchecked<T> {
        Unchecked(Ok(value))
    }

    pub fn get(&self) -> Option<&T> {
        self.0.as_ref().ok()
    }

    /// The value, or the error for the field `name` of the entry at `path`.
    pub fn check(&self, path: &str, name: &str) -> Result<&T, String> {
        self.0.as_ref().map_err(|expected| wrong(&format!("{path}.{name}"), expected))
    }
}

impl<T: Serialize> Serialize for Unchecked<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.get().serialize(serializer)
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for Unchecked<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Unchecked<T>, D::Error> {
        // A second parser reads the value, because an error would stop the first.
        let text = serde_json::to_string(&Value::deserialize(deserializer)?).unwrap_or_default();
        let read = serde_json::from_str(&text);
        Ok(Unchecked(read.map_err(|error| expected(&error))))
    }
}

pub(crate) const WHOLE: &str = "a whole number";

/// A number with room above it, because a logical clock at its maximum could never advance.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
#[serde(try_from = "u64")]
pub(crate) struct Whole(pub u64);

impl TryFrom<u64> for Whole {
    type Error = &'static str;

    fn try_from(number: u64) -> Result<Whole, &'static str> {
        if number < u64::MAX / 2 { Ok(Whole(number)) } else { Err(WHOLE) }
    }
}

#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(try_from = "Whole")]
pub(crate) struct Small(pub u32);

impl TryFrom<Whole> for Small {
    type Error = &'static str;

    fn try_from(number: Whole) -> Result<Small, &'static str> {
        number.0.try_into().map(Small).map_err(|_| "a number of at most 32 bits")
    }
}

/// The id of a run. It is a text, because it may exceed what a double holds.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub(crate) struct Id(pub u64);

impl TryFrom<String> for Id {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Id, &'static str> {
        u64::from_str_radix(&text, 16).map(Id).map_err(|_| "an id of hexadecimal digits")
    }
}

impl From<Id> for String {
    fn from(id: Id) -> String {
        format!("{:016x}", id.0)
    }
}
