//! The hand-out of two pages, and its answers for the teacher's sheet.
//!
//! The front shows a run up to the lesson's first question. On the back, a student draws the rest.

use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use lockscope_diagram::{
    Element, Picture, Primitive, Still, StoryLayout, header, layout_story, still,
};
use lockscope_documents::prose::{Prose, plain, said, tag};
use lockscope_documents::questions::{NONE_OF_THESE, PrintedQuestion, decided, shuffled};
use lockscope_lesson::{BASE, Beat, Lesson, Predict, anchor};

use super::static_page::{Shell, page};

/// The folder of the hand-outs in a site.
pub const HAND_OUTS: &str = "handouts/";
pub(super) const HAND_OUT: &str = "Hand-out, two pages";
const NOTE: &str = "Two pages of A4 or Letter. The answers are on the teacher’s sheet.";
const HOW_TO_READ: &str = "Time runs downward, and each arrow is a message.";
const DRAW_NEXT: &str =
    "Draw how the run on the first page goes on. Mark what decides its outcome.";
const TAKEAWAY: &str = "What does this lesson show? Say it in two sentences.";
const ANSWERS: &str = "Answers to the hand-out";

/// The width and the greatest height of the front's picture, and of one beside a question.
const LARGE: (i32, i32) = (640, 540);
const SMALL: (i32, i32) = (420, 340);
/// The greatest height of the drawing's answer, which fits on one page.
const ANSWER_HEIGHT: i32 = 800;
/// The lifelines are higher than a page. The style cuts them off.
const BLANK_HEIGHT: i32 = 1000;
/// The room that the newest marks take below their moment.
const BELOW: i32 = 40;

/// The path of a lesson's hand-out in a site.
pub fn worksheet_file(lesson: &Lesson) -> String {
    format!("{HAND_OUTS}{}.html", lesson.stem())
}

/// A run that stops at an event.
struct Stop<'l> {
    lesson: &'l Lesson,
    run: &'l Run,
    variant: &'l str,
    event: EventId,
    question: Option<&'l Predict>,
}

