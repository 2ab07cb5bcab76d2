//! The sequence diagram.
//!
//! The diagram has three layers. A clip rectangle uncovers the growing marks of the first. Signs
//! appear one by one in the second. Only the animation loop writes to the moving layer.

use std::cell::Cell;
use std::rc::Rc;

use lockscope_core::run::EditNumber;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::{Area, Picture, defs};
use lockscope_narrate as narrate;
use lockscope_state::action::{PageAction, SelectAction, StageAction};
use lockscope_state::current_run::{Drag, Field, Number};
use lockscope_state::page::DialogKind;
use lockscope_state::stage::View;
use lockscope_state::workbench::Explanation;
use lockscope_state::{Action, State, strings};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, Node};
use yew::prelude::*;

use super::heads::{Heads, Pointed, client_buttons};
use super::rows::{Edge, LEAST_HEIGHT, Rows, hint};
use crate::browser::animation::{Animation, Nodes};
use crate::browser::diagram_scroll::in_sight;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::svg_layer::Layer;
use crate::browser::svg_nodes::{node, nodes, placed};
use crate::browser::use_box;
use crate::view::live_number::number_field;
use crate::view::workbench_chunk::{self, WorkbenchChunk};

/// The code that lets the learner select a mark in the workbench.
fn tools(state: &State) -> Option<&'static WorkbenchChunk> {
    workbench_chunk::loaded().filter(|_| state.shows_tools())
}

/// Selects a node and opens the fault menu for it.
pub fn open_fault_menu(node: ProcId, to: &Dispatcher) {
    to.dispatch(Action::Select(SelectAction::Program(node)));
    to.dispatch(Action::Page(PageAction::Dialog(Some(DialogKind::Fault(None)))));
}

#[derive(Properties, PartialEq)]
pub struct DiagramProps {
    pub state: Shared<State>,
    pub to: Dispatcher,
    pub nodes: Nodes,
    pub animation: Shared<Animation>,
    /// Set while the diagram stands beside the cluster.
    pub beside: Option<Pointed>,
    /// The client whose button time waits for.
    pub invited: Option<ProcId>,
    /// Whether each client's head pauses and wakes it. A first story leaves that to the main button.
    pub has_client_buttons: bool,
}

#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let (picture, news, is_full) =
        (&state.show().picture, state.news(), state.shows_full_picture());
    let ruler = use_measured_stage(&props.nodes, to);
    let (is_unfolding, touched) = (use_memo((), |()| Cell::new(false)), use_state_eq(|| None));
    let Scrolling { stretch, hints: [above, below], onscroll, onfocusout } =
        use_news_in_sight(state, &props.nodes, news, is_unfolding.take());
    let page = StateProps { state: state.clone(), to: to.clone() };
    let open = use_state_eq(|| None::<Number>);
    let on_lane = use_callback(to.clone(), open_fault_menu);
    // Use the time of the last header change, so that the props stay equal between changes.
    let at = state.head().event.map(|_| picture.last_header_change(state.head().at));
    let fields = duration_fields(state, to, &touched);
    // The box would come before its fields in the tab order.
    let tabindex = if fields.is_empty() { "0" } else { "-1" };
    let style = format!("--scale:{};--width:{}", props.nodes.viewport.scale.get(), picture.width);
    let is_in_front = state.stage.front() == View::Diagram;
    let opens_form = is_in_front && state.shows_tools();
    let (sent, clock) = (to.clone(), props.animation.clone());
    let on_act = Callback::from(move |act| sent.dispatch(Action::Hand(act, clock.now())));
    // The diagram may join the stage without any change of the state.
    use_effect_with(props.animation.clone(), |animation| animation.redraw());
    html! {
        <div class="diagram-pane" {style}>
            <div class="stage-ruler" ref={ruler} />
            <section
                class="stage-scroll scaled"
                id={is_in_front.then_some("stage")}
                ref={&props.nodes.scroll}
                {tabindex}
                aria-label={strings::NO_DIAGRAM_NAME}
                {onscroll}
                {onfocusout}
            >
                <div class="stage-head">
                    <Heads
                        picture={Shared(picture.clone())}
                        {at}
                        pending={state.pending_events()}
                        selected={opens_form.then_some(state.workbench.program())}
                        {on_lane}
                        beside={props.beside}
                    />
                    if !opens_form && props.has_client_buttons {
                        { client_buttons(state, props.invited, props.beside.is_some(), &on_act) }
                    }
                    { hint(Edge::Upper, above.as_deref(), &props.nodes.scroll) }
                </div>
                <Rows page={&page} {stretch} />
                <div class="durations">{ for fields }</div>
                <div class="folds">{ fold_buttons(props, stretch, &is_unfolding) }</div>
                if let Some(chunk) = tools(state).filter(|_| is_full) {
                    { (chunk.drag_handles)(&page, &props.animation, &open) }
                }
                { layers(props, stretch, news) }
            </section>
            { hint(Edge::Lower, below.as_deref(), &props.nodes.scroll) }
            if let Some(chunk) = tools(state) {
                { (chunk.selection)(&page) }
            }
        </div>
    }
}

