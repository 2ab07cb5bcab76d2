//! The arguments shared by the commands that simulate: lesson file, variant, edits and seed.

use lockscope_core::run::ScenarioError;
use lockscope_lesson::{BASE, Lesson};

use super::args::Args;
use super::lesson_file::runnable;
use super::output::{Report, beginning};

/// The arguments that select a run.
pub struct LessonArgs<'a> {
    /// The lesson's file; `-` for standard input.
    pub file: &'a str,
    /// The variant, or the base.
    pub variant: &'a str,
    /// Edits after the variant's own.
    pub edits: Vec<String>,
    /// Whether the variant's own edits apply.
    pub own_edits: bool,
    /// The seed that overrides the lesson's, if any.
    pub seed: Option<u64>,
}

impl<'a> LessonArgs<'a> {
    /// Extracts the shared arguments of a command.
    ///
    /// # Errors
    /// Returns a message for a missing or extra file, or for a seed that is not a number.
    pub fn of(args: &Args<'a>, command: &str) -> Result<LessonArgs<'a>, String> {
        let [file] = args.plain.as_slice() else {
            return Err(format!(
                "`lockscope {command}` takes one FILE, found {}.",
                args.plain.len()
            ));
        };
        let wrong = |text| format!("Found `{text}` for --seed, expected a whole number.");
        let seed = args.one("--seed")?.map(|text| text.parse().map_err(|_| wrong(text)));
        let own_edits = match args.one("--own-edits")? {
            None | Some("keep") => true,
            Some("drop") => false,
            Some(word) => {
                return Err(format!("Found `{word}` for --own-edits, expected keep or drop."));
            }
        };
        Ok(LessonArgs {
            own_edits,
            file,
            variant: args.one("--variant")?.unwrap_or(BASE),
            edits: args.all("--edit").map(String::from).collect(),
            seed: seed.transpose()?,
        })
    }

    /// Loads the lesson and applies the seed.
    ///
    /// # Errors
    /// Returns a report of the file's errors.
    pub fn lesson(&self) -> Result<Lesson, Report> {
        let mut lesson = runnable(self.file).map_err(Report::refused)?;
        lesson.scenario.seed = self.seed.unwrap_or(lesson.scenario.seed);
        Ok(lesson)
    }

    /// The report for errors in the variant or the edits.
    pub fn refused(&self, lesson: &Lesson, errors: &[ScenarioError]) -> Report {
        Report::refused(errors.iter().map(|e| self.complaint(lesson, e)).collect())
    }

    /// Attributes an error to the command-line option that caused it. The file itself was valid.
    fn complaint(&self, lesson: &Lesson, error: &ScenarioError) -> String {
        let (place, message) = (&error.place, &error.message);
        let own = lesson.variant(self.variant).map_or(0, |v| v.edits.len());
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
