//! Simulates a playground's run, which is the first step of opening a `Play`.
//!
//! This runs while the stage's code is still downloading, so nothing here may use the reducer.

use std::rc::Rc;

use lockscope_lesson::{Lesson, PictureKind};
use lockscope_state::{Destination, State};

use crate::link::Linked;
use crate::mode::Mode;
use crate::scenario::Playground;
use crate::tab;

/// A tab's run, from which a `Play` is made.
#[derive(Debug)]
pub struct Simulated {
    pub(crate) state: State,
    pub(crate) file: Rc<Playground>,
    pub(crate) mode: Mode,

    /// Whether a link has chosen the run and the moment.
    pub is_linked: bool,
}

impl Simulated {
    /// A tab's first scenario. `None` if the tab's system has not loaded.
    pub fn of_tab(file: &Rc<Playground>, tab: usize) -> Option<Simulated> {
        let state = open(tab::lesson_of(file, tab)?, &Destination::default())?;
        Some(Simulated { state, file: file.clone(), mode: Mode::Story, is_linked: false })
    }

    /// Simulates the run that a link describes. `None` if it cannot be opened.
    pub fn of_link(file: &Rc<Playground>, linked: &Linked) -> Option<Simulated> {
        let mut lesson = tab::lesson_of(file, linked.tab(&file.lesson))?;
        let name = linked.place.variant.as_ref().filter(|name| **name != lesson.variants[0].name);
        if let Some(variant) = name.and_then(|name| tab::named(file, &lesson, name)) {
            lesson.variants.push(variant);
        } else if name.is_some() {
            // The notice about an unknown name lists the lesson's variants, so add all scenarios.
            for (known, _) in file.scenarios_of(linked.tab(&file.lesson)).skip(1) {
                lesson.variants.extend(tab::named(file, &lesson, known));
            }
        }
        let state = open(lesson, &linked.place)?;

        Some(Simulated { state, file: file.clone(), mode: linked.mode, is_linked: true })
    }
}

fn open(mut lesson: Lesson, place: &Destination) -> Option<State> {
    lesson.picture = PictureKind::Cluster;
    State::open_without_workbench(lesson, place).ok()
}
