//! Views for inspecting a run: the selection bar, the answer to “why?”, the topology and a node's
//! perspective.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, MouseEvent};
use yew::{
    Callback, Html, NodeRef, Properties, component, use_effect_with, use_node_ref, use_state_eq,
};

use super::evidence::badges;
use super::widgets::icon;
use crate::diagram::{self, Area, Mark, Picture, Point, defs, header, hit};
use crate::narrate::{self, Missing};
use crate::sim::{EventId, ProcId};
use crate::ui::browser::component::part;
use crate::ui::browser::diagram_scroll::{FIRST_HEIGHT, in_sight};
use crate::ui::browser::dispatch::{Dispatcher, Shared};
use crate::ui::browser::html::html;
use crate::ui::browser::svg_nodes::{drawn, node, nodes};
use crate::ui::browser::{self, use_width};
use crate::ui::state::action::SelectAction;
use crate::ui::state::model::{Explanation, View};
use crate::ui::state::{Action, State};
use crate::ui::strings;

/// The hit tolerance around a mark, in pixels.
const REACH: i32 = 14;

/// A click handler that dispatches a selection action.
pub fn sees(to: &Dispatcher, see: SelectAction) -> Callback<MouseEvent> {
    let to = to.clone();
    Callback::from(move |_| {
        to.dispatch(Action::See(see.clone()));
        browser::keep_focus("stage");
    })
}

/// Converts a click to picture coordinates. `scale` is in per cent.
pub fn place(event: &MouseEvent, scale: i32, top: i32) -> Option<Point> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let picture = target.closest("svg.picture").ok()??;
    let area = picture.get_bounding_client_rect();
    let (x, y) = (event.client_x() - area.left() as i32, event.client_y() - area.top() as i32);
    let scale = scale.max(1);
    Some(Point { x: x * 100 / scale, y: y * 100 / scale + top })
}

/// Selects the visible mark under a click.
fn selects<'m>(
    to: &Dispatcher,
    marks: impl Iterator<Item = &'m Mark>,
    at: Point,
    name: impl Fn(EventId) -> Option<u32>,
) {
    if let Some(event) = hit(marks, at, REACH).and_then(|mark| name(mark.event)) {
        to.dispatch(Action::See(SelectAction::Event(event)));
    }
}

/// The diagram's click handler. Only past events are selectable.
pub fn on_diagram(state: &Shared<State>, to: &Dispatcher, scale: i32) -> Callback<MouseEvent> {
    let (state, to) = (state.clone(), to.clone());
    Callback::from(move |event: MouseEvent| {
        let picture = &state.show.picture;
        let Some(at) = place(&event, scale, picture.header_height) else { return };
        let (now, past) = (state.head.at, picture.y_of(state.head.at));
        let shown = picture.marks.iter().filter(|m| m.from <= now && m.bounds.top <= past);
        selects(&to, shown, at, |event| Some(event.0));
    })
}

const PLANE: &str = "M4 5h4v4H4zM12 3h4v4h-4zM12 13h4v4h-4zM8 7l4-2M8 8l4 7";
const EYE: &str = "M2 10q8-8 16 0q-8 8-16 0M10 7.5a2.5 2.5 0 1 0 0 5a2.5 2.5 0 1 0 0-5M4 17 16 3";

/// The corner button above the time axis. The button switches the view or leaves a node's
/// perspective.
pub fn corner(state: &State, to: &Dispatcher) -> Html {
    let plane = state.selection.view == View::Topology;
    let (name, path, see) = match (state.selection.perspective.is_some(), plane) {
        (true, _) => (strings::LIFT_FOG, EYE, SelectAction::Perspective(None)),
        (false, true) => (strings::TOPOLOGY, PLANE, SelectAction::View(View::Diagram)),
        (false, false) => (strings::TOPOLOGY, PLANE, SelectAction::View(View::Topology)),
    };
    html! {
        <button type="button" class="corner" aria-label={name} title={name} aria-pressed={plane.to_string()}
            onclick={sees(to, see)}>{ icon(path) }</button>
    }
}

