//! The lists of a course without chapters, and the view of a learning path.

use lockscope_diagram::Element;
use lockscope_documents::prose::tag;
use lockscope_lesson::Lesson;

use super::cards::{
    card, class_links, length, lesson_card, lesson_link, link_to, minutes, section, tool_card,
    view_with_heading, with_picture,
};
use super::{cases, challenges};
use crate::pages::areas::Areas;
use crate::pages::course::{Course, Group, LearningPath, Tool};

/// The groups, paths, cases and problems, below the start page's button.
pub fn sections(
    course: &Course,
    paths: &[&LearningPath],
    lessons: &[&Lesson],
    areas: &Areas<'_>,
) -> Vec<Element> {
    let &Areas { tools, problems, .. } = areas;
    let doors = paths.iter().map(|path| match path.door.filter(|tool| tools.contains(tool)) {
        Some(tool) => tool_card(tool, Some(&path.title)),
        None => path_card(path, areas),
    });
    let (with_lessons, with_tools): (Vec<_>, Vec<_>) =
        course.groups.iter().partition(|group| !group.among(lessons).is_empty());
    let section_of = |group| group_section(group, lessons, tools, false);
    let mut groups = with_lessons.into_iter().filter_map(section_of);
    let is_grouped = |lesson: &Lesson| course.groups.iter().any(|g| g.lessons.contains(&lesson.id));
    let rest: Vec<_> = lessons.iter().copied().filter(|lesson| !is_grouped(lesson)).collect();
    let rest_title = if rest.len() == lessons.len() { "Lessons" } else { "More lessons" };
    let mut all = Vec::from_iter(groups.next());
    all.extend((!paths.is_empty()).then(|| tag("ul", "doors", doors)));
    all.extend(groups);
    all.extend(section(rest_title, "cards", rest.into_iter().map(lesson_card)));
    all.extend(cases::way_in(areas.lessons));
    all.extend(challenges::problem_section(problems));
    all.extend(with_tools.into_iter().filter_map(section_of));
    all
}

pub fn path_card(path: &LearningPath, areas: &Areas<'_>) -> Element {
    let newest = Vec::from_iter(areas.lessons.iter().filter(|one| one.newest_edition.is_none()));
    let link = link_to(&format!("#/path/{}", path.id));
    card(link, &path.title, &path.hook, length(&path.required(&newest)))
}

/// The group's lessons and tools: as cards, or as a list if the group is compact.
fn group_section(
    group: &Group,
    lessons: &[&Lesson],
    tools: &[Tool],
    present: bool,
) -> Option<Element> {
    let (class, link): (_, fn(&Lesson, bool) -> Element) =
        if group.compact { ("lesson-list", lesson_link) } else { ("cards", with_picture) };
    let item = |lesson: &Lesson| {
        let more = class_links(lesson).filter(|_| present && !group.compact);
        card(link(lesson, present), &lesson.title, &lesson.hook, minutes(&[lesson]))
            .holding(more.map(|a| a.with("class", "card-more")))
    };
    let tools =
        group.tools.iter().filter(|tool| tools.contains(tool)).map(|tool| tool_card(*tool, None));
    let items = group.among(lessons).into_iter().map(item).chain(tools);
    section(&group.title, class, items)
}

pub fn path_view(path: &LearningPath, lessons: &[&Lesson], tools: &[Tool]) -> Element {
    let groups =
        path.groups.iter().filter_map(|group| group_section(group, lessons, tools, path.present));
    let optional = path.groups.iter().filter(|group| group.optional);
    let more = match optional.map(|group| group.among(lessons).len()).sum() {
        0_usize => String::new(),
        count => format!(". Optional lessons: {count}"),
    };
    let lead = format!("{}{more}. {}", length(&path.required(lessons)), path.lead);
    view_with_heading(&format!("/path/{}", path.id), &path.title, &lead).holding(groups)
}
