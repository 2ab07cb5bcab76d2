//! The dialog that compares two runs: their divergence, diagrams, verdicts and differing metrics.

use lockscope_state::action::SearchAction;
use lockscope_state::model::Comparison;
use lockscope_state::{Action, State, strings};
use web_sys::MouseEvent;
use yew::{Callback, Html, Properties, component, use_memo};

use super::frame::{dialog, picture_width};
use crate::browser::component::part;
use crate::browser::dispatch::{Dispatcher, Shared};
use crate::browser::html::html;
use crate::browser::svg_nodes::node;
use crate::view::widgets::tone;

#[derive(Properties, PartialEq)]
struct Props {
    to: Dispatcher,
    comparison: Shared<Comparison>,
}

/// Renders the dialog while a comparison is open.
pub fn comparison_dialog(state: &Shared<State>, to: &Dispatcher) -> Option<Html> {
    let comparison = Shared(state.comparison.clone()?);
    Some(part::<ComparisonDialog>("beside", Props { to: to.clone(), comparison }))
}

#[component]
fn ComparisonDialog(props: &Props) -> Html {
    let comparison = &props.comparison;
    let pictures = use_memo(comparison.clone(), |comparison| comparison.pictures(picture_width()));
    let shut = props.to.clone();
    let on_close =
        Callback::from(move |()| shut.dispatch(Action::Search(SearchAction::Compare(None))));
    let sides = (0..2).map(|i| {
        let picture = pictures.as_ref().as_ref().and_then(|p| p.get(i)).map(node);
        side(props, i, picture)
    });
    let body = html! {
        <>
            <div class="outcomes">{ for (0..2).map(|i| html! { <p>{ outcome(comparison, i) }</p> }) }</div>
            <div class="edge versus">{ for sides }</div>
            <p class="turned" id="parting">{ comparison.words() }</p>
            if comparison.divergence.is_some() { <p class="quiet">{ strings::ABOVE_EQUAL }</p> }
            { figures(comparison) }
        </>
    };
    dialog(comparison.title.clone(), "edge-dialog versus-dialog", on_close, body)
}

/// A run's name above its short verdict.
fn outcome(comparison: &Comparison, index: usize) -> Html {
    let Some(side) = comparison.sides.get(index) else { return html! {} };
    let verdicts = comparison.verdicts();
    html! {
        <span class="run-outcome">
            { tone(verdicts.and_then(|both| Some(both.get(index)?.tone))) }
            <span>{ &side.name }
                if let Some(words) = comparison.outcome(index) { { ": " }<strong>{ words }</strong> }
            </span>
        </span>
    }
}

/// One of the two runs.
fn side(props: &Props, index: usize, picture: Option<Html>) -> Html {
    let Some(side) = props.comparison.sides.get(index) else { return html! {} };
    let verdicts = props.comparison.verdicts();
    let verdict = verdicts.as_ref().and_then(|v| v.get(index));
    let to = props.to.clone();
    let onclick =
        Callback::from(move |_: MouseEvent| to.dispatch(Action::Search(SearchAction::Side(index))));
    html! {
        <section class="edge-side" aria-label={side.name.clone()}>
            <div class="versus-head">
                <h3>{ outcome(&props.comparison, index) }</h3>
                <button type="button" class="plain" {onclick}
                    aria-label={strings::act_on(strings::WATCH_THIS_RUN, &side.name)}>{ strings::WATCH_THIS_RUN }</button>
            </div>
            <section class="edge-picture" tabindex="0" aria-label={strings::act_on(strings::PICTURE, &side.name)}>{ for picture }</section>
            if let Some(verdict) = verdict { <p class="quiet">{ &verdict.rest }</p> }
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
    let rows = figures.iter().map(|(one, other)| {
        html! { <tr><th scope="row">{ one.about }</th><td>{ one.text() }</td><td>{ other.text() }</td></tr> }
    });
    let heads = comparison.sides.iter().map(|s| html! { <th scope="col">{ &s.name }</th> });
    html! {
        <table class="figures">
            <caption>{ strings::FIGURES_DIFFER }</caption>
            <thead><tr><th scope="col">{ strings::FIGURE }</th>{ for heads }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}
