//! Renders the views of the start page: lessons, learning paths, cases and material for teachers.
//!
//! The page works without scripts. A view's id is its URL fragment, so `:target` selects it.

use lockscope_core::run::Link;
use lockscope_diagram::Element;
use lockscope_documents::prose::{tag, text_tag};
use lockscope_homework::{self as homework, strings};
use lockscope_lesson::Lesson;
use lockscope_playground::{Play, markup};
use lockscope_problem::Problem;
use lockscope_state::problem::page_id;
use lockscope_state::strings::playground::TO_ARTICLE;

use super::areas::Areas;
use super::article_paths::ARTICLE;
use super::card_picture::{HEIGHT, WIDTH, card_picture_file};
use super::course::{Course, Group, LearningPath, Tool};
use super::html::html;
use super::still_playground::still_playground;
use super::teacher::TEACHER;
use super::worksheet::worksheet_file;

const TITLE: &str = "Break a distributed lock";
const LEAD: &str = "Pause a client or partition the network. Does the lock still protect the data?";
const CASES: &str = "Cases from real software";
const CASES_HOOK: &str = "Public bug reports and incidents, retold as runs that you can change.";
const CASES_LEAD: &str = "Each case retells a public bug report, incident or question as a run \
    that you can change. The cases are grouped by cause.";
const TEACHERS_LEAD: &str = "The hand-out has two pages of questions for students. The teacher’s \
    sheet has what to say, and the answers. “Read and print” is the whole lesson as text. In a \
    lesson, “Share” copies it for a course page.";
const PROBLEMS: &str = "Write the lock yourself";
const PROBLEMS_LEAD: &str = "You write a few lines, and an adversary attacks them with pauses, \
    crashes and lost messages.";
const COURSE: &str = "The course";
const PLAYGROUND: &str = "Playground";
const PRESENT: &str = "Present";
const READ: &str = "Read and print";

/// The HTML of all views. Outdated editions are not listed.
pub fn start_page(course: &Course, lessons: &[Lesson], tools: &[Tool]) -> String {
    start_page_with(course, lessons, tools, &[], None)
}

/// Like [`start_page`], with problems, and with the first moment of a playground at the top.
pub fn start_page_with(
    course: &Course,
    lessons: &[Lesson],
    tools: &[Tool],
    problems: &[Problem],
    playground: Option<&Play>,
) -> String {
    start_page_of(course, &Areas { lessons, tools, problems, has_article: false }, playground)
}

/// The HTML of the start page's views: lessons, learning paths, cases and teachers.
pub(crate) fn start_page_of(
    course: &Course,
    areas: &Areas<'_>,
    playground: Option<&Play>,
) -> String {
    let &Areas { lessons, tools, problems, has_article } = areas;
    let (cases, lessons): (Vec<_>, Vec<_>) = lessons
        .iter()
        .filter(|lesson| lesson.newest_edition.is_none())
        .partition(|lesson| lesson.report.is_some());
    let paths: Vec<_> = course.paths.iter().filter(|p| !p.required(&lessons).is_empty()).collect();
    let hero = hero(course, &lessons, playground, has_article);
    let mut views = vec![lessons_view(hero, course, &paths, &lessons, areas)];
    views.extend(paths.iter().map(|path| path_view(path, &lessons, tools)));
    views.extend([cases_view(course, &cases), teachers_view(&paths, &lessons, &cases, problems)]);
    views.iter().map(html).collect()
}

fn lessons_view(
    hero: Element,
    course: &Course,
    paths: &[&LearningPath],
    lessons: &[&Lesson],
    areas: &Areas<'_>,
) -> Element {
    let &Areas { tools, problems, .. } = areas;
    let doors = paths.iter().map(|path| {
        if let Some(tool) = path.door.filter(|tool| tools.contains(tool)) {
            return card(
                tool_link(tool),
                &path.title,
                tool_words(tool)[1],
                tool_words(tool)[2].into(),
            );
        }
        path_card(path, lessons)
    });
    let (with_lessons, with_tools): (Vec<_>, Vec<_>) =
        course.groups.iter().partition(|group| !group.among(lessons).is_empty());
    let section_of = |group| group_section(group, lessons, tools, lesson_card);
    let mut groups = with_lessons.into_iter().filter_map(section_of);
    let is_grouped = |lesson: &Lesson| course.groups.iter().any(|g| g.lessons.contains(&lesson.id));
    let rest: Vec<_> = lessons.iter().copied().filter(|lesson| !is_grouped(lesson)).collect();
    let rest_title = if rest.len() == lessons.len() { "Lessons" } else { "More lessons" };
    tag("div", "home-view", [hero])
        .holding(groups.next())
        .holding((!paths.is_empty()).then(|| tag("ul", "doors", doors)))
        .holding(groups)
        .holding(section(rest_title, "cards", rest.into_iter().map(lesson_card)))
        .holding(cases_section(areas.lessons))
        .holding(problem_section(problems))
        .holding(with_tools.into_iter().filter_map(section_of))
}

