//! A user's own file, from its bytes to the open page.

use lockscope_lesson as lesson;
use lockscope_lesson::Lesson;
use lockscope_state::current_run::own_file::{OwnFile, is_saved_work};
use lockscope_state::links::address::Route;

use super::support::{opened, spoilt};

const SCENARIO: &str = r#"[scenario]
system = "lease"
[scenario.clients.client-a]
program = ["acquire", "work 1s", "release"]
"#;

fn read(name: &str, bytes: &[u8]) -> (OwnFile, Option<Lesson>) {
    assert!(!is_saved_work(bytes));
    OwnFile::from_reply(&lesson::read_for_page(name, bytes)).expect("a reply")
}

#[test]
fn a_scenario_opens_under_the_name_of_its_file() {
    for (name, id) in [("My race.toml", "my-race"), ("锁.md", "9501"), (".md", "scenario")] {
        let (file, lesson) = read(name, SCENARIO.as_bytes());
        assert!(file.problems.is_empty(), "{file:?}");
        let state = opened(lesson.expect("it runs")).with_own_file(Some(file));
        assert_eq!(state.lesson().title, name);
        assert_eq!(state.saved_key(), format!("{id}.file"));
        let route = Route::parse(&Route::of(&state));
        assert!(matches!(route, Route::Lesson { place, .. } if place.own_file));
    }
}

#[test]
fn problems_are_those_of_check_and_only_errors_keep_a_file_closed() {
    for (from, to, opens) in
        [("\"acquire\"", "\"aquire\"", false), ("corruption == 0", "corruption == 7", true)]
    {
        let (text, wrong) = spoilt("05-lease-expiration", from, to);
        let (file, lesson) = read("a.md", text.as_bytes());
        assert!(!wrong.is_empty());
        assert_eq!(file.problems, wrong.iter().map(|w| format!("a.md:{w}")).collect::<Vec<_>>());
        assert_eq!(lesson.is_some(), opens, "{to}");
    }
}

#[test]
fn other_files_are_refused_with_a_reason() {
    for (bytes, why) in [
        (&b""[..], "an empty file"),
        (b"\x89PNG", "the byte 0x89"),
        (&vec![b'#'; 2 << 20], "more than 1 MiB"),
    ] {
        let (file, lesson) = read("a", bytes);
        assert!(lesson.is_none() && file.problems[0].contains(why), "{file:?}");
    }
    assert!(is_saved_work("\u{feff}\n{}".as_bytes()));
}

#[test]
fn an_exported_run_opens_with_its_keys_sorted() {
    let export = lockscope_narrate::json(&crate::support::race().run()).to_string();
    let sorted: std::collections::BTreeMap<String, serde_json::Value> =
        serde_json::from_str(&export).unwrap();
    let (file, lesson) = read("run.json", &serde_json::to_vec(&sorted).unwrap());
    assert!(lesson.is_some() && file.problems.is_empty(), "{file:?}");
}
