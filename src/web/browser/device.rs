//! What the device reports: its clock, its kind of keyboard and media queries.

use lockscope_state::page::layout::Layout;
use lockscope_state::page::settings::MOTION;
use web_sys::MediaQueryList;
use yew::{hook, use_effect_with, use_state_eq};

use super::dom::{document, listen, window};
use super::preferences::settings;

/// The wall clock, in milliseconds since 1970. No run may depend on it.
pub fn now() -> u64 {
    js_sys::Date::now() as u64
}

/// Whether the device has an Apple keyboard.
pub fn apple() -> bool {
    let platform = window().and_then(|w| w.navigator().platform().ok());
    platform.is_some_and(|p| p.starts_with("Mac") || p.starts_with("iP"))
}

/// Whether the page stands in a frame of another page.
pub fn is_framed() -> bool {
    window().is_some_and(|own| own.parent().ok().flatten().is_some_and(|parent| parent != own))
}

fn media(query: &str) -> Option<MediaQueryList> {
    window()?.match_media(query).ok()?
}

/// Whether the reader asked for less motion, here or in the system.
pub fn reduced_motion() -> bool {
    thread_local! {
        /// Each frame asks. The browser keeps the answer up to date.
        static WISH: Option<MediaQueryList> = media("(prefers-reduced-motion: reduce)");
    }
    settings().get(&MOTION) == "reduced"
        || WISH.with(|wish| wish.as_ref().is_some_and(MediaQueryList::matches))
}

/// Whether the page shows its dark colours.
pub fn is_dark() -> bool {
    match document().and_then(|d| d.document_element()?.get_attribute("data-theme")).as_deref() {
        Some("dark") => true,
        Some("light") => false,
        _ => media("(prefers-color-scheme: dark)").is_some_and(|m| m.matches()),
    }
}

/// Whether a media query matches, now and after every change.
#[hook]
pub fn use_media(query: &'static str) -> bool {
    let matches = use_state_eq(|| media(query).is_some_and(|m| m.matches()));
    let setter = matches.setter();
    use_effect_with((), move |()| {
        let list = media(query);
        let listener = list.map(|list| {
            let now = list.clone();
            listen(&list, "change", move |_| setter.set(now.matches()))
        });
        move || drop(listener)
    });
    *matches
}

/// Whether the window has this layout now.
pub fn has_layout(layout: Layout) -> bool {
    media(layout.query()).is_some_and(|list| list.matches())
}

/// Whether the window has this layout, now and after every change.
#[hook]
pub fn use_layout(layout: Layout) -> bool {
    use_media(layout.query())
}

/// The language of the lesson, which the site's build has written into the page.
pub fn page_language() -> String {
    let root = document().and_then(|document| document.document_element());
    root.and_then(|root| root.get_attribute("lang")).unwrap_or_default()
}

/// A time since 1970 as the reader's language writes it.
pub fn date_and_time(ms: u64) -> String {
    js_sys::Date::new(&(ms as f64).into())
        .to_locale_string("default", &wasm_bindgen::JsValue::UNDEFINED)
        .into()
}
