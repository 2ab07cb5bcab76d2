//! The stage's timing diagram, with its outcome band and the handle that changes a fault's
//! duration.
//!
//! `lockscope_diagram::timing` draws the picture and the band, and generates the summary.

mod handle;
mod lengths;
mod plot;
mod size;

use lockscope_cluster::Caption;
use lockscope_core::run::NodeKind;
use lockscope_diagram::timing::{Lengths, Summary};
use lockscope_state::State;
use lockscope_state::action::TimingChange;
use lockscope_state::stage::caption_markup::caption_markup;
use lockscope_state::stage::{Puzzle, TimedFault};
use lockscope_state::strings::timing as strings;
use web_sys::Element;
use yew::prelude::*;

use self::handle::{Handle, use_drag, use_puzzle};
use self::lengths::use_lengths;
use self::plot::Plot;
use self::size::use_size;
use super::timing_chunk::{TimingChunk, TimingProps, open_timing};
use super::translation::translatable;
use crate::browser::dispatch::StateProps;
use crate::browser::svg_nodes::node;
use crate::view::widgets::button;

/// The build moves all code that is reachable only from here into a separate file.
pub static TIMING_CHUNK: TimingChunk =
    TimingChunk { picture: |props| html! { <Timing ..props.clone() /> } };

#[component]
fn Timing(TimingProps { page, nodes, animation }: &TimingProps) -> Html {
    let (state, root, ruler) = (&page.state, use_node_ref(), use_node_ref());
    let size = use_size(&root, &ruler);
    let fault = state.timed_fault();
    let shared = use_lengths(state, fault.as_ref());
    let lengths = shared.as_ref().map(|shared| shared.borrow());
    let is_at_result = fault.as_ref().is_some_and(|fault| state.is_at_result_of(fault));
    let is_told = state.tells_story_in_timing();
    let handle = lengths.as_deref().zip(fault.as_ref()).filter(|_| !is_told);
    let handle = handle.map(|(lengths, fault)| Handle::of(page, lengths, fault));
    let drag = use_drag(handle.clone());
    use_puzzle(state, handle.clone());

    // Scenarios and lessons have authored captions, which take precedence over the summary.
    let is_written = state.is_guided() || state.has_story() && state.shows_slide();
    let summary = lengths.as_deref().zip(fault.as_ref()).filter(|_| is_at_result && !is_written);
    let summary = summary.map(|(lengths, fault)| summary_of(state, lengths, fault));
    let host = nodes.summary.cast::<Element>();
    let axis = lengths.as_ref().filter(|_| !is_told).map(|lengths| lengths.axis);
    let control = match handle.as_ref().zip(lengths.as_deref()) {
        Some((handle, lengths)) => handle.view(state, lengths, size.width),
        None if is_told => change_button(page, lengths.as_deref().zip(fault.as_ref())),
        None if fault.is_some() => html! { <p class="timing-note">{ strings::TOO_LONG }</p> },
        None => html! { <p class="timing-note">{ strings::NO_FAULT }</p> },
    };
    html! {
        <section
            class={classes!("timing", has_many_lanes(state).then_some("is-tall"))}
            id="stage"
            ref={root}
            tabindex={if handle.is_some() { "-1" } else { "0" }}
            aria-label={strings::PICTURE}
            style={format!("--scale:{}", size.scale)}
        >
            <div class="stage-ruler" ref={ruler} />
            if size.width > 0 {
                <div
                    class={classes!("timing-plot", handle.is_some().then_some("has-handle"))}
                    ref={drag.plot}
                    onpointerdown={drag.on_pointer.clone()}
                    onpointermove={drag.on_pointer.clone()}
                    onpointerup={drag.on_pointer.clone()}
                    onpointercancel={drag.on_pointer}
                >
                    <Plot {state} {animation} {axis} {size} is_whole={is_at_result && !is_told || state.at_end()} />
                    { translatable(control) }
                </div>
            }
            if let Some((summary, host)) = summary.zip(host) {
                { create_portal(summary, host) }
            }
        </section>
    }
}

/// The button that reveals the outcome band in a lesson. It is omitted while the band would give
/// away an answer.
fn change_button(page: &StateProps, fault: Option<(&Lengths, &TimedFault)>) -> Html {
    let Some((lengths, fault)) = fault.filter(|_| !page.state.covers_band()) else {
        return Html::default();
    };
    let onclick = open_timing(&page.to, TimingChange::ShowEdit(fault.edit));
    button("quietly timing-change", onclick, strings::change_length(lengths.noun()))
}

fn has_many_lanes(state: &State) -> bool {
    let names = state.show().run.names();
    names.deployment.is_independent() || names.of_kind(NodeKind::Client).count() > 2
}

/// The caption that says how the whole run ends.
fn summary_of(state: &State, lengths: &Lengths, fault: &TimedFault) -> Html {
    let (run, puzzle) = (&state.show().run, state.stage.puzzle());
    let length = run.compiled.edits[fault.edit].lasts;
    let boundary = lengths.shortest_harmful().filter(|_| !state.covers_band());
    let Summary { tone, title, text } = match boundary.filter(|_| boundary == length) {
        Some(length) if puzzle == Some(Puzzle::Found) => {
            let summary = lengths.summary_of_boundary(run, length);
            Summary { title: format!("{} {}", strings::FOUND, summary.title), ..summary }
        }
        Some(length) => lengths.summary_of_boundary(run, length),
        None => lengths.summary(run),
    };
    let prompt = if puzzle == Some(Puzzle::Open) { strings::KEEP_LOOKING } else { "" };
    let caption = node(&caption_markup(state, &Caption { tone, title, text }, prompt));
    translatable(html! { <div class="caption-words">{ caption }</div> })
}
