//! The timing diagram's picture.

use std::cell::RefCell;

use lockscope_core::sim::Micros;
use lockscope_diagram::defs;
use lockscope_diagram::timing::{LabelPlaces, LabelSet, LiveRun, Options, TimeAxis};
use lockscope_state::{State, strings};
use yew::prelude::*;

use super::size::{GUTTER, Size};
use crate::browser::animation::{Animation, use_frame_time};
use crate::browser::dispatch::Shared;
use crate::browser::svg_nodes::node;

const LABEL_SIZE: i32 = 13;

#[derive(Properties, PartialEq)]
pub struct PlotProps {
    pub state: Shared<State>,
    pub animation: Shared<Animation>,
    /// The axis of the band, if there is one.
    pub axis: Option<TimeAxis>,
    pub size: Size,
    /// The picture shows the whole run, and not only what has happened so far.
    pub is_whole: bool,
}

/// Draws the timing diagram. During playback, it re-renders on every frame.
#[component]
pub fn Plot(PlotProps { state, animation, axis, size, is_whole }: &PlotProps) -> Html {
    let run = use_memo(Shared(state.show().run.clone()), |run| LiveRun::of(run.0.clone()));
    let now = use_frame_time(state, animation);
    let axis = axis.unwrap_or_else(|| run.axis_around(now));
    let places = use_memo((axis, *size), |_| RefCell::new(LabelPlaces::default()));
    let options = Options {
        axis,
        gutter: GUTTER,
        label_sets: &[LabelSet { class: "", width: size.width, size: LABEL_SIZE }],
        shows_tokens: false,
        room: size.room,
    };
    // Stop 1 µs early at an open question, because its answer may have the same timestamp.
    let shown = if state.open_question().is_some() { now.since(Micros(1)) } else { now };
    let until = (!is_whole && now < axis.end).then_some(shown);
    let diagram = run.draw(until, &options, &mut places.borrow_mut());
    html! {
        <div class="timing-picture">
            <svg role="img" aria-label={strings::timing::PICTURE} viewBox={format!("0 0 {} {}", size.width, diagram.height)}>
                { node(&defs()) }
                <g>{ for diagram.elements.iter().map(node) }</g>
            </svg>
            if until.is_some() {
                <div class="timing-cursor" style={format!("--now:{}", axis.position(now))} />
            }
        </div>
    }
}
