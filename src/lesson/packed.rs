//! A packed lesson: the JSON that the page fetches.
//!
//! A host may add a lesson that another release packed. So the lesson's types ignore unknown keys,
//! and every list, table, option and flag has a default.

use lockscope_narrate::StoryTerms;
use serde::Serialize;

use super::model::Lesson;

/// Serialises a lesson to the JSON that the page fetches.
pub fn pack(lesson: &Lesson) -> String {
    // This cannot fail: a lesson holds only text and numbers under string keys.
    serde_json::to_string(lesson).unwrap_or_default()
}

/// Like [`pack`], but adds `terms` under the key `story_terms`, unless they are empty.
pub fn pack_with_terms(lesson: &Lesson, terms: &StoryTerms) -> String {
    #[derive(Serialize)]
    struct Packed<'p> {
        #[serde(flatten)]
        lesson: &'p Lesson,
        story_terms: &'p StoryTerms,
    }
    if *terms == StoryTerms::default() {
        return pack(lesson);
    }
    serde_json::to_string(&Packed { lesson, story_terms: terms }).unwrap_or_default()
}

/// Parses a lesson that [`pack`] wrote.
///
/// # Errors
/// The text has an unexpected value. The message says where, and what was expected.
pub fn unpack(text: &str) -> Result<Lesson, String> {
    serde_json::from_str(text).map_err(|error| error.to_string())
}
