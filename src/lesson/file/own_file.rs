//! Reads a user's own lesson, scenario or exported run for the page.

use serde_json::json;

use super::check::check;
use super::read::draft_with;
use super::source::Located;
use crate::packed::pack;
use crate::position::SourcePosition;

/// Reads and checks a file, and replies in JSON.
///
/// `lesson` holds the packed lesson, if `lockscope run` accepts the file. `problems` holds lines in
/// the form of `lockscope check`. `name` repeats the file's name.
pub fn read_for_page(name: &str, bytes: &[u8]) -> String {
    let reply = |lesson: Option<String>, problems: &[Located]| {
        let problems: Vec<String> = problems.iter().map(|p| format!("{name}:{p}")).collect();
        json!({ "name": name, "lesson": lesson, "problems": problems }).to_string()
    };
    // A browser cannot look for the neighbouring files that a lesson links to.
    let draft = draft_with(name, bytes, &|_| true);
    let mut problems = draft.lacks.clone();
    let difference = draft.difference.clone();
    let mut lesson = match draft.runnable() {
        Ok(lesson) => lesson,
        Err(errors) => return reply(None, &errors),
    };
    // A file without parts is a scenario, which needs nothing that a lesson needs.
    if lesson.beats.is_empty() {
        problems.clear();
    }
    problems.extend(check(&lesson).failed);
    let place = SourcePosition { line: 1, column: 1 };
    problems.extend(difference.map(|message| Located { place, message }));
    problems.sort();
    if lesson.id.is_empty() {
        lesson.id = id_of(name);
    }
    if lesson.title.is_empty() {
        lesson.title = name.into();
    }
    reply(Some(pack(&lesson)), &problems)
}

/// An id for a file that has none: `my-race` for `My race.toml`.
fn id_of(name: &str) -> String {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    // Other alphabets become code points, so that their names keep distinct ids.
    let ascii = |c: char| match c.is_ascii() {
        true => c.to_ascii_lowercase().to_string(),
        false => format!("{:x}", u32::from(c)),
    };
    let words = stem.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    let words: Vec<String> = words.map(|word| word.chars().map(ascii).collect()).collect();
    if words.is_empty() { "scenario".into() } else { words.join("-") }
}
