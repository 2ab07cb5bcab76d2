//! Fetches an edition of a lesson or a problem from the site, and the chunks of its systems.

use std::rc::Rc;

use lockscope_cluster::{has_shapes, load_shapes};
use lockscope_core::systems::{NotLoaded, Registry};
use lockscope_homework::{Catalogue, PAGE};
use lockscope_lesson::{self as lesson, Lesson};
use lockscope_playground::Playground;
use lockscope_state::problem::PackedProblem;
use lockscope_state::strings;

use super::transfer::text_of;
use super::{pending, site};

/// Fetches an edition of a lesson, and returns it with the JSON that it was parsed from. Falls back
/// to the newest edition if `wanted` is `None` or is not on the site.
///
/// # Errors
/// Tells the learner why the lesson did not arrive.
pub async fn fetch(id: &str, wanted: Option<u32>) -> Result<(Lesson, String), String> {
    let Some(wanted) = wanted else { return packed(id, id).await };
    let earlier = lesson::earlier_stem(id, wanted);
    if site::is_built(&earlier) {
        return packed(id, &earlier).await;
    }
    let newest = packed(id, id).await?;
    // The build does not list editions that somebody added to the site by hand.
    if wanted < newest.0.edition
        && let Ok((mut lesson, text)) = packed(id, &earlier).await
    {
        lesson.newest_edition = Some(newest.0.edition);
        return Ok((lesson, text));
    }
    Ok(newest)
}

async fn packed(id: &str, stem: &str) -> Result<(Lesson, String), String> {
    let text = text_of(site::fetch_lesson(stem)).await;
    let text = text.map_err(|why| strings::not_loaded(&strings::lesson(id), &why))?;
    let lesson = lesson::unpack_in_page(&text)
        .map_err(|why| strings::not_readable(&strings::lesson(id), &why))?;
    Ok((lesson, text))
}

/// Fetches the problem of the page with this id, and its system.
///
/// # Errors
/// Tells the learner what did not arrive.
pub async fn problem(id: &str) -> Result<PackedProblem, String> {
    let (what, text) = (strings::problem::THE_PROBLEM, text_of(site::fetch_lesson(id)).await);
    let text = text.map_err(|why| strings::not_loaded(what, &why))?;
    let packed = PackedProblem::unpack(&text).map_err(|why| strings::not_readable(what, &why))?;
    load_system(packed.problem.system()).await.map_err(|_| strings::SYSTEM_NOT_LOADED)?;
    Ok(packed)
}

/// Fetches what a teacher can set as homework.
///
/// # Errors
/// Tells the teacher why it did not arrive.
pub async fn catalogue() -> Result<Catalogue, String> {
    let (what, text) =
        (lockscope_homework::strings::THE_LIST, text_of(site::fetch_lesson(PAGE)).await);
    let text = text.map_err(|why| strings::not_loaded(what, &why))?;
    serde_json::from_str(&text).map_err(|why| strings::not_readable(what, &why.to_string()))
}

/// Fetches the start page's playground.
pub async fn playground(edition: Option<u32>) -> Option<Rc<Playground>> {
    Playground::unpack(&text_of(site::fetch_playground(edition)).await.ok()?).map(Rc::new)
}

/// Loads each system that the lesson simulates.
///
/// # Errors
/// Tells the learner that a system did not arrive.
pub async fn load_systems(lesson: &Lesson) -> Result<(), String> {
    for system in lesson.systems() {
        load_system(system).await.map_err(|_| strings::SYSTEM_NOT_LOADED)?;
    }
    Ok(())
}

/// Loads a system, and the shapes that draw it.
///
/// # Errors
/// A chunk did not arrive.
pub async fn load_system(name: &str) -> Result<(), NotLoaded> {
    if has_system(name) {
        return Ok(());
    }
    // This starts both downloads at once. The last line waits for the same one, and reports its failure.
    pending::spawn("shapes", async { _ = load_shapes().await });
    Registry::load(name).await?;
    load_shapes().await
}

/// Whether [`load_system`] has nothing left to do.
pub fn has_system(name: &str) -> bool {
    !Registry::is_chunk(name) || has_shapes() && Registry::standard().find(name).is_some()
}
