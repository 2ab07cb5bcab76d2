//! `lockscope pack`: prints a lesson as the JSON that the page fetches.

use lockscope_lesson as lesson;

use super::lesson_file::published;
use super::output::Report;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope pack FILE

Prints a lesson as the JSON that the page fetches.
";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    match arguments {
        [file] if *file == "-" || !file.starts_with('-') => match published(file) {
            Ok(lesson) => Report::done(lesson::pack(&lesson) + "\n"),
            Err(errors) => Report::refused(errors),
        },
        _ => Report::usage("`lockscope pack` takes one FILE."),
    }
}
