//! The heads of the sequence diagram's lanes, and the buttons on them.

use std::ops::Range;

use lockscope_cluster::Act;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::{Area, Element, Lane, LaneStatus, Picture, heads, leave_only_names};
use lockscope_narrate::isolated;
use lockscope_state::{State, strings};
use yew::prelude::*;

use crate::browser::dispatch::Shared;
use crate::browser::dom_tree::use_dom_tree;
use crate::browser::svg_nodes::placed;
use crate::view::widgets::{PAUSE_ICON, PLAY_ICON, icon};

const RESTART: &str = "M15.5 8.5a5.8 5.8 0 1 0-.5 4.5M16 4v4.5h-4.5";

/// What the pointer is on, while both pictures mark it.
#[derive(Clone, Copy, PartialEq, Default)]
pub struct Pointed {
    pub node: Option<ProcId>,
    pub event: Option<u32>,
}

#[derive(Properties, PartialEq)]
pub struct HeadsProps {
    pub picture: Shared<Picture>,
    /// The current time, or `None` before the first event.
    pub at: Option<Micros>,
    /// The events at the current time that have not happened yet.
    pub pending: Range<u32>,
    /// The selected lane beside the workbench. Only there does each head open the form for faults.
    pub selected: Option<ProcId>,
    pub on_lane: Callback<ProcId>,
    /// Set while the cluster stands beside the diagram, and already says how each node is.
    pub beside: Option<Pointed>,
}

#[component]
pub fn Heads(props: &HeadsProps) -> Html {
    let mut picture = header_without(&props.picture, &props.pending);
    if props.beside.is_some() {
        leave_only_names(&mut picture);
    }
    let buttons = picture.lanes.iter().filter(|_| props.selected.is_some()).map(|lane| {
        let node = lane.node;
        let onclick = props.on_lane.reform(move |_: MouseEvent| node);
        let name = strings::break_node(&lane.label);
        let label = match props.at {
            Some(at) => format!("{name}, {}", lane.status(at)),
            None => name,
        };
        let selected = Some(node) == props.selected;
        let label = if selected { format!("{label}, {}", strings::SELECTED) } else { label };
        let class = classes!("lane", selected.then_some("selected"));
        html! {
            <button
                type="button"
                {class}
                style={placed(target(&picture, lane), 0)}
                {onclick}
                aria-haspopup="dialog"
                aria-label={label}
            />
        }
    });
    let view = format!("0 0 {} {}", picture.width, picture.header_height);
    let svg = Element::new("svg").with("aria-hidden", true).with("viewBox", view);
    let names = use_dom_tree(svg.holding(heads(&picture, props.at)));
    html! {
        <>
            { names }
            { buttons.collect::<Html>() }
            if let Some(pointed) = props.beside {
                { pointable_lanes(&picture, pointed) }
            }
        </>
    }
}

/// An area over each lane's name, which marks the node in both pictures.
fn pointable_lanes(picture: &Picture, pointed: Pointed) -> Html {
    html! {
        for lane in &picture.lanes {
            <span
                class={classes!("lane-mark", (pointed.node == Some(lane.node)).then_some("is-marked"))}
                data-node={lane.node.0.to_string()}
                style={placed(lane.header, 0)}
            />
        }
    }
}

/// The area of a head's button. A group's servers stand closer than WCAG's 24 px for a target, so
/// their buttons spread out from the middle.
fn target(picture: &Picture, lane: &Lane) -> Area {
    const SIZE: i32 = 24;
    let is_server = |lane: &&Lane| lane.grouped && lane.kind == NodeKind::Service;
    if !is_server(&lane) || lane.header.right - lane.header.left >= SIZE {
        return lane.header;
    }
    let servers = picture.lanes.iter().filter(is_server);
    let balance: i32 = servers.map(|other| (lane.x - other.x).signum()).sum();
    let lacking = SIZE - (lane.header.right - lane.header.left);
    let left = lane.x - SIZE / 2 + balance * lacking / 2;
    Area { left, right: left + SIZE, top: lane.header.bottom - SIZE, ..lane.header }
}

/// A picture's header alone, without the statuses that these events set.
fn header_without(picture: &Picture, events: &Range<u32>) -> Picture {
    let mut header = picture.header_only();
    let stays = |status: &LaneStatus| !events.contains(&status.event.0);
    header.lanes.iter_mut().for_each(|lane| lane.statuses.retain(stays));
    header.groups.iter_mut().for_each(|group| group.statuses.retain(stays));
    header
}

/// A button on each client's head, which does what the button on its card does. Beside the cluster,
/// the keyboard reaches only the card's.
pub fn client_buttons(
    state: &State,
    invited: Option<ProcId>,
    is_beside: bool,
    on_act: &Callback<Act>,
) -> Html {
    let (cluster, lanes) = (state.show().cluster(), state.show().picture.lanes.iter());
    let buttons =
        lanes.filter(|lane| lane.kind == NodeKind::Client && !lane.grouped).filter_map(|lane| {
            let (act, verb) = cluster
                .main_press(state.head().moment(), lane.node)
                .filter(|_| !state.is_too_late())?;
            let path = match act {
                Act::Pause(_) => PAUSE_ICON,
                Act::Wake(_) => PLAY_ICON,
                _ => RESTART,
            };
            let name =
                isolated(&format!("{verb} {}", state.show().run.names().node(lane.node).label));
            let stands_out =
                !is_beside && (!matches!(act, Act::Pause(_)) || invited == Some(lane.node));
            // About half the width of the name, beside which the symbol stands.
            let badge = 4 + 4 * lane.label.chars().count();
            Some(html! {
                <button
                    type="button"
                    key={lane.node.0}
                    class={classes!("head-button", stands_out.then_some("stands-out"))}
                    style={format!("{};--badge:{badge}", placed(lane.header, 0))}
                    data-node={lane.node.0.to_string()}
                    tabindex={is_beside.then_some("-1")}
                    title={name.clone()}
                    aria-label={name}
                    onclick={on_act.reform(move |_| act)}
                >
                    { icon(path) }
                </button>
            })
        });
    buttons.collect()
}
