//! Packs the lesson files as JSON and writes their static pages.

use std::fs;
use std::path::{Path, PathBuf};

use lockscope::documents::{self, Shell};
use lockscope::lesson::{self, Lesson, NextLesson, ReadError};
use lockscope::ui::state::first_slide::first_slide;

use crate::files::{Files, content_hash, versioned};
use crate::workspace::about;

/// Puts each edition of each lesson in a folder into `files`, as the JSON that the page fetches.
pub fn pack_lessons(folder: &Path, files: &mut Files) -> Result<Vec<Lesson>, String> {
    let mut lessons: Vec<Lesson> = Vec::new();
    for path in sources(folder)? {
        let lesson = lesson::read(&path).map_err(|error| complaint(&path, &error))?;
        let Lesson { id, edition, .. } = &lesson;
        if lessons.iter().any(|other| (&other.id, &other.edition) == (id, edition)) {
            return Err(format!(
                "{}: another file is edition {edition} of the lesson {id}",
                path.display()
            ));
        }
        lessons.push(lesson);
    }
    mark_outdated(&mut lessons);
    link_course(&mut lessons);
    for lesson in &lessons {
        files.insert(format!("lessons/{}.json", lesson.stem()), lesson::pack(lesson).into());
    }
    Ok(lessons)
}

/// Tells each outdated edition which one is the newest.
fn mark_outdated(lessons: &mut [Lesson]) {
    let all: Vec<_> = lessons.iter().map(|lesson| (lesson.id.clone(), lesson.edition)).collect();
    for lesson in lessons {
        let editions = all.iter().filter(|(id, _)| *id == lesson.id).map(|(_, edition)| *edition);
        lesson.newest_edition = editions.max().filter(|newest| *newest > lesson.edition);
    }
}

/// Tells every edition of a lesson which lesson follows. Cases are outside the course.
fn link_course(lessons: &mut [Lesson]) {
    let course = lessons.iter().filter(|l| l.newest_edition.is_none() && l.report.is_none());
    let course: Vec<_> =
        course.map(|l| NextLesson { id: l.id.clone(), title: l.title.clone() }).collect();
    for lesson in lessons {
        lesson.next = course.iter().skip_while(|other| other.id != lesson.id).nth(1).cloned();
    }
}

/// The packed lessons, by the stems of their files.
fn packed(files: &Files) -> impl Iterator<Item = (&str, &[u8])> {
    files.iter().filter_map(|(name, bytes)| {
        Some((name.strip_prefix("lessons/")?.strip_suffix(".json")?, bytes.as_slice()))
    })
}

/// The stems of all packed lessons, separated by spaces.
pub fn stems(files: &Files) -> String {
    packed(files).map(|(stem, _)| stem).collect::<Vec<_>>().join(" ")
}

/// The version that pages request, so that no cache gives an old lesson to a new program.
/// All lessons share it, because every page would otherwise carry a hash for each lesson.
pub fn version(files: &Files) -> String {
    content_hash(packed(files).map(|(_, bytes)| bytes))[..8].into()
}

/// Adds each lesson's static page `lessons/ID.html` and its teacher's sheet `lessons/ID-teacher.html`.
/// `files` must already hold the style sheet and the icon.
pub fn pages(lessons: &[Lesson], files: &mut Files) -> Result<(), String> {
    let (style, icon) = (versioned("style.css", files)?, versioned("favicon.svg", files)?);
    let shell =
        Shell { style: &format!("../{style}"), icon: &format!("../{icon}"), home: "../index.html" };
    for lesson in lessons {
        let first = lesson.newest_edition.is_none().then(|| first_slide(lesson)).flatten();
        let page = documents::lesson_page(lesson, first.as_ref(), &shell);
        files.insert(format!("lessons/{}.html", lesson.stem()), page.into());
        // A case is for self-study, so it has no teacher's sheet.
        if lesson.report.is_none() {
            let page = documents::teacher_page(lesson, &shell);
            files.insert(format!("lessons/{}-teacher.html", lesson.stem()), page.into());
        }
    }
    Ok(())
}

/// The lesson files in the order of their numbers, then the cases, then earlier editions.
/// README.md is for authors.
fn sources(lessons: &Path) -> Result<Vec<PathBuf>, String> {
    let mut sources = Vec::new();
    let earlier = Some(lessons.join("earlier")).filter(|folder| folder.is_dir());
    for folder in [lessons.to_owned(), lessons.join("cases")].into_iter().chain(earlier) {
        let from = sources.len();
        for entry in fs::read_dir(&folder).map_err(about(&folder))? {
            let path = entry.map_err(about(&folder))?.path();
            let is_lesson = path.extension().is_some_and(|end| end == "md");
            if is_lesson && path.file_name().is_some_and(|name| name != "README.md") {
                sources.push(path);
            }
        }
        sources[from..].sort();
    }
    Ok(sources)
}

/// The errors of a lesson file, as the build reports them.
pub fn complaint(path: &Path, error: &ReadError) -> String {
    match error {
        ReadError::Unreadable(why) => format!("{}: {why}", path.display()),
        ReadError::Wrong(errors) => {
            let lines = errors.iter().map(|error| format!("{}:{error}", path.display()));
            lines.collect::<Vec<_>>().join("\n")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::root;

    #[test]
    fn editions_know_the_newest_one_and_the_next_lesson() {
        let any = lesson::read(&root().join("tests/released/lessons/01-break-it.md")).unwrap();
        let mut lessons = [("a", 3), ("b", 1), ("a", 1), ("a", 2)].map(|(id, edition)| Lesson {
            id: id.into(),
            edition,
            ..any.clone()
        });
        mark_outdated(&mut lessons);
        link_course(&mut lessons);
        let lessons = lessons.each_ref();
        assert_eq!(lessons.map(|l| l.newest_edition), [None, None, Some(3), Some(3)]);
        let next = lessons.map(|l| l.next.as_ref().map_or("", |next| &next.id));
        assert_eq!(next, ["b", "", "b", "b"]);
    }

    #[test]
    fn every_lesson_has_its_files() {
        let mut files = Files::new();
        let lessons = pack_lessons(&root().join("tests/released/lessons"), &mut files).unwrap();
        assert!(!lessons.is_empty());
        assert_eq!(files.len(), lessons.len());
        assert_eq!(stems(&files).split(' ').count(), lessons.len());
        for name in ["style.css", "favicon.svg"] {
            files.insert(name.into(), Vec::new());
        }
        pages(&lessons, &mut files).unwrap();
        for card in &lessons {
            let bytes = &files[&format!("lessons/{}.json", card.stem())];
            let lesson: Lesson = serde_json::from_slice(bytes).unwrap();
            assert_eq!(lesson.title, card.title);
            let teacher = card.report.is_none().then_some("-teacher");
            for page in [""].into_iter().chain(teacher) {
                let page = &files[&format!("lessons/{}{page}.html", card.stem())];
                assert!(page.starts_with(b"<!DOCTYPE html>"));
            }
        }
    }
}
