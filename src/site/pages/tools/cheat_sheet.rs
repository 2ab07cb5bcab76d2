//! The two pages to print before an interview: the cheat sheet, and the model answers.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_lesson::Lesson;

use super::advisor::Advisor;
use super::interview::{Interview, Note, Question};
use crate::pages::static_page::{Shell, page};

/// The cheat sheet's file in a site.
pub const CHEAT_SHEET: &str = "cheat-sheet.html";
/// The file of the model answers.
pub const MODEL_ANSWERS: &str = "model-answers.html";

const SHEET: &str = "Distributed locks on one page";
pub(super) const ANSWERS: &str = "Model answers";
pub(super) const MORE: &str = "More questions";
const ABOUT: &str = "Print this page (Ctrl+P or ⌘P) for the way to the interview. ";

/// The diagrams and the table of the interview's file. A file without them gives its model answers.
///
/// # Errors
/// The sheet names a run or an event that does not exist.
pub fn cheat_sheet(
    interview: &Interview,
    advisor: Option<&Advisor>,
    lessons: &[Lesson],
    shell: &Shell<'_>,
) -> Result<String, String> {
    let Some(sheet) = &interview.sheet else {
        let table = advisor.map(|advisor| advisor.comparison.table(lessons)).transpose()?;
        return Ok(model_answers(interview, table, shell));
    };
    let figures: Vec<Element> =
        sheet.diagrams.iter().map(|diagram| diagram.figure(lessons)).collect::<Result<_, _>>()?;
    let apart = text_tag("a", "", "The model answers have a page of their own.")
        .with("href", MODEL_ANSWERS);
    let parts = [
        text_tag("h1", "", SHEET),
        tag("p", "lead screen", [text_tag("span", "", ABOUT), apart]),
        text_tag("p", "sheet-rule", &sheet.rule),
        tag("div", "whiteboards", figures),
        sheet.table.table(lessons)?,
        tag("div", "sheet-notes", sheet.notes.iter().map(note)),
    ];
    Ok(page(shell, SHEET, ABOUT, tag("main", "tool cheat-sheet", parts)))
}

fn note(Note { title, text, code }: &Note) -> Element {
    let content = text_tag(if *code { "pre" } else { "p" }, "", text.trim_end());
    tag("div", "", [text_tag("h2", "", title), content])
}

/// The page of model answers and follow-up questions. The questions for tonight come first, and the
/// others start on a new printed page.
pub fn model_answers(interview: &Interview, table: Option<Element>, shell: &Shell<'_>) -> String {
    let answer = |question: &Question| {
        let follow_ups = question.follow_ups.iter().map(|next| {
            let parts =
                [text_tag("b", "", &next.text), text_tag("span", "", format!(" {}", next.answer))];
            tag("dd", "follow-up", parts)
        });
        tag("div", "", [text_tag("dt", "", &question.text), text_tag("dd", "", &question.answer)])
            .holding(follow_ups)
    };
    let groups = interview.groups().into_iter().filter(|group| !group.is_empty());
    let mut sides = groups.map(|group| tag("dl", "", group.into_iter().map(answer)));
    let mut parts = vec![text_tag("h1", "", ANSWERS), text_tag("p", "lead screen", ABOUT)];
    parts.extend(sides.next());
    parts.extend(table);
    parts.extend(sides.map(|answers| tag("div", "overleaf", [text_tag("h2", "", MORE), answers])));
    page(shell, ANSWERS, ABOUT, tag("main", "tool cheat-sheet has-answers", parts))
}
