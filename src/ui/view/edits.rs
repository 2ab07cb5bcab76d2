//! Controls for a run's edits: the edit list, time fields, and drag handles on the diagram.

use wasm_bindgen::JsCast;
use web_sys::{
    FocusEvent, HtmlElement, HtmlInputElement, InputEvent, KeyboardEvent, MouseEvent, PointerEvent,
    SubmitEvent,
};
use yew::{Callback, Html, UseStateHandle, component, props, use_node_ref};

use super::widgets::{Choice, ChoiceProps};
use crate::diagram::{Area, Mark, Shape};
use crate::run::EditNumber;
use crate::ui::browser::animation::{DragTarget, Player};
use crate::ui::browser::component::part;
use crate::ui::browser::dispatch::{Dispatcher, Shared, StateProps, on_click};
use crate::ui::browser::html::html;
use crate::ui::state::drag::{DragHandle, in_seconds, read};
use crate::ui::state::model::Number;
use crate::ui::state::{Action, State, own_edits};
use crate::ui::{browser, strings};

/// The id of the field that opens beside a drag handle.
const HANDLE_FIELD: &str = "grip-field";
/// The size of the hint, in pixels.
const HINT: (i32, i32) = (88, 16);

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
                    { act(strings::UNDO, Action::Undo, !state.past.is_empty()) }
                    { act(strings::REDO, Action::Redo, !state.future.is_empty()) }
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
        sender.dispatch(Action::Remove(index));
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
                        <button type="button" class="plain seek" aria-haspopup="dialog" onclick={on_click(to, Action::Find(Some(index)))}>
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
fn number_id(number: Number) -> String {
    format!("number-{}-{}", number.edit, strings::number_word(number.span))
}

/// The id of the run's first duration field, for the keyboard shortcut.
pub fn first_length(state: &State) -> Option<String> {
    let all = (0..state.edits.len()).flat_map(|i| state.show.numbers(i));
    let mut lengths = all.filter(|n| n.0.span == EditNumber::Length);
    lengths.next().map(|n| number_id(n.0))
}

