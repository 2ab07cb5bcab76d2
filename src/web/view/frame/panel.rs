//! The panel, which has what differs between pages, and the main button at its foot.

use lockscope_narrate::isolated;
use lockscope_state::strings;
use yew::prelude::*;

/// The panel's regions, from the top.
pub struct Panel {
    /// Says where the learner is. A phone has it above the picture.
    pub top: Html,
    /// The words, the steps or the editor. Only this region scrolls.
    pub body: Html,
    /// With another key, the body starts at its top again.
    pub body_key: String,
    /// The switches. A phone has them below its first screen.
    pub options: Html,
    pub foot: Html,
}

impl Panel {
    pub fn view(self) -> Html {
        html! {
            <div class="side-panel">
                <div class="panel-top">{ self.top }</div>
                <div class="panel-body" key={self.body_key}>{ self.body }</div>
                <div class="panel-options">{ self.options }</div>
                <div class="panel-foot">{ self.foot }</div>
            </div>
        }
    }
}

/// The one control that stands out. It stays the same element, so it never loses the focus.
///
/// Time can stop just before a finger lands. So the button takes no tap while time runs, and
/// skipping has a button of its own.
pub struct MainButton {
    /// `None` while time runs.
    pub label: Option<String>,
    /// The learner is meant to answer or to try, and the button only passes that by.
    pub is_way_out: bool,
    pub on_press: Callback<MouseEvent>,
    pub on_skip: Option<Callback<MouseEvent>>,
}

impl MainButton {
    pub fn view(self) -> Html {
        let MainButton { label, is_way_out, on_press, on_skip } = self;
        let is_playing = label.is_none();
        let onclick = move |event: MouseEvent| {
            let is_by_key = event.detail() == 0;
            if is_by_key || !is_playing {
                on_press.emit(event);
            }
        };
        html! {
            <>
                <button
                    type="button"
                    id="main"
                    class={classes!("main-button", is_way_out.then_some("way-out"))}
                    aria-disabled={is_playing.then_some("true")}
                    {onclick}
                >
                    { isolated(label.as_deref().unwrap_or(strings::PLAYING)) }
                </button>
                if let Some(onclick) = on_skip.filter(|_| is_playing) {
                    <button type="button" class="skip" {onclick}>{ strings::SKIP }</button>
                }
            </>
        }
    }
}
