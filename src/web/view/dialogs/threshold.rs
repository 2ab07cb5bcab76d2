//! The threshold dialog: shows two runs side by side whose faults differ by one millisecond.

use lockscope_core::run::Run;
use lockscope_core::search::Goal;
use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;
use lockscope_state::action::{EditAction, SearchAction};
use lockscope_state::address::Route;
use lockscope_state::model::ThresholdResult;
use lockscope_state::{Action, State, strings};
use web_sys::MouseEvent;
use yew::{Callback, Html, Properties, component, use_memo, use_state_eq};

use super::frame::{dialog, picture_width};
use crate::browser;
use crate::browser::component::part;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps, on_click};
use crate::browser::html::html;
use crate::browser::svg_nodes::node;
use crate::view::widgets::tone;

#[derive(Properties, PartialEq)]
struct Props {
    state: Shared<State>,
    to: Dispatcher,
    found: Shared<ThresholdResult>,
}

/// The button that starts the search, if the run or the lesson has a pause.
pub fn shortest_pause_button(props: &StateProps) -> Html {
    let onclick = on_click(&props.to, Action::Search(SearchAction::ShortestPause));
    html! {
        if props.state.run_with_pause().is_some() {
            <button type="button" class="link shortest-pause" aria-haspopup="dialog" {onclick}>{ strings::FIND_SHORTEST_PAUSE }</button>
        }
    }
}

/// Renders the dialog while a search result is open.
pub fn threshold_dialog(state: &Shared<State>, to: &Dispatcher) -> Html {
    let Some(found) = state.found.clone() else { return html! {} };
    part::<ThresholdDialog>(
        "found",
        Props { state: state.clone(), to: to.clone(), found: Shared(found) },
    )
}

/// Shows both durations with their verdicts and diagrams, and buttons to open or share each run.
#[component]
fn ThresholdDialog(props: &Props) -> Html {
    let found = &props.found;
    let told = use_state_eq(|| "");
    let pictures = use_memo(found.clone(), |found| found.pictures(picture_width()));
    let shut = props.to.clone();
    let on_close =
        Callback::from(move |()| shut.dispatch(Action::Search(SearchAction::Threshold(None))));
    let why = found.edge.as_ref().and_then(|edge| instead(edge.goal)).map(String::from);
    let why = why.or(found.fixed_up_to.map(strings::fix_holds));
    let borrowed = props.state.lesson.variants.get(found.variant).filter(|_| found.borrowed);
    let columns = found.edge.as_ref().map(|edge| {
        let both = [(false, edge.safe, &edge.safe_run), (true, edge.harmful, &edge.harmful_run)];
        let sides = both.into_iter().enumerate().rev().map(|(i, (harmful, length, run))| {
            let picture = pictures.as_ref().as_ref().and_then(|p| p.get(i)).map(node);
            side(props, harmful, length, run, picture, told.setter())
        });
        html! {
            <>
                if let Some(words) = narrate::lease_used(edge) { <p>{ words }</p> }
                <div class="edge">{ for sides }</div>
                if let Some(words) = found.turned() { <p class="turned">{ words }</p> }
            </>
        }
    });
    let stale = found.stale.as_ref().map(|stale| {
        let word = narrate::headline(&stale.harmful_run).word;
        html! { <p>{ strings::stale_from(stale.harmful, &word) }</p> }
    });
    let body = html! {
        <>
            if let Some(words) = why { <p>{ words }</p> }
            { for columns }
            { for stale }
            <p class="quiet">
                if let Some(variant) = borrowed { { strings::borrowed_run(&variant.title) }{ " " } }
                { strings::varied(&found.label, found.runs) }
            </p>
            <p role="status" class="quiet">{ *told }</p>
        </>
    };
    dialog(found.heading(), "edge-dialog", on_close, body)
}

/// One of the two runs.
fn side(
    props: &Props,
    harmful: bool,
    length: Micros,
    run: &Run,
    picture: Option<Html>,
    told: yew::UseStateSetter<&'static str>,
) -> Html {
    let length = narrate::span(length);
    let headline = narrate::headline(run);
    let place = props.found.place(harmful);
    let open = {
        let (to, place, variant) = (props.to.clone(), place.clone(), props.found.variant);
        Callback::from(move |_: MouseEvent| {
            if let Some((edits, event)) = place.clone() {
                to.dispatch(Action::Edit(EditAction::Open(variant, edits, event)));
            }
        })
    };
    let copy = {
        let (state, hash) =
            (State { variant: props.found.variant, ..(*props.state).clone() }, run.hash());
        Callback::from(move |_: MouseEvent| {
            let Some((edits, event)) = place.clone() else { return };
            let told = told.clone();
            let link = browser::site::url_of(&Route::to(&state, &edits, Some(event), hash));
            wasm_bindgen_futures::spawn_local(async move {
                let copied = browser::copy(link).await;
                told.set(if copied { strings::COPIED } else { strings::COPY_REFUSED });
            });
        })
    };
    html! {
        <section class="edge-side" data-length={length.clone()}>
            <h3>{ tone(Some(headline.tone)) }<span>{ &length }{ ": " }{ &headline.word }</span></h3>
            <div class="acts">
                <button type="button" class="plain" onclick={open} aria-label={strings::act_on(strings::WATCH_THIS_RUN, &length)}>{ strings::WATCH_THIS_RUN }</button>
                <button type="button" class="plain" onclick={copy} aria-label={strings::act_on(strings::COPY_LINK, &length)}>{ strings::COPY_LINK }</button>
            </div>
            <section class="edge-picture" tabindex="0" aria-label={strings::act_on(strings::PICTURE, &length)}>{ for picture }</section>
        </section>
    }
}

/// Describes the change at the threshold when that change is not harm.
fn instead(goal: Goal) -> Option<&'static str> {
    match goal {
        Goal::Harm => None,
        Goal::Rejected => Some(strings::YET_REJECTED),
        Goal::Stale => Some(strings::YET_STALE),
    }
}
