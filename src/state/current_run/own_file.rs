//! A lesson or scenario from the user's own file, as the reader module reports it.

use lockscope_lesson::{self as lesson, FileKind, Lesson};
use serde::Deserialize;

/// The file that a lesson comes from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OwnFile {
    /// The file's name.
    pub name: String,
    /// The problems in the file, each with its place.
    pub problems: Vec<String>,
}

#[derive(Deserialize)]
struct Reply {
    name: String,
    problems: Vec<String>,
    /// The packed lesson.
    lesson: Option<String>,
}

impl OwnFile {
    /// Parses a reply of [`lesson::read_for_page`]. The reply has a lesson if the file can run.
    pub fn from_reply(reply: &str) -> Option<(OwnFile, Option<Lesson>)> {
        let Reply { name, problems, lesson } = lesson::unpack_in_page(reply).ok()?;
        let lesson = lesson.as_deref().map(lesson::unpack_in_page).transpose().ok()?;
        Some((OwnFile { name, problems }, lesson))
    }
}

/// The packed lesson in a reply of [`lesson::read_for_page`].
pub fn packed_lesson(reply: &str) -> Option<String> {
    lesson::unpack_in_page::<Reply>(reply).ok()?.lesson
}

/// Whether a file is meant as saved work.
pub fn is_saved_work(bytes: &[u8]) -> bool {
    // Damage can leave a file of saved work unrecognisable.
    matches!(FileKind::of_json(bytes), Some(FileKind::SavedWork | FileKind::Unknown))
}
