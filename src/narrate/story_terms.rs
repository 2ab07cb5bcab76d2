//! How a lesson displays its data, such as `Bob` instead of `owner = 2`, and what it calls its
//! rules.

use std::any::Any;
use std::collections::BTreeMap;
use std::sync::Arc;

use lockscope_core::judge::{EventMeaning, OwnEvent};
use lockscope_core::run::{Presentation, Run};
use lockscope_core::sim::{Micros, ProcId};
use serde::{Deserialize, Serialize, Serializer};

use super::format::{amount, one_line, span};
use super::short_names::short_name;

/// A lesson's display settings for its runs. `docs/story.md` documents the keys.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct StoryTerms {
    /// Labels and formats, keyed by a cell's name or by `TABLE.COLUMN`.
    pub values: BTreeMap<String, ValueTerms>,
    /// Rule names, keyed by the text of the `invariant` or `final` condition.
    pub rules: BTreeMap<String, String>,
    /// The ids of the lesson parts that start with the timing diagram shown.
    pub timing_parts: Vec<String>,
    /// The steps of a saga, in their order.
    pub saga: Vec<SagaStep>,
    /// The job that runs on a schedule.
    pub schedule: Option<Schedule>,
    /// How the messages of a queue are shown.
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
    /// The format of a message's value.
    pub format: Option<ValueFormat>,
    /// For each message key, the values of the messages that have it.
    pub keys: BTreeMap<String, Vec<i64>>,
}

/// How one cell or column is shown.
#[derive(Clone, Default, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct ValueTerms {
    /// The label to show instead of its name.
    pub label: Option<String>,
    /// The format of its values.
    pub format: Option<ValueFormat>,
}

/// How to display a stored number.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ValueFormat {
    /// An amount in the scenario's currency.
    Money,
    /// A time in milliseconds, at which something expires.
    Countdown,
    /// A client's id (its input `me`), shown as that client's name. 0 is shown as `nobody`.
    Client,
    /// A name for each value from 0 on.
    Names(Vec<String>),
}

/// A lesson's [`StoryTerms`], if it has any.
///
/// They are a trait object, so that code which only passes them on does not link their formatting.
#[derive(Clone, Default, Debug)]
pub struct SharedTerms(Option<Arc<dyn Presentation>>);

impl SharedTerms {
    /// The key of the terms in a packed lesson.
    pub const KEY: &str = "story_terms";

    /// The terms in a packed lesson.
    pub fn unpack(text: &str) -> SharedTerms {
        #[derive(Deserialize)]
        struct Packed {
            story_terms: StoryTerms,
        }
        let packed = serde_json::from_str::<Packed>(text);
        packed.map(|packed| packed.story_terms.into()).unwrap_or_default()
    }

    /// Whether the lesson defines none.
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// The terms themselves.
    pub fn get(&self) -> Option<&StoryTerms> {
        let terms: &dyn Any = self.0.as_deref()?;
        terms.downcast_ref()
    }

    /// Makes the pictures and texts of a run use these terms.
    pub fn attach_to(&self, run: &Run) {
        if let Some(terms) = &self.0 {
            run.present(terms);
        }
    }
}

impl From<StoryTerms> for SharedTerms {
    fn from(terms: StoryTerms) -> SharedTerms {
        SharedTerms((terms != StoryTerms::default()).then(|| Arc::new(terms) as _))
    }
}

impl PartialEq for SharedTerms {
    fn eq(&self, other: &SharedTerms) -> bool {
        self.get() == other.get()
    }
}

impl Eq for SharedTerms {}

impl Serialize for SharedTerms {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.get().serialize(serializer)
    }
}

impl StoryTerms {
    /// The terms of a run's lesson, if it has any.
    pub fn of(run: &Run) -> Option<&StoryTerms> {
        let terms: &dyn Any = run.presentation()?;
        terms.downcast_ref()
    }

    /// The key, if any, and the formatted value of the queue message with this value.
    pub fn message(&self, run: &Run, value: i64, now: Micros) -> (Option<&str>, String) {
        let key = self.messages.keys.iter().find(|(_, values)| values.contains(&value));
        let shown = self.messages.format.as_ref().and_then(|format| format.apply(run, value, now));
        (key.map(|(key, _)| key.as_str()), shown.unwrap_or_else(|| value.to_string()))
    }

    /// Looks up a cell or column by its bare name, for events that omit the table. `None` unless
    /// exactly one entry matches.
    fn without_table(&self, name: &str) -> Option<&ValueTerms> {
        let mut named = self.values.iter().filter(|(key, _)| key.rsplit('.').next() == Some(name));
        let (_, terms) = named.next()?;
        named.next().is_none().then_some(terms)
    }
}

impl ValueFormat {
    /// Formats `value`. `None` if no client or name corresponds to it.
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
        match event.spec.meaning {
            EventMeaning::Append | EventMeaning::Consume | EventMeaning::Redelivery => {
                let (key, value) = self.message(run, event.value?, now);
                Some(key.map(|key| format!("{}: {value}", one_line(key))).unwrap_or(value))
            }
            EventMeaning::ReadColumn | EventMeaning::Uncommitted => {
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

/// Formats an expiry time as `7 s left` or `expired`, or as `none` if it is 0. Rounds up to whole
/// seconds, so that it never shows `0 s left`.
fn countdown(until_ms: i64, now: Micros) -> String {
    let until = Micros::from_millis(until_ms.clamp(0, i64::MAX / 1_000).cast_unsigned());
    match until.since(now).0.div_ceil(1_000_000) {
        _ if until_ms == 0 => "none".into(),
        0 => "expired".into(),
        seconds => format!("{} left", span(Micros::from_secs(seconds))),
    }
}
