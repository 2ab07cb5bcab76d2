//! Decides between failure, pass and partial answer, and assembles the report.

use lockscope_adversary::{Attack, CountedLoop, Gap, Search, SearchOutcome};
use lockscope_core::run::Run;
use lockscope_core::sim::What;
use lockscope_narrate::account::{Account, Moment};
use lockscope_narrate::adversary::{self as words, and, capital, extra_name, fault_count};
use lockscope_narrate::{explained_for_goal, tally};

use super::model::{Failure, Pass, Report, ShownRun, Verdict};
use super::scene::Scene;
use crate::attempt::count_lines;
use crate::model::{Beyond, Problem, Setup};

const WORK_FIRST: &str = "Your program works first, and locks only to compare and write. That is a \
    good design wherever work can be repeated.";
const TOO_BUSY: &str = " Your program takes many steps. Let each loop wait longer, as with `sleep 1s`, and attack again.";

impl Report {
    /// The report on a search whose brief came from [`Problem::brief`] with these programs.
    pub fn of(problem: &Problem, programs: &[String], search: &Search) -> Report {
        if let Some(attack) = search.attacks.first()
            && let Some(run) = search.run_of(attack)
        {
            let (failure, error) = failure(problem, programs, &run, attack);
            let headline = error.unwrap_or_else(|| breaks(search, attack));
            return Report { headline, verdict: Verdict::Failed(failure), bounds: Vec::new() };
        }
        let calm = Attack::undisturbed(search.brief.targets[0].edits.clone());
        let run = search.run_of(&calm);
        let Some(run) = run.as_ref().filter(|_| search.has_passed()) else {
            return Report {
                headline: "The search did not finish, so this is no pass.".into(),
                verdict: Verdict::Partial(why_partial(search)),
                bounds: run.iter().flat_map(|run| words::bounds(search, run.names())).collect(),
            };
        };
        let runs = tally(search.runs().try_into().unwrap_or(u32::MAX), "run");
        let data_sets = tally(problem.data_sets.len() as u32, "data set");
        let headline = format!(
            "No attack found in {runs} that tested each goal, on {data_sets}. {}",
            words::pass_bounds(search, run.names())
        );
        let error = Scene { problem, run, marks: Vec::new() }.call_error();
        let headline = error.map_or(String::new(), |error| error.what + " ") + &headline;
        let bounds = words::blind_spots(search);
        let sample = |attack| Some(shown(problem, &search.run_of(attack)?, attack));
        let mut samples = Vec::from_iter(search.samples().chain([&calm]).filter_map(sample));
        samples.dedup_by(|one, other| one.attack == other.attack);
        samples.truncate(2);
        let pass =
            Pass { beyond: beyond(problem, search), ..pass(problem, programs, run, samples) };
        Report { headline, verdict: Verdict::Passed(pass), bounds }
    }
}

/// `One fault and a late start together break your program.`
fn breaks(search: &Search, attack: &Attack) -> String {
    let kinds = attack.faults.iter().map(|fault| fault.kind);
    let extras = Vec::from_iter(kinds.filter(|kind| search.brief.extra(*kind).is_some()));
    let faults = Some(attack.faults.len() - extras.len()).filter(|count| *count > 0);
    let extras = extras.into_iter().map(|kind| extra_name(kind).into());
    let what = capital(&and(&Vec::from_iter(faults.map(fault_count).into_iter().chain(extras))));
    match attack.faults.len() {
        0 if attack.edits.len() > search.brief.targets[attack.target].edits.len() => {
            "Your program fails in a longer run, even without a fault.".into()
        }
        0 => "Your program fails even without a fault.".into(),
        1 => format!("{what} breaks your program."),
        _ => format!("{what} together break your program."),
    }
}

fn why_partial(search: &Search) -> String {
    match search.outcome() {
        SearchOutcome::Undecided(Gap::CountedLoop(CountedLoop { line })) => format!(
            "The loop in line {} counts more tries than can be simulated. A fault can last longer \
             than any count, so nobody knows what your program does after the last try. Let the \
             loop go on without a count, or count to 100 and attack again.",
            line + 1
        ),
        SearchOutcome::Undecided(Gap::Stopped) => words::answer(search),
        _ => words::answer(search) + TOO_BUSY,
    }
}

