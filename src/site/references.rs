//! Looks up the names that can be checked only once the whole site is known.

use lockscope_lesson::FileKind;

use crate::contents::Contents;
use crate::findings::Findings;
use crate::folder::{Folder, PLAYGROUND, QUIZ_FILE};
use crate::material::COURSE;
use crate::names::unknown;
use crate::pages::Course;
use crate::pages::tools::lesson_named;
use crate::tools::INTERVIEW;

/// Checks what the author's course, interview, scenarios, quiz, problems and lessons refer to.
pub fn check(folder: &Folder, site: &Contents, found: &mut Findings) {
    let course = folder.text_of_kind(COURSE, FileKind::Course);
    found.note(course.and_then(|text| folder.blame_all(COURSE, Course::resolve(&text, site))));
    found.note(folder.check_names(INTERVIEW, |top, names| {
        top.all("questions.problem").into_iter().for_each(|id| site.problem(names, id));
        for page in top.all("questions.see.page questions.code") {
            site.address(names, page);
        }
    }));
    found.note(folder.check_names(PLAYGROUND, |top, names| {
        top.all("scenarios.then").into_iter().for_each(|id| _ = site.lesson(names, id));
    }));
    found.note(folder.check_names(QUIZ_FILE, |top, names| {
        for template in top.all("templates") {
            let tables = template.keys("tables");
            for table in template.keys("rows") {
                if tables.is_empty() {
                    names.wrong(
                        table,
                        format!(
                            "these rows need a table `{}` in this template's `tables`",
                            table.text
                        ),
                    );
                } else {
                    names.find(table, "table", &tables, |known| known.text);
                }
            }
        }
    }));
    // A folder of only problems is a part of a site, whose lessons are elsewhere.
    if site.lessons.is_empty() {
        return;
    }
    for name in
        folder.list().unwrap_or_default().others.iter().filter(|name| folder.is_problem(name))
    {
        found.note(folder.check_names(name, |top, names| {
            top.get("lesson").map(|id| names.keep(id, lesson_named(&site.lessons, id.text)));
        }));
    }
    let ids = || site.lessons.iter().map(|lesson| &*lesson.id);
    for (file, lesson) in &found.lessons {
        let reviewed = lesson.recall.iter().filter_map(|recall| recall.from.as_ref());
        for id in reviewed.filter(|id| !site.built_in.contains(&id.text)) {
            if ids().all(|known| known != id.text) {
                found.warnings.push(format!(
                    "{file}:{}: {}",
                    id.place,
                    unknown(&id.text, "lesson", ids())
                ));
            }
        }
    }
}
