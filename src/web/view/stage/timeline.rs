//! The time line under the picture: a slider over the run's seconds.

use lockscope_core::run::{Run, event};
use lockscope_core::sim::Micros;
use lockscope_diagram::{TimelineSign, hue_class, timeline_pauses, timeline_signs};
use lockscope_narrate as narrate;
use lockscope_state::action::PlaybackAction;
use lockscope_state::current_run::number_field::in_seconds;
use lockscope_state::stage::StepSize;
use lockscope_state::stage::time_scale::{TimeScale, percent};
use lockscope_state::{Action, strings};
use web_sys::Element;
use yew::prelude::*;

use crate::browser::animation::Nodes;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::svg_nodes::nodes;
use crate::browser::{self, use_width};

const MOST_LABELS: usize = 16;
/// Signs that stand closer than this many pixels cover each other.
const SIGN_WIDTH: u64 = 8;
#[derive(Properties, PartialEq)]
pub struct TimelineProps {
    pub page: StateProps,
    pub nodes: Nodes,
}

#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let (state, to) = (&props.page.state, &props.page.to);
    let (slider, preview) = (use_node_ref(), use_node_ref());
    let end = state.timeline_end();
    let scale = TimeScale { end, width: props.nodes.viewport.to_picture(use_width(&slider)) };
    let marks = use_memo((Shared(state.show().run.clone()), end), |(run, end)| {
        (timeline_pauses(run), timeline_signs(run, *end))
    });
    // A mark that the learner has not seen yet would give the outcome away.
    let (seen, furthest) =
        (state.playback().seen, state.stage.furthest_event().max(state.head().event));
    let signs = || marks.1.iter().filter(|sign| Some(sign.event.0) <= furthest);
    let drawn = use_memo((Shared(marks.clone()), signs().count(), scale), |_| {
        let free = signs().filter(|one| !signs().any(|other| covers(other, one, scale)));
        html! { <>{ labels(scale) }{ for free.map(|one| sign(&state.show().run, one, end)) }</> }
    });
    // The animation clips the part of a pause that is still to come.
    let pauses = marks.0.iter().filter(|(from, _)| *from <= seen).map(|(from, to)| {
        let width = percent(end.min(*to).since(end.min(*from)), end);
        html! {
            <span
                class="timeline-pause"
                style={format!("left:{};width:{width}", percent(*from, end))}
            />
        }
    });
    let onpointermove = on_pointer(to, scale, signs().map(|sign| sign.at).collect(), &preview);
    let onpointerdown = onpointermove.reform(|event: PointerEvent| {
        browser::capture_pointer(&event);
        event
    });
    let (step, all) = (state.show().step(state.head()), state.show().stops.len());
    let moment = state.shown_moment(state.head().at);
    // A node knows only its own clock and its own events.
    let is_global = state.workbench.selection().perspective.is_none();
    html! {
        <div
            class="timeline-slider"
            id="timeline"
            ref={slider}
            role="slider"
            tabindex="0"
            aria-label={strings::POSITION}
            aria-valuemin="0"
            aria-valuemax={in_seconds(end)}
            aria-valuenow={in_seconds(state.head().at.min(end))}
            aria-valuetext={strings::position(&moment, step, all)}
            {onpointerdown}
            {onpointermove}
            onkeydown={on_key(to)}
        >
            if is_global {
                <span class="timeline-pauses" ref={&props.nodes.pauses}>{ for pauses }</span>
                { (*drawn).clone() }
                <span class="timeline-preview" ref={preview} />
            }
            <span class="timeline-head" ref={&props.nodes.thumb}>
                // The animation writes into the global clock. The keys keep that text out of the other.
                if is_global {
                    <b key="global" ref={&props.nodes.clock} />
                } else {
                    <b key="own">{ moment }</b>
                }
            </span>
        </div>
    }
}

fn labels(scale: TimeScale) -> Html {
    let every = if scale.ticks().count() > MOST_LABELS {
        5
    } else if scale.has_room_for_units() {
        1
    } else {
        2
    };
    let label = |at: Micros| {
        let style = format!("left:{}", percent(at, scale.end));
        html! { <span class="timeline-label" {style}>{ in_seconds(at) + "\u{202f}s" }</span> }
    };
    scale.ticks().step_by(every).map(label).collect()
}

/// Two signs in one place would be unreadable, so the later one stays. An outcome always does.
fn covers(later: &TimelineSign, sign: &TimelineSign, scale: TimeScale) -> bool {
    let apart = later.at.since(sign.at).0.saturating_mul(scale.width as u64);
    !sign.is_outcome && sign.event < later.event && apart < SIGN_WIDTH * scale.end.0
}

fn sign(run: &Run, sign: &TimelineSign, end: Micros) -> Html {
    // A write has its client's hue, as in the diagram. A risk keeps its own colour.
    let writer = event::client(&run.record, run.record.event(sign.event));
    let is_plain = run.judgement.findings.iter().all(|finding| finding.event() != sign.event);
    let hue = writer.filter(|_| is_plain).map(|client| hue_class(run, client));
    let class = classes!("timeline-sign", hue, sign.is_outcome.then_some("on-top"));
    html! {
        <svg
            {class}
            viewBox="-16 -16 32 32"
            aria-hidden="true"
            style={format!("left:{}", percent(sign.at, end))}
        >
            { nodes(&sign.icon) }
        </svg>
    }
}

/// Shows the time under the pointer, and seeks to it while the pointer is down.
fn on_pointer(
    to: &Dispatcher,
    scale: TimeScale,
    signs: Vec<Micros>,
    preview: &NodeRef,
) -> Callback<PointerEvent> {
    let (to, preview) = (to.clone(), preview.clone());
    Callback::from(move |event: PointerEvent| {
        let area = event.target_unchecked_into::<Element>().get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - area.left()) / area.width();
        let x = (share * f64::from(scale.width)).round() as i32;
        let at = scale.time_at(x, event.pointer_type() == "touch", &signs);
        if let Some(preview) = preview.cast::<Element>() {
            preview.set_text_content(Some(&narrate::moment(at)));
            let _ = preview.set_attribute("style", &format!("left:{}", percent(at, scale.end)));
        }
        if browser::has_pointer(&event) {
            to.dispatch(Action::Playback(PlaybackAction::Seek(at)));
        }
    })
}

fn on_key(to: &Dispatcher) -> Callback<KeyboardEvent> {
    let to = to.clone();
    Callback::from(move |event: KeyboardEvent| {
        let size = if event.shift_key() { StepSize::Decision } else { StepSize::Event };
        let action = match event.key().as_str() {
            _ if event.ctrl_key() || event.alt_key() || event.meta_key() => return,
            "ArrowRight" | "ArrowUp" => PlaybackAction::Step(size, true),
            "ArrowLeft" | "ArrowDown" => PlaybackAction::Step(size, false),
            "Home" => PlaybackAction::Start,
            "End" => PlaybackAction::End,
            _ => return,
        };
        event.prevent_default();
        // The page has shortcuts on the same keys.
        event.stop_propagation();
        to.dispatch(Action::Playback(action));
    })
}
