//! Packs the lesson files as JSON and adds their static pages.

use std::sync::Arc;

use lockscope_lesson::{self as lesson, Lesson, Located, NextLesson};

use super::files::{Files, content_hash};
use super::folder::Folder;
use crate::pages::first_slide::first_slide;
use crate::pages::{self, Course};
use crate::terms::Term;
use crate::unwritten::Unwritten;

/// Reads every edition of every lesson in the folders. A lesson in an earlier folder overrides
/// those with the same id in later ones. The returned flag says whether that happened.
pub fn gather(
    folders: &[&Folder],
    warnings: &mut Vec<String>,
) -> Result<(Vec<Lesson>, bool), String> {
    let (mut lessons, mut hides) = (Vec::<Lesson>::new(), false);
    for folder in folders {
        let mut more = read_and_warn(folder, warnings)?;
        hides |= more
            .extract_if(.., |lesson| lessons.iter().any(|earlier| earlier.id == lesson.id))
            .count()
            > 0;
        lessons.extend(more);
    }
    mark_outdated(&mut lessons);
    Ok((lessons, hides))
}

/// Puts each edition into `files`, as the JSON that the page fetches.
pub fn pack(lessons: &mut [Lesson], course: &Course, files: &mut Files) {
    link_course(lessons, course);
    for lesson in lessons {
        files.insert(format!("lessons/{}.json", lesson.stem()), lesson::pack(lesson).into());
    }
}

/// Each edition of each lesson of a folder.
pub fn read(folder: &Folder) -> Result<Vec<Lesson>, String> {
    read_and_warn(folder, &mut Vec::new())
}

fn read_and_warn(folder: &Folder, warnings: &mut Vec<String>) -> Result<Vec<Lesson>, String> {
    let mut lessons: Vec<Lesson> = Vec::new();
    for name in folder.list()?.lessons {
        let (file, draft) = (folder.shown(&name), folder.draft(&name)?);
        warnings.extend(draft.surprises().iter().map(|note| format!("{file}:{note}")));
        let lesson = draft.published().map_err(|errors| complaint(&file, &errors))?;
        let Lesson { id, edition, .. } = &lesson;
        if lessons.iter().any(|other| (&other.id, &other.edition) == (id, edition)) {
            return Err(format!("{file}: another file is edition {edition} of the lesson {id}"));
        }
        lessons.push(lesson);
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

/// Tells every edition of a lesson which lesson follows it on the start page. Cases are outside the course.
fn link_course(lessons: &mut [Lesson], course: &Course) {
    let newest = lessons.iter().filter(|lesson| lesson.newest_edition.is_none());
    let (mut cases, mut others): (Vec<_>, Vec<_>) =
        newest.partition(|lesson| lesson.report.is_some());
    others.sort_by_key(|lesson| course.place_of(&lesson.id));
    cases.sort_by_key(|case| course.place_of_case(&case.id));
    let link = |lesson: &Lesson| NextLesson { id: lesson.id.clone(), title: lesson.title.clone() };
    let [cases, others] = [cases, others].map(|list| Vec::from_iter(list.into_iter().map(link)));
    for lesson in lessons {
        let listed = if lesson.report.is_some() { &cases } else { &others };
        let next = listed.iter().skip_while(|other| other.id != lesson.id).nth(1);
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

/// Adds each lesson's static page `lessons/ID.html`, its teacher's sheet `lessons/ID-teacher.html`,
/// its hand-out and the picture on its card. A lesson `ID-teacher` keeps that address.
pub fn add_pages(
    lessons: Vec<Lesson>,
    course: &Course,
    terms: &Arc<[Term]>,
    unwritten: &mut Unwritten,
    warnings: &mut Vec<String>,
) {
    let stems = Vec::from_iter(lessons.iter().map(Lesson::stem));
    for lesson in lessons.into_iter().map(Arc::new) {
        let stem = lesson.stem();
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

/// The errors of a lesson file, one to a line.
pub fn complaint(file: &str, errors: &[Located]) -> String {
    errors.iter().map(|error| format!("{file}:{error}")).collect::<Vec<_>>().join("\n")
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
