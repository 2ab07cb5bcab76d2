//! *Attack this run*: the adversary's search on a run, with its findings as they come.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lockscope_adversary::{Kind, MOST_FAULTS, Search};
use lockscope_core::run::Run;
use lockscope_narrate::{adversary as words, isolated};
use lockscope_state::action::EditAction;
use lockscope_state::current_run::shown_run::simulated;
use lockscope_state::page::DialogKind;
use lockscope_state::workbench::adversary::{Choices, goals, worst_first};
use lockscope_state::{Action, own_edits, strings};
use yew::prelude::*;

use super::attack_list::AttackList;
use super::frame::{Dialog, close, opener};
use crate::browser::adversary_workers::SearchProgress;
use crate::browser::dispatch::{Shared, StateProps};
use crate::browser::worker_pool::Workload;
use crate::view::handlers::setting;
use crate::view::widgets::{Choice, button};

thread_local! {
    /// A learner who has watched one attack comes back for the next.
    static LAST: RefCell<Option<(Choices, Rc<SearchProgress>)>> = const { RefCell::new(None) };
    /// Whether the learner has pressed *Watch* on this page.
    static WATCHED: Cell<bool> = const { Cell::new(false) };
}

/// *Watch* closes the dialog and the workbench. The way to the next attack must then stay in sight.
pub fn has_watched() -> bool {
    WATCHED.get()
}

