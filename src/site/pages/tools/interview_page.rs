//! Renders the interview room. `static/interview.js` leads through each question's three steps,
//! and `static/interview-round.js` through the short round.
//!
//! Without scripts, the room lists all questions with their answers.

use lockscope_core::run::Link;
use lockscope_diagram::Element;
use lockscope_documents::markup::details;
use lockscope_documents::prose::{address, plain, tag, text_tag};
use lockscope_lesson::Level;
use lockscope_state::problem::page_id;

use super::answers::{ANSWERS, Answers, MORE, follow_ups};
use super::interview::{Interview, Question};
use super::interview_paths::{CHEAT_SHEET, MODEL_ANSWERS};
use super::lesson_run::lesson_named;
use super::plan::{Plan, QUESTIONS};
use crate::pages::elements::{button, link};
use crate::pages::static_page::{Shell, page};

const TITLE: &str = "Interview";
const ABOUT: &str = "Answer a question aloud, show it in the simulator, and compare with a model answer. A weak answer comes back until it is complete.";
const SPOKEN: &str = "Answer aloud";
/// The questions of a short round, if the file names none for tonight.
const ROUND: usize = 12;

/// The room, with a study plan that links to the site's other pages.
///
/// # Errors
/// A question names a lesson that does not exist.
pub fn interview_page(answers: &Answers<'_>, shell: &Shell<'_>) -> Result<String, String> {
    let screens = [overview(answers.interview, answers.plan), answering(), showing()];
    let mut main = tag("main", "tool interview", screens);
    for question in answers.interview.groups().concat() {
        main.children.push(model_answer(question, answers)?);
    }
    Ok(page(shell, TITLE, ABOUT, main))
}

/// The way in for a phone. The script adds the round's screens.
fn short_round(interview: &Interview, size: usize) -> Element {
    // A question takes a minute and a half, and some come twice.
    let minutes = (size * 5).div_ceil(3);
    let about = format!(
        "About {minutes} minutes. Think through {size} questions, and check each answer. You need not type, talk or stay online."
    );
    let start = text_tag("a", "primary", "Start the short round").with("href", "#");
    let round = [
        text_tag("h2", "", "The short round"),
        text_tag("p", "", about),
        tag("p", "onward", [start.with("id", "start-round").with("data-size", size)]),
    ];
    let in_full = interview.questions.iter().filter(|question| !question.sections.is_empty());
    let in_full = in_full.map(|one| (one.name(), format!("{MODEL_ANSWERS}#{}", one.id)));
    let pages = [(ANSWERS, MODEL_ANSWERS.into()), ("Cheat sheet", CHEAT_SHEET.into())];
    // `static/offline.js` keeps these pages together with this one.
    let links = in_full
        .chain(pages)
        .map(|(title, page)| tag("li", "", [link(title, page).with("data-keep", "")]));
    tag("div", "", [tag("div", "needs-script", round), tag("ul", "further-reading", links)])
}

fn overview(interview: &Interview, plan: &Plan) -> Element {
    let row = |question: &&Question| {
        let link = link(&question.text, format!("#{}", question.id));
        tag("li", "", [link, tag("span", "quiet", [])])
    };
    let list = |questions: &[&Question]| tag("ol", "question-list", questions.iter().map(row));
    let [tonight, others] = interview.groups();
    let mut lists = Vec::new();
    if !tonight.is_empty() {
        lists.push(text_tag("h3", "", format!("{} for tonight", tonight.len())));
        lists.push(list(&tonight).with("data-tonight", ""));
        lists.extend((!others.is_empty()).then(|| text_tag("h3", "", MORE)));
    }
    lists.extend((!others.is_empty()).then(|| list(&others)));
    let start = text_tag("a", "plain needs-script", "Start").with("href", "#");
    let again =
        text_tag("a", "", "Repeat weak answers now").with("id", "repeat-now").with("hidden", "");
    let ways = tag("p", "onward", [start.with("id", "ask-me"), again]);
    let size = if tonight.is_empty() { others.len().min(ROUND) } else { tonight.len() };
    let ways_in = tag("div", "ways-in", [short_round(interview, size), plan.element(size)]);
    let spoken = text_tag("h2", "", SPOKEN).with("id", QUESTIONS).with("tabindex", "-1");
    // The script lists the ideas to revise.
    let revision = tag("div", "", []).with("id", "revision");
    tag("section", "", [heading(TITLE), result_note(), ways_in])
        .holding([revision, spoken, text_tag("p", "", ABOUT), ways])
        .holding(lists)
        .with("id", "overview")
}

