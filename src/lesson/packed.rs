//! A packed lesson: the JSON that the page fetches.
//!
//! A host may add a lesson that another release packed. So the lesson's types ignore unknown keys,
//! and every list, table, option and flag has a default.

use lockscope_narrate::SharedTerms;
use serde::de::DeserializeOwned;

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
    let lesson = serde_json::from_str(text).map_err(|error| error.to_string())?;
    Ok(Lesson { story_terms: SharedTerms::unpack(text), ..lesson })
}

/// Parses a packed lesson, or JSON around one, in the page. A lesson's terms are left out, because
/// their code loads later. This parser is smaller than `serde_json`, and says less about a mistake.
///
/// # Errors
/// The text has an unexpected value.
pub fn unpack_in_page<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json_wasm::from_str(text).map_err(|error| error.to_string())
}