/// A time field in seconds, between a decrement and an increment button.
fn field(state: &State, to: &Dispatcher, number: Number, word: &'static str, id: String) -> Html {
    let label = state.label(number);
    let value = state.show.number(number).unwrap_or_default();
    let typed = state.typed.as_ref().filter(|t| t.0 == number);
    let wrong = typed.is_some_and(|t| t.2);
    let shown = typed.map_or_else(|| in_seconds(value), |t| t.1.clone());
    let oninput = {
        let to = to.clone();
        Callback::from(move |event: InputEvent| {
            let field = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok());
            if let Some(field) = field {
                to.dispatch(Action::Type(number, field.value()));
            }
        })
    };
    let onblur = {
        let to = to.clone();
        Callback::from(move |_: FocusEvent| to.dispatch(Action::Enter(number)))
    };
    let onkeydown = {
        let to = to.clone();
        Callback::from(move |event: KeyboardEvent| {
            let action = match (event.key().as_str(), step(&event)) {
                ("Enter", _) => Action::Enter(number),
                ("Escape", _) => Action::Type(number, in_seconds(value)),
                ("ArrowUp", step) => Action::Nudge(number, step),
                ("ArrowDown", step) => Action::Nudge(number, -step),
                _ => return,
            };
            event.prevent_default();
            to.dispatch(action);
        })
    };
    let button = |by: i64, name: String, path: &'static str| {
        html! {
            <button type="button" class="step" aria-label={name} onclick={on_click(to, Action::Nudge(number, by))}>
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
fn step(event: &KeyboardEvent) -> i64 {
    match (event.shift_key(), event.alt_key()) {
        (true, _) => LONG_STEP,
        (_, true) => SHORT_STEP,
        _ => STEP,
    }
}

/// The drag handles that overlay the diagram: pause edges and the playhead.
///
/// The handles are HTML elements outside the SVG, because an image cannot contain controls.
pub fn drag_handles(
    state: &Shared<State>,
    to: &Dispatcher,
    player: &Shared<Player>,
    open: &UseStateHandle<Option<Number>>,
) -> Html {
    let header = state.show.picture.header_height;
    let all = state.drag_handles();
    let handles = all.iter().map(|handle| drag_handle(state, to, player, handle, open));
    let field = all.iter().find(|g| Some(g.number) == **open).map(|handle| {
        let style = format!("left:{}px;top:{}px", handle.point.x + 18, handle.point.y - header + 8);
        let (shut, own) = (open.setter(), handle_id(handle.number));
        // Invalid input keeps the field open, with its error message.
        let typed = state.typed.as_ref().filter(|t| t.0 == handle.number);
        let good = typed.is_none_or(|t| read(t.0, &t.1).is_some());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            let key = event.key();
            if key == "Escape" || key == "Enter" && good {
                shut.set(None);
                focus_later(own.clone());
            }
        });
        let (shut, own) = (open.setter(), handle_id(handle.number));
        let onclick = Callback::from(move |_: MouseEvent| {
            shut.set(None);
            focus_later(own.clone());
        });
        html! {
            <div key="field" class="grip-field" role="group" aria-label={state.label(handle.number)} {style} {onkeydown}>
                { field_here(state, to, handle.number) }
                <button type="button" class="link" {onclick}>{ strings::CLOSE }</button>
            </div>
        }
    });
    let now = {
        let (down, over, up) = (player.clone(), player.clone(), player.clone());
        let onpointerdown = Callback::from(move |event: PointerEvent| {
            if capture(&event) {
                down.take_hold(DragTarget::Now, 0, event.client_y());
            }
        });
        let onpointermove = Callback::from(move |event: PointerEvent| {
            over.pull(event.client_y(), false);
        });
        let onlostpointercapture = Callback::from(move |_: PointerEvent| {
            up.release();
        });
        // Keyboard and screen reader users have the scrubber instead.
        html! {
            <div key="now" class="now-grip" aria-hidden="true" ref={player.plate()}
                {onpointerdown} {onpointermove} {onlostpointercapture} />
        }
    };
    html! {
        <div class="grips" style={format!("width:{}px", state.show.picture.width)}>
            { now }
            { for handles }
            { for field }
        </div>
    }
}

/// Focuses an element after the pending render.
fn focus_later(id: String) {
    gloo_timers::callback::Timeout::new(0, move || {
        browser::focus(&id);
    })
    .forget();
}

fn handle_id(number: Number) -> String {
    format!("grip-{}", number_id(number))
}

fn field_here(state: &State, to: &Dispatcher, number: Number) -> Html {
    field(state, to, number, strings::number_word(number.span), HANDLE_FIELD.into())
}

/// Opens a handle's field on a click without a drag.
fn opens_field(
    number: Number,
    player: &Shared<Player>,
    open: &UseStateHandle<Option<Number>>,
) -> Callback<MouseEvent> {
    let (pressed, setter) = (player.clone(), open.setter());
    Callback::from(move |_: MouseEvent| {
        // Ignore the click that ends a drag.
        if !pressed.has_moved() {
            setter.set(Some(number));
            browser::select_soon(HANDLE_FIELD.into());
        }
    })
}