fn path_card(path: &LearningPath, lessons: &[&Lesson]) -> Element {
    let link = tag("a", "", []).with("href", format!("#/path/{}", path.id));
    card(link, &path.title, &path.hook, length(&path.required(lessons)))
}

/// The group's lessons and tools: as cards, or as a list if the group is compact.
fn group_section(
    group: &Group,
    lessons: &[&Lesson],
    tools: &[Tool],
    lesson_card: fn(&Lesson) -> Element,
) -> Option<Element> {
    let (class, item): (_, fn(&Lesson) -> Element) =
        if group.compact { ("lesson-list", lesson_row) } else { ("cards", lesson_card) };
    let items = group.among(lessons).into_iter().map(item).chain(tool_cards(group, tools));
    section(&group.title, class, items)
}

/// The section that links to the list of cases, if the site has any.
fn cases_section(all: &[Lesson]) -> Option<Element> {
    let count = all.iter().filter(|lesson| lesson.report.is_some()).count();
    let facts = format!("{count} {}", if count == 1 { "case" } else { "cases" });
    let link = tag("a", "", []).with("href", "#/cases");
    section(
        "What has gone wrong for others",
        "lesson-list",
        (count > 0).then(|| card(link, CASES, CASES_HOOK, facts)).into_iter(),
    )
}

/// `static/home.js` marks the solved ones.
fn problem_section(problems: &[Problem]) -> Option<Element> {
    let item = |problem: &Problem| {
        let id = page_id(&problem.id);
        let link = text_tag("a", "", &problem.title).with("href", format!("lessons/{id}.html"));
        tag("li", "", [link.with("data-lesson", id)])
    };
    let mut section = section(PROBLEMS, "problems", problems.iter().map(item))?;
    section.children.insert(1, text_tag("p", "problems-lead", PROBLEMS_LEAD));
    Some(section)
}

