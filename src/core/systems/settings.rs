//! Scenario settings: keys, value types, defaults, presets and parsing.

use std::fmt;
use std::rc::Rc;

use super::stored::Stored;
use crate::sim::{ClockKind, Micros, Table, instead, list, meant};

/// The value type of a setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SettingKind {
    /// A duration: `250ms`, `3s`.
    Span,
    /// A non-zero duration. A zero-length lease would expire at once.
    Term,
    /// A `Term`, or `none` for a lock that never expires. Read it with [`Settings::optional_duration`].
    Lifetime,
    /// A duration with this minimum.
    Least(Micros),
    /// A non-negative integer. `KEY.LOCK` takes effect only if the system reads the setting with
    /// [`Settings::count_for`]. The `about` of such a setting says so.
    Number,
    /// A `Number` with this maximum.
    UpTo(u64),
    /// One of these words.
    Choice(&'static [&'static str]),
    /// `none`, or the id of one of the scenario's clients.
    Client,
}

/// The definition of a setting: key, value type, default and description.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Setting {
    /// The dotted key.
    pub key: &'static str,
    /// The value type.
    pub kind: SettingKind,
    /// The default, as written in a scenario.
    pub default: &'static str,
    /// Whether the value holds for a whole run. Otherwise an edit can change it at any time, and
    /// every process hears of that in `on_settings`.
    pub fixed: bool,
    /// A one-sentence description.
    pub about: &'static str,
}

/// A bundle of settings selected by one value of another setting, for example a client library.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Preset {
    /// The setting that selects the preset.
    pub key: &'static str,
    /// The value that selects the preset.
    pub word: &'static str,
    /// A description in one or two sentences.
    pub about: &'static str,
    /// The source for the preset.
    pub place: &'static str,
    /// The settings, each with its value.
    pub settings: &'static [(&'static str, &'static str)],
}

/// Settings that every system has: links, clients, the resource.
pub const COMMON: &[Setting] = &[
    Setting {
        key: "link.delay",
        kind: SettingKind::Span,
        default: "50ms",
        fixed: true,
        about: "The minimum one-way delay of a message.",
    },
    Setting {
        key: "link.jitter",
        kind: SettingKind::Span,
        default: "0s",
        fixed: true,
        about: "The longest random delay that is added to `link.delay`. The seed decides the \
                delay of each message.",
    },
    Setting {
        key: "request.timeout",
        kind: SettingKind::Span,
        default: "2s",
        fixed: false,
        about: "How long a client waits for most replies. Exceptions include a queued acquire, \
                a `poll`, and requests to ZooKeeper, Redlock or Kubernetes.",
    },
    Setting {
        key: "acquire.wait",
        kind: SettingKind::Choice(&["queue", "retry"]),
        default: "queue",
        fixed: false,
        about: "What a client does while another client holds the lock, in a system that offers \
                both: it waits in the service's queue; it retries.",
    },
    Setting {
        key: "acquire.retry",
        kind: SettingKind::Span,
        default: "1s",
        fixed: false,
        about: "A refused client's wait between tries, plus any jitter, except on Kubernetes.",
    },
    Setting {
        key: "renew.failure",
        kind: SettingKind::Choice(&["carry-on", "stop", "stop-and-undo"]),
        default: "carry-on",
        fixed: false,
        about: "What happens when a client learns that it has lost the lock: its program \
                continues; its program ends; its program ends and its `on.undo` handler runs. The \
                client learns this from a refusal, a notification or its own deadline.",
    },
    Setting {
        key: "client.clock",
        kind: SettingKind::Choice(&["mono", "wall", "boot"]),
        default: "mono",
        fixed: true,
        about: "Which clock a client uses for its own deadline.",
    },
    Setting {
        key: "client.margin",
        kind: SettingKind::Span,
        default: "0s",
        fixed: false,
        about: "The safety margin between a client's own deadline and the expiry of its lease.",
    },
    Setting {
        key: "deadline.rule",
        kind: SettingKind::Choice(&["checked", "timer"]),
        default: "checked",
        fixed: false,
        about: "Whether a client notices its deadline only at a `check` in its program, or \
                immediately through a timer.",
    },
    Setting {
        key: "resume.order",
        kind: SettingKind::Choice(&["program-first", "timers-first"]),
        default: "program-first",
        fixed: true,
        about: "What a process does first when it wakes up.",
    },
    Setting {
        key: "run.overtime",
        kind: SettingKind::Span,
        default: "0s",
        fixed: true,
        about: "Adds to the time limit of the run.",
    },
    Setting {
        key: "resource.check",
        kind: SettingKind::Choice(&[
            "none",
            "token",
            "token-once",
            "token-racy",
            "token-volatile",
            "claim",
            "last-claim",
            "version",
            "session",
            "gateway",
        ]),
        default: "none",
        fixed: false,
        about: "What the resource checks: nothing; token >= the highest token; token > the \
                highest token; token >= the highest token, but it writes `resource.gap` later; \
                token >= a highest token that a restart erases; that the token is the highest \
                claimed; that the token was claimed last; that the cell still has the version \
                that the writer read; that the lock service confirms the holder's token; nothing, \
                because its gateway checks token >= the highest token.",
    },
    Setting {
        key: "resource.gap",
        kind: SettingKind::Span,
        default: "100ms",
        fixed: false,
        about: "The delay after the check, before `token-racy` applies a write or `gateway` \
                forwards it.",
    },
    Setting {
        key: "gateway.order",
        kind: SettingKind::Choice(&["concurrent", "serial"]),
        default: "concurrent",
        fixed: false,
        about: "Whether a gateway forwards operations concurrently, or waits up to \
                `request.timeout` for each reply.",
    },
    Setting {
        key: "gateway.bypass",
        kind: SettingKind::Client,
        default: "none",
        fixed: false,
        about: "Which client bypasses the gateway and talks to the resource directly.",
    },
    Setting {
        key: "resource.marks",
        kind: SettingKind::Choice(&["per-lock", "shared"]),
        default: "per-lock",
        fixed: false,
        about: "Whether a resource keeps one highest token per lock, or one for all locks, like a \
                table with a single token column.",
    },
    Setting {
        key: "resource.reads",
        kind: SettingKind::Choice(&["plain", "token"]),
        default: "plain",
        fixed: false,
        about: "Whether a token check also applies to reads, which then raise the highest token.",
    },
];

