//! Checks the values and names in `course.toml`.

use lockscope_lesson::{Lesson, Level};

use super::course::{Course, Tool};
use crate::contents::{self, Contents};
use crate::folder::BUILT_IN_HINT;
use crate::names::{self, Entry, Names};

impl Course {
    /// Parses the text of a course file, and checks all that does not depend on other files.
    ///
    /// # Errors
    /// The mistakes, one to a line.
    pub fn parse(text: &str) -> Result<Course, String> {
        let text = lockscope_lesson::plain_toml(text);
        let course: Course = lockscope_lesson::read_toml(&text).map_err(|why| why.to_string())?;
        names::check(&text, |top, names| {
            addresses(top, names);
            values(top, names);
        })?;
        Ok(course.with_groups_of_chapters())
    }

    /// Looks up each name in the text of a course file, and returns the warnings.
    ///
    /// # Errors
    /// The mistakes, one to a line.
    pub fn resolve(text: &str, site: &Contents) -> Result<String, String> {
        let course = Course::parse(text)?;
        names::check(&lockscope_lesson::plain_toml(text), |top, names| {
            lessons(top, names, site);
            exercises(top, names, site);
            pictures(top, names, site, &course);
            for address in top.all("plans.steps.page") {
                site.address(names, address);
            }
            left_out(top, names, site, &course);
        })
    }
}

/// These are published on every page, so no message repeats one that may have a password.
fn addresses(top: Entry<'_>, names: &mut Names<'_>) {
    let (repository, pages) = (top.get("repository"), top.all("plans.steps.page"));
    let has_scheme = |page: &Entry<'_>| {
        page.text.split(['#', '?']).next().is_some_and(|path| path.contains(':'))
    };
    let (absolute, relative): (Vec<_>, Vec<_>) = pages.into_iter().partition(has_scheme);
    for (entries, schemes) in [
        (top.all("address"), &["https://", "http://"][..]),
        (top.all("links.url"), &["https://", "http://", "mailto:"]),
        (Vec::from_iter(repository), &["https://"]),
        (absolute, &["https://"]),
    ] {
        for entry in entries {
            let host = entry.text.split_once("://").and_then(|(_, rest)| rest.split('/').next());
            if host.is_some_and(|host| host.contains('@')) {
                let why = "this address has a user name or a password, which the site would \
                    publish; remove everything between `://` and the host's name";
                names.wrong(entry, why);
            } else if !schemes.iter().any(|scheme| entry.text.starts_with(scheme)) {
                names.wrong(entry, "expected an address that begins with `https://`");
            } else if Some(entry.text) == repository.map(|own| own.text)
                && let Some(own) = repository.filter(|own| own.text != repository_in(own.text))
            {
                let right = repository_in(own.text);
                names.wrong(own, format!("expected the repository's own address, `\"{right}\"`"));
            }
        }
    }
    for page in relative.into_iter().filter(|page| page.text.starts_with(['/', '\\'])) {
        names.wrong(page, "expected an address in the site, such as `article.html`");
    }
}

/// The start of an address that may lead to a page inside a repository, or have stray spaces.
fn repository_in(address: &str) -> &str {
    let address = address.split([' ', '\t', '\n', '?', '#']).next().unwrap_or_default();
    // The fifth slash follows `https://HOST/OWNER/NAME`. Other hosts can have longer paths.
    let mut ends = address.match_indices('/').skip(4).map(|(at, _)| at);
    let is_inside = |at: &usize| match address[at + 1..].split('/').next() {
        None | Some("") => false,
        Some("-" | "issues" | "pulls" | "tree" | "blob" | "src") => true,
        Some(_) => address.starts_with("https://github.com/"),
    };
    ends.find(is_inside).map_or(address, |end| &address[..end])
}

fn values(top: Entry<'_>, names: &mut Names<'_>) {
    if let Some(tag) = top.get("language").filter(|tag| !is_language_tag(tag.text)) {
        let expected = "expected a tag such as `de`, `zh-Hans` or `pt-BR`";
        names.wrong(tag, format!("found the language `{}`, {expected}", tag.text));
    }
    let is_plain = |c: char| matches!(c, 'a'..='z' | '0'..='9' | '-');
    for id in top
        .all("paths.id")
        .into_iter()
        .filter(|id| id.text.is_empty() || !id.text.chars().all(is_plain))
    {
        let expected = "expected lower-case letters, digits and `-`";
        names.wrong(id, format!("found the path id `{}`, {expected}", id.text));
    }
    for level in top.all("challenges.level") {
        names.find(level, "level", &Level::ALL, |level| level.word());
    }
    // The start page would list such a lesson twice, or leave it out with its chapter or button.
    names.once(&top.all("unlisted chapters.core chapters.lessons"));
    names.once(&top.all("unlisted start.lesson"));
    names.once(&top.all("causes.cases"));
    names.once(&top.all("paths.id"));
    for step in top.all("plans.steps") {
        names.once(&step.all("homework"));
        if let (Some(page), Some(_)) = (step.get("page"), step.get("homework")) {
            names.wrong(
                page,
                "a step has one link, so it takes `page` or `homework`; make two steps",
            );
        }
    }
}

