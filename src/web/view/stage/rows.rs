//! The rows of the sequence diagram as buttons and as a list, and the hints at rows that are out of sight.

use std::rc::Rc;

use lockscope_diagram::Area;
use lockscope_narrate::isolated;
use lockscope_state::action::PlaybackAction;
use lockscope_state::{Action, State, strings};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::row_menu::{PressedRow, RowMenu};
use crate::browser::dispatch::{Shared, StateProps};
use crate::browser::svg_nodes::placed;

/// A longer list would slow each step. Going back in time gives the earlier rows.
const MOST_LISTED: usize = 200;
/// WCAG's least size of a target.
pub const LEAST_HEIGHT: i32 = 24;

#[derive(PartialEq, Properties)]
pub struct RowsProps {
    pub page: StateProps,
    /// The vertical range that is drawn.
    pub stretch: (i32, i32),
}

/// What a learner can do with the rows. The workbench selects events instead of opening a menu.
#[component]
pub fn Rows(RowsProps { page, stretch }: &RowsProps) -> Html {
    let (state, pressed) = (&page.state, use_state(|| None::<PressedRow>));
    // The list stays as it is while time runs, so that a screen reader keeps its place.
    let at_rest = use_mut_ref(|| state.clone());
    let has_gone_back = state.head().at < at_rest.borrow().head().at;
    if !state.playback().playing
        || has_gone_back
        || !Rc::ptr_eq(state.lesson(), at_rest.borrow().lesson())
    {
        at_rest.replace(state.clone());
    }
    let (shown, open, close) = (page.clone(), pressed.setter(), pressed.setter());
    let onclick = move |event: MouseEvent| {
        let Some(row) = PressedRow::of(&shown.state, &event) else { return };
        open.set(Some(row));
        if shown.state.playback().playing {
            shown.to.dispatch(Action::Playback(PlaybackAction::Pause));
        }
    };
    let listed = at_rest.borrow().clone();
    html! {
        <>
            if !state.shows_tools() {
                <div class="row-buttons" role="toolbar" aria-orientation="vertical" aria-label={strings::frame::ROW_BUTTONS} {onclick} onkeydown={move_focus}>
                    if state.playback().playing {
                        { past_rows(state) }
                    } else {
                        { buttons(state, *stretch) }
                    }
                </div>
            }
            if let Some(row) = (*pressed).clone().filter(|_| !state.playback().playing) {
                <RowMenu {page} {row} on_close={move |()| close.set(None)} />
            }
            <RowList state={listed} />
        </>
    }
}

/// While time runs, one surface over all rows so far takes the presses. Buttons would slow each frame.
fn past_rows(state: &State) -> Html {
    let picture = &state.show().picture;
    let (top, bottom) = (picture.header_height, picture.y_of(state.head().at));
    html! { <div style={placed(Area { left: 0, top, right: picture.width, bottom }, top)} /> }
}

/// An invisible button over each row between two heights. The Tab key reaches only the newest one.
fn buttons(state: &State, (top, bottom): (i32, i32)) -> Html {
    let (rows, pending) = (state.story_rows(), state.pending_events());
    let mut buttons = Vec::new();
    for text in rows.texts.iter().rev() {
        let Some(area) = rows.area_of(text).filter(|area| (top..bottom).contains(&area.top)) else {
            continue;
        };
        let Some(words) = text.words(state.head().at, &pending) else { continue };
        let area = Area {
            top: area.top.min(area.bottom - LEAST_HEIGHT),
            left: area.left.max(0),
            right: area.right.min(state.show().picture.width),
            ..area
        };
        buttons.push(html! {
            <button
                type="button"
                key={text.row}
                style={placed(area, state.show().picture.header_height)}
                tabindex={if buttons.is_empty() { "0" } else { "-1" }}
                aria-label={isolated(words)}
                aria-haspopup="dialog"
                data-row={text.row.to_string()}
            />
        });
    }
    buttons.into_iter().rev().collect()
}

/// Lets the arrow keys go from one row's button to the next.
fn move_focus(event: KeyboardEvent) {
    let button = event.target_unchecked_into::<Element>();
    let next = match event.key().as_str() {
        "ArrowUp" => button.previous_element_sibling(),
        "ArrowDown" => button.next_element_sibling(),
        _ => return,
    };
    // Past the last button the key scrolls, which draws further rows.
    if let Some(next) = next {
        event.prevent_default();
        let _ = next.unchecked_into::<HtmlElement>().focus();
    }
}

#[derive(PartialEq, Properties)]
struct ListProps {
    state: Shared<State>,
}

/// The rows so far, for a screen reader.
#[component]
fn RowList(ListProps { state }: &ListProps) -> Html {
    let pending = state.pending_events();
    let texts = state.story_rows().texts.iter();
    let rows = Vec::from_iter(texts.filter_map(|text| text.words(state.head().at, &pending)));
    let skipped = rows.len().saturating_sub(MOST_LISTED);
    html! {
        if !rows.is_empty() {
            <ol class="aloud row-list" aria-label={strings::ROWS} start={(skipped + 1).to_string()}>
                for (index, words) in rows.iter().enumerate().skip(skipped) {
                    <li key={index}>{ isolated(words) }</li>
                }
            </ol>
        }
    }
}

/// An edge of the diagram, beyond which rows may be out of sight.
#[derive(Clone, Copy)]
pub enum Edge {
    Upper,
    Lower,
}

/// A strip that tells of rows beyond an edge. A press scrolls towards them. It is no button, because
/// keys scroll the diagram itself, and a screen reader has the list of all rows.
pub fn hint(edge: Edge, words: Option<&str>, scroll: &NodeRef) -> Html {
    let Some(words) = words else { return html! {} };
    let (class, direction) = match edge {
        Edge::Upper => ("is-above", -1),
        Edge::Lower => ("is-below", 1),
    };
    let scroll = scroll.clone();
    let onclick = move |_| {
        if let Some(scroll) = scroll.cast::<Element>() {
            // The heads cover a part of the box, so its whole height would skip rows.
            scroll.set_scroll_top(scroll.scroll_top() + direction * scroll.client_height() / 2);
        }
    };
    html! {
        <div class={classes!("rows-hint", class)} aria-hidden="true" {onclick}>{ isolated(words) }</div>
    }
}