#[derive(Clone, PartialEq, Eq, Debug)]
enum SettingValue {
    Span(Micros),
    Number(u64),
    Word(&'static str),
    Name(String),
}

/// An invalid setting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SettingsError {
    /// There is no such key; the message lists those that exist.
    Key(String),
    /// The value is not of the key's kind.
    Value(String),
}

impl std::error::Error for SettingsError {}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (SettingsError::Key(message) | SettingsError::Value(message)) = self;
        f.write_str(message)
    }
}

/// The values of all settings of a scenario.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    specs: Vec<Setting>,
    presets: &'static [Preset],
    values: Table<&'static str, SettingValue>,
    /// The scenario's locks, and numbers that are set for one of them.
    locks: Vec<String>,
    of_locks: Table<(&'static str, usize), u64>,
    stored: Rc<Stored>,
}

impl Settings {
    /// The defaults of the common settings and of `own`.
    pub fn defaults(own: &[Setting], presets: &'static [Preset]) -> Settings {
        let specs = [COMMON, own].concat();
        let mut settings = Settings { specs, presets, ..Settings::default() };
        for spec in settings.specs.clone() {
            // A default that does not fit its own kind is caught by the test below.
            if let Ok(value) = read(&spec, spec.default) {
                settings.values.insert(spec.key, value);
            }
        }
        settings
    }

