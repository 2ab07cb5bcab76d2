//! A field for a time in seconds.

use lockscope_core::sim::Micros;
use lockscope_lesson::sandbox::LONGEST_STEP;
use lockscope_state::current_run::number_field::{in_seconds, seconds};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::view::dialogs::frame::select_on_focus;
use crate::view::translation::translatable;
use crate::view::widgets::use_field_text;

#[derive(Properties, PartialEq)]
pub struct SecondsProps {
    #[prop_or_default]
    pub id: Option<AttrValue>,
    pub least: &'static str,
    #[prop_or(LONGEST_STEP)]
    pub most: Micros,
    #[prop_or("0.001")]
    pub step: &'static str,
    pub value: Micros,
    pub on_change: Callback<Micros>,
}

/// The field. The browser explains a value out of range. A label must surround the field.
#[component]
pub fn SecondsField(props: &SecondsProps) -> Html {
    let field = use_field_text(in_seconds(props.value));
    let on_change = props.on_change.clone();
    let onchange = Callback::from(move |event: Event| {
        let field =
            event.target_dyn_into::<HtmlInputElement>().filter(HtmlInputElement::report_validity);
        if let Some(value) = field.and_then(|field| seconds(&field.value())) {
            on_change.emit(value);
        }
    });
    translatable(html! {
        <input
            type="number"
            id={props.id.clone()}
            required=true
            min={props.least}
            max={in_seconds(props.most)}
            step={props.step}
            inputmode="decimal"
            ref={field}
            onfocus={select_on_focus()}
            {onchange}
        />
    })
}
