//! Opens a problem, and fills the frame with it.

use std::rc::Rc;

use lockscope_homework::Item;
use lockscope_problem::{Problem, Verdict};
use lockscope_state::page::layout::Layout;
use lockscope_state::problem::{PackedProblem, ProblemLink, page_id};
use lockscope_state::saved_work::versions::Status;
use lockscope_state::strings::{RESULT, frame, page_title, problem as strings};
use yew::prelude::*;

use super::attempt::{Attempt, shown_run, use_report};
use super::navigation::{CopyLink, heading};
use super::programs::{Programs, use_programs};
use super::report::Answer;
use super::staged_run::use_stage;
use super::task::{Hints, link_notes, rules};
use crate::browser::dispatch::Shared;
use crate::browser::versioned_draft::VersionedDraft;
use crate::browser::worker_pool::Workload;
use crate::browser::{self, lessons, site};
use crate::view::editor::{variables, with_code};
use crate::view::frame::{MainButton, Panel};
use crate::view::homework::in_task::ask_who_is_there;
use crate::view::translation::translatable;

/// What stands beside the editor, or above it in a small window.
#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Task,
    Hints,
    Result,
}

/// The page with this id.
///
/// # Errors
/// Tells the learner what did not arrive.
pub async fn open(id: String) -> Result<Html, String> {
    if ask_who_is_there(|item| matches!(item, Item::Problem(own) if page_id(own) == id)) {
        return Ok(Html::default());
    }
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
    let tab = use_state_eq(|| if attempt.is_some() { Tab::Result } else { Tab::Task });
    let show = tab.setter();
    let is_phone = browser::use_layout(Layout::Phone);
    let (stage, replay, on_choose) = use_stage(packed, &programs, attempt.as_ref(), run);
    let (attacked, start, choose) = (packed.clone(), attempt.setter(), sample.setter());
    let on_attack = programs.if_they_compile(move |texts| {
        start.set(Attempt::start(&attacked.problem, &texts));
        choose.set(0);
        show.set(Tab::Result);
        // On a phone, the result stands above the editor.
        browser::reveal("problem-top");
    });
    let is_outdated = attempt.as_ref().is_some_and(|attempt| attempt.programs != programs.texts);
    // A teacher who opens a student's answer has no use for it as an own one.
    let on_adopt = (!link.programs.is_empty() && site::author().is_none())
        .then(|| on_adopt(problem, &programs.texts, has_passed && !is_outdated));
    let running = (*attempt).clone().filter(|_| report.is_none() && !is_outdated);
    let (attempt, report) = (attempt.as_deref(), report.as_deref());
    let notes = link_notes(problem, link, programs.texts == link.programs, on_adopt.as_ref());
    let answer =
        Answer { packed, link, attempt, report, sample: &sample, is_outdated, on_choose, on_adopt };
    let marks = Vec::from_iter(replay.marks.iter().map(|of_role| of_role.mark.clone()));
    let panel = Panel {
        top: html! { <div id="problem-top">{ heading(packed, link) }</div> },
        body: html! {
            <>
                <div class="beside-editor">
                    { tabs(&tab, attempt.is_some()) }
                    { words(*tab, packed, &answer, is_phone) }
                </div>
                <div class="problem-programs">
                    { notes }
                    { programs.editors(packed, &replay, &on_attack) }
                    <CopyLink route={ProblemLink::route(&problem.id, &programs.texts, false)} />
                </div>
            </>
        },
        body_key: String::new(),
        options: html! { <>{ variables(&replay.clients, &marks) }{ reminder(&programs, is_outdated) }</> },
        foot: attack_button(running, on_attack),
        narration: None,
    };
    translatable(html! {
        <main class="stage-frame has-editor problem" data-stage="">
            { panel.view() }
            <>{ stage }</>
        </main>
    })
}

impl Tab {
    fn name(self) -> &'static str {
        match self {
            Tab::Task => strings::TASK,
            Tab::Hints => frame::HINTS,
            Tab::Result => RESULT,
        }
    }
}

fn tabs(shown: &UseStateHandle<Tab>, has_result: bool) -> Html {
    let button = |tab: Tab| {
        let (is_shown, show) = (**shown == tab, shown.setter());
        html! { <button type="button" aria-pressed={is_shown.to_string()} onclick={move |_| show.set(tab)}>{ tab.name() }</button> }
    };
    let all = [Tab::Task, Tab::Hints].into_iter().chain(has_result.then_some(Tab::Result));
    html! { <div class="picture-tabs problem-tabs" id="problem-tabs">{ for all.map(button) }</div> }
}

/// The content of the tabs *Task*, *Hints* and *Result*. The other tabs stay in the page, so that
/// the hints keep their count.
fn words(tab: Tab, packed: &Shared<PackedProblem>, answer: &Answer<'_>, is_phone: bool) -> Html {
    html! {
        <section class="problem-words" aria-label={tab.name()} tabindex="0">
            <div hidden={tab != Tab::Task}>
                <p class="problem-story">{ with_code(&packed.problem.story) }</p>
                // A phone has the editor below, and it should not be far.
                if is_phone {
                    <details><summary>{ frame::GOAL_AND_RULES }</summary>{ rules(&packed.problem) }</details>
                } else {
                    { rules(&packed.problem) }
                }
            </div>
            <div hidden={tab != Tab::Hints}><Hints {packed} /></div>
            // A screen reader announces the first result only if its live region was there before.
            <div hidden={tab != Tab::Result && answer.attempt.is_some()}>{ answer.view() }</div>
        </section>
    }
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

fn attack_button(running: Option<Shared<Attempt>>, on_attack: Callback<()>) -> Html {
    let label = if running.is_some() { strings::STOP_ATTACK } else { strings::ATTACK };
    let on_press = move |event: MouseEvent| match &running {
        // The second click of a double click must not stop what the first has started.
        Some(_) if event.detail() > 1 => {}
        Some(attempt) => attempt.progress.stop(),
        None => on_attack.emit(()),
    };
    MainButton {
        label: Some(label.into()),
        is_way_out: false,
        on_press: on_press.into(),
        on_skip: None,
    }
    .view()
}

fn reminder(programs: &Programs, is_outdated: bool) -> Html {
    html! {
        if !programs.mistakes.is_empty() {
            <p class="quiet">{ strings::FIX_FIRST }</p>
        } else if is_outdated {
            <p class="quiet">{ strings::OUTDATED }</p>
        }
    }
}