impl Stop<'_> {
    /// The story's parts in this run, with their events.
    fn beats(&self) -> impl Iterator<Item = (&Beat, EventId)> {
        let own = self.lesson.story().iter().filter(|beat| beat.variant == self.variant);
        own.filter_map(|beat| Some((beat, anchor(self.run, &beat.at.text).ok()?)))
    }

    /// The event that answers the question.
    fn shown(&self) -> Option<EventId> {
        anchor(self.run, &self.question?.shown.text).ok()
    }

    /// The last parts that the story has told of this run. A deed would lead away from it.
    fn words(&self, most: usize) -> Element {
        let shown = self.shown();
        let known = Vec::from_iter(self.beats().filter(|(beat, at)| {
            beat.deed.is_none() && *at <= self.event && shown.is_none_or(|shown| *at < shown)
        }));
        let last = &known[known.len().saturating_sub(most)..];
        tag("div", "prose", last.iter().flat_map(|(beat, _)| self.prose(beat)))
    }

    /// The words on the front. If the story asks right after a deed, the deed's part sets the scene.
    fn situation(&self) -> Element {
        let own = self.words(2);
        let before = self.lesson.story().iter().find_map(|beat| {
            let deed = beat.deed.as_ref().filter(|deed| deed.variant == self.variant)?;
            Some((
                beat,
                said("p", "", format!("The picture shows the next step: “{}”.", deed.button)),
            ))
        });
        match before.filter(|_| own.children.is_empty()) {
            Some((beat, step)) => own.holding(self.prose(beat)).holding([step]),
            None => own,
        }
    }

    fn prose(&self, beat: &Beat) -> Vec<Element> {
        Prose { lesson: self.lesson, links: false }.blocks(&beat.blocks)
    }

    /// Empty lifelines, under the nodes as the front leaves them.
    fn lifelines(&self) -> Element {
        let picture = self.layout(LARGE.0);
        let lines = picture.lanes.iter().map(|lane| {
            tag("path", "lifeline", [])
                .with("d", format!("M{} {}V{BLANK_HEIGHT}", lane.x, picture.header_height))
        });
        let nodes = header(&picture, Some(self.run.record.event(self.event).at));
        tag("svg", "still", lines.chain(nodes.iter().map(Primitive::element)))
            .with("role", "img")
            .with("aria-label", "Empty lifelines to draw on")
            .with("viewBox", format!("0 0 {} {BLANK_HEIGHT}", picture.width))
    }

    fn layout(&self, width: i32) -> Picture {
        let told = self.beats().map(|(_, at)| at).chain([self.event]).chain(self.shown()).collect();
        layout_story(self.run, &StoryLayout { width, height: ANSWER_HEIGHT, tokens: true, told })
    }

    /// The run up to an event. A long run loses its beginning.
    fn picture(&self, last: EventId, (width, height): (i32, i32)) -> Element {
        let (mut picture, at) = (self.layout(width), self.run.record.event(last).at);
        // The answer may come in the same instant as the question.
        if last == self.event {
            picture.marks.retain(|mark| mark.from < at || mark.event <= last);
        }
        let top = picture.header_height + (picture.y_of(at) + BELOW - height).max(0);
        still(self.run, &picture, &Still { at: Some(at), top: Some(top), ..Still::default() })
    }

    /// The run up to the last event that the story tells.
    fn outcome(&self) -> Element {
        let told = self.beats().map(|(_, at)| at).chain(self.shown()).max();
        let end = EventId(self.run.record.events.len() as u32 - 1);
        self.picture(told.filter(|at| *at > self.event).unwrap_or(end), (LARGE.0, ANSWER_HEIGHT))
    }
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
    let asked = PrintedQuestion::of(lesson, runs);
    let stops = asked.each().filter_map(|(question, run)| {
        let (variant, event) = (&question.variant, anchor(run?, &question.at.text).ok()?);
        Some(Stop { lesson, run: run?, variant, event, question: Some(question) })
    });
    let mut stops = Vec::from_iter(stops.take(2));
    // Without a question, the run stops in the middle of what the story tells about it.
    let variant = lesson.story().first().map_or(BASE, |beat| &beat.variant);
    let run = stops.is_empty().then(|| lesson.compile(variant, &[]).ok().map(Run::of)).flatten();
    stops.extend(run.as_ref().and_then(|run| {
        let stop = Stop { lesson, run, variant, event: EventId(0), question: None };
        let (_, event) = stop.beats().nth(stop.beats().count().saturating_sub(1) / 2)?;
        Some(Stop { event, ..stop })
    }));
    let mut items = Vec::from_iter(stops.iter().filter_map(|s| Some(Item::Choose(s, s.question?))));
    // A question from another lesson would need that lesson.
    let recall =
        lesson.recall.iter().filter(|r| r.from.is_none()).map(|r| (&r.question, &r.answer));
    let open =
        recall.chain(lesson.teach.discuss.iter().map(|(question, answer)| (question, answer)));
    let room = if items.len() == 2 { 0 } else { 2 };
    items.extend(open.take(room).map(|(question, answer)| Item::Explain(question, answer)));
    items.push(Item::Explain(lesson.ask.as_deref().unwrap_or(TAKEAWAY), &lesson.say));
    items.splice(1..1, stops.first().map(Item::Draw));
    render(stops.first(), &items)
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
        let heading = said("h2", "", format!("{number}. {}", self.question()));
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
                let words = tag("div", "", [stop.words(1)]).holding(asked).holding(rules(1));
                tag("section", "with-picture", [words, stop.picture(stop.event, SMALL)])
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
                let right = decided(question, stop.run).map(|index| &question.answers[index].text);
                let right = right.map_or(NONE_OF_THESE, |text| text.trim_end_matches('.'));
                said("p", "", format!("{right}. {}", question.why))
            }
            Item::Draw(stop) => stop.outcome(),
            Item::Explain(_, answer) => said("p", "", *answer),
        };
        tag("li", "asked", [said("p", "question", self.question()), answer])
    }
}

/// The hand-out of a lesson.
pub fn worksheet_page(lesson: &Lesson, shell: &Shell<'_>) -> String {
    let sides = with_items(lesson, &[], |stop, items| {
        let mut items = items.iter().zip(1..).map(|(item, number)| item.to_do(number));
        let name = tag("p", "because", [plain("Name"), tag("span", "rule", [])]);
        let title = tag("div", "side-head", [said("h1", "", &lesson.title), name]);
        let intro = tag("div", "prose", Prose { lesson, links: false }.blocks(&lesson.intro));
        let figure = stop.map(|stop| {
            let picture = stop.picture(stop.event, LARGE).with("preserveAspectRatio", "xMidYMin");
            let caption = said("figcaption", "quiet", HOW_TO_READ);
            tag("figure", "", [caption, tag("div", "", [picture])])
        });
        let front = tag("div", "side", [title, intro]).holding(stop.map(Stop::situation));
        [front.holding(figure).holding(items.next()), tag("div", "side", items)]
    });
    let link = |words, end| {
        said("a", "", words).with("href", format!("../lessons/{}{end}", lesson.stem()))
    };
    let print = said("button", "open", "Print").with("type", "button").with("id", "print");
    let ways = [
        print.with("hidden", ""),
        link("Teacher’s sheet", "-teacher.html#hand-out"),
        link("Read and print", ".html#read"),
        said("span", "", NOTE),
    ];
    let main = tag("main", "two-pages", [tag("p", "ways screen", ways)]).holding(sides);
    page(shell, &format!("Hand-out: {}", lesson.title), &lesson.hook, main)
}

/// The answers, under the hand-out's numbers. `runs` is indexed by variant.
pub(super) fn answers(lesson: &Lesson, runs: &[Option<Rc<Run>>]) -> Element {
    let list =
        with_items(lesson, runs, |_, items| tag("ol", "questions", items.iter().map(Item::answer)));
    tag("section", "leaf", [said("h2", "", ANSWERS), list]).with("id", "hand-out")
}
