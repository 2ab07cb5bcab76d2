//! The settings dialog.

use lockscope_state::settings::{NamedValues, PageSettings};
use lockscope_state::strings;
use yew::prelude::*;

use super::frame::Dialog;
use crate::browser;
use crate::view::widgets::{Choice, toggle};

/// A callback that changes one setting, given its key and value.
pub type SettingChange = Callback<(&'static str, String)>;

pub fn switch(change: &SettingChange, label: &'static str, key: &'static str, on: bool) -> Html {
    let onclick = change.reform(move |_: MouseEvent| (key, (!on).word().to_string()));
    toggle(label, on, onclick)
}

/// The settings dialog.
pub fn settings(now: PageSettings, change: &SettingChange, on_close: Callback<()>) -> Html {
    let row = |label: &'static str, key: &'static str, words: &[(&str, &str)], value: &str| {
        let on_choice = change.reform(move |word: String| (key, word));
        let options: Vec<_> = words.iter().map(|w| (w.0.to_string(), w.1.to_string())).collect();
        html! { <Choice {label} class="setting" {options} value={value.to_owned()} {on_choice} /> }
    };
    html! {
        <Dialog title={strings::SETTINGS} {on_close}>
            { row(strings::THEME, "theme", strings::THEMES, now.theme.word()) }
            { row(strings::MOTION, "motion", strings::MOTIONS, now.motion.word()) }
            { row(strings::VERBOSITY, "telling", strings::VERBOSITIES, now.verbosity.word()) }
            { switch(change, strings::LETTERS, "letters", now.letters) }
            <p role="status" class="quiet">
                if browser::forgets() {
                    { strings::FORGETS }
                }
            </p>
        </Dialog>
    }
}
