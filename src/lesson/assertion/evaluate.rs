//! Tests an assertion against one run.

use lockscope_core::judge::{Judge, Judgement};
use lockscope_core::run::{Names, Run};
use lockscope_core::sim::{EventId, Expr, Micros, instead};

use super::events::{happen, seconds};
use super::model::{Assertion, AssertionForm, variables};
use super::restriction::{fault_count, pause_length};
use crate::figures::{FIGURES, figures};
use crate::position::SourceText;

impl Assertion {
    /// Checks the assertion against a run. The page calls only this, and so downloads no search.
    ///
    /// # Errors
    /// The assertion fails. The message gives the actual result.
    pub fn test(&self, run: &Run) -> Result<(), String> {
        match &self.0 {
            AssertionForm::Holds(expr) => holds(expr, run),
            AssertionForm::Null(index, wanted) => {
                let given = figures(&run.judgement).get(*index).copied().flatten();
                if given.is_none() == *wanted { Ok(()) } else { Err(shown(*index, given)) }
            }
            AssertionForm::Never(event) => match event.find(run) {
                None => Ok(()),
                Some(id) => {
                    let at = run.record.event(id).at;
                    Err(format!("`{}` happened at {}", event.words(run.names()), seconds(at)))
                }
            },
            AssertionForm::Happen(events) => happen(events, run),
            AssertionForm::Setting(key, value) => set(key, value, run),
            AssertionForm::Verdict(words) => verdict_begins(words, run),
            AssertionForm::Pauses { .. }
            | AssertionForm::Crashes { .. }
            | AssertionForm::AfterEveryCrash(_) => Err("only `expect` takes a search".into()),
            AssertionForm::Without(without) => {
                without.broken_by(run).map_or(Ok(()), |edit| Err(format!("`{edit}` happened")))
            }
            AssertionForm::PausedLess(limit) => match pause_length(run) {
                length if Micros::ZERO < length && length < *limit => Ok(()),
                length => Err(format!("paused for {}", seconds(length))),
            },
            AssertionForm::AtMost(most) => {
                let given = fault_count(run);
                if given <= *most { Ok(()) } else { Err(format!("{given} faults")) }
            }
        }
    }

    /// The event that completes the assertion, if it asserts that events happen.
    pub fn comes_true(&self, run: &Run) -> Option<EventId> {
        match &self.0 {
            AssertionForm::Happen(events) => events.last().and_then(|(event, _)| event.find(run)),
            _ => None,
        }
    }

    /// The events that the assertion says to happen.
    pub fn events(&self, run: &Run) -> Vec<EventId> {
        let AssertionForm::Happen(events) = &self.0 else { return Vec::new() };
        events.iter().filter_map(|(event, _)| event.find(run)).collect()
    }

    /// Whether a condition on the figures was false at the start, and is true in this part of the run.
    pub fn has_become_true(&self, run: &Run, so_far: &Judgement) -> bool {
        let AssertionForm::Holds(expr) = &self.0 else { return false };
        let is_true = |judgement: &Judgement| {
            let values = values_in(judgement, run.names()).into_iter();
            expr.eval(&Vec::from_iter(values.map(|value| value.unwrap_or(0)))) != 0
        };
        is_true(so_far) && !is_true(&Judge::new(run.compiled.setup.clone()).close(Micros::ZERO))
    }
}

/// The values of the [`variables`]. `None` for a figure that does not arise in this run.
pub(crate) fn values(run: &Run) -> Vec<Option<i64>> {
    values_in(&run.judgement, run.names())
}

fn values_in(judgement: &Judgement, names: &Names) -> Vec<Option<i64>> {
    let figures = figures(judgement).into_iter();
    let figures = figures.map(|f| f.map(|n| i64::try_from(n).unwrap_or(i64::MAX)));
    figures.chain(judgement.values.iter().take(names.cells.len()).copied().map(Some)).collect()
}

pub(crate) fn holds(expr: &Expr, run: &Run) -> Result<(), String> {
    let values = values(run);
    let mut used = Vec::new();
    expr.places(&mut |place| {
        if !used.contains(&place) {
            used.push(place);
        }
    });
    if let Some(index) = used.iter().find(|i| values.get(**i).copied().flatten().is_none()) {
        let key = FIGURES.get(*index).map_or("?", |f| f.key);
        return Err(format!("{key} == null, a figure that does not arise in this run"));
    }
    let numbers: Vec<i64> = values.iter().map(|v| v.unwrap_or(0)).collect();
    if expr.eval(&numbers) != 0 {
        return Ok(());
    }
    let known: Vec<&str> = variables(run.names()).collect();
    let parts =
        used.iter().filter_map(|i| Some(format!("{} == {}", known.get(*i)?, numbers.get(*i)?)));
    Err(parts.collect::<Vec<_>>().join(", "))
}

/// The values of all cells when the run ends.
pub fn cells_at_end(run: &Run) -> Vec<i64> {
    run.judgement.values[..run.names().cells.len()].to_vec()
}

fn verdict_begins(words: &str, run: &Run) -> Result<(), String> {
    let verdict = lockscope_narrate::result(run).word;
    let begins = |verdict: &str| {
        let (start, rest) = verdict.split_at_checked(words.len()).unwrap_or_default();
        start.eq_ignore_ascii_case(words)
            && !rest.starts_with(char::is_alphabetic)
            && !start.is_empty()
    };
    if begins(&verdict) || begins(&lockscope_narrate::former_result(run)) {
        return Ok(());
    }
    Err(format!("the verdict is “{}”", verdict.trim_end_matches('.')))
}

fn shown(index: usize, given: Option<u64>) -> String {
    let key = FIGURES.get(index).map_or("?", |f| f.key);
    given.map_or_else(|| format!("{key} == null"), |n| format!("{key} == {n}"))
}

fn set(key: &str, value: &str, run: &Run) -> Result<(), String> {
    let then = run.compiled.settings.text(key);
    if then.is_empty() {
        let known = instead(key, "settings", run.compiled.settings.specs().iter().map(|s| s.key));
        return Err(format!("no setting `{key}`{known}"));
    }
    // `10s` and `10000ms` are one value.
    let spelled = |text: &str| {
        let mut settings = (*run.compiled.settings).clone();
        settings.set(key, text).map_or_else(|_| text.into(), |()| settings.text(key))
    };
    if then != value && then != spelled(value) {
        return Err(format!("{key} is {then}"));
    }
    let later = run.compiled.edits.iter().find_map(|edit| match edit.setting()? {
        (other, new, Some(at)) if other == key && spelled(new) != spelled(value) => Some((new, at)),
        _ => None,
    });
    later.map_or(Ok(()), |(new, at)| Err(format!("{key} becomes {new} at {at}")))
}

/// Whether a line is an assertion that this run satisfies. It starts no search.
pub(crate) fn is_true(line: &SourceText, run: &Run) -> bool {
    Assertion::parse(&line.text, run.names()).is_ok_and(|assertion| assertion.test(run).is_ok())
}
