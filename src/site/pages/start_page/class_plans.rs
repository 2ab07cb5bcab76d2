//! A plan for a class, whose steps `static/class-plan.js` presents one after the other.

use lockscope_diagram::Element;
use lockscope_documents::prose::{plain, tag, text_tag};
use lockscope_homework::{self as homework, Assignment, Item};
use lockscope_lesson::Lesson;
use lockscope_problem::Problem;

use crate::pages::course_map::{ClassPlan, PlanStep};
use crate::pages::elements::{button, link};

/// The address of the start page's stories.
const STORIES: &str = "#/";

pub fn plan(plan: &ClassPlan, lessons: &[Lesson], problems: &[Problem]) -> Element {
    let steps = plan.steps.iter().map(|step| item(step, lessons, problems));
    tag("section", "", [text_tag("h2", "", &plan.title), tag("ol", "", steps)])
}

/// The stories and a presented lesson have a route. Any other step has a slide.
fn item(step: &PlanStep, lessons: &[Lesson], problems: &[Problem]) -> Element {
    let (items, tasks): (Vec<_>, Vec<_>) =
        step.homework.iter().filter_map(|name| task(name, lessons, problems)).unzip();
    let assignment = (!items.is_empty())
        .then(|| format!("lessons/{}.html?{}", homework::PAGE, Assignment::new("", items).query()));
    let address = step.page.as_deref().or(assignment.as_deref());
    let title = match address {
        Some(address) => link(&step.title, address),
        None => button("", &step.title),
    };
    let time = text_tag("span", "", format!("{} min", step.minutes));
    let item =
        tag("li", "plan-step", [time, tag("p", "", [title, plain(format!(" {}", step.text))])]);
    if let Some((lesson, query)) = address.and_then(|page| presented_lesson(page, lessons)) {
        item.with("data-route", format!("#/lesson/{}?{query}", lesson.id))
            .with("data-lesson", &lesson.id)
            .with("data-title", &lesson.title)
    } else if address == Some(STORIES) {
        item.with("data-route", STORIES)
    } else {
        item.holding([slide(step, tasks)])
    }
}

fn presented_lesson<'l>(page: &'l str, lessons: &'l [Lesson]) -> Option<(&'l Lesson, &'l str)> {
    let (id, query) = page.strip_prefix("lessons/")?.split_once(".html#")?;
    let lesson = lessons.iter().find(|lesson| lesson.id == id)?;
    query.split('&').any(|pair| pair == "present=1").then_some((lesson, query))
}

/// A homework's item, and its title. `None` if the site lacks it.
fn task(name: &str, lessons: &[Lesson], problems: &[Problem]) -> Option<(Item, String)> {
    let Some((id, level)) = name.split_once('.') else {
        let problem = problems.iter().find(|problem| problem.id == name)?;
        return Some((Item::Problem(name.into()), format!("The problem “{}”", problem.title)));
    };
    let lesson = lessons.iter().find(|lesson| lesson.id == id)?;
    let task = lesson.tasks.iter().find(|task| task.level.word() == level)?;
    let title = format!("An exercise from “{}”", lesson.title);
    Some((Item::Exercise(id.into(), lesson.edition, task.level), title))
}

fn slide(step: &PlanStep, tasks: Vec<String>) -> Element {
    let mut lines = [step.slide.clone(), tasks].concat();
    if lines.is_empty() {
        lines.push(step.text.clone());
    }
    let heading = match &step.page {
        Some(page) => tag("h1", "", [link(&step.title, page)]),
        None => text_tag("h1", "", &step.title),
    };
    let leave = button("quietly", "Leave");
    let lines = tag("ul", "", lines.iter().map(|line| text_tag("li", "", line)));
    tag("div", "plan-slide", [heading, lines, leave.with("data-present", "leave")])
        .with("tabindex", "-1")
}
