//! The site's areas, as the links of a page's header.

use lockscope_diagram::text_tag;
use lockscope_lesson::Lesson;
use lockscope_lesson::quiz::QUIZ;
use lockscope_problem::Problem;
use lockscope_state::problem::page_id;

use super::article_paths::{ARTICLE, WALK_THROUGH};
use super::course::Tool;
use super::elements::link;
use super::header::{HELP, START_PAGE};
use super::html::html;
use super::report;
use super::tools::{CHEAT_SHEET, MODEL_ANSWERS};
use super::worksheet::HAND_OUTS;

/// A part of the site that the header leads to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Area {
    Article,
    Course,
    Challenges,
    Interview,
    Teachers,
}

/// What a site has, and so which areas its header offers.
pub struct Areas<'s> {
    pub lessons: &'s [Lesson],
    pub tools: &'s [Tool],
    pub problems: &'s [Problem],
    pub has_article: bool,
    /// Whether the course lists exercises as challenges.
    pub has_challenges: bool,
}

impl Areas<'_> {
    /// The HTML of the links for the page at this path.
    pub fn links(&self, path: &str) -> String {
        let up = "../".repeat(path.matches('/').count());
        let home = if path == START_PAGE { String::new() } else { format!("{up}{START_PAGE}") };
        let tool = |tool: Tool| self.tools.contains(&tool).then(|| format!("{up}{}", tool.page()));
        let entry = |area: Area, words: &str, address: Option<String>| {
            let link = link(words, address?);
            let is_current = self.area_of(path) == Some(area);
            Some(html(&if is_current { link.with("aria-current", "true") } else { link }))
        };
        let links = [
            entry(Area::Article, "Article", self.has_article.then(|| format!("{up}{ARTICLE}"))),
            entry(Area::Course, "Course", Some(format!("{home}#/lessons"))),
            entry(
                Area::Challenges,
                "Challenges",
                self.offers_challenges().then(|| format!("{home}#/challenges")),
            ),
            entry(Area::Interview, "Interview", tool(Tool::Interview)),
            entry(Area::Teachers, "Teachers", Some(format!("{home}#/teachers"))),
        ];
        links.into_iter().flatten().collect()
    }

    /// Whether the view *Challenges* has anything to list.
    pub fn offers_challenges(&self) -> bool {
        self.has_challenges || !self.problems.is_empty() || self.tools.contains(&Tool::Sandbox)
    }

    /// The HTML of the links in the start page's footer.
    pub fn footer(&self) -> String {
        let advisor = self
            .tools
            .contains(&Tool::Advisor)
            .then(|| link(Tool::Advisor.title(), Tool::Advisor.page()));
        let others = [
            link("For teachers", "#/teachers"),
            link("Evidence", "evidence/index.html"),
            link("Help", HELP),
            link("About", report::ABOUT),
            report::link(""),
        ];
        advisor.iter().chain(&others).map(html).collect()
    }

    /// The HTML of the header's *Read the article* link, or an empty string. Only the start page
    /// has it, because on a phone the link does not fit into that page's heading.
    pub fn shortcut(&self, path: &str) -> String {
        let link = text_tag("a", "article-shortcut", "Read the article").with("href", ARTICLE);
        if self.has_article && path == START_PAGE { html(&link) } else { String::new() }
    }

    /// The area that the page at this path belongs to. The start page has several areas, so its
    /// script marks the current one.
    fn area_of(&self, path: &str) -> Option<Area> {
        let id = path.trim_start_matches("lessons/").trim_end_matches(".html");
        if path == ARTICLE {
            Some(Area::Article)
        } else if path == Tool::Interview.page() {
            Some(Area::Interview)
        } else if path == Tool::Sandbox.page() {
            Some(Area::Challenges)
        } else if self.lessons.iter().any(|lesson| lesson.id == id) {
            Some(Area::Course)
        } else if id == QUIZ || [CHEAT_SHEET, MODEL_ANSWERS, WALK_THROUGH].contains(&path) {
            Some(Area::Interview)
        } else if self.problems.iter().any(|problem| page_id(&problem.id) == id) {
            Some(Area::Challenges)
        } else {
            (path.starts_with(HAND_OUTS) || id.ends_with("-teacher")).then_some(Area::Teachers)
        }
    }
}
