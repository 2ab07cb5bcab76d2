//! Opens a problem, and arranges its page. `problem.css` has the sizes.

use std::rc::Rc;

use lockscope_editor::MarkKind;
use lockscope_problem::{Report, RoleMark, Verdict};
use lockscope_state::problem::{PackedProblem, ProblemLink, page_id, stage_of};
use lockscope_state::strings::{RESULT, RUN_KEYS, problem as strings};
use yew::prelude::*;

use super::attempt::{Attempt, shown_run, use_report};
use super::header::problem_header;
use super::programs::{Programs, field_id, use_programs};
use super::report::Answer;
use super::stage::ProblemStage;
use super::task::{Hints, rules, story};
use crate::browser::dispatch::Shared;
use crate::browser::worker_pool::Workload;
use crate::browser::{self, lessons, site};

/// From this size on, program and answer stand side by side. `problem.css` has the same query.
const TWO_COLUMNS: &str = "screen and (min-width: 56rem) and (min-height: 34rem)";

/// The page with this id.
///
/// # Errors
/// Tells the learner what did not arrive.
pub async fn open(id: String) -> Result<Html, String> {
    let packed = Shared(Rc::new(lessons::problem(&id).await?));
    let link = ProblemLink::read(&site::route(), &packed.problem);
    Ok(html! { <ProblemPage {packed} {link} /> })
}

#[derive(Properties, PartialEq)]
struct PageProps {
    packed: Shared<PackedProblem>,
    link: ProblemLink,
}

#[component]
fn ProblemPage(PageProps { packed, link }: &PageProps) -> Html {
    let problem = &packed.problem;
    let programs = use_programs(problem, link);
    let attempt = use_state(|| link.attacks.then(|| Attempt::start(problem, &programs.texts))?);
    let (report, sample) = (use_report(problem, (*attempt).clone()), use_state_eq(|| 0));
    let is_own = attempt.as_ref().is_some_and(|attempt| attempt.programs != link.programs);
    use_solved_mark(&problem.id, report.as_ref().filter(|_| is_own));
    let (stage, marks) = use_stage(packed, &programs, attempt.as_ref(), report.as_ref(), *sample);
    let is_wide = browser::use_media(TWO_COLUMNS);
    let on_attack = on_attack(packed, &programs, attempt.setter(), sample.setter());
    let is_outdated = attempt.as_ref().is_some_and(|attempt| attempt.programs != programs.texts);
    let running = (*attempt).clone().filter(|_| report.is_none() && !is_outdated);
    let (attempt, report) = (attempt.as_deref(), report.as_deref());
    html! {
        <div class="problem">
            { problem_header(packed, link, &programs.texts) }
            <main>
                <div class="problem-work">
                    <div class="problem-task">
                        { story(problem, link) }
                        if !is_wide {
                            { rules(problem) }
                        }
                        { programs.editors(problem, &marks, &on_attack) }
                        <Hints {packed} />
                        // The report has taken their place.
                        if is_wide && attempt.is_some() {
                            { rules(problem) }
                        }
                    </div>
                    { controls(&programs, running, is_outdated, on_attack) }
                </div>
                <div class="problem-answer" id="answer">
                    <div class="problem-words" role="region" aria-label={RESULT} tabindex={is_wide.then_some("0")}>
                        if is_wide && attempt.is_none() {
                            { rules(problem) }
                        }
                        { Answer { packed, link, attempt, report, sample: &sample, is_outdated }.view() }
                        if !is_wide && report.is_some() {
                            <button type="button" class="link" onclick={|_| _ = browser::focus(&field_id(0))}>{ strings::TO_PROGRAM }</button>
                        }
                    </div>
                    <>{ stage }</>
                </div>
            </main>
        </div>
    }
}

#[hook]
fn use_solved_mark(problem_id: &str, report: Option<&Shared<Report>>) {
    let has_passed = report.is_some_and(|report| matches!(report.verdict, Verdict::Passed(_)));
    let (id, redraw) = (page_id(problem_id), use_force_update());
    use_effect_with(has_passed, move |has_passed| {
        if *has_passed {
            browser::mark_done(&id);
            redraw.force_update();
        }
    });
}

/// The stage, and the marks of its run. The marks go when the learner types, because lines then move.
#[hook]
fn use_stage(
    packed: &Shared<PackedProblem>,
    programs: &Programs,
    attempt: Option<&Shared<Attempt>>,
    report: Option<&Shared<Report>>,
    sample: usize,
) -> (Html, Vec<RoleMark>) {
    let (problem, run) = (&packed.problem, report.and_then(|report| shown_run(report, sample)));
    let first = use_memo((), |()| match programs.mistakes.is_empty() {
        true => programs.texts.clone(),
        false => problem.starters(),
    });
    let staged = attempt.map_or(&*first, |attempt| &attempt.programs);
    let (resets, stages, clients) = (use_state(|| 0), use_mut_ref(|| 0), use_state_eq(Vec::new));
    let stage = use_memo((attempt.cloned(), run.cloned(), *resets), |_| {
        let opened = Shared(Rc::new(stage_of(problem, staged, run)?));
        let (key, clients) = (stages.replace_with(|count| *count + 1), clients.setter());
        let (resets, on_move) = (resets.clone(), move |marks| clients.set(marks));
        let on_reset = move |()| {
            resets.set(*resets + 1);
            browser::focus_soon("play");
        };
        Some(html! { <ProblemStage {key} {packed} {opened} {on_move} {on_reset} /> })
    });
    let faults = run.into_iter().flat_map(|run| &run.marks);
    let faults = faults.filter(|one| one.mark.kind == MarkKind::Fault);
    let marks = faults.chain(&*clients).filter(|_| *staged == programs.texts).cloned().collect();
    ((*stage).clone().unwrap_or_default(), marks)
}

/// Starts an attempt, or else leads to the first mistake.
fn on_attack(
    packed: &Shared<PackedProblem>,
    programs: &Programs,
    attempt: UseStateSetter<Option<Shared<Attempt>>>,
    sample: UseStateSetter<usize>,
) -> Callback<()> {
    let (packed, texts) = (packed.clone(), programs.texts.clone());
    let wrong_field = programs.mistakes.first().map(|mistake| field_id(mistake.role));
    Callback::from(move |()| {
        if let Some(field) = &wrong_field {
            browser::focus(field);
            browser::scroll_to_nearest(&format!("{field}-notes"));
        } else {
            attempt.set(Attempt::start(&packed.problem, &texts));
            sample.set(0);
            browser::reveal("answer");
        }
    })
}

fn controls(
    programs: &Programs,
    running: Option<Shared<Attempt>>,
    is_outdated: bool,
    on_attack: Callback<()>,
) -> Html {
    let label = if running.is_some() { strings::STOP_ATTACK } else { strings::ATTACK };
    let onclick = move |event: MouseEvent| match &running {
        // The second click of a double click must not stop what the first has started.
        Some(_) if event.detail() > 1 => {}
        Some(attempt) => attempt.progress.stop(),
        None => on_attack.emit(()),
    };
    html! {
        <div class="problem-controls">
            <button type="button" id="main" aria-keyshortcuts="Control+Enter" title={RUN_KEYS} {onclick}>
                { label }
            </button>
            <p class="quiet">
                if let Some(mistake) = programs.mistakes.first() {
                    { strings::mend_first(mistake) }
                } else if is_outdated {
                    { strings::OUTDATED }
                }
            </p>
        </div>
    }
}
