//! Tests of a site's search index, and of the groups of its cases.

use lockscope_lesson::{CaseReport, Lesson};
use lockscope_site::pages::{Course, start_page};
use lockscope_site::{Base, Folder, Outline};
use serde_json::{Value, json};

use crate::support::{cases, released, released_text};

const CAUSES: &str = r#"
causes = [
    { title = "Late", cases = ["b", "absent", "a"] },
    { title = "Empty", cases = ["gone"] },
]
software = { "x/known" = { name = "Known <1>", system = "Leases" } }
"#;

fn case(id: &str, thread: &str) -> Lesson {
    let report = Some(CaseReport { thread: thread.into(), symptom: "It hangs.".into() });
    let mut case = released("01-break-it");
    (case.id, case.title, case.report) = (id.into(), format!("Title {id}"), report);
    case
}

fn cases_view(course: &str, cases: &[Lesson]) -> String {
    let page = start_page(&Course::parse(course).unwrap(), cases, &[]);
    page.split_once("id=\"/cases\"").unwrap().1.split_once("id=\"/teachers\"").unwrap().0.into()
}

#[test]
fn each_case_stands_once_under_its_cause_with_its_software() {
    let all = [case("own", "y/mine#2"), case("a", "x/known#1"), case("b", "https://example.org/1")];
    let view = cases_view(CAUSES, &all);
    let order = ["Late", "Title b", "Title a", "Known &lt;1&gt;", "Other causes", "Title own"];
    assert!(order.map(|words| view.find(words).expect(words)).is_sorted(), "{view}");
    assert!(!view.contains("Empty") && view.contains(">mine · Leases<"));
    assert_eq!(view.matches("data-system=\"Leases\"").count(), 3);
    assert_eq!(cases_view("", &all).matches("data-system=\"lease\"").count(), 3);
}

#[test]
fn the_course_gives_each_case_a_cause() {
    let view = cases_view(include_str!("../../lessons/course.toml"), &cases());
    assert!(!view.contains("Other causes"), "add the case to `[[causes]]` in lessons/course.toml");
}

fn folder(files: &[(&str, &str)]) -> Folder {
    Folder::Bundled(files.iter().map(|(name, text)| ((*name).into(), (*text).into())).collect())
}

#[test]
fn an_own_site_has_an_index_of_its_newest_parts_and_of_both_lists_of_synonyms() {
    let earlier = released_text("01-break-it");
    let newest = earlier.replacen("\ntitle = ", "\nedition = 2\ntitle = ", 1)
        + "\n# Go deeper\n\n## An aside {#aside at=\"grant client-a\"}\n\nA *rare*\nword.\n";
    let course = "search.synonyms = { dog = [\"own\"] }";
    let own = folder(&[
        ("01-break-it.md", &newest),
        ("old/01-break-it.md", &earlier),
        ("course.toml", course),
    ]);
    let built_in = format!("{CAUSES}search.synonyms = {{ dog = [\"other\"], cat = [\"other\"] }}");
    let base = Base::of_clone(env!("CARGO_MANIFEST_DIR").as_ref()).unwrap();
    let (outline, warnings) =
        Outline::new(base, &own, &folder(&[("course.toml", &built_in)])).unwrap();
    assert_eq!(warnings, [""; 0]);
    let site = outline.write().unwrap();

    let index: Value = serde_json::from_slice(&site.files["search.json"]).unwrap();
    assert_eq!(index["synonyms"], json!({ "dog": ["own"], "cat": ["other"] }));
    let [page, _about, _my_work] = &index["pages"].as_array().unwrap()[..] else {
        panic!("{index}")
    };
    assert!(site.files.contains_key(page["file"].as_str().unwrap()));
    let passages = page["passages"].as_array().unwrap();
    for beat in &site.lessons[0].beats {
        assert!(passages.iter().any(|passage| passage["at"] == format!("part={}", beat.id)));
    }
    let aside = json!({
        "heading": "An aside", "at": "part=aside", "text": "A rare word.", "aside": "deeper",
    });
    assert!(passages.contains(&aside), "{page}");
}
