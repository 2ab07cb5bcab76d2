//! The space-time diagram component.
//!
//! The diagram has three layers. Playback never touches the static layer. Signs appear one by one
//! in the second layer. Only the animation loop writes to the moving layer.

use std::rc::Rc;

use web_sys::{HtmlElement, MouseEvent};
use yew::{
    Callback, Html, Properties, TargetCast, component, hook, use_effect_with, use_force_update,
    use_mut_ref, use_state_eq,
};

use super::widgets::{PLAY, icon};
use super::{drag, selection};
use crate::diagram::{Fate, Picture, Shape, defs, header};
use crate::lesson::{Block, Inline};
use crate::narrate;
use crate::sim::{Micros, ProcId};
use crate::ui::browser::animation::{Nodes, Player};
use crate::ui::browser::component::part;
use crate::ui::browser::diagram_scroll::{PlayheadMove, Viewport, in_sight, scale};
use crate::ui::browser::dispatch::{Dispatcher, Shared};
use crate::ui::browser::html::html;
use crate::ui::browser::svg_layer::{self, Layer};
use crate::ui::browser::svg_nodes::{node, nodes};
use crate::ui::browser::{self, use_box, use_width};
use crate::ui::state::action::{PageAction, PlaybackAction};
use crate::ui::state::model::{Drag, Explanation, Number};
use crate::ui::state::{Action, State};
use crate::ui::strings;

#[derive(Properties, PartialEq)]
pub struct DiagramProps {
    pub state: Shared<State>,
    pub to: Dispatcher,
    pub nodes: Nodes,
    pub on_break: Callback<ProcId>,
    /// The player that handles drags. Presenter mode has none.
    pub player: Option<Shared<Player>>,
}

#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let (state, parts) = (&props.state, &props.nodes);
    let scale = scale(state);
    let width = use_width(&parts.scroll) * 100 / scale;
    let (stretch, onscroll) = use_viewport(state, parts);
    let to = props.to.clone();
    use_effect_with(width, move |width| {
        if *width > 0 {
            to.dispatch(Action::Page(PageAction::Width(*width)));
        }
    });
    // The time value whose field is open beside its drag handle.
    let open = use_state_eq(|| None::<Number>);
    let picture = Shared(state.show.picture.clone());
    let least = state.editing.drag.as_ref().map_or(0, Drag::height);
    let size = (picture.width, picture.height.max(least), picture.header_height);
    let player = props.player.as_ref();
    let drag_handles = player.map(|player| drag::drag_handles(state, &props.to, player, &open));
    let (all, step) = (state.show.stops.len(), state.show.step(state.head));
    let name = strings::diagram_name(step, all);
    let hash = format!("{:016x}", state.show.hash());
    let at = state.head.event.map(|_| state.head.at);
    let on_break = props.on_break.clone();
    let headers = if state.presenter.present {
        names(&picture, at, scale)
    } else {
        // Use the time of the last header change, so that the props stay equal between changes.
        let (at, selected) = (at.map(|at| picture.last_header_change(at)), state.program);
        part::<Headers>(
            "headers",
            HeadersProps { picture: picture.clone(), at, selected, on_break },
        )
    };
    let lit = Rc::new(state.lit());
    // Draw growing marks in full. One clip rectangle hides the future.
    let still = svg_layer::LayerProps {
        picture: picture.clone(),
        grows: true,
        at: None,
        stretch,
        lit: lit.clone(),
    };
    let signs = svg_layer::LayerProps { picture: picture.clone(), grows: false, at, stretch, lit };
    let asked = matches!(state.selection.asked, Some(Explanation::Event(_)));
    let choose = selection::on_diagram(state, &props.to, scale);
    let bounds = format!("0 {} {} {}", size.2, size.0, size.1 - size.2);
    let shown = |length: i32| length * scale / 100;
    let box_style = format!("width:{}px", shown(size.0));
    html! {
        <div class="stage" data-run-hash={hash} data-step={step.to_string()}>
            <section class="stage-scroll" id="stage" ref={parts.scroll.clone()} tabindex="0"
                aria-label={strings::NO_DIAGRAM_NAME} {onscroll}>
                <div class="stage-head" style={box_style.clone()}>
                    { headers }
                </div>
                { for drag_handles }
                <svg class={if asked { "picture dims" } else { "picture" }} role="img" aria-label={name} onclick={choose} viewBox={bounds} style={box_style}
                    width={shown(size.0).to_string()} height={shown(size.1 - size.2).to_string()}>
                    { node(&defs()) }
                    <clipPath id="past">
                        <rect ref={parts.clip.clone()} x="0" y={size.2.to_string()} width={size.0.to_string()} height="0" />
                    </clipPath>
                    { part::<Layer>("still", still) }
                    if browser::reduced_motion() { { arrivals(&picture, state.head.at) } }
                    { part::<Layer>("signs", signs) }
                    { part::<MovingLayer>("moving", MovingProps { picture, nodes: parts.clone() }) }
                </svg>
            </section>
            if !state.presenter.present { { selection::corner(state, &props.to) } }
            { selection::chosen(state, &props.to) }
            if at.is_none() && !state.playback.playing && !state.presenter.present { { begin(&props.to) } }
        </div>
    }
}