/// The selection bar below the diagram.
pub fn chosen(state: &State, to: &Dispatcher) -> Html {
    let Some(event) = state.selection.chosen else { return html! {} };
    let words = state.event_told(event).unwrap_or_default();
    let at = state.show.time(event);
    let in_perspective = state.selection.perspective.is_some();
    let asked =
        matches!(&state.selection.asked, Some(Explanation::Event(why)) if why.event.0 == event);
    let go = {
        let to = to.clone();
        Callback::from(move |_: MouseEvent| to.dispatch(Action::GoTo(Some(event))))
    };
    html! {
        <section class="chosen" aria-label={strings::SELECTED_EVENT}>
            <p>
                if !in_perspective { <span class="time">{ narrate::moment(at) }</span>{ " " } }
                { words }
                if !in_perspective { { " " }{ badges(&state.show.run, EventId(event)) } }
            </p>
            <div class="acts">
                if !in_perspective {
                    <button type="button" class="plain" aria-pressed={asked.to_string()} onclick={sees(to, SelectAction::Why(Some(event)))}>
                        { strings::ASK_WHY }
                    </button>
                    if state.head.event != Some(event) {
                        <button type="button" class="plain" onclick={go}>{ strings::GO_THERE }</button>
                    }
                }
                <button type="button" class="plain" onclick={sees(to, SelectAction::Clear)}>{ strings::CLEAR }</button>
            </div>
        </section>
    }
}

/// The answer to “why?”, shown in place of the log.
pub fn answer(state: &State, to: &Dispatcher, asked: &Explanation) -> Html {
    let run = &state.show.run;
    let body = match asked {
        Explanation::Event(why) => {
            let steps = why.steps.iter().enumerate().map(|(index, id)| {
                let (to, event) = (to.clone(), id.0);
                let onclick = Callback::from(move |_: MouseEvent| {
                    to.dispatch(Action::See(SelectAction::Event(event)));
                });
                let current = (state.selection.chosen == Some(event)).then_some("true");
                html! {
                    <>
                        if index == 3 && why.left_out > 0 {
                            <li class="quiet">{ strings::left_out(why.left_out) }</li>
                        }
                        <li>
                            <button type="button" aria-current={current} {onclick}>
                                <span class="time">{ narrate::moment(run.record.event(*id).at) }</span>{ " " }
                                <span>{ narrate::sentence_then(run, *id) }</span>
                            </button>
                        </li>
                    </>
                }
            });
            html! {
                <>
                    <ol>{ for steps }</ol>
                    { for why.missing.iter().map(|m| missing(m, to)) }
                </>
            }
        }
        Explanation::Node(client) => {
            let answers = state.obstacles(*client);
            html! {
                <>
                    <p><strong>{ strings::why_node(&run.names().node(*client).label) }</strong></p>
                    if answers.is_empty() { <p>{ strings::GOES_ON }</p> }
                    { for answers.iter().map(|m| missing(m, to)) }
                </>
            }
        }
    };
    let close = {
        let to = to.clone();
        Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::See(SelectAction::Clear));
            browser::focus("log");
        })
    };
    html! {
        <div class="entries why" id="why">
            <div class="panel-head">
                <h3>{ strings::WHY_TITLE }</h3>
                <button type="button" class="link" onclick={close}>{ strings::CLOSE }</button>
            </div>
            { body }
        </div>
    }
}

/// Describes one obstacle, with buttons that select the events behind it.
fn missing(missing: &Missing, to: &Dispatcher) -> Html {
    let way = |event: Option<EventId>, word: &'static str| {
        let event = event?.0;
        let to = to.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::See(SelectAction::Event(event)));
        });
        Some(html! { <button type="button" class="plain" {onclick}>{ word }</button> })
    };
    html! {
        <div class="missing">
            <p>{ &missing.words }</p>
            <div class="acts">
                { for way(missing.because, strings::BECAUSE) }
                { for way(missing.decides, strings::DECIDES_IT) }
            </div>
        </div>
    }
}

/// The button that enters or leaves a node's perspective.
pub fn perspective_button(state: &State, to: &Dispatcher, node: ProcId) -> Html {
    if state.selection.perspective.is_some() {
        return html! {
            <button type="button" class="plain" onclick={sees(to, SelectAction::Perspective(None))}>{ strings::LIFT_FOG }</button>
        };
    }
    let label = &state.show.run.names().node(node).label;
    html! {
        <button type="button" class="plain" onclick={sees(to, SelectAction::Perspective(Some(node)))}>{ strings::see_as(label) }</button>
    }
}

