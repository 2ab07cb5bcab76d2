//! Renders a lesson's questions as a worksheet with space to write, and a separate answer page.

use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_diagram::Element;
use lockscope_lesson::{Answer, Assertion, Beat, Lesson, Predict, anchor};
use lockscope_narrate as narrate;

use super::markup::section;
use super::prose::{Prose, plain, tag, text_tag};

const QUESTIONS: &str = "Questions";
const ANSWERS: &str = "Answers";
const QUESTIONS_NOTE: &str =
    "Tick one answer before you look at the run. Then say how sure you are and why.";
const HOW_SURE: &str = "How sure?";
const WHY: &str = "Why?";
const MEMORY: &str = "From memory";
/// The heading of the sentence to say in an interview.
pub const SAY: &str = "Say it";
/// The answer of a run that fits no offered answer.
const NONE_OF_THESE: &str = "none of these";

/// The confidence levels that a learner can tick.
const SURE: [&str; 3] = ["50 %", "70 %", "90 %"];

/// A lesson's predictions, each with the run that decides it.
pub struct PrintedQuestion<'l> {
    lesson: &'l Lesson,
    runs: Vec<Option<Rc<Run>>>,
}

impl<'l> PrintedQuestion<'l> {
    /// Finds the run for each prediction. `written` holds the already computed runs, by variant
    /// index.
    pub fn of(lesson: &'l Lesson, written: &[Option<Rc<Run>>]) -> PrintedQuestion<'l> {
        let run = |question: &Predict| {
            let place = lesson.variant_index(&question.variant)?;
            let there = written.get(place).cloned().flatten();
            let made = || lesson.compile(&question.variant, &[]).ok().map(|c| Rc::new(Run::of(c)));
            there.or_else(made)
        };
        PrintedQuestion { lesson, runs: lesson.predictions.iter().map(run).collect() }
    }

    /// The predictions with the runs that decide them.
    pub fn each(&self) -> impl Iterator<Item = (&'l Predict, Option<&Run>)> + '_ {
        self.lesson.predictions.iter().zip(self.runs.iter().map(|r| r.as_deref()))
    }

    /// The story up to its first question, then the predictions with tick boxes and blank lines.
    pub fn predictions(&self) -> Option<Element> {
        let known = self.each().map(|(question, run)| self.beats_before(question, run)).min()?;
        let prose = Prose { lesson: self.lesson, links: false };
        let story = self.lesson.beats[..known].iter().flat_map(|beat| prose.blocks(&beat.blocks));
        let asked = self.each().map(|(question, run)| {
            let answers = shuffled(self.lesson, question).map(|(_, a)| tick("li", &a.text));
            let sure = SURE.iter().map(|s| tick("span", s));
            tag("li", "asked", [])
                .holding(run.and_then(|run| self.place(question, run)))
                .holding([
                    text_tag("p", "question", &question.question),
                    tag("ul", "ticks", answers),
                    tag("p", "sure", [plain(HOW_SURE)]).holding(sure),
                    tag("p", "because", [plain(WHY), tag("span", "rule", [])]),
                ])
                .holding(lines(1))
        });
        Some(tag(
            "section",
            "paper worksheet",
            [
                tag("div", "prose", story),
                text_tag("h2", "", QUESTIONS),
                text_tag("p", "quiet", QUESTIONS_NOTE),
                tag("ol", "questions", asked),
            ],
        ))
    }

    /// How many beats of the story come before a question.
    fn beats_before(&self, question: &Predict, run: Option<&Run>) -> usize {
        let event = |line: &str| anchor(run?, line).ok();
        let (asked, shown) = (event(&question.at.text), event(&question.shown.text));
        let same_run = |beat: &Beat| beat.variant == question.variant;
        let before = |beat: &Beat| {
            event(&beat.at.text).is_some_and(|at| Some(at) <= asked && Some(at) < shown)
        };
        let story = self.lesson.story();
        match story.iter().rposition(|beat| same_run(beat) && before(beat)) {
            Some(last) => last + 1,
            None => story.iter().position(same_run).unwrap_or(0),
        }
    }

    /// The recall questions and the interviewer's question, with blank lines.
    pub fn recall(&self) -> Option<Element> {
        let questions =
            self.lesson.recall.iter().map(|item| &item.question).chain(&self.lesson.ask);
        let items: Vec<Element> = questions
            .map(|text| tag("li", "asked", [text_tag("p", "question", text)]).holding(lines(2)))
            .collect();
        let list = (!items.is_empty()).then(|| tag("ol", "questions", items))?;
        Some(section("paper", MEMORY, [list]))
    }

    /// Names the time and the run that a question refers to.
    fn place(&self, question: &Predict, run: &Run) -> Option<Element> {
        let event = anchor(run, &question.at.text).ok()?;
        let at = narrate::moment(run.record.events.get(event.0 as usize)?.at);
        let title = self.lesson.variant(&question.variant).map_or("", |v| v.title.as_str());
        Some(text_tag("p", "kicker", format!("Asked at {at} of the run “{title}”")))
    }

    /// The answer page: each run's result with its explanation, and the points to remember.
    pub fn answers(&self) -> Option<Element> {
        let Lesson { predictions, recall, ask, say, .. } = self.lesson;
        if predictions.is_empty() && recall.is_empty() && ask.is_none() {
            return None;
        }
        let decided = self.each().map(|(question, run)| {
            let words = text_tag("strong", "", the_run_says(question, run));
            tag("li", "", [tag("p", "", [words]), text_tag("p", "", &question.why)])
        });
        let remembered =
            tag("ol", "questions", recall.iter().map(|r| text_tag("li", "", &r.answer)));
        let answers = tag("div", "", [tag("ol", "questions", decided)])
            .holding(
                [text_tag("h3", "", MEMORY), remembered].into_iter().filter(|_| !recall.is_empty()),
            )
            .holding([
                text_tag("h3", "", ask.as_deref().unwrap_or(SAY)),
                text_tag("p", "say", say),
            ]);
        Some(section("leaf decided", ANSWERS, [answers]))
    }
}

/// A prediction's answers with their indices, in the order in which the page shows them.
pub fn shuffled<'q>(
    lesson: &Lesson,
    question: &'q Predict,
) -> impl Iterator<Item = (usize, &'q Answer)> {
    let index = lesson.predictions.iter().position(|other| other.id == question.id);
    let order = index.map(|index| lesson.answer_order(index)).unwrap_or_default();
    order.into_iter().map(|index| (index, &question.answers[index]))
}

/// The answer that comes true in a run, by its index.
pub fn decided(question: &Predict, run: &Run) -> Option<usize> {
    question.answers.iter().position(|answer| {
        Assertion::parse(&answer.when.text, run.names())
            .is_ok_and(|assertion| assertion.test(run).is_ok())
    })
}

fn tick(name: &'static str, text: &str) -> Element {
    tag(name, "", [tag("span", "box", []), plain(format!(" {text}"))])
}

fn lines(count: usize) -> impl Iterator<Item = Element> {
    std::iter::repeat_with(|| tag("div", "rule", [])).take(count)
}

/// The text of the answer that comes true, without its full stop.
pub fn right_answer<'q>(question: &'q Predict, run: Option<&Run>) -> &'q str {
    let right = run.and_then(|run| question.answers.get(decided(question, run)?));
    right.map_or(NONE_OF_THESE, |answer| answer.text.trim_end_matches('.'))
}

/// Introduces the answer that the run gives.
pub fn the_run_says(question: &Predict, run: Option<&Run>) -> String {
    format!("The run: {}.", right_answer(question, run))
}
