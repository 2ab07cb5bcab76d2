//! Reads and changes live numbers: the values behind `[12 s](live:pause)`.
//!
//! A name is a setting, such as `lease.ttl`, or the kind of an edit, such as `pause`. A setting
//! stands for its value at the start. A kind stands for the duration, the size of the clock step or
//! the token of the first such edit.

use std::fmt;

use lockscope_core::run::{Edit, EditArgument, Run};
use lockscope_core::sim::Micros;
use lockscope_narrate as narrate;

/// The value of a live number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LiveValue {
    /// A span of time.
    Duration(Micros),
    /// A whole number.
    Count(i64),
}

impl LiveValue {
    /// Parses `12 s`, `250ms` or `41`.
    pub fn parse(text: &str) -> Option<LiveValue> {
        let text: String = text.split_whitespace().collect();
        let count = text.parse().ok().map(LiveValue::Count);
        count.or_else(|| Micros::parse(&text).map(LiveValue::Duration))
    }

    /// Adds microseconds to a duration or units to a count. Neither falls below zero.
    #[must_use]
    pub fn plus(self, by: i64) -> LiveValue {
        match self {
            LiveValue::Duration(time) => Self::Duration(Micros(time.0.saturating_add_signed(by))),
            LiveValue::Count(count) => Self::Count(count.saturating_add(by).max(0)),
        }
    }
}

/// Writes the value for a reader: `12 s`.
impl fmt::Display for LiveValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LiveValue::Duration(span) => f.write_str(&narrate::span(*span)),
            LiveValue::Count(count) => count.fmt(f),
        }
    }
}

/// The value of a live number, if the run has it.
pub fn value(run: &Run, name: &str) -> Option<LiveValue> {
    LiveValue::parse(&run.compiled.settings.text(name))
        .or_else(|| number_of(&run.compiled.edits[edit_index(run, name)?]))
}

/// The index of the edit that holds a live number. A setting that no edit changes has none.
pub fn edit_index(run: &Run, name: &str) -> Option<usize> {
    let edits = &run.compiled.edits;
    let sets = |edit: &Edit| matches!(edit.setting(), Some((key, _, None)) if key == name);
    let is_kind = |edit: &Edit| edit.fault.word == name && number_of(edit).is_some();
    // Of several edits of one setting, the last one counts.
    edits.iter().rposition(sets).or_else(|| edits.iter().position(is_kind))
}

/// The run's `edits` with a live number changed: its edit is replaced, or a `set` is appended.
/// `None` if the run has no such number of that type. The compiler checks the value's range.
pub fn with_value(run: &Run, edits: &[String], name: &str, new: LiveValue) -> Option<Vec<String>> {
    let set = match (value(run, name)?, new) {
        (LiveValue::Duration(_), LiveValue::Duration(span)) => format!("set {name} {span}"),
        (LiveValue::Count(_), LiveValue::Count(count)) => format!("set {name} {count}"),
        _ => return None,
    };
    let mut edits = edits.to_vec();
    match edit_index(run, name).map(|index| (index, &run.compiled.edits[index])) {
        None => edits.push(set),
        Some((index, edit)) if edit.setting().is_some() => *edits.get_mut(index)? = set,
        Some((index, edit)) => *edits.get_mut(index)? = with_number(edit, new)?.to_string(),
    }
    Some(edits)
}

fn number_of(edit: &Edit) -> Option<LiveValue> {
    match edit.argument {
        EditArgument::Token(token) => Some(LiveValue::Count(token)),
        EditArgument::Step(step) => Some(LiveValue::Duration(Micros(step.unsigned_abs()))),
        _ => edit.lasts.map(LiveValue::Duration),
    }
}

fn with_number(edit: &Edit, new: LiveValue) -> Option<Edit> {
    let mut edit = edit.clone();
    match (new, &mut edit.argument) {
        (LiveValue::Count(token), argument) => *argument = EditArgument::Token(token),
        (LiveValue::Duration(span), EditArgument::Step(step)) => {
            let size = i64::try_from(span.0).ok()?;
            *step = if *step < 0 { -size } else { size };
        }
        (LiveValue::Duration(span), _) => edit.lasts = Some(span),
    }
    Some(edit)
}
