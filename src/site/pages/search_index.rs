//! Builds the search index from the articles, lessons, cases and interview questions.
//! `static/matching.js` searches it.

use lockscope_lesson::{Block, Lesson};
use lockscope_state::story::script::Content;
use lockscope_state::strings::work_file::MY_WORK;
use serde::Serialize;

use super::course::{Course, SearchWords, Tool};
use super::report::ABOUT;
use super::tools::{CHEAT_SHEET, Interview};
use crate::article::Article;

/// The index's file in the site.
pub(crate) const SEARCH_INDEX: &str = "search.json";

const SUMMARY: &str = "Summary";

#[derive(Serialize)]
struct Index<'c> {
    #[serde(flatten)]
    words: &'c SearchWords,
    pages: Vec<Page>,
}

/// What a search lists once.
#[derive(Serialize)]
struct Page {
    /// `lesson`, `case`, `challenge`, `question`, `article` or `page`.
    kind: &'static str,
    title: String,
    file: String,
    /// The software that a case is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    about: Option<String>,
    /// The questions that the page answers, or the symptom of a case. A query often resembles them.
    asks: String,
    /// The first one is the opening, whose heading is the page's title.
    passages: Vec<Passage>,
}

/// Words that have an address of their own.
#[derive(Serialize)]
struct Passage {
    heading: String,
    /// The fragment of the address, without `#`.
    at: String,
    text: String,
    /// `deeper` or `source`, for words outside the story.
    #[serde(skip_serializing_if = "Option::is_none")]
    aside: Option<&'static str>,
}

impl Passage {
    fn new(heading: &str, at: String, texts: impl IntoIterator<Item = String>) -> Passage {
        let text = Vec::from_iter(texts).join(" ");
        let text = Vec::from_iter(text.split_whitespace()).join(" ");
        Passage { heading: heading.into(), at, text, aside: None }
    }
}

/// The index as JSON. `lessons` are the newest editions.
pub(crate) fn search_index(
    course: &Course,
    lessons: &[Lesson],
    tools: &[Tool],
    interview: Option<&Interview>,
    articles: &[Article],
    has_quiz: bool,
) -> String {
    let challenges = course.challenges_among(lessons).into_iter().map(|(challenge, task)| {
        let address = challenge.link(lessons).write_for_page();
        let (file, at) = address.split_once('#').unwrap_or_default();
        let (words, at) = ([challenge.about.clone(), task.goal.clone()], at.into());
        let page = other_page(&challenge.name, &format!("lessons/{file}"), "challenge");
        Page { kind: "challenge", passages: vec![Passage::new(&challenge.name, at, words)], ..page }
    });
    let lessons = lessons.iter().map(|lesson| Page {
        kind: if lesson.report.is_some() { "case" } else { "lesson" },
        title: lesson.title.clone(),
        file: format!("lessons/{}.html", lesson.id),
        about: course.software_of(lesson).map(|software| software.label()),
        asks: asks(lesson),
        passages: passages(lesson),
    });
    let others = [
        tools.contains(&Tool::Advisor).then(|| {
            other_page(
                Tool::Advisor.title(),
                Tool::Advisor.page(),
                "Which lock should I choose, and do I need one? Get a design, its code and a statement of its guarantees.",
            )
        }),
        has_quiz.then(|| {
            other_page(
                "Quiz",
                "lessons/quiz.html",
                "Test yourself with ten questions on runs that you have not seen.",
            )
        }),
        interview
            .map(|_| other_page("Cheat sheet", CHEAT_SHEET, "A summary to print, for revision.")),
        Some(other_page("About Lockscope", ABOUT, "Its version and licence, how it is checked, and how to report a mistake.")),
        Some(other_page(
            MY_WORK,
            "lessons/my-work.html",
            "Save your progress to a file, as a backup or for another browser.",
        )),
    ];
    let pages = lessons
        .chain(challenges)
        .chain(articles.iter().map(article_page))
        .chain(others.into_iter().flatten())
        .chain(interview.into_iter().flat_map(questions))
        .collect();
    // Only texts and lists go in, so this cannot fail.
    serde_json::to_string(&Index { words: &course.search, pages }).unwrap_or_default()
}

