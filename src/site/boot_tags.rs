//! Writes the build's own tags into each page: the release, the preview, and the way to the program.

use lockscope_lesson::quiz::QUIZ;
use lockscope_state::saved_work::work_file;
use std::collections::BTreeSet;

use lockscope_diagram::{Element, text_tag};
use lockscope_lesson::Lesson;
use lockscope_state::problem::page_id;

use super::files::{Files, content_hash, versioned};
use super::layout::Layout;
use super::playground::PACKED;
use super::program::{OPENING, Program, STAGE, WORKBENCH};
use super::scripts::address_of;
use super::style_sheet;
use crate::pages::elements::meta;
use crate::pages::header::{AREAS, SHORTCUT};
use crate::pages::tools::{CHEAT_SHEET, MODEL_ANSWERS};
use crate::pages::{
    ARTICLE, BUILD_TAGS, Course, FIGURE_PAGES, HAND_OUTS, NOT_FOUND, SUMMARY_ROUTE, SUMMARY_TITLE,
    Tool, WALK_THROUGH, html, report,
};

/// The only script that a browser runs when it opens the page as a file.
const FROM_FILE: &str = "from-file.js";

/// What the tags say.
pub struct Release<'r> {
    /// The site's course, tools and other parts.
    pub layout: &'r Layout,
    /// The program.
    pub program: &'r Program,
    /// The newest edition of each lesson.
    pub lessons: &'r [Lesson],
    /// The version of the packed lessons.
    pub lessons_version: String,
    /// Whether the pages save the site for offline use.
    pub offline: bool,
}

/// A page in `lessons/` that the program takes over.
struct ProgramPage<'r> {
    id: String,
    chunks: BTreeSet<&'r str>,
    /// More attributes of the boot script.
    facts: Vec<(&'static str, String)>,
    preview: Option<String>,
}

impl<'r> Release<'r> {
    fn page(&self, id: &str) -> Option<ProgramPage<'r>> {
        let Layout { course, tools, articles, problems, quizzed, .. } = self.layout;
        if let Some(problem) = problems.iter().find(|problem| page_id(&problem.id) == id) {
            let chunks = self.program.files_of([problem.system(), WORKBENCH].into_iter());
            let mut facts = vec![("data-kind", "problem".into())];
            facts.extend(
                tools.sandbox.as_ref().map(|_| ("data-sandbox", Tool::Sandbox.page().into())),
            );
            return Some(ProgramPage { id: id.into(), chunks, facts, preview: None });
        }
        let has_id = |lesson: &&Lesson| lesson.id == id;
        let listed = self.lessons.iter().find(has_id);
        let then = |tool: Tool| {
            tools
                .all
                .contains(&tool)
                .then(|| ("data-then", format!("{} {}", tool.page(), tool.title())))
        };
        if id == QUIZ && !quizzed.is_empty() {
            let quizzed = self.lessons.iter().filter(|lesson| quizzed.contains(&lesson.id));
            let chunks =
                self.program.files_of(quizzed.map(|lesson| lesson.scenario.system.as_str()));
            let facts = [("data-draws-round", String::new())]
                .into_iter()
                .chain(then(Tool::Interview))
                .collect();
            return Some(ProgramPage { id: id.into(), chunks, facts, preview: None });
        }
        if [lockscope_homework::PAGE, work_file::PAGE].contains(&id) && listed.is_none() {
            let chunks = self.program.files_of([WORKBENCH].into_iter());
            let facts = vec![("data-kind", id.into())];
            return Some(ProgramPage { id: id.into(), chunks, facts, preview: None });
        }
        let of_article = articles.iter().flat_map(|articles| &articles.scenarios);
        let mut scenarios = tools.sandbox.iter().chain(&tools.designs).chain(of_article);
        let lesson = scenarios.find(has_id).or(listed)?;
        // Of several problems about a lesson, the last one needs all that it teaches.
        let problem = problems.iter().rfind(|problem| problem.lesson.as_deref() == Some(id));
        let is_last = course.chapter_of(id, self.lessons).is_some_and(|(own, all)| own == all);
        let summary = is_last.then(|| ("data-then", format!("{SUMMARY_ROUTE} {SUMMARY_TITLE}")));
        let facts = [
            listed.filter(|one| one.report.is_none()).map(|_| ("data-in-course", String::new())),
            summary.or_else(|| course.tool_after(id).and_then(then)),
            self.challenges_of(id).map(|lines| ("data-challenges", lines)),
            quizzed.contains(id).then(|| ("data-quiz", format!("lessons/{QUIZ}.html?lesson={id}"))),
            articles
                .as_ref()
                .and_then(|all| all.invitations(id))
                .map(|lines| ("data-figures", lines)),
            problem.map(|one| ("data-problem", format!("#/lesson/{}", page_id(&one.id)))),
        ];
        Some(ProgramPage {
            id: id.into(),
            chunks: self.program.chunks_of(lesson),
            facts: facts.into_iter().flatten().collect(),
            preview: Some(preview_file(lesson)),
        })
    }

    /// A line for each challenge of this lesson. `src/web/view/story/challenge.rs` reads them.
    fn challenges_of(&self, id: &str) -> Option<String> {
        let all = self.layout.course.challenges_among(self.lessons);
        let own = all.iter().enumerate().filter(|(_, (challenge, _))| challenge.lesson == id);
        let lines = Vec::from_iter(own.map(|(index, (challenge, _))| {
            let next = all
                .get(index + 1)
                .map(|(next, _)| (next.link(self.lessons).write_plain(), next.name.as_str()));
            let (route, name) = next.unwrap_or_default();
            let place = format!("{} of {}", index + 1, all.len());
            let fields =
                [&*challenge.level, &place, &challenge.name, &challenge.about, &route, name];
            fields.map(|field| field.replace(['\t', '\n'], " ")).join("\t")
        }));
        (!lines.is_empty()).then(|| lines.join("\n"))
    }
}

