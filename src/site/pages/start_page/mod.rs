//! Renders the views of the start page. Each has a file of its own, and `cards.rs` has what they
//! share.
//!
//! The page works without scripts. A view's id is its URL fragment, so `:target` selects it.

mod cards;
mod cases;
mod challenges;
mod chapters;
mod class_plans;
mod front;
mod groups;
mod teachers;

use lockscope_diagram::tag;
use lockscope_lesson::Lesson;
use lockscope_playground::Play;

use super::areas::Areas;
use super::course::{Course, Tool};
use super::html::html;
pub(crate) use chapters::{SUMMARY_ROUTE, SUMMARY_TITLE};

/// The HTML of all views. Outdated editions are not listed.
pub fn start_page(course: &Course, lessons: &[Lesson], tools: &[Tool]) -> String {
    let has_challenges = !course.challenges_among(lessons).is_empty();
    let areas = Areas { lessons, tools, problems: &[], has_article: false, has_challenges };
    start_page_of(course, &areas, None)
}

/// The HTML of the start page's views.
pub(crate) fn start_page_of(
    course: &Course,
    areas: &Areas<'_>,
    playground: Option<&Play>,
) -> String {
    let (cases, lessons): (Vec<_>, Vec<_>) = areas
        .lessons
        .iter()
        .filter(|lesson| lesson.newest_edition.is_none())
        .partition(|lesson| lesson.report.is_some());
    let paths =
        Vec::from_iter(course.paths.iter().filter(|path| !path.required(&lessons).is_empty()));
    let listed = Vec::from_iter(
        lessons.iter().copied().filter(|lesson| !course.unlisted.contains(&lesson.id)),
    );
    let front =
        tag("div", "home-view", [front::hero(course, &listed, playground, areas.has_article)]);
    let unlisted = lessons.iter().filter(|lesson| course.unlisted.contains(&lesson.id));
    let unlisted = unlisted.map(|lesson| cards::unlisted(lesson));
    let mut views = match &course.chapters_among(&listed)[..] {
        [] => {
            let groups = groups::sections(course, &paths, &listed, areas);
            vec![front.holding(groups).holding(unlisted)]
        }
        all => vec![
            front.holding(chapters::overview(all, areas)),
            chapters::view(course, all, &listed, &paths, areas).holding(unlisted),
            chapters::summary(all, areas),
        ],
    };
    views.extend(challenges::view(course, areas));
    views.extend(paths.iter().map(|path| groups::path_view(path, &lessons, areas.tools)));
    views.push(cases::view(course, &cases));
    views.push(teachers::view(course, &paths, &listed, &cases, areas));
    views.iter().map(html).collect()
}
