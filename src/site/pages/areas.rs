//! The site's areas, as the links of a page's header.

use lockscope_diagram::text_tag;
use lockscope_lesson::Lesson;
use lockscope_lesson::quiz::QUIZ;
use lockscope_problem::Problem;
use lockscope_state::problem::page_id;

use super::article_paths::{ARTICLE, WALK_THROUGH};
use super::course::Tool;
use super::header::START_PAGE;
use super::html::html;
use super::tools::{CHEAT_SHEET, MODEL_ANSWERS};
use super::worksheet::HAND_OUTS;

/// A part of the site that the header leads to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Area {
    Article,
    Lessons,
    Problems,
    Interview,
    Teachers,
}

/// What a site has, and so which areas its header offers.
pub struct Areas<'s> {
    pub lessons: &'s [Lesson],
    pub tools: &'s [Tool],
    pub problems: &'s [Problem],
    pub has_article: bool,
}

impl Areas<'_> {
    /// The HTML of the links for the page at this path.
    pub fn links(&self, path: &str) -> String {
        let up = "../".repeat(path.matches('/').count());
        let home = if path == START_PAGE { String::new() } else { format!("{up}{START_PAGE}") };
        let tool = |tool: Tool| self.tools.contains(&tool).then(|| format!("{up}{}", tool.page()));
        // The sandbox is normally reached from the problems. Without any, link to it directly.
        let (problems, first_problem) = match self.problems.first() {
            Some(first) => ("Problems", Some(format!("{up}lessons/{}.html", page_id(&first.id)))),
            None => ("Sandbox", tool(Tool::Sandbox)),
        };
        let link = |area: Area, words: &str, address: Option<String>| {
            let link = text_tag("a", "", words).with("href", address?);
            let is_current = self.area_of(path) == Some(area);
            Some(html(&if is_current { link.with("aria-current", "true") } else { link }))
        };
        let links = [
            link(Area::Article, "Article", self.has_article.then(|| format!("{up}{ARTICLE}"))),
            link(Area::Lessons, "Lessons", Some(format!("{home}#/lessons"))),
            link(Area::Problems, problems, first_problem),
            link(Area::Interview, "Interview", tool(Tool::Interview)),
            link(Area::Teachers, "Teachers", Some(format!("{home}#/teachers"))),
        ];
        links.into_iter().flatten().collect()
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
            Some(Area::Problems)
        } else if self.lessons.iter().any(|lesson| lesson.id == id) {
            Some(Area::Lessons)
        } else if id == QUIZ || [CHEAT_SHEET, MODEL_ANSWERS, WALK_THROUGH].contains(&path) {
            Some(Area::Interview)
        } else if self.problems.iter().any(|problem| page_id(&problem.id) == id) {
            Some(Area::Problems)
        } else {
            (path.starts_with(HAND_OUTS) || id.ends_with("-teacher")).then_some(Area::Teachers)
        }
    }
}

/// The HTML of the links in the start page's header.
pub fn navigation(lessons: &[Lesson], tools: &[Tool]) -> String {
    Areas { lessons, tools, problems: &[], has_article: false }.links(START_PAGE)
}
