//! The settings dialog.

use lockscope_state::settings::{NamedValues, PageSettings};
use lockscope_state::strings;
use web_sys::MouseEvent;
use yew::{Callback, Html, props};

use super::frame::dialog;
use crate::browser;
use crate::browser::component::part;
use crate::browser::html::html;
use crate::view::widgets::{Choice, ChoiceProps};

/// A callback that changes one setting, given its key and value.
pub type SettingChange = Callback<(&'static str, String)>;

pub fn switch(change: &SettingChange, label: &'static str, key: &'static str, on: bool) -> Html {
    let onclick = change.reform(move |_: MouseEvent| (key, (!on).word().to_string()));
    html! {
        <button type="button" role="switch" class="switch" aria-checked={on.to_string()} {onclick}>
            <span>{ label }</span>
            <span class="knob" aria-hidden="true"></span>
        </button>
    }
}

/// The settings dialog.
pub fn settings(now: PageSettings, change: &SettingChange, on_close: Callback<()>) -> Html {
    let row = |label, key: &'static str, words: &[(&str, &str)], value: &str| {
        let on_choice = change.reform(move |word: String| (key, word));
        let options: Vec<_> = words.iter().map(|w| (w.0.to_string(), w.1.to_string())).collect();
        let value = value.to_string();
        let class = "setting";
        part::<Choice>(key, props!(ChoiceProps { class, label, options, value, on_choice }))
    };
    let body = html! {
        <>
            { row(strings::THEME, "theme", strings::THEMES, now.theme.word()) }
            { row(strings::MOTION, "motion", strings::MOTIONS, now.motion.word()) }
            { row(strings::VERBOSITY, "telling", strings::VERBOSITIES, now.verbosity.word()) }
            { switch(change, strings::LETTERS, "letters", now.letters) }
            { switch(change, strings::WAIT_AFTER_PARTS, "wait", now.wait) }
            <p role="status" class="quiet">if browser::forgets() { { strings::FORGETS } }</p>
        </>
    };
    dialog(strings::SETTINGS.into(), "", on_close, body)
}