/// The way to the dialog. A task leaves the searching to the learner.
pub fn break_button(StateProps { state, to }: &StateProps) -> Html {
    html! {
        if state.story.level().is_none() {
            { opener(to, DialogKind::Adversary, strings::TRY_TO_BREAK) }
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct AdversaryProps {
    pub page: StateProps,
    /// The variant that a link in the story names. Otherwise the run on screen is the target.
    pub linked: Option<usize>,
}

#[component]
pub fn AdversaryDialog(AdversaryProps { page, linked }: &AdversaryProps) -> Html {
    let StateProps { state, to } = page;
    let run = use_memo(*linked, |linked| {
        let own = |index| simulated(state.lesson(), index, &own_edits(state.lesson(), index)).ok();
        linked.and_then(own).map_or_else(|| state.show().run.clone(), Rc::new)
    });
    let choices = use_state(|| first_choices(&run, linked.is_some()));
    let attempt = use_state(|| 0);
    let progress = use_memo(((*choices).clone(), *attempt), |(choices, attempt)| {
        Shared(search_for(&run, choices, *attempt == 0))
    });
    let redraw = use_force_update();
    progress.news.listen(move || redraw.force_update());
    use_effect_with((*progress).clone(), |progress| {
        let progress = progress.clone();
        move || {
            progress.news.stop_listening();
            progress.stop();
        }
    });
    let (dispatcher, variant) = (to.clone(), linked.unwrap_or(state.variant()));
    let on_watch = Callback::from(move |edits| {
        WATCHED.set(true);
        dispatcher.dispatch(Action::Edit(EditAction::Watch(variant, edits)));
    });
    let again = Callback::from(move |()| attempt.set(*attempt + 1));
    let target = linked.map_or_else(|| state.exact_variant(), |i| state.lesson().variants.get(i));
    let title = target.filter(|_| !state.is_sandbox()).map(|variant| variant.title.as_str());
    let search = progress.search.borrow();
    html! {
        <Dialog title={strings::TRY_TO_BREAK} class="adversary" on_close={close(to)}>
            <details class="search-settings">
                <summary>{ strings::frame::SEARCH_SETTINGS }</summary>
                <p class="quiet">{ isolated(&strings::adversary_about(title)) }</p>
                { form(&run, &choices) }
            </details>
            { status(&progress, &search, &run, again) }
            { findings(&progress, &search, &on_watch) }
            if !progress.is_running() && search.attacks.is_empty() {
                <ul class="bounds quiet">
                    for sentence in bounds(&search, &run) {
                        <li>{ isolated(&sentence) }</li>
                    }
                </ul>
            }
        </Dialog>
    }
}

/// The answer of a pass names its faults itself.
fn bounds(search: &Search, run: &Run) -> Vec<String> {
    if search.has_passed() {
        words::blind_spots(search)
    } else {
        words::bounds(search, run.names())
    }
}

fn first_choices(run: &Run, is_linked: bool) -> Choices {
    if is_linked {
        return Choices::one_pause(&run.compiled);
    }
    let last = LAST.with_borrow(Clone::clone).filter(|(choices, last)| {
        last.search.borrow().brief.targets[0].scenario == *run.compiled.scenario
            && *choices != Choices::one_pause(&run.compiled)
    });
    last.map_or_else(|| Choices::anything(&run.compiled), |last| last.0)
}

fn search_for(run: &Run, choices: &Choices, may_reuse: bool) -> Rc<SearchProgress> {
    let brief = choices.brief(run);
    let is_answer = |search: &Search| may_reuse && search.brief == brief && search.is_over();
    let last = LAST.take().map(|last| last.1);
    last.as_ref().inspect(|last| last.stop());
    let known = last.filter(|last| is_answer(&last.search.borrow()));
    let progress = known.unwrap_or_else(|| SearchProgress::start(brief));
    LAST.set(Some((choices.clone(), progress.clone())));
    progress
}

fn form(run: &Run, choices: &UseStateHandle<Choices>) -> Html {
    let counts = Vec::from_iter((1..=MOST_FAULTS).map(|n| (n.to_string(), words::fault_count(n))));
    let toggle = |kind| {
        let choices = choices.clone();
        move |_| choices.set(choices.toggled(kind))
    };
    html! {
        <div class="adversary-form">
            <Choice
                label={strings::ADVERSARY_GOAL}
                class="stack"
                options={goals(&run.compiled)}
                value={choices.goal.clone()}
                on_choice={setting(choices, |choices, goal| choices.goal = goal)}
            />
            <Choice
                label={strings::ADVERSARY_MOST}
                class="stack"
                options={counts}
                value={choices.most_faults.to_string()}
                on_choice={setting(choices, |choices, most: String| choices.most_faults = most.parse().unwrap_or(1))}
            />
            <details>
                <summary>{ strings::allowed_faults(choices.faults.len(), Kind::all().count()) }</summary>
                <div class="fault-kinds">
                    for kind in Kind::all() {
                        <label>
                            <input type="checkbox" checked={choices.allows(kind)} onchange={toggle(kind)} />
                            { words::kind_name(kind) }
                        </label>
                    }
                </div>
            </details>
        </div>
    }
}

/// The answer so far. A screen reader hears only its changes, and not the count of runs.
fn status(
    progress: &Shared<SearchProgress>,
    search: &Search,
    run: &Run,
    again: Callback<()>,
) -> Html {
    let (is_running, pressed) = (progress.is_running(), progress.clone());
    let answer = match search.attacks.is_empty() {
        true if progress.has_failed.get() => strings::ADVERSARY_FAILED.into(),
        true if is_running => strings::ADVERSARY_SEARCHES.into(),
        true if search.has_passed() => words::pass_goal(search),
        _ => words::answer(search),
    };
    let detail = match search.has_passed() {
        true => Some(words::pass_bounds(search, run.names())),
        false => words::no_own_flaw(search),
    };
    let onclick = move |_| if is_running { pressed.stop() } else { again.emit(()) };
    html! {
        <div class="adversary-status">
            <p role="status">{ answer }</p>
            { button("quietly", onclick, if is_running { strings::ADVERSARY_STOP } else { strings::ADVERSARY_AGAIN }) }
            if is_running {
                <progress aria-label={strings::ADVERSARY_SEARCHES} value={search.percent().to_string()} max="100" />
                <p class="so-far quiet">{ words::progress(search, progress.spent_ms()) }</p>
            } else if let Some(sentence) = detail {
                <p class="so-far">{ isolated(&sentence) }</p>
            }
        </div>
    }
}

fn findings(
    progress: &Shared<SearchProgress>,
    search: &Search,
    on_watch: &Callback<Vec<String>>,
) -> Html {
    let samples = Vec::from_iter(search.samples().cloned());
    html! {
        if !search.attacks.is_empty() {
            <AttackList attacks={worst_first(&search.attacks)} {progress} {on_watch} />
        } else if search.has_passed() && !samples.is_empty() {
            <p>{ strings::ADVERSARY_WITHSTOOD }</p>
            <AttackList attacks={samples} {progress} {on_watch} />
        }
    }
}
