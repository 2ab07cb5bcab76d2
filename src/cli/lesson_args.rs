//! The arguments shared by the commands that simulate: lesson file, variant, edits and seed.

use std::str::FromStr;

use lockscope_core::run::ScenarioError;
use lockscope_lesson::{BASE, Lesson, has_only_scenarios};
use lockscope_site::add_runs_of_scenarios;

use super::lesson_file::{playground_text, runnable};
use super::output::{Report, beginning, complain};

/// The arguments that select a run.
#[derive(clap::Args)]
pub struct LessonArgs {
    /// A lesson's file, a name from `lockscope list`, an exported run, or `-` for standard input.
    pub file: String,
    /// The variant to run.
    #[arg(long, value_name = "NAME", default_value = BASE)]
    pub variant: String,
    /// One more edit, after the variant's own; may be repeated.
    /// Example: --edit "at 3s pause client-a for 12s"
    #[arg(long = "edit", value_name = "EDIT", verbatim_doc_comment)]
    pub edits: Vec<String>,
    /// The random seed, in place of the lesson's.
    #[arg(long, value_name = "N", value_parser = whole_number::<u64>)]
    pub seed: Option<u64>,
}

/// Whether a variant's own edits apply.
#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum OwnEdits {
    Keep,
    Drop,
}

/// Parses a flag's number. clap's own parser would say only "invalid digit found in string".
pub fn whole_number<N: FromStr>(text: &str) -> Result<N, &'static str> {
    text.parse().map_err(|_| "expected a whole number")
}

/// Loads a lesson and applies a seed.
pub fn seeded(file: &str, seed: Option<u64>) -> Result<Lesson, Report> {
    let mut lesson = runnable(file).map_err(Report::refused)?;
    lesson.scenario.seed = seed.unwrap_or(lesson.scenario.seed);
    Ok(lesson)
}

impl LessonArgs {
    /// Loads the lesson, and applies the seed.
    pub fn lesson(&self) -> Result<Lesson, Report> {
        let mut lesson = seeded(&self.file, self.seed)?;
        if lesson.variant(&self.variant).is_none()
            && let Some(text) = playground_text(&self.file).filter(|text| !has_only_scenarios(text))
            && let Some(mistake) = add_runs_of_scenarios(&mut lesson, &text)
        {
            complain(&format!("{}:{mistake}", self.file));
        }
        Ok(lesson)
    }

    /// The report for errors in the variant or the edits.
    pub fn refused(&self, lesson: &Lesson, errors: &[ScenarioError]) -> Report {
        Report::refused(errors.iter().map(|e| self.complaint(lesson, e)).collect())
    }

    /// Attributes an error to the command-line option that caused it. The file itself was valid.
    fn complaint(&self, lesson: &Lesson, error: &ScenarioError) -> String {
        let (place, message) = (&error.place, &error.message);
        let own = lesson.variant(&self.variant).map_or(0, |v| v.edits.len());
        match place.path.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
            ["edits", index] => {
                let number = index.parse::<usize>().unwrap_or(0).saturating_sub(own);
                let text = beginning(self.edits.get(number).map_or("", String::as_str), 100);
                format!("--edit \"{text}\", character {}: {message}", place.at + 1)
            }
            ["variants"] => format!("--variant {}: {message}", self.variant),
            ["until"] => format!("--until: {message}"),
            _ => format!("{}: {error}", self.file),
        }
    }
}
