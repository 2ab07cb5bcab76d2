//! Loads a lesson file for a command, and formats its errors.

use std::path::Path;

use lockscope_core::sim::meant;
use lockscope_lesson::{self as lesson, Draft, Lesson, Located};

use super::built_in;
use super::output::complain;

/// Loads the runnable part of a file, or of standard input for `-`. Errors have the form
/// `file:line:column: …`.
pub fn runnable(file: &str) -> Result<Lesson, Vec<String>> {
    let draft = draft(file)?;
    if let Some(difference) = &draft.difference {
        complain(&format!("{file}: {difference}"));
    }
    draft.runnable().map_err(|errors| located(file, &errors))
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
