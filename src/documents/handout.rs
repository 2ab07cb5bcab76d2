//! The printable hand-out: film strips, then pages for drawing, questions and answers.

use std::rc::Rc;

use super::debate::{self, RunLinks};
use super::film_strip::{self, Frame, LOG};
use super::prose::{Prose, plain, said, tag};
use super::questions::PrintedQuestion;
use super::{cards, real_server};
use crate::diagram::{Element, Picture, blank, defs};
use crate::lesson::{CaseReport, Lesson};
use crate::run::Run;

const DONE_TO: &str = "What is done to this run: ";
const EVIDENCE: &str = "Where this comes from";
const DRAW: &str = "Draw it yourself";
const DRAW_NOTE: &str = "Time runs down. Draw each message as a slanted arrow with the number \
    that it carries. To the left of a client’s line draw two bars: when it believes that it holds the \
    lock, and when the lock service says so.";
const BLANK_LABEL: &str = "Empty lifelines, to draw on";
const QUESTIONS: &str = "Questions";
const ANSWERS: &str = "Answers";
const REPORTED: &str = "Reported: ";
const THREAD: &str = "Told after the public thread ";
const OWN_WORDS: &str = ". The run here is ours, and so is every word.";

/// The height of empty lifelines: they fill a page below its heading.
const BLANK: i32 = 680;

/// A run shown on the hand-out.
#[derive(Clone, Debug)]
pub struct PrintedRun<'l> {
    /// The heading.
    pub title: String,
    /// The run.
    pub run: &'l Run,
    /// The run's diagram, [`super::WIDTH`] wide.
    pub picture: &'l Picture,
    /// The run's key moments.
    pub frames: Vec<Frame<'l>>,
    /// How many decisions have no frame.
    pub left: usize,
}

/// Builds a lesson's hand-out. `written` holds the already computed runs, by variant index.
pub fn handout(
    lesson: &Lesson,
    printed_runs: &[PrintedRun<'_>],
    written: &[Option<Rc<Run>>],
) -> Element {
    let prose = Prose { lesson, links: false };
    let asked = PrintedQuestion::of(lesson, written);
    tag("article", "handout", [patterns()])
        .holding(opening(prose))
        .holding(printed_runs.iter().map(|printed| shown(prose, printed)))
        .holding(printed_runs.first().map(|printed| logged(printed)))
        .holding(real_server::section(lesson))
        .holding(sources(prose))
        .holding(printed_runs.first().map(|printed| to_draw(printed.picture)))
        .holding(cards::to_cut(lesson))
        .holding(to_answer(&asked))
        .holding(cards::sorted(lesson))
        .holding(debate::debated(lesson, RunLinks::Paper))
        .holding(debate::pinned(lesson, RunLinks::Paper))
}

/// The patterns that hatched areas refer to, once for all pictures.
pub fn patterns() -> Element {
    let svg = Element::new("svg").with("class", "patterns").with("aria-hidden", "true");
    svg.with("width", 0).with("height", 0).holding([defs()])
}

/// The title, the incident and the introduction.
pub fn opening(prose: Prose<'_>) -> Vec<Element> {
    let lesson = prose.lesson;
    let intro = tag("div", "prose", prose.blocks(&lesson.intro));
    let mut opening = vec![
        said("p", "kicker", kicker(lesson.minutes)),
        said("h1", "", &lesson.title),
        said("p", "hook", &lesson.hook),
    ];
    opening.extend(lesson.report.as_ref().map(reported));
    opening.push(intro);
    opening
}

/// A case's reported symptom and its source thread. The page does not depend on the thread.
pub fn reported(report: &CaseReport) -> Element {
    let thread = match report.address() {
        Some(address) => {
            said("a", "", &report.thread).with("href", address).with("rel", "noreferrer")
        }
        None => said("span", "", &report.thread),
    };
    tag(
        "div",
        "report",
        [
            tag("p", "", [said("strong", "", REPORTED), plain(&report.symptom)]),
            tag("p", "quiet", [plain(THREAD), thread, plain(OWN_WORDS)]),
        ],
    )
}

/// The section for one run: its edits, film strip and verdict.
pub fn shown(prose: Prose<'_>, printed: &PrintedRun<'_>) -> Element {
    let more = (printed.left > 0).then(|| said("p", "quiet", more_in_log(printed.left)));
    tag(
        "section",
        "scene",
        [
            said("h2", "", &printed.title),
            tag("div", "done-to", [plain(DONE_TO), film_strip::edits(printed.run)]),
            film_strip::strip(prose, printed.run, printed.picture, &printed.frames),
        ],
    )
    .holding(more)
    .holding([film_strip::verdict(printed.run)])
}

fn logged(printed: &PrintedRun<'_>) -> Element {
    tag("section", "", [said("h2", "", LOG), film_strip::log(printed.run)])
}

/// The sources for claims that no run can show.
pub fn sources(prose: Prose<'_>) -> Option<Element> {
    let list = prose.evidence()?;
    Some(tag("section", "", [said("h2", "", EVIDENCE), list]))
}

/// A page to draw on.
pub fn to_draw(picture: &Picture) -> Element {
    tag(
        "section",
        "leaf",
        [said("h2", "", DRAW), said("p", "quiet", DRAW_NOTE), blank(picture, BLANK, BLANK_LABEL)],
    )
}

/// A page of questions, and one of answers.
pub fn to_answer(asked: &PrintedQuestion<'_>) -> Vec<Element> {
    if asked.each().next().is_none() {
        return Vec::new();
    }
    vec![
        tag("section", "leaf", [said("h2", "", QUESTIONS), asked.sheet()]),
        tag("section", "leaf decided", [said("h2", "", ANSWERS), asked.answers()]),
    ]
}

fn kicker(minutes: u32) -> String {
    format!("Lockscope · {minutes} min")
}

/// The heading above a run's pictures.
pub fn heading(title: &str) -> String {
    format!("The run “{title}”")
}

fn more_in_log(count: usize) -> String {
    format!("{count} more decisions of this run stand in the list of what happened.")
}