/// The picture under the header.
fn layers(props: &DiagramProps, stretch: (i32, i32), news: Option<Area>) -> Html {
    let (state, is_full) = (&props.state, props.state.shows_full_picture());
    let (run, picture) = (Shared(state.show().run.clone()), Shared(state.show().picture.clone()));
    let (width, top) = (picture.width, picture.header_height);
    let held = state.current.editing().drag.as_ref().map_or(0, Drag::height);
    let height = state.picture_bottom(news).max(held) - top;
    let pointed = || Vec::from_iter(props.beside.and_then(|pointed| pointed.event));
    let lighting = tools(state).filter(|_| state.workbench.selection().chosen.is_some() || is_full);
    let lit = Rc::new(lighting.map_or_else(pointed, |chunk| (chunk.lit)(state)));
    let at = state.head().event.map(|_| state.head().at);
    // The clip uncovers these marks between two renders, so they must be there by the next event.
    let next = Some(state.show().time(state.head().event.map_or(0, |event| event + 1)));
    let dims = state.shows_tools()
        && matches!(state.workbench.selection().asked, Some(Explanation::Event(_)));
    let scale = props.nodes.viewport.scale.get();
    let onclick = tools(state).map(|chunk| (chunk.on_diagram)(state, &props.to, scale));
    let name = if is_full {
        strings::diagram_name(state.show().step(state.head()), state.show().stops.len())
    } else {
        // The last event alone may say nothing of a harm just before it.
        let newest =
            state.head().event.map(|e| state.event_told(e).unwrap_or_else(|| state.situation()));
        let verdict = state.short_verdict().map_or_else(String::new, |words| format!(" {words}."));
        strings::story_picture_name(newest.as_deref()) + &verdict
    };
    html! {
        // The layers draw after the render. Until then, they must not show another system's rows.
        <svg
            key={state.show().run.compiled.scenario.system.as_str()}
            class={classes!("picture", dims.then_some("dims"))}
            role="img"
            aria-label={name}
            {onclick}
            viewBox={format!("0 {top} {width} {height}")}
        >
            <Patterns />
            <clipPath id="past">
                <rect
                    ref={&props.nodes.clip}
                    y={top.to_string()}
                    width={width.to_string()}
                    height="0"
                />
            </clipPath>
            <Layer run={&run} picture={&picture} grows=true {at} {next} pending={state.pending_events()} {stretch} lit={&lit} />
            <Layer {run} picture={&picture} {at} pending={state.pending_events()} {stretch} {lit} />
            if let Some(edge) = state.recedes_above() {
                <rect class="veil" y={top.to_string()} width={width.to_string()} height={(edge - top).max(0).to_string()} />
            }
            <g class="question-mark">{ nodes(&state.question_mark()) }</g>
            <g class="ring">{ nodes(&state.ring()) }</g>
            <MovingLayer {picture} nodes={props.nodes.clone()} has_playhead={is_full} />
            if let Some(area) = news {
                { news_area(area) }
            }
        </svg>
    }
}

/// The hatchings, which never change.
#[component]
fn Patterns() -> Html {
    node(&defs())
}

