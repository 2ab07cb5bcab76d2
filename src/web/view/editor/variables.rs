//! The clients of a replay: their badges, and their variables below the editor.

use lockscope_editor::{LineMark, MarkKind, strings};
use lockscope_narrate::isolated;
use lockscope_state::problem::variables::ClientVariables;
use lockscope_state::strings::frame::VARIABLES;
use yew::prelude::*;

/// The class of the hue of the client with this name.
pub fn hue_of(name: &str, clients: &[ClientVariables]) -> Option<&'static str> {
    clients.iter().find(|client| client.name == name).map(|client| client.hue)
}

/// A client's name in its hue.
pub fn badge(name: &str, clients: &[ClientVariables]) -> Html {
    html! { <span class={classes!("step-badge", hue_of(name, clients))} translate="no">{ isolated(name) }</span> }
}

/// One row for each client that has any variable. A row names its line too, because that
/// line of a long program may be out of sight.
pub fn variables(clients: &[ClientVariables], marks: &[LineMark]) -> Html {
    let mark_of =
        |name: &str| marks.iter().find(|mark| mark.kind == MarkKind::Client && mark.label == name);
    html! {
        if clients.iter().any(|client| !client.values.is_empty()) {
            <ul class="variables" aria-label={VARIABLES} tabindex="0">
                for client in clients.iter().filter(|client| !client.values.is_empty()) {
                    <li>
                        { badge(&client.name, clients) }
                        <p>
                            if let Some(mark) = mark_of(&client.name) {
                                <span class="quiet">{ strings::line(mark.line) }</span>
                            }
                            for value in &client.values {
                                <code>{ isolated(value) }</code>
                            }
                        </p>
                    </li>
                }
            </ul>
        }
    }
}
