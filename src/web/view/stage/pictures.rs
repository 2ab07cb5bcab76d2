//! A stage's pictures: the cluster, the sequence diagram, both of those, or the timing diagram.

use lockscope_cluster::{Controls, Options, Side};
use lockscope_core::sim::{EventId, MsgId, ProcId};
use lockscope_diagram::is_crowd;
use lockscope_state::action::StageAction;
use lockscope_state::page::layout::Layout;
use lockscope_state::stage::View;
use lockscope_state::{Action, State};
use web_sys::Element;
use yew::prelude::*;

use super::cluster::MovingCluster;
use super::diagram::Diagram;
use super::heads::Pointed;
use super::network::{PARTITION_ID, network_buttons};
use super::picture_tabs::{PictureTabs, tab_id};
use super::steps::steps;
use crate::browser::animation::{Animation, Nodes};
use crate::browser::dispatch::{Shared, StateProps};
use crate::browser::{self, use_width};
use crate::view::timing_chunk::TimingPicture;
use crate::view::translation::translatable;

/// Both pictures keep a readable size from this width on, in pixels at the normal font size. The
/// wide layout leaves at least this much beside the panel.
const ROOM_FOR_BOTH: i32 = 860;

#[derive(Properties, PartialEq)]
pub struct PicturesProps {
    pub page: StateProps,
    pub nodes: Nodes,
    pub animation: Shared<Animation>,
    pub options: Options,
    /// There are no tabs.
    pub is_bare: bool,
}

#[component]
pub fn Pictures(props: &PicturesProps) -> Html {
    let PicturesProps { page, nodes, animation, .. } = props;
    let (state, to) = (&page.state, &page.to);
    let (stage, ruler, pointed) = (use_node_ref(), use_node_ref(), use_state_eq(Pointed::default));
    let is_phone = browser::use_layout(Layout::Phone);
    let fits_both = use_room(&stage, &ruler, page) && state.can_show_both_pictures();
    let extra = fits_both.then_some(View::Both).or(is_phone.then_some(View::Steps));
    let shown = state.shown_picture(extra);
    let on_choice = use_callback(to.clone(), |choice, to| {
        to.dispatch(Action::Stage(StageAction::Tab(choice)));
        browser::keep_focus(tab_id(choice));
    });
    let is_first_story = props.options.controls == Controls::Few;
    let tabs = PictureTabs {
        shown,
        extra,
        has_timing: state.offers_timing(),
        // While a lesson tells its story, the main button is the thing to press.
        invites_faults: !(is_first_story || state.has_story() && state.shows_slide()),
    };
    let shows_both = shown == View::Both;

    let onpointerover = shows_both.then(|| {
        let (state, pointed) = (state.clone(), pointed.setter());
        Callback::from(move |event: PointerEvent| pointed.set(pointed_at(&event, &state)))
    });
    let onpointerleave = use_callback(pointed.setter(), |_, to| to.set(Pointed::default()));
    let (side, onkeydown) = use_side(state);
    let beside = shows_both.then_some(*pointed);
    let options = Options {
        marked: beside.and_then(|pointed| pointed.node).or(props.options.marked),
        side: *side,
        reduced_motion: browser::reduced_motion(),
        ..props.options.clone()
    };
    let cluster_is_in_front = state.stage.front() == View::Cluster;
    let has_cluster = shows_both || cluster_is_in_front && shown != View::Timing;
    let runs = state.second_run().map(|_| match is_crowd(&state.show().run) {
        true => "has-two-runs has-crowds",
        false => "has-two-runs",
    });
    let class = classes!(
        "stage",
        "has-pictures",
        has_cluster.then_some("cluster-stage"),
        shows_both.then_some("has-both"),
        (shown == View::Steps).then_some("shows-steps"),
    );
    translatable(html! {
        <div
            {class}
            ref={stage}
            data-run-hash={format!("{:016x}", state.show().hash())}
            data-step={state.show().step(state.head()).to_string()}
            data-event={state.head().event.map(|e| e.to_string())}
            {onpointerover}
            {onpointerleave}
            {onkeydown}
        >
            <div class="stage-ruler" ref={ruler} />
            if has_cluster && !props.is_bare && offers_partition(state, &options) {
                { network_buttons(page, animation, &side) }
            }
            if !props.is_bare {
                { tabs.view(&on_choice) }
            }
            if has_cluster {
                <div class={classes!("cluster-scroll", runs)} id={cluster_is_in_front.then_some("stage")} tabindex="-1">
                    <MovingCluster {page} {animation} options={options.clone()} on_side={side.setter()} />
                </div>
            }
            if shown == View::Timing {
                <TimingPicture {page} nodes={nodes.clone()} {animation} />
            } else if shows_both || !has_cluster {
                <Diagram {state} {to} nodes={nodes.clone()} {animation} {beside} invited={options.invited} has_client_buttons={!is_first_story} />
            }
            if shown == View::Steps {
                { steps(state, &options) }
            }
        </div>
    })
}

