//! The topology, and the stage that shows it or a node's perspective in place of the diagram.

use lockscope_core::sim::EventId;
use lockscope_diagram::{self as diagram, Area, defs};
use lockscope_state::strings;

use web_sys::HtmlElement;
use yew::prelude::*;

use super::diagram::open_fault_menu;
use super::perspective::perspective_view;
use super::selection::{chosen, corner, place, selects};
use crate::browser::diagram_scroll::in_sight;
use crate::browser::dispatch::StateProps;
use crate::browser::svg_nodes::{drawn, node};
use crate::browser::use_width;

/// Shows a node's perspective or the topology in place of the main diagram.
#[component]
pub fn OtherPicture(props: &StateProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let scroll = use_node_ref();
    let width = use_width(&scroll);
    let in_perspective = state.selection.perspective.is_some();
    // Draw only the visible range of a long run. Initially that range holds the latest
    // observations.
    let viewport = use_state_eq(|| None::<(i32, i32)>);
    let setter = viewport.setter();
    let onscroll = Callback::from(move |event: Event| {
        if let Some(element) = event.target_dyn_into::<HtmlElement>() {
            setter.set(Some(in_sight(element.scroll_top(), element.client_height())));
        }
    });
    let count = state.seen_so_far().map_or(0, <[_]>::len);
    let follows = scroll.clone();
    // A perspective scrolls to its latest observation. The topology starts at its top.
    use_effect_with((count, width, in_perspective), move |(.., in_perspective)| {
        if *in_perspective {
            to_the_end(&follows);
        }
    });
    let step = state.show.step(state.head);
    html! {
        <div class="stage" data-step={step.to_string()}>
            <section
                class="stage-scroll"
                id="stage"
                ref={scroll}
                tabindex="0"
                {onscroll}
                aria-label={if in_perspective { strings::DIAGRAM } else { strings::TOPOLOGY }}
            >
                if width > 0 {
                    if in_perspective {
                        { perspective_view(state, to, width, *viewport) }
                    } else {
                        { plane(props, width) }
                    }
                }
            </section>
            { corner(state, to) }
            { chosen(state, to) }
        </div>
    }
}

fn to_the_end(scroll: &NodeRef) {
    if let Some(scroll) = scroll.cast::<HtmlElement>() {
        scroll.set_scroll_top(scroll.scroll_height());
    }
}

fn plane(props: &StateProps, width: i32) -> Html {
    let (state, to) = (&props.state, &props.to);
    let (run, world) = (&state.show.run, state.show.world(state.head));
    let lanes = &state.show.picture.lanes;
    // The world already includes all events of the same instant.
    let last = state.head.event.and_then(|_| world.events().checked_sub(1)).map(EventId);
    let plane = diagram::topology(run, lanes, &world, last, width - 2);
    let lit = state.lit();
    let marks =
        plane.marks.iter().enumerate().map(|(i, mark)| drawn(mark, i, lit.contains(&mark.event.0)));
    let onclick = {
        let (to, marks) = (to.clone(), plane.marks.clone());
        Callback::from(move |event: MouseEvent| {
            if let Some(at) = place(&event, 100, 0) {
                selects(&to, marks.iter(), at, |event| Some(event.0));
            }
        })
    };
    let (step, all) = (state.show.step(state.head), state.show.stops.len());
    let buttons = plane.spots.iter().map(|spot| {
        let (to, node) = (to.clone(), spot.node);
        let onclick = Callback::from(move |_: MouseEvent| open_fault_menu(node, &to));
        let name = strings::break_node(&spot.label);
        let name = if spot.says.is_empty() { name } else { format!("{name}, {}", spot.says) };
        let class = classes!("lane", (node == state.program).then_some("selected"));
        html! {
            <button
                type="button"
                key={node.0}
                {class}
                style={style(spot.area)}
                {onclick}
                aria-haspopup="dialog"
                aria-label={name}
            />
        }
    });
    let (wide, high) = (plane.width, plane.height);
    html! {
        <div class="plane" style={format!("width:{wide}px;height:{high}px")}>
            <svg
                class="picture"
                role="img"
                aria-label={strings::topology_name(step, all)}
                viewBox={format!("0 0 {wide} {high}")}
                width={wide.to_string()}
                height={high.to_string()}
                {onclick}
            >
                { node(&defs()) }
                { for marks }
            </svg>
            { buttons.collect::<Html>() }
        </div>
    }
}

fn style(area: Area) -> String {
    format!(
        "left:{}px;top:{}px;width:{}px;height:{}px",
        area.left,
        area.top,
        area.right - area.left,
        area.bottom - area.top
    )
}
