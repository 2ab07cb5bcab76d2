//! Packs a lesson as the JSON that the page fetches.

use crate::model::Lesson;

/// Serialises a lesson to the JSON that the page fetches.
pub fn pack(lesson: &Lesson) -> String {
    // This cannot fail: a lesson holds only text and numbers under string keys.
    serde_json::to_string(lesson).unwrap_or_default()
}