/// The heading, the main button and the playground.
/// The first lesson stands in if the course names none that exists.
fn hero(
    course: &Course,
    lessons: &[&Lesson],
    playground: Option<&Play>,
    has_article: bool,
) -> Element {
    let start = course
        .start
        .as_ref()
        .and_then(|start| Some((start, *lessons.iter().find(|lesson| lesson.id == start.lesson)?)));
    let (lead, button) = match start {
        Some((start, lesson)) => (start.lead.as_str(), Some((lesson, start.button.clone()))),
        None => (LEAD, lessons.first().map(|l| (*l, format!("Start with “{}”", l.title)))),
    };
    let button = button.map(|(lesson, text)| {
        Element { text, ..lesson_link(lesson, false) }.with("class", "start-button")
    });
    let links =
        course.links.iter().map(|link| text_tag("a", "", &link.title).with("href", &link.url));
    let links = (!course.links.is_empty()).then(|| tag("p", "course-links", links));
    let title = course.title.as_deref().unwrap_or(TITLE);
    let lead = course.lead.as_deref().unwrap_or(lead);
    let Some(play) = playground else {
        let article = text_tag("a", "", TO_ARTICLE).with("href", ARTICLE);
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
        .with("data-lead", lead);
    let playground =
        if has_article { playground.with("data-article", ARTICLE) } else { playground };
    let course =
        text_tag("h2", "course-title", COURSE).with("id", "/lessons").with("tabindex", "-1");
    tag(
        "div",
        "with-playground",
        [playground, tag("div", "hero", [course]).holding(button).holding(links)],
    )
}

fn path_view(path: &LearningPath, lessons: &[&Lesson], tools: &[Tool]) -> Element {
    let card = if path.present { class_card } else { lesson_card };
    let groups = path.groups.iter().filter_map(|group| group_section(group, lessons, tools, card));
    let optional = path.groups.iter().filter(|group| group.optional);
    let more = match optional.map(|group| group.among(lessons).len()).sum() {
        0_usize => String::new(),
        count => format!(". Optional lessons: {count}"),
    };
    let lead = format!("{}{more}. {}", length(&path.required(lessons)), path.lead);
    view(&format!("/path/{}", path.id), &path.title, &lead).holding(groups)
}

/// A case stands under the first cause that names it. `static/home.js` adds the filter.
fn cases_view(course: &Course, cases: &[&Lesson]) -> Element {
    let lead = if cases.is_empty() { "This site has no reported cases." } else { CASES_LEAD };
    let mut view = view("/cases", CASES, lead);
    let card = |case: &Lesson| case_card(course, case);
    let mut rest = cases.to_vec();
    for cause in &course.causes {
        let named = cause.cases.iter().filter_map(|id| {
            let index = rest.iter().position(|case| case.id == *id)?;
            Some(rest.remove(index))
        });
        view.children.extend(section(&cause.title, "cards", named.filter_map(card)));
    }
    let rest_title = if rest.len() == cases.len() { "All cases" } else { "Other causes" };
    view.holding(section(rest_title, "cards", rest.into_iter().filter_map(card)))
}

fn case_card(course: &Course, case: &Lesson) -> Option<Element> {
    let (report, software) = (case.report.as_ref()?, course.software_of(case)?);
    let words = [
        text_tag("span", "card-title", &case.title),
        text_tag("b", "", software.label()),
        text_tag("span", "card-hook", &report.symptom),
        text_tag("span", "card-facts", &report.thread),
    ];
    let link = lesson_link(case, false).with("class", "card-link").holding(words);
    Some(tag("li", "", [link]).with("data-system", software.system.unwrap_or_default()))
}

fn teachers_view(
    paths: &[&LearningPath],
    lessons: &[&Lesson],
    cases: &[&Lesson],
    problems: &[Problem],
) -> Element {
    let in_class = paths.iter().filter(|path| path.present).map(|path| path_card(path, lessons));
    let mut all = lessons.iter().chain(cases);
    let has_tasks = !problems.is_empty() || all.clone().any(|lesson| !lesson.tasks.is_empty());
    let has_homework = has_tasks && all.all(|lesson| lesson.id != homework::PAGE);
    let row = |lesson: &Lesson| {
        let title = Element { text: lesson.title.clone(), ..lesson_link(lesson, false) };
        tag("li", "", [title.with("class", "material-title")])
    };
    let lessons = lessons.iter().map(|lesson| {
        row(lesson).holding([
            labelled(lesson_link(lesson, true), PRESENT, lesson),
            hand_out_link(lesson),
            teacher_link(lesson),
            labelled(text_link(lesson), READ, lesson),
        ])
    });
    let cases = cases.iter().map(|case| row(case).holding([labelled(text_link(case), READ, case)]));
    view("/teachers", "For teachers", TEACHERS_LEAD)
        .holding(section("On the projector", "cards", in_class))
        .holding(homework_section().filter(|_| has_homework))
        .holding(section("Lessons", "material", lessons))
        .holding(section("Reported cases", "material", cases))
}

fn homework_section() -> Option<Element> {
    let link = |view| {
        tag("a", "", []).with("href", format!("lessons/{}.html#view={view}", homework::PAGE))
    };
    let cards = [
        card(link("set"), strings::SET, strings::SET_LEAD, "No accounts, no server".into()),
        card(link("grade"), strings::GRADE, strings::GRADE_LEAD, "CSV and Gradescope".into()),
    ];
    section(strings::HOMEWORK, "cards", cards.into_iter())
}

fn view(fragment: &str, title: &str, lead: &str) -> Element {
    tag("div", "home-view", [heading(title, lead)]).with("id", fragment)
}

fn heading(title: &str, lead: &str) -> Element {
    tag("hgroup", "", [text_tag("h1", "", title).with("tabindex", "-1"), text_tag("p", "", lead)])
}

/// A list under a heading, or nothing if the list is empty.
fn section(title: &str, class: &str, items: impl Iterator<Item = Element>) -> Option<Element> {
    let list = tag("ol", class, items);
    (!list.children.is_empty()).then(|| tag("section", "", [text_tag("h2", "", title), list]))
}

fn lesson_card(lesson: &Lesson) -> Element {
    card(with_picture(lesson, false), &lesson.title, &lesson.hook, minutes(&[lesson]))
}

fn lesson_row(lesson: &Lesson) -> Element {
    card(lesson_link(lesson, false), &lesson.title, &lesson.hook, minutes(&[lesson]))
}

/// A card's link. The picture repeats the title, so a screen reader skips it.
/// It does not load lazily, because print would then leave it out.
fn with_picture(lesson: &Lesson, present: bool) -> Element {
    let picture = tag("img", "card-picture", []).with("fetchpriority", "low").with("alt", "");
    let picture = picture.with("width", WIDTH).with("height", HEIGHT);
    let picture = picture.with("src", card_picture_file(lesson));
    lesson_link(lesson, present).holding([picture])
}

/// A tool's title, hook and facts.
fn tool_words(tool: Tool) -> [&'static str; 3] {
    let [hook, facts] = match tool {
        Tool::Advisor => {
            ["Get a design for your job, and what it guarantees", "A few questions, 3 min"]
        }
        Tool::Interview => [
            "A plan for the evening, with a quiz and questions to answer aloud",
            "With a cheat sheet",
        ],
        Tool::Sandbox => {
            ["Build your own scenario, or rebuild an incident", "Starts from an example"]
        }
    };
    [tool.title(), hook, facts]
}

fn tool_link(tool: Tool) -> Element {
    tag("a", "", []).with("href", tool.page())
}

/// The cards of a group's tools that the site has.
fn tool_cards(group: &Group, tools: &[Tool]) -> impl Iterator<Item = Element> {
    group.tools.iter().filter(|tool| tools.contains(tool)).map(|tool| {
        let [title, hook, facts] = tool_words(*tool);
        card(tool_link(*tool), title, hook, facts.into())
    })
}

fn class_card(lesson: &Lesson) -> Element {
    card(with_picture(lesson, true), &lesson.title, &lesson.hook, minutes(&[lesson])).holding(
        [hand_out_link(lesson), teacher_link(lesson)].map(|a| a.with("class", "card-more")),
    )
}

fn card(link: Element, title: &str, hook: &str, facts: String) -> Element {
    let words = [
        text_tag("span", "card-title", title),
        text_tag("span", "card-hook", hook),
        text_tag("span", "card-facts", facts),
    ];
    tag("li", "", [link.with("class", "card-link").holding(words)])
}

fn text_link(lesson: &Lesson) -> Element {
    tag("a", "", []).with("href", format!("lessons/{}.html#read", lesson.id))
}

/// The link names no edition, so it opens the newest.
fn lesson_link(lesson: &Lesson, present: bool) -> Element {
    let link = Link { lesson: lesson.id.clone(), present, ..Link::default() };
    let href = format!("lessons/{}", link.write_for_page());
    tag("a", "", []).with("href", href).with("data-lesson", &lesson.id)
}

fn hand_out_link(lesson: &Lesson) -> Element {
    labelled(tag("a", "", []).with("href", worksheet_file(lesson)), "Hand-out", lesson)
}

fn teacher_link(lesson: &Lesson) -> Element {
    let link = tag("a", "", []).with("href", format!("lessons/{}-teacher.html", lesson.id));
    labelled(link, TEACHER, lesson)
}

/// Many links share their text, so a screen reader also gets the lesson's title.
fn labelled(link: Element, text: &str, lesson: &Lesson) -> Element {
    Element { text: text.into(), ..link }.with("aria-label", format!("{text}: {}", lesson.title))
}

fn length(lessons: &[&Lesson]) -> String {
    let noun = if lessons.len() == 1 { "lesson" } else { "lessons" };
    format!("{} {noun}, {}", lessons.len(), minutes(lessons))
}

fn minutes(lessons: &[&Lesson]) -> String {
    format!("{} min", lessons.iter().map(|lesson| lesson.minutes).sum::<u32>())
}
