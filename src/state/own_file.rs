//! A lesson or scenario from the user's own file, as the reader module reports it.

use lockscope_lesson::{self as lesson, Lesson, input};
use lockscope_narrate::Json;

/// The file that a lesson comes from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OwnFile {
    /// The file's name.
    pub name: String,
    /// The problems in the file, each with its place.
    pub problems: Vec<String>,
}

impl OwnFile {
    /// Parses a reply of [`lesson::read_for_page`]. The reply has a lesson if the file can run.
    pub fn from_reply(reply: &str) -> Option<(OwnFile, Option<Lesson>)> {
        let json = Json::parse(reply).ok()?;
        let text = |json: &Json| match json {
            Json::Text(text) => Some(text.clone()),
            _ => None,
        };
        let Json::List(problems) = json.get("problems")? else { return None };
        let problems = problems.iter().filter_map(text).collect();
        let lesson = json.get("lesson").and_then(text).map(|packed| lesson::unpack(&packed));
        Some((OwnFile { name: text(json.get("name")?)?, problems }, lesson.transpose().ok()?))
    }
}

/// Whether a file is meant as saved work.
pub fn is_saved_work(bytes: &[u8]) -> bool {
    input::begins_as_json(bytes) && !input::is_exported_run(bytes)
}
