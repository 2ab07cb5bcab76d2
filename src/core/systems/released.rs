//! What only programs for earlier releases call.

use super::own_word::WordDoc;
use super::settings::{SettingValue, Settings};
use crate::sim::{ClockKind, Micros, Outcome};

/// These getters give 0 or `""` for a mistyped key.
#[allow(missing_docs, reason = "each names its successor")]
impl Settings {
    #[deprecated(since = "0.4.0", note = "use `duration`")]
    pub fn span(&self, key: &str) -> Micros {
        self.value_of(key).and_then(SettingValue::duration).unwrap_or_default()
    }

    #[deprecated(since = "0.4.0", note = "use `optional_duration`")]
    pub fn lifetime(&self, key: &str) -> Option<Micros> {
        self.value_of(key)?.duration().filter(|span| *span > Micros::ZERO)
    }

    #[deprecated(since = "0.4.0", note = "use `count`")]
    pub fn number(&self, key: &str) -> u64 {
        self.value_of(key).and_then(SettingValue::count).unwrap_or_default()
    }

    #[deprecated(since = "0.4.0", note = "use `count_for`")]
    pub fn number_for(&self, key: &'static str, lock: usize) -> u64 {
        self.value_of(key).and_then(SettingValue::count).map_or(0, |_| self.count_for(key, lock))
    }

    #[deprecated(since = "0.4.0", note = "use `client_id`")]
    pub fn name(&self, key: &str) -> &str {
        self.value_of(key).and_then(SettingValue::client_id).unwrap_or_default()
    }

    #[deprecated(since = "0.4.0", note = "use `clock_kind`")]
    pub fn clock(&self, key: &str) -> ClockKind {
        let choice = self.value_of(key).and_then(SettingValue::choice);
        choice.map_or(ClockKind::Mono, |_| self.clock_kind(key))
    }

    #[deprecated(since = "0.4.0", note = "use `choice`")]
    pub fn word(&self, key: &str) -> &'static str {
        self.value_of(key).and_then(SettingValue::choice).unwrap_or_default()
    }
}

impl WordDoc {
    #[doc(hidden)]
    #[deprecated(since = "0.4.0", note = "write `Some(WordDoc { .. })`")]
    pub const fn native(
        form: &'static str,
        outcomes: &'static [Outcome],
        about: &'static str,
    ) -> Option<WordDoc> {
        Some(WordDoc { form, outcomes, about })
    }
}