/// Whether a text has the form of a BCP 47 tag. `German` and `de_DE` do not.
fn is_language_tag(tag: &str) -> bool {
    let mut parts = tag.split('-');
    let is_part = |part: &str| !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric());
    parts.next().is_some_and(|first| matches!(first.len(), 2 | 3) && is_part(first))
        && parts.all(is_part)
}

fn lessons(top: Entry<'_>, names: &mut Names<'_>, site: &Contents) {
    for id in top.all("chapters.lessons") {
        site.lesson(names, id);
    }
    for id in top.all("chapters.cases") {
        if site.lesson(names, id).is_some_and(|lesson| lesson.report.is_none()) {
            names
                .warn(id, format!("`{}` is a lesson, but the chapter lists it as a case", id.text));
        }
    }
    for id in top.all("unlisted start.lesson chapters.core groups.lessons paths.groups.lessons") {
        if site.lesson(names, id).is_some_and(|lesson| lesson.report.is_some()) {
            let why = "is a case, expected a lesson; a chapter or a cause lists it in `cases`";
            names.wrong(id, format!("`{}` {why}", id.text));
        }
    }
    for id in top.all("causes.cases") {
        if site.lesson(names, id).is_some_and(|lesson| lesson.report.is_none()) {
            names.wrong(id, format!("`{}` is a lesson, expected a case", id.text));
        }
    }
    if let (Some(id), Some(part)) = (top.get("start.lesson"), top.get("start.after_story"))
        && let Some(lesson) = site.lesson(names, id)
    {
        contents::part(names, part, lesson);
    }
}

fn exercises(top: Entry<'_>, names: &mut Names<'_>, site: &Contents) {
    let exercise = |names: &mut Names<'_>, id: Entry<'_>, level: Entry<'_>| {
        site.lesson(names, id).map(|lesson| contents::task(names, level, lesson));
    };
    for (id, level) in top.all("challenges.lesson").into_iter().zip(top.all("challenges.level")) {
        exercise(names, id, level);
    }
    for name in top.all("plans.steps.homework") {
        let is_problem = site.problems.iter().any(|id| id == name.text);
        let lesson = site.lessons.iter().find(|lesson| lesson.id == name.text && !is_problem);
        match (name.text.split_once('.'), lesson.and_then(|lesson| lesson.tasks.first())) {
            (Some((id, level)), _) => exercise(names, name.part(id), name.part(level)),
            (None, Some(task)) => {
                let (id, level) = (name.text, task.level.word());
                names.wrong(
                    name,
                    format!("`{id}` is a lesson; for its exercise, write `{id}.{level}`"),
                );
            }
            (None, None) => site.problem(names, name),
        }
        if !site.pages.contains(&format!("lessons/{}.html", lockscope_homework::PAGE))
            || site.lessons.iter().any(|lesson| lesson.id == lockscope_homework::PAGE)
        {
            names
                .wrong(name, "a lesson has the id `homework`, so this link cannot work; rename it");
        }
    }
}

fn pictures(top: Entry<'_>, names: &mut Names<'_>, site: &Contents, course: &Course) {
    for id in top.keys("pictures") {
        let Some(lesson) = site.lesson(names, id) else { continue };
        if let Some(variant) = id.get("variant") {
            names.find(variant, "variant", &lesson.variants, |variant| &variant.name);
        }
        if let Some(shows) = id.get("shows").filter(|_| !course.picture_of(id.text).fits(lesson)) {
            let why = "so the card shows its timing diagram; choose another `variant`";
            names.warn(shows, format!("this run has no `{}`, {why}", shows.text));
        }
    }
}

/// Warns about entries that have no effect on this site.
fn left_out(top: Entry<'_>, names: &mut Names<'_>, site: &Contents, course: &Course) {
    let tools = "groups.tools groups.then paths.door paths.groups.tools paths.groups.then";
    let is_missing = |word: &Entry<'_>| {
        Tool::ALL.iter().any(|tool| tool.word() == word.text && !site.has_page(tool.page()))
    };
    for word in top.all(tools).into_iter().filter(is_missing) {
        let why = format!("this site has no {}.toml, so it leaves this out", word.text);
        names.warn(word, format!("{why}. {BUILT_IN_HINT}"));
    }
    let projects = Vec::from_iter(site.lessons.iter().filter_map(project_of));
    for project in top.keys("software").into_iter().filter(|key| !projects.contains(&key.text)) {
        let meant = lockscope_core::sim::meant(project.text, projects.iter().copied());
        names.warn(project, format!("no case has a `thread` in `{}`{meant}", project.text));
    }
    let lessons = Vec::from_iter(&site.lessons);
    for (id, path) in top.all("paths.id").into_iter().zip(&course.paths) {
        if path.required(&lessons).is_empty() {
            names.warn(id, "this path has no required lesson, so the site leaves it out");
        }
    }
}

/// The part of a case's thread before `#`.
fn project_of(case: &Lesson) -> Option<&str> {
    case.report.as_ref()?.thread.split('#').next()
}
