//! The file of a learner's work loses nothing, and a damaged one changes nothing.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use lockscope_state::saved_work::store::{SavedStore, TextStorage};
use lockscope_state::saved_work::work_file::{self, Opened};

use crate::support::seeds;

#[derive(Clone, PartialEq, Default, Debug)]
struct Browser(RefCell<BTreeMap<String, String>>);

impl TextStorage for Browser {
    fn names(&self) -> Vec<String> {
        self.0.borrow().keys().cloned().collect()
    }

    fn get(&self, name: &str) -> Option<String> {
        self.0.borrow().get(name).cloned()
    }

    fn set(&self, name: &str, text: &str) -> bool {
        self.0.borrow_mut().insert(name.into(), text.into());
        true
    }

    fn remove(&self, name: &str) {
        self.0.borrow_mut().remove(name);
    }
}

impl Browser {
    fn with(entries: &[(&str, &str)]) -> Browser {
        Browser(RefCell::new(
            entries
                .iter()
                .map(|(key, text)| (format!("lockscope.{key}"), (*text).into()))
                .collect(),
        ))
    }

    fn file(&self) -> String {
        work_file::write(&mut SavedStore::default(), self)
    }

    fn open(&self, file: &str) -> Result<Opened, String> {
        work_file::open(&mut SavedStore::default(), self, file.as_bytes())
    }

    /// Each text in this browser has the form `<…>`.
    fn texts(&self) -> Vec<String> {
        self.file().split('<').filter_map(|rest| Some(rest.split_once('>')?.0.to_owned())).collect()
    }
}

#[test]
fn files_between_three_browsers_lose_no_text_and_a_second_opening_adds_nothing() {
    for seed in seeds(20) {
        let browsers: [Browser; 3] = Default::default();
        for turn in 0..20 {
            let pick = |what: &str| {
                let mut hasher = DefaultHasher::new();
                (seed, turn, what).hash(&mut hasher);
                hasher.finish() as usize % 3
            };
            let (from, to, task) = (&browsers[pick("from")], &browsers[pick("to")], pick("task"));
            let (draft, typed) =
                (format!("lockscope.draft.p{task}.client"), format!("<draft {turn}>"));
            from.set(&draft, &typed);
            from.set(&format!("lockscope.draft.changed.p{task}.client"), &turn.to_string());
            from.set(
                &format!("lockscope.draft.versions.p{task}"),
                &format!(r#"[{{"texts":["<pass {turn}>"],"status":"passed","saved_ms":1}}]"#),
            );
            let both = [from.texts(), to.texts()].concat();
            to.open(&from.file()).expect("it opens");
            let kept = to.texts();
            assert!(both.iter().all(|text| kept.contains(text)), "{both:?} {to:?}");
            assert_eq!(to.get(&draft), Some(typed));
            assert!(!to.open(&from.file()).expect("it opens").has_news);
        }
    }
}

#[test]
fn the_later_answer_keeps_its_date_and_the_settings_stay_behind() {
    let (old, new) = (
        r#"{"due":"2030-02-01","streak":3}"#,
        r#"{"answered":"2030-01-19","due":"2030-01-20","streak":0}"#,
    );
    let here = Browser::with(&[("interview", &format!(r#"{{"a":{old},"b":{new}}}"#))]);
    let there = Browser::with(&[
        ("interview", &format!(r#"{{"a":{new},"b":{old},"c":{old}}}"#)),
        ("settings", "theme=dark"),
        ("done.herd", "1"),
    ]);
    here.open(&there.file()).expect("it opens");
    assert_eq!(
        here,
        Browser::with(&[
            ("interview", &format!(r#"{{"a":{new},"b":{new},"c":{old}}}"#)),
            ("done.herd", "1")
        ])
    );
}

#[test]
fn a_damaged_file_or_another_students_changes_nothing() {
    let there = Browser::with(&[
        ("done.herd", "1"),
        ("draft.homework.name", "Ada"),
        ("draft.versions.p", "[]"),
    ]);
    assert!(
        !there
            .open(include_str!("../../released/kept/0.2.0/lockscope-branches.json"))
            .expect("it opens")
            .runs
            .is_empty()
    );
    let (file, here) = (there.file(), Browser::with(&[("draft.homework.name", "ada ")]));
    let before = here.clone();
    for (damaged, words) in [
        (file[..file.len() - 20].into(), "not valid JSON"),
        (file.replace("\"[]\"", "\"[\""), "stored.lockscope.draft.versions.p"),
        (file.replace("\"made\"", "\"mad\""), "a field `made`"),
        (file.replace("Ada", "Grace"), "Start as another student"),
    ] {
        let message = here.open(&damaged).expect_err(words);
        assert!(message.contains(words), "{message}");
        assert_eq!(here, before);
    }
    assert!(
        here.open(&format!("\u{feff}{}", file.replace('\n', "\r\n"))).expect("it opens").has_news
    );
}

#[test]
fn the_older_of_two_setups_typed_last_joins_the_versions_that_the_sandbox_lists() {
    let home = Browser::with(&[
        ("draft.sandbox", "<new>"),
        ("draft.changed.sandbox.1", "9"),
        ("draft.versions.sandbox", "[]"),
    ]);
    let office = Browser::with(&[("draft.sandbox", "<old>"), ("draft.changed.sandbox.2", "3")]);
    office.open(&home.file()).expect("a good file");
    assert_eq!(office.get("lockscope.draft.sandbox").as_deref(), Some("<new>"));
    assert!(office.get("lockscope.draft.versions.sandbox").expect("versions").contains("<old>"));
}

#[test]
fn a_released_file_brings_all_that_it_has_stored() {
    let file = include_str!("../../released/kept/0.6.0/lockscope-work.json");
    let (here, json) = (Browser::default(), file.parse::<serde_json::Value>().expect("JSON"));
    assert!(!here.open(file).expect("it opens").runs.is_empty());
    let stored = json["stored"].as_object().expect("its entries");
    assert!(stored.len() > 3);
    for (key, text) in stored {
        assert_eq!(here.get(key).as_deref(), text.as_str(), "{key}");
    }
}
