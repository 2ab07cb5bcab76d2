//! Checks the reports on mutants of the right and wrong solutions. An experiment decides whether a line that
//! a report blames matters: the attack is replayed with that line changed.

use std::ops::ControlFlow;

use lockscope_adversary::{Brief, search_on_all_cores};
use lockscope_core::judge::{Finding, Testimony};
use lockscope_core::run::{Run, compile};
use lockscope_core::sim::statements;
use lockscope_core::systems::Registry;
use lockscope_editor::MarkKind;
use lockscope_problem::{Problem, Report, RoleMark, ShownRun, Verdict};
use lockscope_site::Folder;

use super::super::reports::assert_never_called_safe;
use super::mutations::mutate;
use crate::support::{Draws, replaying, seeds, usual_or_full};

/// Most mutants that fail do so early, and a pass would take far longer.
const BUDGET: u64 = 400_000;

/// The labels that only say where a client is.
const POSITIONS: [&str; 3] = [" loses the lock", " is still here at the end", " runs this line"];

/// Who changes the data in a run, in order, up to the first lost update. `None` if the programs do
/// not compile.
fn changes(problem: &Problem, programs: &[String], shown: &ShownRun) -> Option<Vec<String>> {
    let scenario = problem.scenario(programs, shown.data_set);
    let run = Run::of(compile(&scenario, &shown.edits, &Registry::standard()).ok()?);
    let mut findings = run.judgement.findings.iter();
    let lost = findings.find(|finding| matches!(finding, Finding::LostUpdate { .. }));
    let count = lost.map_or(usize::MAX, |finding| finding.event().0 as usize + 1);
    let changes = run.record.events.iter().take(count).filter_map(|event| match event.note()? {
        Testimony::Accept(op, write, ..) => {
            Some(format!("{:?} {}", op.section.client, write.value))
        }
        Testimony::Own(own) if ["insert", "update", "delete"].contains(&own.spec.kind) => {
            Some(format!("{:?} {}", own.client, own.spec.kind))
        }
        _ => None,
    });
    Some(changes.collect())
}

/// The programs in which a client stops after the untested call at this mark. Any other marked
/// statement is removed. `None` for an untested write, which has failed whatever follows it.
fn changed(programs: &[String], RoleMark { role, mark }: &RoleMark) -> Option<Vec<String>> {
    let mut lines = Vec::from_iter(programs[*role].lines());
    let all = statements(&lines);
    let marked = all.iter().find(|statement| statement.lines.contains(&mark.line))?.lines.clone();
    if !mark.label.contains("’s call ") {
        lines.drain(marked);
    } else if lines[mark.line].trim().starts_with("write") {
        return None;
    } else {
        lines.insert(marked.end, "if not ok stop");
    }
    let mut changed = programs.to_vec();
    changed[*role] = lines.join("\n");
    Some(changed)
}

#[test]
#[ignore = "long"]
fn a_report_on_a_mutant_blames_only_lines_that_matter_and_nothing_calls_it_safe() {
    let folder = Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons").into());
    let names = folder.problem_files().unwrap();
    let files = Vec::from_iter(names.iter().map(|name| folder.problem(name).unwrap()));
    let (mut failures, mut experiments, mut wrong_blames) = (0, 0, Vec::new());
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
        let original = changes(problem, &programs, &failure.run);
        let blames = failure.run.marks.iter().filter(|RoleMark { mark, .. }| {
            mark.kind == MarkKind::Client && !POSITIONS.iter().any(|end| mark.label.ends_with(end))
        });
        // A loop that never ends changes no data, with or without the marked line.
        for blame in blames.filter(|_| failure.run.missed.is_some()) {
            let other = changed(&programs, blame);
            let Some(other) = other.and_then(|other| changes(problem, &other, &failure.run)) else {
                continue;
            };
            experiments += 1;
            if Some(other) == original {
                wrong_blames.push(format!("{text}\n{:?}\n", blame.mark));
            }
        }
        assert_never_called_safe(index + 1, &programs, &failure);
    }
    assert!(wrong_blames.is_empty(), "{}", wrong_blames.join("\n"));
    assert!(replaying() || failures >= 40 && experiments >= 15, "{failures}, {experiments}");
}
