//! Reads the table `scenarios` of a playground's file.

use std::collections::BTreeMap;

use lockscope_core::sim::{EventId, Micros};
use lockscope_lesson::{
    Lesson, Located, NextLesson, SourcePosition, has_only_scenarios, plain_toml, read_toml,
    top_level_keys,
};
use lockscope_state::own_edits;
use serde::Deserialize;
use toml::Spanned;

use crate::guide::first_moment;
use crate::scenario::{Playground, Scenario, ScenarioBeat};
use crate::stop_file::{Mistake, Playing, WrittenStop, event_at};
use crate::tab;

/// The title of a tab's own run, if the file gives it none.
const GUIDED_ROUND: &str = "The holder pauses";
/// A phone has room for this many letters below its picture.
pub(crate) const MOST_LETTERS: usize = 200;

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
    edits: Vec<Spanned<String>>,
    joins: Vec<Spanned<String>>,
    starts: BTreeMap<String, Spanned<String>>,
    from: Option<Spanned<String>>,
    opening: String,
    diagram: bool,
    find_shortest: bool,
    plain: bool,
    then: Option<String>,
    facts: Vec<[String; 2]>,
    stops: Vec<Spanned<WrittenStop>>,
}

impl Playground {
    /// A playground whose tabs have no scenarios yet.
    pub fn of(lesson: Lesson) -> Playground {
        Playground { lesson, scenarios: Vec::new() }
    }

    /// Adds the scenarios in a file's text, each after those of its tab. Returns warnings.
    ///
    /// # Errors
    /// One line for each unknown top-level key, and one for the first other mistake. Errors and
    /// warnings both begin with `LINE:COLUMN:`.
    pub fn add_scenarios(&mut self, text: &str) -> Result<Vec<String>, String> {
        let text = toml_of(text);
        // If the file also defines tabs, the lesson parser checks its other keys.
        let mut strays = if has_only_scenarios(&text) { stray_keys(&text) } else { Vec::new() };
        // `scenario` is a typo for `scenarios`, so it is an error. Other unknown keys are warnings.
        let is_refused = strays.iter().any(|(key, _)| key == "scenario");
        let added = self.add_written(&text);
        let mut lines = Vec::from_iter(strays.drain(..).map(|(_, stray)| stray.to_string()));
        match added {
            Ok(warnings) if !is_refused => {
                lines.iter_mut().for_each(|line| *line += ". The site leaves it out");
                Ok([lines, warnings].concat())
            }
            added => Err(Vec::from_iter(lines.into_iter().chain(added.err())).join("\n")),
        }
    }

    /// Returns a lesson with one variant per scenario in `text`, and the first mistake in each
    /// scenario's stops. A variant's edits are the actions of the stops before that mistake.
    /// Authors run a variant to look up the events for their next stop.
    ///
    /// # Errors
    /// The file cannot be parsed, or a scenario cannot be started.
    pub fn runs_of_scenarios(&self, text: &str) -> Result<(Lesson, Vec<String>), String> {
        let text = toml_of(text);
        let file = read_toml::<File>(&text).map_err(|error| error.to_string())?;
        let mut variants = Vec::new();
        let mut mistakes =
            Vec::from_iter(stray_keys(&text).iter().map(|(_, stray)| stray.to_string()));
        for written in &file.scenarios {
            let started =
                self.outline_of(written).and_then(|outline| start(written, &self.lesson, &outline));
            let mut playing = started.map_err(|mistake| located(&text, &mistake))?;
            let mistake = written.get_ref().stops.iter().find_map(|stop| playing.pass(stop).err());
            mistakes.extend(mistake.map(|mistake| located(&text, &mistake)));
            variants.push(playing.into_variant());
        }
        Ok((self.lesson.with_only(variants), mistakes))
    }

    /// Parses and adds the scenarios, plus a default guided round for each of their tabs that lacks
    /// one. Returns warnings.
    fn add_written(&mut self, text: &str) -> Result<Vec<String>, String> {
        let file = read_toml::<File>(text).map_err(|error| error.to_string())?;
        let mut warnings = Vec::new();
        for written in &file.scenarios {
            self.add(written).map_err(|mistake| located(text, &mistake))?;
            for stop in &written.get_ref().stops {
                let letters = stop.get_ref().letters();
                if letters > MOST_LETTERS {
                    let why = format!(
                        "this stop has {letters} letters, and a phone has room for {MOST_LETTERS}"
                    );
                    warnings.push(located(text, &Mistake::at(stop, why)));
                }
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
                self.add(&Spanned::new(place, round)).map_err(|mistake| located(text, &mistake))?;
            }
        }
        let tabs = &self.lesson.variants;
        self.scenarios
            .sort_by_key(|scenario| (scenario.tab, scenario.variant != tabs[scenario.tab].name));
        Ok(warnings)
    }

