//! The panel, which has what differs between pages, and the main button.

use crate::view::widgets::button;
use lockscope_narrate::isolated;
use lockscope_state::strings;
use yew::prelude::*;

/// The panel's regions.
pub struct Panel {
    /// Says where the learner is. A phone has it above the picture.
    pub top: Html,
    /// A lesson's text, or the editor. It scrolls if it is long.
    pub body: Html,
    /// With another key, the body starts at its top again.
    pub body_key: String,
    /// The main button.
    pub foot: Html,
    /// The switches. A phone has them below its first screen.
    pub options: Html,
    /// `None` on a page with an editor, which needs the whole panel.
    pub narration: Option<Narration>,
}

/// What the panel adds where it tells the story: the main button then follows the words, and the
/// algorithm's steps take the room that is left.
pub struct Narration {
    /// The caption or the verdict, unless the stage has it.
    pub caption: Html,
    /// A switch that the words speak of.
    pub switch: Html,
    pub steps: Html,
}

impl Panel {
    pub fn view(self) -> Html {
        let body = html! { <div class="panel-body" key={self.body_key}>{ self.body }</div> };
        let foot = html! { <div class="panel-foot">{ self.foot }</div> };
        let options = html! { <div class="panel-options">{ self.options }</div> };
        html! {
            <div class="side-panel">
                <div class="panel-top">{ self.top }</div>
                if let Some(Narration { caption, switch, steps }) = self.narration {
                    <div class="narration">{ body }{ caption }{ switch }</div>
                    { foot }
                    { options }
                    <section class="panel-steps" tabindex="0" aria-label={strings::frame::STEPS}>{ steps }</section>
                } else {
                    { body }
                    { options }
                    { foot }
                }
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
        let look = match (is_playing, is_way_out) {
            (true, _) => "plain",
            (false, true) => "quietly way-out",
            (false, false) => "primary",
        };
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
                    class={classes!("main-button", look)}
                    aria-disabled={is_playing.then_some("true")}
                    {onclick}
                >
                    { isolated(label.as_deref().unwrap_or(strings::PLAYING)) }
                </button>
                if let Some(onclick) = on_skip.filter(|_| is_playing) {
                    { button("skip", onclick, strings::SKIP) }
                }
            </>
        }
    }
}
