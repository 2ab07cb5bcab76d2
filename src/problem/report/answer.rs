//! Decides between failure, pass and partial answer, and assembles the report.

use lockscope_adversary::{Attack, Kind, Search};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{Set, What};
use lockscope_narrate::adversary::{self as words, capital, fault_count};
use lockscope_narrate::tally;

use super::model::{Failure, Pass, Report, ShownRun, Verdict};
use super::scene::Scene;
use crate::attempt::count_lines;
use crate::model::Problem;

const WORK_FIRST: &str = "Your program works first, and locks only to compare and write. That is a \
    good design wherever work can be repeated.";
const TOO_BUSY: &str = " Your program takes many steps. Let each loop wait longer, as with `sleep 1s`, and attack again.";

impl Report {
    /// The report on a search whose brief came from [`Problem::brief`] with these programs.
    pub fn of(problem: &Problem, programs: &[String], search: &Search) -> Report {
        if let Some(attack) = search.attacks.first()
            && let Some(run) = search.run_of(attack)
        {
            let headline = match (attack.faults.len(), attack.kind()) {
                (0, _) => "Your program fails even without a fault.".into(),
                (1, Some(Kind::LateStart)) => "A late start breaks your program.".into(),
                (1, _) => "One fault breaks your program.".into(),
                (n, _) => format!("{} together break your program.", capital(&fault_count(n))),
            };
            let verdict = Verdict::Failed(failure(problem, programs, &run, attack));
            return Report { headline, verdict, bounds: Vec::new() };
        }
        let edits = problem.data_sets[0].edits.clone();
        let calm = Attack { target: 0, edits, faults: vec![], goal: None, values: vec![] };
        let (run, answer) = (search.run_of(&calm), words::answer(search));
        let bounds = run.iter().flat_map(|run| words::bounds(search, run.names())).collect();
        let Some(run) = run.filter(|_| search.has_passed()) else {
            let verdict = Verdict::Partial(answer + if search.is_over() { TOO_BUSY } else { "" });
            return Report {
                headline: "The search did not finish, so this is no pass.".into(),
                verdict,
                bounds,
            };
        };
        let data_sets = tally(problem.data_sets.len() as u32, "data set");
        let headline = format!("{}, on {data_sets}.", answer.trim_end_matches('.'));
        let sample = |attack| Some(shown(problem, &search.run_of(attack)?, attack));
        let mut samples = Vec::from_iter(search.samples().chain([&calm]).filter_map(sample));
        samples.dedup_by(|one, other| one.attack == other.attack);
        samples.truncate(2);
        Report {
            headline,
            verdict: Verdict::Passed(pass(problem, programs, &run, samples)),
            bounds,
        }
    }
}

fn shown(problem: &Problem, run: &Run, attack: &Attack) -> ShownRun {
    let (mut scene, all) = (Scene { problem, run, marks: Vec::new() }, &problem.data_sets);
    ShownRun {
        data_set: attack.target,
        data: format!(
            "Data set {} of {}: {}",
            attack.target + 1,
            all.len(),
            all[attack.target].about
        ),
        edits: attack.edits.clone(),
        attack: scene.attack(attack),
        marks: scene.marks,
    }
}

fn failure(problem: &Problem, programs: &[String], run: &Run, attack: &Attack) -> Failure {
    let mut scene = Scene { problem, run, marks: Vec::new() };
    let requirements = &problem.data_sets[attack.target].requirements;
    let (goal, result, mut clues) = match attack.goal.and_then(|goal| requirements.get(goal)) {
        Some(missed) => (
            missed.goal,
            capital(&missed.sentence(run, &attack.values)),
            if missed.is_about_data(run) { scene.data_clues(programs) } else { Vec::new() },
        ),
        None => (problem.goal.len() - 1, scene.missing_progress(), scene.progress_clues()),
    };
    if count_lines(programs) == 0 {
        clues = vec!["Your program is empty.".into()];
    }
    let mut run = shown(problem, run, attack);
    run.marks.append(&mut scene.marks);
    Failure { run, goal, result, clues }
}

fn pass(problem: &Problem, programs: &[String], calm: &Run, samples: Vec<ShownRun>) -> Pass {
    let lines = count_lines(programs);
    let skipped = problem.work_first.as_ref().filter(|_| !works_under_lock(calm));
    let idea = problem.idea.as_ref().map(|idea| format!("Remember: {idea}"));
    Pass {
        lines,
        against_par: format!(
            "Your solution has {}. Par is {}, the length of the author’s solution.",
            tally(lines as u32, "line"),
            problem.par
        ),
        remark: skipped.map(|skipped| format!("{WORK_FIRST} {skipped}")).or(idea),
        skips_lesson: skipped.is_some(),
        samples,
    }
}

fn works_under_lock(run: &Run) -> bool {
    let mut holders = Set::new();
    run.record.events.iter().any(|event| {
        match event.note() {
            Some(Testimony::Believe(..)) => _ = holders.insert(event.node),
            Some(Testimony::Doubt(..)) => _ = holders.remove(&event.node),
            _ => {}
        }
        matches!(event.what, What::Work(_)) && holders.contains(&event.node)
    })
}
