//! The cheat sheet: one page to print before an interview.

use lockscope_diagram::{Element, tag, text_tag};

use super::advisor::Advisor;
use super::answers::Answers;
use super::interview::Note;
use super::interview_paths::MODEL_ANSWERS;
use crate::pages::elements::link;
use crate::pages::static_page::{Shell, page};

const SHEET: &str = "Distributed locks on one page";
const ABOUT: &str = "You can print this page. ";

/// The diagrams and the table of the interview's file. A file without them gives its model answers.
///
/// # Errors
/// The sheet names a run or an event that does not exist.
pub fn cheat_sheet(
    answers: &Answers<'_>,
    advisor: Option<&Advisor>,
    shell: &Shell<'_>,
) -> Result<String, String> {
    let lessons = answers.lessons;
    let Some(sheet) = &answers.interview.sheet else {
        let table = advisor.map(|advisor| advisor.comparison.table(lessons)).transpose()?;
        return answers.page(table, shell);
    };
    let figures: Vec<Element> =
        sheet.diagrams.iter().map(|diagram| diagram.figure(lessons)).collect::<Result<_, _>>()?;
    let apart = link("The model answers have a page of their own.", MODEL_ANSWERS);
    let parts = [
        text_tag("h1", "", SHEET),
        tag("p", "lead screen", [text_tag("span", "", ABOUT), apart]),
        text_tag("p", "sheet-rule", &sheet.rule),
        tag("div", "whiteboards", figures),
        sheet.table.by_column(lessons)?,
        sheet.table.table(lessons)?,
        tag("div", "sheet-notes", sheet.notes.iter().map(note)),
    ];
    Ok(page(shell, SHEET, &sheet.rule, tag("main", "tool cheat-sheet", parts)))
}

fn note(Note { title, text, code }: &Note) -> Element {
    let content = text_tag(if *code { "pre" } else { "p" }, "", text.trim_end());
    tag("div", "", [text_tag("h2", "", title), content])
}
