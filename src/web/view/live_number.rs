//! The field for a number of the run. The words, the picture and the list of edits all use it.

use lockscope_lesson::live::LiveValue;
use lockscope_state::action::{DragAction, PlaybackAction};
use lockscope_state::current_run::Field;
use lockscope_state::current_run::number_field::in_seconds;
use lockscope_state::{Action, State, strings};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::handlers::typed;
use crate::browser;
use crate::browser::dispatch::{Dispatcher, StateProps};

/// The increments of a duration in microseconds: 0.1 s, 1 s with Shift, and 1 ms with Alt.
pub(super) const STEP: i64 = 100_000;
const LONG_STEP: i64 = 1_000_000;
const SHORT_STEP: i64 = 1_000;
/// How far a pointer moves for one increment of a duration and of a count, in pixels.
const DURATION_PITCH: i32 = 2;
const COUNT_PITCH: i32 = 16;
/// A pointer that moves less than this many pixels clicks.
const DRAG_THRESHOLD: i32 = 6;

/// The field for `[12 s](live:NAME)` in a lesson's words. Empty if the run has no such number.
/// `unit` is the lesson's own word for seconds.
pub fn live_number(name: &str, unit: Option<&str>, props: &StateProps) -> Html {
    field_in(unit, &props.state, &props.to, Field::Live(name.into()), format!("live-{name}"))
}

/// A field that takes typing, arrow keys and a sideways drag.
pub(super) fn number_field(state: &State, to: &Dispatcher, field: Field, id: String) -> Html {
    field_in(None, state, to, field, id)
}

fn field_in(unit: Option<&str>, state: &State, to: &Dispatcher, field: Field, id: String) -> Html {
    let seconds = unit.unwrap_or("s").to_owned();
    let Some(value) = state.field_value(&field) else { return html! {} };
    let pending = state.current.editing().typed.as_ref().filter(|typed| typed.0 == field);
    let (typed, message) = (pending.map(|t| t.1.clone()), pending.and_then(|t| t.2.clone()));
    let label = state.field_label(&field);
    // The key keeps the focus from passing to another number in the same place.
    html! {
        <NumberField
            key={id.clone()}
            id={id.clone()}
            {field}
            {label}
            {value}
            {seconds}
            {typed}
            {message}
            {to}
        />
    }
}

/// The increment of a duration for an arrow key and its modifiers.
pub(super) fn step(event: &KeyboardEvent) -> i64 {
    match (event.shift_key(), event.alt_key()) {
        (true, _) => LONG_STEP,
        (_, true) => SHORT_STEP,
        _ => STEP,
    }
}

#[derive(Clone, Properties, PartialEq)]
struct FieldProps {
    id: String,
    field: Field,
    label: String,
    value: LiveValue,
    /// The unit of a duration.
    seconds: String,
    /// The text that is not applied yet.
    typed: Option<String>,
    /// Why the text was not applied.
    message: Option<String>,
    to: Dispatcher,
}

impl FieldProps {
    fn handler<E>(&self, handle: impl Fn(&FieldProps, E) + 'static) -> Callback<E> {
        let props = self.clone();
        Callback::from(move |event| handle(&props, event))
    }

    fn send(&self, action: DragAction) {
        self.to.dispatch(Action::Drag(action));
    }

    fn on_key(&self, event: KeyboardEvent) {
        // The page names Space as the key of the main button. Here it would erase the selected number.
        if event.key() == " " && self.typed.is_none() {
            event.prevent_default();
            return browser::press("main");
        }
        let field = self.field.clone();
        let step = if matches!(self.value, LiveValue::Count(_)) { 1 } else { step(&event) };
        self.send(match event.key().as_str() {
            "Enter" => DragAction::Enter(field),
            "Escape" => DragAction::Revert(field),
            "ArrowUp" => DragAction::Nudge(field, step),
            "ArrowDown" => DragAction::Nudge(field, -step),
            _ => return,
        });
        event.prevent_default();
        browser::reselect(self.id.clone());
    }

