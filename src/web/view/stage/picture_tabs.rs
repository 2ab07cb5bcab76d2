//! The names of the pictures: tabs where one is shown, and titles where two are.

use crate::view::terms::with_terms_of;
use lockscope_state::model::View;
use lockscope_state::strings;
use yew::prelude::*;

const PICTURES: [(View, &str); 2] =
    [(View::Cluster, strings::CLUSTER), (View::Diagram, strings::SEQUENCE_DIAGRAM)];

/// What fills the stage.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Shown {
    One(View),
    Both,
    Timing,
    /// A phone has no room for the steps beside a picture.
    Steps,
}

impl Shown {
    /// The id of its tab.
    pub fn tab_id(self) -> &'static str {
        match self {
            Shown::One(View::Cluster) => "show-cluster",
            Shown::One(View::Diagram) => "show-diagram",
            Shown::Both => "show-both",
            Shown::Timing => "show-timing",
            Shown::Steps => "show-steps",
        }
    }
}

/// The row above the pictures. `third` is what it offers besides each picture alone.
pub fn picture_tabs(
    shown: Shown,
    third: Option<Shown>,
    has_timing: bool,
    on_choice: &Callback<Shown>,
) -> Html {
    let choose = |choice: Shown| on_choice.reform(move |_: MouseEvent| choice);
    if shown == Shown::Both {
        return html! {
            <div class="picture-titles">
                for (view, name) in PICTURES {
                    <p>
                        { with_terms_of("", name.into()) }
                        if view == View::Diagram {
                            { row_hint() }
                            if has_timing {
                                <button type="button" class="to-timing" id={Shown::Timing.tab_id()} onclick={choose(Shown::Timing)}>
                                    { strings::timing::TAB }
                                </button>
                            }
                        }
                        <button type="button" aria-label={strings::enlarge(name)} onclick={choose(Shown::One(view))}>
                            { strings::ENLARGE }
                        </button>
                    </p>
                }
            </div>
        };
    }
    let third = third.map(|choice| {
        (choice, if choice == Shown::Both { strings::BOTH_PICTURES } else { strings::frame::STEPS })
    });
    let tabs = PICTURES.into_iter().map(|(view, name)| (Shown::One(view), name));
    let tabs = tabs.chain(has_timing.then_some((Shown::Timing, strings::timing::TAB))).chain(third);
    html! {
        <div class="picture-tabs" role="group" aria-label={strings::PICTURE}>
            for (choice, name) in tabs {
                <button type="button" id={choice.tab_id()} aria-pressed={(choice == shown).to_string()} onclick={choose(choice)}>
                    { tab_name(name) }
                </button>
            }
            if shown == Shown::One(View::Diagram) {
                { row_hint() }
            }
        </div>
    }
}

/// Wraps all but the first word of a tab's label in a span that phones hide, so that four tabs fit.
fn tab_name(name: &'static str) -> Html {
    match name.find(' ').map(|space| name.split_at(space)) {
        Some((first, rest)) => html! { <>{ first }<span class="tab-rest">{ rest }</span></> },
        None => name.into(),
    }
}

fn row_hint() -> Html {
    html! { <span class="row-hint">{ strings::frame::PRESS_A_ROW }<span>{ strings::frame::TO_ADD_A_FAULT }</span></span> }
}
