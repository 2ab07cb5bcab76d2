//! Selects an event: clicks on marks, the selection bar and the corner button.

use lockscope_cluster::{Act, RowFault};
use lockscope_core::sim::{EventId, MsgId};
use lockscope_diagram::{Mark, Point, hit};
use lockscope_narrate as narrate;
use lockscope_narrate::isolated;
use lockscope_state::action::{PlaybackAction, SelectAction};
use lockscope_state::workbench::Explanation;
use lockscope_state::{Action, State, strings};
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps, on_click};
use crate::view::evidence::badges;
use crate::view::handlers::on_click_then;
use crate::view::widgets::{button, icon, toggle_button};

/// The hit tolerance around a mark, in pixels.
const REACH: i32 = 14;

/// A click handler that dispatches a selection action.
pub fn on_select(to: &Dispatcher, see: SelectAction) -> Callback<MouseEvent> {
    act_and_keep_focus(to, Action::Select(see))
}

fn act_and_keep_focus(to: &Dispatcher, action: Action) -> Callback<MouseEvent> {
    on_click_then(to, action, || browser::keep_focus("stage"))
}

/// Converts a click to picture coordinates. `scale` is in per cent.
pub fn place(event: &MouseEvent, scale: i32, top: i32) -> Option<Point> {
    let picture = event.target_dyn_into::<Element>()?.closest("svg.picture").ok()??;
    let area = picture.get_bounding_client_rect();
    let (x, y) = (event.client_x() - area.left() as i32, event.client_y() - area.top() as i32);
    let scale = scale.max(1);
    Some(Point { x: x * 100 / scale, y: y * 100 / scale + top })
}

/// Selects the visible mark under a click.
pub fn selects<'m>(
    to: &Dispatcher,
    marks: impl Iterator<Item = &'m Mark>,
    at: Point,
    name: impl Fn(EventId) -> Option<u32>,
) {
    if let Some(event) = hit(marks, at, REACH).and_then(|mark| name(mark.event)) {
        to.dispatch(Action::Select(SelectAction::Event(event)));
    }
}

/// The diagram's click handler. Only past events are selectable.
pub fn on_diagram(state: &Shared<State>, to: &Dispatcher, scale: i32) -> Callback<MouseEvent> {
    let (state, to) = (state.clone(), to.clone());
    Callback::from(move |event: MouseEvent| {
        let picture = &state.show().picture;
        let Some(at) = place(&event, scale, picture.header_height) else { return };
        let (now, past) = (state.head().at, picture.y_of(state.head().at));
        let shown = picture.marks.iter().filter(|m| m.from <= now && m.bounds.top <= past);
        selects(&to, shown, at, |event| Some(event.0));
    })
}

const EYE: &str = "M2 10q8-8 16 0q-8 8-16 0M10 7.5a2.5 2.5 0 1 0 0 5a2.5 2.5 0 1 0 0-5M4 17 16 3";

/// The corner button above the time axis, which leaves a node's perspective.
pub fn corner(to: &Dispatcher) -> Html {
    let (name, see) = (strings::LIFT_FOG, SelectAction::Perspective(None));
    html! {
        <button
            type="button"
            class="corner"
            aria-label={name}
            title={name}
            onclick={on_select(to, see)}
        >
            { icon(EYE) }
        </button>
    }
}

/// Goes back to where the message leaves, holds it back there, and plays on.
fn hold(state: &State, to: &Dispatcher, id: MsgId) -> Callback<MouseEvent> {
    act_and_keep_focus(
        to,
        Action::Hand(Act::AtRow { fault: RowFault::Delay(id), plays: true }, state.head().at),
    )
}

/// The selection bar below the diagram.
pub fn chosen(StateProps { state, to }: &StateProps) -> Html {
    let message = state.chosen_message();
    let Some(event) = state.workbench.selection().chosen else { return html! {} };
    let words = state.event_told(event).unwrap_or_default();
    let at = state.show().time(event);
    let in_perspective = state.workbench.selection().perspective.is_some();
    let asked = matches!(&state.workbench.selection().asked, Some(Explanation::Event(why)) if why.event.0 == event);
    let go = on_click(to, Action::Playback(PlaybackAction::GoTo(Some(event))));
    html! {
        <section class="chosen" aria-label={strings::SELECTED_EVENT}>
            <p>
                if !in_perspective {
                    <span class="time">{ narrate::moment(at) }</span>
                    { " " }
                }
                { isolated(&words) }
                if !in_perspective {
                    { " " }
                    { badges(&state.show().run, EventId(event)) }
                }
            </p>
            <div class="acts">
                if let Some(id) = message {
                    { button("plain", hold(state, to, id), strings::DELAY_MESSAGE) }
                    { button("plain", act_and_keep_focus(to, Action::Hand(Act::Lose(id), state.head().at)), strings::LOSE_MESSAGE) }
                }
                if !in_perspective {
                    { toggle_button("plain", asked, on_select(to, SelectAction::Why(Some(event))), strings::ASK_WHY) }
                    if state.head().event != Some(event) {
                        { button("plain", go, strings::GO_THERE) }
                    }
                }
                { button("plain", on_select(to, SelectAction::Clear), strings::CLEAR) }
            </div>
        </section>
    }
}
