//! Tests of the start page's HTML and of the course file that arranges it.

use lockscope::documents::{Course, start_page};
use lockscope::lesson::Lesson;

use crate::support::{cases, lessons, released};

const COURSE: &str = include_str!("../../lessons/course.toml");

const PATH: &str = r#"
[[paths]]
id = "short"
title = "Short"
hook = "A hook"
lead = "A lead."
groups = [
    { title = "First", lessons = ["b", "absent", "a"] },
    { title = "Empty", lessons = ["absent"] },
    { title = "Later", lessons = ["c"], optional = true },
]
"#;

fn lesson(id: &str, minutes: u32) -> Lesson {
    Lesson { id: id.into(), title: format!("Title {id}"), minutes, ..released("01-break-it") }
}

fn page(course: &str, lessons: &[Lesson]) -> String {
    start_page(&Course::parse(course).expect("the course is valid"), lessons, &[])
}

#[test]
fn the_course_names_only_lessons_that_exist() {
    let all = [lessons(), cases()].concat();
    assert_eq!(Course::parse(COURSE).unwrap().unknown_lessons(&all), [""; 0]);
}

#[test]
fn a_path_counts_only_its_required_lessons_that_exist() {
    let lessons = [lesson("a", 1), lesson("b", 2), lesson("c", 4)];
    let html = page(PATH, &lessons);
    assert!(html.contains(">2 lessons, 3 min<"));
    assert!(html.contains("Later") && !html.contains("Empty"));
    let (_, path) = html.split_once("id=\"/path/short\"").unwrap();
    assert!(path.find("Title b").unwrap() < path.find("Title a").unwrap());
    assert_eq!(Course::parse(PATH).unwrap().unknown_lessons(&lessons), ["absent"]);
}

#[test]
fn a_site_with_other_lessons_lists_them_without_paths() {
    let html = page(COURSE, &[lesson("own", 5)]);
    assert_eq!(html, page("", &[lesson("own", 5)]));
    assert!(html.contains("Start with “Title own”") && !html.contains("/path/"));
    assert!(page(COURSE, &[lesson("break-it", 5), lesson("own", 5)]).contains("More lessons"));
    assert!(!page(COURSE, &[]).contains("<a"));
}

#[test]
fn an_outdated_edition_is_not_listed() {
    let outdated = Lesson { newest_edition: Some(2), ..lesson("a", 9) };
    assert_eq!(page(PATH, &[outdated, lesson("a", 1)]), page(PATH, &[lesson("a", 1)]));
}

#[test]
fn a_mistake_in_the_course_is_named() {
    for (text, words) in [
        (PATH.replace("hook =", "hok ="), "line 5"),
        (PATH.replace("short", "a b"), "`a b`"),
        (format!("address = \"example.org\"{PATH}"), "`https://`"),
        (PATH.repeat(2), "`short` twice"),
    ] {
        let error = Course::parse(&text).unwrap_err();
        assert!(error.contains(words), "{error}");
    }
}
