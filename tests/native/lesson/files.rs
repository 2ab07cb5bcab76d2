//! Tests of every lesson and case. Each lesson is run and its assertions are checked.

use std::fs;
use std::path::{Path, PathBuf};

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_lesson as lesson;
use lockscope_lesson::{BASE, Lesson};
use serde_json::Value;

use super::manual::examples;
use crate::support::{cases, earlier, lessons, released};

/// The number of mutated lessons to try.
const ROUNDS: usize = 400;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")
}

fn race() -> Lesson {
    released("05-lease-expiration")
}

fn run(lesson: &Lesson, variant: &str) -> Run {
    Run::of(lesson.compile(variant, &[]).expect("it compiled when it was read"))
}

#[test]
fn every_assertion_of_every_lesson_holds_and_every_edit_finds_its_occasion() {
    for lesson in lessons().into_iter().chain(earlier()) {
        let checked = lesson::check(&lesson);
        assert_eq!(checked.failed, [], "{}", lesson.id);
        assert_eq!(checked.notes, [], "{}", lesson.id);
        assert!(lesson.variants.iter().all(|v| !v.expect.is_empty()), "{}", lesson.id);
    }
}

/// A case links to its public report, tells the incident step by step, and shows a fix.
#[test]
fn every_case_has_its_thread_its_timeline_and_a_run_that_mends_it() {
    for case in cases() {
        let report = case.report.as_ref().expect("a case has a report");
        assert!(report.address().is_some_and(|a| a.starts_with("https://")), "{}", case.id);
        assert!(case.beats.len() >= 5, "{}", case.id);
        assert!(case.variant("fixed").is_some(), "{}", case.id);
        let checked = lesson::check(&case);
        assert_eq!((checked.failed, checked.notes), (vec![], vec![]), "{}", case.id);
        assert!(case.variants.iter().all(|v| !v.expect.is_empty()), "{}", case.id);
        assert!(!run(&case, "fixed").judgement.verdict.harmed(), "{}", case.id);
    }
    assert!(lessons().iter().all(|lesson| lesson.report.is_none()));
}

#[test]
fn the_fix_of_a_lesson_does_no_harm() {
    for lesson in lessons().iter().filter(|lesson| lesson.variant("fixed").is_some()) {
        assert!(!run(lesson, "fixed").judgement.verdict.harmed(), "{}", lesson.id);
    }
}

#[test]
fn a_lesson_says_nothing_of_a_wrong_answer_but_what_happened() {
    let files = |folder: &Path| fs::read_dir(folder).expect("the folder is there").flatten();
    let is_file = |e: &fs::DirEntry| e.path().is_file();
    let all = files(&folder()).chain(files(&folder().join("cases")));
    for entry in all.filter(is_file) {
        let text = fs::read_to_string(entry.path()).expect("a lesson is text").to_lowercase();
        assert!(!text.contains("incorrect"), "{}", entry.path().display());
    }
}

/// A client that keeps no deadline cannot tell the five causes apart, and neither can the resource.
#[test]
fn five_ways_to_be_late_give_the_resource_one_history() {
    let race = race();
    let history = |variant| -> Vec<_> {
        let run = run(&race, variant);
        let accepted = run.record.events.iter().filter_map(|e| match e.note()? {
            Testimony::Accept(op, write, version, _) => {
                Some((e.at, op.section.client, op.token, write.value, *version))
            }
            _ => None,
        });
        accepted.collect()
    };
    let base = history(BASE);
    assert_eq!(base.len(), 2);
    for variant in ["starved", "frozen", "partition", "delayed", "own-check"] {
        assert_eq!(history(variant), base, "{variant}");
    }
}

/// Reads a packed lesson, and checks that the page's smaller parser reads the same.
fn unpack(text: &str) -> Result<Lesson, String> {
    let lesson = lesson::unpack(text)?;
    let mut in_page: Lesson = lesson::unpack_in_page(text)?;
    in_page.story_terms = lesson.story_terms.clone();
    assert_eq!(lesson::pack(&in_page), lesson::pack(&lesson));
    Ok(lesson)
}

