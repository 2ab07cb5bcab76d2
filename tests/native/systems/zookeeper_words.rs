//! Tests of the words for the recipe's single steps.

use crate::support::{Case, counters, sentences};

fn queue(watch: &str) -> Case {
    let program =
        format!("enter; list; while refused; {watch}; await; list; end; work 3s; release");
    counters("zookeeper", &program, "500ms").client("client-c", "1s", &program)
}

#[test]
fn each_word_runs_like_its_setting() {
    for (word, setting) in [("watch every entry", "parent"), ("watch first entry", "lowest")] {
        let hash = queue(word).run().hash();
        assert_eq!(hash, queue("watch").set("lock.watch", setting).run().hash());
        assert_ne!(hash, queue("watch").run().hash());
    }
}

#[test]
fn a_lock_can_still_be_named_first() {
    let mut case = queue("watch first");
    case.scenario.locks = vec!["first".into()];
    assert_eq!(case.run().hash(), queue("watch").run().hash());
}

#[test]
fn a_release_from_the_queue_is_no_timeout() {
    let case = counters("zookeeper", "enter; release; sleep 50s", "500ms");
    case.expect("failed_attempts == 0");
    assert_eq!(
        sentences(&case.run(), "doubt", "client-a"),
        ["Client A stops waiting for the lock."]
    );
}
