//! A strict reader for the fields of a transcript step.
//!
//! An unread field could change the step's meaning, and a wrong type would need a guess. The reader
//! reports both, and the step does not run.

use std::cell::RefCell;

use serde_json::{Map, Value};

use super::transcript::{NotModelled, unknown};

/// The arguments of a step, or the fields of a part of it.
#[derive(Debug)]
pub struct StepFields<'a> {
    of: &'a str,
    all: &'a Map<String, Value>,
    taken: RefCell<Vec<&'a str>>,
}

impl<'a> StepFields<'a> {
    /// Wraps the arguments of the operation named `of`.
    pub fn new(of: &'a str, all: &'a Map<String, Value>) -> StepFields<'a> {
        StepFields { of, all, taken: RefCell::new(Vec::new()) }
    }

    /// The operation's name.
    pub fn of(&self) -> &'a str {
        self.of
    }

    /// The same fields under another name. A nested operation stores its name in its own fields.
    pub fn called(self, of: &'a str) -> StepFields<'a> {
        StepFields { of, ..self }
    }

    /// An optional argument of any type.
    pub fn take(&self, name: &str) -> Option<&'a Value> {
        let (name, value) = self.all.get_key_value(name)?;
        self.taken.borrow_mut().push(name);
        Some(value)
    }

    /// The error for a missing or unexpected argument.
    pub fn wrong(&self, name: &str) -> NotModelled {
        match self.all.get(name) {
            Some(value) => format!("{} with `{name}` {value}", self.of),
            None => format!("{} without `{name}`", self.of),
        }
    }

    /// A required argument.
    ///
    /// # Errors
    /// The argument is missing.
    pub fn need(&self, name: &str) -> Result<&'a Value, NotModelled> {
        self.take(name).ok_or_else(|| self.wrong(name))
    }

    fn read<T>(
        &self,
        name: &str,
        read: impl Fn(&'a Value) -> Option<T>,
    ) -> Result<Option<T>, NotModelled> {
        let Some(value) = self.take(name) else { return Ok(None) };
        read(value).map(Some).ok_or_else(|| self.wrong(name))
    }

    /// An optional string.
    ///
    /// # Errors
    /// The argument has another type.
    pub fn text(&self, name: &str) -> Result<Option<&'a str>, NotModelled> {
        self.read(name, Value::as_str)
    }

    /// A required string.
    ///
    /// # Errors
    /// The argument is missing or has another type.
    pub fn word(&self, name: &str) -> Result<&'a str, NotModelled> {
        self.text(name)?.ok_or_else(|| self.wrong(name))
    }

    /// An optional integer.
    ///
    /// # Errors
    /// The argument has another type.
    pub fn whole(&self, name: &str) -> Result<Option<i64>, NotModelled> {
        self.read(name, Value::as_i64)
    }

    /// A required integer.
    ///
    /// # Errors
    /// The argument is missing or has another type.
    pub fn number(&self, name: &str) -> Result<i64, NotModelled> {
        self.whole(name)?.ok_or_else(|| self.wrong(name))
    }

    /// A boolean, false if missing.
    ///
    /// # Errors
    /// The argument has another type.
    pub fn flag(&self, name: &str) -> Result<bool, NotModelled> {
        Ok(self.read(name, Value::as_bool)?.unwrap_or(false))
    }

    /// An optional list of strings.
    ///
    /// # Errors
    /// The argument or one of its items has another type.
    pub fn texts(&self, name: &str) -> Result<Option<Vec<&'a str>>, NotModelled> {
        self.read(name, |value| value.as_array()?.iter().map(Value::as_str).collect())
    }

    /// Returns the unread fields and marks them as read.
    pub fn rest(&self) -> Vec<(&'a str, &'a Value)> {
        let fields = self.all.iter().map(|(name, value)| (name.as_str(), value));
        let left = |field: &(&str, &Value)| !self.taken.borrow().contains(&field.0);
        let rest: Vec<_> = fields.filter(left).collect();
        self.taken.borrow_mut().extend(rest.iter().map(|field| field.0));
        rest
    }

    /// Checks that every field was read.
    ///
    /// # Errors
    /// Names the first unread field.
    pub fn done(&self) -> Result<(), NotModelled> {
        self.rest().first().map_or(Ok(()), |(name, _)| Err(self.wrong(name)))
    }
}

/// Checks a recorded object for unknown fields. `place` describes the object in the error.
///
/// # Errors
/// Names the first unknown field.
pub fn all_known(fields: &Value, known: &[&str], place: &str) -> Result<(), NotModelled> {
    unknown(fields, known).map_or(Ok(()), |field| Err(format!("{place} with {field}")))
}