/// The large central play button, shown before the first event.
fn begin(to: &Dispatcher) -> Html {
    let to = to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        // The button disappears, so focus the diagram, where the playback shortcuts work.
        browser::focus("stage");
        to.dispatch(Action::Playback(PlaybackAction::Play));
    });
    html! {
        <button type="button" class="begin" {onclick}>{ icon(PLAY) }{ strings::PLAY_FROM_START }</button>
    }
}

/// The names above the lanes.
fn names(picture: &Picture, at: Option<Micros>, scale: i32) -> Html {
    let (width, height) = (picture.width, picture.header_height);
    html! {
        <svg aria-hidden="true" width={(width * scale / 100).to_string()} height={(height * scale / 100).to_string()}
            viewBox={format!("0 0 {width} {height}")}>
            { nodes(&header(picture, at)) }
        </svg>
    }
}

/// Labels messages as delivered on arrival, which replaces the animation under reduced motion.
/// Other messages need no label: the diagram already shows their progress so far, or their loss.
fn arrivals(picture: &Picture, at: Micros) -> Html {
    let marks = picture.marks.iter().enumerate().filter_map(|(i, mark)| {
        let Shape::Message { track, arrives: Some(arrives), fate: Fate::Arrives, .. } = &mark.shape
        else {
            return None;
        };
        if *arrives != at {
            return None;
        }
        let (from, to) = (track.first()?, track.last()?);
        let (anchor, x) = if from.x < to.x { ("end", to.x - 10) } else { ("start", to.x + 10) };
        Some(html! {
            <text key={i} class="f-ink halo" font-size="12" text-anchor={anchor} x={x.to_string()} y={(to.y - 7).to_string()}>
                { strings::DELIVERED }
            </text>
        })
    });
    html! { <g>{ for marks }</g> }
}

/// Returns the vertical range to draw around the viewport, and the scroll handler.
#[hook]
fn use_viewport(state: &Shared<State>, parts: &Nodes) -> ((i32, i32), Callback<yew::Event>) {
    let scale = scale(state);
    let jumps = use_mut_ref(|| state.playback.jumps);
    // A jump scrolls only after the render, so draw the destination range now.
    let jumped = jumps.replace(state.playback.jumps) != state.playback.jumps;
    let at = state.head.at.0 as f64;
    let way = PlayheadMove::jumped(state.playback.elsewhere);
    let follow = || parts.viewport.follow(&state.show.picture, at, f64::from(scale) / 100.0, way);
    let top = jumped.then(follow).flatten().unwrap_or(parts.viewport.top.get());
    let around = move |top: i32, viewport: &Viewport| {
        in_sight(top * 100 / scale, viewport.height() * 100 / scale)
    };
    let now = around(top, &parts.viewport);
    let drawn = use_mut_ref(|| now);
    drawn.replace(now);
    let (viewport, again) = (parts.viewport.clone(), use_force_update());
    let look = Callback::from(move |element: HtmlElement| {
        viewport.measure(&element);
        if *drawn.borrow() != around(viewport.top.get(), &viewport) {
            again.force_update();
        }
    });
    // In presenter mode the verdict shrinks the diagram when it appears. Keep the deciding event
    // visible.
    let (viewport, picture, changed) =
        (parts.viewport.clone(), state.show.picture.clone(), look.clone());
    let resized = Callback::from(move |element: HtmlElement| {
        viewport.measure(&element);
        let wanted = viewport.follow(&picture, at, f64::from(scale) / 100.0, PlayheadMove::Jumped);
        if let Some(wanted) = wanted.filter(|_| scale > 100) {
            element.set_scroll_top(wanted);
        }
        changed.emit(element);
    });
    use_box(&parts.scroll, resized);
    let onscroll = Callback::from(move |event: yew::Event| {
        if let Some(element) = event.target_dyn_into() {
            look.emit(element);
        }
    });
    (now, onscroll)
}

#[derive(Properties, PartialEq)]
struct HeadersProps {
    picture: Shared<Picture>,
    /// The current time, or `None` before the first event.
    #[prop_or_default]
    at: Option<Micros>,
    selected: ProcId,
    on_break: Callback<ProcId>,
}