/// The first step. The script fills in the question, and the links to the other two steps.
fn answering() -> Element {
    let clock = [
        text_tag("span", "", "0:00").with("id", "clock").with("role", "timer"),
        text_tag("span", "quiet", "A good answer takes about a minute."),
        button("link", "Stop the clock").with("id", "stop-clock"),
    ];
    let field = Element::new("textarea").with("id", "own-answer").with("rows", 4);
    let ways = [
        tag("a", "primary", []).with("id", "main-way"),
        tag("a", "", []).with("id", "other-way"),
        all_questions(),
    ];
    let parts = [
        result_note(),
        text_tag("p", "kicker", "Step 1 of 3: answer"),
        heading(""),
        tag("p", "clock", clock),
        tag("label", "stack", [plain("Say your answer aloud, or type it here."), field]),
        tag("p", "onward", ways),
    ];
    tag("section", "", parts).with("id", "answering").with("hidden", "")
}

/// The second step. The script adds the frame with the lesson's exercise or part.
fn showing() -> Element {
    let bar = [
        heading("Step 2 of 3: show it"),
        tag("p", "", []).with("id", "asked"),
        text_tag("a", "", "Solve it as a problem").with("id", "to-problem"),
        text_tag("a", "primary", "Model answer").with("id", "to-answer"),
    ];
    let note = tag("p", "", []).with("id", "run-note");
    tag("section", "", [tag("div", "run-bar", bar), note]).with("id", "showing").with("hidden", "")
}

/// The third step. The short round shows it without the parts of the class `spoken`.
fn model_answer(question: &Question, answers: &Answers<'_>) -> Result<Element, String> {
    let lesson = lesson_named(answers.lessons, &question.lesson)?;
    let points = question.points.iter().map(|point| {
        tag(
            "label",
            "choice",
            [Element::new("input").with("type", "checkbox"), text_tag("span", "", point)],
        )
    });
    let sources = text_tag("p", "", question.sources.join("; "));
    let sources = (!question.sources.is_empty()).then(|| details("quiet", "Sources", [sources]));
    let run = Link {
        lesson: lesson.id.clone(),
        level: (question.part.is_none() && lesson.task(Level::Help).is_some())
            .then(|| Level::Help.word().into()),
        part: question.part.clone(),
        ..Link::default()
    };
    let parts = [
        text_tag("p", "kicker spoken needs-script", "Step 3 of 3: compare"),
        heading(&question.text),
        text_tag("blockquote", "model", &question.answer),
        answers.explanation(question, "h2")?,
        tag("div", "own spoken", [text_tag("h2", "", "You typed"), tag("p", "", [])])
            .with("hidden", ""),
        tag("fieldset", "spoken", [text_tag("legend", "", "Tick what you said")]).holding(points),
        text_tag("p", "note", &question.weak),
        text_tag("h2", "", "The interviewer asks next"),
        follow_ups(question),
        answers.links(question)?,
        tag(
            "p",
            "onward spoken",
            [
                button("primary needs-script", "Next question"),
                link("Cheat sheet", CHEAT_SHEET),
                all_questions(),
            ],
        ),
    ];
    let mut section =
        tag("section", "model-answer", parts).holding(sources).with("id", &question.id);
    if let Some(problem) = &question.problem
        && let Some(page) = answers.plan.problem_page(problem)
    {
        let address = format!("{page}#question={}", question.id);
        section = section.with("data-problem", address).with("data-problem-id", page_id(problem));
    }
    if question.judgement {
        section = section.with("data-judgement", "");
    }
    Ok(section
        .with("data-run", format!("lessons/{}", address(lesson, run)))
        .with("data-note", question.note.as_deref().unwrap_or_default()))
}

fn heading(text: &str) -> Element {
    text_tag("h1", "", text).with("tabindex", "-1")
}

/// The script writes the last question's result here.
fn result_note() -> Element {
    tag("p", "note", []).with("role", "status").with("hidden", "")
}

fn all_questions() -> Element {
    link("All questions", "#")
}