    /// The key of the setting that limits how long a silent holder keeps its lock.
    pub fn ttl_key(&self) -> Option<&'static str> {
        let mut keys = self.specs.iter().map(|spec| spec.key);
        keys.find(|key| key.ends_with(".ttl") || *key == "session.timeout")
    }

    /// Sets the scenario's lock names.
    #[must_use]
    pub fn with_locks(self, locks: &[String]) -> Settings {
        Settings { locks: locks.to_vec(), ..self }
    }

    /// Sets the scenario's cells and tables.
    #[must_use]
    pub fn with_stored(self, stored: Stored) -> Settings {
        Settings { stored: Rc::new(stored), ..self }
    }

    /// The scenario's cells and tables, for servers that store data.
    pub fn stored(&self) -> &Rc<Stored> {
        &self.stored
    }

    /// Splits `KEY.LOCK` into the numeric setting and the lock name.
    fn of_lock<'k>(&self, key: &'k str) -> Option<(&Setting, &'k str)> {
        let is_number = |s: &&Setting| matches!(s.kind, SettingKind::Number | SettingKind::UpTo(_));
        let mut numbers = self.specs.iter().filter(is_number);
        numbers.find_map(|s| Some((s, key.strip_prefix(s.key)?.strip_prefix('.')?)))
    }

    /// Sets a number for one lock.
    fn set_of_lock(&mut self, key: &str, text: &str) -> Result<(), SettingsError> {
        let Some((spec, lock)) = self.of_lock(key) else {
            let known = instead(key, "settings", self.specs.iter().map(|s| s.key));
            return Err(SettingsError::Key(format!("no setting `{key}`{known}")));
        };
        let Some(index) = self.locks.iter().position(|l| l == lock) else {
            let known = list(self.locks.iter().map(String::as_str));
            let message = format!("no lock `{lock}` for {}; the locks are {known}", spec.key);
            return Err(SettingsError::Key(message));
        };
        if let SettingValue::Number(number) = value_for(key, spec, text)? {
            self.of_locks.insert((spec.key, index), number);
        }
        Ok(())
    }

    /// Parses and sets all pairs. Presets apply first, so explicit settings override them. Returns
    /// the errors by key.
    pub fn set_all(&mut self, pairs: &Table<String, String>) -> Vec<(String, SettingsError)> {
        let names_preset = |key: &str| self.presets.iter().any(|preset| preset.key == key);
        let (first, then): (Vec<_>, Vec<_>) = pairs.iter().partition(|pair| names_preset(pair.0));
        let mut wrong = Vec::new();
        for (key, text) in first.into_iter().chain(then) {
            if let Err(error) = self.set(key, text) {
                wrong.push((key.clone(), error));
            }
        }
        wrong
    }

    /// Parses and sets one value. If the value names a preset, applies that preset too.
    ///
    /// # Errors
    /// The key is unknown or the value is invalid. The message suggests valid keys or values.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), SettingsError> {
        let Some(spec) = self.specs.iter().find(|s| s.key == key) else {
            return self.set_of_lock(key, text);
        };
        self.values.insert(spec.key, value_for(key, spec, text)?);
        let chosen = self.presets.iter().find(|p| p.key == key && p.word == text);
        for (key, text) in chosen.map_or(&[][..], |preset| preset.settings) {
            self.set(key, text)?;
        }
        Ok(())
    }

    /// The names of the scenario's locks, by their ids.
    pub fn locks(&self) -> &[String] {
        &self.locks
    }

    /// All specs, in the order of the documentation.
    pub fn specs(&self) -> &[Setting] {
        &self.specs
    }

    /// Whether a setting, or `KEY.LOCK`, cannot change during a run.
    pub fn is_fixed(&self, key: &str) -> bool {
        let names = |spec: &Setting| {
            key.strip_prefix(spec.key).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        self.specs.iter().any(|spec| spec.fixed && names(spec))
    }

    /// A value as written in a scenario.
    pub fn text(&self, key: &str) -> String {
        if let Some((spec, lock)) = self.of_lock(key) {
            let index = self.locks.iter().position(|l| l == lock);
            return index.map_or_else(String::new, |i| self.count_for(spec.key, i).to_string());
        }
        match self.values.get(key) {
            Some(SettingValue::Span(span)) => span.to_string(),
            Some(SettingValue::Number(number)) => number.to_string(),
            Some(SettingValue::Word(word)) => (*word).to_string(),
            Some(SettingValue::Name(name)) => name.clone(),
            None => String::new(),
        }
    }

    /// The longest duration among the settings.
    pub fn longest(&self) -> Micros {
        self.values.values().filter_map(SettingValue::duration).max().unwrap_or_default()
    }
}

/// Reads a setting that the system has. [`Settings::text`] also takes a key that it may lack.
/// [`Settings::default`] belongs to no system, and reads as zero or empty for every key.
///
/// # Panics
/// The system has no setting with this key and of this kind. That is a mistake in the code.
impl Settings {
    /// A duration. It is zero if the setting is `none`.
    pub fn duration(&self, key: &str) -> Micros {
        self.values.get(key).and_then(SettingValue::duration).unwrap_or_else(|| self.missing(key))
    }

    /// A duration, or `None` if the setting is `none`.
    pub fn optional_duration(&self, key: &str) -> Option<Micros> {
        Some(self.duration(key)).filter(|span| *span > Micros::ZERO)
    }

    /// A whole number.
    pub fn count(&self, key: &str) -> u64 {
        match self.values.get(key) {
            Some(SettingValue::Number(number)) => *number,
            _ => self.missing(key),
        }
    }

    /// The number for the lock with this index, or else the one for all locks.
    pub fn count_for(&self, key: &'static str, lock: usize) -> u64 {
        self.of_locks.get(&(key, lock)).copied().unwrap_or_else(|| self.count(key))
    }

