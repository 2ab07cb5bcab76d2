//! The stage that shows a node's perspective in place of the diagram.

use lockscope_state::strings;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::perspective::perspective_view;
use super::selection::{chosen, corner};
use crate::browser::diagram_scroll::in_sight;
use crate::browser::dispatch::StateProps;
use crate::browser::use_width;

#[component]
pub fn PerspectiveStage(props: &StateProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let scroll = use_node_ref();
    let width = use_width(&scroll);
    // Draw only the visible range of a long run. Initially that range holds the latest
    // observations.
    let viewport = use_state_eq(|| None::<(i32, i32)>);
    let setter = viewport.setter();
    let onscroll = Callback::from(move |event: Event| {
        if let Some(element) = event.target_dyn_into::<HtmlElement>() {
            setter.set(Some(in_sight(element.scroll_top(), element.client_height())));
        }
    });
    let count = state.seen_so_far().map_or(0, <[_]>::len);
    let follows = scroll.clone();
    use_effect_with((count, width), move |_| {
        if let Some(scroll) = follows.cast::<HtmlElement>() {
            scroll.set_scroll_top(scroll.scroll_height());
        }
    });
    let step = state.show().step(state.head());
    html! {
        <div class="stage" data-step={step.to_string()}>
            <section
                class="stage-scroll"
                id="stage"
                ref={scroll}
                tabindex="0"
                {onscroll}
                aria-label={strings::DIAGRAM}
            >
                if width > 0 {
                    { perspective_view(state, to, width, *viewport) }
                }
            </section>
            { corner(to) }
            { chosen(props) }
        </div>
    }
}
