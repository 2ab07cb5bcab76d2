//! The file that a student hands in. It has answers, and no score.

use lockscope_core::sim::{Table, sort_by_key};
use lockscope_lesson::input;
use serde::{Deserialize, Serialize};

use crate::assignment::{Assignment, LONGEST_NAME, one_line};
use crate::strings;

/// The key of the format's version. It also tells this file from other JSON.
const MARK: &str = "lockscope_homework";
const VERSION: u64 = 1;
const LONGEST_PATH: usize = 300;

/// One program for each role of a problem, or the edits of an exercise's run.
pub type Answer = Vec<String>;

/// What a student's file says.
#[derive(Clone, PartialEq, Eq, Default, Debug, Serialize, Deserialize)]
pub struct Submission {
    /// The parameters of the assignment's link.
    pub assignment: String,
    /// The student's name.
    pub name: String,
    /// Tells students of one name apart. It may be empty.
    pub student_id: String,
    /// A random word for each browser in which the student has worked. Files that share one are
    /// from the same student, also without a number.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub profiles: String,
    /// The time of the download since 1970, by the student's clock. For a file from *My work*, it
    /// is the time of the last change.
    pub saved_ms: u64,
    /// By item.
    pub answers: Table<String, Answer>,
    /// All that a file from *My work* has of typed texts. Only the tasks tell which are answers.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub drafts: Table<String, String>,
}

/// A file that a teacher has collected.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct HandedIn {
    /// Its name, after those of the archives around it.
    pub file: String,
    /// Its content, or why it is no homework.
    pub content: Result<Submission, String>,
}

impl HandedIn {
    /// Tidies the file's name.
    pub fn new(file: &str, content: Result<Submission, String>) -> HandedIn {
        HandedIn { file: one_line(file, LONGEST_PATH), content }
    }
}

impl Submission {
    /// The file's text. It is ASCII, so that an editor's encoding cannot change a name.
    pub fn write(&self) -> String {
        // This cannot fail: the file holds only text and numbers under string keys.
        let json = serde_json::to_string(self).unwrap_or_default();
        let mut text = format!("{{\"{MARK}\":{VERSION},");
        for unit in json.encode_utf16().skip(1) {
            match u8::try_from(unit) {
                Ok(byte) if byte.is_ascii() => text.push(byte.into()),
                _ => text += &format!("\\u{unit:04x}"),
            }
        }
        text + "\n"
    }

    /// Reads what [`write`](Self::write) wrote, in any encoding.
    ///
    /// # Errors
    /// Says why the bytes are no homework.
    pub fn read(bytes: &[u8]) -> Result<Submission, String> {
        let text = json_text(bytes)?;
        if text.trim().is_empty() {
            return Err(strings::EMPTY.into());
        }
        if !text.contains(MARK) {
            return Err(strings::NO_HOMEWORK.into());
        }
        let json: serde_json::Value = serde_json::from_str(&text).map_err(|_| strings::DAMAGED)?;
        if json[MARK].as_u64().ok_or(strings::DAMAGED)? > VERSION {
            return Err(strings::NEWER_FILE.into());
        }
        let read = Submission::deserialize(json).map_err(|_| strings::DAMAGED)?;
        let [name, student_id] =
            [&read.name, &read.student_id].map(|text| one_line(text, LONGEST_NAME));
        Ok(Submission { name, student_id, ..read })
    }
}

/// Decodes a student's file. A code page loses all but its ASCII.
pub(crate) fn json_text(bytes: &[u8]) -> Result<String, &'static str> {
    if bytes.len() as u64 > input::MOST_BYTES {
        return Err(strings::TOO_LARGE);
    }
    // The opening brace shows the byte order of UTF-16 that lacks its mark.
    let mark: &[u8] = match bytes {
        [b'{', 0, ..] => b"\xff\xfe",
        [0, b'{', ..] => b"\xfe\xff",
        _ => b"",
    };
    Ok(input::text(&[mark, bytes].concat()).unwrap_or_else(|_| input::ascii_of(bytes)))
}

/// The assignments that the files name. The one with the most students comes first, in the revision
/// that most of them have.
pub fn named_assignments(files: &[HandedIn]) -> Vec<Assignment> {
    let mut named: Vec<(Assignment, Vec<&str>)> = Vec::new();
    for submission in files.iter().flat_map(|file| &file.content) {
        let Ok(assignment) = Assignment::read(&submission.assignment) else { continue };
        let name = submission.name.as_str();
        match named.iter_mut().find(|known| known.0 == assignment) {
            Some((_, names)) if names.contains(&name) => {}
            Some((_, names)) => names.push(name),
            None => named.push((assignment, vec![name])),
        }
    }
    let in_all_revisions = |one: &Assignment| {
        named
            .iter()
            .filter(|other| other.0.is_revision_of(one))
            .map(|other| other.1.len())
            .sum::<usize>()
    };
    let mut ranked =
        Vec::from_iter(named.iter().map(|(one, names)| (in_all_revisions(one), names.len(), one)));
    sort_by_key(&mut ranked, |(all, own, _)| (usize::MAX - all, usize::MAX - own));
    ranked.into_iter().map(|(.., assignment)| assignment.clone()).collect()
}
