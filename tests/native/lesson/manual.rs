//! Writes the tables of the lesson format's pages from the schema, and runs their examples.
//!
//! `UPDATE_EXPECT=1 cargo test manual` rewrites the tables.

use std::fs;

use expect_test::expect_file;
use lockscope_lesson as lesson;
use serde_json::Value;

use super::manual_links::docs;

/// The pages that show whole lessons.
const WITH_LESSONS: [&str; 2] =
    [include_str!("../../../docs/lesson-format.md"), include_str!("../../../docs/examples.md")];
const BEGIN: &str = "<!-- generated: ";
const END: &str = "<!-- end -->";

/// The whole lessons that the manual shows, in the order of its pages.
pub fn examples() -> Vec<&'static str> {
    let starts = WITH_LESSONS.into_iter().flat_map(|text| text.split("````markdown").skip(1));
    starts.filter_map(|rest| rest.trim_start().split("````").next()).collect()
}

#[test]
fn the_tables_of_the_manual_match_the_schema() {
    let schema: Value = serde_json::from_str(&lesson::schema()).expect("the schema is JSON");
    let mut pages = Vec::from_iter(docs().into_iter().map(|file| {
        let text = fs::read_to_string(&file).expect("the page is text");
        (file, text.replace("\r\n", "\n"))
    }));
    pages.retain(|(_, text)| text.contains(BEGIN));
    for (name, table) in tables(&schema) {
        let begin = format!("{BEGIN}{name} -->");
        let mut places = 0;
        for (_, text) in &mut pages {
            let Some((before, rest)) = text.split_once(&begin) else { continue };
            let (_, after) = rest.split_once(END).expect(END);
            *text = format!("{before}{begin}\n\n{table}\n{END}{after}");
            places += 1;
        }
        assert_eq!(places, 1, "exactly one page has {begin}");
    }
    for (file, text) in pages {
        expect_file![file].assert_eq(&text);
    }
}

#[test]
fn the_examples_of_the_manual_are_lessons_that_hold() {
    assert_eq!(examples().len(), 3);
    for text in examples() {
        let lesson = lesson::parse(text).expect("the example parses");
        let checked = lesson::check(&lesson);
        assert_eq!(checked.failed, [], "{}", lesson.id);
        assert!(checked.passed > 5, "{}", lesson.id);
    }
}

#[test]
fn the_template_is_a_lesson_that_holds() {
    let guide = include_str!("../../../lessons/README.md").replace("\r\n", "\n");
    let template = guide.split("````").nth(1).and_then(|block| block.strip_prefix("markdown\n"));
    let lesson = lesson::parse(template.expect("it is there")).expect("the template parses");
    let checked = lesson::check(&lesson);
    assert_eq!((checked.failed, checked.notes), (vec![], vec![]));
}

fn tables(schema: &Value) -> Vec<(String, String)> {
    let of = |list: &str, columns: &[&str]| (list.to_string(), table(&schema[list], columns));
    let settings = ["key", "takes", "default", "about"];
    let systems = entries(&schema["systems"]).map(|system| {
        let (name, about) = (plain(&system["name"]), plain(&system["about"]));
        let lists = [
            ("settings", &settings[..], "Settings"),
            ("program", &["form", "outcomes", "about"], "Instructions"),
            ("event_kinds", &["kind", "about"], "Events"),
        ];
        let filled = lists.iter().filter(|list| entries(&system[list.0]).next().is_some());
        let sections: Vec<String> = filled
            .map(|list| format!("## {}\n\n{}", list.2, table(&system[list.0], list.1)))
            .collect();
        (format!("system {name}"), format!("{about}\n\n{}", sections.join("\n")))
    });
    let limits = schema["limits"].as_object().into_iter().flatten();
    let limits = limits.map(|(name, most)| row([name.replace('_', " "), plain(most)]));
    let common = [
        ("limits".to_string(), header(&["limit", "at most"]) + &limits.collect::<String>()),
        of("front_matter", &settings),
        of("settings", &settings),
        of("program", &["form", "outcomes", "about"]),
        of("outcomes", &["outcome", "about"]),
        of("edits", &["form", "example", "about"]),
        of("assertions", &["form", "example", "about"]),
        of("event_kinds", &["kind", "about"]),
        of("verdict", &["key", "about"]),
        of("metrics", &["key", "about"]),
    ];
    systems.chain(common).collect()
}

fn table(list: &Value, columns: &[&str]) -> String {
    let rows = entries(list).map(|entry| row(columns.iter().map(|column| cell(entry, column))));
    header(columns) + &rows.collect::<String>()
}

fn header(columns: &[&str]) -> String {
    row(columns.iter().map(ToString::to_string)) + &row(columns.iter().map(|_| "---".into()))
}

fn row(cells: impl IntoIterator<Item = String>) -> String {
    let cells: Vec<String> = cells.into_iter().map(|cell| cell.replace('|', "\\|")).collect();
    format!("| {} |\n", cells.join(" | "))
}

fn cell(entry: &Value, column: &str) -> String {
    let value = &entry[column];
    match column {
        "takes" if entry["choices"].is_array() => code(&entry["choices"]),
        "default" if entry["required"] == true => "required".into(),
        "about" if entry["fixed"] == true => plain(value) + " Fixed for the whole run.",
        "takes" | "default" | "about" => plain(value),
        _ => code(value),
    }
}

fn entries(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().expect("the schema has this list").iter()
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), String::from)
}

fn code(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Array(values) => values.iter().map(code).collect::<Vec<_>>().join(", "),
        _ => format!("`{}`", plain(value)),
    }
}
