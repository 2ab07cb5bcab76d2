//! A lesson's “Read and print” page. Any browser shows it without WebAssembly or scripts.

use std::rc::Rc;

use super::cards::{self, SHOW_ANSWER};
use super::debate::{self, RunLinks};
use super::film_strip::{self, LOG, story};
use super::handout::{PrintedRun, heading, opening, shown, sources, to_answer, to_draw};
use super::prose::{Prose, address, plain, said, tag};
use super::questions::{NONE_OF_THESE, PrintedQuestion, SAY, decided, the_run_says};
use super::real_server;
use super::static_page::{Shell, page, pictures, runs};
use super::teacher::TEACHER;
use crate::diagram::{Element, Picture};
use crate::lesson::{BASE, Lesson, anchor};
use crate::run::Run;
use crate::sim::EventId;

const RECALL: &str = "Answer first, then look";
const OPEN: &str = "Open the simulation";
const PRINT_NOTE: &str = "printed, this page is a hand-out with room to draw, questions, and answers on a page of their own.";
const DECIDE_FIRST: &str = "Decide first";

/// A lesson's static page: prose with film strips, questions and log. Printing adds the pages for
/// drawing, questions and answers.
pub fn lesson_page(lesson: &Lesson, shell: &Shell<'_>) -> String {
    let (prose, runs) = (Prose { lesson, links: true }, runs(lesson));
    let pictures = pictures(&runs);
    let printed_runs = printed_runs(lesson, &runs, &pictures);
    let asked = PrintedQuestion::of(lesson, &runs);
    let base = printed_runs.first();
    let main = tag("main", "handout site", opening(prose))
        .holding([ways(lesson)])
        .holding(asked.each().next().is_some().then(|| decide(&asked)))
        .holding(cards::to_unfold(lesson))
        .holding(printed_runs.iter().map(|printed| shown(prose, printed)))
        .holding(debate::debated(lesson, RunLinks::Site))
        .holding(debate::pinned(lesson, RunLinks::Site))
        .holding(real_server::section(lesson))
        .holding(sources(prose))
        .holding([recall(lesson)])
        .holding(base.map(|printed| folded(LOG, [film_strip::log(printed.run)])))
        .holding(pictures.first().map(to_draw))
        .holding(cards::to_cut(lesson))
        .holding(to_answer(&asked))
        .holding(cards::sorted(lesson));
    page(shell, &lesson.title, &lesson.hook, main)
}

/// One scene for each variant that has beats, in order of first appearance.
fn printed_runs<'l>(
    lesson: &'l Lesson,
    runs: &'l [Option<Rc<Run>>],
    pictures: &'l [Picture],
) -> Vec<PrintedRun<'l>> {
    let mut names: Vec<&str> = vec![BASE];
    for beat in &lesson.beats {
        if !names.contains(&beat.variant.as_str()) {
            names.push(&beat.variant);
        }
    }
    let printed = |name: &&str| {
        let place = lesson.variants.iter().position(|v| v.name == **name)?;
        let run = runs.get(place)?.as_deref()?;
        let beats = lesson.beats.iter().enumerate().filter(|(_, b)| b.variant == **name);
        let told: Vec<(usize, EventId)> =
            beats.filter_map(|(i, b)| Some((i, anchor(run, &b.at.text).ok()?))).collect();
        let (frames, left) = story(lesson, run, &told, None);
        let title = heading(&lesson.variants.get(place)?.title);
        Some(PrintedRun { title, run, picture: pictures.get(place)?, frames, left })
    };
    names.iter().filter_map(printed).collect()
}

fn ways(lesson: &Lesson) -> Element {
    let link = |to: String, text: &str| said("a", "", text).with("href", to);
    let open = link(format!("../{}", address(lesson, BASE, None, false)), OPEN);
    if lesson.report.is_some() {
        return tag("p", "ways screen", [open]);
    }
    tag(
        "p",
        "ways screen",
        [
            open,
            plain(" · "),
            link(format!("{}-teacher.html", lesson.stem()), TEACHER),
            plain(format!(" · {}", PRINT_NOTE)),
        ],
    )
}

/// The predictions, each with an answer that stays collapsed until the learner opens it.
fn decide(asked: &PrintedQuestion<'_>) -> Element {
    let each = asked.each().map(|(question, run)| {
        let answers = question.answers.iter().map(|a| said("li", "", &a.text));
        let answer = run.and_then(|run| decided(question, run));
        let text = answer.and_then(|i| question.answers.get(i));
        let text = text.map_or(NONE_OF_THESE, |a| a.text.trim_end_matches('.'));
        let result = tag(
            "details",
            "",
            [
                said("summary", "", SHOW_ANSWER),
                said("p", "", the_run_says(text)),
                said("p", "", &question.why),
            ],
        );
        tag(
            "li",
            "asked",
            [said("p", "question", &question.question), tag("ul", "reveals", answers), result],
        )
    });
    tag("section", "screen", [said("h2", "", DECIDE_FIRST), tag("ol", "questions", each)])
}

fn recall(lesson: &Lesson) -> Element {
    let items = lesson.recall.iter().map(|item| {
        tag("details", "", [said("summary", "", &item.question), said("p", "", &item.answer)])
    });
    let title = (!lesson.recall.is_empty()).then(|| said("h2", "", RECALL));
    tag("section", "screen", title)
        .holding(items)
        .holding([said("h2", "", SAY), said("p", "say", &lesson.say)])
}

/// A section that is collapsed on screen and expanded on paper.
fn folded(title: &str, inside: impl IntoIterator<Item = Element> + Clone) -> Element {
    let summary = said("summary", "", title);
    let screen = tag("details", "screen", [summary]).holding(inside.clone());
    let paper = tag("section", "paper", [said("h2", "", title)]).holding(inside);
    tag("div", "", [screen, paper])
}
