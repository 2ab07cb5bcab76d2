//! A lesson's own terms for its data: `Bob` in place of `owner = 2`, and the names of its rules.
//!
//! `Lesson` is released and can get no new field. So these terms are a further key of the packed
//! lesson, which earlier releases skip.

use std::any::Any;
use std::collections::BTreeMap;
use std::rc::Rc;

use lockscope_core::internal::{Presentation, presentation};
use lockscope_core::judge::{EventSpec, OwnEvent};
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId};
use serde::{Deserialize, Serialize};

use super::format::{amount, one_line, span};
use super::short_names::short_name;

/// What a lesson says about how its pictures show a run. `docs/story.md` has the keys.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct StoryTerms {
    /// By the name of a cell, or by `TABLE.COLUMN`.
    pub values: BTreeMap<String, ValueTerms>,
    /// The name of each condition.
    pub rules: BTreeMap<String, String>,
    /// The ids of the parts that open on the timing diagram.
    pub timing_parts: Vec<String>,
    /// The steps of a saga, in their order.
    pub saga: Vec<SagaStep>,
    /// The job that runs on a schedule.
    pub schedule: Option<Schedule>,
    /// What the messages of a queue stand for.
    pub messages: MessageTerms,
}

/// One local transaction of a saga.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SagaStep {
    /// What it does: `Withdraw $10 from Alice`.
    pub name: String,
    /// The cell that it writes.
    pub cell: String,
    /// What its compensation does, if it has one.
    pub undo: Option<String>,
}

/// A job that is due when the run begins.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Schedule {
    /// The name that the programs give it with `job`.
    pub job: String,
    /// When it is due: `every night at 00:00`.
    pub due: String,
}

/// How the messages of a queue are shown.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct MessageTerms {
    /// What their numbers stand for.
    pub format: Option<ValueFormat>,
    /// The messages that have each key.
    pub keys: BTreeMap<String, Vec<i64>>,
}

/// How one cell or column is shown.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct ValueTerms {
    /// What it is called.
    pub label: Option<String>,
    /// What its numbers stand for.
    pub format: Option<ValueFormat>,
}

/// What a number stands for.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ValueFormat {
    /// An amount in the scenario's currency.
    Money,
    /// A time in milliseconds, at which something expires.
    Countdown,
    /// The client whose input `me` it is.
    Client,
    /// A name for each value from 0 on.
    Names(Vec<String>),
}

/// A packed lesson, of which this reads one key.
#[derive(Deserialize)]
struct Packed {
    story_terms: Option<StoryTerms>,
}

impl StoryTerms {
    /// The key of the terms in a packed lesson.
    pub const KEY: &str = "story_terms";

    /// The terms in a packed lesson, if it has any.
    pub fn unpack(text: &str) -> Option<Rc<dyn Presentation>> {
        serde_json::from_str::<Packed>(text).ok()?.story_terms?.shared()
    }

    /// The terms as runs take them. `None` if there are none.
    pub fn shared(self) -> Option<Rc<dyn Presentation>> {
        (self != StoryTerms::default()).then(|| Rc::new(self) as _)
    }

    /// The terms of a run's lesson, if it has any.
    pub fn of(run: &Run) -> Option<&StoryTerms> {
        let terms: &dyn Any = &**presentation(run)?;
        terms.downcast_ref()
    }

    /// A message of a queue: its key, if it has one, and its value.
    pub fn message(&self, run: &Run, value: i64, now: Micros) -> (Option<&str>, String) {
        let key = self.messages.keys.iter().find(|(_, values)| values.contains(&value));
        let shown = self.messages.format.as_ref().and_then(|own| own.apply(run, value, now));
        (key.map(|(key, _)| key.as_str()), shown.unwrap_or_else(|| value.to_string()))
    }

    /// The terms of a cell or column, from an event that does not name the column's table.
    fn without_table(&self, name: &str) -> Option<&ValueTerms> {
        let mut named = self.values.iter().filter(|(own, _)| own.rsplit('.').next() == Some(name));
        let (_, terms) = named.next()?;
        named.next().is_none().then_some(terms)
    }
}

impl ValueFormat {
    fn apply(&self, run: &Run, value: i64, now: Micros) -> Option<String> {
        Some(match self {
            ValueFormat::Money => amount(run, value),
            ValueFormat::Countdown => countdown(value, now),
            ValueFormat::Client if value == 0 => "nobody".into(),
            ValueFormat::Client => short_name(run, client_with_id(run, value)?),
            ValueFormat::Names(names) => one_line(names.get(usize::try_from(value).ok()?)?),
        })
    }
}

/// The client whose input `me` has this value.
pub fn client_with_id(run: &Run, me: i64) -> Option<ProcId> {
    let mut clients = run.compiled.scenario.clients.iter();
    let (id, _) = clients.find(|(_, client)| client.inputs.get("me") == Some(&me))?;
    run.names().find(id)
}

impl Presentation for StoryTerms {
    fn label(&self, name: &str) -> Option<&str> {
        self.values.get(name)?.label.as_deref()
    }

    fn value(&self, run: &Run, name: &str, value: i64, now: Micros) -> Option<String> {
        self.values.get(name)?.format.as_ref()?.apply(run, value, now)
    }

    fn rule(&self, condition: &str) -> Option<&str> {
        self.rules.get(condition).map(String::as_str)
    }

    fn reported_value(&self, run: &Run, event: &OwnEvent, now: Micros) -> Option<String> {
        match event.spec.kind {
            "append" | "consume" | EventSpec::REDELIVERY => {
                let (key, value) = self.message(run, event.value?, now);
                Some(key.map(|key| format!("{}: {value}", one_line(key))).unwrap_or(value))
            }
            "read-column" | "uncommitted" => {
                let terms = self.without_table(event.text.as_deref()?)?;
                terms.format.as_ref()?.apply(run, event.value?, now)
            }
            _ => None,
        }
    }

    fn timing_parts(&self) -> &[String] {
        &self.timing_parts
    }

    fn has_saga(&self) -> bool {
        !self.saga.is_empty()
    }
}

/// Whole seconds, rounded up, so that nothing reads `0 s` while it still lasts.
fn countdown(until_ms: i64, now: Micros) -> String {
    let until = Micros::from_millis(until_ms.clamp(0, i64::MAX / 1_000).cast_unsigned());
    match until.since(now).0.div_ceil(1_000_000) {
        _ if until_ms == 0 => "none".into(),
        0 => "expired".into(),
        seconds => format!("{} left", span(Micros::from_secs(seconds))),
    }
}
