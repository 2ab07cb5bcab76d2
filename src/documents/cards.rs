//! Renders a lesson's sorting cards for print: a page to cut up, and a page of answers from the
//! runs.

use lockscope_core::sim::Set;
use lockscope_diagram::Element;
use lockscope_lesson::{Card, Class, Lesson, misconception};

use super::markup::{details, headed_table, row_heading, section};
use super::prose::{plain, tag, text_tag};

const CARDS: &str = "Cards to sort";
const CARDS_NOTE: &str = "Suppose two clients do this work at once. Is that only wasteful, or is \
    the data wrong afterwards? Choose an answer for each card before you look at that card’s run.";
/// The heading of the answers.
pub const CARDS_SORTED: &str = "The cards, sorted by their runs";
const CARDS_HEAD: [&str; 3] = ["Card", "Done twice", "Why"];
/// The words that unfold an answer.
pub const SHOW_ANSWER: &str = "What the run shows";

/// The trays in the order in which they are offered.
const TRAYS: [Class; 2] = [Class::Efficiency, Class::Correctness];

/// A page of cards to cut out. Each card also has tick boxes, for use without cutting.
pub fn to_cut(lesson: &Lesson) -> Option<Element> {
    let card = |card: &Card| {
        let tick = |tray: Class| {
            tag("span", "", [tag("span", "box", []), plain(format!(" {} ", tray_name(tray)))])
        };
        tag("li", "cut", [text_tag("p", "", &card.text), tag("p", "sure", TRAYS.map(tick))])
    };
    let cards = tag("ol", "cuts", lesson.cards.iter().map(card));
    let page = section("leaf", CARDS, [text_tag("p", "quiet", CARDS_NOTE), cards]);
    (!lesson.cards.is_empty()).then_some(page)
}

/// The answer page, which gives each card's tray.
pub fn sorted(lesson: &Lesson) -> Option<Element> {
    table(lesson).map(|table| section("leaf decided", CARDS_SORTED, [table]))
}

/// A table of the cards, each with its tray and the reason.
pub fn table(lesson: &Lesson) -> Option<Element> {
    let row = |card: &Card| {
        let title = lesson.variant(&card.variant.text).map_or("", |v| v.title.as_str());
        let why = [text_tag("p", "", &card.text), text_tag("p", "quiet", &card.why)];
        let tray = text_tag("td", "", tray_name(card.tray));
        tag("tr", "", [row_heading(title), tray, tag("td", "", why)])
    };
    let rows = lesson.cards.iter().map(row);
    (!lesson.cards.is_empty()).then(|| headed_table("events trays-table", &CARDS_HEAD, rows))
}

/// The misconceptions that lead learners to the wrong tray, each listed once.
pub fn tempting(lesson: &Lesson) -> Option<Element> {
    let beliefs = lesson.cards.iter().filter_map(|c| misconception(&c.misconception));
    let mut seen = Set::new();
    let beliefs = beliefs.filter(|belief| seen.insert(*belief));
    let lines = beliefs.map(|belief| text_tag("li", "", belief_note(belief)));
    (!lesson.cards.is_empty()).then(|| tag("ul", "quiet", lines))
}

/// The cards for a static page, each with a collapsed answer.
pub fn to_unfold(lesson: &Lesson) -> Option<Element> {
    let card = |card: &Card| {
        let tray = tag("p", "", [text_tag("strong", "", tray_name(card.tray))]);
        let answer = details("", SHOW_ANSWER, [tray, text_tag("p", "", &card.why)]);
        tag("li", "asked", [text_tag("p", "question", &card.text), answer])
    };
    let list = tag("ol", "questions", lesson.cards.iter().map(card));
    let page = section("screen", CARDS, [text_tag("p", "quiet", CARDS_NOTE), list]);
    (!lesson.cards.is_empty()).then_some(page)
}

const fn tray_name(tray: Class) -> &'static str {
    match tray {
        Class::Efficiency => "only wasteful",
        Class::Correctness => "wrong",
    }
}

/// Names a misconception.
pub fn belief_note(thought: &str) -> String {
    format!("The mistaken assumption is “{thought}”")
}
