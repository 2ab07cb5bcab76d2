//! Adds the page that sets, shows and grades homework.

use lockscope_homework::{Catalogue, PAGE, strings};
use lockscope_lesson::Lesson;
use lockscope_problem::ProblemFile;

use crate::files::Files;
use crate::pages::tools::program_page;
use crate::unwritten::Unwritten;

const ABOUT: &str = "Problems and exercises about distributed locks.";

/// A lesson with the page's id keeps its address. The result then warns its author.
pub fn add(
    problems: &[ProblemFile],
    lessons: &[Lesson],
    files: &mut Files,
    unwritten: &mut Unwritten,
) -> Option<String> {
    if lessons.iter().any(|lesson| lesson.id == PAGE) {
        return Some(format!("A lesson has the id `{PAGE}`, so the site cannot set homework."));
    }
    // This cannot fail: a catalogue holds only text.
    let catalogue = serde_json::to_vec(&Catalogue::of(problems, lessons)).unwrap_or_default();
    files.insert(format!("lessons/{PAGE}.json"), catalogue);
    unwritten.add(format!("lessons/{PAGE}.html"), |shell| {
        Ok(program_page(strings::HOMEWORK, ABOUT, shell))
    });
    None
}