fn shown(problem: &Problem, run: &Run, attack: &Attack) -> ShownRun {
    let (mut scene, all) = (Scene { problem, run, marks: Vec::new() }, &problem.data_sets);
    let Setup { data_set, down } = problem.setups()[attack.target];
    let missed = attack.goal.and_then(|goal| all[data_set].requirements.get(goal));
    let mut data = format!("Data set {} of {}: {}", data_set + 1, all.len(), all[data_set].about);
    if !down.is_empty() {
        let servers = down.iter().filter_map(|id| run.names().find(id));
        data += &format!(
            " Down in this run: {}.",
            and(&Vec::from_iter(servers.map(|server| scene.name(server))))
        );
    }
    ShownRun {
        data_set,
        data,
        edits: attack.edits.clone(),
        attack: scene.attack(attack),
        missed: missed.filter(|goal| goal.is_about_data(run)).map(|goal| goal.holds.clone()),
        result: None,
        marks: scene.marks,
    }
}

/// The failure, and the error of a script or a command, which takes the place of the headline.
fn failure(
    problem: &Problem,
    programs: &[String],
    run: &Run,
    attack: &Attack,
) -> (Failure, Option<String>) {
    let mut scene = Scene { problem, run, marks: Vec::new() };
    let requirements = &problem.data_sets[problem.setups()[attack.target].data_set].requirements;
    let missed = attack.goal.and_then(|goal| requirements.get(goal));
    let (goal, result) = match missed {
        Some(missed) => (missed.goal, capital(&missed.sentence(run, &attack.values))),
        None => (problem.goal.len() - 1, scene.missing_progress()),
    };
    let error = scene.call_error();
    let is_harm =
        missed.is_some_and(|goal| goal.is_about_data(run)) && run.judgement.verdict.harmed();
    let (clues, evidence) = explained_for_goal(run, is_harm);
    let mut clues = Vec::from_iter(
        clues.iter().map(|clue| clue.replace("'s ", "’s ").replace(['“', '”'], "`")),
    );
    if is_harm {
        scene.mark_lost_update();
    }
    if count_lines(programs) == 0 {
        clues = vec!["Your program is empty.".into()];
    }
    let error = error.map(|error| {
        clues.insert(0, error.effect);
        error.what
    });
    let mut run = ShownRun { result: Some(result.clone()), ..shown(problem, run, attack) };
    run.marks.append(&mut scene.marks);
    (Failure { run, goal, result, clues, evidence }, error)
}

/// The run with a fault that the problem leaves out, if that fault does harm.
fn beyond(problem: &Problem, search: &Search) -> Option<ShownRun> {
    let Beyond { says, edits } = problem.beyond.as_ref()?;
    let attack = Attack::undisturbed([&search.brief.targets[0].edits[..], edits].concat());
    let run = search.run_of(&attack).filter(|run| run.judgement.verdict.harmed())?;
    Some(ShownRun { attack: says.clone(), ..shown(problem, &run, &attack) })
}

fn pass(problem: &Problem, programs: &[String], calm: &Run, samples: Vec<ShownRun>) -> Pass {
    let lines = count_lines(programs);
    let skipped = problem.work_first.as_ref().filter(|_| works_only_unlocked(calm));
    // A program can pass in a way of its own, so the idea is credited to the author.
    let idea = problem.idea.as_ref().map(|idea| format!("The author’s idea: {idea}"));
    let mut remarks = Scene { problem, run: calm, marks: Vec::new() }.remarks();
    remarks.extend(skipped.map(|skipped| format!("{WORK_FIRST} {skipped}")).or(idea));
    Pass {
        lines,
        against_par: format!(
            "Your solution has {}. Par is {}, the length of the author’s solution.",
            tally(lines as u32, "line"),
            problem.par
        ),
        remark: (!remarks.is_empty()).then(|| remarks.join(" ")),
        skips_lesson: skipped.is_some(),
        samples,
        beyond: None,
    }
}

/// Whether the clients take a lock, and yet none works while it holds one.
fn works_only_unlocked(run: &Run) -> bool {
    let mut account = Account::at(run, Moment::default());
    let mut work =
        (0..).zip(&run.record.events).filter(|(_, event)| matches!(event.what, What::Work(_)));
    run.judgement.verdict.grants > 0
        && work.all(|(id, event)| {
            account.advance(Moment::of_event(run, id));
            account.held().all(|hold| hold.client != event.node)
        })
}
