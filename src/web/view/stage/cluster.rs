//! The stage with the cluster in front. The history joins it at a harm or a rejection.

use std::rc::Rc;

use lockscope_cluster::{Act, Cluster, Moment, Options};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId};
use lockscope_narrate::{self as narrate, isolated};
use lockscope_state::{Action, State};
use web_sys::Element;
use yew::prelude::*;

use super::diagram::{Diagram, Pointed};
use crate::browser::animation::{Nodes, Player};
use crate::browser::dispatch::{Shared, StateProps};
use crate::browser::{self, use_width};
use crate::view::cluster::ClusterView;

/// Both pictures keep a readable size on a stage with this width, and this much more for each client.
/// The lengths are pixels at the normal font size.
const ROOM_FOR_BOTH: i32 = 320;
const ROOM_FOR_CLIENT: i32 = 260;

#[derive(Properties, PartialEq)]
pub struct ClusterStageProps {
    pub page: StateProps,
    pub nodes: Nodes,
    pub player: Shared<Player>,
}

#[component]
pub fn ClusterStage(props: &ClusterStageProps) -> Html {
    let StateProps { state, to } = &props.page;
    let (stage, pointed) = (use_node_ref(), use_state_eq(Pointed::default));
    let names = state.show.run.names();
    // A row of independent servers is as wide as three clients.
    let least = if names.deployment.is_independent() { 3 } else { 2 };
    let clients = names.of_kind(NodeKind::Client).count().max(least) as i32;
    let has_room = props.nodes.viewport.to_picture(use_width(&stage))
        >= ROOM_FOR_BOTH + clients * ROOM_FOR_CLIENT;
    let shows_both = has_room && state.shows_both_pictures();
    let onpointerover = shows_both.then(|| {
        let (state, pointed) = (state.clone(), pointed.setter());
        Callback::from(move |event: PointerEvent| pointed.set(pointed_at(&event, &state)))
    });
    let pointed = if shows_both { *pointed } else { Pointed::default() };
    let options = state.cluster_options();
    let options = Options {
        marked: pointed.node.or(options.marked),
        reduced_motion: browser::reduced_motion(),
        ..options
    };
    html! {
        <div
            class="stage cluster-stage"
            ref={stage}
            data-run-hash={format!("{:016x}", state.show.hash())}
            data-step={state.show.step(state.head).to_string()}
            data-event={state.head.event.map(|e| e.to_string())}
            {onpointerover}
        >
            <div class="cluster-scroll" id="stage" tabindex="-1">
                <MovingCluster page={&props.page} player={&props.player} {options} />
            </div>
            if shows_both {
                <Diagram {state} {to} nodes={props.nodes.clone()} player={&props.player} beside={pointed} />
            }
        </div>
    }
}

/// The node or message under the pointer, in either picture.
fn pointed_at(event: &PointerEvent, state: &State) -> Pointed {
    let number = |selector: &str, attribute: &str| {
        let element = event.target_dyn_into::<Element>()?.closest(selector).ok()??;
        element.get_attribute(attribute)?.rsplit(' ').next()?.parse::<u32>().ok()
    };
    let record = &state.show.run.record;
    let message = number("[data-stop^=message]", "data-stop").map(|id| record.sending(MsgId(id)).0);
    let mark = number("g[data-event]", "data-event");
    let node = number("[data-node]", "data-node").map(|node| ProcId(node as u16));
    Pointed {
        node: node.or(mark.map(|event| record.event(EventId(event)).node)),
        event: message.or(mark),
    }
}

#[derive(Properties, PartialEq)]
struct MovingProps {
    page: StateProps,
    player: Shared<Player>,
    options: Options,
}

/// The only part of the page that renders in every frame.
#[component]
fn MovingCluster(props: &MovingProps) -> Html {
    let StateProps { state, to } = &props.page;
    let frame = use_state_eq(|| (0, Micros::ZERO));
    let (player, setter) = (props.player.clone(), frame.setter());
    use_effect_with((), move |()| {
        player.on_frame.replace(Callback::from(move |frame| setter.set(frame)));
        move || drop(player.on_frame.take())
    });
    // After a jump, the last frame belongs to another place in the run.
    let (jumps, at) = *frame;
    let is_current = state.playback.playing && jumps == state.playback.jumps;
    let at = if is_current { at.max(state.head.at) } else { state.head.at };
    let on_act = use_callback((to.clone(), props.player.clone()), |act: Act, (to, player)| {
        to.dispatch(Action::Hand(act, player.now()));
    });
    let moment = Moment { event: state.head.event, at };
    let second = state.second_run();
    let other = use_memo(second.as_ref().map(|second| Shared(second.run.clone())), |run| {
        run.as_ref().map(|run| Shared(Rc::new(Cluster::of(run.0.clone()))))
    });
    let title = |side: usize| {
        let second = second.as_ref()?;
        let variant = &state.lesson.variants[second.variants[side]];
        let at = [moment, second.moment(moment)][side].at;
        let time = narrate::moment(Micros(at.0 / 10_000 * 10_000));
        Some(
            html! { <p class="run-title">{ isolated(&variant.title) }{ " " }<span>{ time }</span></p> },
        )
    };
    let options = &props.options;
    html! {
        <>
            { title(0).unwrap_or_default() }
            <ClusterView
                cluster={Shared(state.show.cluster())}
                {moment}
                options={options.clone()}
                {on_act}
            />
            { title(1).unwrap_or_default() }
            if let Some((second, cluster)) = second.as_ref().zip(other.as_ref().clone()) {
                <ClusterView
                    {cluster}
                    moment={second.moment(moment)}
                    options={Options { is_only_shown: true, offer: None, ..options.clone() }}
                    on_act={Callback::noop()}
                />
            }
        </>
    }
}
