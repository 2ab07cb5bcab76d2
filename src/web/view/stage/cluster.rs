//! The stage's cluster while time runs, and a second run under it.

use std::rc::Rc;

use lockscope_cluster::{Act, Cluster, Moment, Options, Side};
use lockscope_core::sim::Micros;
use lockscope_narrate::{self as narrate, isolated};
use lockscope_state::Action;
use yew::prelude::*;

use crate::browser::animation::{Animation, use_frame_time};
use crate::browser::dispatch::{Shared, StateProps};
use crate::view::cluster::ClusterView;

#[derive(Properties, PartialEq)]
pub struct MovingProps {
    pub page: StateProps,
    pub animation: Shared<Animation>,
    pub options: Options,
    pub on_side: UseStateSetter<Option<Side>>,
}

/// The only part of the page that renders in every frame.
#[component]
pub fn MovingCluster(props: &MovingProps) -> Html {
    let StateProps { state, to } = &props.page;
    let at = use_frame_time(state, &props.animation);
    let uses = (to.clone(), props.animation.clone(), props.options.side, props.on_side.clone());
    let on_act = use_callback(uses, |act, (to, animation, side, on_side)| match act {
        Act::Choose(node) => on_side.set(side.map(|side| side.toggled(node))),
        _ => to.dispatch(Action::Hand(act, animation.now())),
    });
    let moment = Moment { event: state.head().event, at };
    let second = state.second_run();
    let other = use_memo(second.as_ref().map(|second| Shared(second.run.clone())), |run| {
        run.as_ref().map(|run| Shared(Rc::new(Cluster::of(run.0.clone()))))
    });
    let title = |side: usize| {
        let second = second.as_ref()?;
        let variant = &state.lesson().variants[second.variants[side]];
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
                cluster={Shared(state.show().cluster())}
                {moment}
                options={options.clone()}
                {on_act}
            />
            { title(1).unwrap_or_default() }
            if let Some((second, cluster)) = second.as_ref().zip(other.as_ref().clone()) {
                <ClusterView
                    {cluster}
                    moment={second.moment(moment)}
                    options={Options { is_only_shown: true, targets: Vec::new(), ..options.clone() }}
                    on_act={Callback::noop()}
                />
            }
        </>
    }
}
