//! A course with chapters: its cards on the start page, its own view, and the end of its core.

use lockscope_diagram::Element;
use lockscope_documents::markup::details;
use lockscope_documents::prose::{tag, text_tag};
use lockscope_lesson::Lesson;

use super::cards::{
    card, lesson_row, link_to, minutes, problem_link, section, title_link, tool_card,
    view_with_heading, with_picture,
};
use super::front::{COURSE, start_button};
use super::groups::path_card;
use super::{cases, challenges};
use crate::pages::areas::Areas;
use crate::pages::article_paths::ARTICLE;
use crate::pages::course::{Course, LearningPath, Tool};
use crate::pages::course_map::Chapter;

/// The view that follows the last chapter's core lesson.
pub(crate) const SUMMARY_ROUTE: &str = "#/learned";
pub(crate) const SUMMARY_TITLE: &str = "What you have learned";
const COURSE_ROUTE: &str = "#/lessons";

/// The chapters, each with its core lesson.
type Chapters<'c> = [(&'c Chapter, &'c Lesson)];

/// What the start page shows below its button: a card for each chapter, and the other areas.
pub fn overview(chapters: &Chapters<'_>, areas: &Areas<'_>) -> [Element; 2] {
    let cards = (1..)
        .zip(chapters)
        .map(|(number, (chapter, core))| core_card(&format!("{number}. {}", chapter.title), core));
    let article = areas.has_article.then(|| {
        card(
            link_to(ARTICLE),
            "Article",
            "The whole argument, and the SQL that fixes it",
            "10 min".into(),
        )
    });
    let others = [whole_course("The whole course")]
        .into_iter()
        .chain(article)
        .chain(ways_to_practise(areas));
    [tag("ol", "cards", cards), tag("ul", "lesson-list", others)]
}

/// The view *Course*.
pub fn view(
    course: &Course,
    chapters: &Chapters<'_>,
    lessons: &[&Lesson],
    paths: &[&LearningPath],
    areas: &Areas<'_>,
) -> Element {
    let cores = Vec::from_iter(chapters.iter().map(|(_, core)| *core));
    let lead = format!(
        "Each chapter has one core lesson. Take those first: together they need {}. The rest is optional.",
        minutes(&cores)
    );
    let mut view = view_with_heading(&COURSE_ROUTE[1..], COURSE, &lead);
    let heading = std::mem::take(&mut view.children);
    let is_placed = |lesson: &Lesson| {
        chapters
            .iter()
            .any(|(chapter, core)| core.id == lesson.id || chapter.lessons.contains(&lesson.id))
    };
    let rest = lessons.iter().copied().filter(|lesson| !is_placed(lesson)).map(lesson_row);
    // The teachers' view and the tools have the other paths.
    let paths = paths.iter().filter(|path| !path.present && path.door.is_none());
    view.holding([tag("div", "hero", heading).holding(start_button(course, lessons))])
        .holding((1..).zip(chapters).map(|(number, (own, core))| chapter(number, own, core, areas)))
        .holding(section("More lessons", "lesson-list", rest))
        .holding(section("Paths", "lesson-list", paths.map(|path| path_card(path, areas))))
        .holding(cases::way_in(areas.lessons))
}

fn chapter(number: usize, chapter: &Chapter, core: &Lesson, areas: &Areas<'_>) -> Element {
    let links = |ids: &[String]| {
        let found =
            ids.iter().filter_map(|id| areas.lessons.iter().find(|lesson| lesson.id == *id));
        Vec::from_iter(found.map(title_link))
    };
    let is_own = |id: &String| *id == core.id || chapter.lessons.contains(id);
    let problems =
        areas.problems.iter().filter(|problem| problem.lesson.as_ref().is_some_and(is_own));
    let list = |links: Vec<Element>| {
        tag("ul", "links", links.into_iter().map(|link| tag("li", "", [link])))
    };
    let folded = |title: &str, links: Vec<Element>| {
        let summary = format!("{title} ({})", links.len());
        (!links.is_empty()).then(|| details("", &summary, [list(links)]))
    };
    let deeper = Some(links(&chapter.lessons)).filter(|links| !links.is_empty());
    let more = tag(
        "div",
        "",
        deeper.into_iter().flat_map(|links| [text_tag("h3", "", "Go deeper"), list(links)]),
    )
    .holding(folded("Cases from real software", links(&chapter.cases)))
    .holding(folded("Problems: write it yourself", problems.map(problem_link).collect()));
    let heading = text_tag("h2", "", format!("{number}. {}", chapter.title));
    tag("section", "chapter", [heading, tag("ul", "cards", [core_card(&core.title, core)]), more])
}

/// `static/home.js` counts these cards' minutes for the learner's progress.
fn core_card(title: &str, core: &Lesson) -> Element {
    card(
        with_picture(core, false).with("data-minutes", core.minutes),
        title,
        &core.hook,
        minutes(&[core]),
    )
}

/// The view at the end of the core: what each chapter taught, and where to go on.
pub fn summary(chapters: &Chapters<'_>, areas: &Areas<'_>) -> Element {
    let points = chapters.iter().map(|(chapter, core)| {
        let link = Element { text: chapter.title.clone(), ..title_link(core) };
        tag("li", "", [link, text_tag("p", "", chapter.learned.as_ref().unwrap_or(&core.say))])
    });
    let ways = ways_to_practise(areas).chain([whole_course("The deeper lessons")]);
    view_with_heading(&SUMMARY_ROUTE[1..], SUMMARY_TITLE, "This is the end of the core.")
        .holding([tag("ol", "learned", points)])
        .holding(section("What next?", "cards", ways))
}

fn whole_course(title: &str) -> Element {
    card(
        link_to(COURSE_ROUTE),
        title,
        "Each chapter has further lessons, real cases and problems",
        String::new(),
    )
}

fn ways_to_practise(areas: &Areas<'_>) -> impl Iterator<Item = Element> {
    let challenges = areas.offers_challenges().then(|| {
        card(
            link_to("#/challenges"),
            challenges::TITLE,
            "Locks to break, and locks to write yourself",
            String::new(),
        )
    });
    let interview =
        areas.tools.contains(&Tool::Interview).then(|| tool_card(Tool::Interview, None));
    challenges.into_iter().chain(interview)
}
