//! Fetches and simulates the start page's first run. This small chunk downloads alongside the main
//! module, so it can run while the stage's code is still downloading. Lessons never load it.

use std::pin::Pin;
use std::rc::Rc;

use lockscope_playground::{Linked, Playground, Simulated, system_of};
use web_sys::Element;

use crate::browser::lessons;
use crate::browser::lessons::load_system;

type Simulation = Pin<Box<dyn Future<Output = Option<FirstRun>>>>;

/// The entry point of the chunk.
pub struct OpeningChunk {
    pub(super) simulate: fn(Element, Option<Linked>) -> Simulation,
}

/// The build moves all code that is reachable only from here into a separate file.
pub static OPENING_CHUNK: OpeningChunk =
    OpeningChunk { simulate: |host, linked| Box::pin(simulate(host, linked)) };

/// The simulated first run, which is passed to the stage once its chunk has loaded.
pub struct FirstRun {
    /// The newest edition of the playground's file.
    pub file: Rc<Playground>,
    pub tab: usize,
    pub run: Simulated,
}

/// The tab that a button or the playground's host names.
pub fn tab_of(element: &Element) -> usize {
    element.get_attribute("data-tab").and_then(|tab| tab.parse().ok()).unwrap_or(0)
}

/// Simulates the linked run. Without a link, simulates the tab that is selected in `host`.
async fn simulate(host: Element, linked: Option<Linked>) -> Option<FirstRun> {
    let newest = lessons::playground(None).await?;
    let edition =
        linked.as_ref().and_then(Linked::edition).filter(|own| *own < newest.lesson.edition);
    let earlier = match edition {
        Some(_) => lessons::playground(edition).await,
        None => None,
    };
    let file = earlier.as_ref().unwrap_or(&newest);
    let tab = linked.as_ref().map_or_else(|| tab_of(&host), |linked| linked.tab(&file.lesson));
    load_system(system_of(&file.lesson, tab)).await.ok()?;
    let run = match &linked {
        Some(linked) => Simulated::of_link(file, linked)?,
        None => Simulated::of_tab(file, tab)?,
    };
    Some(FirstRun { file: newest, tab, run })
}
