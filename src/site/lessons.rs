//! Packs the lesson files as JSON and adds their static pages.

use std::sync::Arc;

use lockscope_lesson::{self as lesson, Lesson, NextLesson, Teach};

use super::files::{Files, content_hash};
use super::findings::Findings;
use super::folder::Folder;
use super::parallel;
use crate::pages::first_slide::first_slide;
use crate::pages::{self, Course};
use crate::terms::Term;
use crate::unwritten::Unwritten;

/// Each edition of each lesson of a folder.
///
/// # Errors
/// The mistakes of its lesson files, one to a line.
pub fn read(folder: &Folder) -> Result<Vec<Lesson>, String> {
    let mut found = Findings::default();
    read_own(folder, &mut found);
    let lessons = found.lessons.into_iter().map(|(_, lesson)| lesson);
    if found.errors.is_empty() { Ok(lessons.collect()) } else { Err(found.errors.join("\n")) }
}

/// Adds a folder's lessons to the findings.
pub fn read_own(folder: &Folder, found: &mut Findings) {
    let names = found.keep(folder.list()).unwrap_or_default().lessons;
    for (name, draft) in names.iter().zip(parallel::map(&names, |name| folder.draft(name))) {
        // A folder may hold notes or a licence, which their author never meant as a lesson.
        let is_prose = |text: String| !text.contains("+++") && !text.contains("[scenario");
        let (file, before) = (folder.shown(name), found.errors.len());
        found.add_lesson(&file, draft);
        if let Some(error) = found.errors.get_mut(before)
            && folder.text(name).ok().flatten().is_some_and(is_prose)
        {
            let ending = &name[name.to_ascii_lowercase().rfind(".m").unwrap_or_default()..];
            *error += &format!(
                "\n{file}: if this file is no lesson, change its ending from {ending} to .txt"
            );
        }
    }
}

/// Leaves the exercises without their solutions, which a visitor could otherwise download.
pub fn remove_solutions(lesson: &mut Lesson) {
    for task in &mut lesson.tasks {
        (task.solution, task.hides_solution) = (Vec::new(), true);
    }
}

/// Tells each outdated edition which one is the newest.
pub fn mark_outdated(lessons: &mut [Lesson]) {
    let all: Vec<_> = lessons.iter().map(|lesson| (lesson.id.clone(), lesson.edition)).collect();
    for lesson in lessons {
        let editions = all.iter().filter(|(id, _)| *id == lesson.id).map(|(_, edition)| *edition);
        lesson.newest_edition = editions.max().filter(|newest| *newest > lesson.edition);
    }
}

/// Tells every edition of a lesson which lesson follows it on the start page. Cases are outside the course.
pub fn link_course(lessons: &mut [Lesson], course: &Course) {
    let newest = lessons.iter().filter(|lesson| lesson.newest_edition.is_none());
    let (mut cases, mut others): (Vec<_>, Vec<_>) =
        newest.partition(|lesson| lesson.report.is_some());
    others.sort_by_key(|lesson| course.place_of(&lesson.id));
    cases.sort_by_key(|case| course.place_of_case(&case.id));
    let link = |lesson: &Lesson| NextLesson { id: lesson.id.clone(), title: lesson.title.clone() };
    let [cases, others] = [cases, others].map(|list| Vec::from_iter(list.into_iter().map(link)));
    for lesson in lessons {
        let listed = if lesson.report.is_some() { &cases } else { &others };
        let mut later = listed.iter().skip_while(|other| other.id != lesson.id).skip(1);
        let next = later.find(|other| !course.unlisted.contains(&other.id));
        lesson.next = next.filter(|_| !course.stops_after(&lesson.id)).cloned();
    }
}

/// The packed lessons, by the stems of their files.
fn packed(files: &Files) -> impl Iterator<Item = (&str, &[u8])> {
    files.iter().filter_map(|(name, bytes)| {
        Some((name.strip_prefix("lessons/")?.strip_suffix(".json")?, bytes.as_slice()))
    })
}

/// The stems of the packed lessons, separated by spaces.
pub fn stems(files: &Files) -> String {
    packed(files).map(|(stem, _)| stem).collect::<Vec<_>>().join(" ")
}