/// The lane headers. An accessible button overlays each one and opens the fault menu.
#[component]
fn Headers(props: &HeadersProps) -> Html {
    let picture = &props.picture;
    let buttons = picture.lanes.iter().map(|lane| {
        let area = lane.header;
        let style = format!(
            "left:{}px;top:{}px;width:{}px;height:{}px",
            area.left,
            area.top,
            area.right - area.left,
            area.bottom - area.top
        );
        let (on_break, node) = (props.on_break.clone(), lane.node);
        let onclick = Callback::from(move |_: MouseEvent| on_break.emit(node));
        let name = strings::break_node(&lane.label);
        let label = match props.at {
            Some(at) => format!("{name}, {}", lane.status(at)),
            None => name,
        };
        let selected = lane.node == props.selected;
        let label = if selected { format!("{label}, {}", strings::SELECTED) } else { label };
        let class = if selected { "lane selected" } else { "lane" };
        html! {
            <button type="button" key={lane.node.0} {class} {style} {onclick}
                aria-haspopup="dialog" aria-label={label} />
        }
    });
    html! {
        <>
            { names(picture, props.at, 100) }
            <>{ for buttons }</>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct MovingProps {
    picture: Shared<Picture>,
    nodes: Nodes,
}

/// The playhead and the messages in flight. Only the player changes this layer's attributes.
#[component]
fn MovingLayer(props: &MovingProps) -> Html {
    let width = props.picture.width;
    let last = props.picture.knots.last().map_or(Micros::ZERO, |k| k.at);
    // Reserve space for the longest time label.
    let plate = 13 + 7 * narrate::moment(last).len().max(7) as i32;
    let dots = props.nodes.dots.iter().enumerate().map(|(i, dot)| {
        html! { <g key={i} ref={dot.clone()} class="dot" visibility="hidden"><circle r="5" /></g> }
    });
    html! {
        <g aria-hidden="true">
            <g ref={props.nodes.head.clone()} class="now">
                <path d={format!("M{plate} 0H{width}")} />
                <rect x="0" y="-10" width={plate.to_string()} height="20" rx="4" />
                <text x={(plate / 2).to_string()} y="4" text-anchor="middle" ref={props.nodes.label.clone()}></text>
            </g>
            <g>{ for dots }</g>
        </g>
    }
}

/// The last event's sentence, as a caption for tight spaces.
pub fn caption(state: &State) -> Html {
    let words = match state.head.event {
        Some(event) => state.event_told(event).unwrap_or_default(),
        None => strings::AT_START.to_string(),
    };
    html! { <p class="caption">{ words }</p> }
}

/// The text above the diagram on a narrow page: the beat's title and first paragraph. Between
/// beats, describes the last event.
pub fn lead(state: &State) -> Html {
    let beat = state.beat().and_then(|i| Some((i, state.lesson.beats.get(i)?)));
    let told = state.tells_story();
    let title = beat.filter(|_| told).map_or(&state.lesson.title, |b| &b.1.title);
    let here = |i: usize| match state.show.beats.get(i) {
        Some(Ok(event)) => state.head.event == Some(*event) || state.turned == Some(i),
        _ => state.turned == Some(i),
    };
    let followed = state.followed().filter(|_| told);
    let title = followed.map_or(title, |v| &v.title);
    let words = match (beat, state.head.event) {
        _ if state.looking().is_some() => strings::LOOK.into(),
        _ if followed.is_some() => followed.and_then(|v| v.shows.clone()).unwrap_or_default(),
        (None, None) => state.lesson.hook.clone(),
        (Some((i, beat)), _) if told && here(i) => first_words(&beat.blocks),
        (_, Some(event)) => state.event_told(event).unwrap_or_default(),
        (_, None) => strings::AT_START.to_string(),
    };
    html! { <div class="lead-in"><p><strong>{ title }</strong></p><p class="caption">{ words }</p></div> }
}

/// The first paragraph as text.
fn first_words(blocks: &[Block]) -> String {
    fn text(line: &[Inline]) -> String {
        let piece = |inline: &Inline| match inline {
            Inline::Text(text) | Inline::Code(text) => text.clone(),
            Inline::Emphasis(inner) | Inline::Strong(inner) | Inline::Link(_, inner) => text(inner),
            Inline::Evidence(_) => String::new(),
        };
        line.iter().map(piece).collect()
    }
    let first = blocks.iter().find_map(|b| match b {
        Block::Paragraph(line) => Some(text(line)),
        _ => None,
    });
    first.unwrap_or_default()
}
