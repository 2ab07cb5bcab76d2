//! The race page's data, and the links between the race and a single run.

use lockscope_core::run::Link;
use lockscope_documents::RaceSheet;
use lockscope_lesson::{Lesson, Race, Standings};
use lockscope_narrate as narrate;

use crate::current_run::shown_run::parsed_edit;
use crate::links::address::link;
use crate::{Destination, State, own_edits};

/// A race as a link has opened it.
#[derive(Debug)]
pub struct OpenRace {
    /// The lesson, with the link's seed.
    pub lesson: Lesson,
    /// The lesson's race.
    pub race: Race,
    /// The link's destination.
    pub place: Destination,
}

impl OpenRace {
    /// `None` unless the link leads to a race. A link that names nothing within the lesson does.
    pub fn of(lesson: &Lesson, place: &Destination) -> Option<OpenRace> {
        let race = lesson.race.clone().filter(|_| OpenRace::is_meant(lesson, place))?;
        let mut lesson = lesson.clone();
        lesson.scenario.seed = place.seed.unwrap_or(lesson.scenario.seed);
        Some(OpenRace { lesson, race, place: place.clone() })
    }

    /// Whether [`OpenRace::of`] gives a race.
    pub fn is_meant(lesson: &Lesson, place: &Destination) -> bool {
        let names_a_run = place.variant.is_some() || place.edits.is_some() || place.short.is_some();
        let names_a_moment = place.part.is_some() || place.event.is_some() || place.time.is_some();
        let names_a_tool = place.needs_workbench() || place.present;
        lesson.race.is_some() && (place.race || !(names_a_run || names_a_moment || names_a_tool))
    }

    /// The faults that the page opens with.
    pub fn faults(&self) -> Vec<String> {
        self.place.edits.as_deref().unwrap_or(self.race.first_edits()).to_vec()
    }

    /// The renderer.
    pub fn sheet(&self) -> RaceSheet<'_> {
        let Destination { own_file, seed, .. } = self.place;
        let link = Link { lesson: self.lesson.id.clone(), own_file, seed, ..Link::default() };
        RaceSheet { lesson: &self.lesson, race: &self.race, is_static: false, link }
    }

    /// The author's words for a ready script, or else one sentence per valid fault.
    pub fn words(&self, faults: &[String], standings: &Standings) -> String {
        if let Some(script) = self.race.script_with(faults).filter(|_| self.place.seed.is_none()) {
            return script.shows.clone();
        }
        let sentence = |fault: &String| {
            standings.entries.iter().find_map(|entry| {
                let (names, edits) = (entry.run.names(), &entry.run.compiled.edits);
                let edit = parsed_edit(names, fault).filter(|edit| edits.contains(edit))?;
                Some(narrate::edit_sentence(names, &edit))
            })
        };
        faults.iter().filter_map(sentence).collect::<Vec<_>>().join(" ")
    }
}

/// Splits typed text into faults. A link separates them by semicolons, so those count too.
pub fn typed_faults(text: &str) -> Vec<String> {
    text.split(['\n', ';'])
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(String::from)
        .collect()
}

impl State {
    /// The fragment of the lesson's race, under the faults that were added to the run on screen.
    pub fn race_address(&self) -> Option<String> {
        let race = self.lesson().race.as_ref()?;
        let (own, mut faults) = (own_edits(self.lesson(), self.variant()), self.edits().to_vec());
        faults.retain(|edit| !own.contains(edit));
        let Link { lesson, own_file, seed, .. } = link(self, &[], None);
        let link = Link { lesson, own_file, seed, ..Link::default() };
        Some(RaceSheet { lesson: self.lesson(), race, is_static: false, link }.address(&faults))
    }
}
