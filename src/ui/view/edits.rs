//! Controls for a run's edits: the edit list and its time fields.

use wasm_bindgen::JsCast;
use web_sys::{FocusEvent, HtmlInputElement, InputEvent, KeyboardEvent, MouseEvent, SubmitEvent};
use yew::{Callback, Html, component, props, use_node_ref};

use super::widgets::{Choice, ChoiceProps};
use crate::run::EditNumber;
use crate::ui::browser::component::part;
use crate::ui::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::ui::browser::html::html;
use crate::ui::state::action::{DragAction, EditAction, SearchAction};
use crate::ui::state::drag::in_seconds;
use crate::ui::state::model::Number;
use crate::ui::state::{Action, State, own_edits};
use crate::ui::{browser, strings};

/// The increments for buttons and arrow keys: 0.1 s, 1 s with Shift, and 1 ms with Alt.
const STEP: i64 = 100_000;
const LONG_STEP: i64 = 1_000_000;
const SHORT_STEP: i64 = 1_000;

/// Lists the current run's edits, with controls to change or remove each.
pub fn edits(props: &StateProps) -> Html {
    let (state, to) = (&props.state, &props.to);
    let items = (0..state.edits.len()).map(|i| item(state, to, i));
    let act = |word: &'static str, action: Action, able: bool| {
        let onclick = on_click(to, action);
        let off = (!able).then_some("true");
        html! { <button type="button" class="link" aria-disabled={off} {onclick}>{ word }</button> }
    };
    html! {
        <section class="edits" aria-labelledby="edits-title">
            <div class="panel-head">
                <h2 id="edits-title" tabindex="-1">{ strings::EDITS }</h2>
                <span class="pair">
                    { act(strings::UNDO, Action::Edit(EditAction::Undo), !state.editing.past.is_empty()) }
                    { act(strings::REDO, Action::Edit(EditAction::Redo), !state.editing.future.is_empty()) }
                </span>
            </div>
            if state.edits.is_empty() { <p class="quiet">{ strings::NO_EDITS }</p> }
            <ul>{ for items }</ul>
            { part::<Write>("write", props.clone()) }
        </section>
    }
}

/// Renders an edit's text and time fields. An edit with a duration also offers the threshold
/// search.
fn item(state: &State, to: &Dispatcher, index: usize) -> Html {
    let Some(edit) = state.edits.get(index) else { return html! {} };
    let own = own_edits(&state.lesson, state.variant);
    let sender = to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        sender.dispatch(Action::Edit(EditAction::Remove(index)));
        browser::focus("edits-title");
    });
    let numbers = state.show.numbers(index);
    let sought = numbers.iter().any(|n| n.0.span == EditNumber::Length);
    let fields = numbers.iter().map(|(number, _)| {
        field(state, to, *number, strings::number_word(number.span), number_id(*number))
    });
    html! {
        <li key={index}>
            <span>
                <code>{ edit }</code>
                if own.contains(edit) { <span class="quiet">{ " " }{ strings::FROM_LESSON }</span> }
                if state.show.run.unused_edits.contains(&index) {
                    <span class="quiet">{ " " }{ strings::NO_OCCASION }</span>
                }
            </span>
            <button type="button" class="remove" aria-label={strings::remove(edit)} title={strings::remove(edit)} {onclick}>
                <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden="true"><path d="M2 2l8 8M10 2l-8 8" /></svg>
            </button>
            if !numbers.is_empty() {
                <div class="numbers">
                    if sought {
                        <button type="button" class="plain seek" aria-haspopup="dialog" onclick={on_click(to, Action::Search(SearchAction::Threshold(Some(index))))}>
                            { strings::FIND }
                        </button>
                    }
                    { for fields }
                </div>
            }
        </li>
    }
}

/// The id of a number's field in the list.
pub(super) fn number_id(number: Number) -> String {
    format!("number-{}-{}", number.edit, strings::number_word(number.span))
}

/// The id of the run's first duration field, for the keyboard shortcut.
pub fn first_length(state: &State) -> Option<String> {
    let all = (0..state.edits.len()).flat_map(|i| state.show.numbers(i));
    let mut lengths = all.filter(|n| n.0.span == EditNumber::Length);
    lengths.next().map(|n| number_id(n.0))
}

