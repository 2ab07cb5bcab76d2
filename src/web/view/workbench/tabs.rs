//! The workbench: arranges all tools in two tabs.

use lockscope_narrate::isolated;
use lockscope_state::action::{EditAction, WorkbenchAction};
use lockscope_state::current_run::shown_run::ShownRun;
use lockscope_state::page::DialogKind;
use lockscope_state::workbench::{Panel, Tab};
use lockscope_state::{Action, State, strings};
use web_sys::Element;
use yew::prelude::*;

use super::branches::Branches;
use super::debate_label::{label, use_trial};
use super::edits::{faults, first_length};
use super::fixes::fixes;
use super::lesson_runs::lesson_runs;
use super::playback_tools::playback_tools;
use super::reference::Reference;
use super::side_panels::SidePanels;
use super::tasks::{by_hand, task_in_brief};
use super::typed_edits::TypedEdits;
use crate::browser;
use crate::browser::animation::Animation;
use crate::browser::dispatch::{Shared, StateProps, on_click};
use crate::browser::svg_nodes::node;
use crate::view::dialogs::adversary::break_button;
use crate::view::dialogs::frame::opener;
use crate::view::translation::translatable;
use crate::view::widgets::{icon, named_button, toggle};

const UP: &str = "M5 12.5l5-5 5 5";
const CROSS: &str = "M5.5 5.5l9 9M14.5 5.5l-9 9";
const LEGEND_WIDTH: i32 = 320;

/// Each tab with its element id and its name.
const TABS: [(Tab, &str, &str); 2] = [
    (Tab::Change, "tab-change", strings::TAB_CHANGE),
    (Tab::Inspect, "tab-inspect", strings::TAB_INSPECT),
];

#[derive(Properties, PartialEq)]
pub struct WorkbenchProps {
    pub page: StateProps,
    pub animation: Shared<Animation>,
}

/// The workbench. It stays mounted while closed, so that a file import goes on.
#[component]
pub fn Workbench(props: &WorkbenchProps) -> Html {
    let (page, state) = (&props.page, &props.page.state);
    use_trial(state, &page.to);
    let scroller = use_node_ref();
    let scrolled = scroller.clone();
    use_effect_with((state.workbench.tab(), state.story.level()), move |_| {
        if let Some(scroller) = scrolled.cast::<Element>() {
            scroller.set_scroll_top(0);
        }
    });
    let asking = state.clone();
    use_effect_with(state.workbench.focus(), move |(_, panel)| {
        if let Some(panel) = panel {
            focus(&asking, *panel);
        }
    });
    let (open, tab) = (state.workbench.is_open(), state.workbench.tab());
    let place = TABS.iter().position(|t| t.0 == tab).unwrap_or(0);
    let is_large = use_state_eq(|| false);
    // The log is no use in a phone's small sheet.
    let set_large = is_large.setter();
    use_effect_with(tab, move |tab| set_large.set(*tab == Tab::Inspect));
    // A large sheet would hide the picture that the learner has just asked for.
    let set_large = is_large.setter();
    let picture =
        (state.workbench.every_message(), state.workbench.selection().perspective.is_some());
    use_effect_with(picture, move |_| set_large.set(false));
    let class = classes!("workbench", is_large.then_some("is-large"));
    translatable(html! {
        <aside {class} id="workbench" aria-label={strings::TOOLS} hidden={!open}>
            if open {
                <div class="tool-head">{ tabs(page, place) }{ sheet_handle(&is_large) }{ close_button(page) }</div>
            }
            <div class="tool-scroll" ref={scroller}>
                <div
                    class="tool-panel"
                    id="tool-panel"
                    role="tabpanel"
                    aria-labelledby={open.then_some(TABS[place].1)}
                >
                    if open && tab == Tab::Inspect {
                        { inspect_tools(props) }
                    } else if open {
                        { change_tools(page) }
                    }
                    <div hidden={tab == Tab::Inspect}>
                        <Branches {page} />
                    </div>
                </div>
                if open && tab != Tab::Inspect {
                    { history(page) }
                }
            </div>
        </aside>
    })
}

/// Pulls a phone's sheet over the picture, and back.
fn sheet_handle(is_large: &UseStateHandle<bool>) -> Html {
    let size = is_large.clone();
    html! {
        <button
            type="button"
            class="square sheet-handle"
            aria-label={strings::ENLARGE_TOOLS}
            aria-pressed={is_large.to_string()}
            onclick={move |_| size.set(!*size)}
        >
            { icon(UP) }
        </button>
    }
}

fn close_button(page: &StateProps) -> Html {
    let close = on_click(&page.to, Action::Workbench(WorkbenchAction::Open(false)));
    let onclick = close.reform(|event| {
        browser::focus_soon("main");
        event
    });
    named_button("square", strings::frame::HIDE_TOOLS.into(), onclick, icon(CROSS))
}