#[test]
fn a_packed_lesson_is_the_same_lesson_and_holds_no_markup() {
    for lesson in lessons().into_iter().chain(cases()) {
        let packed = lesson::pack(&lesson);
        let unpacked = unpack(&packed).expect("it is a lesson");
        assert_eq!(lesson::pack(&unpacked), packed);
        assert!(!packed.contains("</"), "{}", lesson.id);
        for variant in &lesson.variants {
            assert_eq!(run(&lesson, &variant.name).hash(), run(&unpacked, &variant.name).hash());
        }
    }
}

/// Leaves out the lists, tables, options and flags of the objects at this depth.
fn thin_out(json: &mut Value, depth: usize) {
    match json {
        Value::Array(values) => values.iter_mut().for_each(|value| thin_out(value, depth)),
        // An object with one field names a kind of text, and needs its content.
        Value::Object(fields) if fields.len() > 1 && depth == 0 => {
            let is_table = |key: &str| ["settings", "cells", "resources", "clients"].contains(&key);
            fields
                .retain(|key, v| !(v.is_array() || v.is_boolean() || v.is_null() || is_table(key)));
        }
        Value::Object(fields) if depth > 0 => {
            fields.values_mut().for_each(|value| thin_out(value, depth - 1));
        }
        _ => {}
    }
}

#[test]
fn a_packed_lesson_may_lack_its_lists_and_flags() {
    for lesson in lessons() {
        for depth in 0..4 {
            let mut json = serde_json::to_value(&lesson).expect("it is JSON");
            thin_out(&mut json, depth);
            assert_eq!(unpack(&json.to_string()).err(), None, "{}", lesson.id);
        }
    }
}

#[test]
fn a_packed_lesson_may_have_unknown_keys() {
    for lesson in lessons() {
        let packed = lesson::pack(&lesson);
        // These begin the lesson and its parts, the scenario, and each client and resource.
        let newer = ["id", "system", "label"].iter().fold(packed.clone(), |text, key| {
            text.replace(&format!("{{\"{key}\":"), &format!("{{\"new\":[1.5],\"{key}\":"))
        });
        assert_eq!(unpack(&newer).map(|lesson| lesson::pack(&lesson)), Ok(packed));
    }
}

