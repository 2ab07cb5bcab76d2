//! Controls for a run's edits: the edit list and its time fields.

use lockscope_core::run::{Edit, EditNumber};
use lockscope_lesson::live;
use lockscope_narrate::isolated;
use lockscope_state::action::{DragAction, EditAction, TimingChange};
use lockscope_state::current_run::{Field, Number};
use lockscope_state::page::DialogKind;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::view::dialogs::frame::opener;
use crate::view::handlers::on_click_then;
use crate::view::homework::in_task::is_homework;
use crate::view::live_number::{STEP, number_field};
use crate::view::timing_chunk::{open_timing, shortest_pause_button};
use crate::view::widgets::{button, named_button};

/// Lists the run's faults, with controls to add, change and remove them. Fixes and the TTL have
/// controls of their own, which would move if they also joined this list.
pub fn faults(props: &StateProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let ttl = state.ttl().and_then(|(key, _)| live::edit_index(&state.show().run, key));
    let listed = |i: &usize| Some(*i) != ttl && !state.is_fix(&state.edits()[*i]);
    let items: Vec<_> =
        (0..state.edits().len()).filter(listed).map(|i| item(state, to, i)).collect();
    html! {
        <section class="panel faults" aria-labelledby="edits-title">
            <div class="panel-head">
                <h2 id="edits-title" tabindex="-1">{ strings::EDITS }</h2>
                { opener(to, DialogKind::Fault(None), strings::ADD_FAULT) }
            </div>
            if items.is_empty() {
                <p class="quiet">{ strings::NO_EDITS }</p>
            } else {
                <ul>{ for items }</ul>
            }
            // The search would solve some exercises.
            if !is_homework() {
                { shortest_pause_button(props) }
            }
        </section>
    }
}

/// Renders an edit's text and time fields. An edit with a duration also gets a button that opens
/// the timing diagram.
fn item(state: &State, to: &Dispatcher, index: usize) -> Html {
    let edit = &state.edit_in_words(index);
    let remove = Action::Edit(EditAction::Remove(index));
    let onclick = on_click_then(to, remove, || _ = browser::focus("edits-title"));
    let numbers = state.show().numbers(index);
    // The button below the list leads to the first pause.
    let first_pause = state.show().run.compiled.edits.iter().position(Edit::is_stop);
    let sought = !is_homework()
        && state.offers_timing()
        && Some(index) != first_pause
        && numbers.iter().any(|n| n.0.span == EditNumber::Length);
    let search = open_timing(to, TimingChange::ShowEdit(index));
    let time = |number: Number| {
        field(state, to, number, strings::number_word(number.span), number_id(number))
    };
    html! {
        <li key={index}>
            <span>
                { isolated(edit) }
                if state.show().run.unused_edits.contains(&index) {
                    <span class="quiet">{ " " }{ strings::NO_OCCASION }</span>
                }
            </span>
            <button
                type="button"
                class="remove"
                aria-label={strings::remove(edit)}
                title={strings::remove(edit)}
                {onclick}
            >
                { small_icon("M2 2l8 8M10 2l-8 8") }
            </button>
            if !numbers.is_empty() {
                <div class="numbers">
                    for (number, _) in &numbers {
                        { time(*number) }
                    }
                    if sought {
                        { button("quietly seek", search, strings::FIND) }
                    }
                </div>
            }
        </li>
    }
}

fn small_icon(path: &'static str) -> Html {
    html! { <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden="true"><path d={path} /></svg> }
}

/// The id of a number's field in the list.
pub fn number_id(number: Number) -> String {
    format!("number-{}-{}", number.edit, strings::number_word(number.span))
}

/// The id of the run's first duration field, for the keyboard shortcut.
pub fn first_length(state: &State) -> Option<String> {
    let all = (0..state.edits().len()).flat_map(|i| state.show().numbers(i));
    let mut lengths = all.filter(|n| n.0.span == EditNumber::Length);
    lengths.next().map(|n| number_id(n.0))
}

/// A time field in seconds, between a decrement and an increment button.
pub fn field(
    state: &State,
    to: &Dispatcher,
    number: Number,
    word: &'static str,
    id: String,
) -> Html {
    let label = state.label(number);
    let button = |by: i64, name: String, path: &'static str| {
        let onclick = on_click(to, Action::Drag(DragAction::Nudge(Field::Edit(number), by)));
        named_button("step", name, onclick, small_icon(path))
    };
    html! {
        <div class="number">
            <label for={id.clone()}>{ word }</label>
            { button(-STEP, strings::less(&label), "M2 6h8") }
            { number_field(state, to, Field::Edit(number), id) }
            { button(STEP, strings::more(&label), "M2 6h8M6 2v8") }
        </div>
    }
}
