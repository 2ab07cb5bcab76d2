//! The menu of a row in the sequence diagram: go there, or add a fault there.

use lockscope_cluster::Act;
use lockscope_narrate::isolated;
use lockscope_state::action::PlaybackAction;
use lockscope_state::stage::row_menu::{fault_groups, servers};
use lockscope_state::{Action, State, strings};
use web_sys::{Element, HtmlDialogElement};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::StateProps;
use crate::view::terms::with_terms;
use crate::view::translation::translatable;
use crate::view::widgets::{Choice, button};

const BELOW_POINTER: i32 = 16;

/// A row at the moment of its press.
#[derive(Clone, PartialEq)]
pub struct PressedRow {
    index: usize,
    /// Time ran, or waited by itself, so it runs after a fault.
    plays: bool,
    /// Its place in the window, as a style.
    place: String,
}

impl PressedRow {
    /// The row of a button, or else the one under the pointer.
    pub fn of(state: &State, event: &MouseEvent) -> Option<PressedRow> {
        let (target, picture) = (event.target_unchecked_into::<Element>(), &state.show().picture);
        let area = target.get_bounding_client_rect();
        let (index, y) = if let Some(index) = target.get_attribute("data-row") {
            (index.parse().ok()?, area.bottom() as i32)
        } else {
            let scaled = |length: i32| length * picture.width / (area.width() as i32).max(1);
            let (x, y) =
                (scaled(event.offset_x()), scaled(event.offset_y()) + picture.header_height);
            (state.story_rows().row_at(x, y)?, event.client_y() + BELOW_POINTER)
        };
        Some(PressedRow {
            index,
            plays: !state.is_stopped_by_learner(),
            place: format!("--x:{}px;--y:{y}px", area.left() as i32),
        })
    }
}

#[derive(PartialEq, Properties)]
pub struct RowMenuProps {
    pub page: StateProps,
    pub row: PressedRow,
    pub on_close: Callback<()>,
}

#[component]
pub fn RowMenu(RowMenuProps { page, row, on_close }: &RowMenuProps) -> Html {
    let (state, dialog, server) = (&page.state, use_node_ref(), use_state(|| 0));
    use_effect_with(dialog.clone(), |dialog| {
        let _ = dialog.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal());
    });
    let Some(text) = state.story_rows().text_of(row.index) else { return html! {} };
    let title = isolated(text.words(state.head().at, &state.pending_events()).unwrap_or_default());
    let choose = |action: Option<Action>| {
        let (dialog, to, on_close) = (dialog.clone(), page.to.clone(), on_close.clone());
        Callback::from(move |_: MouseEvent| {
            // Closing gives the focus back to the row, unless that goes with its run.
            dialog.cast().iter().for_each(HtmlDialogElement::close);
            on_close.emit(());
            action.iter().for_each(|action| to.dispatch(action.clone()));
            browser::keep_focus("main");
        })
    };
    let with_fault =
        |fault| choose(Some(Action::Hand(Act::AtRow { fault, plays: row.plays }, state.head().at)));
    let moment = state.show().time(text.completed.0);
    let go_there = choose(Some(Action::Playback(PlaybackAction::Seek(moment))));
    let names = servers(&state.show().run, &text.exchanges).into_iter().enumerate();
    let options = Vec::from_iter(names.map(|(index, name)| (index.to_string(), name)));
    let groups = fault_groups(&state.show().run, &text.exchanges, *server);
    let first = groups.first().map(|group| group.choices[0].1);
    let chosen = server.setter();
    let on_choice = move |index: String| chosen.set(index.parse().unwrap_or(0));
    translatable(html! {
        <dialog ref={&dialog} class="row-menu" style={row.place.clone()} aria-label={title.clone()} onclose={on_close.reform(|_| ())}>
            <div class="row-menu-outside" onclick={choose(None)} />
            <div class="row-menu-box">
                { with_terms(state, html! { <p translate="no">{ title.clone() }</p> }) }
                for group in &groups {
                    <div>
                        <b aria-hidden="true">{ isolated(&group.verb) }</b>
                        for (words, fault) in &group.choices {
                            <button type="button" class="plain" autofocus={first == Some(*fault)} aria-label={isolated(&format!("{} {words}", group.verb))} onclick={with_fault(*fault)}>
                                { *words }
                            </button>
                        }
                    </div>
                }
                if !options.is_empty() {
                    <Choice label={strings::frame::AT_NODE} {options} value={server.to_string()} {on_choice} />
                }
                <footer>
                    if moment != state.head().at {
                        <button type="button" class="quietly" autofocus={first.is_none()} onclick={go_there}>{ strings::GO_THERE }</button>
                    }
                    { button("quietly", choose(None), strings::CLOSE) }
                </footer>
            </div>
        </dialog>
    })
}
