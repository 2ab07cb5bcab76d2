//! The workbench's tab Inspect: inspector, program and event log.
//!
//! These panels take as long to render as the diagram. During playback they render in their own
//! frames, right after an event's frame. Otherwise the diagram would drop frames.

use lockscope_state::State;
use yew::prelude::*;

use super::inspector;
use super::log::Log;
use super::program::Program;
use crate::browser::animation::Animation;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};

#[derive(Properties, PartialEq)]
pub struct SidePanelsProps {
    /// The state to render while paused. During playback, the animation supplies the state.
    pub at_rest: Option<Shared<State>>,
    pub animation: Shared<Animation>,
    pub to: Dispatcher,
}

#[component]
pub fn SidePanels(props: &SidePanelsProps) -> Html {
    let (again, animation) = (use_force_update(), props.animation.clone());
    use_effect_with((), move |()| {
        animation.side.again.replace(Some(again));
    });
    let state =
        props.at_rest.clone().unwrap_or_else(|| props.animation.side.latest.borrow().clone());
    let class = classes!("side", state.workbench.selection().asked.is_some().then_some("asking"));
    let beside = StateProps { state, to: props.to.clone() };
    html! {
        <div {class}>
            <Log ..beside.clone() />
            { inspector::knowledge(&beside) }
            <Program ..beside />
        </div>
    }
}
