//! The names of the two pictures: tabs where one is shown, and titles where both are.

use lockscope_state::model::View;
use lockscope_state::strings;
use yew::prelude::*;

/// Each choice is one picture, or `None` for both. `has_room` offers both.
pub fn picture_tabs(
    shown: Option<View>,
    has_room: bool,
    on_choice: &Callback<Option<View>>,
) -> Html {
    let pictures = [(View::Cluster, strings::CLUSTER), (View::Diagram, strings::SEQUENCE_DIAGRAM)];
    let Some(shown) = shown else {
        return html! {
            <div class="picture-titles">
                for (view, name) in pictures {
                    <p>
                        <b>{ name }</b>
                        <button type="button" aria-label={strings::enlarge(name)} onclick={on_choice.reform(move |_| Some(view))}>
                            { strings::ENLARGE }
                        </button>
                    </p>
                }
            </div>
        };
    };
    html! {
        <div class="picture-tabs" role="group" aria-label={strings::PICTURE}>
            for (view, name) in pictures {
                <button
                    type="button"
                    id={format!("show-{}", view.word())}
                    aria-pressed={(view == shown).to_string()}
                    onclick={on_choice.reform(move |_| Some(view))}
                >
                    { name }
                </button>
            }
            if has_room {
                <button type="button" aria-pressed="false" onclick={on_choice.reform(|_| None)}>
                    { strings::BOTH_PICTURES }
                </button>
            }
        </div>
    }
}
