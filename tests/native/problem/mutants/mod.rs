//! Holds each problem's goals against its task: no mutant of a right solution both passes and
//! breaks the task. The faults and the checks here share no code with the adversary.
//!
//! `CASES=n` tries n mutants.

mod dice;
mod mutations;
mod reports;
mod tasks;

use std::ops::ControlFlow;

use lockscope_adversary::{Brief, search_on_all_cores};
use lockscope_site::Folder;

use crate::support::{Draws, seeds, usual_or_full};

/// The first random run that breaks the task, in words.
fn breach(number: usize, brief: &Brief, draws: &mut Draws) -> Option<String> {
    (0..usual_or_full(200, 500)).find_map(|_| {
        let data_set = draws.up_to(brief.targets.len() as u64 - 1) as usize;
        let throw = dice::throw(number, &brief.targets[data_set].scenario, draws)?;
        let broken = tasks::check(number, &throw).err()?;
        Some(format!("“{broken}” fails in target {data_set}, with {}", throw.description))
    })
}

#[test]
#[ignore = "long"]
fn no_mutant_that_passes_breaks_its_task() {
    let folder = Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons").into());
    let names = folder.problem_files().unwrap();
    let files = Vec::from_iter(names.iter().map(|name| folder.problem(name).unwrap()));
    let (mut broken, mut wrong_passes) = (0, Vec::new());
    for seed in seeds(files.len() as u64) {
        let (index, mut draws) = (seed as usize % files.len(), Draws::new(seed));
        let solutions =
            Vec::from_iter(files[index].examples.iter().filter(|example| example.is_right));
        let (programs, brief) = loop {
            let programs = mutations::mutate(&draws.pick(&solutions).programs, &mut draws);
            if let Ok(brief) = files[index].problem.brief(&programs) {
                break (programs, brief);
            }
        };
        // A pass takes far longer than the throws, so only a broken mutant is attacked.
        let Some(breach) = breach(index + 1, &brief, &mut draws) else { continue };
        broken += 1;
        if search_on_all_cores(&brief, |_| ControlFlow::Continue(())).unwrap().has_passed() {
            let text = programs.join("\n\n");
            wrong_passes.push(format!("SEED={seed}, problem {}: {breach}\n{text}\n", index + 1));
        }
    }
    println!("The throws broke {broken} mutants.");
    assert!(wrong_passes.is_empty(), "{}", wrong_passes.join("\n"));
    assert!(broken > 0 || crate::support::replaying(), "the throws break nothing");
}
