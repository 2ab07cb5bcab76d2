//! What a site has, and so what the names and addresses in an author's files can refer to.

use std::collections::{BTreeMap, BTreeSet};

use lockscope_core::run::Link;
use lockscope_core::run::link::ParsedLink;
use lockscope_lesson::{Lesson, LessonTask};
use lockscope_state::story::script::Content;

use crate::folder::BUILT_IN_HINT;
use crate::names::{Entry, Names, unknown};

/// The views of the start page that take no id.
const VIEWS: [&str; 8] =
    ["/", "/lessons", "/learned", "/challenges", "/teachers", "/cases", "/search", "/play"];

/// The lessons, problems and pages of a site.
pub struct Contents {
    /// The newest edition of each lesson and case.
    pub(crate) lessons: Vec<Lesson>,
    /// The earlier editions, and the scenarios that have a page but no story.
    pub(crate) others: Vec<Lesson>,
    pub(crate) problems: Vec<String>,
    /// The ids of the course's learning paths.
    pub(crate) paths: Vec<String>,
    /// The path of each file.
    pub(crate) pages: BTreeSet<String>,
    /// The sections and figures of each article, by its page.
    pub(crate) anchors: BTreeMap<&'static str, Vec<String>>,
    /// The ids and pages that a site with the built-in lessons has. Such a name is no typing
    /// mistake, so it gets a warning: a copy of Lockscope's course may have only some of its lessons.
    pub(crate) built_in: BTreeSet<String>,
}

impl Contents {
    fn report<'n>(
        &self,
        names: &mut Names<'_>,
        name: Entry<'_>,
        what: &str,
        known: impl IntoIterator<Item = &'n str>,
    ) {
        let text = name.text;
        if self.built_in.contains(text) {
            let lacks = format!("this site has no {what} `{text}`, so it leaves this out");
            names.warn(name, format!("{lacks}. {BUILT_IN_HINT}"));
        } else {
            names.wrong(name, unknown(text, what, known));
        }
    }

    /// The lesson or case with this id.
    pub(crate) fn lesson(&self, names: &mut Names<'_>, id: Entry<'_>) -> Option<&Lesson> {
        let found = self.lessons.iter().find(|lesson| lesson.id == id.text);
        if found.is_none() {
            self.report(names, id, "lesson", self.lessons.iter().map(|lesson| &*lesson.id));
        }
        found
    }

    /// Reports an id that names no problem.
    pub(crate) fn problem(&self, names: &mut Names<'_>, id: Entry<'_>) {
        if self.problems.iter().all(|problem| problem != id.text) {
            self.report(names, id, "problem", self.problems.iter().map(String::as_str));
        }
    }

    /// Whether the site has the page that an address leads to. Other sites are taken on trust.
    pub(crate) fn has_page(&self, address: &str) -> bool {
        address.starts_with("https://") || self.pages.contains(&Target::of(address).page)
    }

    /// Reports an address that leads nowhere, or to a place that its page lacks.
    pub(crate) fn address(&self, names: &mut Names<'_>, address: Entry<'_>) {
        let Target { page, fragment } = Target::of(address.text);
        let place = fragment.split(['?', '&', '=']).next().unwrap_or_default();
        let stem = page.strip_prefix("lessons/").and_then(|file| file.strip_suffix(".html"));
        if !self.has_page(address.text) {
            let pages = self.pages.iter().map(String::as_str);
            self.report(names, address.part(&page), "page", pages);
        } else if page == "index.html" && !place.is_empty() {
            let paths = self.paths.iter().map(|id| format!("/path/{id}"));
            let views = Vec::from_iter(paths.chain(VIEWS.map(String::from)));
            names.find(address.part(place), "view", &views, String::as_str);
        } else if let Some(anchors) = self.anchors.get(&*page).filter(|_| !place.is_empty()) {
            // A warning, because a release may rename a figure's anchor, and the article still opens.
            if anchors.iter().all(|anchor| anchor != place) {
                names.warn(address, unknown(place, "anchor", anchors.iter().map(String::as_str)));
            }
        } else if let Some(id) = stem.filter(|_| fragment != "read")
            && let Some(link) = Link::read(&format!("/lesson/{id}?{fragment}"))
        {
            self.lesson_link(names, address, &link);
        }
    }

    fn lesson_link(&self, names: &mut Names<'_>, address: Entry<'_>, parsed: &ParsedLink) {
        let link = &parsed.link;
        let mut editions =
            self.lessons.iter().chain(&self.others).filter(|one| one.id == link.lesson);
        // The pages of the quiz, the homework and the problems have parameters of their own.
        let Some(newest) = editions.clone().next() else { return };
        let edition = parsed.edition().unwrap_or(newest.edition);
        let Some(lesson) = editions.find(|one| one.edition == edition) else {
            let why = format!("this link opens edition {edition}, which the site lacks");
            return names.wrong(address, format!("{why}; write `edition={}`", newest.edition));
        };
        for pair in &parsed.unread {
            let known =
                ["present", "part", "run", "level", "edition", "edits", "view", "workbench"];
            let key = pair.split('=').next().unwrap_or_default();
            let wrong_value = format!("found `{pair}`; `lockscope help links` lists its values");
            let why =
                if known.contains(&key) { wrong_value } else { unknown(key, "parameter", known) };
            names.wrong(address, why);
        }
        if let Some(run) = &link.variant {
            names.find(address.part(run), "run", &lesson.variants, |variant| &variant.name);
        }
        if let Some(level) = &link.level {
            task(names, address.part(level), lesson);
        }
        if let Some(id) = &link.part {
            part(names, address.part(id), lesson);
        }
    }
}

/// Where an address in the site leads.
struct Target<'a> {
    page: String,
    fragment: &'a str,
}

impl Target<'_> {
    fn of(address: &str) -> Target<'_> {
        let (file, fragment) = address.split_once('#').unwrap_or((address, ""));
        let file = file.split('?').next().unwrap_or_default().trim_start_matches("./");
        let page = if file.is_empty() { "index.html" } else { file };
        match fragment.strip_prefix("/lesson/").filter(|_| page == "index.html") {
            Some(route) => {
                let (id, fragment) = route.split_once('?').unwrap_or((route, ""));
                Target { page: format!("lessons/{id}.html"), fragment }
            }
            None => Target { page: page.into(), fragment },
        }
    }
}

/// The lesson's exercise of this level.
pub fn task<'l>(
    names: &mut Names<'_>,
    level: Entry<'_>,
    lesson: &'l Lesson,
) -> Option<&'l LessonTask> {
    names.find(level, "exercise level", &lesson.tasks, |task| task.level.word())
}

/// Reports an id that names no slide of the lesson's story.
pub fn part(names: &mut Names<'_>, id: Entry<'_>, lesson: &Lesson) {
    let slides = (0..lesson.beats.len()).map(Content::Part);
    let slides = slides.chain([Content::Opening, Content::Intro, Content::End]);
    let mut known = Vec::from_iter(slides.map(|slide| slide.id(lesson)));
    // Only the script knows how many questions, cards and points there are.
    if id.text.rsplit_once('.').is_some_and(|(_, number)| number.parse::<u32>().is_ok()) {
        known.push(id.text.into());
    }
    names.find(id, "part", &known, String::as_str);
}
