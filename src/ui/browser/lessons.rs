//! Fetches an edition of a lesson from the site.

use super::dom::built;
use super::transfer::fetch_text;
use crate::lesson::{self, Lesson};
use crate::ui::strings;

/// Fetches the wanted edition. Returns the newest if none is wanted, or if the site lacks that one.
///
/// # Errors
/// Tells the learner why the lesson did not arrive.
pub async fn fetch(id: &str, wanted: Option<u32>) -> Result<Lesson, String> {
    let Some(wanted) = wanted else { return packed(id, id).await };
    let earlier = lesson::earlier_stem(id, wanted);
    if version(&earlier).is_some() {
        return packed(id, &earlier).await;
    }
    let newest = packed(id, id).await?;
    // The build does not list editions that somebody added to the site by hand.
    if wanted < newest.edition
        && let Ok(lesson) = packed(id, &earlier).await
    {
        return Ok(Lesson { newest_edition: Some(newest.edition), ..lesson });
    }
    Ok(newest)
}

async fn packed(id: &str, stem: &str) -> Result<Lesson, String> {
    let query = version(stem).map(|version| format!("?v={version}")).unwrap_or_default();
    let text = fetch_text(&format!("lessons/{stem}.json{query}")).await;
    let text = text.map_err(|why| strings::not_loaded(&strings::lesson(id), &why))?;
    lesson::unpack(&text).map_err(|why| strings::not_readable(&strings::lesson(id), &why))
}

/// The hash of a packed lesson, if the site build wrote it.
fn version(stem: &str) -> Option<String> {
    let known = built("data-lessons")?;
    known.split(' ').find_map(|l| l.strip_prefix(stem)?.strip_prefix('=')).map(String::from)
}