/// What the marks mean in the diagram of all messages.
pub fn legend(state: &State) -> Html {
    html! { <Legend show={Shared(state.show().clone())} /> }
}

#[derive(Properties, PartialEq)]
struct LegendProps {
    show: Shared<ShownRun>,
}

/// Finding the marks that a run uses reads its whole picture. As a component, the legend does that
/// once for each run, and not whenever the playhead moves.
#[component]
fn Legend(LegendProps { show: Shared(show) }: &LegendProps) -> Html {
    let image = lockscope_diagram::legend_image(&show.run, &show.picture, LEGEND_WIDTH);
    html! { <div class="dense-legend">{ node(&image) }</div> }
}

fn focus(state: &State, panel: Panel) {
    match panel {
        Panel::Log => browser::focus("log"),
        Panel::Diagram => browser::focus("stage"),
        Panel::Program => {
            browser::unfold("program-fold");
            browser::focus("program")
        }
        Panel::Knows => {
            browser::unfold("knows-fold");
            browser::focus("knows")
        }
        Panel::Length => {
            first_length(state).is_some_and(|id| browser::select(&id))
                || browser::focus("edits-title")
        }
    };
}

fn tabs(props: &StateProps, now: usize) -> Html {
    let to = props.to.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => now + 1,
            "ArrowLeft" => now + TABS.len() - 1,
            "Home" => 0,
            "End" => TABS.len() - 1,
            _ => return,
        };
        let (tab, id, _) = TABS[next % TABS.len()];
        event.prevent_default();
        to.dispatch(Action::Workbench(WorkbenchAction::Tab(tab)));
        browser::focus(id);
    });
    let tabs = TABS.into_iter().enumerate().map(|(i, (tab, id, name))| {
        let onclick = on_click(&props.to, Action::Workbench(WorkbenchAction::Tab(tab)));
        html! {
            <button
                type="button"
                role="tab"
                {id}
                aria-selected={(i == now).to_string()}
                aria-controls="tool-panel"
                tabindex={if i == now { "0" } else { "-1" }}
                {onclick}
            >
                { name }
            </button>
        }
    });
    html! {
        <div class="tool-tabs" role="tablist" aria-label={strings::TOOLS} {onkeydown}>
            { for tabs }
        </div>
    }
}

/// The last change in words, with undo and redo.
fn history(StateProps { state, to }: &StateProps) -> Html {
    let report = state.workbench.report().filter(|(run, _)| *run == state.work.branch());
    let (past, future) = (&state.current.undo().past(), &state.current.undo().future());
    if past.is_empty() && future.is_empty() {
        return html! {};
    }
    // A disabled button would lose the focus, so these use `aria-disabled`.
    let button = |word: &'static str, action, off: bool| {
        let onclick = on_click(to, Action::Edit(action));
        html! {
            <button type="button" class="quietly" aria-disabled={off.then_some("true")} {onclick}>
                { word }
            </button>
        }
    };
    html! {
        <p class="history">
            <span>
                if let Some((_, words)) = report {
                    { isolated(words) }
                }
            </span>
            { button(strings::UNDO, EditAction::Undo, past.is_empty()) }
            { button(strings::REDO, EditAction::Redo, future.is_empty()) }
        </p>
    }
}

/// The tools that change the run. The learner's own runs follow them.
fn change_tools(page: &StateProps) -> Html {
    let StateProps { state, to } = page;
    html! {
        <div key="change">
            { task_in_brief(page) }
            { faults(page) }
            { fixes(page) }
            // A task leaves the searching to the learner.
            if state.story.level().is_none() {
                <section class="panel">
                    <h2>{ strings::ADVERSARY_OFFER }</h2>
                    <p class="acts">{ break_button(page) }{ opener(to, DialogKind::Sweep, strings::OPEN_SWEEP) }</p>
                </section>
            }
            { by_hand(page) }
            { label(page) }
            <TypedEdits {state} {to} />
            { lesson_runs(page) }
        </div>
    }
}

/// The tools that explain the run. The log has the room, and the others are folded below it.
fn inspect_tools(WorkbenchProps { page, animation }: &WorkbenchProps) -> Html {
    let StateProps { state, to } = page;
    let at_rest = (!state.playback().playing).then(|| state.clone());
    let is_dense = state.workbench.every_message();
    let switch = on_click(to, Action::Workbench(WorkbenchAction::EveryMessage(!is_dense)));
    html! {
        <div key="inspect">
            <SidePanels {at_rest} {animation} {to} />
            <div class="panel">
                { toggle(strings::EVERY_MESSAGE, is_dense, switch) }
                if is_dense {
                    { legend(state) }
                }
            </div>
            { playback_tools(page) }
            <Reference lesson={Shared(state.lesson().clone())} run={Shared(state.show().run.clone())} {to} />
            // A course page's frame has no header with Help.
            if browser::is_framed() {
                <p class="panel">{ opener(to, DialogKind::Help, strings::HELP) }</p>
            }
        </div>
    }
}