/// An invisible box around the news, which tests measure.
fn news_area(area: Area) -> Html {
    html! {
        <rect
            class="news-area"
            fill="none"
            x={area.left.to_string()}
            y={area.top.to_string()}
            width={(area.right - area.left).to_string()}
            height={(area.bottom - area.top).to_string()}
        />
    }
}

/// A button over each fold in sight, which opens it.
fn fold_buttons(props: &DiagramProps, stretch: (i32, i32), is_unfolding: &Rc<Cell<bool>>) -> Html {
    let (state, picture) = (&props.state, &props.state.show().picture);
    let (pending, folds) = (state.pending_events(), state.story_rows().folds.iter());
    let folds = folds.filter(|fold| (stretch.0..stretch.1).contains(&fold.area.top));
    let buttons = folds.filter_map(|fold| {
        let name = narrate::isolated(&fold.name(state.head().at, &pending)?);
        let (to, event, is_unfolding) = (props.to.clone(), fold.event().0, is_unfolding.clone());
        let scroll = props.nodes.scroll.clone();
        let onclick = move |_| {
            is_unfolding.set(true);
            // The button goes with its fold.
            let _ = scroll.cast::<HtmlElement>().map(|scroll| scroll.focus());
            to.dispatch(Action::Select(SelectAction::Event(event)));
        };
        let area = Area { bottom: fold.area.bottom.max(fold.area.top + LEAST_HEIGHT), ..fold.area };
        Some(html! {
            <button
                type="button"
                key={area.top}
                style={placed(area, picture.header_height)}
                aria-label={name}
                aria-expanded="false"
                {onclick}
            />
        })
    });
    buttons.collect()
}

/// The number fields that cover the durations in the story's picture. A duration shows once it is
/// over. The field that the learner has `touched` stays, even if its end moves into the future.
fn duration_fields(
    state: &State,
    to: &Dispatcher,
    touched: &UseStateHandle<Option<usize>>,
) -> Vec<Html> {
    let slots = state.duration_fields().into_iter().filter(|slot| {
        let near = state.show().picture.marks_between(slot.area.top, slot.area.bottom);
        let mut own =
            near.filter(|mark| mark.event == slot.event && mark.bounds.left == slot.area.left);
        **touched == Some(slot.edit) || own.all(|mark| mark.from <= state.head().at)
    });
    let fields = slots.map(|slot| {
        let touched = touched.setter();
        let touch = Callback::from(move |()| touched.set(Some(slot.edit)));
        let field = Field::Edit(Number { edit: slot.edit, span: EditNumber::Length });
        html! {
            <div
                key={slot.edit}
                class="duration"
                onfocusin={touch.reform(|_| ())}
                onpointerdown={touch.reform(|_| ())}
                style={placed(slot.area, state.show().picture.header_height)}
            >
                { number_field(state, to, field, format!("duration-{}", slot.edit)) }
            </div>
        }
    });
    fields.collect()
}

/// Reports the stage's size to the reducer. Returns the reference for the ruler: an element that is
/// 100 px wide at the normal font size, so that its width is the picture's scale in per cent.
#[hook]
fn use_measured_stage(nodes: &Nodes, to: &Dispatcher) -> NodeRef {
    let ruler = use_node_ref();
    let (parts, rule, to) = (nodes.clone(), ruler.clone(), to.clone());
    let measure = Callback::from(move |_| {
        let (Some(scroll), Some(rule)) =
            (parts.scroll.cast::<HtmlElement>(), rule.cast::<HtmlElement>())
        else {
            return;
        };
        let (viewport, size) = (&parts.viewport, [scroll.client_width(), scroll.client_height()]);
        // A hidden stage keeps its picture.
        if !size.contains(&0) {
            viewport.scale.set(rule.client_width().max(1));
            viewport.measure(&scroll);
            let [width, height] = size.map(|length| viewport.to_picture(length));
            to.dispatch(Action::Stage(StageAction::Resize { width, height }));
        }
    });
    use_box(&nodes.scroll, measure.clone());
    use_box(&ruler, measure);
    ruler
}

