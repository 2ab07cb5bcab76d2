//! Reads the table `scenarios` of a playground's file. It does each press, finds the place of each
//! stop and tests its claims, so that the page needs to do none of that.

use lockscope_cluster::{Act, Moment, fix, hand};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_lesson::{Assertion, Lesson, anchor, plain_toml};
use lockscope_state::own_edits;
use lockscope_state::shown_run::simulated;
use serde::Deserialize;

use crate::guide::first_moment;
use crate::scenario::{Playground, SWITCH, Scenario, Stop};
use crate::tab;

/// The title of a tab's own run, if the file gives it none.
const GUIDED_ROUND: &str = "The holder pauses";

#[derive(Deserialize)]
struct File {
    #[serde(default)]
    scenarios: Vec<WrittenScenario>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct WrittenScenario {
    tab: String,
    name: Option<String>,
    title: String,
    edits: Vec<String>,
    joins: Vec<String>,
    from: Option<String>,
    opening: String,
    diagram: bool,
    stops: Vec<WrittenStop>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct WrittenStop {
    at: Option<String>,
    title: String,
    text: String,
    ask: String,
    press: Option<String>,
    expect: Vec<String>,
}

impl Playground {
    /// Adds the scenarios in a file's text to the lesson that the same text has given.
    ///
    /// # Errors
    /// The first mistake, with its scenario and its stop.
    pub fn read(lesson: Lesson, text: &str) -> Result<Playground, String> {
        // A playground without scenarios may be in any form that a lesson can have.
        let has_any = text
            .lines()
            .any(|line| line.trim_start_matches([' ', '\t', '[']).starts_with("scenarios"));
        let text = if has_any { plain_toml(text) } else { String::new() };
        let mut all = toml::from_str::<File>(&text).map_err(|error| error.to_string())?.scenarios;
        for variant in &lesson.variants {
            let mut own = all.iter().filter(|own| own.tab == variant.name).peekable();
            if own.peek().is_some() && own.all(|own| own.name.is_some()) {
                let (tab, title) = (variant.name.clone(), GUIDED_ROUND.into());
                all.push(WrittenScenario { tab, title, ..WrittenScenario::default() });
            }
        }
        all.sort_by_key(|own| (lesson.variant_index(&own.tab), own.name.is_some()));
        let mut file = Playground { lesson, scenarios: Vec::new() };
        for written in all {
            let scenario = written.outline(&file).and_then(|own| written.played(&file.lesson, own));
            let title = &written.title;
            file.scenarios
                .push(scenario.map_err(|why| format!("in the scenario “{title}”, {why}"))?);
        }
        Ok(file)
    }
}

impl WrittenScenario {
    /// The scenario without what only its runs can tell.
    fn outline(&self, file: &Playground) -> Result<Scenario, String> {
        let tab = file.lesson.variant_index(&self.tab).ok_or_else(|| {
            let known = Vec::from_iter(file.lesson.variants.iter().map(|own| own.name.as_str()));
            format!("found the tab `{}`, expected one of: {}", self.tab, known.join(", "))
        })?;
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        let variant = match &self.name {
            Some(name) if name.chars().all(is_plain) => tab::scenario_name(&self.tab, name),
            Some(name) => {
                return Err(format!("found the name `{name}`, expected a-z, 0-9 and `-`"));
            }
            None if self.edits.is_empty() && self.joins.is_empty() => self.tab.clone(),
            None => {
                return Err("`edits` and `joins` change the tab's run; expected a `name`".into());
            }
        };
        if file.scenario(&variant).is_some() || self.title.is_empty() {
            return Err(
                "expected a `title`, and a `name` that no other scenario of its tab has".into()
            );
        }
        Ok(Scenario {
            tab,
            variant,
            title: self.title.clone(),
            edits: self.edits.clone(),
            joins: self.joins.clone(),
            opening: self.opening.clone(),
            needs_diagram: self.diagram,
            ..Scenario::default()
        })
    }

    fn played(&self, file: &Lesson, mut scenario: Scenario) -> Result<Scenario, String> {
        let mut lesson = tab::lesson_of(file, scenario.tab).ok_or("its tab is missing")?;
        lesson.variants[0] = tab::of_scenario(&lesson, &scenario).ok_or(
            "`joins` is wrong; expected times such as \"1s\", and at most five clients in all",
        )?;
        let edits = own_edits(&lesson, 0);
        let run = simulate(&lesson, &edits)?;
        let mut from = match &self.from {
            Some(event) => Some(run.record.event(event_at(&run, event)?).at.0.max(1)),
            None => first_moment(&run).filter(|_| self.name.is_none()).map(|at| at.0),
        };
        let mut playing = Playing { lesson, edits, run, moment: Moment::default() };
        for (number, written) in (1..).zip(&self.stops) {
            let place = |why| format!("at stop {number}: {why}");
            let (event, mut stop) = playing.reach(written).map_err(place)?;
            from = from.or(Some(playing.moment.at.0));
            if let Some(press) = &written.press {
                stop.press = playing.press(press, event).map_err(place)?;
            }
            scenario.stops.push(stop);
        }
        Ok(Scenario { from: from.unwrap_or(0), ..scenario })
    }
}

/// The event with a name, or the last one up to a time.
fn event_at(run: &Run, place: &str) -> Result<EventId, String> {
    let last = Micros::parse(place).and_then(|at| Moment::at(run, at).event);
    last.map_or_else(|| anchor(run, place), |event| Ok(EventId(event)))
}

fn simulate(lesson: &Lesson, edits: &[String]) -> Result<Run, String> {
    simulated(lesson, 0, edits).map_err(|(index, why)| match edits.get(index) {
        Some(edit) => format!("the edit `{edit}` is wrong. {why}"),
        None => why,
    })
}

/// A scenario on its way from stop to stop.
struct Playing {
    lesson: Lesson,
    edits: Vec<String>,
    run: Run,
    moment: Moment,
}

impl Playing {
    /// Goes to a stop. Also returns the event that it names.
    fn reach(&mut self, stop: &WrittenStop) -> Result<(EventId, Stop), String> {
        let run = &self.run;
        let id = match &stop.at {
            Some(place) => event_at(run, place)?,
            None => EventId(self.moment.event.ok_or("expected `at`, with an event")?),
        };
        let at = run.record.event(id).at;
        if at < self.moment.at {
            return Err(format!("its event is at {at}; expected one after the stop before it"));
        }
        // The player stops at a harm or a rejection itself, before the reply leaves.
        let is_outcome = run.record.event(id).note().is_some_and(|note| note.operation().is_some())
            && run.judgement.findings.iter().any(|finding| finding.event() == id);
        // A count is best seen before its client acts on it.
        let is_exact =
            is_outcome || matches!(run.record.event(id).note(), Some(Testimony::Count(..)));
        self.moment = if is_exact { Moment::of_event(run, id.0) } else { Moment::at(run, at) };
        let mut evidence = vec![id.0];
        for claim in &stop.expect {
            let failure = |why: String| format!("`{claim}` fails: {why}");
            let assertion =
                Assertion::parse(claim, run.names()).map_err(|why| failure(why.to_string()))?;
            assertion.test(run).map_err(failure)?;
            evidence.extend(assertion.events(run).iter().map(|event| event.0));
        }
        let [title, text, ask] = [&stop.title, &stop.text, &stop.ask].map(String::clone);
        let (event, press) = (self.moment.event.unwrap_or(id.0), String::new());
        Ok((id, Stop { run: run.hash(), event, evidence, title, text, ask, press }))
    }

    /// Does a press, and returns its packed form.
    fn press(&mut self, words: &str, event: EventId) -> Result<String, String> {
        if words == SWITCH {
            self.edits.push(fix::edit(&self.run));
            (self.run, self.moment) = (simulate(&self.lesson, &self.edits)?, Moment::default());
            return Ok(SWITCH.into());
        }
        let act = self.act(words, event)?;
        let pressed = act.apply(&self.run, &self.edits, self.moment);
        let (edits, at) = pressed.ok_or_else(|| format!("the press `{words}` changes nothing"))?;
        (self.run, self.edits) = (simulate(&self.lesson, &edits)?, edits);
        self.moment = Moment::at(&self.run, at);
        Ok(act.text())
    }

    fn act(&self, words: &str, event: EventId) -> Result<Act, String> {
        let (run, (verb, id)) = (&self.run, words.split_once(' ').unwrap_or((words, "")));
        let message = |event| run.record.event(event).message();
        let on_node: fn(ProcId) -> Act = match verb {
            "hold" => return Ok(Act::Hold(message(event).ok_or("its event sends no message")?)),
            "deliver" => {
                let held = hand::open_edits(run).find_map(|index| message(run.edit_events[index]?));
                return Ok(Act::Deliver(held.ok_or("no message is held back")?));
            }
            "pause" => Act::Pause,
            "wake" => Act::Wake,
            "crash" => Act::Crash,
            "restart" => Act::Restart,
            "clock" => Act::JumpClock,
            _ => {
                return Err(format!(
                    "found the press `{words}`, expected `switch`, `hold`, `deliver`, or a node \
                     after `pause`, `wake`, `crash`, `restart` or `clock`"
                ));
            }
        };
        run.names().find(id.trim()).map(on_node).ok_or_else(|| {
            let known = Vec::from_iter(run.names().nodes.iter().map(|node| node.id.as_str()));
            format!("found the node `{id}`, expected one of: {}", known.join(", "))
        })
    }
}
