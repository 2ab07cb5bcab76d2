//! What logs, verdicts and pictures say where a session holds the lock, or where there is no lock.

use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use lockscope_diagram::{Shape, StoryLayout, layout_story};
use lockscope_narrate::{headline, sentence, verdict_line};

use crate::support::{cases, lessons};

/// The log, both verdicts, and the labels and statuses of the story's picture.
fn all_words(run: &Run) -> String {
    let (verdict, events) = (headline(run), run.record.events.len() as u32);
    let mut words: Vec<String> = (0..events).map(|id| sentence(run, EventId(id))).collect();
    words.extend([verdict_line(run, &verdict, EventId(events - 1), true).1, verdict.rest]);
    let picture =
        layout_story(run, &StoryLayout { width: 896, height: 630, tokens: true, told: Vec::new() });
    for mark in &picture.marks {
        if let Shape::Words(label) = &mark.shape {
            words.push(label.text.clone());
        }
    }
    for lane in &picture.lanes {
        words.extend(picture.knots.iter().map(|knot| lane.status(knot.at).to_string()));
    }
    words.dedup();
    words.join(" ").replace('\u{a0}', " ")
}

/// A lesson, a variant, words that its run needs, and words that would be false or distracting.
const EXPECTED: &[[&str; 4]] = &[
    ["without-a-lock", "zombie", "B’s write is gone", "not 140"],
    ["without-a-lock", "zombie", "has the partition", "0 is gone"],
    ["without-a-lock", "zombie", "no partition", "no lock"],
    ["without-a-lock", "fixed", "reads result = 110", "without a token"],
    ["without-a-lock", "fixed", "inserts row 7", "No client got a lock"],
    ["slow-message-comes-back", "base", "has left the group", "expires"],
    ["postgresql", "failover", "old primary", "wrongly"],
    ["postgresql", "pool", "B's session still holds", "frees the lock because Client A"],
    ["postgresql", "silent", "until the session that holds it ends", "wrongly"],
    ["postgresql", "fixed", "idle timeout", "lock lost"],
    ["postgresql", "stacked", "hold count 2", "hold count 0"],
    ["lock-left-in-the-pool", "base", "until the session that holds it ends", "releases it"],
    ["lock-left-in-the-pool", "base", "“false” and a warning", "refuses"],
    ["two-names-one-key", "base", "key is in use", "lists Client A"],
    ["lock-row-left-behind", "base", "No progress", "Safe"],
    ["lock-row-left-behind", "fixed", "Safe", "stayed assigned"],
];

#[test]
fn runs_say_only_what_their_system_does() {
    let all: Vec<_> = lessons().into_iter().chain(cases()).collect();
    let mut failures = Vec::new();
    for [id, variant, needed, wrong] in EXPECTED {
        let lesson = all.iter().find(|lesson| lesson.id == *id).expect("the lesson exists");
        let words = all_words(&Run::of(lesson.compile(variant, &[]).expect("it compiles")));
        if !words.contains(needed) || words.contains(wrong) {
            failures.push(format!("{id} {variant} needs {needed:?} without {wrong:?}: {words}"));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}
