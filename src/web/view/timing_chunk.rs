//! Lazily loads the stage's timing diagram when the learner first opens it.

use std::cell::Cell;

use lockscope_state::action::{StageAction, TimingChange, WorkbenchAction};
use lockscope_state::page::layout::Layout;
use lockscope_state::{Action, strings};
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

use super::translation::translatable;
use super::widgets::button;
use super::workbench_chunk::Download;
use crate::browser::animation::{Animation, Nodes};
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::{self, pending, site};

/// The entry point of the chunk.
pub struct TimingChunk {
    pub(super) picture: fn(&TimingProps) -> Html,
}

thread_local! {
    pub static DOWNLOAD: Cell<Option<Download<TimingChunk>>> = const { Cell::new(None) };
    static LOADED: Cell<Option<&'static TimingChunk>> = const { Cell::new(None) };
}

#[derive(Clone, Properties, PartialEq)]
pub struct TimingProps {
    pub page: StateProps,
    pub nodes: Nodes,
    pub animation: Shared<Animation>,
}

/// The timing diagram. Until its chunk has loaded, a loading message or an error with a retry
/// button.
#[component]
pub fn TimingPicture(props: &TimingProps) -> Html {
    let (has_failed, redraw) = (use_state_eq(|| false), use_force_update());
    let fail = has_failed.setter();
    use_effect_with(*has_failed, move |has_failed| {
        if let Some(download) = DOWNLOAD.get().filter(|_| !has_failed && LOADED.get().is_none()) {
            pending::spawn("timing", async move {
                let style = JsFuture::from(site::load_workbench_style());
                let chunk = download().await;
                let has_style = style.await.is_ok();
                LOADED.set(chunk.filter(|_| has_style));
                fail.set(LOADED.get().is_none());
                redraw.force_update();
            });
        }
    });
    if let Some(chunk) = LOADED.get() {
        return (chunk.picture)(props);
    }
    let retry = has_failed.setter();
    translatable(html! {
        <p class="timing-note" role="status">
            if *has_failed {
                { strings::timing::NOT_LOADED }
                { " " }
                { button("quietly", move |_| retry.set(false), strings::timing::TRY_AGAIN) }
            } else {
                { strings::LOADING }
            }
        </p>
    })
}

/// The button that opens the timing diagram at a pause, if the run or the lesson has one.
pub fn shortest_pause_button(StateProps { state, to }: &StateProps) -> Html {
    html! {
        if state.offers_timing() && state.run_with_pause().is_some() {
            { button("quietly shortest-pause", open_timing(to, TimingChange::ShowPause), strings::FIND_SHORTEST_PAUSE) }
        }
    }
}

/// The click handler for a button outside the stage that opens the timing diagram.
pub fn open_timing(to: &Dispatcher, change: TimingChange) -> Callback<MouseEvent> {
    let to = to.clone();
    Callback::from(move |_| {
        // In a narrow window, the workbench leaves too little room for the picture.
        if !browser::has_layout(Layout::Wide) {
            to.dispatch(Action::Workbench(WorkbenchAction::Open(false)));
        }
        to.dispatch(Action::Stage(StageAction::Timing(change)));
        browser::focus_soon("show-timing");
    })
}
