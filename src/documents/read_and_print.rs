//! Static lesson pages that any browser can show and print, without WebAssembly or scripts.

use std::rc::Rc;

use super::debate::{self, RunLinks};
use super::film_strip::{self, WIDTH, story};
use super::handout::{PrintedRun, opening, patterns, shown, sources, to_answer, to_draw};
use super::html::html;
use super::prose::{Prose, plain, said, tag};
use super::questions::{PrintedQuestion, decided};
use super::{cards, real_server, strings, teacher};
use crate::diagram::{Element, Layout, Picture, layout};
use crate::lesson::{BASE, Lesson, anchor};
use crate::run::Run;
use crate::sim::EventId;

/// The Content Security Policy. These pages run no code.
const POLICY: &str = "default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'";

/// The URLs that all static pages share.
#[derive(Clone, Debug)]
pub struct Shell<'s> {
    /// The style sheet, relative to the page.
    pub style: &'s str,
    /// The icon, relative to the page.
    pub icon: &'s str,
    /// The start page, relative to the page.
    pub home: &'s str,
}

/// Runs the base and each variant that a beat or prediction uses. The result is indexed by variant.
fn runs(lesson: &Lesson) -> Vec<Option<Rc<Run>>> {
    let told = |name: &str| {
        name == BASE
            || lesson.beats.iter().any(|b| b.variant == name)
            || lesson.predictions.iter().any(|p| p.variant == name)
    };
    let run = |v: &crate::lesson::Variant| {
        let compiled = told(&v.name).then(|| lesson.compile(&v.name, &[]).ok()).flatten();
        compiled.map(|c| Rc::new(Run::of(c)))
    };
    lesson.variants.iter().map(run).collect()
}

fn pictures(runs: &[Option<Rc<Run>>]) -> Vec<Picture> {
    let size = Layout { width: WIDTH, ..Layout::default() };
    runs.iter().map(|run| run.as_ref().map(|r| layout(r, &size)).unwrap_or_default()).collect()
}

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
        .holding(base.map(|printed| folded(strings::LOG, [film_strip::log(printed.run)])))
        .holding(pictures.first().map(to_draw))
        .holding(cards::to_cut(lesson))
        .holding(to_answer(&asked))
        .holding(cards::sorted(lesson));
    page(shell, &lesson.title, &lesson.hook, main)
}

/// The teacher's sheet of a lesson.
pub fn teacher_page(lesson: &Lesson, shell: &Shell<'_>) -> String {
    let runs = runs(lesson);
    let pictures = pictures(&runs);
    let picture = pictures.into_iter().next().unwrap_or_default();
    let title = strings::teacher_title(&lesson.title);
    page(shell, &title, &lesson.hook, teacher(lesson, &runs, &picture))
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
        let title = strings::heading(&lesson.variants.get(place)?.title);
        Some(PrintedRun { title, run, picture: pictures.get(place)?, frames, left })
    };
    names.iter().filter_map(printed).collect()
}

fn ways(lesson: &Lesson) -> Element {
    let link = |to: String, text: &str| said("a", "", text).with("href", to);
    let open = link(format!("../#/lesson/{}", lesson.id), strings::OPEN);
    if lesson.report.is_some() {
        return tag("p", "ways screen", [open]);
    }
    tag(
        "p",
        "ways screen",
        [
            open,
            plain(" · "),
            link(format!("{}-teacher.html", lesson.id), strings::TEACHER),
            plain(format!(" · {}", strings::PRINT_NOTE)),
        ],
    )
}

/// The predictions, each with an answer that stays collapsed until the learner opens it.
fn decide(asked: &PrintedQuestion<'_>) -> Element {
    let each = asked.each().map(|(question, run)| {
        let answers = question.answers.iter().map(|a| said("li", "", &a.text));
        let answer = run.and_then(|run| decided(question, run));
        let text = answer.and_then(|i| question.answers.get(i));
        let text = text.map_or(strings::NONE_OF_THESE, |a| a.text.trim_end_matches('.'));
        let result = tag(
            "details",
            "",
            [
                said("summary", "", strings::SHOW_ANSWER),
                said("p", "", strings::the_run_says(text)),
                said("p", "", &question.why),
            ],
        );
        tag(
            "li",
            "asked",
            [said("p", "question", &question.question), tag("ul", "reveals", answers), result],
        )
    });
    tag("section", "screen", [said("h2", "", strings::DECIDE_FIRST), tag("ol", "questions", each)])
}

fn recall(lesson: &Lesson) -> Element {
    let items = lesson.recall.iter().map(|item| {
        tag("details", "", [said("summary", "", &item.question), said("p", "", &item.answer)])
    });
    let title = (!lesson.recall.is_empty()).then(|| said("h2", "", strings::RECALL));
    tag("section", "screen", title)
        .holding(items)
        .holding([said("h2", "", strings::SAY), said("p", "say", &lesson.say)])
}

/// A section that is collapsed on screen and expanded on paper.
fn folded(title: &str, inside: impl IntoIterator<Item = Element> + Clone) -> Element {
    let summary = said("summary", "", title);
    let screen = tag("details", "screen", [summary]).holding(inside.clone());
    let paper = tag("section", "paper", [said("h2", "", title)]).holding(inside);
    tag("div", "", [screen, paper])
}

pub(super) fn page(shell: &Shell<'_>, title: &str, about: &str, main: Element) -> String {
    let meta = |name: &str, content: &str| {
        Element::new("meta").with("name", name).with("content", content)
    };
    let policy = Element::new("meta").with("http-equiv", "Content-Security-Policy");
    let link = |rel: &str, to: &str| Element::new("link").with("rel", rel).with("href", to);
    let head = tag(
        "head",
        "",
        [
            Element::new("meta").with("charset", "utf-8"),
            policy.with("content", POLICY),
            meta("viewport", "width=device-width, initial-scale=1"),
            meta("color-scheme", "light dark"),
            meta("description", about),
            said("title", "", format!("{title} · Lockscope")),
            link("icon", shell.icon).with("type", "image/svg+xml"),
            link("stylesheet", shell.style),
        ],
    );
    let home = said("a", "brand", "Lockscope").with("href", shell.home);
    let body = tag("body", "", [tag("header", "top", [home]), patterns(), main]);
    let document = tag("html", "", [head, body]).with("lang", "en");
    format!("<!DOCTYPE html>\n{}\n", html(&document))
}
