//! The list of a client's steps, with the controls that change it.

use std::rc::Rc;

use lockscope_lesson::sandbox::{Client, Job, MOST_STEPS, PIECES, Setup, Step};
use lockscope_state::action::EditAction;
use lockscope_state::{Action, strings};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::seconds_field::seconds_field;
use crate::browser::dispatch::StateProps;
use crate::view::widgets::Choice;

const CROSS: &str = "M2 2l8 8M10 2l-8 8";
const UP: &str = "M6 11V1.5M2 5.5l4-4 4 4";

/// A callback that changes the setup, and keeps the faults.
pub fn changing<T>(props: &StateProps, change: impl Fn(&mut Setup, T) + 'static) -> Callback<T> {
    let StateProps { state, to } = props.clone();
    Callback::from(move |value| {
        let mut setup = state.setup();
        change(&mut setup, value);
        to.dispatch(Action::Edit(EditAction::Build(
            setup.to_string(),
            Rc::new(state.edits.clone()),
        )));
    })
}

/// The client with this index.
pub fn client(props: &StateProps, setup: &Setup, index: usize) -> Html {
    let (client, name) = (&setup.clients[index], strings::client(Client::letter(index)));
    let start = changing(props, move |setup, start| setup.clients[index].start = start);
    let steps =
        client.steps.iter().enumerate().map(|(place, step)| row(props, index, place, *step));
    let jobs = Job::ALL.map(|job| {
        let onclick =
            changing(props, move |setup, _: MouseEvent| setup.clients[index].steps = job.steps());
        html! {
            <button type="button" class="plain" {onclick}>{ strings::job_button(job) }</button>
        }
    });
    // Faults name clients by their letters, so only the last client can go.
    let is_removable = index > 0 && index + 1 == setup.clients.len();
    let remove = changing(props, |setup, _: MouseEvent| drop(setup.clients.pop()));
    html! {
        <div class="client" role="group" aria-label={name.clone()}>
            <div class="client-row">
                <h2>{ &name }</h2>
                <label>
                    { strings::STARTS_AT }
                    { seconds_field(None, "0", client.start, start) }
                    { "s" }
                </label>
                if is_removable {
                    { small_button(CROSS, strings::act_on(strings::REMOVE, &name), false, remove) }
                }
            </div>
            if client.steps.is_empty() {
                <p class="acts">
                    <span>{ strings::NO_STEPS }</span>
                    { for jobs }
                </p>
            } else {
                <ol>{ for steps }</ol>
            }
            if client.steps.len() < MOST_STEPS {
                { step_menu(props, index) }
            }
        </div>
    }
}

fn row(props: &StateProps, client: usize, place: usize, step: Step) -> Html {
    let title = &step.piece.title(client);
    let span = step.span.map(|span| {
        let change = changing(props, move |setup, span| {
            setup.clients[client].steps[place].span = Some(span)
        });
        html! {
            <>{ seconds_field(Some(strings::in_seconds(title)), "0.2", span, change) }{ "s" }</>
        }
    });
    let up = match place {
        0 => Callback::noop(),
        _ => changing(props, move |setup, event: MouseEvent| {
            setup.clients[client].steps.swap(place - 1, place);
            follow_upwards(&event);
        }),
    };
    let remove = changing(props, move |setup, _: MouseEvent| {
        setup.clients[client].steps.remove(place);
    });
    html! {
        <li class="client-row">
            <span>{ title }{ span }</span>
            { small_button(UP, strings::act_on(strings::MOVE_UP, title), place == 0, up) }
            { small_button(CROSS, strings::act_on(strings::REMOVE, title), false, remove) }
        </li>
    }
}

/// Moves the focus with the step, so that another press moves the same step.
fn follow_upwards(event: &MouseEvent) -> Option<()> {
    let above =
        event.target_dyn_into::<Element>()?.closest("li").ok()??.previous_element_sibling()?;
    above.query_selector("button").ok()??.dyn_into::<HtmlElement>().ok()?.focus().ok()
}

fn small_button(
    path: &'static str,
    name: String,
    is_off: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button
            type="button"
            class="remove"
            aria-label={name.clone()}
            title={name}
            aria-disabled={is_off.then_some("true")}
            {onclick}
        >
            <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden="true">
                <path d={path} />
            </svg>
        </button>
    }
}

fn step_menu(props: &StateProps, client: usize) -> Html {
    let pieces = PIECES.iter().map(|piece| {
        (piece.word.to_owned(), piece.title(client) + if piece.span.is_some() { " …" } else { "" })
    });
    let on_choice = changing(props, move |setup, word: String| {
        if let Some(piece) = PIECES.into_iter().find(|piece| piece.word == word) {
            setup.clients[client].add(Step::of(piece));
        }
    });
    let options: Vec<_> =
        [(String::new(), strings::ADD_STEP.into())].into_iter().chain(pieces).collect();
    html! { <Choice label={strings::ADD_STEP} unseen=true {options} value="" {on_choice} /> }
}
