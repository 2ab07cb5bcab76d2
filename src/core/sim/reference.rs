//! Keeps the texts of the schema and the manual out of the browser's download.

/// A text that the page never shows. It is empty in the browser.
pub const fn reference(text: &'static str) -> &'static str {
    if cfg!(target_arch = "wasm32") { "" } else { text }
}
