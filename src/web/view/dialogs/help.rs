//! The dialog with the help and the settings.

use lockscope_state::page::help::sections;
use lockscope_state::strings;
use yew::prelude::*;

use super::frame::Dialog;
use super::settings::Settings;
use crate::browser::svg_nodes::node;

pub fn help(on_close: Callback<()>) -> Html {
    html! {
        <Dialog title={strings::HELP} class="help" {on_close}>
            <details class="settings">
                <summary>{ strings::SETTINGS }</summary>
                <Settings />
            </details>
            { node(&lockscope_documents::patterns()) }
            { for sections("h3").iter().map(node) }
        </Dialog>
    }
}
