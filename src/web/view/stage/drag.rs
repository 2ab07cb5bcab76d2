//! The drag handles on the edges of a pause in the diagram.

use lockscope_core::run::EditNumber;
use lockscope_diagram::{Area, Mark, Shape};
use lockscope_state::action::DragAction;
use lockscope_state::current_run::drag::DragHandle;
use lockscope_state::current_run::{Field, Number};
use lockscope_state::{Action, State, strings};
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser::animation::{Animation, DragTarget};
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::svg_nodes::placed_at;
use crate::browser::{self, pending};
use crate::view::live_number::step;
use crate::view::widgets::button;
use crate::view::workbench::edits::{field, number_id};
use crate::view::workbench_chunk::OpenNumber;

/// The id of the field that opens beside a drag handle.
const HANDLE_FIELD: &str = "grip-field";

/// The size of the hint, in pixels.
const HINT: (i32, i32) = (88, 16);

/// The drag handles that overlay the diagram: pause edges and the playhead.
///
/// The handles are HTML elements outside the SVG, because an image cannot contain controls.
pub fn drag_handles(
    StateProps { state, to }: &StateProps,
    animation: &Shared<Animation>,
    open: &OpenNumber,
) -> Html {
    let all = state.drag_handles();
    html! {
        <div class="grips">
            { playhead_handle(animation) }
            for handle in &all {
                { drag_handle(state, to, animation, handle, open) }
            }
            if let Some(handle) = all.iter().find(|handle| Some(handle.number) == **open) {
                { handle_field(state, to, handle, open) }
            }
        </div>
    }
}

/// The drag handle on the playhead.
fn playhead_handle(animation: &Shared<Animation>) -> Html {
    let [onpointerdown, onpointermove, onlostpointercapture] =
        dragging(animation, DragTarget::Now, 0);
    // Keyboard and screen reader users have the time line instead.
    html! {
        <div
            class="now-grip"
            aria-hidden="true"
            ref={animation.plate()}
            {onpointerdown}
            {onpointermove}
            {onlostpointercapture}
        />
    }
}

/// The field that opens beside a handle.
fn handle_field(state: &State, to: &Dispatcher, handle: &DragHandle, open: &OpenNumber) -> Html {
    let header = state.show().picture.header_height;
    let style = placed_at(handle.point.x + 18, handle.point.y - header + 8);
    let (shut, own) = (open.setter(), handle_id(handle.number));
    let close = Callback::from(move |()| {
        shut.set(None);
        // The handle takes the focus back after the pending render.
        let own = own.clone();
        pending::after("focus", 0, move || _ = browser::focus(&own)).forget();
    });
    let onclick = close.reform(|_: MouseEvent| ());
    // Invalid input keeps the field open, with its error message.
    let typed =
        state.current.editing().typed.as_ref().filter(|t| t.0 == Field::Edit(handle.number));
    let good = typed.is_none_or(|t| state.read_field(&t.0, &t.1).is_ok());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let key = event.key();
        if key == "Escape" || key == "Enter" && good {
            close.emit(());
        }
    });
    let word = strings::number_word(handle.number.span);
    html! {
        <div
            class="grip-field"
            role="group"
            aria-label={state.label(handle.number)}
            {style}
            {onkeydown}
        >
            { field(state, to, handle.number, word, HANDLE_FIELD.into()) }
            { button("quietly", onclick, strings::CLOSE) }
        </div>
    }
}

fn handle_id(number: Number) -> String {
    format!("grip-{}", number_id(number))
}

/// Opens a handle's field on a click without a drag.
fn opens_field(
    number: Number,
    animation: &Shared<Animation>,
    open: &OpenNumber,
) -> Callback<MouseEvent> {
    let (pressed, setter) = (animation.clone(), open.setter());
    Callback::from(move |_: MouseEvent| {
        // Ignore the click that ends a drag.
        if !pressed.has_moved() {
            setter.set(Some(number));
            browser::select_soon(HANDLE_FIELD.into());
        }
    })
}

