//! Shared widgets: icons, buttons, fields and a dropdown.

use lockscope_narrate::{Tone, isolated};
use lockscope_state::strings;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::html::IntoEventCallback;
use yew::prelude::*;

use super::translation::translatable;

/// Paths for [`icon`].
pub const BACK_ICON: &str = "M12.5 4.5 7 10l5.5 5.5";
pub const FORWARD_ICON: &str = "M7.5 4.5 13 10l-5.5 5.5";
pub const PAUSE_ICON: &str = "M7 5v10M13 5v10";
pub const TICK_ICON: &str = "M4 10.5l4 4 8-9";
pub const PLAY_ICON: &str = "M6.5 4.5v11l9-5.5z";

/// A button that needs no attributes besides its look.
pub fn button(
    class: &'static str,
    onclick: impl IntoEventCallback<MouseEvent>,
    words: impl Into<Html>,
) -> Html {
    html! { <button type="button" {class} {onclick}>{ words.into() }</button> }
}

/// A button whose `name` tells a screen reader more than its words do.
pub fn named_button(
    class: &'static str,
    name: String,
    onclick: Callback<MouseEvent>,
    words: impl Into<Html>,
) -> Html {
    html! { <button type="button" {class} aria-label={name} {onclick}>{ words.into() }</button> }
}

/// A button that stays pressed while its choice applies.
pub fn toggle_button(
    class: &'static str,
    is_pressed: bool,
    onclick: Callback<MouseEvent>,
    words: impl Into<Html>,
) -> Html {
    html! { <button type="button" {class} aria-pressed={is_pressed.to_string()} {onclick}>{ words.into() }</button> }
}

/// An icon of a button, 20 by 20.
pub fn icon(path: &'static str) -> Html {
    svg_icon(classes!("icon"), path)
}

fn svg_icon(class: Classes, path: &'static str) -> Html {
    html! {
        <svg {class} viewBox="0 0 20 20" width="20" height="20" aria-hidden="true">
            <path d={path} />
        </svg>
    }
}

/// The icon for a verdict. `None` means that there is no verdict yet.
pub fn tone(tone: Option<Tone>) -> Html {
    let (kind, path) = match tone {
        None => ("tone-open", "M10 4a6 6 0 1 0 0 12 6 6 0 1 0 0-12z"),
        Some(Tone::Calm) => ("tone-calm", "M10 2a8 8 0 1 0 0 16 8 8 0 1 0 0-16zM6 10l3 3 5-6"),
        Some(Tone::Near) => ("tone-near", "M10 2.5 18.5 17h-17zM10 8v4M10 14v1"),
        Some(Tone::Harm) => (
            "tone-harm",
            "M10 1l2 4 4-2-.8 4.4L19.5 9l-3.6 2.6L17 16l-4.4-.6L10 19l-2.6-3.6L3 16l1.1-4.4L.5 9l4.3-1.6L4 3l4 2z",
        ),
        Some(Tone::Fenced) => {
            ("tone-fenced", "M10 2l7 2.5V10c0 4-3 6.5-7 8-4-1.5-7-4-7-8V4.5zM6.5 9.5h7")
        }
    };
    svg_icon(classes!("tone", kind), path)
}

/// The `toggle` handler of a fold whose contents might open below the edge of the panel.
pub fn reveal_opened(event: Event) {
    let fold: web_sys::Element = event.target_unchecked_into();
    if fold.has_attribute("open") {
        crate::browser::scroll_into_sight(&fold);
    }
}

/// The button that closes the popover with this id. A tap outside does not close it on iOS before 18.3.
pub fn close_popover(id: String) -> Html {
    html! {
        <button
            type="button"
            class="quietly close-popover"
            popovertarget={id}
            popovertargetaction="hide"
        >
            { strings::CLOSE }
        </button>
    }
}

#[derive(Properties, PartialEq)]
pub struct ChoiceProps {
    pub label: AttrValue,
    /// Exposes the label to screen readers only.
    #[prop_or_default]
    pub unseen: bool,
    #[prop_or_default]
    pub class: Classes,
    /// The dropdown takes the focus when its dialog opens.
    #[prop_or_default]
    pub autofocus: bool,
    /// Each option's value and label.
    pub options: Vec<(String, String)>,
    pub value: String,
    pub on_choice: Callback<String>,
}

/// A dropdown that always shows `value`.
#[component]
pub fn Choice(props: &ChoiceProps) -> Html {
    let select = use_node_ref();
    let (shown, value) = (select.clone(), props.value.clone());
    // Browsers ignore the `selected` attribute after the user has chosen, so set the value
    // directly.
    use_effect(move || {
        if let Some(select) =
            shown.cast::<HtmlSelectElement>().filter(|select| select.value() != value)
        {
            select.set_value(&value);
        }
    });
    let chosen = |event: Event| event.target_unchecked_into::<HtmlSelectElement>().value();
    let onchange = props.on_choice.reform(chosen);
    translatable(html! {
        <label class={props.class.clone()}>
            <span class={props.unseen.then_some("aloud")}>{ isolated(&props.label) }</span>
            <select ref={select} autofocus={props.autofocus} {onchange}>
                for (value, words) in &props.options {
                    <option key={format!("{value} {words}")} value={value.clone()} translate="yes">{ isolated(words) }</option>
                }
            </select>
        </label>
    })
}

/// The reference for an input or a textarea that only a new `text` overwrites.
///
/// Yew restores `value` on every render, which erases what the learner is still typing. A field that
/// needs only a first text uses `~defaultValue` instead.
#[hook]
pub fn use_field_text(text: String) -> NodeRef {
    let field = use_node_ref();
    use_effect_with((field.clone(), text), |(field, text)| {
        if let Some(field) = field.cast::<HtmlInputElement>() {
            field.set_value(text);
        }
    });
    field
}

/// A switch with its label.
pub fn toggle(label: &str, on: bool, onclick: Callback<MouseEvent>) -> Html {
    toggle_with_subtitle(label, "", on, onclick)
}

/// A switch whose label has a second line. That line describes the switch, and is no part of its name.
pub fn toggle_with_subtitle(
    label: &str,
    subtitle: &str,
    on: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    let description = (!subtitle.is_empty()).then(|| subtitle.to_owned());
    html! {
        <button type="button" role="switch" class="switch" aria-checked={on.to_string()} title={description} {onclick}>
            <span>
                { isolated(label) }
                if !subtitle.is_empty() {
                    <small aria-hidden="true">{ subtitle }</small>
                }
            </span>
            <span class="knob" aria-hidden="true" />
        </button>
    }
}