/// Joins a lesson's symptom, hook and interview question for the index's `asks` field.
fn asks(lesson: &Lesson) -> String {
    let symptom = lesson.report.iter().map(|report| report.symptom.as_str());
    Vec::from_iter(symptom.chain([lesson.hook.as_str()]).chain(lesson.ask.as_deref())).join(" ")
}

fn article_page(Article { page, text, .. }: &Article) -> Page {
    let mut heading = &text.title;
    let passages = text.sections.iter().enumerate().map(|(index, section)| {
        if !section.title.is_empty() {
            heading = &section.title;
        }
        match index {
            0 => Passage::new(heading, String::new(), [text.about.clone(), section.plain_text()]),
            _ => Passage::new(heading, section.id.clone(), [section.plain_text()]),
        }
    });
    let page = other_page(&text.title, page, &text.about);
    Page { kind: "article", passages: passages.collect(), ..page }
}

fn other_page(title: &str, file: &str, about: &str) -> Page {
    let passages = vec![Passage::new(title, String::new(), [about.into()])];
    Page {
        kind: "page",
        title: title.into(),
        file: file.into(),
        about: None,
        asks: about.into(),
        passages,
    }
}

/// Predictions stay out, because a hit would give their answers away.
fn passages(lesson: &Lesson) -> Vec<Passage> {
    let slide = |content: Content| format!("part={}", content.id(lesson));
    let prose = |blocks: &[Block]| Vec::from_iter(blocks.iter().map(Block::plain_text));
    let report = lesson.report.iter().map(|report| report.symptom.clone());
    let thread = lesson.report.iter().map(|report| report.thread.clone());
    let opening = report.chain([lesson.hook.clone()]).chain(prose(&lesson.intro)).chain(thread);
    let mut all = vec![Passage::new(&lesson.title, String::new(), opening)];
    all.extend(lesson.beats.iter().enumerate().map(|(index, beat)| Passage {
        aside: beat.deeper.then_some("deeper"),
        ..Passage::new(&beat.title, slide(Content::Part(index)), prose(&beat.blocks))
    }));
    all.extend(lesson.debate.iter().enumerate().map(|(index, point)| {
        Passage::new(&point.title, slide(Content::Point(index)), [point.claim.clone()])
    }));
    let summary = lesson
        .ask
        .iter()
        .chain([&lesson.say])
        .cloned()
        .chain(prose(&Vec::from(lesson.remember.clone())));
    all.push(Passage::new(SUMMARY, slide(Content::End), summary));
    all.extend(lesson.evidence.iter().map(|source| {
        let words = [source.says.clone(), source.place.clone()];
        let passage = Passage::new("", format!("evidence-{}", source.id), words);
        Passage { aside: Some("source"), ..passage }
    }));
    all
}

fn questions(interview: &Interview) -> impl Iterator<Item = Page> {
    interview.questions.iter().map(|question| {
        let at = format!("{}/answer", question.id);
        let answer = [&question.answer, &question.weak].into_iter().chain(&question.points);
        let answer =
            Passage::new(&question.text, at.clone(), answer.chain(&question.also).cloned());
        let sections = question.sections.iter();
        let sections = sections.map(|one| Passage::new(&one.title, at.clone(), [one.text.clone()]));
        let follow_ups = question.follow_ups.iter();
        let follow_ups =
            follow_ups.map(|next| Passage::new(&next.text, at.clone(), [next.answer.clone()]));
        Page {
            kind: "question",
            title: question.text.clone(),
            file: Tool::Interview.page().into(),
            about: None,
            asks: question.also.join(", "),
            passages: [answer].into_iter().chain(sections).chain(follow_ups).collect(),
        }
    })
}
