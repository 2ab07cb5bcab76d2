//! The printable hand-out: questions and a page to draw on first, then the runs, then the answers.

use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_diagram::{Element, Picture, blank, defs};
use lockscope_lesson::{CaseReport, Lesson, Summary};

use super::debate::{self, RunLinks};
use super::film_strip::{self, LOG};
use super::markup::section;
use super::prose::{Prose, plain, tag, text_tag};
use super::questions::PrintedQuestion;
use super::scenes::{PrintedRun, Scenes};
use super::{cards, real_server};

const DONE_TO: &str = "Faults and fixes in this run: ";
const EVIDENCE: &str = "Where this comes from";
const DRAW: &str = "Draw it yourself";
const DRAW_NOTE: &str = "Time runs downward. Draw each message as an arrow, labelled with its \
    token. On each client’s line, draw a bar while it holds the lock. Hatch the bar where the client \
    wrongly thinks it holds the lock.";
const BLANK_LABEL: &str = "Empty lifelines to draw on";
const REMEMBER: &str = "Remember";
const DEEPER: &str = "Go deeper";
const REPORTED: &str = "Reported: ";
const THREAD: &str = "This case is based on the public thread ";
const OWN_WORDS: &str = ". We wrote the simulation and the text ourselves.";

/// The height of empty lifelines: they fill a page below its heading.
const BLANK: i32 = 680;

/// Builds a hand-out of these runs. `written` holds the already computed runs, by variant index.
pub fn handout(
    lesson: &Lesson,
    printed_runs: &[PrintedRun<'_>],
    written: &[Option<Rc<Run>>],
) -> Element {
    pages(lesson, printed_runs, &[], written)
}

/// Builds a hand-out of all runs that a lesson tells.
pub fn story_handout(lesson: &Lesson) -> Element {
    let scenes = Scenes::of(lesson);
    pages(lesson, &scenes.story(), &scenes.deeper(), &scenes.runs)
}

fn pages(
    lesson: &Lesson,
    story: &[PrintedRun<'_>],
    deeper: &[PrintedRun<'_>],
    written: &[Option<Rc<Run>>],
) -> Element {
    let prose = Prose { lesson, links: false };
    let asked = PrintedQuestion::of(lesson, written);
    tag("article", "handout", [patterns()])
        .holding(opening(prose))
        .holding(exercises(lesson, &asked, story))
        .holding(told(prose, story, deeper))
        .holding(log(story).map(|log| section("", LOG, log)))
        .holding(real_server::section(lesson))
        .holding(sources(prose))
        .holding(solutions(lesson, &asked))
        .holding(debate::debated(lesson, RunLinks::Paper))
        .holding(debate::pinned(lesson, RunLinks::Paper))
}

/// What a reader does on paper before seeing the run: predict, draw and sort.
pub fn exercises(
    lesson: &Lesson,
    asked: &PrintedQuestion<'_>,
    story: &[PrintedRun<'_>],
) -> Vec<Element> {
    let lifelines = story.first().map(|printed| to_draw(printed.picture));
    [asked.predictions(), lifelines].into_iter().flatten().chain(cards::to_cut(lesson)).collect()
}

/// The story's runs, the summary, and the runs that go deeper.
pub fn told(prose: Prose<'_>, story: &[PrintedRun<'_>], deeper: &[PrintedRun<'_>]) -> Vec<Element> {
    let mut sections: Vec<Element> = story.iter().map(|printed| shown(prose, printed)).collect();
    sections.extend(remember(prose));
    if !deeper.is_empty() {
        let strips = deeper.iter().map(|p| film_strip::strip(prose, p.run, p.picture, &p.frames));
        let heading = prose.lesson.remember.deeper_heading.as_deref().unwrap_or(DEEPER);
        sections.push(section("scene", heading, strips));
    }
    sections
}

/// The lesson's summary.
pub fn remember(prose: Prose<'_>) -> Option<Element> {
    let Summary { heading, lines, .. } = &prose.lesson.remember;
    let list = (!lines.is_empty()).then(|| tag("div", "prose", prose.blocks(lines)))?;
    Some(section("to-remember", heading.as_deref().unwrap_or(REMEMBER), [list]))
}

/// The last pages on paper: the recall questions, then all answers.
pub fn solutions(lesson: &Lesson, asked: &PrintedQuestion<'_>) -> Vec<Element> {
    [asked.recall(), asked.answers()].into_iter().flatten().chain(cards::sorted(lesson)).collect()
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
        text_tag("p", "kicker", kicker(lesson.minutes)),
        text_tag("h1", "", &lesson.title),
        text_tag("p", "hook", &lesson.hook),
    ];
    opening.extend(lesson.report.as_ref().map(reported));
    opening.push(intro);
    opening
}

/// A case's reported symptom and its source thread. The page does not depend on the thread.
pub fn reported(report: &CaseReport) -> Element {
    let thread = match report.address() {
        Some(address) => {
            text_tag("a", "", &report.thread).with("href", address).with("rel", "noreferrer")
        }
        None => text_tag("span", "", &report.thread),
    };
    tag(
        "div",
        "report",
        [
            tag("p", "", [text_tag("strong", "", REPORTED), plain(&report.symptom)]),
            tag("p", "quiet", [plain(THREAD), thread, plain(OWN_WORDS)]),
        ],
    )
}

/// The section for one run: its edits, film strip and verdict.
fn shown(prose: Prose<'_>, printed: &PrintedRun<'_>) -> Element {
    let edits = tag("div", "done-to", [plain(DONE_TO), film_strip::edits(printed.run)]);
    let strip = film_strip::strip(prose, printed.run, printed.picture, &printed.frames);
    let left = printed.left;
    let more = || format!("The “What happened” list has {left} more decisions from this run.");
    section("scene", &printed.title, [edits, strip])
        .holding((left > 0).then(|| text_tag("p", "quiet", more())))
        .holding([film_strip::verdict(printed.run)])
}

/// The title and the log of the first run that does harm, or else of the first run.
pub fn log(story: &[PrintedRun<'_>]) -> Option<[Element; 2]> {
    let printed = story.iter().find(|p| p.run.judgement.verdict.harmed()).or(story.first())?;
    Some([text_tag("p", "quiet", &printed.title), film_strip::log(printed.run)])
}

/// The sources for claims that no run can show.
pub fn sources(prose: Prose<'_>) -> Option<Element> {
    Some(section("", EVIDENCE, [prose.evidence()?]))
}

/// A page to draw on.
fn to_draw(picture: &Picture) -> Element {
    section("leaf", DRAW, [text_tag("p", "quiet", DRAW_NOTE), blank(picture, BLANK, BLANK_LABEL)])
}

/// The sandbox and scenario files state no duration.
fn kicker(minutes: u32) -> String {
    if minutes == 0 { "Lockscope".into() } else { format!("Lockscope · {minutes} min") }
}
