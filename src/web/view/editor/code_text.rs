//! Shows a sentence in which backticks enclose code.

use lockscope_narrate::isolated;
use yew::prelude::*;

/// The sentence, as text and `code` elements.
pub fn with_code(sentence: &str) -> Html {
    html! {
        for (index, part) in sentence.split('`').enumerate() {
            if index % 2 == 1 {
                <code>{ isolated(part) }</code>
            } else {
                { isolated(part) }
            }
        }
    }
}