/// The version that pages request, so that no cache gives an old lesson to a new program.
/// All lessons share it, because every page would otherwise carry a hash for each lesson.
pub fn version(files: &Files) -> String {
    content_hash(packed(files).map(|(_, bytes)| bytes))[..8].into()
}

/// Adds each lesson's JSON, which the page fetches, its static page `lessons/ID.html`, its
/// teacher's sheet `lessons/ID-teacher.html`, its hand-out and the picture on its card. A lesson
/// `ID-teacher` keeps that address.
pub fn add_pages(
    lessons: Vec<Lesson>,
    course: &Course,
    terms: &Arc<[Term]>,
    files: &mut Files,
    unwritten: &mut Unwritten,
    warnings: &mut Vec<String>,
) {
    let stems = Vec::from_iter(lessons.iter().map(Lesson::stem));
    for lesson in lessons.into_iter().map(Arc::new) {
        let stem = lesson.stem();
        let mut packed = Lesson::clone(&lesson);
        if lesson.without_teacher_sheet {
            packed.teach = Teach::default();
        }
        files.insert(format!("lessons/{stem}.json"), lesson::pack(&packed).into());
        if lesson.report.is_none() && lesson.newest_edition.is_none() {
            let (path, lesson) = (pages::card_picture_file(&lesson), lesson.clone());
            let picture = course.picture_of(&lesson.id);
            unwritten.add(path, move |_| Ok(picture.draw(&lesson)));
        }
        // A case is for self-study, so it has no hand-out and no teacher's sheet.
        if lesson.report.is_none() {
            let (path, own, terms) =
                (pages::worksheet_file(&lesson), lesson.clone(), terms.clone());
            unwritten.add(path, move |shell| Ok(pages::worksheet_page(&own, &terms, shell)));
        }
        if lesson.has_teacher_sheet() {
            let (sheet, lesson) = (format!("{stem}-teacher"), lesson.clone());
            if stems.contains(&sheet) {
                warnings.push(format!(
                    "A lesson has the id `{sheet}`, so the site leaves out the teacher's sheet of `{stem}`."
                ));
            } else {
                unwritten.add(format!("lessons/{sheet}.html"), move |shell| {
                    Ok(pages::teacher_page(&lesson, shell))
                });
            }
        }
        unwritten.add(format!("lessons/{stem}.html"), move |shell| {
            let first = lesson.newest_edition.is_none().then(|| first_slide(&lesson)).flatten();
            Ok(pages::lesson_page(&lesson, first.as_ref(), shell))
        });
    }
}

/// The paths of a lesson's page, teacher's sheet and hand-out.
pub fn pages_of(lesson: &Lesson) -> [String; 3] {
    let stem = lesson.stem();
    let sheet = format!("lessons/{stem}-teacher.html");
    [format!("lessons/{stem}.html"), sheet, pages::worksheet_file(lesson)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn editions_know_the_newest_one_and_the_next_lesson() {
        let any =
            lesson::parse(include_str!("../../tests/released/lessons/01-break-it.md")).unwrap();
        let mut lessons = [("a", 3), ("b", 1), ("a", 1), ("a", 2)].map(|(id, edition)| {
            let mut lesson = any.clone();
            (lesson.id, lesson.edition) = (id.into(), edition);
            lesson
        });
        mark_outdated(&mut lessons);
        link_course(&mut lessons, &Course::default());
        assert_eq!(lessons.each_ref().map(|l| l.newest_edition), [None, None, Some(3), Some(3)]);
        let next = |lessons: &[Lesson; 4]| lessons.clone().map(|l| l.next.map(|next| next.id));
        let [a, b] = ["a", "b"].map(|id| Some(id.to_owned()));
        assert_eq!(next(&lessons), [b.clone(), None, b.clone(), b]);
        let course = Course::parse("groups = [{ title = 'First', lessons = ['b'] }]").unwrap();
        link_course(&mut lessons, &course);
        assert_eq!(next(&lessons), [None, a, None, None]);
        let course =
            Course::parse("groups = [{ title = 'All', lessons = ['b'], stops = true }]").unwrap();
        link_course(&mut lessons, &course);
        assert_eq!(next(&lessons), [None, None, None, None]);
    }
}
