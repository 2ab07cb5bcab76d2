//! The cards, links and headings that the start page's views share.

use lockscope_core::run::Link;
use lockscope_diagram::Element;
use lockscope_documents::prose::{tag, text_tag};
use lockscope_lesson::Lesson;
use lockscope_problem::Problem;
use lockscope_state::problem::page_id;

use crate::pages::card_picture::{HEIGHT, WIDTH, card_picture_file};
use crate::pages::course::Tool;
use crate::pages::elements::link;
use crate::pages::teacher::TEACHER;
use crate::pages::worksheet::worksheet_file;

pub fn view_with_heading(fragment: &str, title: &str, lead: &str) -> Element {
    tag("div", "home-view", [heading(title, lead)]).with("id", fragment)
}

pub fn heading(title: &str, lead: &str) -> Element {
    tag("hgroup", "", [text_tag("h1", "", title).with("tabindex", "-1"), text_tag("p", "", lead)])
}

/// A list under a heading, or nothing if the list is empty.
pub fn section(title: &str, class: &str, items: impl Iterator<Item = Element>) -> Option<Element> {
    let list = tag("ol", class, items);
    (!list.children.is_empty()).then(|| tag("section", "", [text_tag("h2", "", title), list]))
}

pub fn lesson_card(lesson: &Lesson) -> Element {
    card(with_picture(lesson, false), &lesson.title, &lesson.hook, minutes(&[lesson]))
}

pub fn lesson_row(lesson: &Lesson) -> Element {
    card(lesson_link(lesson, false), &lesson.title, &lesson.hook, minutes(&[lesson]))
}

/// A card's link. The picture repeats the title, so a screen reader skips it.
/// It does not load lazily, because print would then leave it out.
pub fn with_picture(lesson: &Lesson, present: bool) -> Element {
    let picture = tag("img", "card-picture", []).with("fetchpriority", "low").with("alt", "");
    let picture = picture.with("width", WIDTH).with("height", HEIGHT);
    let picture = picture.with("src", card_picture_file(lesson));
    lesson_link(lesson, present).holding([picture])
}

/// A tool's card. `title` replaces the tool's own name.
pub fn tool_card(tool: Tool, title: Option<&str>) -> Element {
    let [hook, facts] = match tool {
        Tool::Advisor => {
            ["Get a design for your job, and what it guarantees", "A few questions, 3 min"]
        }
        Tool::Interview => {
            ["A short round of questions, or a plan for the evening", "With a cheat sheet"]
        }
        Tool::Sandbox => {
            ["Build your own scenario, or rebuild an incident", "Starts from an example"]
        }
    };
    card(link_to(tool.page()), title.unwrap_or(tool.title()), hook, facts.into())
}

pub fn link_to(address: &str) -> Element {
    tag("a", "", []).with("href", address)
}

/// `static/home.js` marks a solved problem.
pub fn problem_link(problem: &Problem) -> Element {
    let id = page_id(&problem.id);
    link(&problem.title, format!("lessons/{id}.html")).with("data-lesson", id)
}

/// An unlisted lesson. `static/home.js` shows it only to a reader who has finished it, and lets the
/// button go on with it.
pub fn unlisted(lesson: &Lesson) -> Element {
    let link = text_tag("a", "", &lesson.title).with("data-lesson", &lesson.id);
    tag("p", "unlisted links", [link]).with("hidden", "")
}

/// A lesson's title as a plain link.
pub fn title_link(lesson: &Lesson) -> Element {
    Element { text: lesson.title.clone(), ..lesson_link(lesson, false) }
}

pub fn card(link: Element, title: &str, hook: &str, facts: String) -> Element {
    let words = [
        text_tag("span", "card-title", title),
        text_tag("span", "card-hook", hook),
        text_tag("span", "card-facts", facts),
    ];
    tag("li", "", [link.with("class", "card-link").holding(words)])
}

/// The link names no edition, so it opens the newest.
pub fn lesson_link(lesson: &Lesson, present: bool) -> Element {
    let link = Link { lesson: lesson.id.clone(), present, ..Link::default() };
    let href = format!("lessons/{}", link.write_for_page());
    tag("a", "", []).with("href", href).with("data-lesson", &lesson.id)
}

/// The links to a lesson's hand-out and, if the site has it, to its teacher's sheet.
pub fn class_links(lesson: &Lesson) -> impl Iterator<Item = Element> {
    let sheet = labelled(link_to(&format!("lessons/{}-teacher.html", lesson.id)), TEACHER, lesson);
    let hand_out = labelled(link_to(&worksheet_file(lesson)), "Hand-out", lesson);
    [hand_out].into_iter().chain(lesson.has_teacher_sheet().then_some(sheet))
}

/// Many links share their text, so a screen reader also gets the lesson's title.
pub fn labelled(link: Element, text: &str, lesson: &Lesson) -> Element {
    Element { text: text.into(), ..link }.with("aria-label", format!("{text}: {}", lesson.title))
}

pub fn length(lessons: &[&Lesson]) -> String {
    let noun = if lessons.len() == 1 { "lesson" } else { "lessons" };
    format!("{} {noun}, {}", lessons.len(), minutes(lessons))
}

pub fn minutes(lessons: &[&Lesson]) -> String {
    format!("{} min", lessons.iter().map(|lesson| lesson.minutes).sum::<u32>())
}
