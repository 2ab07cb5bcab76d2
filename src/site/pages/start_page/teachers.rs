//! The view for teachers: plans for a class, homework, and each lesson's material.

use lockscope_diagram::Element;
use lockscope_documents::prose::{tag, text_tag};
use lockscope_homework::{self as homework, strings};
use lockscope_lesson::Lesson;

use super::cards::{
    card, class_links, labelled, lesson_link, link_to, section, title_link, view_with_heading,
};
use super::cases::by_cause;
use super::class_plans::plan;
use super::groups::path_card;
use crate::pages::areas::Areas;
use crate::pages::course::{Course, LearningPath};

const LEAD: &str = "Everything runs in a browser, with no accounts. A clicker or Page Down leads through whatever you present.";
const MATERIAL_LEAD: &str = "The hand-out has two pages of questions for students.";
const SHEET_LEAD: &str = " The teacher’s sheet has what to say, and the answers.";
const READ_LEAD: &str = "“Read and print” is the whole lesson as text.";
const PRESENT: &str = "Present";
const READ: &str = "Read and print";

/// `lessons` are the listed ones.
pub fn view(
    course: &Course,
    paths: &[&LearningPath],
    lessons: &[&Lesson],
    cases: &[&Lesson],
    areas: &Areas<'_>,
) -> Element {
    let (mut all, problems) = (areas.lessons.iter(), areas.problems);
    let has_tasks = !problems.is_empty() || all.clone().any(|lesson| !lesson.tasks.is_empty());
    let has_homework = has_tasks && all.all(|lesson| lesson.id != homework::PAGE);
    let plans = &course.plans;
    let is_in_a_plan = |path: &LearningPath| {
        let mut steps = plans.iter().flat_map(|plan| &plan.steps);
        steps.any(|step| step.page == Some(format!("#/path/{}", path.id)))
    };
    let in_class = paths.iter().filter(|path| path.present && !is_in_a_plan(path));
    let cases = by_cause(course, cases).filter(|(_, cases)| !cases.is_empty()).flat_map(
        |(cause, cases)| {
            let rows = cases.into_iter().map(|case| row(case).holding([text_link(case)]));
            [text_tag("h3", "", cause), tag("ol", "material", rows)]
        },
    );
    let cases = tag("section", "", [text_tag("h2", "", "Reported cases")]).holding(cases);
    view_with_heading("/teachers", "For teachers", LEAD)
        .holding((!plans.is_empty()).then(|| {
            tag("div", "class-plans", plans.iter().map(|own| plan(own, areas.lessons, problems)))
        }))
        .holding(section("For a class", "cards", in_class.map(|path| path_card(path, areas))))
        .holding(homework_section().filter(|_| has_homework))
        .holding(material(course, lessons))
        .holding((cases.children.len() > 1).then_some(cases))
}

/// A row for each lesson, in the order of the course, with a heading for each chapter.
fn material(course: &Course, lessons: &[&Lesson]) -> Option<Element> {
    let list =
        |lessons: Vec<&Lesson>| tag("ol", "material", lessons.into_iter().map(lesson_material));
    let sheets = if course.teacher_sheets == Some(false) { "" } else { SHEET_LEAD };
    let lead = text_tag("p", "problems-lead", format!("{MATERIAL_LEAD}{sheets} {READ_LEAD}"));
    let mut parts = vec![text_tag("h2", "", "Material"), lead];
    let (mut rest, chapters) = (lessons.to_vec(), course.chapters_among(lessons));
    for (number, (chapter, core)) in (1..).zip(&chapters) {
        let own = [&core.id].into_iter().chain(&chapter.lessons).filter_map(|id| {
            let index = rest.iter().position(|lesson| lesson.id == *id)?;
            Some(rest.remove(index))
        });
        parts.extend([
            text_tag("h3", "", format!("{number}. {}", chapter.title)),
            list(own.collect()),
        ]);
    }
    if !rest.is_empty() {
        parts.extend((!chapters.is_empty()).then(|| text_tag("h3", "", "More lessons")));
        parts.push(list(rest));
    }
    (!lessons.is_empty()).then(|| tag("section", "", parts))
}

fn lesson_material(lesson: &Lesson) -> Element {
    let summary = labelled(tag("summary", "", []), "Material", lesson);
    let links = tag("div", "", class_links(lesson).chain([text_link(lesson)]));
    row(lesson).holding([
        labelled(lesson_link(lesson, true), PRESENT, lesson),
        tag("details", "", [summary, links]),
    ])
}

fn row(lesson: &Lesson) -> Element {
    tag("li", "", [title_link(lesson).with("class", "material-title")])
}

fn text_link(lesson: &Lesson) -> Element {
    labelled(link_to(&format!("lessons/{}.html#read", lesson.id)), READ, lesson)
}

fn homework_section() -> Option<Element> {
    let link = |view| link_to(&format!("lessons/{}.html#view={view}", homework::PAGE));
    let cards = [
        card(link("set"), strings::SET, strings::SET_LEAD, "No accounts, no server".into()),
        card(link("grade"), strings::GRADE, strings::GRADE_LEAD, "CSV and Gradescope".into()),
    ];
    section(strings::HOMEWORK, "cards", cards.into_iter())
}
