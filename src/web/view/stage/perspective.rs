//! A node's perspective: its button, its card and its diagram.

use lockscope_core::sim::{EventId, ProcId};
use lockscope_diagram::{self as diagram, Mark, Picture, defs, header};
use lockscope_state::action::SelectAction;
use lockscope_state::{State, strings};
use yew::prelude::*;

use super::selection::{on_select, place, selects};
use crate::browser::diagram_scroll::{FIRST_HEIGHT, in_sight};
use crate::browser::dispatch::{Dispatcher, Shared};
use crate::browser::svg_nodes::{drawn, node, nodes};
use crate::view::widgets::button;

/// The button that enters or leaves a node's perspective.
pub fn perspective_button(state: &State, to: &Dispatcher, node: ProcId) -> Html {
    let (next, words) = match state.workbench.selection().perspective {
        Some(_) => (None, strings::LIFT_FOG.into()),
        None => (Some(node), strings::see_as(&state.show().run.names().node(node).label)),
    };
    let onclick = on_select(to, SelectAction::Perspective(next));
    button("plain", onclick, words)
}

/// The card that replaces the story in a node's perspective.
pub fn perspective_card(state: &State, to: &Dispatcher) -> Html {
    let Some(perspective) = &state.workbench.selection().perspective else { return html! {} };
    let label = &state.show().run.names().node(perspective.node).label;
    html! {
        <section class="story" aria-labelledby="eyes-title">
            <h1 id="eyes-title">{ strings::perspective_title(label) }</h1>
            <div class="prose">
                <p>{ strings::PERSPECTIVE_NOTE }</p>
            </div>
            { perspective_button(state, to, perspective.node) }
        </section>
    }
}

pub fn perspective_view(
    state: &Shared<State>,
    to: &Dispatcher,
    width: i32,
    viewport: Option<(i32, i32)>,
) -> Html {
    let run = &state.show().run;
    let Some((perspective, seen)) =
        state.workbench.selection().perspective.as_ref().zip(state.seen_so_far())
    else {
        return html! {};
    };
    let picture = diagram::layout_perspective(run, perspective.node, seen, width - 2);
    let lit = state.lit();
    // These marks use observation indices, but the page uses event ids.
    let named = |id: EventId| seen.get(id.0 as usize).map(|s| s.event.0);
    let (top, bottom) =
        viewport.unwrap_or_else(|| in_sight(picture.height - FIRST_HEIGHT, FIRST_HEIGHT));
    let shown = |m: &Mark| m.bounds.bottom >= top && m.bounds.top <= bottom;
    let marks = picture.marks.iter().enumerate().filter(|(_, m)| shown(m));
    let marks = marks.map(|(index, mark)| {
        let own = named(mark.event).unwrap_or_default();
        let event = EventId(own);
        drawn(&Mark { event, ..mark.clone() }, index, lit.contains(&own))
    });
    let label = &run.names().node(perspective.node).label;
    let onclick = {
        let (state, to, marks, top) =
            (state.clone(), to.clone(), picture.marks.clone(), picture.header_height);
        Callback::from(move |event: MouseEvent| {
            let seen = state.seen_so_far().unwrap_or_default();
            if let Some(at) = place(&event, 100, top) {
                let named = |id: EventId| seen.get(id.0 as usize).map(|s| s.event.0);
                selects(&to, marks.iter(), at, named);
            }
        })
    };
    let (wide, high, top) = (picture.width, picture.height, picture.header_height);
    html! {
        <>
            <div class="stage-head fog" style={format!("width:{wide}px")}>
                { perspective_header(&picture, perspective.node) }
            </div>
            <svg
                class="picture eyes"
                role="img"
                aria-label={strings::perspective_picture(label)}
                viewBox={format!("0 {top} {wide} {}", high - top)}
                width={wide.to_string()}
                height={(high - top).to_string()}
                {onclick}
            >
                { node(&defs()) }
                { for marks }
            </svg>
        </>
    }
}

/// The lane headers, with the observing node emphasised.
fn perspective_header(picture: &Picture, own: ProcId) -> Html {
    let (width, height) = (picture.width, picture.header_height);
    let alone = |mine: bool| {
        let lanes = picture.lanes.iter().filter(|l| (l.node == own) == mine).cloned().collect();
        let mut part = picture.clone();
        (part.lanes, part.marks) = (lanes, Vec::new());
        nodes(&header(&part, None))
    };
    html! {
        <svg
            aria-hidden="true"
            width={width.to_string()}
            height={height.to_string()}
            viewBox={format!("0 0 {width} {height}")}
        >
            <g class="foggy">{ alone(false) }</g>
            <g>{ alone(true) }</g>
        </svg>
    }
}
