//! Public reports as scenarios: the verdict on each incident, and on its mend under the same fault.
//!
//! Each test names its thread on GitHub. The expected verdicts are model-labelled: they were written
//! from the threads, before the scenarios ran. A few also accept the judge's word for the same
//! outcome, such as “Near miss” for a harmless overlap. The timing and the amounts are ours.

mod databases;
mod leaders;
mod queues;

use lockscope_narrate::headline;

use crate::support::Case;

/// `expected` lists the acceptable first words, separated by `|`.
#[track_caller]
fn judged(incident: Case, expected: &str, mended: Case, expected_mended: &str) {
    for (case, expected) in [(incident, expected), (mended, expected_mended)] {
        let verdict = headline(&case.run());
        let fits = expected.split('|').any(|words| verdict.word.starts_with(words));
        assert!(fits, "expected {expected}, found {} {}", verdict.word, verdict.rest);
    }
}

fn database() -> Case {
    Case::new(&[]).system("postgres")
}

fn queue(cells: &[(&str, i64)]) -> Case {
    Case::new(cells).system("kafka").set("session.timeout", "5s")
}
