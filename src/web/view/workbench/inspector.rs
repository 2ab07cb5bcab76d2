//! The inspector: a table of what each node knows.

use std::rc::Rc;

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, ProcId};
use lockscope_narrate as narrate;
use lockscope_narrate::isolated;
use lockscope_state::action::SelectAction;
use lockscope_state::stage::StepSize;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser::dispatch::{StateProps, on_click};
use crate::view::widgets::toggle_button;

/// With more clients than this, the inspector groups them by program position. Servers then show at
/// most this many lines.
const MANY: usize = 8;

/// Renders each node's knowledge in a table, and marks the last step's changes with text.
pub fn knowledge(props: &StateProps) -> Html {
    let state = &props.state;
    let names = state.show().run.names();
    // A perspective shows one node, so it needs no grouping.
    let crowd = names.of_kind(NodeKind::Client).count() > MANY
        && state.workbench.selection().perspective.is_none();
    let told = |node: &ProcId| match &state.workbench.selection().perspective {
        Some(perspective) => perspective.node == *node,
        None => {
            !crowd
                || state.workbench.program() == *node
                || names.node(*node).kind != NodeKind::Client
        }
    };
    let nodes = (0..names.nodes.len()).map(|lane| ProcId(lane as u16)).filter(told);
    let rows: Html = nodes.map(|node| node_rows(props, node, crowd)).collect();
    html! {
        <details class="panel" id="knows-fold">
            <summary><h2 id="knows-title">{ strings::KNOWS }</h2></summary>
            <section class="scrolls" id="knows" tabindex="0" aria-label={strings::KNOWS_TABLE}>
                <table class="knows" aria-labelledby="knows-title">
                    if crowd {
                        { places(state) }
                    }
                    { rows }
                </table>
            </section>
        </details>
    }
}

/// What one node knows. In a `crowd`, only the selected node shows all its lines.
fn node_rows(props: &StateProps, node: ProcId, crowd: bool) -> Html {
    let (state, names) = (&props.state, props.state.show().run.names());
    let [knows, then] = known(state, node);
    let (old, label) = (&then.lines, &names.node(node).label);
    let selected = state.workbench.program() == node;
    let choose = on_click(&props.to, Action::Select(SelectAction::Node(node)));
    // The program panel shows the program's status. Repeat it here only if it is the sole line.
    let only = knows.lines.len() < 2;
    let lines = knows.lines.iter().filter(|l| only || l.0 != narrate::PROGRAM);
    let mut lines: Vec<_> = lines.collect();
    let more = if selected || !crowd { 0 } else { lines.len().saturating_sub(MANY) };
    lines.truncate(lines.len() - more);
    let count = (lines.len() + usize::from(more > 0)).to_string();
    // For a truncated queue, count the hidden waiters instead of the hidden lines.
    let queued = knows.seats.iter().filter(|place| **place >= lines.len()).count();
    let rest = (more > 0).then(|| {
        let words =
            if queued > 0 { strings::more_queued(queued) } else { strings::more_lines(more) };
        html! {
            <tr key="more">
                <td class="quiet">{ words }</td>
            </tr>
        }
    });
    let rows = lines.into_iter().enumerate().map(|(row, (what, value))| {
        let changed = !old.iter().any(|(w, v)| w == what && v == value);
        html! {
            <tr key={row}>
                if row == 0 {
                    <th scope="rowgroup" rowspan={count.clone()}>
                        { toggle_button("", selected, choose.clone(), isolated(label)) }
                    </th>
                }
                <td>
                    <span class="quiet">{ isolated(what) }</span>
                    { " " }
                    { isolated(value) }
                    if changed {
                        <span class="changed">
                            { " ▲" }
                            <span class="aloud">{ " changed" }</span>
                        </span>
                    }
                </td>
            </tr>
        }
    });
    html! { <tbody key={node.0}>{ for rows.chain(rest) }</tbody> }
}

/// Groups many clients by program position.
fn places(state: &State) -> Html {
    let world = state.show().world(state.head());
    let groups = narrate::alike(&state.show().run, &world);
    html! {
        <tbody>
            for alike in groups {
                <tr>
                    <th scope="row">{ isolated(&alike.who) }</th>
                    <td>
                        { isolated(&alike.place) }
                        <span class="quiet">{ " " }{ isolated(&alike.which) }</span>
                    </td>
                </tr>
            }
        </tbody>
    }
}

/// A node's knowledge at the playhead and one step earlier. A perspective uses only the node's own
/// observations.
pub fn known(state: &State, node: ProcId) -> [Rc<narrate::NodeReport>; 2] {
    let (show, head) = (state.show(), state.head());
    let Some(perspective) = &state.workbench.selection().perspective else {
        // The earlier world comes first, because the later one continues from it.
        let before = show.knows(show.stepped(head, StepSize::Event, false), node);
        return [show.knows(head, node), before];
    };
    let before = state.seen_so_far().unwrap_or_default();
    let before = before.iter().rev().map(|s| s.since.0).find(|s| Some(*s) < head.event);
    let at = |event: Option<u32>| narrate::own_report(&show.run, perspective, event.map(EventId));
    [head.event, before].map(|event| Rc::new(at(event)))
}
