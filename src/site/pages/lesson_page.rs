//! A lesson's page. Any browser shows its words and pictures, without WebAssembly or scripts.
//! Where the program runs, it takes the page over.

use lockscope_core::run::Link;
use lockscope_diagram::Element;
use lockscope_documents::cards::{self, SHOW_ANSWER};
use lockscope_documents::debate::{self, RunLinks};
use lockscope_documents::film_strip::LOG;
use lockscope_documents::handout::{exercises, log, opening, patterns, solutions, sources, told};
use lockscope_documents::markup::{details, section};
use lockscope_documents::prose::{Prose, address, plain, tag, text_tag};
use lockscope_documents::questions::{PrintedQuestion, SAY, shuffled, the_run_says};
use lockscope_documents::race::{RaceSheet, race_legend};
use lockscope_documents::scenes::Scenes;
use lockscope_documents::{real_server, scoreboard};
use lockscope_lesson::{Lesson, RaceSearch, Standings};

use super::elements::link;
use super::header::header;
use super::opening::{Opening, first_screen, trouble_note};
use super::static_page::{Shell, app, document, page};
use super::teacher::TEACHER;
use super::worksheet::{HAND_OUT, worksheet_file};

const RECALL: &str = "Answer first, then look";
const OPEN: &str = "Open the simulation";
const PRINT_NOTE: &str = "Print this page (Ctrl+P or ⌘P) to get the whole lesson with its answers.";
const NO_SCRIPTS: &str =
    "With JavaScript switched on, this lesson is a simulation that you can change.";
const OPEN_RACE: &str = "Change these faults in the simulation";
const DECIDE_FIRST: &str = "Decide first";

/// A lesson's static page: prose with film strips, questions and log. Printing adds the pages for
/// drawing, questions and answers. The page of an outdated edition is only text.
pub fn lesson_page(lesson: &Lesson, first: Option<&Opening<'_>>, shell: &Shell<'_>) -> String {
    if lesson.newest_edition.is_some() {
        return page(shell, &lesson.title, &lesson.hook, text(lesson, None));
    }
    let text = tag("div", "", [text(lesson, Some(trouble_note()))]);
    let static_part = tag("div", "static-part", [patterns()])
        .holding(first.map(|first| first_screen(lesson, first)))
        .holding([text.with("id", "read")]);
    let header = header(shell.home, first.is_some());
    document(shell, &lesson.title, &lesson.hook, &header, [static_part, app()])
}

fn text(lesson: &Lesson, note: Option<Element>) -> Element {
    let (prose, scenes) = (Prose { lesson, links: true }, Scenes::of(lesson));
    let (story, asked) = (scenes.story(), PrintedQuestion::of(lesson, &scenes.runs));
    tag("main", "handout site", note)
        .holding(opening(prose))
        .holding(outdated(lesson))
        .holding([ways(lesson)])
        .holding(race(lesson))
        .holding(asked.each().next().is_some().then(|| decide(lesson, &asked)))
        .holding(cards::to_unfold(lesson))
        .holding(exercises(lesson, &asked, &story))
        .holding(told(prose, &story, &scenes.deeper()))
        .holding(debate::debated(lesson, RunLinks::Site))
        .holding(debate::pinned(lesson, RunLinks::Site))
        .holding(real_server::section(lesson))
        .holding(sources(prose))
        .holding([recall(lesson)])
        .holding(log(&story).map(|log| folded(LOG, log)))
        .holding(solutions(lesson, &asked))
}

/// The scoreboard of each ready script. Only the first has pictures, which keeps the page short.
fn race(lesson: &Lesson) -> Vec<Element> {
    let Some(race) = &lesson.race else { return Vec::new() };
    let sheet = RaceSheet { lesson, race, is_static: true, link: opening_link(lesson) };
    let counts = RaceSearch::finished(lesson, race);
    let sections = race.scripts.iter().enumerate().map(|(index, script)| {
        let standings = Standings::of(lesson, race, &script.edits);
        let summary = text_tag("strong", "", scoreboard::summary(race, &standings));
        let words = tag("p", "race-words", [summary, plain(format!(" {}", script.shows))]);
        let open = link(OPEN_RACE, sheet.address(&script.edits));
        let details = (index == 0).then(|| [race_legend(), sheet.pictures(&standings)]);
        section("", &script.title, [words])
            .holding([sheet.scoreboard(&script.title, &standings, &counts)])
            .holding([tag("p", "race-ways screen needs-program", [open])])
            .holding(details.into_iter().flatten())
    });
    sections.collect()
}

/// Leads from an earlier edition to the newest.
fn outdated(lesson: &Lesson) -> Option<Element> {
    lesson.newest_edition?;
    let newest = link("Read the newest version", format!("{}.html#read", lesson.id));
    let own = plain("This is an older version of the lesson. ");
    Some(tag("p", "ways screen", [own, newest]))
}

fn opening_link(lesson: &Lesson) -> Link {
    Link { lesson: lesson.id.clone(), ..Link::default() }
}

fn ways(lesson: &Lesson) -> Element {
    let open = text_tag("a", "primary needs-program", OPEN)
        .with("href", address(lesson, opening_link(lesson)));
    let teacher = link(TEACHER, format!("{}-teacher.html", lesson.stem()));
    let short = link(HAND_OUT, format!("../{}", worksheet_file(lesson)));
    tag("p", "ways screen", [open])
        .holding(lesson.report.is_none().then_some(short))
        .holding(lesson.has_teacher_sheet().then_some(teacher))
        .holding([text_tag("span", "", PRINT_NOTE), text_tag("noscript", "", NO_SCRIPTS)])
}

/// The predictions, each with an answer that stays collapsed until the learner opens it.
fn decide(lesson: &Lesson, asked: &PrintedQuestion<'_>) -> Element {
    let each = asked.each().map(|(question, run)| {
        let answers = shuffled(lesson, question).map(|(_, a)| text_tag("li", "", &a.text));
        let says = text_tag("p", "", the_run_says(question, run));
        let result = details("", SHOW_ANSWER, [says, text_tag("p", "", &question.why)]);
        let text = text_tag("p", "question", &question.question);
        tag("li", "asked", [text, tag("ul", "reveals", answers), result])
    });
    section("screen", DECIDE_FIRST, [tag("ol", "questions", each)])
}

fn recall(lesson: &Lesson) -> Element {
    let items = lesson
        .recall
        .iter()
        .map(|item| details("", &item.question, [text_tag("p", "", &item.answer)]));
    let title = (!lesson.recall.is_empty()).then(|| text_tag("h2", "", RECALL));
    let answer = text_tag("p", "say", &lesson.say);
    let answer = match &lesson.ask {
        Some(ask) => details("", ask, [answer]),
        None => answer,
    };
    tag("section", "screen", title).holding(items).holding([text_tag("h2", "", SAY), answer])
}

/// A section that is collapsed on screen and expanded on paper.
fn folded(title: &str, inside: impl IntoIterator<Item = Element> + Clone) -> Element {
    tag("div", "", [details("screen", title, inside.clone()), section("paper", title, inside)])
}
