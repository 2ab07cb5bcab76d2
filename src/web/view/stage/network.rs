//! *Partition* and *Heal*.

use lockscope_cluster::{Act, Side};
use lockscope_state::Action;
use lockscope_state::action::PlaybackAction;
use lockscope_state::strings::frame::CUT_NETWORK;
use lockscope_state::strings::playground as strings;
use yew::prelude::*;

use crate::browser;
use crate::browser::animation::Animation;
use crate::browser::dispatch::{Shared, StateProps};

/// *Partition* has this id, and then *Cancel*.
pub const PARTITION_ID: &str = "partition";

/// The buttons above the cluster. `side` has the chosen nodes while the learner chooses.
pub fn network_buttons(
    StateProps { state, to }: &StateProps,
    clock: &Shared<Animation>,
    side: &UseStateHandle<Option<Side>>,
) -> Html {
    let press = |next: Option<Side>, act: Option<Act>| {
        let (to, clock, side) = (to.clone(), clock.clone(), side.setter());
        move |_| {
            side.set(next);
            to.dispatch(act.map_or(Action::Playback(PlaybackAction::Pause), |act| {
                Action::Hand(act, clock.now())
            }));
            browser::keep_focus(PARTITION_ID);
        }
    };
    let Some(chosen) = **side else {
        let scene = state.show().cluster().scene(state.head().moment());
        let has_log = state.show().run.names().wording.lock == "partition";
        let name = if has_log { CUT_NETWORK } else { strings::PARTITION };
        return html! {
            <div class="network">
                if scene.has_cuts {
                    <button type="button" onclick={press(None, Some(Act::HealAll))}>{ strings::HEAL }</button>
                }
                <button type="button" id={PARTITION_ID} onclick={press(Some(Side::default()), None)}>{ name }</button>
            </div>
        };
    };
    let cut = chosen.split(&state.show().run).map(|_| Act::Partition(chosen));
    html! {
        <div class="network is-choosing">
            <b role="status">{ strings::CHOOSE_SIDE }</b>
            <button type="button" class="cut-off" disabled={cut.is_none()} onclick={press(None, cut)}>{ strings::CUT_OFF }</button>
            <button type="button" id={PARTITION_ID} onclick={press(None, None)}>{ strings::CANCEL }</button>
        </div>
    }
}
