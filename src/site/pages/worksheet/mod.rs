//! The hand-out of two pages, and its answers for the teacher's sheet.
//!
//! The front shows a run up to the lesson's first question. On the back, a student draws the rest.

mod stop;

use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_diagram::Element;
use lockscope_documents::markup::section;
use lockscope_documents::prose::{Prose, plain, tag, text_tag};
use lockscope_documents::questions::{PrintedQuestion, right_answer, shuffled};
use lockscope_documents::scenes::Scenes;
use lockscope_homework::strings::TEACHERS;
use lockscope_lesson::{BASE, Lesson, Predict};
use lockscope_state::story::script::Script;
use stop::{MEDIUM, SMALL, Stop};

use super::static_page::{Shell, page};
use crate::pages::elements::{button, link};
use crate::terms::Term;

/// The folder of the hand-outs in a site.
pub const HAND_OUTS: &str = "handouts/";
pub(super) const HAND_OUT: &str = "Hand-out, two pages";
const NOTE: &str = "Two pages of A4 or Letter.";
const ANSWERS_NOTE: &str = " The answers are on the teacher’s sheet.";
const HOW_TO_READ: &str = "Time runs downward, and each arrow is a message.";
const DRAW_NEXT: &str =
    "Draw how the run on the first page goes on. Mark what decides its outcome.";
const TAKEAWAY: &str = "What does this lesson show? Say it in two sentences.";
const SEE_VOTE: &str = "The reasons are under “Let them vote”.";
const ANSWERS: &str = "Answers to the hand-out";

/// The front has room for this many meanings below the steps.
const MOST_TERMS: usize = 4;

/// The path of a lesson's hand-out in a site.
pub fn worksheet_file(lesson: &Lesson) -> String {
    format!("{HAND_OUTS}{}.html", lesson.stem())
}

/// One numbered thing to do.
enum Item<'s> {
    Choose(&'s Stop<'s>, &'s Predict),
    Draw(&'s Stop<'s>),
    Explain(&'s str, &'s str),
}

/// Calls `render` with the front's run and the items. The first item stands on the front.
fn with_items<T>(
    lesson: &Lesson,
    runs: &[Option<Rc<Run>>],
    render: impl FnOnce(Option<&Stop<'_>>, &[Item<'_>]) -> T,
) -> T {
    let (asked, script) = (PrintedQuestion::of(lesson, runs), Script::of(lesson, runs));
    let stops = asked
        .each()
        .filter_map(|(question, run)| Stop::at_question(lesson, &script, run?, question));
    // The front page asks students to draw what happens next, so the first question must be a
    // prediction. A "why" question is used only as the second of the two.
    let (reasons, predictions): (Vec<_>, Vec<_>) =
        stops.partition(|stop| stop.question.is_some_and(Predict::asks_why));
    let reasons = reasons.into_iter().take(usize::from(!predictions.is_empty()));
    let mut stops = Vec::from_iter(predictions.into_iter().take(2).chain(reasons).take(2));
    let variant = lesson.story().first().map_or(BASE, |beat| &beat.variant);
    let run = stops.is_empty().then(|| lesson.compile(variant, &[]).ok().map(Run::of)).flatten();
    stops.extend(run.as_ref().map(|run| Stop::halfway(lesson, run, variant)));
    let mut items = Vec::from_iter(stops.iter().filter_map(|s| Some(Item::Choose(s, s.question?))));
    // A question from another lesson would need that lesson.
    let recall =
        lesson.recall.iter().filter(|r| r.from.is_none()).map(|r| (&r.question, &r.answer));
    let open =
        recall.chain(lesson.teach.discuss.iter().map(|(question, answer)| (question, answer)));
    let room = if items.len() == 2 { 0 } else { 2 };
    items.extend(open.take(room).map(|(question, answer)| Item::Explain(question, answer)));
    items.push(Item::Explain(lesson.ask.as_deref().unwrap_or(TAKEAWAY), &lesson.say));
    let earlier = stops.first().and_then(|stop| stop.instead_of_empty(runs));
    let front = earlier.as_ref().or(stops.first());
    items.splice(1..1, front.map(Item::Draw));
    render(front, &items)
}

