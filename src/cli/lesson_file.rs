//! Loads a lesson file for a command, and formats its errors.

use crate::lesson::{self, Draft, Lesson, Located};

/// Loads the runnable part of a file, or of standard input for `-`. Errors have the form
/// `file:line:column: …`.
pub fn runnable(file: &str) -> Result<Lesson, Vec<String>> {
    draft(file)?.runnable().map_err(|errors| located(file, &errors))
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

/// Loads a file that may be incomplete or invalid.
pub fn draft(file: &str) -> Result<Draft, Vec<String>> {
    lesson::draft(file).map_err(|why| vec![format!("{file}: {why}")])
}

/// Puts the file name before each error.
pub fn located(file: &str, errors: &[Located]) -> Vec<String> {
    errors.iter().map(|error| format!("{file}:{error}")).collect()
}
