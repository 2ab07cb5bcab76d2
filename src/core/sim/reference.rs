//! A function that only programs for 0.2.0 call.

/// Returns the text.
#[doc(hidden)]
pub const fn reference(text: &'static str) -> &'static str {
    text
}
