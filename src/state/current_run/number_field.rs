//! Changes a number of the run through its field: by typing, by nudging or by dragging.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{self, EditNumber};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;
use lockscope_lesson::Variant;
use lockscope_lesson::live::{self, LiveValue};
use lockscope_narrate::{Tone, edit_text};

use super::Field;
use super::shown_run::{ShownRun, parsed_edit};
use crate::stage::{Playhead, View};
use crate::{State, strings};

/// The minimum duration.
const SHORTEST: Micros = Micros::from_millis(1);
/// The maximum duration and the latest start time.
pub(super) const LONGEST: Micros = Micros::from_secs(600);

impl ShownRun {
    /// When the fault of an edit ends in this run.
    fn end_of_fault(&self, edit: usize) -> Option<Micros> {
        let began = (*self.run.edit_events.get(edit)?)?;
        Some(self.time(began.0).plus(self.run.compiled.edits[edit].lasts?))
    }

    /// The event that shows a fault's result: the first write by the affected client that is
    /// accepted or rejected after the fault ends, or else the last event up to that end. If the
    /// run's harm comes later, returns that event, because the write alone would look harmless.
    pub(crate) fn result_of(&self, edit: usize) -> Option<u32> {
        let end = self.end_of_fault(edit).filter(|end| *end <= self.run.end)?;
        let node = self.run.record.event(self.run.edit_events[edit]?).node;
        let mut later =
            self.run.record.events.iter().zip(0..).skip_while(|(event, _)| event.at < end);
        let answer = later.find(|(event, _)| match event.note() {
            Some(Testimony::Accept(op, ..) | Testimony::Reject(op, ..)) => {
                op.section.client == node
            }
            _ => false,
        });
        let harm = (self.headline.tone == Tone::Harm).then_some(self.decided);
        answer.map(|(_, index)| index).or(self.head_at(end).event).max(harm)
    }

    /// The playhead after a field has turned the run `before` into this one. If the learner has
    /// seen a pause end, it shows what that pause leads to now. Otherwise it keeps its time.
    fn same_point(&self, before: &ShownRun, head: Playhead, field: &Field) -> Playhead {
        let outcome = || {
            let Field::Edit(number) = field else { return None };
            before.end_of_fault(number.edit).filter(|end| *end <= head.at)?;
            self.result_of(number.edit)
        };
        outcome().map_or_else(|| self.head_at(head.at), |event| self.head(Some(event)))
    }
}

impl State {
    /// A field's value, if the run has that number.
    pub fn field_value(&self, field: &Field) -> Option<LiveValue> {
        match field {
            Field::Edit(number) => self.show().number(*number).map(LiveValue::Duration),
            Field::Live(name) => match (live::value(&self.show().run, name)?, self.granted(name)) {
                (LiveValue::Duration(asked), Some([least, most])) => {
                    Some(LiveValue::Duration(asked.clamp(least, most)))
                }
                (value, _) => Some(value),
            },
        }
    }

    /// The servers' bounds for this setting. The run would not use a value beyond them.
    fn granted(&self, key: &str) -> Option<[Micros; 2]> {
        let (run, settings) = (&self.show().run, &self.show().run.compiled.settings);
        run.system().filter(|_| settings.ttl_key() == Some(key))?.ttl_bounds(settings)
    }

    /// The shortest and the longest time that a field takes.
    pub(super) fn range(&self, field: &Field) -> [Micros; 2] {
        let takes_zero = match field {
            Field::Live(name) if let Some(bounds) = self.granted(name) => return bounds,
            Field::Live(name) => {
                (*self.show().run.compiled.settings).clone().set(name, "0s").is_ok()
            }
            Field::Edit(number) => number.span == EditNumber::Moment,
        };
        [if takes_zero { Micros::ZERO } else { SHORTEST }, LONGEST]
    }

    /// A field's name: `Length of the pause of Client A`.
    pub fn field_label(&self, field: &Field) -> String {
        let run = &self.show().run;
        let (index, span, name) = match field {
            Field::Edit(number) => (Some(number.edit), Some(number.span), ""),
            Field::Live(name) => (live::edit_index(run, name), None, name.as_str()),
        };
        let Some(edit) = index.and_then(|index| run.compiled.edits.get(index)) else {
            return strings::setting_label(name);
        };
        let usual = if edit.lasts.is_some() { EditNumber::Length } else { EditNumber::Value };
        match (span.unwrap_or(usual), edit.setting()) {
            (EditNumber::Value, Some((key, ..))) => strings::setting_label(key),
            (span, _) => strings::number(span, &edit_text(run.names(), edit, edit.fault.noun)),
        }
    }

    /// Parses a field's text.
    ///
    /// # Errors
    /// Says what the field takes.
    pub fn read_field(&self, field: &Field, text: &str) -> Result<LiveValue, String> {
        if let Some(LiveValue::Count(_)) = self.field_value(field) {
            return text.trim().parse().map(LiveValue::Count).or(Err(strings::BAD_COUNT.into()));
        }
        let [least, most] = self.range(field);
        let time = seconds(text).filter(|time| (least..=most).contains(time));
        time.map(LiveValue::Duration).ok_or_else(|| strings::bad_seconds(least, most))
    }

