//! The program panel: a client's program and its current line.

use std::rc::Rc;

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, ProcId, TaskState, World};
use lockscope_core::systems::Locks;
use lockscope_narrate::{self as narrate, isolated};
use lockscope_state::action::SelectAction;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use super::inspector::known;
use crate::browser;
use crate::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::view::stage::perspective::perspective_button;
use crate::view::stage::selection::on_select;
use crate::view::widgets::{Choice, button, toggle_button};

/// With more clients than this, a dropdown replaces the buttons above the program.
const BUTTONS: usize = 4;

/// A client's program, with the current line marked.
#[component]
pub fn Program(props: &StateProps) -> Html {
    let state = &props.state;
    // Keep the current line of a long program in view.
    use_effect_with((state.workbench.program(), state.head().event), |_| {
        browser::center_line_soon()
    });
    let nodes = state.nodes();
    let chosen = nodes.iter().find(|n| n.0 == state.workbench.program()).or_else(|| nodes.first());
    let Some((client, label, kind)) = chosen.cloned() else { return html! {} };
    let clients: Vec<_> = nodes.iter().filter(|n| n.2 == NodeKind::Client).collect();
    let in_perspective = state.workbench.selection().perspective.is_some();
    let last = state.head().event.map(EventId);
    let own = state
        .workbench
        .selection()
        .perspective
        .as_ref()
        .and_then(|e| narrate::own_world(&state.show().run, e, last));
    let world = own.map_or_else(|| state.show().world(state.head()), Rc::new);
    let lists = lines(props, client, &world);
    // Show the client's activity here, near its current line.
    let [own, _] = known(state, client);
    let stuck = !in_perspective
        && kind == NodeKind::Client
        && narrate::waits(&state.show().run, &world, client).is_some();
    let otherwise = if world.is_down(client) { strings::DOWN } else { strings::NO_PROGRAM };
    let doing = own.lines.iter().find(|l| own.node == client && l.0 == narrate::PROGRAM);
    html! {
        <details class="panel code" id="program-fold">
            <summary><h2 id="program-title">{ strings::PROGRAM }</h2></summary>
            if !in_perspective {
                { whose(&clients, client, &props.to) }
            }
            <div class="acts">
                <p class="doing">
                    if kind != NodeKind::Client {
                        <strong>{ isolated(&label) }</strong>
                        { ": " }
                    }
                    { isolated(doing.map_or(otherwise, |d| &d.1)) }
                </p>
                if stuck {
                    { button("plain", on_select(&props.to, SelectAction::WhyNode(client)), strings::WHY_NOT) }
                }
                { perspective_button(state, &props.to, client) }
            </div>
            <section
                class="programs scrolls"
                id="program"
                tabindex="0"
                aria-label={strings::program_of(&label)}
            >
                { lists }
            </section>
        </details>
    }
}

/// The program selector: one button per client, or a dropdown for many clients.
fn whose(clients: &[&(ProcId, String, NodeKind)], now: ProcId, to: &Dispatcher) -> Html {
    let choose = |node| on_click(to, Action::Select(SelectAction::Program(node)));
    if clients.len() > BUTTONS {
        let to = to.clone();
        let on_choice = Callback::from(move |word: String| {
            if let Ok(node) = word.parse() {
                to.dispatch(Action::Select(SelectAction::Program(ProcId(node))));
            }
        });
        let options = clients.iter().map(|c| (c.0.0.to_string(), c.1.clone())).collect::<Vec<_>>();
        return html! {
            <Choice
                label={strings::WHOSE_PROGRAM}
                unseen=true
                class="filter"
                {options}
                value={now.0.to_string()}
                {on_choice}
            />
        };
    }
    let buttons = clients
        .iter()
        .map(|(node, name, _)| toggle_button("", *node == now, choose(*node), isolated(name)));
    html! {
        <div class="segments small" role="group" aria-label={strings::PROGRAM}>{ for buttons }</div>
    }
}

/// Renders a node's task programs and marks the current lines. Clicking a line selects its latest
/// event.
fn lines(props: &StateProps, client: ProcId, world: &World<Locks>) -> Html {
    let state = &props.state;
    let in_perspective = state.workbench.selection().perspective.is_some();
    let lit = state
        .workbench
        .selection()
        .chosen
        .filter(|_| !in_perspective)
        .and_then(|event| state.line_of(event));
    let place = usize::from(client.0);
    let names = state.show().run.names();
    let programs = names.programs.get(place).map(Vec::as_slice).unwrap_or_default();
    let tasks = names.tasks.get(place).map(Vec::as_slice).unwrap_or_default();
    let lists = programs.iter().enumerate().map(|(task, lines)| {
        let at = world.task(client, task);
        let runs =
            at.as_ref().is_some_and(|(s, _)| !matches!(s, TaskState::Idle | TaskState::Ended));
        let down = world.is_down(client);
        let started = state.head().event.is_some();
        let here =
            at.and_then(|(s, pc)| narrate::line_of(s, pc)).filter(|_| runs && !down && started);
        let items = lines.iter().enumerate().map(|(i, line)| {
            let current = here == Some(i);
            let is_lit = lit == Some((task, i)) && state.workbench.program() == client;
            let class = classes!(current.then_some("current"), is_lit.then_some("lit"));
            let onclick = on_select(&props.to, SelectAction::Line(client, task, i));
            html! {
                <li key={i} {class} aria-current={current.then_some("step")}>
                    if in_perspective || line.trim().is_empty() {
                        <code>{ isolated(line) }</code>
                    } else {
                        <button type="button" title={strings::LINE_EVENT} {onclick}>
                            <code>{ isolated(line) }</code>
                        </button>
                    }
                </li>
            }
        });
        let title = tasks.get(task).cloned().unwrap_or_default();
        html! {
            <div key={task}>
                if programs.len() > 1 {
                    <h3>{ isolated(&title) }</h3>
                }
                <ol class="program">
                    { for items }
                </ol>
            </div>
        }
    });
    lists.collect()
}
