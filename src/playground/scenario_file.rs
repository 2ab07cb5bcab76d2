//! Reads the table `scenarios` of a playground's file.

use std::collections::BTreeMap;

use lockscope_core::sim::EventId;
use lockscope_lesson::{Lesson, NextLesson, SourcePosition, plain_toml};
use lockscope_state::own_edits;
use serde::Deserialize;
use toml::Spanned;

use crate::guide::first_moment;
use crate::scenario::{Beat, Playground, Scenario};
use crate::stop_file::{Mistake, Playing, WrittenStop, event_at};
use crate::tab;

/// The title of a tab's own run, if the file gives it none.
const GUIDED_ROUND: &str = "The holder pauses";
/// A phone has room for this many letters under the stage.
const MOST_LETTERS: usize = 200;

#[derive(Deserialize)]
struct File {
    #[serde(default)]
    scenarios: Vec<Spanned<WrittenScenario>>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct WrittenScenario {
    tab: Option<Spanned<String>>,
    name: Option<String>,
    title: String,
    edits: Vec<String>,
    joins: Vec<String>,
    starts: BTreeMap<String, String>,
    from: Option<Spanned<String>>,
    opening: String,
    diagram: bool,
    find_shortest: bool,
    then: Option<String>,
    stops: Vec<Spanned<WrittenStop>>,
}

impl Playground {
    /// A playground whose tabs have no scenarios yet.
    pub fn of(lesson: Lesson) -> Playground {
        Playground { lesson, scenarios: Vec::new() }
    }

    /// Whether a file has scenarios and no tabs, and so adds to another playground.
    pub fn is_addition(text: &str) -> bool {
        let is_of_tabs = |key: &str| {
            key.starts_with("variants")
                || key.starts_with("scenario") && !key.starts_with("scenarios")
        };
        has_scenarios(text) && !keys(text).any(is_of_tabs)
    }

    /// Adds the scenarios in a file's text, each after those of its tab. Returns warnings.
    ///
    /// # Errors
    /// The first mistake. Like a warning, it begins with `LINE:COLUMN:`.
    pub fn add_scenarios(&mut self, text: &str) -> Result<Vec<String>, String> {
        // A playground without scenarios may be in any form that a lesson can have.
        let text = if has_scenarios(text) { plain_toml(text) } else { String::new() };
        let file = toml::from_str::<File>(&text).map_err(|error| {
            located(
                &text,
                &Mistake { place: error.span().unwrap_or_default(), why: error.message().into() },
            )
        })?;
        let mut warnings = Vec::new();
        for written in &file.scenarios {
            self.add(written).map_err(|mistake| located(&text, &mistake))?;
            for stop in written
                .get_ref()
                .stops
                .iter()
                .filter(|stop| stop.get_ref().letters() > MOST_LETTERS)
            {
                let why = format!(
                    "this stop has {} letters, and a phone has room for {MOST_LETTERS}",
                    stop.get_ref().letters()
                );
                warnings.push(located(&text, &Mistake::at(stop, why)));
            }
        }
        for tab in file.scenarios.into_iter().filter_map(|written| written.into_inner().tab) {
            if self.scenario(tab.get_ref()).is_none() {
                let place = tab.span();
                let round = WrittenScenario {
                    tab: Some(tab),
                    title: GUIDED_ROUND.into(),
                    ..WrittenScenario::default()
                };
                self.add(&Spanned::new(place, round))
                    .map_err(|mistake| located(&text, &mistake))?;
            }
        }
        let tabs = &self.lesson.variants;
        self.scenarios
            .sort_by_key(|scenario| (scenario.tab, scenario.variant != tabs[scenario.tab].name));
        Ok(warnings)
    }

