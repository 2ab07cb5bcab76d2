//! Runs a lesson's assertions.

use lockscope_core::judge::Finding;
use lockscope_core::run::{Run, Scenario, ScenarioError, compile};
use lockscope_core::sim::{EventId, Micros, instead, list};
use lockscope_core::systems::Registry;
use lockscope_narrate as narrate;

use super::debate::MOST_PINNED;
use super::source::Located;
use super::toml_reader::short;
use crate::assertion::{Assertion, anchor, is_true};
use crate::beat::Beat;
use crate::debate::Pin;
use crate::design_challenge::{Design, RunOutcome};
use crate::exercise::{LessonTask, Level, Predict};
use crate::language::own_seconds;
use crate::live::{self, LiveValue};
use crate::model::{Card, Class, Lesson};
use crate::position::SourceText;
use crate::standings::{Finish, Standings};
use crate::text::{Block, Inline, LinkTarget};
use crate::variant::Variant;

/// The result of checking a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Checked {
    /// The number of passed assertions. Beats and predictions count as assertions.
    pub passed: usize,
    /// The failed assertions, each with the actual result.
    pub failed: Vec<Located>,
    /// Warnings about things that are probably unintended.
    pub notes: Vec<Located>,
}

/// Runs every variant of a lesson and every assertion about it.
pub fn check(lesson: &Lesson) -> Checked {
    let mut checked = Checked::default();
    for variant in &lesson.variants {
        match lesson.compile(&variant.name, &[]) {
            Ok(compiled) => checked.variant(lesson, variant, &Run::of(compiled)),
            // A parsed lesson always compiles. A lesson built in code may not.
            Err(errors) => checked.uncompiled(variant, &errors),
        }
    }
    for task in &lesson.tasks {
        checked.task(lesson, task);
    }
    checked.rulings(lesson);
    checked.race(lesson);
    if let Some(pin) = &lesson.pin {
        checked.pin(lesson, pin);
    }
    checked
}

impl Checked {
    fn count(&mut self, at: &SourceText, result: Result<(), String>) {
        match result {
            Ok(()) => self.passed += 1,
            Err(message) => self.failed.push(Located { place: at.place, message }),
        }
    }

    fn uncompiled(&mut self, variant: &Variant, errors: &[ScenarioError]) {
        let place = variant.expect.first().map(|l| l.place).unwrap_or_default();
        for error in errors {
            self.failed.push(Located { place, message: error.to_string() });
        }
    }

    fn variant(&mut self, lesson: &Lesson, variant: &Variant, run: &Run) {
        let before = self.failed.len();
        self.assertions(lesson, variant, run);
        let Some(end) = early_end(run) else { return };
        // An assertion may have failed only because the run ended early.
        if let Some(first) = self.failed.get_mut(before) {
            if run.limit().is_some() || more_time_helps(lesson, variant, run) {
                first.message += &format!(". {end}");
            }
        } else if run.limit().is_some() {
            let beats = lesson.beats.iter().filter(|beat| beat.variant == variant.name);
            let mut lines = variant.expect.iter().chain(beats.map(|beat| &beat.at));
            let place = lines.next().map(|line| line.place).unwrap_or_default();
            let message = format!("in the run of `{}`: {end}", variant.name);
            self.notes.push(Located { place, message });
        }
    }

    fn assertions(&mut self, lesson: &Lesson, variant: &Variant, run: &Run) {
        for line in &variant.expect {
            let result = holds(line, run);
            let words = |given: String| {
                let text = line.text.split_whitespace().collect::<Vec<_>>().join(" ");
                format!("in the run of `{}`: {given}; expected `{text}`", variant.name)
            };
            self.count(line, result.map_err(words));
        }
        if let Some(at) = &variant.at {
            let expected = |why: String| format!("{why}; expected the event at which links open");
            self.count(at, anchor(run, &at.text).map(|_| ()).map_err(expected));
        }
        let beats: Vec<&Beat> = lesson.beats.iter().filter(|b| b.variant == variant.name).collect();
        for (index, beat) in beats.iter().enumerate() {
            let before = index.checked_sub(1).and_then(|i| beats.get(i)).copied();
            self.count(&beat.at, beat_stands(beat, before.filter(|_| !beat.deeper), run));
            self.deed(lesson, beat, run);
            self.live_numbers(&beat.blocks, beat, run);
        }
        for beat in lesson.beats.iter().filter(|b| b.beside.as_ref() == Some(&variant.name)) {
            self.count(&beat.at, beat_stands(beat, None, run));
        }
        if let Some(first) = lesson.beats.first().filter(|beat| beat.variant == variant.name) {
            self.live_numbers(&lesson.intro, first, run);
        }
        for prediction in lesson.predictions.iter().filter(|p| p.variant == variant.name) {
            self.prediction(prediction, run);
        }
        for card in lesson.cards.iter().filter(|c| c.variant.text == variant.name) {
            self.count(&card.variant, card_stands(card, run));
        }
        self.unused_edits(&variant.edits, run);
    }