/// What depends on the diagram's scroll position.
struct Scrolling {
    /// The vertical range to draw.
    stretch: (i32, i32),
    hints: [Option<String>; 2],
    onscroll: Callback<Event>,
    onfocusout: Callback<FocusEvent>,
}

/// Scrolls to the news after every move, resize and new picture. The picture `stays` where it is
/// when a fold opens.
#[hook]
fn use_news_in_sight(
    state: &Shared<State>,
    nodes: &Nodes,
    news: Option<Area>,
    stays: bool,
) -> Scrolling {
    let (picture, height) = (Shared(state.show().picture.clone()), state.stage.size().height);
    let (jumps, playing) = (state.playback().jumps, state.playback().playing);
    let inputs = Some((picture, news, height, jumps, playing));
    let followed = use_mut_ref(|| None);
    let wanted = (*followed.borrow() != inputs && !stays)
        .then(|| nodes.viewport.offset_for_news(state, news));
    let parts = nodes.clone();
    use_effect(move || {
        let is_new = followed.replace(inputs).is_none();
        if let (Some(offset), Some(scroll)) = (wanted, parts.scroll.cast()) {
            if is_new {
                parts.viewport.measure(&scroll);
            }
            parts.viewport.scroll_to(&scroll, offset);
        }
    });
    // The box scrolls only after the render, so draw the destination's range now.
    let offset = wanted.unwrap_or(nodes.viewport.offset.get()).y;
    let (stretch, hints) = (in_sight(offset, height), state.hints_at_hidden_rows(offset));
    let (viewport, again) = (nodes.viewport.clone(), use_force_update());
    let (shown, drawn) = (state.clone(), (stretch, hints.clone()));
    let onscroll = Callback::from(move |event: Event| {
        viewport.measure(&event.target_unchecked_into());
        let offset = viewport.offset.get().y;
        if drawn != (in_sight(offset, height), shown.hints_at_hidden_rows(offset)) {
            again.force_update();
        }
    });
    Scrolling { stretch, hints, onscroll, onfocusout: back_to_the_news(state, nodes, news) }
}

/// The handler that scrolls back to the newest rows when the focus leaves the diagram. The Tab key
/// has scrolled up to each fold and field on its way through.
fn back_to_the_news(
    state: &Shared<State>,
    nodes: &Nodes,
    news: Option<Area>,
) -> Callback<FocusEvent> {
    let (state, nodes) = (state.clone(), nodes.clone());
    Callback::from(move |event: FocusEvent| {
        let next = event.related_target().and_then(|target| target.dyn_into::<Node>().ok());
        if let (Some(scroll), Some(next)) = (nodes.scroll.cast::<HtmlElement>(), next)
            && !scroll.contains(Some(&next))
            && !state.shows_tools()
        {
            nodes.viewport.scroll_to(&scroll, nodes.viewport.offset_for_news(&state, news));
        }
    })
}

#[derive(Properties, PartialEq)]
struct MovingProps {
    picture: Shared<Picture>,
    nodes: Nodes,
    has_playhead: bool,
}

/// The playhead and the messages in flight. Only the animation changes this layer's attributes.
#[component]
fn MovingLayer(props: &MovingProps) -> Html {
    let width = props.picture.width;
    let last = props.picture.knots.last().map_or(Micros::ZERO, |k| k.at);
    // Reserve space for the longest time label.
    let plate = 13 + 7 * narrate::moment(last).len().max(7) as i32;
    html! {
        <g aria-hidden="true">
            if props.has_playhead {
                <g ref={&props.nodes.head} class="now">
                    <path d={format!("M{plate} 0H{width}")} />
                    <rect x="0" y="-10" width={plate.to_string()} height="20" rx="4" />
                    <text
                        x={(plate / 2).to_string()}
                        y="4"
                        text-anchor="middle"
                        ref={&props.nodes.label}
                    />
                </g>
            }
            <g>
                for dot in &props.nodes.dots {
                    <g ref={dot} class="dot" visibility="hidden">
                        <line />
                        <circle r="1.5" />
                    </g>
                }
            </g>
        </g>
    }
}