/// A time field in seconds, between a decrement and an increment button.
pub(super) fn field(
    state: &State,
    to: &Dispatcher,
    number: Number,
    word: &'static str,
    id: String,
) -> Html {
    let label = state.label(number);
    let value = state.show.number(number).unwrap_or_default();
    let typed = state.editing.typed.as_ref().filter(|t| t.0 == number);
    let wrong = typed.is_some_and(|t| t.2);
    let shown = typed.map_or_else(|| in_seconds(value), |t| t.1.clone());
    let oninput = {
        let to = to.clone();
        Callback::from(move |event: InputEvent| {
            let field = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok());
            if let Some(field) = field {
                to.dispatch(Action::Drag(DragAction::Type(number, field.value())));
            }
        })
    };
    let onblur = {
        let to = to.clone();
        Callback::from(move |_: FocusEvent| to.dispatch(Action::Drag(DragAction::Enter(number))))
    };
    let onkeydown = {
        let to = to.clone();
        Callback::from(move |event: KeyboardEvent| {
            let action = match (event.key().as_str(), step(&event)) {
                ("Enter", _) => Action::Drag(DragAction::Enter(number)),
                ("Escape", _) => Action::Drag(DragAction::Type(number, in_seconds(value))),
                ("ArrowUp", step) => Action::Drag(DragAction::Nudge(number, step)),
                ("ArrowDown", step) => Action::Drag(DragAction::Nudge(number, -step)),
                _ => return,
            };
            event.prevent_default();
            to.dispatch(action);
        })
    };
    let button = |by: i64, name: String, path: &'static str| {
        html! {
            <button type="button" class="step" aria-label={name} onclick={on_click(to, Action::Drag(DragAction::Nudge(number, by)))}>
                <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden="true"><path d={path} /></svg>
            </button>
        }
    };
    let told = format!("{id}-wrong");
    html! {
        <div class="number">
            <label for={id.clone()}>{ word }</label>
            { button(-STEP, strings::less(&label), "M2 6h8") }
            <input type="text" inputmode="decimal" autocomplete="off" {id} value={shown} {oninput} {onblur} {onkeydown}
                aria-label={strings::in_seconds(&label)} aria-invalid={wrong.then_some("true")}
                aria-describedby={wrong.then(|| told.clone())} />
            { button(STEP, strings::more(&label), "M2 6h8M6 2v8") }
            <span class="unit" aria-hidden="true">{ "s" }</span>
            <div role="alert" id={told}>
                if wrong { <p class="wrong">{ strings::bad_number(number.span) }</p> }
            </div>
        </div>
    }
}

/// The increment for an arrow key and its modifiers.
pub(super) fn step(event: &KeyboardEvent) -> i64 {
    match (event.shift_key(), event.alt_key()) {
        (true, _) => LONG_STEP,
        (_, true) => SHORT_STEP,
        _ => STEP,
    }
}

/// The dropdown that selects one of the lesson's runs as a starting point.
pub fn runs(props: &StateProps) -> Html {
    let state = &props.state;
    // In a task, the learner must build the run.
    if state.lesson.variants.len() < 2 || state.tasks.level.is_some() {
        return html! {};
    }
    let to = props.to.clone();
    let on_choice = Callback::from(move |value: String| {
        if let Ok(index) = value.parse() {
            to.dispatch(Action::Edit(EditAction::Variant(index)));
        }
    });
    let nearest = state.show.variant;
    let exact = own_edits(&state.lesson, nearest) == state.edits;
    let variants = state.lesson.variants.iter().enumerate();
    let mut options: Vec<_> = variants.map(|(i, v)| (i.to_string(), v.title.clone())).collect();
    let mut value = nearest.to_string();
    if !exact {
        value = "own".into();
        options.push((value.clone(), strings::YOUR_OWN.into()));
    }
    part::<Choice>(
        "runs",
        props!(ChoiceProps { class: "runs", label: strings::RUN, options, value, on_choice }),
    )
}

#[component]
fn Write(props: &StateProps) -> Html {
    let input = use_node_ref();
    let (to, field) = (props.to.clone(), input.clone());
    let count = props.state.editing.past.len();
    // Keep the typed text until the edit is accepted. A link can also supply an invalid edit.
    let unread = props.state.editing.wrong.as_ref().map(|w| w.0.clone());
    yew::use_effect_with(count, move |_| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value(unread.as_deref().unwrap_or_default());
            if unread.is_some() {
                crate::ui::browser::reveal("write");
            }
        }
    });
    let field = input.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(field) = field.cast::<HtmlInputElement>() {
            to.dispatch(Action::Edit(EditAction::Add(field.value())));
        }
    });
    let wrong = props.state.editing.wrong.as_ref();
    html! {
        <form class="write" id="write" {onsubmit}>
            <label for="edit">{ strings::ADD_EDIT }</label>
            <div class="field">
                <input type="text" id="edit" ref={input} autocomplete="off" autocapitalize="off" spellcheck="false"
                    placeholder={strings::EDIT_EXAMPLE} aria-invalid={wrong.map(|_| "true")}
                    aria-describedby={wrong.map(|_| "edit-wrong")} />
                <button type="submit" class="plain">{ strings::ADD }</button>
            </div>
            <div role="alert" id="edit-wrong">
                if let Some((text, words)) = wrong {
                    <p class="wrong">
                        if !text.is_empty() { <code>{ text }</code>{ " · " } }
                        { words }
                    </p>
                }
            </div>
        </form>
    }
}
