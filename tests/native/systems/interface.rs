//! Checks what every registered system declares. A new system is covered without a change here.

use std::collections::BTreeSet;

use lockscope_core::judge::{LockId, OwnEvent, Testimony, Token};
use lockscope_core::run::{Run, compile, event};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::COMMON;
use lockscope_diagram as diagram;
use lockscope_narrate as narrate;

use super::pretend_system::registry;
use crate::support::{self, counters, race};

#[test]
fn system_names_setting_keys_and_event_kinds_collide_with_none() {
    let mut names = BTreeSet::new();
    for system in registry().iter() {
        let name = system.name();
        assert!(names.insert(name), "two systems are called {name}");
        let mut keys = BTreeSet::new();
        for setting in COMMON.iter().chain(system.settings()) {
            assert!(keys.insert(setting.key), "{name}: the setting {} exists already", setting.key);
        }
        // Assertions of other forms begin with these words.
        let mut kinds = BTreeSet::from(["no", "not", "setting", "at"]);
        for kind in event::kinds(system.events()) {
            assert!(kinds.insert(kind), "{name}: the kind `{kind}` is taken");
            assert!(kind.bytes().all(|b| b.is_ascii_lowercase() || b == b'-'), "{name}: {kind}");
        }
    }
}

/// Panics if an event's sentence or label keeps a placeholder.
fn assert_filled(run: &Run, event: &OwnEvent) {
    let spec = event.spec;
    let labels = spec.mark.into_iter().flat_map(|mark| [Some(mark.label), mark.long_label]);
    for template in labels.flatten().chain([spec.says]) {
        let text = narrate::fill(run, ProcId(0), event, template);
        assert!(
            !text.contains(['{', '}']),
            "{}: no value for a placeholder in {text:?}",
            spec.kind
        );
    }
}

fn check_own_events(run: &Run) {
    for event in &run.record.events {
        if let Some(Testimony::Own(own)) = event.note() {
            assert!(run.names().events.contains(own.spec), "`events` lacks {}", own.spec.kind);
            assert_filled(run, own);
        }
    }
}

#[test]
fn own_events_have_whole_sentences_short_labels_and_known_placeholders() {
    let run = race().run();
    for spec in registry().iter().flat_map(|system| system.events()) {
        assert!(spec.about.ends_with('.') && spec.says.ends_with('.'), "{}", spec.kind);
        let label = spec.mark.map_or("", |mark| mark.label);
        assert!(label.split_whitespace().count() <= 3, "{label:?} has more than three words");
        let event = OwnEvent {
            detail: None,
            report: None,
            spec,
            client: Some(ProcId(0)),
            other: Some(ProcId(1)),
            lock: Some(LockId(0)),
            token: Some(Token(1)),
            value: Some(1),
            span: Some(Micros(1)),
            text: Some("text".into()),
        };
        assert_filled(&run, &event);
    }
}

#[test]
fn own_events_in_lessons_are_declared_and_fill_their_placeholders() {
    for lesson in support::lessons().into_iter().chain(support::cases()) {
        for variant in &lesson.variants {
            check_own_events(&Run::of(lesson.compile(&variant.name, &[]).expect("it compiles")));
        }
    }
}

#[test]
fn every_example_grants_a_lock_and_is_narrated_and_drawn() {
    for system in registry().iter() {
        for example in system.examples() {
            let mut case = counters(system.name(), &example.program.join(";"), "200ms")
                .edits(&example.edits.join(";"));
            for (key, value) in example.settings {
                case = case.set(key, value);
            }
            let run = Run::of(
                compile(&case.scenario, &case.edits, &registry())
                    .unwrap_or_else(|e| panic!("{}: {e:?}", system.name())),
            );
            assert!(run.judgement.verdict.grants > 0, "{}", system.name());
            assert!(run.unused_edits.is_empty(), "{}: an edit has no effect", system.name());
            check_own_events(&run);
            assert!(narrate::log(&run).contains("Client A"));
            assert!(!diagram::layout(&run, diagram::FILE_WIDTH).marks.is_empty());
        }
    }
}