#[test]
fn a_wrong_packed_lesson_is_refused_with_the_place() {
    let refused = |text| lesson::unpack(text).expect_err("it is no lesson");
    assert!(refused(r#"{"id":7}"#).ends_with("expected a string at line 1 column 7"));
    assert_eq!(refused(r#"{"id":"a"}"#), "missing field `title` at line 1 column 10");
}

/// One client entry can stand for fifty clients. A variant may set its own count.
#[test]
fn copies_of_a_client_are_clients_and_a_variant_may_have_more_of_them() {
    let example = examples()[0];
    let first = example.find("[scenario.clients.client-a]").expect("it has clients");
    let variants = example.find("[variants.base]").expect("it has a base");
    let line = |program: &str| {
        let start = "start = \"1s\"\nlabel = \"Till\"\nevery = \"20ms\"\n";
        format!("{start}program = [{program}]\ncopies = ")
    };
    let work = line("\"acquire\", \"work 1s\", \"release\"");
    let text = |base: &str, more: &str| {
        let rest = example.get(variants..).unwrap_or("");
        let head = example.get(..first).unwrap_or("");
        let end = rest.find("[teach]").expect("it ends");
        let clients = format!("[scenario.clients.till]\n{work}{base}\n");
        let twelve = format!("[variants.twelve.clients.till]\n{work}{more}\n");
        let expect = "[variants.base]\nexpect = [\"grants == 3\"]\n[variants.twelve]\n\
             expect = [\"grants == 12\", \"grant till-02 before grant till-11\"]\n";
        let tail = rest.get(end..).unwrap_or("").replace("client-a", "till-01");
        format!("{head}{clients}{expect}{twelve}{}", tail.replace("client-b", "till-02"))
    };
    let lesson = lesson::parse(&text("3", "12")).expect("it is a lesson");
    let ids: Vec<&String> = lesson.scenario.clients.keys().collect();
    assert_eq!(ids, ["till-01", "till-02", "till-03"]);
    let third = lesson.scenario.clients.get("till-03").expect("it is there");
    assert_eq!((third.label.as_deref(), third.start.as_deref()), (Some("Till 3"), Some("1040ms")));
    assert_eq!(lesson::check(&lesson).failed, []);
    let wrong = |base: &str, more: &str| match lesson::parse(&text(base, more)) {
        Ok(_) => panic!("it is no lesson"),
        Err(errors) => errors.iter().map(|e| e.message.clone()).collect::<Vec<_>>().join(", "),
    };
    assert!(wrong("0", "12").contains("found 0 copies, expected 1 to 60"));
    assert!(wrong("3", "61").contains("found 61 copies"));
}

/// Mutates a lesson with small typos. None may make the parser panic.
#[test]
fn a_spoilt_lesson_is_an_error_and_never_a_panic() {
    let original: Vec<char> = examples()[2].chars().collect();
    let bits = "\"'{}[]#=.-+<>*`\\\n\u{e9}9 ".chars().collect::<Vec<_>>();
    let mut state = 7_u64;
    let mut random = |below: usize| {
        // A linear congruential generator is random enough to reach every part of the file.
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % below.max(1)
    };
    let mut errors = 0;
    for _ in 0..ROUNDS {
        let mut text = original.clone();
        for _ in 0..=random(3) {
            let at = random(text.len());
            match random(4) {
                0 => drop(text.remove(at)),
                1 => text.insert(at, bits[random(bits.len())]),
                2 => text[at] = bits[random(bits.len())],
                _ => drop(text.drain(at..(at + random(60)).min(text.len()))),
            }
        }
        match lesson::parse(&text.iter().collect::<String>()) {
            Ok(lesson) => drop(lesson::check(&lesson)),
            Err(found) => errors += usize::from(!found.is_empty()),
        }
    }
    assert!(errors > ROUNDS / 2, "most of them are noticed: {errors}");
}

/// The error messages for the manual's first example after these replacements.
fn altered(changes: &[(&str, &str)]) -> Vec<String> {
    let mut text = examples()[0].to_string();
    for (from, to) in changes {
        assert!(text.contains(from), "{from}");
        text = text.replace(from, to);
    }
    let wrong = match lesson::parse(&text) {
        Err(errors) => errors,
        Ok(lesson) => lesson::check(&lesson).failed,
    };
    wrong.into_iter().map(|e| e.message).collect()
}

#[test]
fn a_run_that_words_link_to_may_say_what_it_shows_and_where() {
    let variant = |at: &str| {
        let keys = format!("at = \"{at}\"\nshows = \"Two grants.\"\nexpect = [\"grants == 2\"]");
        format!("[variants.also]\n{keys}\n\n[teach]")
    };
    let link = ("A has written 90 and", "A has written 90, [as here](run:also), and");
    let said = |at: &str, more: &[(&str, &str)]| {
        altered(&[&[("[teach]", variant(at).as_str())], more].concat())
    };
    assert_eq!(said("grant client-b", &[link]), Vec::<String>::new());
    let unseen = said("grant client-b", &[]);
    assert!(
        matches!(unseen.as_slice(), [e] if e.starts_with("no link leads to this run")),
        "{unseen:?}"
    );
    let never = said("expire client-b", &[link]);
    assert!(matches!(never.as_slice(), [e] if e.contains("at which links open")), "{never:?}");
    let nobody = said("grant client-z", &[link]);
    assert!(matches!(nobody.as_slice(), [e] if e.contains("client-z")), "{nobody:?}");
}

#[test]
fn a_front_matter_ends_once() {
    let said = altered(&[("[teach]", "+++\n\n[teach]")]);
    assert!(said.iter().any(|e| e.contains("third line `+++`")), "{said:?}");
}

#[test]
fn a_label_renames_a_node_and_leaves_the_run_as_it_is() {
    let system = "system = \"lease\"";
    let labelled = |id: &str| format!("{system}\nlabels = {{ {id} = \"Chubby\" }}");
    let [plain, renamed] = [system, &labelled("lock-service")]
        .map(|line| lesson::parse(&examples()[0].replace(system, line)).expect("it is a lesson"))
        .map(|lesson| run(&lesson, BASE));
    assert_eq!(plain.hash(), renamed.hash());
    assert!(lockscope_narrate::log(&renamed).contains("Chubby grants"));
    let said = altered(&[(system, &labelled("lock-servce"))]);
    assert!(matches!(said.as_slice(), [e] if e.contains("lock-service")), "{said:?}");
}
