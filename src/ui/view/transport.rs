//! The transport bar at the bottom of the page: verdict, playback buttons and scrubber.

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, InputEvent, KeyboardEvent, MouseEvent};
use yew::{Callback, Html, Properties, component, props, use_memo, use_node_ref};

use super::widgets::{BACK, Choice, ChoiceProps, FORWARD, PLAY, icon, tone};
use crate::diagram::{thumbnail, thumbnail_x};
use crate::narrate;
use crate::run::Run;
use crate::sim::Micros;
use crate::ui::browser::animation::Nodes;
use crate::ui::browser::component::part;
use crate::ui::browser::dispatch::{Dispatcher, Shared, on_click};
use crate::ui::browser::html::html;
use crate::ui::browser::svg_nodes::nodes;
use crate::ui::browser::use_width;
use crate::ui::state::action::PlaybackAction;
use crate::ui::state::keyboard::step;
use crate::ui::state::playhead::StepSize;
use crate::ui::state::{Action, SPEEDS, State};
use crate::ui::strings;

const TO_START: &str = "M5 4v12M16 4l-8 6 8 6z";
const PAUSE: &str = "M6 4h3v12H6zM11.5 4h3v12h-3z";
const DOTS: &str = "M4 9.5h.5v.5H4zM9.5 9.5h.5v.5h-.5zM15 9.5h.5v.5H15z";
/// The height of the scrubber's thumbnail.
const STRIP: i32 = 32;

const SIZES: [(StepSize, &str); 3] = [
    (StepSize::Beat, strings::BY_BEAT),
    (StepSize::Event, strings::BY_EVENT),
    (StepSize::Decision, strings::BY_DECISION),
];

/// The transport bar's inputs.
pub struct TransportProps {
    pub state: Shared<State>,
    pub to: Dispatcher,
    pub nodes: Nodes,
    pub narrow: bool,
    pub on_break: Callback<MouseEvent>,
}

pub fn transport(props: &TransportProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let size = state.playback.size;
    let play = if state.playback.playing { (strings::PAUSE, PAUSE) } else { (strings::PLAY, PLAY) };
    let toggle = if state.playback.playing {
        Action::Playback(PlaybackAction::Pause)
    } else {
        Action::Playback(PlaybackAction::Play)
    };
    let button = |name: &'static str, path: &'static str, class: &'static str, action: Action| {
        html! {
            <button type="button" {class} aria-label={name} title={name} onclick={on_click(to, action)}>{ icon(path) }</button>
        }
    };
    let scrubber =
        ScrubberProps { state: state.clone(), to: to.clone(), nodes: props.nodes.clone() };
    let scrubber = part::<Scrubber>("scrubber", scrubber);
    html! {
        <section class="transport" aria-label={strings::TRANSPORT} id="transport">
            if !props.narrow { { verdict(state) } }
            <div class="controls">
                <div class="buttons">
                    { button(strings::TO_START, TO_START, "square", Action::Playback(PlaybackAction::Start)) }
                    { button(strings::BACK, BACK, "square", Action::Playback(PlaybackAction::Step(size, false))) }
                    { button(play.0, play.1, "square strong", toggle) }
                    { button(strings::FORWARD, FORWARD, "square", Action::Playback(PlaybackAction::Step(size, true))) }
                </div>
                if !props.narrow { { sizes(state, to) }{ speeds(state, to, true) } }
                <button type="button" class="plain break" aria-haspopup="dialog" onclick={props.on_break.clone()}>
                    { strings::BREAK }
                </button>
                if props.narrow { { more(state, to) } }
                { scrubber }
                <p class="readout" style={longest_reading(state)}>
                    { reading(props) }
                </p>
            </div>
        </section>
    }
}

/// Reserves space for this run's longest readout. The thumbnail then keeps its width and needs no
/// redraw per step.
fn longest_reading(state: &State) -> String {
    let all = state.show.stops.len();
    let (steps, end) = (strings::step_of(all, all), narrate::moment(state.show.run.end));
    format!("--longest: {}", steps.chars().count() + end.chars().count() + 3)
}

/// The position readout: step and time. A node's perspective shows its observation count and its
/// own clock.
fn reading(props: &TransportProps) -> Html {
    let state = &props.state;
    if let Some(seen) = state.seen_so_far() {
        return html! {
            <span key="own">{ strings::seen_count(seen.len()) }{ " · " }{ state.shown_moment(state.head.at) }</span>
        };
    }
    html! {
        <span key="all">
            <span>{ strings::step_of(state.show.step(state.head), state.show.stops.len()) }</span>
            { " " }<span class="clock" ref={props.nodes.clock.clone()}></span>
        </span>
    }
}

/// A popover for rarely used controls on a narrow page.
fn more(state: &State, to: &Dispatcher) -> Html {
    html! {
        <>
            <button type="button" class="square" popovertarget="tools" aria-label={strings::MORE_TOOLS} title={strings::MORE_TOOLS}>
                { icon(DOTS) }
            </button>
            <div popover="auto" class="tools" id="tools" role="group" aria-label={strings::MORE_TOOLS}>
                { sizes(state, to) }
                { speeds(state, to, false) }
            </div>
        </>
    }
}

