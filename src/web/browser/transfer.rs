//! Moves text into and out of the page: fetching, the clipboard, downloads and printing.

use js_sys::{Array, Promise};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Response};

use super::dom::{document, window};
use super::pending;

/// How long a download's address stays valid. Safari on iOS reads it only after the click has
/// returned, and may ask the user first (WebKit bug 211234).
const DOWNLOAD_VALID_MS: u32 = 60_000;

/// Waits for the text that a request brings.
///
/// # Errors
/// Gives a short reason for the failure.
pub async fn text_of(request: Promise) -> Result<String, String> {
    let given = JsFuture::from(request).await;
    let response: Response =
        given.and_then(JsCast::dyn_into).map_err(|_| "the server did not reply".to_string())?;
    if !response.ok() {
        return Err(format!("the server returned {}", response.status()));
    }
    let broken = || "the download was interrupted".to_string();
    let text = JsFuture::from(response.text().map_err(|_| broken())?).await;
    text.ok().and_then(|t| t.as_string()).ok_or_else(broken)
}

/// Copies text to the clipboard. Returns whether that succeeded.
pub async fn copy(text: String) -> bool {
    let Some(window) = window() else { return false };
    // The clipboard is undefined outside a secure context, despite its type.
    let clipboard = js_sys::Reflect::get(&window.navigator(), &"clipboard".into());
    if clipboard.is_ok_and(|c| c.is_undefined()) {
        return false;
    }
    JsFuture::from(window.navigator().clipboard().write_text(&text)).await.is_ok()
}

/// Offers text as a download. Returns whether that succeeded.
pub fn save(name: &str, kind: &str, text: &str) -> bool {
    let Some(document) = document() else { return false };
    let parts = Array::of1(&JsValue::from_str(text));
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let Ok(blob) = Blob::new_with_str_sequence_and_options(&parts, &options) else { return false };
    let Ok(url) = web_sys::Url::create_object_url_with_blob(&blob) else { return false };
    let anchor: Option<HtmlAnchorElement> =
        document.create_element("a").ok().and_then(|a| a.dyn_into().ok());
    if let Some(anchor) = &anchor {
        anchor.set_href(&url);
        anchor.set_download(name);
        anchor.click();
    }
    pending::after("download", DOWNLOAD_VALID_MS, move || {
        _ = web_sys::Url::revoke_object_url(&url)
    })
    .forget();
    anchor.is_some()
}

/// Opens the browser's own dialog for printing.
pub fn print() {
    if let Some(window) = window() {
        let _ = window.print();
    }
}