/// Moves an edge with the arrow keys. Escape cancels a drag.
fn on_key(
    number: Number,
    to: &Dispatcher,
    animation: &Shared<Animation>,
) -> Callback<KeyboardEvent> {
    let (to, animation) = (to.clone(), animation.clone());
    Callback::from(move |event: KeyboardEvent| {
        let nudge = |by| to.dispatch(Action::Drag(DragAction::Nudge(Field::Edit(number), by)));
        match event.key().as_str() {
            "ArrowDown" | "ArrowRight" => nudge(step(&event)),
            "ArrowUp" | "ArrowLeft" => nudge(-step(&event)),
            "Escape" => animation.cancel(),
            _ => return,
        }
        event.prevent_default();
    })
}

/// The drag handle on one pause edge.
fn drag_handle(
    state: &Shared<State>,
    to: &Dispatcher,
    animation: &Shared<Animation>,
    handle: &DragHandle,
    open: &OpenNumber,
) -> Html {
    let DragHandle { number, point, length, .. } = *handle;
    let header = state.show().picture.header_height;
    let held = state.current.editing().drag.as_ref().is_some_and(|h| h.number == number);
    let ends = number.span == EditNumber::Length;
    let [onpointerdown, onpointermove, onlostpointercapture] =
        dragging(animation, DragTarget::Edge(number), point.y);
    // The system cancelled the pointer, so abort the drag instead of committing it.
    let cancelled = animation.clone();
    let onpointercancel = move |_| cancelled.cancel();
    let onclick = opens_field(number, animation, open);
    let onkeydown = on_key(number, to, animation);
    let value = state.show().number(number).unwrap_or_default();
    let class = classes!("grip", ends.then_some("grip-end"), held.then_some("held"));
    let style = placed_at(point.x, point.y - header);
    let says = if ends { strings::paused_for(length) } else { strings::starts_at(value) };
    html! {
        <key={number_id(number)}>
            <button
                type="button"
                id={handle_id(number)}
                {class}
                {style}
                aria-label={strings::drag_handle(&state.label(number), value)}
                {onpointerdown}
                {onpointermove}
                {onpointercancel}
                {onlostpointercapture}
                {onclick}
                {onkeydown}
            />
            if held {
                <span class="grip-says" style={placed_at(point.x + 18, point.y - header - 12)}>
                    { says }
                </span>
            } else if ends {
                { hint(state, handle) }
            }
        </>
    }
}

/// Renders the drag hint in the first free spot near a handle.
fn hint(state: &State, handle: &DragHandle) -> Html {
    let picture = &state.show().picture;
    let places = [-24, -32, -42, 8, 20, 32].map(|off| {
        let (left, top) = (handle.point.x + 14, handle.point.y + off);
        Area { left, top, right: left + HINT.0, bottom: top + HINT.1 }
    });
    let past = || picture.marks.iter().filter(|m| m.from <= state.head().at);
    let meets = |mark: &Mark, area: &Area| match &mark.shape {
        Shape::Message { .. } => (area.top..area.bottom).any(|y| {
            let at = mark.shape.on_track(y);
            at.is_some_and(|p| area.left < p.x && p.x < area.right)
        }),
        Shape::Band { .. } | Shape::Tick { .. } => false,
        _ => mark.bounds.meets(area),
    };
    let free = places.iter().find(|a| a.right < picture.width && !past().any(|m| meets(m, a)));
    let Some(area) = free else { return html! {} };
    let style = placed_at(area.left, area.top - picture.header_height);
    html! { <span class="grip-hint" aria-hidden="true" {style}>{ strings::DRAG }</span> }
}

/// The handlers for a pointer that takes hold of a handle at the height `y`, moves it and lets go.
fn dragging(
    animation: &Shared<Animation>,
    target: DragTarget,
    y: i32,
) -> [Callback<PointerEvent>; 3] {
    let (down, over, up) = (animation.clone(), animation.clone(), animation.clone());
    let take_hold = move |event: PointerEvent| {
        let _ = event.target_unchecked_into::<HtmlElement>().focus();
        if browser::capture_pointer(&event) {
            down.take_hold(target, y, event.client_y());
        }
    };
    let is_edge = matches!(target, DragTarget::Edge(_));
    let pull = move |event: PointerEvent| over.pull(event.client_y(), is_edge && event.shift_key());
    [take_hold.into(), pull.into(), Callback::from(move |_| up.release())]
}
