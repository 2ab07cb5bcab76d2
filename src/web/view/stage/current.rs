//! Chooses what the stage shows.

use yew::prelude::*;

use super::cluster::ClusterStage;
use super::diagram::Diagram;
use crate::browser::animation::{Nodes, Player};
use crate::browser::dispatch::{Shared, StateProps};
use crate::view::workbench_chunk;

/// The stage: the cluster, the history, a part's sweep, or one node's perspective.
pub fn stage(props: &StateProps, nodes: &Nodes, player: Shared<Player>) -> Html {
    let StateProps { state, to } = props;
    let in_perspective = state.selection.perspective.is_some() && state.shows_tools();
    match workbench_chunk::loaded() {
        Some(chunk) if state.shown_sweep().is_some() => (chunk.sweep)(props),
        Some(chunk) if in_perspective => (chunk.perspective)(props),
        _ if state.cluster().is_some() => {
            html! { <ClusterStage page={props} nodes={nodes.clone()} {player} /> }
        }
        _ => html! { <Diagram {state} {to} nodes={nodes.clone()} {player} /> },
    }
}
