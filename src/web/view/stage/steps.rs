//! The algorithm's steps. They are in the panel, and on a phone under a tab of their own.

use lockscope_cluster::Options;
use lockscope_diagram::Element;
use lockscope_state::State;
use yew::prelude::*;

use crate::browser::svg_nodes::node;
use crate::view::terms::with_terms_of;
use crate::view::translation::translatable;

/// The list, with the clients where they are now. It describes one whole run, so it stays away from
/// a second run, a sweep, and one node's perspective.
pub fn steps(state: &State, options: &Options) -> Html {
    if state.second_run().is_some()
        || state.shown_sweep().is_some()
        || state.workbench.selection().perspective.is_some()
    {
        return html! {};
    }
    html! {
        if let Some(markup) = state.show().cluster().steps(state.head().moment(), options) {
            <Steps {markup} system={state.show().run.compiled.scenario.system.clone()} />
        }
    }
}

#[derive(Properties, PartialEq)]
struct StepsProps {
    markup: Element,
    system: String,
}

/// Most events move no badge, and Yew then skips this component.
#[component]
fn Steps(props: &StepsProps) -> Html {
    translatable(with_terms_of(&props.system, node(&props.markup)))
}
