//! Opens the start page's play.

use std::rc::Rc;

use lockscope_playground::{Linked, Play, Playground, system_of};
use web_sys::Element;

use crate::browser::lessons;
use crate::browser::lessons::load_system;

/// A play that is ready for the stage.
pub struct Opening {
    /// The newest edition of the playground's file.
    pub file: Rc<Playground>,
    pub tab: usize,
    pub play: Play,
    pub is_linked: bool,
}

/// The tab that a button or the playground's host names.
pub fn tab_of(element: &Element) -> usize {
    element.get_attribute("data-tab").and_then(|tab| tab.parse().ok()).unwrap_or(0)
}

/// Opens a link, or else the tab that the still picture has.
pub async fn open(host: &Element, linked: Option<Linked>) -> Option<Opening> {
    let newest = lessons::playground(None).await?;
    let edition =
        linked.as_ref().and_then(Linked::edition).filter(|own| *own < newest.lesson.edition);
    let earlier = match edition {
        Some(_) => lessons::playground(edition).await,
        None => None,
    };
    let file = earlier.as_ref().unwrap_or(&newest);
    let tab = linked.as_ref().map_or_else(|| tab_of(host), |linked| linked.tab(&file.lesson));
    load_system(system_of(&file.lesson, tab)).await.ok()?;
    let play = match &linked {
        Some(linked) => Play::of_link(file, linked)?,
        None => Play::open(file, tab, false)?,
    };
    Some(Opening { file: newest, tab, play, is_linked: linked.is_some() })
}
