//! Links to a moment of the playground: `#/play?QUERY`, with the query of a lesson's link.

use lockscope_core::run::{Link, node_ids};
use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;
use lockscope_state::links::address::Route;
use lockscope_state::{Destination, State};

use crate::mode::Mode;
use crate::tab::tab_of;

/// The start of each link's route.
pub const ROUTE: &str = "#/play?";
/// The same in the form that [`Link`] knows.
const AS_LESSON: &str = "#/lesson/play?";
const ID: &str = "play";
/// The values of a link's `part`. A link without one opens in `Mode::Story`.
const PARTS: [(Mode, &str); 3] =
    [(Mode::StoryWithControls, "free"), (Mode::Unguided, "own"), (Mode::Comparison, "compare")];

/// What a link asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Linked {
    pub(crate) place: Destination,
    pub(crate) mode: Mode,
}

impl Linked {
    /// `None` unless the route leads to the playground.
    pub fn read(route: &str) -> Option<Linked> {
        let route = format!("{AS_LESSON}{}", route.strip_prefix(ROUTE)?);
        let Route::Lesson { mut place, .. } = Route::parse(&route) else { return None };
        let mode = place.part.take().map_or(Mode::Story, |part| {
            let known = PARTS.into_iter().find(|(_, word)| *word == part);
            known.map_or(Mode::StoryWithControls, |(mode, _)| mode)
        });
        // The start page has neither a workbench nor a class view.
        (place.workbench, place.every_message, place.present) = (false, false, false);
        place.perspective = None;
        Some(Linked { place, mode })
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
pub(crate) fn write(state: &State, mode: Mode) -> String {
    let (lesson, seed) = (state.lesson(), state.lesson().scenario.seed);
    let link = Link {
        lesson: ID.into(),
        variant: Some(lesson.variants[state.variant()].name.clone()),
        seed: (seed != state.current.own_seed()).then_some(seed),
        time: Some(state.head().at),
        part: PARTS.into_iter().find(|(known, _)| *known == mode).map(|(_, word)| word.into()),
        edits: (!state.edits().is_empty()).then(|| state.edits().to_vec()),
        view: state.picture_word().map(String::from),
        ..Link::default()
    };
    let nodes = node_ids(&state.show().run.compiled.scenario, &Registry::standard());
    let route = link.of_edition(lesson.edition).write(&nodes, state.show().hash());
    format!("{ROUTE}{}", route.strip_prefix(AS_LESSON).unwrap_or_default())
}
