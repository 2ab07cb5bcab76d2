//! The threshold dialog: shows two runs side by side whose faults differ by one millisecond.

use lockscope_core::run::Run;
use lockscope_core::search::{Goal, Threshold};
use lockscope_core::sim::Micros;
use lockscope_narrate::{self as narrate, isolated};
use lockscope_state::action::{EditAction, SearchAction};
use lockscope_state::address::Route;
use lockscope_state::model::ThresholdResult;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::frame::{Dialog, picture_width};
use crate::browser;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps, on_click};
use crate::browser::svg_nodes::node;
use crate::view::widgets::tone;

#[derive(Properties, PartialEq)]
pub struct ThresholdProps {
    pub state: Shared<State>,
    pub to: Dispatcher,
    pub found: Shared<ThresholdResult>,
}

/// The button that starts the search, if the run or the lesson has a pause.
pub fn shortest_pause_button(props: &StateProps) -> Html {
    let onclick = on_click(&props.to, Action::Search(SearchAction::ShortestPause));
    html! {
        if props.state.run_with_pause().is_some() {
            <button type="button" class="link shortest-pause" aria-haspopup="dialog" {onclick}>
                { strings::FIND_SHORTEST_PAUSE }
            </button>
        }
    }
}

/// Shows both durations with their verdicts and diagrams, and buttons to open or share each run.
#[component]
pub fn ThresholdDialog(props: &ThresholdProps) -> Html {
    let found = &props.found;
    let told = use_state_eq(|| "");
    let pictures = use_memo(found.clone(), |found| found.pictures(picture_width()));
    let shut = props.to.clone();
    let on_close =
        Callback::from(move |()| shut.dispatch(Action::Search(SearchAction::Threshold(None))));
    let why = found.edge.as_ref().and_then(|edge| instead(edge.goal)).map(String::from);
    let why = why.or(found.fixed_up_to.map(strings::fix_holds));
    let borrowed = props.state.lesson.variants.get(found.variant).filter(|_| found.borrowed);
    let columns = |edge: &Threshold| {
        let both = [(false, edge.safe, &edge.safe_run), (true, edge.harmful, &edge.harmful_run)];
        let sides = both.into_iter().enumerate().rev().map(|(i, (harmful, length, run))| {
            let picture = pictures.as_ref().as_ref().and_then(|p| p.get(i)).map(node);
            side(props, harmful, length, run, picture, told.setter())
        });
        html! {
            <>
                if let Some(words) = narrate::lease_used(edge) {
                    <p>{ words }</p>
                }
                <div class="edge">
                    { for sides }
                </div>
                if let Some(words) = found.turned() {
                    <p class="turned">{ isolated(&words) }</p>
                }
            </>
        }
    };
    let stale = found.stale.as_ref().map(|stale| {
        strings::stale_from(stale.harmful, &narrate::headline(&stale.harmful_run).word)
    });
    html! {
        <Dialog title={found.heading()} class="edge-dialog" {on_close}>
            if let Some(words) = why {
                <p>{ words }</p>
            }
            if let Some(edge) = &found.edge {
                { columns(edge) }
            }
            if let Some(words) = stale {
                <p>{ isolated(&words) }</p>
            }
            <p class="quiet">
                if let Some(variant) = borrowed {
                    { strings::borrowed_run(&variant.title) }
                    { " " }
                }
                { strings::varied(&found.label, found.runs) }
            </p>
            <p role="status" class="quiet">{ *told }</p>
        </Dialog>
    }
}

/// One of the two runs.
fn side(
    props: &ThresholdProps,
    harmful: bool,
    length: Micros,
    run: &Run,
    picture: Option<Html>,
    told: UseStateSetter<&'static str>,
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
            <h3>
                { tone(Some(narrate::Ending::of(run).tone())) }
                <span>{ &length }{ ": " }{ isolated(&headline.word) }</span>
            </h3>
            <div class="acts">
                <button
                    type="button"
                    class="plain"
                    onclick={open}
                    aria-label={strings::act_on(strings::WATCH_THIS_RUN, &length)}
                >
                    { strings::WATCH_THIS_RUN }
                </button>
                <button
                    type="button"
                    class="plain"
                    onclick={copy}
                    aria-label={strings::act_on(strings::COPY_LINK, &length)}
                >
                    { strings::COPY_LINK }
                </button>
            </div>
            <section
                class="edge-picture"
                tabindex="0"
                aria-label={strings::act_on(strings::PICTURE, &length)}
            >
                { picture }
            </section>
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
