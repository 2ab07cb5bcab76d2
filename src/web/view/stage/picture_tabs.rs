//! The row above the pictures: the tabs that choose among them, and a hint at the sequence diagram.

use lockscope_state::stage::View;
use lockscope_state::strings;
use yew::prelude::*;

use crate::view::terms::with_terms_of;

/// The id of a picture's tab.
pub fn tab_id(choice: View) -> &'static str {
    match choice {
        View::Cluster => "show-cluster",
        View::Diagram => "show-diagram",
        View::Both => "show-both",
        View::Timing => "show-timing",
        View::Steps => "show-steps",
    }
}

fn name(choice: View) -> &'static str {
    match choice {
        View::Cluster => strings::CLUSTER,
        View::Diagram => strings::SEQUENCE_DIAGRAM,
        View::Both => strings::BOTH_PICTURES,
        View::Timing => strings::timing::TAB,
        View::Steps => strings::frame::STEPS,
    }
}

/// What the row offers.
pub struct PictureTabs {
    pub shown: View,
    /// `Both` or `Steps`, if the window offers one of them.
    pub extra: Option<View>,
    pub has_timing: bool,
    /// Whether to say that a press on a row adds a fault.
    pub invites_faults: bool,
}

impl PictureTabs {
    pub fn view(self, on_choice: &Callback<View>) -> Html {
        let offered = |choice| self.extra.filter(|extra| *extra == choice);
        let choices = [
            offered(View::Both),
            Some(View::Cluster),
            Some(View::Diagram),
            self.has_timing.then_some(View::Timing),
            offered(View::Steps),
        ];
        let has_diagram = matches!(self.shown, View::Both | View::Diagram);
        html! {
            <div class="picture-row">
                <div class="picture-tabs" role="group" aria-label={strings::PICTURE}>
                    for choice in choices.into_iter().flatten() {
                        <button
                            type="button"
                            key={tab_id(choice)}
                            id={tab_id(choice)}
                            aria-pressed={(choice == self.shown).to_string()}
                            onclick={on_choice.reform(move |_| choice)}
                        >
                            { tab_name(name(choice)) }
                        </button>
                    }
                </div>
                if has_diagram {
                    <p class="diagram-hints">
                        <span class="legend-hint">{ with_terms_of("", strings::LEGEND_HINT.into()) }</span>
                        if self.invites_faults {
                            <span class="row-hint">{ strings::frame::PRESS_A_ROW }<span>{ strings::frame::TO_ADD_A_FAULT }</span></span>
                        }
                    </p>
                }
            </div>
        }
    }
}

/// Wraps all but the first word of a tab's label in a span that phones hide, so that four tabs fit.
fn tab_name(name: &'static str) -> Html {
    match name.find(' ').map(|space| name.split_at(space)) {
        Some((first, rest)) => html! { <>{ first }<span class="tab-rest">{ rest }</span></> },
        None => name.into(),
    }
}