/// The side of a partition while the learner chooses it, and the handler with which Escape ends
/// that. So does any change of the run, and time that starts.
#[hook]
fn use_side(state: &State) -> (UseStateHandle<Option<Side>>, Option<Callback<KeyboardEvent>>) {
    let side = use_state_eq(|| None);
    let (ended, escaped) = (side.setter(), side.setter());
    let run = (Shared(state.show().run.clone()), state.stage.front(), state.story.slide());
    use_effect_with(run, move |_| ended.set(None));
    let ended = side.setter();
    use_effect_with(state.playback().playing, move |plays| {
        if *plays {
            ended.set(None);
        }
    });
    let on_key = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            escaped.set(None);
            browser::keep_focus(PARTITION_ID);
        }
    });
    (side.clone(), side.map(|_| on_key))
}

fn offers_partition(state: &State, options: &Options) -> bool {
    matches!(options.controls, Controls::Usual | Controls::All)
        && !options.is_only_shown
        && !is_crowd(&state.show().run)
        && state.second_run().is_none()
}

/// Whether the stage has room for both pictures. The state hears of it, so that a hidden diagram is
/// not laid out.
#[hook]
fn use_room(stage: &NodeRef, ruler: &NodeRef, page: &StateProps) -> bool {
    let StateProps { state, to } = page;
    let (width, scale) = (use_width(stage), use_width(ruler));
    let fits = match (width * 100).checked_div(scale).filter(|width| *width > 0) {
        Some(width) => width >= ROOM_FOR_BOTH,
        // Until the stage is measured, this guess spares a flicker.
        None => browser::has_layout(Layout::Wide) && !state.workbench.is_open(),
    };
    use_effect_with((fits, state.stage.has_room_for_both(), to.clone()), |(fits, known, to)| {
        if *known != Some(*fits) {
            to.dispatch(Action::Stage(StageAction::RoomForBoth(*fits)));
        }
    });
    fits
}

/// The node or message under the pointer, in either picture.
fn pointed_at(event: &PointerEvent, state: &State) -> Pointed {
    let number = |selector: &str, attribute: &str| {
        let element = event.target_dyn_into::<Element>()?.closest(selector).ok()??;
        element.get_attribute(attribute)?.rsplit(' ').next()?.parse::<u32>().ok()
    };
    let record = &state.show().run.record;
    let message = number("[data-stop^=message]", "data-stop")
        .filter(|id| (*id as usize) < record.messages.len());
    let mark =
        number("g[data-event]", "data-event").filter(|id| (*id as usize) < record.events.len());
    let row =
        number("[data-row]", "data-row").and_then(|row| state.story_rows().text_of(row as usize));
    let call =
        row.and_then(|row| row.exchanges.first()).and_then(|call| call.request.or(call.reply));
    let mark = mark.or(call.map(|id| record.sending(id).0));
    let node = number("[data-node]", "data-node").map(|node| ProcId(node as u16));
    Pointed {
        node: node.or(mark.map(|event| record.event(EventId(event)).node)),
        event: message.map(|id| record.sending(MsgId(id)).0).or(mark),
    }
}
