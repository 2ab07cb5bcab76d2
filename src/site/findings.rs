//! What reading an author's folder has found. `check`, `serve` and `build` all report this.

use lockscope_lesson::sandbox::SANDBOX;
use lockscope_lesson::{Draft, Lesson};
use lockscope_problem::ProblemFile;

use crate::folder::complaint;

/// The mistakes in a folder, and the files whose claims are still to be tested.
#[derive(Default)]
pub struct Findings {
    /// The mistakes that stop a build: an entry for each file, with a line for each mistake.
    pub errors: Vec<String>,
    /// What the site leaves out, or shows in another way than its author probably means.
    pub warnings: Vec<String>,
    /// Advice on the length of texts, which only `check` gives.
    pub advice: Vec<String>,
    /// The number of the folder's lesson files, with the wrong ones.
    pub lesson_files: usize,
    /// Each edition of the folder's own lessons, with its file.
    pub lessons: Vec<(String, Lesson)>,
    /// The folder's own problems, each with its file.
    pub problems: Vec<(String, ProblemFile)>,
    /// A sentence for each file whose runs the reading has already tested.
    pub tested: Vec<String>,
    /// The number of assertions among those runs: one for each of the quiz's questions.
    pub passed: usize,
}

impl Findings {
    /// Adds a lesson file, or why it cannot be published.
    pub fn add_lesson(&mut self, file: &str, draft: Result<Draft, String>) {
        self.lesson_files += 1;
        let Some(draft) = self.keep(draft) else { return };
        self.warnings.extend(draft.notes.iter().map(|note| format!("{file}:{note}")));
        self.advice.extend(draft.advice.iter().map(|note| format!("{file}:{note}")));
        let runs = "this stops only `check` and `build`; `lockscope run` works already";
        let remark = if draft.only_lacks() { format!("\n{file}: {runs}") } else { String::new() };
        let lesson = draft.published().map_err(|errors| complaint(file, &errors) + &remark);
        let Some(lesson) = self.keep(lesson) else { return };
        let Lesson { id, edition, .. } = &lesson;
        let mut earlier = self.lessons.iter().filter(|(other, _)| other != file);
        if let Some((other, _)) = earlier.find(|(_, one)| (&one.id, &one.edition) == (id, edition))
        {
            self.errors.push(format!(
                "{file}:1:1: found the id `{id}` of {other} again, expected another id, another `edition` or one of the files"
            ));
        } else if id == SANDBOX {
            self.errors.push(format!(
                "{file}:1:1: the page opens the id `{id}` as its sandbox; change the lesson's id and the file's name"
            ));
        }
        self.lessons.push((file.into(), lesson));
    }

    /// Notes the error, so that the reading can go on to the next file.
    pub(crate) fn keep<T>(&mut self, result: Result<T, String>) -> Option<T> {
        result.map_err(|why| self.errors.push(why)).ok()
    }

    /// Notes the result of [`crate::names::check`].
    pub(crate) fn note(&mut self, result: Result<String, String>) {
        let warnings = self.keep(result).unwrap_or_default();
        self.warnings.extend(warnings.lines().map(String::from));
    }
}