/// The path of the picture that a link to this lesson shows, if the site has one.
pub fn preview_file(lesson: &Lesson) -> String {
    format!("previews/{}.png", lesson.id)
}

/// The id of the release that has these files.
pub fn id(files: &Files) -> String {
    content_hash(files.iter().flat_map(|(name, bytes)| [name.as_bytes(), bytes]))
}

/// The page at `path` with its tags.
pub fn complete(
    path: &str,
    page: &str,
    id: &str,
    release: &Release<'_>,
    files: &Files,
) -> Result<String, String> {
    let writer = TagWriter { release, files, up: "../".repeat(path.matches('/').count()) };
    let mut tags = vec![meta("name", "lockscope-build", id)];
    tags.extend(writer.page_tags(path)?);
    // The media query `scripting` would do the same, but only from Chrome 120 on.
    tags.push(Element::new("noscript").holding([writer.style("no-script.css")?]));
    // The page for a wrong address does not know its own path.
    if release.offline && page.contains(AREAS) && path != NOT_FOUND {
        tags.push(writer.offline_script());
    }
    let tags: String = tags.iter().map(html).collect();
    let areas = release.layout.areas(release.lessons);
    let page = page.replacen(BUILD_TAGS, &tags, 1).replacen(AREAS, &areas.links(path), 1);
    let course @ Course { address, repository, .. } = &release.layout.course;
    let lesson = path.strip_prefix("lessons/").and_then(|file| file.strip_suffix(".html"));
    let chapter = lesson.and_then(|id| course.chapter_of(id, release.lessons));
    let chapter = chapter.map(|(own, all)| {
        html(&text_tag("span", "chapter-number", format!("Chapter {own} of {all}")))
    });
    let page = page.replacen(SHORTCUT, &chapter.unwrap_or_else(|| areas.shortcut(path)), 1);
    let page = report::with_address(&page, path, address.as_deref(), repository.as_deref());
    let is_translated = path == "index.html" || release.layout.translated.contains(path);
    Ok(match course.language.as_deref().filter(|_| is_translated) {
        Some(tag) => page.replacen("<html lang=\"en\"", &format!("<html lang=\"{tag}\""), 1),
        None => page,
    })
}

/// Writes the tags of one page.
struct TagWriter<'w> {
    release: &'w Release<'w>,
    files: &'w Files,
    /// The way from the page to the site's folder.
    up: String,
}

