//! The top of the start page: the playground, and the button that starts the course.

use lockscope_diagram::Element;
use lockscope_documents::prose::{tag, text_tag};
use lockscope_lesson::Lesson;
use lockscope_playground::{Play, markup};
use lockscope_state::strings::playground::TO_ARTICLE;

use super::cards::{heading, lesson_link};
use crate::pages::article_paths::ARTICLE;
use crate::pages::course::{Course, Start};
use crate::pages::elements::link;
use crate::pages::still_playground::still_playground;

const TITLE: &str = "Break a distributed lock";
const LEAD: &str = "Pause a client or partition the network. Does the lock still protect the data?";
pub const COURSE: &str = "Course";
const PLAYGROUND: &str = "Playground";

/// The course's start, if the site has its lesson.
fn start_of<'c>(course: &'c Course, lessons: &[&'c Lesson]) -> Option<(&'c Start, &'c Lesson)> {
    let start = course.start.as_ref()?;
    Some((start, lessons.iter().find(|lesson| lesson.id == start.lesson)?))
}

/// The button for a first visit. `static/home.js` makes it continue where the learner stopped. The
/// first lesson is used if the course's start lesson is missing.
pub fn start_button(course: &Course, lessons: &[&Lesson]) -> Option<Element> {
    let (lesson, text, part) = match start_of(course, lessons) {
        Some((start, lesson)) => (lesson, start.button.clone(), start.after_story.as_ref()),
        None => {
            let first = lessons.iter().min_by_key(|lesson| course.place_of(&lesson.id))?;
            (*first, format!("Start with “{}”", first.title), None)
        }
    };
    let button =
        Element { text, ..lesson_link(lesson, false) }.with("class", "primary start-button");
    Some(part.into_iter().fold(button, |button, part| button.with("data-after-story", part)))
}

/// The top of the first view, without the lists that follow its button.
pub fn hero(
    course: &Course,
    lessons: &[&Lesson],
    playground: Option<&Play>,
    has_article: bool,
) -> Element {
    let lead = start_of(course, lessons).map_or(LEAD, |(start, _)| &start.lead);
    let button = start_button(course, lessons);
    let links = course.links.iter().map(|own| link(&own.title, &own.url));
    let links = (!course.links.is_empty()).then(|| tag("p", "course-links", links));
    let title = course.title.as_deref().unwrap_or(TITLE);
    let lead = course.lead.as_deref().unwrap_or(lead);
    let Some(play) = playground else {
        let article = link(TO_ARTICLE, ARTICLE);
        let heading =
            heading(title, lead).holding(has_article.then(|| tag("p", "to-article", [article])));
        return tag("div", "hero", [heading]).holding(button).holding(links);
    };
    let heading = [
        text_tag("h1", "", title).with("tabindex", "-1"),
        markup::lead(lead, has_article.then_some(ARTICLE)),
    ];
    // The program draws the heading again, and takes its words from these attributes.
    let playground = tag("section", "", still_playground(play, heading))
        .with("id", "playground")
        .with("aria-label", PLAYGROUND)
        .with("data-title", title)
        .with("data-lead", lead)
        .with("data-story", play.scenario_name());
    let playground =
        if has_article { playground.with("data-article", ARTICLE) } else { playground };
    let title = text_tag("h2", "course-title", COURSE).with("tabindex", "-1");
    // Without chapters, the course has no view of its own, so its address leads here.
    let has_view = !course.chapters_among(lessons).is_empty();
    let course = if has_view { title } else { title.with("id", "/lessons") };
    tag(
        "div",
        "with-playground",
        [playground, tag("div", "hero", [course]).holding(button).holding(links)],
    )
}
