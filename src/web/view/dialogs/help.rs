//! The help dialog.

use lockscope_diagram as diagram;
use lockscope_state::strings;
use yew::prelude::*;

use super::frame::Dialog;
use super::settings::{SettingChange, switch};
use crate::browser::svg_nodes::node;

/// The help dialog: presses, keyboard shortcuts and the diagram's legend.
pub fn help(letters: bool, change: &SettingChange, on_close: Callback<()>) -> Html {
    let list = |pairs: &[(&'static str, &'static str)]| {
        html! {
            <dl class="pairs">
                for (what, words) in pairs {
                    <div>
                        <dt>{ *what }</dt>
                        <dd>{ *words }</dd>
                    </div>
                }
            </dl>
        }
    };
    html! {
        <Dialog title={strings::HELP} class="help" {on_close}>
            { switch(change, strings::LETTERS, "letters", letters) }
            <h3>{ strings::PRESSES_TITLE }</h3>
            { list(strings::PRESSES) }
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
            <dl class="pairs">
                for (sample, name, meaning) in diagram::help_legend() {
                    <div>
                        <dt>{ name }{ sample.as_ref().map(node) }</dt>
                        <dd>{ meaning }</dd>
                    </div>
                }
            </dl>
        </Dialog>
    }
}
