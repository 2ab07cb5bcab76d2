//! The help dialog.

use lockscope_state::help::sections;
use lockscope_state::strings;
use yew::prelude::*;

use super::frame::Dialog;
use super::settings::{SettingChange, switch};
use crate::browser::svg_nodes::node;

/// The help dialog: presses, keyboard shortcuts and the diagram's legend.
pub fn help(letters: bool, change: &SettingChange, on_close: Callback<()>) -> Html {
    html! {
        <Dialog title={strings::HELP} class="help" {on_close}>
            { switch(change, strings::LETTERS, "letters", letters) }
            { for sections("h3").iter().map(node) }
        </Dialog>
    }
}
