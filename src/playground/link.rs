//! Links to a moment of the playground: `#/play?QUERY`, with the query of a lesson's link.

use lockscope_core::run::{Link, node_ids};
use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;
use lockscope_state::address::Route;
use lockscope_state::model::View;
use lockscope_state::{Destination, State};

use crate::tab::tab_of;

/// The start of each link's route.
pub const ROUTE: &str = "#/play?";
/// The same in the form that [`Link`] knows.
const AS_LESSON: &str = "#/lesson/play?";
const ID: &str = "play";
/// The `part` of a link that was made after the guided round.
const FREE: &str = "free";

/// What a link asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Linked {
    pub(crate) place: Destination,
    pub(crate) is_free: bool,
}

impl Linked {
    /// `None` unless the route leads to the playground.
    pub fn read(route: &str) -> Option<Linked> {
        let route = format!("{AS_LESSON}{}", route.strip_prefix(ROUTE)?);
        let Route::Lesson { place, .. } = Route::parse(&route) else { return None };
        let is_free = place.part.is_some();
        // The start page has neither a workbench nor a class view.
        let (workbench, every_message, present) = Default::default();
        let place = Destination {
            part: None,
            perspective: None,
            workbench,
            every_message,
            present,
            ..place
        };
        Some(Linked { place, is_free })
    }

    /// The edition of the playground's file that the link was made on.
    pub fn edition(&self) -> Option<u32> {
        self.place.edition
    }

    /// The tab that the link opens. Its system must have loaded before that.
    pub fn tab(&self, file: &Lesson) -> usize {
        self.place.variant.as_ref().and_then(|name| tab_of(file, name)).unwrap_or(0)
    }
}

/// An unfinished pause stays unfinished, so the receiver can wake the client.
pub(crate) fn write(state: &State, is_free: bool) -> String {
    let (lesson, seed) = (&state.lesson, state.lesson.scenario.seed);
    let link = Link {
        lesson: ID.into(),
        variant: Some(lesson.variants[state.variant].name.clone()),
        seed: (seed != state.own_seed).then_some(seed),
        time: Some(state.head.at),
        part: is_free.then(|| FREE.into()),
        edits: (!state.edits.is_empty()).then(|| state.edits.clone()),
        view: (state.selection.view == View::Diagram).then(|| View::Diagram.word().into()),
        ..Link::default()
    };
    let nodes = node_ids(&state.show.run.compiled.scenario, &Registry::standard());
    let route = link.of_edition(lesson.edition).write(&nodes, state.show.hash());
    format!("{ROUTE}{}", route.strip_prefix(AS_LESSON).unwrap_or_default())
}
