//! Tests of the start page's HTML and of the course file that arranges it.

use lockscope_lesson::Lesson;
use lockscope_site::pages::{Course, start_page};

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
    let mut lesson = released("01-break-it");
    (lesson.id, lesson.title, lesson.minutes) = (id.into(), format!("Title {id}"), minutes);
    lesson
}

fn page(course: &str, lessons: &[Lesson]) -> String {
    start_page(&Course::parse(course).expect("the course is valid"), lessons, &[])
}

#[test]
fn each_lesson_and_case_has_exactly_one_place_in_the_course() {
    let course: toml::Value = toml::from_str(COURSE).unwrap();
    let mut placed = course["unlisted"].as_array().unwrap().clone();
    for chapter in course["chapters"].as_array().unwrap() {
        placed.push(chapter["core"].clone());
        placed.extend(
            ["lessons", "cases"].iter().flat_map(|key| chapter[key].as_array().unwrap().clone()),
        );
    }
    let mut placed = Vec::from_iter(placed.iter().map(|id| id.as_str().unwrap().to_owned()));
    let mut all = Vec::from_iter([lessons(), cases()].concat().into_iter().map(|lesson| lesson.id));
    placed.sort();
    all.sort();
    assert_eq!(placed, all);
}

#[test]
fn chapters_skip_what_is_absent_and_lose_no_lesson() {
    let course = r#"chapters = [
        { title = "Gone", core = "absent", lessons = ["c"] },
        { title = "Only", core = "a", lessons = ["missing", "b"] },
    ]"#;
    let html = page(course, &[lesson("a", 3), lesson("b", 4), lesson("c", 5)]);
    assert!(html.contains("1. Only") && !html.contains("Gone"));
    let (chapters, rest) = html.split_once("More lessons").unwrap();
    assert!(chapters.contains("lessons/b.html") && !chapters.contains("lessons/c.html"));
    assert!(rest.contains("lessons/c.html"));
}

#[test]
fn a_wrong_level_repository_or_page_is_refused_with_what_was_expected() {
    let step = r#"{ minutes = 1, title = "T", text = "T", page = "javascript:alert(1)" }"#;
    for (course, expected) in [
        (
            r#"challenges = [{ name = "N", lesson = "a", level = "hard" }]"#.into(),
            "`help` and `challenge`",
        ),
        (r#"repository = "me/locks""#.into(), "`https://`"),
        (format!(r#"plans = [{{ title = "P", steps = [{step}] }}]"#), "`https://`"),
    ] {
        let why = Course::parse(&course).unwrap_err();
        assert!(why.contains(expected), "{why}");
    }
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
    assert_eq!(start.matches("class=\"chapter\"").count(), 6);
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
}

#[test]
fn a_site_with_other_lessons_lists_them_without_paths() {
    // A plan is the author's own text, which stays whatever lessons the site has.
    let course = COURSE[..COURSE.find("[[plans]]").unwrap()].to_owned()
        + &COURSE[COURSE.find("[pictures]").unwrap()..];
    let html = page(&course, &[lesson("own", 5)]);
    assert_eq!(html, page("", &[lesson("own", 5)]));
    assert!(html.contains("Start with “Title own”") && !html.contains("/path/"));
    assert!(page(COURSE, &[lesson("herd", 5), lesson("own", 5)]).contains("More lessons"));
    assert!(!page(&course, &[]).contains("<a"));
}

#[test]
fn an_outdated_edition_is_not_listed() {
    let mut outdated = lesson("a", 9);
    outdated.newest_edition = Some(2);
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

#[test]
fn a_paths_card_counts_its_unlisted_lessons() {
    let html = page(&format!("unlisted = ['a', 'b']{PATH}"), &[lesson("a", 1), lesson("b", 2)]);
    assert_eq!(html.matches("2 lessons").count(), 2, "{html}");
}

#[test]
fn the_start_button_offers_the_first_lesson_of_the_course() {
    let lessons = [lesson("a", 1), lesson("b", 2)];
    for course in [
        "groups = [{ title = 'G', lessons = ['b', 'a'] }]",
        "chapters = [{ title = 'C', core = 'b' }]",
    ] {
        assert!(page(course, &lessons).contains("Start with “Title b”"), "{course}");
    }
}
