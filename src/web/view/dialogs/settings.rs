//! The settings, which are part of the help dialog.

use lockscope_state::page::settings::{ALL, ON_OFF, Setting};
use lockscope_state::strings;
use yew::prelude::*;

use crate::browser;
use crate::view::translation::translatable;
use crate::view::widgets::{Choice, toggle};

/// Settings live outside the state, so a change must render this component itself.
#[component]
pub fn Settings() -> Html {
    let again = use_force_update();
    let row = |setting: &'static Setting| {
        let again = again.clone();
        let on_choice = Callback::from(move |word: String| {
            browser::change_setting(setting, &word);
            again.force_update();
        });
        let now = browser::settings();
        if setting.choices == ON_OFF {
            let other = if now.is_on(setting) { "off" } else { "on" };
            return toggle(
                setting.label,
                now.is_on(setting),
                on_choice.reform(move |_| other.into()),
            );
        }
        let choices = setting.choices.iter();
        let options =
            Vec::from_iter(choices.map(|(word, label)| (word.to_string(), label.to_string())));
        let value = now.get(setting).to_owned();
        html! { <Choice label={setting.label} class="setting" {options} {value} {on_choice} /> }
    };
    translatable(html! {
        <>
            for setting in ALL {
                { row(setting) }
            }
            <p role="status" class="quiet">
                if browser::forgets() {
                    { strings::FORGETS }
                }
            </p>
        </>
    })
}
