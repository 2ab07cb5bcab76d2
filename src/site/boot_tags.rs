//! Writes the build's own tags into each page: the release, the preview, and the way to the program.

use lockscope_lesson::quiz::QUIZ;
use lockscope_state::saved_work::work_file;
use std::collections::BTreeSet;

use lockscope_diagram::{Element, text_tag};
use lockscope_lesson::Lesson;
use lockscope_problem::Problem;
use lockscope_state::problem::page_id;

use super::article::Articles;
use super::files::{Files, content_hash, versioned};
use super::playground::PACKED;
use super::program::{Program, WORKBENCH};
use super::scripts::{Imports, address_of};
use super::style_sheet;
use super::tools::Tools;
use crate::pages::header::{AREAS, SHORTCUT};
use crate::pages::tools::{CHEAT_SHEET, MODEL_ANSWERS};
use crate::pages::{
    ARTICLE, Areas, BUILD_TAGS, Course, FIGURE_PAGES, HAND_OUTS, NOT_FOUND, SUMMARY_ROUTE,
    SUMMARY_TITLE, Tool, WALK_THROUGH, html, report,
};

/// What the tags say.
pub struct Release<'r> {
    /// The program.
    pub program: &'r Program,
    /// The modules that the boot script imports.
    pub imports: &'r Imports,
    /// The newest edition of each lesson.
    pub lessons: &'r [Lesson],
    /// The version of the packed lessons.
    pub lessons_version: String,
    /// The pages beside the lessons.
    pub tools: &'r Tools,
    /// The articles.
    pub articles: Option<&'r Articles>,
    /// The problems.
    pub problems: &'r [Problem],
    /// The lessons that the quiz asks about.
    pub quizzed: &'r BTreeSet<String>,
    /// The system with which the start page's playground opens.
    pub playground: Option<&'r str>,
    /// The course.
    pub course: &'r Course,
    /// The pages of lessons in the course's language.
    pub translated: &'r BTreeSet<String>,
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
        if let Some(problem) = self.problems.iter().find(|problem| page_id(&problem.id) == id) {
            let chunks = self.program.files_of([problem.system(), WORKBENCH].into_iter());
            let mut facts = vec![("data-kind", "problem".into())];
            facts.extend(
                self.tools.sandbox.as_ref().map(|_| ("data-sandbox", Tool::Sandbox.page().into())),
            );
            return Some(ProgramPage { id: id.into(), chunks, facts, preview: None });
        }
        let has_id = |lesson: &&Lesson| lesson.id == id;
        let listed = self.lessons.iter().find(has_id);
        let then = |tool: Tool| {
            self.tools
                .all
                .contains(&tool)
                .then(|| ("data-then", format!("{} {}", tool.page(), tool.title())))
        };
        if id == QUIZ && !self.quizzed.is_empty() {
            let quizzed = self.lessons.iter().filter(|lesson| self.quizzed.contains(&lesson.id));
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
        let of_article = self.articles.into_iter().flat_map(|articles| &articles.scenarios);
        let mut scenarios = self.tools.sandbox.iter().chain(&self.tools.designs).chain(of_article);
        let lesson = scenarios.find(has_id).or(listed)?;
        // Of several problems about a lesson, the last one needs all that it teaches.
        let problem = self.problems.iter().rfind(|problem| problem.lesson.as_deref() == Some(id));
        let is_last = self.course.chapter_of(id, self.lessons).is_some_and(|(own, all)| own == all);
        let summary = is_last.then(|| ("data-then", format!("{SUMMARY_ROUTE} {SUMMARY_TITLE}")));
        let facts = [
            listed.filter(|one| one.report.is_none()).map(|_| ("data-in-course", String::new())),
            summary.or_else(|| self.course.tool_after(id).and_then(then)),
            self.challenges_of(id).map(|lines| ("data-challenges", lines)),
            self.quizzed
                .contains(id)
                .then(|| ("data-quiz", format!("lessons/{QUIZ}.html?lesson={id}"))),
            self.articles.and_then(|all| all.invitations(id)).map(|lines| ("data-figures", lines)),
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
        let all = self.course.challenges_among(self.lessons);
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
    let stamp = html(&meta("name", "lockscope-build", id));
    let mut tags = stamp + &tags_of(path, release, files)? + &no_script_style(path, files)?;
    // The page for a wrong address does not know its own path.
    if release.offline && page.contains(AREAS) && path != NOT_FOUND {
        tags += &offline_script(path, release);
    }
    let areas = Areas {
        lessons: release.lessons,
        tools: &release.tools.all,
        problems: release.problems,
        has_article: release.articles.is_some(),
        has_challenges: !release.course.challenges_among(release.lessons).is_empty(),
    };
    let page = page.replacen(BUILD_TAGS, &tags, 1).replacen(AREAS, &areas.links(path), 1);
    let Course { address, repository, .. } = release.course;
    let lesson = path.strip_prefix("lessons/").and_then(|file| file.strip_suffix(".html"));
    let chapter = lesson.and_then(|id| release.course.chapter_of(id, release.lessons));
    let chapter = chapter.map(|(own, all)| {
        html(&text_tag("span", "chapter-number", format!("Chapter {own} of {all}")))
    });
    let page = page.replacen(SHORTCUT, &chapter.unwrap_or_else(|| areas.shortcut(path)), 1);
    let page = report::with_address(&page, path, address.as_deref(), repository.as_deref());
    let is_translated = path == "index.html" || release.translated.contains(path);
    Ok(match release.course.language.as_deref().filter(|_| is_translated) {
        Some(tag) => page.replacen("<html lang=\"en\"", &format!("<html lang=\"{tag}\""), 1),
        None => page,
    })
}

/// The script that keeps a page for offline use. Other scripts import it by the same address.
fn offline_script(path: &str, release: &Release<'_>) -> String {
    let address =
        "../".repeat(path.matches('/').count()) + &address_of("offline.js", release.imports);
    html(&Element::new("script").with("type", "module").with("id", "saves").with("src", address))
}

/// The media query `scripting` would do the same, but only from Chrome 120 on.
fn no_script_style(path: &str, files: &Files) -> Result<String, String> {
    let address = "../".repeat(path.matches('/').count()) + &versioned("no-script.css", files)?;
    let link = Element::new("link").with("rel", "stylesheet").with("href", address);
    Ok(html(&Element::new("noscript").holding([link])))
}

/// The tags that start a page's scripts. A page that is only read has none.
fn tags_of(path: &str, release: &Release<'_>, files: &Files) -> Result<String, String> {
    let tool_style = |up: &str| {
        let address = versioned(style_sheet::TOOLS, files)?;
        let link = Element::new("link").with("rel", "stylesheet");
        Ok::<_, String>(html(&link.with("href", format!("{up}{address}"))))
    };
    let module = |name| {
        let script = Element::new("script").with("type", "module");
        Ok::<_, String>(html(&script.with("src", versioned(name, files)?)))
    };
    // The advisor and the interview room have scripts of their own in place of the boot script.
    let own_script = |name| {
        let script = boot_script(release, None, files)?.with("src", versioned(name, files)?);
        Ok(tool_style("")? + &html(&script) + &html(&from_file("", files)?))
    };
    let id = path.strip_prefix("lessons/").and_then(|file| file.strip_suffix(".html"));
    let page = id.and_then(|id| release.page(id));
    match path {
        "index.html" => tags(release, None, files),
        ARTICLE | WALK_THROUGH => article_tags(path, "", release, files),
        _ if path.starts_with(FIGURE_PAGES) => article_tags(ARTICLE, "../", release, files),
        _ if path.starts_with(HAND_OUTS) => worksheet_tags(files),
        report::ABOUT => module("report.js"),
        CHEAT_SHEET | MODEL_ANSWERS => Ok(tool_style("")? + &module("print-folds.js")?),
        _ if path == Tool::Advisor.page() => own_script("advisor.js"),
        _ if path == Tool::Interview.page() => own_script("interview.js"),
        _ if page.is_none() => Ok(String::new()),
        _ if path == Tool::Sandbox.page() => {
            Ok(tool_style("../")? + &tags(release, page.as_ref(), files)?)
        }
        _ => tags(release, page.as_ref(), files),
    }
}

/// The style, script and preview tags of an article or a figure page. The script is `async`, so the
/// first figure works while the rest of the page loads. `article` is the page whose preview image
/// to use, and `up` is the relative path to the site's root.
fn article_tags(
    article: &str,
    up: &str,
    release: &Release<'_>,
    files: &Files,
) -> Result<String, String> {
    let address = |name| versioned(name, files).map(|address| format!("{up}{address}"));
    let style = Element::new("link").with("rel", "stylesheet");
    let script = Element::new("script").with("type", "module").with("async", "");
    let tags = [
        style.with("href", address(style_sheet::ARTICLE)?),
        script.with("src", address("figure.js")?),
    ];
    let picture = format!("previews/{}", article.replace(".html", ".png"));
    let preview = preview_tags(&picture, up, release, files);
    Ok(tags.iter().chain(&preview).map(html).collect())
}

/// The meta tags that make `picture` the page's link preview. Empty if the site lacks that file.
fn preview_tags(picture: &str, up: &str, release: &Release<'_>, files: &Files) -> Vec<Element> {
    if !files.contains_key(picture) {
        return Vec::new();
    }
    let address = release.course.address.as_deref();
    let site = address.map_or(up.into(), |site| format!("{}/", site.trim_end_matches('/')));
    vec![
        meta("property", "og:image", &(site + picture)),
        meta("name", "twitter:card", "summary_large_image"),
    ]
}

fn worksheet_tags(files: &Files) -> Result<String, String> {
    let address = |name| versioned(name, files).map(|address| format!("../{address}"));
    let style =
        Element::new("link").with("rel", "stylesheet").with("href", address("worksheet.css")?);
    let script = Element::new("script").with("defer", "").with("src", address("worksheet.js")?);
    Ok(html(&style) + &html(&script))
}

fn meta(kind: &'static str, name: &str, content: &str) -> Element {
    Element::new("meta").with(kind, name).with("content", content)
}

/// The tags of a page in `lessons/`, or else of the start page.
fn tags(
    release: &Release<'_>,
    page: Option<&ProgramPage<'_>>,
    files: &Files,
) -> Result<String, String> {
    let up = if page.is_some() { "../" } else { "" };
    let mut boot = boot_script(release, page, files)?
        .with("src", format!("{up}{}", versioned("boot.js", files)?));
    let mut scripts = Vec::new();
    let playground = release.playground.filter(|_| page.is_none());
    if let Some(system) = playground {
        let chunks = release.program.chunks.get(system).map(|files| files.join(" "));
        boot = boot.with("data-playground", versioned(PACKED, files)?);
        boot = boot.with("data-chunks", chunks.unwrap_or_default());
        let script = Element::new("script").with("type", "module");
        scripts.push(script.with("src", versioned("playground.js", files)?));
    }
    scripts.extend([boot, from_file(up, files)?]);
    let link = |rel: &str, to: &str| {
        Element::new("link").with("rel", rel).with("href", format!("{up}{to}"))
    };
    let mut ahead = Vec::new();
    if page.is_none() {
        // An old address waits for these before it can redirect.
        ahead.extend(release.imports.iter().map(|address| link("modulepreload", address)));
    }
    if (page.is_some() || playground.is_some()) && !release.program.wasm.is_empty() {
        // The main module takes longest, so its download begins before any script has arrived.
        let module = link("preload", &release.program.wasm).with("as", "fetch");
        ahead.push(module.with("fetchpriority", "low").with("media", "(scripting: enabled)"));
    }
    let picture =
        page.map_or(release.lessons.first().map(preview_file), |page| page.preview.clone());
    let preview = picture.map(|picture| preview_tags(&picture, up, release, files));
    Ok(preview.into_iter().flatten().chain(scripts).chain(ahead).map(|tag| html(&tag)).collect())
}

/// The only script that a browser runs when it opens the page as a file.
fn from_file(up: &str, files: &Files) -> Result<Element, String> {
    let address = format!("{up}{}", versioned("from-file.js", files)?);
    Ok(Element::new("script").with("defer", "").with("src", address))
}

/// The boot script's tag. Its paths start at the site's folder.
fn boot_script(
    release: &Release<'_>,
    page: Option<&ProgramPage<'_>>,
    files: &Files,
) -> Result<Element, String> {
    let program = release.program;
    let mut tag = Element::new("script")
        .with("type", "module")
        .with("id", "boot")
        .with("data-modules", program.modules.join(" "))
        .with("data-wasm", &program.wasm)
        // Content-Length counts compressed bytes, so the progress bar needs to be told.
        .with("data-bytes", files.get(&program.wasm).map_or(0, Vec::len))
        .with("data-reader", &program.reader)
        .with("data-sweeper", &program.sweeper)
        .with("data-style", versioned("workbench.css", files)?)
        .with("data-lessons-version", &release.lessons_version);
    let Some(page) = page else {
        let tag = tag.with("data-chunks", program.opening_files().join(" "));
        let tag = tag.with("data-stage-chunks", program.playground_files().join(" "));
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
