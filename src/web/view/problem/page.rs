//! Opens a problem, and arranges its page. `problem.css` has the sizes.

use std::rc::Rc;

use lockscope_problem::{Problem, Verdict};
use lockscope_state::problem::{PackedProblem, ProblemLink, page_id};
use lockscope_state::strings::{RESULT, RUN_KEYS, page_title, problem as strings};
use lockscope_state::versions::Status;
use yew::prelude::*;

use super::attempt::{Attempt, shown_run, use_report};
use super::header::problem_header;
use super::programs::{Programs, field_id, use_programs};
use super::report::Answer;
use super::staged_run::use_stage;
use super::task::{Hints, rules, story};
use crate::browser::dispatch::Shared;
use crate::browser::versioned_draft::VersionedDraft;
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
    browser::set_title(&page_title(&packed.problem.title));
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
    let has_passed =
        report.as_ref().is_some_and(|report| matches!(report.verdict, Verdict::Passed(_)));
    let (last, is_own) = ((*attempt).clone(), link.programs.is_empty());
    use_kept_pass(&problem.id, &programs, last.clone().filter(|_| has_passed && is_own));
    use_kept_change(problem, last.filter(|one| !is_own && one.programs != link.programs));
    let run = report.as_ref().and_then(|report| shown_run(report, *sample));
    let (stage, marks) = use_stage(packed, &programs, attempt.as_ref(), run);
    let (is_wide, shows_task) =
        (browser::use_media(TWO_COLUMNS), use_state_eq(|| attempt.is_none()));
    let (has_tabs, show_task) = (is_wide && attempt.is_some(), shows_task.setter());
    let (attacked, start, choose) = (packed.clone(), attempt.setter(), sample.setter());
    let on_attack = programs.if_they_compile(move |texts| {
        start.set(Attempt::start(&attacked.problem, &texts));
        choose.set(0);
        show_task.set(false);
        browser::reveal("answer");
    });
    let is_outdated = attempt.as_ref().is_some_and(|attempt| attempt.programs != programs.texts);
    // A teacher who opens a student's answer has no use for it as an own one.
    let on_adopt = (!link.programs.is_empty() && site::author().is_none())
        .then(|| on_adopt(problem, &programs.texts, has_passed && !is_outdated));
    let running = (*attempt).clone().filter(|_| report.is_none() && !is_outdated);
    let (attempt, report) = (attempt.as_deref(), report.as_deref());
    html! {
        <div class="problem">
            { problem_header(packed, link, &programs.texts) }
            <main>
                <div class="problem-work">
                    <div class="problem-task">
                        { story(problem, link, programs.texts == link.programs, on_adopt.as_ref()) }
                        if !is_wide {
                            { rules(problem) }
                        }
                        { programs.editors(packed, &marks, &on_attack) }
                        <Hints {packed} />
                    </div>
                    { controls(&programs, running, is_outdated, on_attack) }
                </div>
                <div class="problem-answer" id="answer">
                    if has_tabs {
                        { tabs(&shows_task) }
                    }
                    <div class="problem-words" role="region" aria-label={if is_wide && *shows_task { strings::TASK } else { RESULT }} tabindex={is_wide.then_some("0")}>
                        if is_wide && *shows_task {
                            { rules(problem) }
                        }
                        <div hidden={has_tabs && *shows_task}>
                            { Answer { packed, link, attempt, report, sample: &sample, is_outdated, on_adopt }.view() }
                        </div>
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

/// The task keeps its place beside the program. After an attack, the result shares that place.
fn tabs(shows_task: &UseStateHandle<bool>) -> Html {
    let tab = |name: &'static str, is_task: bool| {
        let (is_shown, show) = (**shows_task == is_task, shows_task.setter());
        html! { <button type="button" aria-pressed={is_shown.to_string()} onclick={move |_| show.set(is_task)}>{ name }</button> }
    };
    html! { <div class="picture-tabs problem-tabs">{ tab(strings::TASK, true) }{ tab(RESULT, false) }</div> }
}

/// Keeps the learner's own programs apart from the draft once they have passed.
#[hook]
fn use_kept_pass(problem_id: &str, programs: &Programs, passed: Option<Shared<Attempt>>) {
    let (id, kept, redraw) = (page_id(problem_id), programs.kept.clone(), use_force_update());
    use_effect_with(passed, move |passed| {
        if let Some(attempt) = passed {
            kept.keep(attempt.programs.clone(), Status::Passed);
            browser::mark_done(&id);
            redraw.force_update();
        }
    });
}

/// What the learner has made of a link's programs and attacked stays among the own versions.
#[hook]
fn use_kept_change(problem: &Problem, changed: Option<Shared<Attempt>>) {
    let own = VersionedDraft::of_programs(problem, &ProblemLink::default());
    use_effect_with(changed.filter(|_| site::author().is_none()), move |changed| {
        changed.iter().for_each(|attempt| own.keep(attempt.programs.clone(), Status::Replaced));
    });
}

/// Makes the linked programs on screen the learner's own, and opens them there. The earlier ones
/// stay among the versions.
fn on_adopt(problem: &Problem, texts: &[String], has_passed: bool) -> Callback<MouseEvent> {
    let own = VersionedDraft::of_programs(problem, &ProblemLink::default());
    let (id, texts) = (page_id(&problem.id), texts.to_vec());
    Callback::from(move |_| {
        own.replace(&texts);
        if has_passed {
            own.keep(texts.clone(), Status::Passed);
            browser::mark_done(&id);
        }
        browser::visit(&format!("#/lesson/{id}"));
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
                if !programs.mistakes.is_empty() {
                    { strings::FIX_FIRST }
                } else if is_outdated {
                    { strings::OUTDATED }
                }
            </p>
        </div>
    }
}
