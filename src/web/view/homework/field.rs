//! Reads a text field of the homework page.

use web_sys::HtmlInputElement;
use yew::prelude::*;

pub fn typed(event: InputEvent) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}
