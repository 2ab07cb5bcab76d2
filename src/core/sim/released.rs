//! A function that only programs for 0.2.0 call.

#[doc(hidden)]
#[deprecated(since = "0.4.0", note = "pass the text itself")]
pub const fn reference(text: &'static str) -> &'static str {
    text
}
