//! The page header, with the buttons that open help and settings.

use wasm_bindgen::JsCast;
use web_sys::{KeyboardEvent, MouseEvent};
use yew::{Callback, Html, Properties, component, use_effect_with, use_state_eq};

use super::help::help;
use super::settings::settings;
use super::widgets::logo;
use crate::ui::browser::html::html;
use crate::ui::browser::{self, Listener};
use crate::ui::state::settings::PageSettings;
use crate::ui::strings;

#[derive(Properties, PartialEq)]
pub struct HeaderProps {
    /// Extra buttons on lesson pages: export and presenter mode.
    pub more: Html,
    /// Called when the learner changes a setting.
    pub on_change: Callback<()>,
}

/// The dialog that the header has opened.
#[derive(Clone, Copy, PartialEq)]
enum Opened {
    Nothing,
    Help,
    Settings,
}

/// The header of every page.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let opened = use_state_eq(|| Opened::Nothing);
    // Settings live outside the component state. The counter makes the header read them again.
    let changes = use_state_eq(|| 0_u32);
    let setter = opened.setter();
    let open = move |what: Opened| {
        let setter = setter.clone();
        Callback::from(move |_: MouseEvent| setter.set(what))
    };
    let setter = opened.setter();
    let on_close = Callback::from(move |()| setter.set(Opened::Nothing));
    let setter = opened.setter();
    use_effect_with((), move |()| {
        let listener = browser::window().map(|window| {
            Listener::new(&window, "keydown", move |event| {
                let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
                let taken = || browser::takes_key(browser::belongs_to(key), "?");
                if key.key() == "?" && browser::settings().letters && !taken() {
                    event.prevent_default();
                    setter.set(Opened::Help);
                }
            })
        });
        move || drop(listener)
    });
    let on_change = props.on_change.clone();
    let change = Callback::from(move |(key, word): (&'static str, String)| {
        let line = browser::settings().line();
        browser::change_settings(PageSettings::parse(&format!("{line} {key}={word}")));
        on_change.emit(());
        changes.set(*changes + 1);
    });
    let skip = Callback::from(|_: MouseEvent| {
        let _ = browser::focus("words") || browser::focus("lesson");
    });
    let now = browser::settings();
    html! {
        <>
            <header class="top">
                <button type="button" class="skip" onclick={skip}>{ strings::SKIP }</button>
                <a class="brand" href="#/">{ logo() }<span>{ strings::NAME }</span></a>
                <nav aria-label="Lockscope"><a href="#/">{ strings::LESSONS }</a><a href="#/cases">{ strings::REPORTED }</a></nav>
                <span class="gap"></span>
                { props.more.clone() }
                <button type="button" class="quietly" aria-haspopup="dialog" onclick={open(Opened::Settings)}>
                    { strings::SETTINGS }
                </button>
                <button type="button" class="quietly" aria-haspopup="dialog" onclick={open(Opened::Help)}>
                    { strings::HELP_WORD }
                </button>
            </header>
            { match *opened {
                Opened::Nothing => html! {},
                Opened::Help => help(now.letters, &change, on_close),
                Opened::Settings => settings(now, &change, on_close),
            } }
        </>
    }
}
