//! The view of all cases, by cause.

use lockscope_diagram::Element;
use lockscope_documents::prose::{tag, text_tag};
use lockscope_lesson::Lesson;

use super::cards::{card, lesson_link, link_to, section, view_with_heading};
use crate::pages::course::Course;

const CASES: &str = "Cases from real software";
const CASES_HOOK: &str = "Public bug reports and incidents, retold as runs that you can change.";
const CASES_LEAD: &str = "Each case retells a public bug report, incident or question as a run \
    that you can change. The cases are grouped by cause.";

/// A case stands under the first cause that names it. `static/home.js` adds the filter.
pub fn view(course: &Course, cases: &[&Lesson]) -> Element {
    let lead = if cases.is_empty() { "This site has no reported cases." } else { CASES_LEAD };
    let sections = by_cause(course, cases).filter_map(|(cause, cases)| {
        section(cause, "cards", cases.into_iter().filter_map(|case| case_card(course, case)))
    });
    view_with_heading("/cases", CASES, lead).holding(sections)
}

/// The title of each cause with its cases, and then the rest.
pub fn by_cause<'c>(
    course: &'c Course,
    cases: &[&'c Lesson],
) -> impl Iterator<Item = (&'c str, Vec<&'c Lesson>)> {
    let mut rest = cases.to_vec();
    let mut groups = Vec::from_iter(course.causes.iter().map(|cause| {
        let named = cause.cases.iter().filter_map(|id| {
            let index = rest.iter().position(|case| case.id == *id)?;
            Some(rest.remove(index))
        });
        (&*cause.title, named.collect())
    }));
    groups.push((if rest.len() == cases.len() { "All cases" } else { "Other causes" }, rest));
    groups.into_iter()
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

/// The section that links to the list of cases, if the site has any.
pub fn way_in(all: &[Lesson]) -> Option<Element> {
    let count = all.iter().filter(|lesson| lesson.report.is_some()).count();
    let facts = format!("{count} {}", if count == 1 { "case" } else { "cases" });
    section(
        "What has gone wrong for others",
        "lesson-list",
        (count > 0).then(|| card(link_to("#/cases"), CASES, CASES_HOOK, facts)).into_iter(),
    )
}