    fn unused_edits(&mut self, edits: &[SourceText], run: &Run) {
        for edit in run.unused_edits.iter().filter_map(|index| edits.get(*index)) {
            let message = format!("the edit `{}` never takes effect in this run", edit.text);
            self.notes.push(Located { place: edit.place, message });
        }
    }

    /// Checks that a deed changes the run, and that only the changed run fulfils its goal.
    fn deed(&mut self, lesson: &Lesson, beat: &Beat, before: &Run) {
        let Some(deed) = &beat.deed else { return };
        let Ok(after) = lesson.compile(&deed.variant, &[]).map(Run::of) else { return };
        let (from, to) = (&beat.variant, &deed.variant);
        let same =
            format!("`{from}` and `{to}` have the same run; expected the action to change it");
        let differ = before.record.events != after.record.events;
        self.count(&beat.at, if differ { Ok(()) } else { Err(same) });
        let Some(goal) = &deed.goal else { return };
        let done =
            format!("the run of `{from}` already reaches the goal; expected something to do");
        self.count(goal, if holds(goal, before).is_err() { Ok(()) } else { Err(done) });
        let missed = |given| format!("in the run of `{to}`: {given}; expected `{}`", goal.text);
        self.count(goal, holds(goal, &after).map_err(missed));
    }

    /// Checks the live numbers in text that is shown with this beat.
    fn live_numbers(&mut self, blocks: &[Block], beat: &Beat, run: &Run) {
        for (target, inner) in blocks.iter().flat_map(Block::links) {
            let LinkTarget::Live(name) = target else { continue };
            let text: String = inner.iter().map(Inline::plain_text).collect();
            let link = format!("`[{}](live:{})`", short(&text), short(name));
            let words = |why| format!("{link} in the run of `{}`: {why}", beat.variant);
            self.count(&beat.at, live_number_stands(name, &text, run).map_err(words));
        }
    }

    /// Checks that the solution completes the task and the starting run does not. A `help` task
    /// must start with some steps done and some open.
    fn task(&mut self, lesson: &Lesson, task: &LessonTask) {
        let Some(variant) = lesson.variant(&task.variant) else { return };
        let start = lesson.compile_edited(&task.variant, &variant.edits).map(Run::of);
        let solved = lesson.compile_edited(&task.variant, &task.solution).map(Run::of);
        let (Ok(start), Ok(solved)) = (start, solved) else { return };
        let word = task.level.word();
        let steps = || task.steps.iter().map(|s| &s.done);
        for line in task.done.iter().chain(steps()) {
            let words = |given: String| {
                format!("in the solution of `{word}`: {given}; expected `{}`", line.text)
            };
            self.count(line, holds(line, &solved).map_err(words));
        }
        let Some(first) = task.done.first() else { return };
        let open = task.done.iter().any(|line| holds(line, &start).is_err());
        let message = format!(
            "the starting run of `{word}` already reaches the goal; expected something to do"
        );
        self.count(first, if open { Ok(()) } else { Err(message) });
        if task.level == Level::Help {
            let done = steps().filter(|line| holds(line, &start).is_ok()).count();
            let message = format!(
                "{done} of {} steps of `{word}` are done from the start; expected some, and some \
                 left",
                task.steps.len()
            );
            let some = 0 < done && done < task.steps.len();
            self.count(first, if some { Ok(()) } else { Err(message) });
        }
        self.unused_edits(&task.solution, &solved);
    }

