//! Renders the interview room and its cheat sheet. `static/interview.js` leads through each question's three steps.
//!
//! Without scripts, the room lists all questions with their answers.

use lockscope_core::run::Link;
use lockscope_diagram::Element;
use lockscope_documents::prose::{address, plain, said, tag};
use lockscope_lesson::{Lesson, Level};

use super::advisor::Advisor;
use super::interview::{Interview, Question};
use super::lesson_run::lesson_named;
use crate::pages::static_page::{Shell, page};

const TITLE: &str = "Interview room";
const ABOUT: &str = "Answer a question aloud, show it in a run, and compare with a model answer. A weak answer comes back until it is complete.";
const SHEET: &str = "Distributed locks on one page";
const SHEET_ABOUT: &str = "Print this page (Ctrl+P or ⌘P) for the way to the interview.";

/// The room.
///
/// # Errors
/// A question names a lesson that does not exist.
pub fn interview_page(
    interview: &Interview,
    lessons: &[Lesson],
    shell: &Shell<'_>,
) -> Result<String, String> {
    let mut main = tag("main", "tool interview", [overview(interview), answering(), showing()]);
    for question in &interview.questions {
        main.children.push(model_answer(question, lesson_named(lessons, &question.lesson)?));
    }
    Ok(page(shell, TITLE, ABOUT, main))
}

fn overview(interview: &Interview) -> Element {
    let rows = interview.questions.iter().map(|question| {
        let link = said("a", "", &question.text).with("href", format!("#{}", question.id));
        tag("li", "", [link, tag("span", "quiet", [])])
    });
    let start = said("a", "start-button needs-script", "Start").with("href", "#");
    let again =
        said("a", "", "Repeat weak answers now").with("id", "repeat-now").with("hidden", "");
    let sheet = said("a", "", "Cheat sheet to print").with("href", "cheat-sheet.html");
    let ways = tag("p", "onward", [start, again, sheet]);
    tag(
        "section",
        "",
        [
            heading(TITLE),
            said("p", "lead", ABOUT),
            result_note(),
            ways,
            tag("ol", "question-list", rows),
        ],
    )
    .with("id", "overview")
}

/// The first step. The script fills in the question.
fn answering() -> Element {
    let clock = [
        said("span", "", "0:00").with("id", "clock").with("role", "timer"),
        said("span", "quiet", "A good answer takes about a minute."),
        said("button", "link", "Stop the clock").with("type", "button").with("id", "stop-clock"),
    ];
    let field = Element::new("textarea").with("id", "own-answer").with("rows", 4);
    let parts = [
        result_note(),
        said("p", "kicker", "Step 1 of 3: answer"),
        heading(""),
        tag("p", "clock", clock),
        tag("label", "stack", [plain("Say your answer aloud, or type it here."), field]),
        tag(
            "p",
            "onward",
            [
                said("a", "start-button", "Now show it in a run").with("id", "to-run"),
                all_questions(),
            ],
        ),
    ];
    tag("section", "", parts).with("id", "answering").with("hidden", "")
}

/// The second step. The script adds the frame with the lesson's exercise.
fn showing() -> Element {
    let bar = [
        heading("Step 2 of 3: show it"),
        tag("p", "", []).with("id", "asked"),
        said("a", "start-button", "Model answer").with("id", "to-answer"),
    ];
    tag("section", "", [tag("div", "run-bar", bar)]).with("id", "showing").with("hidden", "")
}

/// The third step.
fn model_answer(question: &Question, lesson: &Lesson) -> Element {
    let points = question.points.iter().map(|point| {
        tag(
            "label",
            "choice",
            [Element::new("input").with("type", "checkbox"), said("span", "", point)],
        )
    });
    let follow_ups = question.follow_ups.iter().map(|follow_up| {
        tag("details", "", [said("summary", "", &follow_up.text), said("p", "", &follow_up.answer)])
    });
    let exercise = Link {
        lesson: lesson.id.clone(),
        level: Some(Level::Help.word().into()),
        ..Link::default()
    };
    let to_lesson = said("a", "", format!("Lesson: {}", lesson.title))
        .with("href", format!("lessons/{}.html", lesson.id));
    let parts = [
        said("p", "kicker needs-script", "Step 3 of 3: compare"),
        heading(&question.text),
        said("blockquote", "model", &question.answer),
        tag("div", "own", [said("h2", "", "You typed"), tag("p", "", [])]).with("hidden", ""),
        tag("fieldset", "", [said("legend", "", "Tick what you said")]).holding(points),
        said("p", "note", &question.weak),
        said("h2", "", "The interviewer asks next"),
        tag("div", "", follow_ups),
        tag(
            "p",
            "onward",
            [
                said("button", "start-button needs-script", "Next question").with("type", "button"),
                to_lesson,
                all_questions(),
            ],
        ),
    ];
    tag("section", "model-answer", parts)
        .with("id", &question.id)
        .with("data-run", format!("lessons/{}", address(lesson, exercise)))
}

fn heading(text: &str) -> Element {
    said("h1", "", text).with("tabindex", "-1")
}

/// The script writes the last question's result here.
fn result_note() -> Element {
    tag("p", "note", []).with("role", "status").with("hidden", "")
}

fn all_questions() -> Element {
    said("a", "", "All questions").with("href", "#")
}

/// All model answers, and the advisor's comparison if the site has one.
///
/// # Errors
/// The comparison names a run that does not exist.
pub fn cheat_sheet(
    interview: &Interview,
    advisor: Option<&Advisor>,
    lessons: &[Lesson],
    shell: &Shell<'_>,
) -> Result<String, String> {
    let answers = interview.questions.iter().map(|question| {
        tag("div", "", [said("dt", "", &question.text), said("dd", "", &question.answer)])
    });
    let comparison = advisor.map(|advisor| advisor.comparison.table(lessons)).transpose()?;
    let parts =
        [said("h1", "", SHEET), said("p", "lead screen", SHEET_ABOUT), tag("dl", "", answers)];
    Ok(page(shell, SHEET, SHEET_ABOUT, tag("main", "tool cheat-sheet", parts).holding(comparison)))
}
