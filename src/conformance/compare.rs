//! Compares simulated outcomes with recorded ones, by the rules that all systems share.

use lockscope_core::sim::Table;
use serde_json::Value;

use super::fields::all_known;
use super::transcript::NotModelled;

/// The simulated outcome of a step.
#[derive(Clone, Debug)]
pub enum StepOutcome<S> {
    /// A server replied, or a client drew a conclusion from replies.
    Answered(S),
    /// No reply came in time.
    Blocked,
    /// The client timed out after this many milliseconds.
    TimedOut(u64),
    /// No server is listening.
    ConnectionRefused,
    /// The connection was closed instead of an answer.
    ConnectionClosed,
    /// An environment change or check succeeded.
    Done,
    /// An environment change or check failed.
    Failed(String),
}

/// Why a comparison fails.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Difference {
    /// The recorded value differs.
    Other,
    /// The recorded value has an unknown form.
    NotModelled(String),
}

/// Values that were recorded by name, because they differ in every run.
#[derive(Default, Debug)]
pub struct Symbols(Table<String, i128>);

impl Symbols {
    /// Binds a name on first use. Returns whether `value` equals the bound value.
    pub fn is(&mut self, name: &str, value: i128) -> bool {
        *self.0.entry(name.to_string()).or_insert(value) == value
    }

    /// The value of a name, if it has one by now.
    pub fn get(&self, name: &str) -> Option<i128> {
        self.0.get(name).copied()
    }

    /// Evaluates a relation such as `abs1 < abs2` or `epoch(zxid4) < epoch(zxid6)`. `function`
    /// evaluates the calls.
    ///
    /// # Errors
    /// The relation is unknown, or a name has no value.
    pub fn relation(
        &self,
        text: &str,
        function: impl Fn(&str, i128) -> Option<i128>,
    ) -> Result<bool, Difference> {
        if any_order_after(text).is_some() {
            return Ok(true);
        }
        let unknown = || Difference::NotModelled(format!("the relation `{text}`"));
        let words: Vec<&str> = text.split_whitespace().collect();
        let [left, relation, right] = words[..] else { return Err(unknown()) };
        let plain = |word: &str| self.get(word).or_else(|| word.parse().ok());
        let value = |word: &str| {
            let called = word.strip_suffix(')').and_then(|call| call.split_once('('));
            let value = match called {
                Some((name, of)) => plain(of).and_then(|value| function(name, value)),
                None => plain(word),
            };
            value.ok_or_else(unknown)
        };
        let (left, right) = (value(left)?, value(right)?);
        match relation {
            "<" => Ok(left < right),
            "<=" => Ok(left <= right),
            "=" | "==" => Ok(left == right),
            "!=" => Ok(left != right),
            ">" => Ok(left > right),
            ">=" => Ok(left >= right),
            _ => Err(unknown()),
        }
    }
}

/// Parses `events after_step 10: any order`, with an optional reason. Returns the step whose push
/// messages are unordered.
pub fn any_order_after(text: &str) -> Option<u64> {
    let (step, rest) = text.strip_prefix("events after_step ")?.split_once(": any order")?;
    if rest.is_empty() || rest.starts_with(" (") { step.parse().ok() } else { None }
}

/// Compares a simulated outcome with the recording. `own_forms` lists the system's reply types.
///
/// # Errors
/// The values differ, or the recording has an unknown form.
pub fn compare<S>(
    recorded: &Value,
    outcome: &StepOutcome<S>,
    own_forms: &[&str],
    compare_answer: impl FnOnce(&S) -> Result<(), Difference>,
) -> Result<(), Difference> {
    let kind = recorded.get("type").and_then(Value::as_str).unwrap_or_default();
    if FORMS.contains(&kind) {
        let place = format!("an answer of type `{kind}`");
        all_known(recorded, &["type", "ms"], &place).map_err(Difference::NotModelled)?;
    }
    let same = match (kind, outcome) {
        ("blocked", StepOutcome::Blocked)
        | ("connection_refused", StepOutcome::ConnectionRefused)
        | ("connection_closed", StepOutcome::ConnectionClosed)
        | ("done", StepOutcome::Done) => true,
        ("client_timeout", StepOutcome::TimedOut(ms)) => {
            recorded.get("ms").and_then(Value::as_u64) == Some(*ms)
        }
        (_, StepOutcome::Answered(said)) => return compare_answer(said),
        _ => return another_type(kind, own_forms),
    };
    if same { Ok(()) } else { Err(Difference::Other) }
}

/// The reply types that all systems share.
const FORMS: [&str; 5] =
    ["blocked", "done", "connection_refused", "connection_closed", "client_timeout"];

/// Reports a recorded reply of another type than the simulated one.
///
/// # Errors
/// Always fails: a difference if the type is known, otherwise not modelled.
pub fn another_type(kind: &str, own_forms: &[&str]) -> Result<(), Difference> {
    let known = FORMS.contains(&kind) || own_forms.contains(&kind);
    let unknown = || Difference::NotModelled(format!("the answer of type `{kind}`"));
    Err(if known { Difference::Other } else { unknown() })
}

/// Converts a possibly fractional number to thousandths.
pub fn thousandths(value: &Value) -> Option<i64> {
    match value.as_i64() {
        Some(whole) => whole.checked_mul(1_000),
        None => value.as_f64().map(|number| (number * 1_000.0).round() as i64),
    }
}

/// Whether a number, given in thousandths, lies within the bounds.
///
/// # Errors
/// The bounds have an unknown form.
pub fn is_within(bounds: &Value, thousand_fold: i64) -> Result<bool, Difference> {
    let Some(bounds) = bounds.as_object() else {
        return Err(Difference::NotModelled("bounds that are not an object".into()));
    };
    if bounds.is_empty() {
        return Err(Difference::NotModelled("empty bounds".into()));
    }
    let mut within = true;
    for (name, bound) in bounds {
        let unknown = || Difference::NotModelled(format!("the bound `{name}`"));
        if name == "note" {
            continue;
        }
        let bound = thousandths(bound).ok_or_else(unknown)?;
        within &= match name.as_str() {
            "gt" => thousand_fold > bound,
            "ge" => thousand_fold >= bound,
            "lt" => thousand_fold < bound,
            "le" => thousand_fold <= bound,
            _ => return Err(unknown()),
        };
    }
    Ok(within)
}

/// Formats an outcome as readable text.
pub fn describe<S>(outcome: &StepOutcome<S>, describe_answer: fn(&S) -> String) -> String {
    match outcome {
        StepOutcome::Answered(said) => describe_answer(said),
        StepOutcome::Blocked => "no answer".into(),
        StepOutcome::TimedOut(ms) => format!("no answer within {ms} ms"),
        StepOutcome::ConnectionRefused => "connection refused".into(),
        StepOutcome::ConnectionClosed => "connection closed".into(),
        StepOutcome::Done => "done".into(),
        StepOutcome::Failed(why) => why.clone(),
    }
}

/// The outcome of a step, or the part of it that is not modelled.
pub type Played<S> = Result<StepOutcome<S>, NotModelled>;