    /// Checks that each script of the race is valid, and names the designs that end correct.
    fn race(&mut self, lesson: &Lesson) {
        let Some(race) = &lesson.race else { return };
        for script in &race.scripts {
            let Standings { entries, invalid } = Standings::of(lesson, race, &script.edits);
            for fault in invalid {
                let message = format!("no design accepts `{}`: {}", short(&fault.edit), fault.why);
                self.count(&script.id, Err(message));
            }
            let correct = entries.into_iter().filter(|entry| entry.finish == Finish::Correct);
            let found: Vec<String> = correct.map(|entry| entry.name).collect();
            let same = found.len() == script.correct.len()
                && found.iter().all(|name| script.correct.contains(name));
            let [found, expected] =
                [&found, &script.correct].map(|l| list(l.iter().map(String::as_str)));
            let message = format!("the correct designs are {found}; expected {expected}");
            self.count(&script.id, if same { Ok(()) } else { Err(message) });
        }
    }

    /// Checks each ruling. The correctness run needs an invariant. The efficiency run needs a job,
    /// and no harm except duplicate work.
    fn rulings(&mut self, lesson: &Lesson) {
        for ruling in &lesson.rulings {
            for (class, line) in
                [(Class::Correctness, &ruling.correctness), (Class::Efficiency, &ruling.efficiency)]
            {
                let Ok(compiled) = lesson.compile(&line.text, &[]) else { continue };
                let judgement = Run::of(compiled).judgement;
                let verdict = &judgement.verdict;
                let message = match class {
                    Class::Correctness if verdict.invariant_broken.is_none() => {
                        "this run has no invariant; expected an invariant that two holders at \
                         once would break"
                    }
                    Class::Efficiency if verdict.duplicate_work.is_none() => {
                        "this run has no `job`; expected a job that two holders at once would \
                         duplicate"
                    }
                    Class::Efficiency if RunOutcome::of(&judgement).wrong => {
                        "this run does harm; expected only duplicate work"
                    }
                    _ => "",
                };
                self.count(line, if message.is_empty() { Ok(()) } else { Err(message.into()) });
            }
        }
    }

    /// Checks that exactly the designs with the required defence keep the label. Every attack must
    /// harm an undefended design.
    fn pin(&mut self, lesson: &Lesson, pin: &Pin) {
        let defences = &lesson.defences;
        let bare = vec![false; defences.len()];
        for attack in &pin.attacks {
            let harmed = lesson.outcome_of_attack(&attack.text, &bare).is_some_and(|o| o.harmed());
            let message = "this attack does no harm to a design without fixes; expected some harm";
            self.count(attack, if harmed { Ok(()) } else { Err(message.into()) });
        }
        for number in 0..1_u32 << defences.len().min(MOST_PINNED) {
            let design: Design = (0..defences.len()).map(|i| number >> i & 1 == 1).collect();
            let on = || defences.iter().zip(&design).filter(|(_, on)| **on).map(|(d, _)| d);
            let fell = pin.attacks.iter().find_map(|attack| {
                let outcome = lesson.outcome_of_attack(&attack.text, &design)?;
                let does = if outcome.harmed() { "does harm" } else { "cannot be judged" };
                (!outcome.is_harmless()).then(|| format!("`{}` {does}", attack.text))
            });
            let needed = on().any(|d| d.edit.text == pin.needs.text);
            let titles = list(on().map(|d| d.title.as_str()));
            let result = match (fell, needed) {
                (Some(why), true) => {
                    Err(format!("with {titles} switched on, {why}; expected the label to stay"))
                }
                (None, false) => Err(format!(
                    "with {titles} switched on, no attack does harm; expected the label to fall off"
                )),
                _ => Ok(()),
            };
            self.count(&pin.needs, result);
        }
    }

    /// Checks that a prediction's events happen in order and exactly one answer is right.
    fn prediction(&mut self, prediction: &Predict, run: &Run) {
        let asked = anchor(run, &prediction.at.text);
        let shown = anchor(run, &prediction.shown.text);
        let order = match (asked, shown) {
            (Ok(asked), Ok(shown)) if asked <= shown => Ok(()),
            (Ok(_), Ok(_)) => Err("the answer is shown before the question is asked".into()),
            (Err(why), _) | (_, Err(why)) => Err(format!("{why}; expected it to happen")),
        };
        self.count(&prediction.at, order);
        let late = |f: &Finding| {
            matches!(f, Finding::StaleAccepted { .. } | Finding::StaleRejected { .. })
        };
        if prediction.look && !run.judgement.findings.iter().any(late) {
            let message =
                "no stale write reaches the resource in this run; expected one to look at";
            self.count(&prediction.at, Err(message.into()));
        }
        let right = prediction.answers.iter().filter(|answer| is_true(&answer.when, run)).count();
        let message = format!("{right} answers come true in the run; expected exactly one");
        self.count(&prediction.shown, if right == 1 { Ok(()) } else { Err(message) });
    }
}