/// The drag handle on one pause edge.
fn drag_handle(
    state: &Shared<State>,
    to: &Dispatcher,
    player: &Shared<Player>,
    handle: &DragHandle,
    open: &UseStateHandle<Option<Number>>,
) -> Html {
    let DragHandle { number, point, length, .. } = *handle;
    let header = state.show.picture.header_height;
    let held = state.drag.as_ref().is_some_and(|h| h.number == number);
    let ends = number.span == EditNumber::Length;
    let (down, over, up) = (player.clone(), player.clone(), player.clone());
    let onpointerdown = Callback::from(move |event: PointerEvent| {
        if capture(&event) {
            down.take_hold(DragTarget::Edge(number), point.y, event.client_y());
        }
    });
    let onpointermove = Callback::from(move |event: PointerEvent| {
        over.pull(event.client_y(), event.shift_key());
    });
    let onlostpointercapture = Callback::from(move |_: PointerEvent| {
        up.release();
    });
    let onpointercancel = {
        // The system cancelled the pointer, so abort the drag instead of committing it.
        let (to, player) = (to.clone(), player.clone());
        Callback::from(move |_: PointerEvent| {
            player.forget();
            to.dispatch(Action::Cancel);
        })
    };
    let onclick = opens_field(number, player, open);
    let onkeydown = {
        let (to, player) = (to.clone(), player.clone());
        Callback::from(move |event: KeyboardEvent| {
            let action = match (event.key().as_str(), step(&event)) {
                ("ArrowDown" | "ArrowRight", step) => Action::Nudge(number, step),
                ("ArrowUp" | "ArrowLeft", step) => Action::Nudge(number, -step),
                ("Escape", _) => {
                    player.forget();
                    Action::Cancel
                }
                _ => return,
            };
            event.prevent_default();
            to.dispatch(action);
        })
    };
    let value = state.show.number(number).unwrap_or_default();
    let class = match (ends, held) {
        (true, true) => "grip grip-end held",
        (true, false) => "grip grip-end",
        (false, true) => "grip held",
        (false, false) => "grip",
    };
    let style = format!("left:{}px;top:{}px", point.x, point.y - header);
    let says = if ends { strings::paused_for(length) } else { strings::starts_at(value) };
    html! {
        <>
            <button type="button" key={number_id(number)} id={handle_id(number)} {class} {style}
                aria-label={strings::drag_handle(&state.label(number), value)}
                {onpointerdown} {onpointermove} {onpointercancel} {onlostpointercapture} {onclick} {onkeydown} />
            if held {
                <span key="says" class="grip-says" style={format!("left:{}px;top:{}px", point.x + 18, point.y - header - 12)}>{ says }</span>
            } else if ends {
                { hint(state, handle) }
            }
        </>
    }
}

/// Renders the drag hint in the first free spot near a handle.
fn hint(state: &State, handle: &DragHandle) -> Html {
    let picture = &state.show.picture;
    let places = [-24, -32, -42, 8, 20, 32].map(|off| {
        let (left, top) = (handle.point.x + 14, handle.point.y + off);
        Area { left, top, right: left + HINT.0, bottom: top + HINT.1 }
    });
    let past = || picture.marks.iter().filter(|m| m.from <= state.head.at);
    let meets = |mark: &Mark, area: &Area| match &mark.shape {
        Shape::Message { .. } => (area.top..area.bottom).any(|y| {
            let at = mark.shape.on_track(y);
            at.is_some_and(|p| area.left < p.x && p.x < area.right)
        }),
        Shape::Band { .. } | Shape::Tick { .. } => false,
        _ => mark.bounds.meets(area),
    };
    let free = places.iter().find(|a| a.right < picture.width && !past().any(|m| meets(m, a)));
    free.map_or_else(Html::default, |area| {
        let style = format!("left:{}px;top:{}px", area.left, area.top - picture.header_height);
        html! { <span key={strings::DRAG} class="grip-hint" aria-hidden="true" {style}>{ strings::DRAG }</span> }
    })
}

/// Captures the pointer for the pressed element, which has no children. Accepts only touch or the
/// primary button.
fn capture(event: &PointerEvent) -> bool {
    if event.button() != 0 {
        return false;
    }
    let target = event.target().and_then(|t| t.dyn_into::<HtmlElement>().ok());
    let Some(element) = target else { return false };
    let _ = element.focus();
    element.set_pointer_capture(event.pointer_id()).is_ok()
}

/// The dropdown that selects one of the lesson's runs as a starting point.
pub fn runs(props: &StateProps) -> Html {
    let state = &props.state;
    // In a task, the learner must build the run.
    if state.lesson.variants.len() < 2 || state.level.is_some() {
        return html! {};
    }
    let to = props.to.clone();
    let on_choice = Callback::from(move |value: String| {
        if let Ok(index) = value.parse() {
            to.dispatch(Action::Variant(index));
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
    let count = props.state.past.len();
    // Keep the typed text until the edit is accepted. A link can also supply an invalid edit.
    let unread = props.state.wrong.as_ref().map(|w| w.0.clone());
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
            to.dispatch(Action::Add(field.value()));
        }
    });
    let wrong = props.state.wrong.as_ref();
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
