//! Tells a learner which condition of a goal is still missing. Authors get the terser messages of
//! [`Assertion::test`].

mod events;
mod figures;

use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_core::systems::Check;
use lockscope_narrate as narrate;
use lockscope_narrate::span;

use super::assertion::{Assertion, AssertionForm};
use super::assertion::{fault_count, pause_length};
use super::live::LiveValue;
use super::position::SourceText;

/// The first condition of `goal` that the run misses, as a sentence. `None` if the goal holds.
pub fn unmet(run: &Run, goal: &SourceText) -> Option<String> {
    let Ok(assertion) = Assertion::parse(&goal.text, run.names()) else {
        return Some("The goal is about another run.".into());
    };
    let result = assertion.test(run).err()?;
    let words = match &assertion.0 {
        AssertionForm::Holds(expr) => figures::missed(run, expr),
        AssertionForm::Null(index, wanted) => figures::presence(run, *index, !wanted),
        AssertionForm::Happen(events) => events::missed(run, events),
        AssertionForm::Never(event) => events::forbidden(run, event),
        AssertionForm::Setting(key, value) => setting(key, value),
        AssertionForm::Verdict(words) => format!("{result}, but the goal is “{words}”"),
        AssertionForm::AtMost(0) => "the run must have no faults".into(),
        AssertionForm::AtMost(most) => {
            format!("the run has {} faults, but the goal allows only {most}", fault_count(run))
        }
        AssertionForm::Without(without) => {
            let edit = without.broken_by(run)?;
            let fault = narrate::edit_text(run.names(), edit, edit.fault.says);
            match edit.setting() {
                Some(_) => "the settings must stay as they are".into(),
                None => format!("{fault}, but the goal does not allow that"),
            }
        }
        AssertionForm::PausedLess(limit) => match pause_length(run) {
            Micros::ZERO => "no process has been paused yet".into(),
            length => {
                format!(
                    "the pauses add up to {}, but they must stay below {}",
                    span(length),
                    span(*limit)
                )
            }
        },
        AssertionForm::AfterEveryCrash(_) => result,
        AssertionForm::Pauses { harmful, tried } | AssertionForm::Crashes { harmful, tried } => {
            format!("{result}, but the goal is {harmful} of {tried}")
        }
    };
    let mut sentence = words + ".";
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    Some(sentence)
}

fn setting(key: &str, value: &str) -> String {
    let check = Check::set_by(key, value);
    let value = LiveValue::parse(value).map_or_else(|| format!("“{value}”"), |v| v.to_string());
    let rule = match check {
        Some(Check::TOKEN) => "the token check must be on".into(),
        Some(Check::None) => "the resource must check nothing".into(),
        _ if key.ends_with(".ttl") => format!("the TTL must be {value}"),
        _ if (key, &*value) == ("lock.release", "“compare”") => {
            "releases must compare the value".into()
        }
        _ => format!("the setting “{key}” must be {value}"),
    };
    rule + " for the whole run"
}