impl Item<'_> {
    fn question(&self) -> &str {
        match self {
            Item::Choose(_, prediction) => &prediction.question,
            Item::Draw(_) => DRAW_NEXT,
            Item::Explain(question, _) => question,
        }
    }

    fn to_do(&self, number: usize) -> Element {
        let heading = text_tag("h2", "", format!("{number}. {}", self.question()));
        let rules = |count| vec![tag("div", "rule", []); count];
        match self {
            Item::Choose(stop, question) => {
                let answers = shuffled(stop.lesson, question).map(|(_, answer)| {
                    tag("li", "", [tag("span", "box", []), plain(&answer.text)])
                });
                let why = tag("p", "because", [plain("Why?"), tag("span", "rule", [])]);
                let asked = [heading, tag("ul", "ticks", answers), why];
                if number == 1 {
                    return tag("section", "", asked).holding(rules(2));
                }
                let words = tag("div", "", [stop.words()]).holding(asked).holding(rules(1));
                tag("section", "with-picture", [words, stop.picture(SMALL)])
            }
            Item::Draw(stop) => {
                tag("section", "to-draw", [heading, tag("div", "", [stop.lifelines()])])
            }
            Item::Explain(..) => tag("section", "", [heading]).holding(rules(3)),
        }
    }

    fn answer(&self) -> Element {
        let answer = match self {
            Item::Choose(stop, question) => {
                text_tag("p", "", format!("{}. {SEE_VOTE}", right_answer(question, Some(stop.run))))
            }
            Item::Draw(stop) => stop.outcome(),
            Item::Explain(_, answer) => text_tag("p", "", *answer),
        };
        tag("li", "asked", [text_tag("p", "question", self.question()), answer])
    }
}

/// What a student needs to read the picture: the steps, and the meanings of their terms and the question's.
fn steps_and_terms(stop: &Stop<'_>, terms: &[Term]) -> Element {
    fn words_of(element: &Element) -> String {
        element
            .children
            .iter()
            .fold(element.text.clone(), |all, child| all + " " + &words_of(child))
    }
    let steps = stop.steps();
    let question = stop.question.map_or("", |asked| &asked.question);
    let text = format!("{} {question}", steps.as_ref().map(words_of).unwrap_or_default());
    let mut used = Vec::<&Term>::new();
    for term in
        terms.iter().filter(|term| term.is_used_in(&text, &stop.run.compiled.scenario.system))
    {
        // The author's terms come first, and replace the built-in ones.
        if !used.iter().any(|earlier| earlier.shares_a_word_with(term)) {
            used.push(term);
        }
    }
    let meanings = used.into_iter().take(MOST_TERMS).map(|term| {
        tag(
            "p",
            "meaning",
            [text_tag("strong", "", format!("{}: ", term.name())), plain(term.meaning())],
        )
    });
    tag("div", "", steps.into_iter().chain(meanings))
}

/// The hand-out of a lesson.
pub fn worksheet_page(lesson: &Lesson, terms: &[Term], shell: &Shell<'_>) -> String {
    let sides = with_items(lesson, &Scenes::of(lesson).runs, |stop, items| {
        let mut items = items.iter().zip(1..).map(|(item, number)| item.to_do(number));
        let name = tag("p", "because", [plain("Name"), tag("span", "rule", [])]);
        let title = tag("div", "side-head", [text_tag("h1", "", &lesson.title), name]);
        let intro = tag("div", "prose", Prose { lesson, links: false }.blocks(&lesson.intro));
        let intro = intro.holding(lesson.intro.is_empty().then(|| text_tag("p", "", &lesson.hook)));
        let figure = stop.map(|stop| {
            let picture = stop.picture(MEDIUM).with("preserveAspectRatio", "xMidYMin");
            let caption = text_tag("figcaption", "quiet", HOW_TO_READ);
            let figure = tag("figure", "", [caption, tag("div", "", [picture])]);
            tag("div", "with-steps", [steps_and_terms(stop, terms), figure])
        });
        let front = tag("div", "side", [title, intro]).holding(stop.map(Stop::situation));
        [front.holding(figure).holding(items.next()), tag("div", "side", items)]
    });
    let sheet = lesson.has_teacher_sheet().then(|| {
        let address = format!("../lessons/{}-teacher.html#hand-out", lesson.stem());
        link("Teacher’s sheet", address)
    });
    let note = format!("{NOTE}{}", if sheet.is_some() { ANSWERS_NOTE } else { "" });
    let print = button("primary", "Print").with("id", "print");
    let ways = [print.with("hidden", "")]
        .into_iter()
        .chain(sheet)
        .chain([link(TEACHERS, format!("{}#/teachers", shell.home)), text_tag("span", "", note)]);
    let main = tag("main", "two-pages", [tag("p", "ways screen", ways)]).holding(sides);
    page(shell, &format!("Hand-out: {}", lesson.title), &lesson.hook, main)
}

/// The answers under the hand-out's numbers, and its questions. `runs` is indexed by variant.
pub(super) fn answers(lesson: &Lesson, runs: &[Option<Rc<Run>>]) -> (Element, Vec<String>) {
    with_items(lesson, runs, |_, items| {
        let list = tag("ol", "questions", items.iter().map(Item::answer));
        let section = section("leaf", ANSWERS, [list]);
        (section.with("id", "hand-out"), items.iter().map(|item| item.question().into()).collect())
    })
}
