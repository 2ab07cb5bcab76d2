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
fn tonights_path_has_the_lesson_of_each_of_tonights_questions() {
    let read = |text: &str| toml::from_str::<toml::Value>(text).unwrap();
    let (course, room) = (read(COURSE), read(include_str!("../../lessons/interview.toml")));
    let list = |value: &toml::Value, key: &str| {
        value.get(key).and_then(toml::Value::as_array).cloned().unwrap_or_default()
    };
    let required =
        list(&course["paths"][0], "groups").into_iter().filter(|g| g.get("optional").is_none());
    let taught = Vec::from_iter(required.flat_map(|group| list(&group, "lessons")));
    let (tonight, questions) = (list(&room, "tonight"), list(&room, "questions"));
    assert!(tonight.len() >= 10);
    for question in questions.iter().filter(|question| tonight.contains(&question["id"])) {
        // A question's own lesson supplies its exercise. For one, the core has the answer.
        let lesson = match question["id"].as_str().unwrap() {
            "mutex" => "lease-expiration".into(),
            _ => question["lesson"].clone(),
        };
        assert!(taught.contains(&lesson), "{:?}", question["id"]);
    }
}

#[test]
fn the_core_fits_half_an_hour_and_only_its_lessons_have_pictures() {
    let lessons = lessons();
    let html = page(COURSE, &lessons);
    let (start, _) = html.split_once("id=\"/path/").unwrap();
    let has_picture = |lesson: &&Lesson| start.contains(&format!("cards/{}.svg", lesson.id));
    let core = Vec::from_iter(lessons.iter().filter(has_picture).map(|lesson| lesson.minutes));
    assert!(core.len() == 6 && core.iter().sum::<u32>() <= 30, "{core:?}");
    assert_eq!(start.matches("<h2>").count(), 5);
    for lesson in &lessons {
        assert!(lesson.hook.ends_with('?'), "{}: {}", lesson.id, lesson.hook);
    }
}

#[test]
fn a_path_counts_only_its_required_lessons_that_exist() {
    let lessons = [lesson("a", 1), lesson("b", 2), lesson("c", 4)];
    let html = page(PATH, &lessons);
    assert!(html.contains(">2 lessons, 3 min<"));
    assert!(html.contains(">2 lessons, 3 min. Optional lessons: 1. A lead.<"));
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
        (PATH.replace("hook =", "hok ="), "5:1: found the key `hok`"),
        (PATH.replace("short", "a b"), "`a b`"),
        (format!("address = \"example.org\"{PATH}"), "`https://`"),
        (format!("language = \"German\"{PATH}"), "such as `de`"),
        (PATH.repeat(2), "`short` twice"),
    ] {
        let error = Course::parse(&text).unwrap_err();
        assert!(error.contains(words), "{error}");
    }
}
