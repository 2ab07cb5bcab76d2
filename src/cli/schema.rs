//! `lockscope schema`: prints the grammar of lessons as JSON.

use lockscope_lesson as lesson;

use super::output::Report;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope schema

Prints the grammar of lesson files, programs, edits and assertions as JSON, with every system,
setting, kind of event and figure.
";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    match arguments.first() {
        None => Report::done(lesson::schema() + "\n"),
        Some(extra) => Report::usage(format!("`lockscope schema` takes no `{extra}`.")),
    }
}
