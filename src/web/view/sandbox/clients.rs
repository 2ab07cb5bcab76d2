//! The list of clients: when each starts, and whether it has a program of its own.

use lockscope_lesson::sandbox::{Client, MOST_CLIENTS};
use lockscope_state::strings;
use yew::prelude::*;

use super::draft::Draft;
use crate::view::editor::with_code;
use crate::view::seconds_field::SecondsField;
use crate::view::widgets::{button, toggle};

/// All clients, and the buttons that add and remove one.
pub fn clients(draft: &Draft) -> Html {
    let count = draft.setup.clients.len();
    let add = draft.running(|setup, _, _| setup.add_client());
    // Faults name clients by their letters, so only the last client can go.
    let remove = draft.running(|setup, _, _| drop(setup.clients.pop()));
    html! {
        <details class="setup-part">
            <summary><h2>{ strings::SWEEP_CLIENTS }</h2></summary>
            for index in 0..count {
                { client(draft, index) }
            }
            <p class="quiet">{ with_code(strings::INPUTS) }</p>
            <p class="acts">
                if count < MOST_CLIENTS {
                    { button("plain", add, strings::ADD_CLIENT) }
                }
                if count > 1 {
                    <button type="button" class="quietly" onclick={remove}>
                        { strings::REMOVE }{ " " }{ strings::client(Client::letter(count - 1)) }
                    </button>
                }
            </p>
        </details>
    }
}

fn client(draft: &Draft, index: usize) -> Html {
    let (client, name) = (&draft.setup.clients[index], strings::client(Client::letter(index)));
    let start = draft.running(move |setup, _, start| setup.clients[index].start = start);
    let has_own = index > 0 && client.program.is_some();
    let switch = draft.running(move |setup, _, _| {
        setup.clients[index].program = (!has_own).then(|| setup.program(0).into());
    });
    html! {
        <div class="client-row" role="group" aria-label={name.clone()}>
            <label>
                <b>{ Client::letter(index).to_string() }</b>
                { " " }
                { strings::STARTS_AT }
                <SecondsField least="0" value={client.start} on_change={start} />
                { "s" }
            </label>
            if index > 0 {
                { toggle(strings::OWN_PROGRAM, has_own, switch) }
            }
        </div>
    }
}
