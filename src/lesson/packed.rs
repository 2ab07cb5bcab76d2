//! A packed lesson: the JSON that the page fetches.
//!
//! A host may add a lesson that another release packed. So the lesson's types ignore unknown keys,
//! and every list, table, option and flag has a default.

use lockscope_narrate::SharedTerms;

use super::model::Lesson;

/// Serialises a lesson to the JSON that the page fetches.
pub fn pack(lesson: &Lesson) -> String {
    // This cannot fail: a lesson holds only text and numbers under string keys.
    serde_json::to_string(lesson).unwrap_or_default()
}

/// Parses a lesson that [`pack`] wrote.
///
/// # Errors
/// The text has an unexpected value. The message says where, and what was expected.
pub fn unpack(text: &str) -> Result<Lesson, String> {
    Ok(Lesson { story_terms: SharedTerms::unpack(text), ..unpack_without_terms(text)? })
}

/// [`unpack`] for the page, which reads the terms once their code has loaded.
///
/// # Errors
/// As for [`unpack`].
pub fn unpack_without_terms(text: &str) -> Result<Lesson, String> {
    serde_json::from_str(text).map_err(|error| error.to_string())
}
