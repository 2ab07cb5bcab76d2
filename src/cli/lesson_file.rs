//! Loads a lesson file for a command, and formats its errors.

use std::path::Path;

use lockscope_core::sim::meant;
use lockscope_lesson::{
    self as lesson, BASE, Draft, FileKind, Lesson, Located, has_only_scenarios, input,
};
use lockscope_site::runs_of_scenarios;

use super::built_in;
use super::output::complain;

/// Loads the runnable part of a file, or of standard input for `-`. Errors have the form
/// `file:line:column: …`.
pub fn runnable(file: &str) -> Result<Lesson, Vec<String>> {
    if let Some(scenarios) = added_scenarios(file) {
        return scenarios;
    }
    let draft = draft(file)?;
    if let Some(difference) = &draft.difference {
        complain(&format!("{file}: {difference}"));
    }
    draft.runnable().map_err(|errors| located(file, &errors))
}

/// The bytes of a regular file. `None` for a pipe, which can be read only once and so must be left
/// for the code that parses it.
fn content(file: &str) -> Option<Vec<u8>> {
    Path::new(file).is_file().then(|| input::bytes(file).ok())?
}

/// Detects the kind of a file on disk. `Unknown` for a pipe or an unreadable file.
pub fn kind_of(file: &str) -> FileKind {
    content(file).map_or(FileKind::Unknown, |bytes| FileKind::of(file, &bytes))
}

/// The text of a file, if it is a playground's.
pub fn playground_text(file: &str) -> Option<String> {
    let bytes = content(file).filter(|bytes| FileKind::of(file, bytes) == FileKind::Playground)?;
    input::text(&bytes).ok()
}

/// Loads a playground file that has only `[[scenarios]]` as a lesson, with one variant for each
/// scenario. The first scenario is the default variant. `None` for any other file.
fn added_scenarios(file: &str) -> Option<Result<Lesson, Vec<String>>> {
    let text = playground_text(file).filter(|text| has_only_scenarios(text))?;
    let (mut lesson, mistakes) = match runs_of_scenarios(&text, &built_in::lessons()) {
        Ok(read) => read,
        Err(why) => return Some(Err(vec![format!("{file}:{why}")])),
    };
    let mut notes = Vec::from_iter(mistakes.iter().map(|mistake| format!("{file}:{mistake}")));
    let Some(mut first) = lesson.variants.first().cloned() else {
        notes.push(format!("{file}: found no scenario, expected a line `[[scenarios]]`"));
        return Some(Err(notes));
    };
    if lesson.variants.len() > 1 {
        let names = Vec::from_iter(lesson.variants.iter().map(|variant| variant.name.as_str()));
        notes.push(format!("{file}: `--variant` selects a scenario: {}", names.join(", ")));
    }
    notes.iter().for_each(|note| complain(note));
    if lesson.variant(BASE).is_none() {
        first.name = BASE.into();
        lesson.variants.insert(0, first);
    }
    Some(Ok(lesson))
}

/// Like `runnable`, but requires a complete lesson that the page can show.
pub fn published(file: &str) -> Result<Lesson, Vec<String>> {
    let draft = draft(file)?;
    let only_lacks = draft.only_lacks();
    draft.published().map_err(|errors| {
        let mut errors = located(file, &errors);
        if only_lacks {
            errors.push(format!(
                "{file}: the page needs a complete lesson; `lockscope run` needs none of this"
            ));
        }
        errors
    })
}

/// Loads a file that may be incomplete or invalid. If no file has this name, a built-in lesson may.
pub fn draft(file: &str) -> Result<Draft, Vec<String>> {
    if file == "-" || file.contains(['/', '\\', '.']) || Path::new(file).is_file() {
        return lesson::draft(file).map_err(|why| vec![format!("{file}: {why}")]);
    }
    let lessons = built_in::lessons();
    let files = built_in::lesson_files(&lessons);
    if let Some((_, found)) = files.iter().find(|(id, _)| id == lesson::id_of_stem(file)) {
        return lessons.draft(found).map_err(|why| vec![why]);
    }
    lesson::draft(file).map_err(|why| {
        let meant = meant(file, files.iter().map(|(id, _)| id.as_str()));
        vec![format!("{file}: {why}, and `lockscope list` has no such lesson{meant}")]
    })
}

/// Puts the file name before each error.
pub fn located(file: &str, errors: &[Located]) -> Vec<String> {
    errors.iter().map(|error| format!("{file}:{error}")).collect()
}
