//! Packs the lesson files as JSON and writes their static pages.

use std::fs;
use std::path::{Path, PathBuf};

use lockscope::documents::{self, Shell};
use lockscope::lesson::{self, Lesson, ReadError};

use crate::files::{Files, content_hash, versioned};
use crate::workspace::about;

/// Puts one file per lesson of a folder (`lessons/ID.json`, fetched when it is opened) into `files`.
pub fn pack_lessons(folder: &Path, files: &mut Files) -> Result<Vec<Lesson>, String> {
    let mut lessons: Vec<Lesson> = Vec::new();
    for path in sources(folder)? {
        let lesson = lesson::read(&path).map_err(|error| complaint(&path, &error))?;
        if lessons.iter().any(|other| other.id == lesson.id) {
            return Err(format!("{}: another lesson has the id {}", path.display(), lesson.id));
        }
        files.insert(format!("lessons/{}.json", lesson.id), lesson::pack(&lesson).into());
        lessons.push(lesson);
    }
    Ok(lessons)
}

/// Lists `ID=VERSION` for each packed lesson, separated by spaces.
/// The page requests that version, so no cache gives an old lesson to a new program.
pub fn versions(files: &Files) -> String {
    let version = |(name, bytes): (&String, &Vec<u8>)| {
        let id = name.strip_prefix("lessons/")?.strip_suffix(".json")?;
        Some(format!("{id}={}", &content_hash([&bytes[..]])[..8]))
    };
    files.iter().filter_map(version).collect::<Vec<_>>().join(" ")
}

/// Adds each lesson's static page `lessons/ID.html` and its teacher's sheet `lessons/ID-teacher.html`.
/// `files` must already hold the style sheet and the icon.
pub fn pages(lessons: &[Lesson], files: &mut Files) -> Result<(), String> {
    let (style, icon) = (versioned("style.css", files)?, versioned("favicon.svg", files)?);
    let shell = Shell { style: &format!("../{style}"), icon: &format!("../{icon}"), home: "../" };
    for lesson in lessons {
        let page = documents::lesson_page(lesson, &shell);
        files.insert(format!("lessons/{}.html", lesson.id), page.into());
        // A case is for self-study, so it has no teacher's sheet.
        if lesson.report.is_none() {
            let page = documents::teacher_page(lesson, &shell);
            files.insert(format!("lessons/{}-teacher.html", lesson.id), page.into());
        }
    }
    Ok(())
}

/// The lesson files in the order of their numbers, then the cases; README.md is for authors.
fn sources(lessons: &Path) -> Result<Vec<PathBuf>, String> {
    let mut sources = Vec::new();
    for folder in [lessons.to_owned(), lessons.join("cases")] {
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

fn complaint(path: &Path, error: &ReadError) -> String {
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
    fn every_lesson_has_its_files() {
        let mut files = Files::new();
        let lessons = pack_lessons(&root().join("lessons"), &mut files).unwrap();
        assert!(!lessons.is_empty());
        assert_eq!(files.len(), lessons.len());
        assert_eq!(versions(&files).split(' ').count(), lessons.len());
        for name in ["style.css", "favicon.svg"] {
            files.insert(name.into(), Vec::new());
        }
        pages(&lessons, &mut files).unwrap();
        for card in &lessons {
            let bytes = &files[&format!("lessons/{}.json", card.id)];
            let lesson: Lesson = serde_json::from_slice(bytes).unwrap();
            assert_eq!(lesson.title, card.title);
            let teacher = card.report.is_none().then_some("-teacher");
            for page in [""].into_iter().chain(teacher) {
                let page = &files[&format!("lessons/{}{page}.html", card.id)];
                assert!(page.starts_with(b"<!DOCTYPE html>"));
            }
        }
    }
}