    /// The run's edits with one number changed. A number that returns to the lesson's value gives
    /// the lesson's edits again, so that the page recognises the run.
    pub(super) fn edits_with(&self, field: &Field, value: LiveValue) -> Option<Vec<String>> {
        let run = &self.show().run;
        let (mut edits, index) = match (field, value) {
            (Field::Edit(number), LiveValue::Duration(time)) => {
                let edit = run.compiled.edits.get(number.edit)?.with(number.span, time);
                let mut edits = self.edits().to_vec();
                *edits.get_mut(number.edit)? = edit.to_string();
                (edits, number.edit)
            }
            (Field::Edit(_), LiveValue::Count(_)) => return None,
            (Field::Live(name), _) => {
                let index = live::edit_index(run, name).unwrap_or(self.edits().len());
                (live::with_value(run, self.edits(), name, value)?, index)
            }
        };
        let changed = edits.remove(index);
        let canonical = |text: &str| parsed_edit(run.names(), text).map(|e| e.to_string());
        let spelling = |variants: &[Variant]| {
            let mut written = variants.iter().flat_map(|variant| &variant.edits);
            written.find(|e| canonical(&e.text) == canonical(&changed)).map(|e| e.text.clone())
        };
        let own = spelling(self.lesson().variants.get(self.variant()..=self.variant())?);
        if own.is_some() || self.setting_with(&edits, field) != Some(value) {
            edits.insert(
                index,
                own.or_else(|| spelling(&self.lesson().variants)).unwrap_or(changed),
            );
        }
        Some(edits)
    }

    /// The value that a live setting has under these edits.
    fn setting_with(&self, edits: &[String], field: &Field) -> Option<LiveValue> {
        let Field::Live(name) = field else { return None };
        let scenario = &self.show().run.compiled.scenario;
        let compiled = run::compile(scenario, edits, &Registry::standard()).ok()?;
        LiveValue::parse(&compiled.settings.text(name))
    }

    /// Gives a field a value. Returns whether the run has that value now.
    fn set_field(&mut self, field: &Field, value: LiveValue) -> bool {
        self.current.editing.typed = None;
        if self.field_value(field) == Some(value) {
            return true;
        }
        let Some(edits) = self.edits_with(field, value) else { return false };
        let (before, head) = (self.show().clone(), self.head());
        let uncovered = self.stage.uncovered();
        let timed = (self.stage.view() == View::Timing).then(|| self.timed_fault()).flatten();
        if let Some(fault) = timed.filter(|fault| fault.field() == *field) {
            let (edits, edit) = fault.without_later_presses(&edits);
            self.edit(self.variant(), edits, None, String::new());
            if self.current.editing.wrong.is_none() {
                self.stage.uncover(uncovered);
                self.show_result_of(edit);
            }
        } else {
            self.edit(self.variant(), edits, None, String::new());
            if !self.has_story() && !self.workbench.is_open() {
                self.jump(self.show().same_point(&before, head, field));
            }
        }
        // The field reports the refusal, not the form for edits.
        let accepted = self.current.editing.wrong.take().is_none();
        if accepted {
            self.announce_field(field);
        }
        accepted
    }

    pub(super) fn nudge(&mut self, field: Field, by: i64) {
        if let Some(value) = self.field_value(&field) {
            self.set_in_series(value.plus(by), field);
        }
    }

    /// Sets one of a series of values, within the field's range. The series is a single undo step.
    pub(super) fn set_in_series(&mut self, mut value: LiveValue, field: Field) {
        if let (LiveValue::Duration(time), [least, most]) = (&mut value, self.range(&field)) {
            *time = (*time).clamp(least, most);
        }
        let is_new = self.field_value(&field) != Some(value);
        if !(self.set_field(&field, value) && is_new) {
            return;
        }
        if self.current.editing.nudged.as_ref() == Some(&field) {
            self.current.undo.pop_undo();
        }
        self.current.editing.nudged = Some(field);
    }

    /// Applies the typed text, or keeps it with a message.
    pub(super) fn enter(&mut self, field: Field) {
        let Some((_, text, _)) = self.current.editing.typed.take_if(|typed| typed.0 == field)
        else {
            return;
        };
        let message = match self.read_field(&field, &text) {
            Ok(value) if self.set_field(&field, value) => return,
            Ok(_) => strings::VALUE_REFUSED.into(),
            Err(message) => message,
        };
        self.current.editing.typed = Some((field, text, Some(message)));
    }

    /// Drops the typed text, and takes back the series of values that is under way.
    pub(super) fn revert_field(&mut self) {
        self.current.editing.typed = None;
        if self.current.editing.nudged.take().is_some() {
            self.undo();
            self.current.undo.forget_redo();
        }
    }

    /// Announces a field's new value, with the verdict if that is already known.
    pub(super) fn announce_field(&mut self, field: &Field) {
        let Some(value) = self.field_value(field) else { return };
        let label = self.field_label(field);
        self.done(match self.verdict() {
            Some(verdict) => format!("{label}: {value}. {}", verdict.word),
            None => format!("{label}: {value}."),
        });
    }
}

/// Parses typed seconds: `12`, `0.5`, `0,5`, `250 ms`.
pub fn seconds(text: &str) -> Option<Micros> {
    let text: String = text.chars().filter(|c| !c.is_whitespace()).collect();
    let text = text.replace(',', ".");
    Micros::parse(&text).or_else(|| Micros::parse(&format!("{text}s")))
}

/// Formats seconds for a field: `11.284`.
pub fn in_seconds(time: Micros) -> String {
    let (whole, rest) = (time.0 / 1_000_000, time.0 % 1_000_000);
    let text = format!("{whole}.{rest:06}");
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}