    /// The chosen word.
    pub fn choice(&self, key: &str) -> &'static str {
        match self.values.get(key) {
            Some(SettingValue::Word(word)) => word,
            _ => self.missing(key),
        }
    }

    /// The id of a client, or `none`.
    pub fn client_id(&self, key: &str) -> &str {
        match self.values.get(key) {
            Some(SettingValue::Name(name)) => name,
            _ => self.missing(key),
        }
    }

    /// The chosen clock.
    pub fn clock_kind(&self, key: &str) -> ClockKind {
        match self.choice(key) {
            "wall" => ClockKind::Wall,
            "boot" => ClockKind::Boot,
            _ => ClockKind::Mono,
        }
    }

    fn missing<T: Default>(&self, key: &str) -> T {
        assert!(self.specs.is_empty(), "this system has no setting `{key}` of that kind");
        T::default()
    }
}

impl SettingValue {
    fn duration(&self) -> Option<Micros> {
        match self {
            SettingValue::Span(span) => Some(*span),
            SettingValue::Word("none") => Some(Micros::ZERO),
            _ => None,
        }
    }
}

fn value_for(key: &str, spec: &Setting, text: &str) -> Result<SettingValue, SettingsError> {
    let wrong = |wanted| format!("found `{text}` for {key}, expected {wanted}");
    read(spec, text).map_err(wrong).map_err(SettingsError::Value)
}

fn read(spec: &Setting, text: &str) -> Result<SettingValue, String> {
    match spec.kind {
        SettingKind::Lifetime if text == "none" => Ok(SettingValue::Word("none")),
        SettingKind::Span | SettingKind::Term | SettingKind::Lifetime | SettingKind::Least(_) => {
            let span = Micros::parse(text).ok_or_else(|| Micros::wanted(text))?;
            match spec.kind {
                SettingKind::Term if span == Micros::ZERO => {
                    Err("a duration above zero, such as `10s`".into())
                }
                SettingKind::Lifetime if span == Micros::ZERO => {
                    Err("a duration above zero, or `none` for no expiry".into())
                }
                SettingKind::Least(least) if span < least => {
                    Err(format!("a duration of at least {least}"))
                }
                _ => Ok(SettingValue::Span(span)),
            }
        }
        // Tokens count up from such a number and must not overflow 64 bits.
        SettingKind::Number => whole(text, i64::MAX as u64),
        SettingKind::UpTo(most) => whole(text, most),
        // Only the scenario knows its clients, so the scenario validates the name.
        SettingKind::Client => Ok(SettingValue::Name(text.to_string())),
        SettingKind::Choice(words) => {
            words.iter().find(|w| **w == text).map(|w| SettingValue::Word(w)).ok_or_else(|| {
                let words = || words.iter().copied();
                format!("one of {}{}", list(words()), meant(text, words()))
            })
        }
    }
}

fn whole(text: &str, most: u64) -> Result<SettingValue, String> {
    match text.parse() {
        Ok(number) if number <= most => Ok(SettingValue::Number(number)),
        _ => Err(format!("a whole number from 0 to {most}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_default_fits_its_own_kind_and_every_sentence_ends() {
        for system in crate::systems::Registry::standard().iter() {
            for spec in COMMON.iter().chain(system.settings()) {
                assert!(read(spec, spec.default).is_ok(), "{}", spec.key);
                assert!(spec.about.ends_with('.'), "{}", spec.key);
            }
            for preset in system.presets() {
                let mut settings = Settings::defaults(system.settings(), system.presets());
                assert_eq!(settings.set(preset.key, preset.word), Ok(()));
                for (key, text) in preset.settings {
                    assert_eq!(settings.text(key), *text, "{}", preset.word);
                }
                assert!(preset.about.ends_with('.'), "{}", preset.word);
            }
        }
    }

    #[test]
    fn an_unknown_setting_is_told_the_nearest() {
        let mut settings = Settings::defaults(&[], &[]);
        let error = settings.set("resource.chek", "none").unwrap_err().to_string();
        assert_eq!(error, "no setting `resource.chek`; did you mean `resource.check`?");
        let error = settings.set("link.delay", "1,5s").unwrap_err().to_string();
        assert!(error.starts_with("found `1,5s` for link.delay, expected `1.5s`: "), "{error}");
        let error = settings.set("resource.check", "maybe").unwrap_err().to_string();
        assert!(error.contains("`token-once`"), "{error}");
        assert!(settings.set("link.delay", "-1s").is_err());
    }
}