/// The card that replaces the story in a node's perspective.
pub fn perspective_card(state: &State, to: &Dispatcher) -> Html {
    let Some(perspective) = &state.selection.perspective else { return html! {} };
    let label = &state.show.run.names().node(perspective.node).label;
    html! {
        <section class="story" aria-labelledby="eyes-title">
            <h1 id="eyes-title">{ strings::perspective_title(label) }</h1>
            <div class="prose"><p>{ strings::PERSPECTIVE_NOTE }</p></div>
            { perspective_button(state, to, perspective.node) }
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub struct OtherPictureProps {
    pub state: Shared<State>,
    pub to: Dispatcher,
    pub on_break: Callback<ProcId>,
}

/// Shows a node's perspective or the topology in place of the main diagram.
#[component]
pub fn OtherPicture(props: &OtherPictureProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let scroll = use_node_ref();
    let width = use_width(&scroll);
    let in_perspective = state.selection.perspective.is_some();
    // Draw only the visible range of a long run. Initially that range holds the latest
    // observations.
    let viewport = use_state_eq(|| None::<(i32, i32)>);
    let setter = viewport.setter();
    let onscroll = Callback::from(move |event: Event| {
        if let Some(element) = event.target().and_then(|t| t.dyn_into::<HtmlElement>().ok()) {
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
            <section class="stage-scroll" id="stage" ref={scroll} tabindex="0" {onscroll}
                aria-label={if in_perspective { strings::DIAGRAM } else { strings::TOPOLOGY }}>
                if width > 0 {
                    if in_perspective { { perspective_view(state, to, width, *viewport) } } else { { plane(props, width) } }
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

fn perspective_view(
    state: &Shared<State>,
    to: &Dispatcher,
    width: i32,
    viewport: Option<(i32, i32)>,
) -> Html {
    let run = &state.show.run;
    let Some((perspective, seen)) = state.selection.perspective.as_ref().zip(state.seen_so_far())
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
            <div class="stage-head fog" style={format!("width:{wide}px")}>{ perspective_header(&picture, perspective.node) }</div>
            <svg class="picture eyes" role="img" aria-label={strings::perspective_picture(label)}
                viewBox={format!("0 {top} {wide} {}", high - top)} width={wide.to_string()}
                height={(high - top).to_string()} {onclick}>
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
        let part = Picture { lanes, marks: Vec::new(), ..picture.clone() };
        nodes(&header(&part, None))
    };
    html! {
        <svg aria-hidden="true" width={width.to_string()} height={height.to_string()} viewBox={format!("0 0 {width} {height}")}>
            <g class="foggy">{ alone(false) }</g>
            <g>{ alone(true) }</g>
        </svg>
    }
}

fn plane(props: &OtherPictureProps, width: i32) -> Html {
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
        let (on_break, node) = (props.on_break.clone(), spot.node);
        let onclick = Callback::from(move |_: MouseEvent| on_break.emit(node));
        let name = strings::break_node(&spot.label);
        let name = if spot.says.is_empty() { name } else { format!("{name}, {}", spot.says) };
        let class = if spot.node == state.program { "lane selected" } else { "lane" };
        html! {
            <button type="button" key={node.0} {class} style={style(spot.area)} {onclick}
                aria-haspopup="dialog" aria-label={name} />
        }
    });
    let (wide, high) = (plane.width, plane.height);
    html! {
        <div class="plane" style={format!("width:{wide}px;height:{high}px")}>
            <svg class="picture" role="img" aria-label={strings::topology_name(step, all)}
                viewBox={format!("0 0 {wide} {high}")} width={wide.to_string()} height={high.to_string()} {onclick}>
                { node(&defs()) }
                { for marks }
            </svg>
            { for buttons }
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

/// Mounts the perspective or topology view.
pub fn other(props: OtherPictureProps) -> Html {
    part::<OtherPicture>("other-stage", props)
}