    /// Checks one scenario, plays it through, and keeps it.
    fn add(&mut self, written: &Spanned<WrittenScenario>) -> Result<(), Mistake> {
        let WrittenScenario { title, tab, .. } = written.get_ref();
        let Some(tab) = tab.as_ref().filter(|_| !title.is_empty()) else {
            return Err(Mistake::at(written, "expected a `tab` and a `title` in this scenario"));
        };
        let index = self.lesson.variant_index(tab.get_ref()).ok_or_else(|| {
            let known =
                Vec::from_iter(self.lesson.variants.iter().map(|variant| variant.name.as_str()));
            Mistake::at(
                tab,
                format!("found the tab `{}`, expected one of: {}", tab.get_ref(), known.join(", ")),
            )
        })?;
        let outline =
            written.get_ref().outline(self, index).map_err(|why| Mistake::at(written, why));
        let scenario = outline.and_then(|outline| played(written, &self.lesson, outline));
        self.scenarios.push(scenario.map_err(|Mistake { place, why }| Mistake {
            place,
            why: format!("in the scenario “{title}”, {why}"),
        })?);
        Ok(())
    }
}

/// The lines, each from where its key or the name of its table would begin.
fn keys(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(|line| line.trim_start().trim_start_matches(['[', ' ']))
}

fn has_scenarios(text: &str) -> bool {
    keys(text).any(|key| key.starts_with("scenarios"))
}

fn located(text: &str, Mistake { place, why }: &Mistake) -> String {
    format!("{}: {why}", SourcePosition::of_byte(text, place.start))
}

impl WrittenScenario {
    /// The scenario without what only its runs can tell.
    fn outline(&self, file: &Playground, tab: usize) -> Result<Scenario, String> {
        let tab_name = &file.lesson.variants[tab].name;
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        let variant = match &self.name {
            Some(name) if name.chars().all(is_plain) => tab::scenario_name(tab_name, name),
            Some(name) => {
                return Err(format!("found the name `{name}`, expected a-z, 0-9 and `-`"));
            }
            None if self.edits.is_empty() && self.joins.is_empty() && self.starts.is_empty() => {
                tab_name.clone()
            }
            None => {
                return Err(
                    "`edits`, `joins` and `starts` change the tab's run; expected a `name`".into(),
                );
            }
        };
        if file.scenario(&variant).is_some() {
            return Err("expected a `name` that no other scenario of its tab has".into());
        }
        Ok(Scenario {
            tab,
            variant,
            title: self.title.clone(),
            edits: self.edits.clone(),
            joins: self.joins.clone(),
            starts: self.starts.clone().into_iter().map(Into::into).collect(),
            then: self.then.clone().map(|id| NextLesson { title: id.clone(), id }),
            needs_diagram: self.diagram,
            is_puzzle: self.find_shortest,
            ..Scenario::default()
        })
    }

    /// One caption up to the first stop, at the usual tempo. Its first sentence is the title.
    fn opening_beat(&self) -> Option<Beat> {
        let words = Some(&self.opening).filter(|words| !words.is_empty())?;
        let (title, text) = words.split_at(words.find(". ").map_or(words.len(), |end| end + 1));
        Some(Beat { title: title.into(), text: text.trim_start().into(), ..Beat::default() })
    }
}

fn start(file: &Lesson, scenario: &Scenario) -> Result<Playing, String> {
    let mut lesson = tab::lesson_of(file, scenario.tab).ok_or("its tab is missing")?;
    lesson.variants[0] = tab::of_scenario(&lesson, scenario).ok_or(
        "`starts` or `joins` is wrong; expected the tab's clients, times such as \"1s\", and at most five clients in all",
    )?;
    let edits = own_edits(&lesson, 0);
    Playing::new(lesson, edits)
}

fn played(
    place: &Spanned<WrittenScenario>,
    file: &Lesson,
    mut scenario: Scenario,
) -> Result<Scenario, Mistake> {
    let mut playing = start(file, &scenario).map_err(|why| Mistake::at(place, why))?;
    let (written, run) = (place.get_ref(), playing.run.clone());
    for (number, stop) in (1..).zip(&written.stops) {
        let numbered =
            |Mistake { place, why }| Mistake { place, why: format!("at stop {number}: {why}") };
        scenario.stops.push(playing.pass(stop).map_err(numbered)?);
    }
    let first = scenario.stops.first();
    let time = |event| run.record.event(EventId(event)).at;
    let from = if let Some(from) = &written.from {
        Some(time(event_at(&run, from.get_ref()).map_err(|why| Mistake::at(from, why))?.0))
    } else if let Some(beat) = first.and_then(|stop| stop.beats.first()) {
        Some(time(beat.event))
    } else {
        first_moment(&run).filter(|_| written.name.is_none()).or(first.map(|stop| time(stop.event)))
    };
    if let Some(stop) = scenario.stops.first_mut().filter(|stop| stop.beats.is_empty()) {
        stop.beats.extend(written.opening_beat());
    }
    // The playhead at time 0 stands before all events.
    Ok(Scenario { from: from.map_or(0, |at| at.0.max(1)), ..scenario })
}
