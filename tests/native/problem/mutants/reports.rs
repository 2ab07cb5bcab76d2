//! Checks the reports on mutants of the right and wrong solutions.

use std::ops::ControlFlow;

use lockscope_adversary::{Brief, search_on_all_cores};
use lockscope_problem::{Report, Verdict};
use lockscope_site::Folder;

use super::super::reports::assert_never_called_safe;
use super::mutations::mutate;
use crate::support::{Draws, replaying, seeds, usual_or_full};

/// Most mutants that fail do so early, and a pass would take far longer.
const BUDGET: u64 = 400_000;

#[test]
#[ignore = "long"]
fn a_report_on_a_mutant_shows_its_lines_and_nothing_calls_it_safe() {
    let folder = Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons").into());
    let names = folder.problem_files().unwrap();
    let files = Vec::from_iter(names.iter().map(|name| folder.problem(name).unwrap()));
    let mut failures = 0;
    for seed in seeds(files.len() as u64 * usual_or_full(5, 50)) {
        let (index, mut draws) = (seed as usize % files.len(), Draws::new(seed));
        let problem = &files[index].problem;
        let solutions = Vec::from_iter(&files[index].examples);
        let (programs, brief) = loop {
            let programs = mutate(&draws.pick(&solutions).programs, &mut draws);
            if let Ok(brief) = problem.brief(&programs) {
                break (programs, Brief { budget: BUDGET, ..brief });
            }
        };
        let search = search_on_all_cores(&brief, |_| ControlFlow::Continue(())).unwrap();
        let Verdict::Failed(failure) = Report::of(problem, &programs, &search).verdict else {
            continue;
        };
        failures += 1;
        let text = format!("SEED={seed}, problem {}\n{}", index + 1, programs.join("\n\n"));
        let rows = &failure.evidence.rows;
        assert!((1..=16).contains(&rows.len()), "{text}\n{}", failure.evidence.text());
        assert_never_called_safe(index + 1, &programs, &failure);
    }
    assert!(replaying() || failures >= 40, "{failures}");
}
