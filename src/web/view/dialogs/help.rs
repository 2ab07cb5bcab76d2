//! The help dialog.

use lockscope_diagram as diagram;
use lockscope_state::strings;
use yew::{Callback, Html};

use super::frame::dialog;
use super::settings::{SettingChange, switch};
use crate::browser::html::html;
use crate::browser::svg_nodes::node;

/// The help dialog: keyboard shortcuts and the diagram's legend.
pub fn help(letters: bool, change: &SettingChange, on_close: Callback<()>) -> Html {
    let list = |pairs: &[(&'static str, &'static str)]| {
        let items = pairs.iter().map(|(what, words)| {
            html! { <div key={*what}><dt>{ *what }</dt><dd>{ *words }</dd></div> }
        });
        html! { <dl class="pairs">{ for items }</dl> }
    };
    let marks = diagram::help_legend().into_iter().map(|(sample, name, meaning)| {
        html! { <div><dt>{ name }{ sample.as_ref().map(node) }</dt><dd>{ meaning }</dd></div> }
    });
    let body = html! {
        <>
            { switch(change, strings::LETTERS, "letters", letters) }
            <h3>{ strings::KEYS_TITLE }</h3>
            { list(strings::KEYS) }
            <p class="quiet">{ strings::KEYS_NOTE }</p>
            <h3>{ strings::LETTERS }</h3>
            { list(strings::LETTER_KEYS) }
            <h3>{ strings::WORKBENCH_KEYS_TITLE }</h3>
            { list(strings::WORKBENCH_KEYS) }
            <h3>{ strings::PRESENT_KEYS_TITLE }</h3>
            { list(strings::PRESENT_KEYS) }
            <h3>{ strings::HOW_TO_READ }</h3>
            <dl class="pairs">{ for marks }</dl>
        </>
    };
    dialog(strings::HELP.into(), "help", on_close, body)
}
