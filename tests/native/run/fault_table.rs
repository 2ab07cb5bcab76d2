//! Checks that a row of the fault table is all that the readers of a run need.

use lockscope_core::run::{FAULTS, event, parse_edit};
use lockscope_diagram as diagram;
use lockscope_lesson::Assertion;
use lockscope_narrate as narrate;

use crate::support::race;

#[test]
fn every_row_has_examples_that_select_it() {
    let nodes =
        ["client-a", "client-b", "lock-service", "resource", "redis-a", "redis-b", "postgres"];
    let run = race().run();
    for fault in FAULTS {
        assert!(
            !fault.docs.is_empty(),
            "{fault:?} is missing from the schema and the random tests"
        );
        for (_, example, _) in fault.docs {
            let edit = parse_edit(example, &nodes).expect(example);
            assert!(std::ptr::eq(edit.fault, fault), "`{example}` selects another row");
            let noun = narrate::edit_text(run.names(), &edit, fault.noun);
            assert!(!noun.contains('{'), "an unknown placeholder: {noun}");
            let sentence = narrate::edit_sentence(run.names(), &edit);
            assert!(!sentence.contains('{'), "an unknown placeholder: {sentence}");
        }
    }
}

#[test]
fn a_generic_event_gets_its_words_and_its_mark_from_its_row() {
    for fault in FAULTS {
        let Some(texts) = &fault.event else { continue };
        let (_, example, _) = fault.docs[0];
        let mut case = race();
        case.edits.insert(0, example.into());
        // The pause keeps both clients running until the example applies.
        let run = case.edits("pause client-a before write#1 for 12s").run();
        let id = run.edit_events[0].expect("the example applies");
        let event = run.record.event(id);
        assert_eq!(event::kind(event), fault.word);

        let fill = |template| narrate::edit_text(run.names(), &run.compiled.edits[0], template);
        let (mut sentence, label) = (fill(texts.sentence), fill(texts.mark.label));
        sentence[..1].make_ascii_uppercase();
        assert!(!sentence.contains('{') && !label.contains('{'), "{sentence} {label}");
        assert_eq!(narrate::sentence(&run, id), sentence);
        for export in [narrate::log(&run), narrate::mermaid(&run), narrate::json(&run).to_string()]
        {
            assert!(export.contains(sentence.trim_end_matches('.')), "{sentence}\n{export}");
        }
        let svg = diagram::svg(&run, &diagram::layout(&run, diagram::FILE_WIDTH));
        assert!(label.split(' ').all(|word| svg.contains(word)), "{label}");

        let text = format!("{} {}", fault.word, run.names().node(event.node).id);
        let assertion = Assertion::parse(&text, run.names()).expect(&text);
        assert!(assertion.test(&run).is_ok(), "{text}");
    }
}