fn holds(line: &SourceText, run: &Run) -> Result<(), String> {
    Assertion::parse(&line.text, run.names()).map_err(|e| e.to_string())?.test_with_searches(run)
}

/// Checks that a live number has the value that its text states, and that an edit can change it.
fn live_number_stands(name: &str, text: &str, run: &Run) -> Result<(), String> {
    let compiled = &run.compiled;
    let Some(value) = live::value(run, name) else {
        let kinds = compiled.edits.iter().map(|edit| edit.fault.word);
        let names = kinds.chain(compiled.settings.specs().iter().map(|spec| spec.key));
        let known: Vec<&str> = names.filter(|name| live::value(run, name).is_some()).collect();
        return Err(format!("no such number{}", instead(name, "numbers", known.iter().copied())));
    };
    let stated = LiveValue::parse(text).or_else(|| Some(own_seconds(text)?.0));
    if stated != Some(value) && text != value.to_string() {
        return Err(format!("the value is {value}; expected that as the link's text"));
    }
    let edits: Vec<String> = compiled.edits.iter().map(ToString::to_string).collect();
    let edits = live::with_value(run, &edits, name, value).unwrap_or(edits);
    match compile(&compiled.scenario, &edits, &Registry::standard()) {
        Ok(_) => Ok(()),
        Err(_) => Err("no edit can change this setting; expected plain text".into()),
    }
}

/// Whether an expected line or a beat's event is missing from a run, but not from a longer one.
/// Programs that loop never finish, so their being cut off says nothing.
fn more_time_helps(lesson: &Lesson, variant: &Variant, run: &Run) -> bool {
    let mut scenario = Scenario::clone(&run.compiled.scenario);
    scenario.until = Micros(run.end.0 * 100).min(Micros::from_secs(24 * 3600)).to_string();
    let edits: Vec<String> = run.compiled.edits.iter().map(ToString::to_string).collect();
    let Ok(longer) = compile(&scenario, &edits, &Registry::standard()).map(Run::of) else {
        return false;
    };
    let beats = lesson.beats.iter().filter(|beat| beat.variant == variant.name);
    let mut events = beats.map(|beat| &beat.at).chain(&variant.at);
    // A search would take a hundred times as long, so it counts as failed in both runs.
    variant.expect.iter().any(|line| !is_true(line, run) && is_true(line, &longer))
        || events.any(|at| anchor(run, &at.text).is_err() && anchor(&longer, &at.text).is_ok())
}

/// Explains why a run ended before its programs did.
fn early_end(run: &Run) -> Option<String> {
    if run.limit().is_some() {
        let last = run.record.events.len().saturating_sub(1);
        let said = narrate::sentence(run, EventId(last as u32));
        return Some(said.trim_end_matches('.').into());
    }
    let until = &run.compiled.scenario.until;
    let ends = || format!("The run ends at {until}, before its programs finish; see `until`");
    (!run.cut_off.is_empty()).then(ends)
}

/// Checks that a card's run matches its tray. Efficiency needs duplicate work without other harm.
/// Correctness needs a broken invariant.
fn card_stands(card: &Card, run: &Run) -> Result<(), String> {
    let given = Class::of(&run.judgement.verdict);
    if given == Some(card.tray) {
        return Ok(());
    }
    let words = match given {
        Some(Class::Correctness) => "in this run the invariant turns false",
        Some(Class::Efficiency) => "in this run a job is done twice without other harm",
        None if run.judgement.verdict.harmed() => "this run does another kind of harm",
        None => "in this run nothing is done twice, and the invariant holds",
    };
    let expected = match card.tray {
        Class::Correctness => "expected `invariant_broken >= 1` for a `correctness` card",
        Class::Efficiency => "expected `duplicate_work >= 1` without harm for an `efficiency` card",
    };
    Err(format!("{words}; {expected}"))
}

/// Checks that a beat's event happens, and not before the previous beat's event.
fn beat_stands(beat: &Beat, before: Option<&Beat>, run: &Run) -> Result<(), String> {
    let found = anchor(run, &beat.at.text)
        .map_err(|why| format!("{why}; expected the event of the part `#{}`", beat.id))?;
    match before.map(|b| anchor(run, &b.at.text)) {
        Some(Ok(earlier)) if earlier > found => Err(format!(
            "the part `#{}` happens before the one above it; expected the order of the run",
            beat.id
        )),
        _ => Ok(()),
    }
}
