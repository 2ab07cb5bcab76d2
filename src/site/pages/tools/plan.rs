//! The plan for the evening before an interview. `static/plan.js` adds the candidate's progress.

use std::sync::Arc;

use lockscope_diagram::Element;
use lockscope_documents::prose::{tag, text_tag};
use lockscope_lesson::quiz::QUIZ;
use lockscope_state::problem::page_id;

use super::interview_paths::CHEAT_SHEET;
use crate::contents::Contents;
use crate::pages::article_paths::{ARTICLE, WALK_THROUGH};
use crate::pages::course::{Course, Tool};
use crate::pages::elements::link;

/// The id of the heading above the spoken questions.
pub(super) const QUESTIONS: &str = "spoken-questions";
/// The id of the built-in problem whose solution is a fenced lock.
const FENCING_PROBLEM: &str = "pause";
/// The kind of the step that needs a keyboard. The plan is complete without it.
const OPTIONAL: &str = "problem";

/// What the site has for the study plan.
pub struct Plan {
    site: Arc<Contents>,
    /// The ids of the lessons that lead to the interview room.
    core: Vec<String>,
    core_minutes: u32,
    /// The address of further lessons: the course's chapters, or else its path for candidates.
    more_lessons: Option<String>,
}

/// One line of the plan.
struct Step {
    /// Tells the script how to measure progress: `reading`, `lessons`, `quiz`, `questions`,
    /// `problem` or `sheet`.
    kind: &'static str,
    title: &'static str,
    about: &'static str,
    minutes: u32,
    page: String,
}

impl Plan {
    pub fn of(course: &Course, site: &Arc<Contents>) -> Plan {
        let lessons = Vec::from_iter(&site.lessons);
        let core = course.groups.iter().find(|group| group.then == Some(Tool::Interview));
        let core = core.map(|group| group.among(&lessons)).unwrap_or_default();
        let mut paths = course.paths.iter().filter(|path| !path.required(&lessons).is_empty());
        let path = paths.find(|path| path.door == Some(Tool::Interview));
        let chapters = course.chapters_among(&lessons).first().map(|_| "#/lessons".into());
        Plan {
            site: site.clone(),
            core_minutes: core.iter().map(|lesson| lesson.minutes).sum(),
            core: core.iter().map(|lesson| lesson.id.clone()).collect(),
            more_lessons: chapters.or(path.map(|path| format!("#/path/{}", path.id))),
        }
    }

    /// Whether the site has the page that `address` leads to.
    pub(super) fn has_page(&self, address: &str) -> bool {
        self.site.has_page(address)
    }

    /// The page of the problem with this id, if the site has that problem.
    pub(super) fn problem_page(&self, id: &str) -> Option<String> {
        let has_it = self.site.problems.iter().any(|problem| problem == id);
        has_it.then(|| format!("lessons/{}.html", page_id(id)))
    }

    /// The plan with its length, its steps, and a row with the *Next* button and further links.
    pub(super) fn element(&self, questions: usize) -> Element {
        let steps = self.steps(questions as u32);
        let required = steps.iter().filter(|step| step.kind != OPTIONAL);
        let minutes: u32 = required.map(|step| step.minutes).sum();
        let next = text_tag("a", "plain", format!("Next: {}", steps[0].title));
        let next = next.with("href", &steps[0].page).with("id", "next-step");
        let rows = steps.into_iter().map(|step| {
            let link = link(step.title, step.page);
            let about = text_tag("span", "quiet", format!("{}. {} min", step.about, step.minutes));
            let parts = [link, about, tag("b", "", [])];
            tag("li", "", parts).with("data-step", step.kind)
        });
        let list = tag("ol", "plan", rows).with("data-lessons", self.core.join(" "));
        let further = self
            .more_lessons
            .iter()
            .map(|route| link("More lessons", format!("index.html{route}")));
        let advisor = self
            .has_page(Tool::Advisor.page())
            .then(|| link(Tool::Advisor.title(), Tool::Advisor.page()));
        let links = further.chain(advisor).chain([link("Save my work", "lessons/my-work.html")]);
        let parts = [
            text_tag("h2", "", "The whole plan"),
            text_tag("p", "", format!("About {minutes} minutes, best at a desk.")),
            list,
            tag("p", "onward", [next]).holding(links),
        ];
        tag("div", "", parts)
    }

    fn steps(&self, questions: u32) -> Vec<Step> {
        let step = |kind, title, about, minutes, page: &str| Step {
            kind,
            title,
            about,
            minutes,
            page: page.into(),
        };
        let core = self.core.first().map(|first| {
            let (about, page) = ("Break each lock yourself", format!("lessons/{first}.html"));
            step("lessons", "Take the core lessons", about, self.core_minutes, &page)
        });
        // A lesson with the quiz's id has its address.
        let is_free = self.site.lessons.iter().all(|lesson| lesson.id != QUIZ);
        let has_quiz = self.has_page("lessons/quiz.html") && is_free;
        let (has_article, spoken) = (self.has_page(ARTICLE), format!("#{QUESTIONS}"));
        let steps = [
            has_article.then(|| {
                step("reading", "Read the article", "Leases, fencing and Redlock", 10, ARTICLE)
            }),
            core,
            has_quiz.then(|| {
                step("quiz", "Take the quiz", "Find your wrong beliefs", 10, "lessons/quiz.html")
            }),
            Some(step(
                "questions",
                "Answer the questions",
                "Aloud, or in the short round",
                3 * questions,
                &spoken,
            )),
            has_article.then(|| {
                step("reading", "Design a lock service", "For a senior round", 15, WALK_THROUGH)
            }),
            Some(step("sheet", "Read the cheat sheet", "It prints on one page", 2, CHEAT_SHEET)),
            self.problem_page(FENCING_PROBLEM).map(|page| {
                step(OPTIONAL, "Optional: write a lock", "An adversary attacks it", 10, &page)
            }),
        ];
        steps.into_iter().flatten().collect()
    }
}
