//! The model answers: their page, and the parts of each that the interview room shows too.

use lockscope_core::run::Link;
use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::markup::details;
use lockscope_documents::prose::address;
use lockscope_lesson::Lesson;

use super::interview::{Interview, Question, Section};
use super::lesson_run::lesson_named;
use super::plan::Plan;
use crate::pages::elements::link;
use crate::pages::static_page::{Shell, page};

pub(super) const ANSWERS: &str = "Model answers";
pub(super) const MORE: &str = "More questions";
const INDEX: &str = "index-of-answers";
const ABOUT: &str = "The answers to an interviewer’s questions, with their follow-ups.";

/// What an answer is made from.
pub struct Answers<'a> {
    pub interview: &'a Interview,
    pub plan: &'a Plan,
    pub lessons: &'a [Lesson],
}

impl Answers<'_> {
    /// The page. The questions for tonight come first.
    pub fn page(&self, table: Option<Element>, shell: &Shell<'_>) -> Result<String, String> {
        let mut sides = Vec::new();
        for group in self.interview.groups().into_iter().filter(|group| !group.is_empty()) {
            let entries: Result<Vec<_>, _> = group.iter().map(|one| self.entry(one)).collect();
            sides.push(tag("div", "entries", entries?));
        }
        let mut questions = Vec::from_iter(&self.interview.questions);
        questions.sort_by_key(|question| question.name().to_lowercase());
        let index = questions
            .into_iter()
            .map(|question| tag("li", "", [link(question.name(), format!("#{}", question.id))]));
        let index = tag("nav", "answer-index screen", [tag("ul", "", index)]);
        let top =
            [text_tag("h1", "", ANSWERS), index.with("id", INDEX).with("aria-label", "Index")];
        let mut sides = sides.into_iter();
        let main = tag("main", "tool cheat-sheet has-answers", top).holding(sides.next());
        let more = sides.map(|side| tag("div", "more-answers", [text_tag("h2", "", MORE), side]));
        Ok(page(shell, ANSWERS, ABOUT, main.holding(table).holding(more)))
    }

    fn entry(&self, question: &Question) -> Result<Element, String> {
        let back = link("Back to the index", format!("#{INDEX}"));
        let parts = [
            text_tag("h2", "", &question.text),
            text_tag("p", "", &question.answer),
            self.explanation(question, "h3")?,
            follow_ups(question),
            self.links(question)?.holding([tag("li", "", [back])]),
        ];
        Ok(tag("article", "", parts).with("id", &question.id))
    }

    /// The answer's picture and its sections, whose titles are of the rank `heading`.
    pub(super) fn explanation(
        &self,
        question: &Question,
        heading: &'static str,
    ) -> Result<Element, String> {
        let mut diagrams = self.interview.diagrams().filter(|diagram| diagram.id.is_some());
        let diagram = diagrams.find(|diagram| diagram.id == question.diagram);
        let picture = diagram.map(|diagram| diagram.picture(self.lessons)).transpose()?;
        let sections = question.sections.iter().map(|Section { title, text, code }| {
            let code = code.as_ref().map(|code| text_tag("pre", "", code.trim_end()));
            tag("div", "", [text_tag(heading, "", title), text_tag("p", "", text)]).holding(code)
        });
        let also = (!question.also.is_empty()).then(|| {
            text_tag("p", "quiet", format!("Also asked as: {}.", question.also.join(", ")))
        });
        Ok(tag("div", "explanation", picture).holding(sections).holding(also))
    }

    /// Links to the question's run, its code and its `see` page, as far as the site has them.
    pub(super) fn links(&self, question: &Question) -> Result<Element, String> {
        let lesson = lesson_named(self.lessons, &question.lesson)?;
        let part =
            Link { lesson: lesson.id.clone(), part: question.part.clone(), ..Link::default() };
        let run = link(
            format!("The run: {}", lesson.title),
            format!("lessons/{}", address(lesson, part)),
        );
        let note = question.note.iter().map(|note| text_tag("span", "quiet", format!(" {note}")));
        let code = question.code.iter().map(|page| ("The code", page));
        let see = question.see.iter().map(|reading| (&*reading.title, &reading.page));
        let pages = code.chain(see).filter(|(_, page)| self.plan.has_page(page));
        let pages = pages.map(|(title, to)| tag("li", "", [link(title, to)]));
        Ok(tag("ul", "further-reading", [tag("li", "", [run]).holding(note)]).holding(pages))
    }
}

/// The interviewer's next questions, each with its folded answer.
pub(super) fn follow_ups(question: &Question) -> Element {
    let folds = question
        .follow_ups
        .iter()
        .map(|next| details("", &next.text, [text_tag("p", "", &next.answer)]));
    tag("div", "follow-ups", folds)
}