    /// Validates a scenario's tab and title, and builds the scenario without its stops.
    fn outline_of(&self, written: &Spanned<WrittenScenario>) -> Result<Scenario, Mistake> {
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
        let title = |why| format!("in the scenario “{title}”, {why}");
        written.get_ref().outline(self, index).map_err(|why| Mistake::at(written, title(why)))
    }

    /// Checks one scenario, plays it through, and keeps it.
    fn add(&mut self, written: &Spanned<WrittenScenario>) -> Result<(), Mistake> {
        let title = &written.get_ref().title;
        let scenario = played(written, &self.lesson, self.outline_of(written)?);
        self.scenarios.push(scenario.map_err(|Mistake { place, why }| Mistake {
            place,
            why: format!("in the scenario “{title}”, {why}"),
        })?);
        Ok(())
    }
}

/// The TOML to read scenarios from. Empty if the file has no scenarios, because such a file may be
/// in any lesson format and need not be TOML.
fn toml_of(text: &str) -> String {
    let mut keys = text.lines().map(|line| line.trim_start().trim_start_matches(['[', ' ']));
    let has_scenarios = keys.any(|key| key.starts_with("scenarios"));
    if has_scenarios || has_only_scenarios(text) { plain_toml(text) } else { String::new() }
}

/// Each top-level key other than `scenarios`, with a message that suggests what was meant.
fn stray_keys(text: &str) -> Vec<(String, Located)> {
    let strays = top_level_keys(text).into_iter().filter(|(key, _)| key != "scenarios");
    let stray = |(key, place): (String, SourcePosition)| {
        let expected = match key.as_str() {
            "stops" | "stop" => "`[[scenarios.stops]]`",
            "beats" | "beat" => "`[[scenarios.stops.beats]]`",
            "scenario" => "`scenarios`, as in `[[scenarios]]` and `[[scenarios.stops]]`",
            "at" | "text" | "ask" | "press" | "expect" => "it below a line `[[scenarios.stops]]`",
            _ => "only `[[scenarios]]` here, with a scenario's keys below that line",
        };
        let message = format!("found the key `{key}` at the top of the file, expected {expected}");
        (key, Located { place, message })
    };
    strays.map(stray).collect()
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
            None => tab_name.clone(),
        };
        if file.scenario(&variant).is_some() {
            return Err("expected a `name` that no other scenario of its tab has".into());
        }
        Ok(Scenario {
            tab,
            variant,
            title: self.title.clone(),
            edits: self.edits.iter().map(ToString::to_string).collect(),
            joins: self.joins.iter().map(ToString::to_string).collect(),
            starts: self.starts.iter().map(|(id, at)| [id.clone(), at.to_string()]).collect(),
            then: self.then.clone().map(|id| NextLesson { title: id.clone(), id }),
            needs_diagram: self.diagram,
            is_puzzle: self.find_shortest,
            is_plain: self.plain,
            facts: self.facts.clone(),
            ..Scenario::default()
        })
    }

    /// One caption up to the first stop, at the usual tempo. Its first sentence is the title.
    fn opening_beat(&self) -> Option<ScenarioBeat> {
        let words = Some(&self.opening).filter(|words| !words.is_empty())?;
        let (title, text) = words.split_at(words.find(". ").map_or(words.len(), |end| end + 1));
        Some(ScenarioBeat {
            title: title.into(),
            text: text.trim_start().into(),
            ..ScenarioBeat::default()
        })
    }
}

fn start(
    place: &Spanned<WrittenScenario>,
    file: &Lesson,
    scenario: &Scenario,
) -> Result<Playing, Mistake> {
    let WrittenScenario { edits, joins, starts, .. } = place.get_ref();
    let at = |text: Option<&Spanned<String>>, why: &str| Mistake {
        place: text.map_or(place.span(), Spanned::span),
        why: why.into(),
    };
    let is_no_time = |time: &&Spanned<String>| Micros::parse(time.get_ref()).is_none();
    let times = || starts.values().chain(joins);
    let variant = tab::of_scenario(file, scenario).ok_or_else(|| {
        let why = "`starts` or `joins` is wrong; expected the tab's clients, times such as \"1s\", and at most five clients in all";
        at(times().find(is_no_time).or(times().next()), why)
    })?;
    let lesson = file.with_only(vec![variant]);
    let own = own_edits(&lesson, 0);
    Playing::new(lesson, own).map_err(|why| {
        let edit = edits.iter().find(|edit| why.contains(&format!("`{edit}`")));
        at(edit.or(times().find(is_no_time)), &why)
    })
}

fn played(
    place: &Spanned<WrittenScenario>,
    file: &Lesson,
    mut scenario: Scenario,
) -> Result<Scenario, Mistake> {
    let mut playing = start(place, file, &scenario)?;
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