impl TagWriter<'_> {
    /// The tags that start a page's scripts. A page that is only read has none.
    fn page_tags(&self, path: &str) -> Result<Vec<Element>, String> {
        let tool_style = || self.style(style_sheet::TOOLS);
        // The advisor and the interview room have scripts of their own in place of the boot script.
        let own_script = |name| {
            let script = self.boot_script(None)?.with("src", self.address(name)?);
            Ok(vec![tool_style()?, script, self.deferred(FROM_FILE)?])
        };
        let id = path.strip_prefix("lessons/").and_then(|file| file.strip_suffix(".html"));
        let page = id.and_then(|id| self.release.page(id));
        match path {
            "index.html" => self.program_tags(None),
            ARTICLE | WALK_THROUGH => self.article_tags(path),
            _ if path.starts_with(FIGURE_PAGES) => self.article_tags(ARTICLE),
            _ if path.starts_with(HAND_OUTS) => {
                Ok(vec![self.style("worksheet.css")?, self.deferred("worksheet.js")?])
            }
            report::ABOUT => Ok(vec![self.module("report.js")?]),
            CHEAT_SHEET | MODEL_ANSWERS => Ok(vec![tool_style()?, self.module("print-folds.js")?]),
            _ if path == Tool::Advisor.page() => own_script("advisor.js"),
            _ if path == Tool::Interview.page() => own_script("interview.js"),
            _ if page.is_none() => Ok(Vec::new()),
            _ if path == Tool::Sandbox.page() => {
                Ok([vec![tool_style()?], self.program_tags(page.as_ref())?].concat())
            }
            _ => self.program_tags(page.as_ref()),
        }
    }

    /// The style, script and preview tags of an article or a figure page. The script is `async`, so
    /// the first figure works while the rest of the page loads. `article` is the page whose preview
    /// image to use.
    fn article_tags(&self, article: &str) -> Result<Vec<Element>, String> {
        let style = self.style(style_sheet::ARTICLE)?;
        let script = module_script().with("async", "").with("src", self.address("figure.js")?);
        let picture = format!("previews/{}", article.replace(".html", ".png"));
        Ok([style, script].into_iter().chain(self.preview_tags(&picture)).collect())
    }

    /// The meta tags that make `picture` the page's link preview. Empty if the site lacks that file.
    fn preview_tags(&self, picture: &str) -> Vec<Element> {
        if !self.files.contains_key(picture) {
            return Vec::new();
        }
        let address = self.release.layout.course.address.as_deref();
        let site =
            address.map_or(self.up.clone(), |site| format!("{}/", site.trim_end_matches('/')));
        vec![
            meta("property", "og:image", &(site + picture)),
            meta("name", "twitter:card", "summary_large_image"),
        ]
    }

    /// The tags of a page in `lessons/`, or else of the start page.
    fn program_tags(&self, page: Option<&ProgramPage<'_>>) -> Result<Vec<Element>, String> {
        let Release { layout, program, lessons, .. } = self.release;
        let picture = page.map_or(lessons.first().map(preview_file), |page| page.preview.clone());
        let mut tags = picture.map(|picture| self.preview_tags(&picture)).unwrap_or_default();
        let mut boot = self.boot_script(page)?.with("src", self.address("boot.js")?);
        let playground = layout.playground.as_ref().filter(|_| page.is_none());
        if let Some(system) = playground {
            boot = boot.with("data-playground", versioned(PACKED, self.files)?);
            boot = boot.with("data-chunks", program.listed_files(system));
        }
        tags.extend([boot, self.deferred(FROM_FILE)?]);
        let link = |rel: &str, to: &str| {
            Element::new("link").with("rel", rel).with("href", format!("{}{to}", self.up))
        };
        if page.is_none() {
            // An old address waits for these before it can redirect.
            tags.extend(layout.imports.iter().map(|address| link("modulepreload", address)));
        }
        if (page.is_some() || playground.is_some()) && !program.wasm.is_empty() {
            // The main module takes longest, so its download begins before any script has arrived.
            let module = link("preload", &program.wasm).with("as", "fetch");
            tags.push(module.with("fetchpriority", "low").with("media", "(scripting: enabled)"));
        }
        Ok(tags)
    }

    /// The boot script's tag. Its paths start at the site's folder.
    fn boot_script(&self, page: Option<&ProgramPage<'_>>) -> Result<Element, String> {
        let (program, files) = (self.release.program, self.files);
        let mut tag = module_script()
            .with("id", "boot")
            .with("data-modules", program.modules.join(" "))
            .with("data-wasm", &program.wasm)
            // Content-Length counts compressed bytes, so the progress bar needs to be told.
            .with("data-bytes", files.get(&program.wasm).map_or(0, Vec::len))
            .with("data-reader", &program.reader)
            .with("data-sweeper", &program.sweeper)
            .with("data-style", versioned("workbench.css", files)?)
            .with("data-lessons-version", &self.release.lessons_version);
        let Some(page) = page else {
            let tag = tag.with("data-chunks", program.listed_files(OPENING));
            let tag = tag.with("data-stage-chunks", program.listed_files(STAGE));
            let tag = tag.with(
                "data-exercise-chunks",
                Vec::from_iter(program.files_of([WORKBENCH].into_iter())).join(" "),
            );
            let tag = tag.with("data-story-style", versioned(style_sheet::STORY, files)?);
            return Ok(tag.with("data-lesson-style", versioned(style_sheet::LESSON_PAGES, files)?));
        };
        let chunks = Vec::from_iter(page.chunks.iter().copied()).join(" ");
        tag = tag.with("data-lesson", &page.id).with("data-chunks", chunks);
        Ok(page.facts.iter().fold(tag, |tag, (name, value)| tag.with(name, value)))
    }

    /// The script that keeps a page for offline use. Other scripts import it by the same address.
    fn offline_script(&self) -> Element {
        let address = address_of("offline.js", &self.release.layout.imports);
        module_script().with("id", "saves").with("src", format!("{}{address}", self.up))
    }

    fn style(&self, name: &str) -> Result<Element, String> {
        Ok(Element::new("link").with("rel", "stylesheet").with("href", self.address(name)?))
    }

    fn module(&self, name: &str) -> Result<Element, String> {
        Ok(module_script().with("src", self.address(name)?))
    }

    fn deferred(&self, name: &str) -> Result<Element, String> {
        Ok(Element::new("script").with("defer", "").with("src", self.address(name)?))
    }

    fn address(&self, name: &str) -> Result<String, String> {
        Ok(format!("{}{}", self.up, versioned(name, self.files)?))
    }
}

fn module_script() -> Element {
    Element::new("script").with("type", "module")
}
