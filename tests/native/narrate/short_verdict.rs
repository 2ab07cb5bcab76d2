//! The verdict in a few words, and who holds the lock before there is one.

use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};
use lockscope_lesson::anchor;
use lockscope_narrate::{Headline, Tone, holders, verdict_line};
use lockscope_state::current_run::shown_run::ShownRun;
use lockscope_state::own_edits;

use crate::support::{cases, lessons, nth_event, race};

const KINDS_OF_HARM: [&str; 7] = [
    "Lost update",
    "Half-finished update",
    "Inconsistent data",
    "Wrong data",
    "Duplicate work",
    "Missed work",
    "Commit lost",
];

fn verdict_at(show: &ShownRun, event: u32) -> Option<String> {
    let headline = show.result(show.head(Some(event)))?;
    Some(verdict_line(&show.run, &headline, EventId(event), event >= show.finished).1)
}

/// The verdicts that follow each other while a run plays.
fn verdicts(show: &ShownRun) -> Vec<String> {
    let before = show.decisions.iter().copied().filter(|event| *event < show.finished);
    let mut all: Vec<_> =
        before.chain([show.finished]).filter_map(|e| verdict_at(show, e)).collect();
    all.dedup();
    all
}

/// The long verdict begins with its result too, and explains it without the judge's terms.
fn assert_result_comes_first(show: &ShownRun, place: &str) {
    let Headline { tone, word, rest, .. } = &*show.headline;
    assert!(word.split_whitespace().count() <= 6 && word.ends_with('.'), "{place}: {word}");
    if *tone == Tone::Harm {
        let kind = word.trim_end_matches('.');
        assert!(KINDS_OF_HARM.contains(&kind), "{place}: {word}");
        let short = verdict_at(show, show.finished).expect("a verdict");
        let is_damage = kind == "Duplicate work" && short.contains("counted twice");
        assert!(short.starts_with(if is_damage { "Wrong data" } else { kind }), "{place}: {short}");
    }
    for term in ["generation", "believ", "belief", "promise", "outlived", "==", "<=", ">="] {
        assert!(!rest.contains(term), "{place}: {rest}");
    }
}

#[test]
fn every_variant_has_a_verdict_of_at_most_six_words() {
    for mut lesson in lessons().into_iter().chain(cases()) {
        // The limit is for the narrator's words. An author's name for a rule may be longer.
        lesson.story_terms = Default::default();
        for (index, variant) in lesson.variants.iter().enumerate() {
            let show =
                ShownRun::of(&lesson, index, &own_edits(&lesson, index), &[]).expect("it runs");
            let all = verdicts(&show);
            let place = format!("{} {}: {all:?}", lesson.id, variant.name);
            assert!(all.iter().all(|words| words.split_whitespace().count() <= 6), "{place}");
            assert_eq!(
                all.last(),
                show.last().and_then(|e| verdict_at(&show, e)).as_ref(),
                "{place}"
            );
            let says_safe = all.iter().any(|words| words.starts_with("Safe"));
            assert!(!(says_safe && show.headline.tone == Tone::Harm), "{place}");
            assert_result_comes_first(&show, &place);
        }
    }
}

#[test]
fn the_verdict_names_the_lost_amount_and_the_balance() {
    let lesson = lessons().into_iter().find(|l| l.id == "break-it").expect("the first lesson");
    let told = |edits: &[&str]| {
        let edits: Vec<_> = edits.iter().map(|edit| edit.to_string()).collect();
        verdicts(&ShownRun::of(&lesson, 0, &edits, &[]).expect("it runs"))
    };
    let pause = "pause client-a before write#1 for 12s";
    assert_eq!(told(&[]), ["Safe: balance is $130"]);
    assert_eq!(told(&[pause]), ["Lost update: $20 is gone"]);
    assert_eq!(told(&["pause client-a before write#1 for 9.5s"]), ["Lost update: $10 is gone"]);
    assert_eq!(told(&["at 1740ms kill client-b"]), ["Safe: lock unused for 9.61 s"]);
    assert_eq!(
        told(&[pause, "set resource.check token"]),
        ["Stale write rejected", "Retry accepted: balance is $130", "Safe: balance is $130"]
    );
}

#[test]
fn a_link_to_a_crowd_opens_at_its_count_of_wake_ups() {
    let lesson = lessons().into_iter().find(|l| l.id == "herd").expect("the lesson");
    for (name, count) in [("fifty", "1,225"), ("fifty-fixed", "49")] {
        let index = lesson.variants.iter().position(|v| v.name == name).expect("the variant");
        let show = ShownRun::of(&lesson, index, &own_edits(&lesson, index), &[]).expect("it runs");
        let at = lesson.variants[index].at.as_ref().expect("a place to open");
        let opens = anchor(&show.run, &at.text).expect("the event");
        assert_eq!(
            verdict_at(&show, opens.0),
            Some(format!("Safe: {count} notifications")),
            "{name}"
        );
    }
}

#[test]
fn the_holder_is_told_apart_from_who_thinks_so() {
    let run = race().run();
    let after = |what, node, n| {
        let event = nth_event(&run, what, node, n);
        holders(&run, event, run.record.event(event).at)
    };
    assert_eq!(holders(&run, EventId(0), Micros::ZERO), "");
    assert_eq!(after("believe", "client-a", 1), "A has the lock.");
    assert_eq!(after("expire", "lock-service", 1), "A thinks it holds the lock, but it is free.");
    assert_eq!(after("believe", "client-b", 1), "A thinks it holds the lock, but B has it.");
}

#[test]
fn a_run_is_not_called_safe_if_a_write_never_arrived() {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == "fencing-tokens").unwrap();
    let index = lesson.variant_index("fixed").unwrap();
    let ending_with = |more: &[&str]| {
        let mut edits = own_edits(&lesson, index).to_vec();
        edits.extend(more.iter().map(|edit| (*edit).to_owned()));
        verdicts(&ShownRun::of(&lesson, index, &edits, &[]).expect("it runs")).pop().unwrap()
    };
    assert_eq!(ending_with(&[]), "Safe: balance is $130");
    assert_eq!(
        ending_with(&["at 10.8s cut {client-b}|{storage}"]),
        "Write never applied: balance is $110"
    );
    assert_eq!(ending_with(&["at 10.8s crash storage"]), "Write never applied");
    let calm = lesson.variant_index("guarded").unwrap();
    let edits = ["at 2s cut {client-b}|{storage}".to_owned()];
    let show = ShownRun::of(&lesson, calm, &edits, &[]).expect("it runs");
    assert_eq!(verdicts(&show).pop().unwrap(), "Write never applied: balance is $110");
}

#[test]
fn a_client_that_has_given_up_is_not_said_to_have_the_lock() {
    let lesson =
        lessons().into_iter().find(|lesson| lesson.id == "renewal-is-not-ownership").unwrap();
    let run = Run::of(lesson.compile("stop", &[]).expect("it compiles"));
    let at = anchor(&run, "doubt client-a").expect("its event");
    assert_eq!(holders(&run, at, run.record.event(at).at), "The lock is still in A’s name.");
}
