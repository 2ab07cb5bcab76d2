//! The dialog that compares two runs: their divergence, diagrams, verdicts and differing metrics.

use lockscope_narrate::{Ending, isolated};
use lockscope_state::action::SearchAction;
use lockscope_state::workbench::Comparison;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use super::frame::{Dialog, picture_width};
use crate::browser::dispatch::{Dispatcher, Shared, on_click};
use crate::browser::svg_nodes::node;
use crate::view::widgets::{named_button, tone};

#[derive(Properties, PartialEq)]
pub struct ComparisonProps {
    pub comparison: Shared<Comparison>,
    pub to: Dispatcher,
}

#[component]
pub fn ComparisonDialog(props: &ComparisonProps) -> Html {
    let comparison = &props.comparison;
    let pictures = use_memo(comparison.clone(), |comparison| comparison.pictures(picture_width()));
    let on_close = props.to.doing(Action::Search(SearchAction::Compare(None)));
    let sides = (0..2).map(|i| {
        let picture = pictures.as_ref().as_ref().and_then(|p| p.get(i)).map(node);
        side(props, i, picture)
    });
    html! {
        <Dialog title={comparison.title.clone()} class="edge-dialog versus-dialog" {on_close}>
            <div class="outcomes">
                for index in 0..2 {
                    <p>{ outcome(comparison, index) }</p>
                }
            </div>
            <p id="parting">{ isolated(&comparison.words()) }</p>
            <div class="edge versus">{ for sides }</div>
            if comparison.divergence.is_some() {
                <p class="quiet">{ strings::ABOVE_EQUAL }</p>
            }
            { figures(comparison) }
        </Dialog>
    }
}

/// A run's name above its short verdict.
fn outcome(comparison: &Comparison, index: usize) -> Html {
    let Some(side) = comparison.sides.get(index) else { return html! {} };
    let ending = comparison.runs().map(|runs| Ending::of(runs[index]));
    html! {
        <span class="run-outcome">
            { tone(ending.map(Ending::tone)) }
            <span>
                { isolated(&side.name) }
                if let Some(words) = comparison.outcome(index) {
                    { ": " }
                    <strong>{ isolated(&words) }</strong>
                }
            </span>
        </span>
    }
}

/// One of the two runs.
fn side(props: &ComparisonProps, index: usize, picture: Option<Html>) -> Html {
    let Some(side) = props.comparison.sides.get(index) else { return html! {} };
    let verdicts = props.comparison.verdicts();
    let verdict = verdicts.as_ref().and_then(|v| v.get(index));
    let onclick = on_click(&props.to, Action::Search(SearchAction::Side(index)));
    html! {
        <section class="edge-side" aria-label={side.name.clone()}>
            <div class="versus-head">
                <h3>{ outcome(&props.comparison, index) }</h3>
                { named_button("plain", strings::act_on(strings::WATCH_THIS_RUN, &side.name), onclick, strings::WATCH_THIS_RUN) }
            </div>
            <section
                class="edge-picture"
                tabindex="0"
                aria-label={strings::act_on(strings::PICTURE, &side.name)}
            >
                { picture }
            </section>
            if let Some(verdict) = verdict {
                <p class="quiet">{ isolated(&verdict.rest) }</p>
            }
        </section>
    }
}

/// The counts that differ, side by side.
fn figures(comparison: &Comparison) -> Html {
    if comparison.runs().is_none() {
        return html! {};
    }
    let figures = comparison.figures();
    if figures.is_empty() {
        return html! { <p class="quiet">{ strings::NO_FIGURE_DIFFERS }</p> };
    }

    html! {
        <table class="figures">
            <caption>{ strings::FIGURES_DIFFER }</caption>
            <thead>
                <tr>
                    <th scope="col">{ strings::FIGURE }</th>
                    for side in &comparison.sides {
                        <th scope="col">{ isolated(&side.name) }</th>
                    }
                </tr>
            </thead>
            <tbody>
                for (one, other) in &figures {
                    <tr>
                        <th scope="row">{ one.about }</th>
                        <td>{ one.text() }</td>
                        <td>{ other.text() }</td>
                    </tr>
                }
            </tbody>
        </table>
    }
}