    fn on_blur(&self, event: FocusEvent) {
        if self.message.is_some() {
            self.send(DragAction::Revert(self.field.clone()));
        } else if self.typed.is_some() {
            self.send(DragAction::Enter(self.field.clone()));
            let next = event.related_target().and_then(|t| t.dyn_into::<Element>().ok());
            if let Some(next) = next.filter(|next| next.has_type::<HtmlInputElement>()) {
                browser::reselect(next.id());
            }
        }
    }

    fn on_drag(&self, press: &mut Press, x: i32) {
        press.dragged |= (x - press.x).abs() >= DRAG_THRESHOLD;
        let by = match press.value {
            LiveValue::Duration(_) => i64::from((x - press.x) / DURATION_PITCH) * STEP,
            LiveValue::Count(_) => i64::from((x - press.x) / COUNT_PITCH),
        };
        if press.dragged {
            self.send(DragAction::Tune(self.field.clone(), press.value.plus(by)));
        }
    }
}

/// Where a pointer went down on the field, and the value at that time.
#[derive(Clone, Copy)]
struct Press {
    x: i32,
    value: LiveValue,
    dragged: bool,
}

#[component]
fn NumberField(props: &FieldProps) -> Html {
    let last_press = use_mut_ref(|| None::<Press>);
    let press = last_press.clone();
    let onpointerdown = props.handler(move |props, event: PointerEvent| {
        // While the learner types, the pointer places the caret.
        let grabs = props.typed.is_none() && browser::capture_pointer(&event);
        let (x, value) = (event.client_x(), props.value);
        press.replace(grabs.then_some(Press { x, value, dragged: false }));
        if grabs {
            // The browser would select or drag the text.
            event.prevent_default();
        }
    });
    let press = last_press.clone();
    let onpointermove = props.handler(move |props, event: PointerEvent| {
        if let Some(press) = press.borrow_mut().as_mut().filter(|_| browser::has_pointer(&event)) {
            props.on_drag(press, event.client_x());
        }
    });
    let onlostpointercapture = props.handler(|props, _| props.send(DragAction::LetGo));
    let onclick = props.handler(move |props, _: MouseEvent| {
        if last_press.take().is_some_and(|press| !press.dragged) {
            browser::select(&props.id);
        }
    });
    let onfocus = props.handler(|props, event: FocusEvent| {
        event.target_unchecked_into::<HtmlInputElement>().select();
        props.to.dispatch(Action::Playback(PlaybackAction::Pause));
    });
    let oninput = props
        .handler(|props, event| props.send(DragAction::Type(props.field.clone(), typed(event))));
    let (number, unit, label) = match props.value {
        LiveValue::Duration(time) => {
            (in_seconds(time), &*props.seconds, strings::in_seconds(&props.label))
        }
        LiveValue::Count(count) => (count.to_string(), "", props.label.clone()),
    };
    let text = props.typed.clone().unwrap_or_else(|| number.clone());
    let style = format!("--digits:{}", text.chars().count().clamp(1, 9));
    let message_id = props.message.as_ref().map(|_| format!("{}-wrong", props.id));
    html! {
        <>
            <span
                class="number-field"
                {onpointerdown}
                {onpointermove}
                {onlostpointercapture}
                {onclick}
            >
                <input
                    type="text"
                    role="spinbutton"
                    inputmode="decimal"
                    autocomplete="off"
                    id={props.id.clone()}
                    value={text}
                    {style}
                    title={strings::FIELD_HINT}
                    aria-label={label}
                    aria-valuenow={number}
                    aria-invalid={props.message.is_some().then_some("true")}
                    aria-describedby={message_id.clone()}
                    {onfocus}
                    {oninput}
                    onblur={props.handler(FieldProps::on_blur)}
                    onkeydown={props.handler(FieldProps::on_key)}
                />
                <span class="unit" aria-hidden="true">{ unit }</span>
            </span>
            if let Some(message) = &props.message {
                <span class="number-message" role="alert" id={message_id}>{ message.as_str() }</span>
            }
        </>
    }
}