fn sizes(state: &State, to: &Dispatcher) -> Html {
    let buttons = SIZES.iter().map(|(size, word)| {
        let pressed = (*size == state.playback.size).to_string();
        html! {
            <button type="button" key={*word} aria-pressed={pressed} onclick={on_click(to, Action::Playback(PlaybackAction::Size(*size)))}>{ *word }</button>
        }
    });
    html! { <div class="segments" role="group" aria-label={strings::STEP_SIZE}>{ for buttons }</div> }
}

fn speeds(state: &State, to: &Dispatcher, unseen: bool) -> Html {
    let to = to.clone();
    let on_choice = Callback::from(move |value: String| {
        if let Ok(speed) = value.parse() {
            to.dispatch(Action::Playback(PlaybackAction::Speed(speed)));
        }
    });
    let options: Vec<_> = SPEEDS.iter().map(|s| (s.to_string(), strings::speed(*s))).collect();
    let value = state.playback.speed.to_string();
    part::<Choice>(
        "speed",
        props!(ChoiceProps {
            class: "speed",
            label: strings::SPEED,
            unseen,
            options,
            value,
            on_choice
        }),
    )
}

/// Shows the verdict so far, or a summary before the deciding event. Phones show the lines that
/// fit, and expand the text on touch.
pub fn verdict(state: &State) -> Html {
    if state.selection.perspective.is_some() {
        return html! { <p class="verdict" id="verdict">{ tone(None) }<span>{ state.perspective_summary() }</span></p> };
    }
    let why = state.stopped.map(|why| html! { <span class="quiet">{ why }{ " " }</span> });
    if let Some(headline) = state.verdict() {
        return html! {
            <p class="verdict" id="verdict">
                { tone(Some(headline.tone)) }
                <span>{ why }<strong class={tone_class(headline.tone)}>{ &headline.word }</strong>{ " " }{ &headline.rest }</span>
            </p>
        };
    }
    let words = match state.head.event {
        Some(_) => state.show.summary(state.head),
        None => strings::WATCH.into(),
    };
    html! { <p class="verdict" id="verdict">{ tone(None) }<span>{ why }{ &*words }</span></p> }
}

fn tone_class(tone: narrate::Tone) -> &'static str {
    match tone {
        narrate::Tone::Calm => "word-calm",
        narrate::Tone::Near => "word-near",
        narrate::Tone::Harm => "word-harm",
        narrate::Tone::Fenced => "word-fenced",
    }
}

#[derive(Properties, PartialEq)]
struct ScrubberProps {
    state: Shared<State>,
    to: Dispatcher,
    nodes: Nodes,
}

#[component]
fn Scrubber(props: &ScrubberProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let strip = use_node_ref();
    let width = use_width(&strip);
    let oninput = {
        let to = to.clone();
        Callback::from(move |event: InputEvent| {
            let input = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok());
            let Some(value) = input.map(|i| i.value_as_number()).filter(|v| v.is_finite()) else {
                return;
            };
            to.dispatch(Action::Playback(PlaybackAction::Seek(Micros(value.max(0.0) as u64))));
        })
    };
    let onkeydown = {
        let (to, state) = (to.clone(), state.clone());
        Callback::from(move |event: KeyboardEvent| {
            let size = if event.shift_key() {
                StepSize::Decision
            } else if event.ctrl_key() || event.alt_key() {
                StepSize::Beat
            } else {
                StepSize::Event
            };
            let action = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => step(&state, size, true),
                "ArrowLeft" | "ArrowDown" => step(&state, size, false),
                "Home" => Action::Playback(PlaybackAction::Start),
                "End" => Action::Playback(PlaybackAction::End),
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            to.dispatch(action);
        })
    };
    let (step, all) = (state.show.step(state.head), state.show.stops.len());
    let in_perspective = state.selection.perspective.is_some();
    let words = strings::position(&state.shown_moment(state.head.at), step, all);
    html! {
        <div class="scrubber">
            <div class="strip" ref={strip}>
                if !in_perspective { { part::<Strip>("strip", StripProps { run: Shared(state.show.run.clone()), width, seen: state.playback.seen }) } }
            </div>
            <input type="range" min="0" max={state.show.run.end.0.to_string()} step="1" ref={props.nodes.range.clone()}
                aria-label={strings::POSITION} aria-valuetext={words} {oninput} {onkeydown} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct StripProps {
    run: Shared<Run>,
    width: i32,
    seen: Micros,
}

#[component]
fn Strip(props: &StripProps) -> Html {
    let drawn =
        use_memo((props.run.clone(), props.width), |(run, width)| thumbnail(run, *width, STRIP));
    let shown = drawn.iter().filter(|(from, _)| *from <= props.seen).count();
    let marks = use_memo((Shared(drawn.clone()), shown), |_| {
        let shown = drawn.iter().filter(|(from, _)| *from <= props.seen);
        nodes(&shown.map(|(_, part)| part.clone()).collect::<Vec<_>>())
    });
    if props.width <= 0 {
        return html! {};
    }
    // Hide the unseen part, which would reveal the answer too early.
    let hidden = props.width - thumbnail_x(&props.run, props.width, props.seen);
    let style =
        if hidden > 0 { format!("clip-path:inset(0 {hidden}px 0 0)") } else { String::new() };
    html! {
        <svg aria-hidden="true" width={props.width.to_string()} height={STRIP.to_string()}
            viewBox={format!("0 0 {} {STRIP}", props.width)} {style}>
            { (*marks).clone() }
        </svg>
    }
}
