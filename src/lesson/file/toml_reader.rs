//! Reads typed values from the TOML front matter, and reports every error with its position.

use std::ops::{Range, RangeInclusive};

use lockscope_core::sim::{Table, instead, list, meant};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::source::Source;
use crate::model::Class;
use crate::position::SourceText;

/// The maximum length of a string in a lesson file, such as a title, edit or program line.
pub const MOST_CHARS: usize = 1000;

/// How many entries a list or table may have.
pub const MOST_ITEMS: usize = 500;

/// The keys of a scenario. An error message says where a misplaced one belongs.
const SCENARIO: [&str; 13] = [
    "system",
    "until",
    "seed",
    "settings",
    "locks",
    "cells",
    "resources",
    "gateway",
    "invariant",
    "final",
    "tables",
    "rows",
    "clients",
];

/// The headers of the tables that belong at the top level, beside the scenario.
const HEADERS: &str = "[show] [[rule]] [[saga]] [schedule] [messages] [variants] [teach] [[task]] \
    [[predict]] [[recall]] [[defence]] [[card]] [[debate]] [[verdict]] [pin] [race] [[sweep]] \
    [[evidence]] [[machine]] [report]";

/// The name of the scenario table in error messages.
pub const SCENARIO_NAME: &str = "the scenario";

pub(super) type TomlValue<'t> = Spanned<DeValue<'t>>;

/// A table being read: its entries, its position and the keys requested so far.
pub(super) struct Fields<'v, 't> {
    table: &'v DeTable<'t>,
    at: usize,
    name: String,
    known: Vec<&'static str>,
    /// The scenario's cells and columns, if they are known. Such a key has lost its `[show]`.
    pub(super) data_names: Vec<String>,
}

impl<'v, 't> Fields<'v, 't> {
    /// The top-level table.
    pub(super) fn root(table: &'v DeTable<'t>) -> Self {
        Fields { table, at: 0, name: "the front matter".into(), known: vec![], data_names: vec![] }
    }

    pub(super) fn get(&mut self, key: &'static str) -> Option<&'v TomlValue<'t>> {
        self.known.push(key);
        self.table.get(key)
    }
}

/// The reader. Each part of the front matter adds its methods in its own file.
pub(super) struct FrontMatterReader<'s, 't> {
    pub source: &'s mut Source<'t>,
    pub base: usize,
}

impl FrontMatterReader<'_, '_> {
    pub(super) fn wrong(&mut self, at: usize, message: impl Into<String>) {
        self.source.wrong(self.base + at, message);
    }

    /// Reports that `value` is not the `expected` kind of value.
    pub(super) fn unexpected(&mut self, value: &TomlValue<'_>, expected: &str) {
        let found = match value.get_ref() {
            DeValue::String(text) => format!("the text \"{}\"", short(text)),
            DeValue::Integer(number) => short(number.as_str()),
            DeValue::Float(number) => short(number.as_str()),
            DeValue::Boolean(truth) => format!("`{truth}`"),
            DeValue::Datetime(_) => "a date".into(),
            DeValue::Array(_) => "a list".into(),
            DeValue::Table(_) => "a table".into(),
        };
        self.wrong(value.span().start, format!("found {found}, expected {expected}"));
    }

    pub(super) fn required<'v, 't, T>(
        &mut self,
        fields: &mut Fields<'v, 't>,
        key: &'static str,
        read: fn(&mut Self, &'v TomlValue<'t>) -> Option<T>,
    ) -> Option<T> {
        let Some(value) = fields.get(key) else {
            let example = match key {
                "scenario" => "; write `[scenario]`",
                "system" => "; write `system = \"lease\"`",
                "clients" => "; write `[scenario.clients.client-a]`, and below it its `program`",
                "program" => "; write `program = [\"acquire\", \"work 1s\", \"release\"]`",
                _ => "",
            };
            self.wrong(fields.at, format!("{} has no `{key}`{example}", fields.name));
            return None;
        };
        read(self, value)
    }

    /// Reads a key that is required for publishing but not for running.
    pub(super) fn required_to_publish<'v, 't, T>(
        &mut self,
        fields: &mut Fields<'v, 't>,
        key: &'static str,
        read: fn(&mut Self, &'v TomlValue<'t>) -> Option<T>,
    ) -> Option<T> {
        let Some(value) = fields.get(key) else {
            self.source.lack(self.base + fields.at, format!("{} has no `{key}`", fields.name));
            return None;
        };
        read(self, value)
    }

    pub(super) fn optional<'v, 't, T>(
        &mut self,
        fields: &mut Fields<'v, 't>,
        key: &'static str,
        read: fn(&mut Self, &'v TomlValue<'t>) -> Option<T>,
    ) -> Option<T> {
        read(self, fields.get(key)?)
    }

    /// Reports every unknown key.
    pub(super) fn rest(&mut self, fields: Fields<'_, '_>) {
        let whole = fields.known.contains(&"scenario");
        for (key, value) in fields.table.iter() {
            if !self.source.is_full() && !fields.known.contains(&key.get_ref().as_ref()) {
                let word = short(key.get_ref());
                let keys = || fields.known.iter().copied();
                // A setting such as `lock.ttl` appended to a file parses as a table `lock` in the
                // last client.
                let setting = fields.name == SCENARIO_NAME
                    || !whole && matches!(value.get_ref(), DeValue::Table(_));
                let header = HEADERS.split(' ').find(|name| name.trim_matches(['[', ']']) == word);
                let is_shown = fields.data_names.contains(&word) && !value.get_ref().is_integer()
                    || value.get_ref().get("as").is_some();
                let known = match word.as_str() {
                    _ if let Some(header) = header.filter(|_| has_tables(value)) => {
                        format!(", expected it at the top level, as `{header}`")
                    }
                    _ if is_shown => ", expected it below a line `[show]`".into(),
                    of if whole && SCENARIO.contains(&of) => {
                        format!(", expected it in the scenario, as `scenario.{word}`")
                    }
                    _ if !meant(&word, keys()).is_empty() => instead(&word, "keys", keys()),
                    "edits" | "expect" => ", expected it below a line `[variants.base]`".into(),
                    of if SCENARIO.contains(&of) => {
                        ", expected it right below the line `[scenario]`".into()
                    }
                    _ if setting => {
                        "; settings such as `link.delay` belong in `[scenario.settings]`".into()
                    }
                    _ => instead(&word, "keys", keys()),
                };
                let message = format!("found the key `{word}` in {}{known}", fields.name);
                self.wrong(key.span().start, message);
            }
        }
    }

    pub(super) fn table<'v, 't>(
        &mut self,
        value: &'v TomlValue<'t>,
        name: impl Into<String>,
    ) -> Option<Fields<'v, 't>> {
        match value.get_ref() {
            DeValue::Table(table) => {
                Some(Fields { at: value.span().start, name: name.into(), ..Fields::root(table) })
            }
            _ => {
                let written = self.source.text.get(self.literal(value)).unwrap_or_default();
                let header = written.strip_prefix("[[").and_then(|rest| rest.split_once("]]"));
                let example = header.filter(|_| has_tables(value)).map(|(name, _)| {
                    format!("; write `[{}]` with single brackets, and only once", short(name))
                });
                self.unexpected(value, &format!("a table{}", example.unwrap_or_default()));
                None
            }
        }
    }

    /// The entries of a table in the order of the file.
    pub(super) fn entries<'v, 't>(
        &mut self,
        value: &'v TomlValue<'t>,
    ) -> Option<Vec<(String, usize, &'v TomlValue<'t>)>> {
        let fields = self.table(value, "")?;
        let entries =
            fields.table.iter().map(|(k, v)| (k.get_ref().to_string(), k.span().start, v));
        let mut entries = Vec::from_iter(entries);
        entries.sort_by_key(|e| e.1);
        self.within(value, entries.len(), "entries", 0..=MOST_ITEMS)?;
        Some(entries)
    }

    pub(super) fn list<'v, 't, T>(
        &mut self,
        value: &'v TomlValue<'t>,
        expected: &str,
        read: impl Fn(&mut Self, &'v TomlValue<'t>) -> Option<T>,
    ) -> Option<Vec<T>> {
        let DeValue::Array(array) = value.get_ref() else {
            self.unexpected(value, expected);
            return None;
        };
        self.within(value, array.len(), "entries", 0..=MOST_ITEMS)?;
        let read: Vec<Option<T>> = array.iter().map(|v| read(self, v)).collect();
        read.into_iter().collect()
    }

    /// Reads a list of tables, and reports the keys that `read` does not ask for. `name` is what
    /// an error calls one of the tables.
    pub(super) fn table_list<T>(
        &mut self,
        value: &TomlValue<'_>,
        expected: &str,
        name: &str,
        read: impl Fn(&mut Self, &mut Fields<'_, '_>) -> Option<T>,
    ) -> Option<Vec<T>> {
        self.list(value, expected, |reader, value| {
            let mut fields = reader.table(value, name)?;
            let item = read(reader, &mut fields);
            reader.rest(fields);
            item
        })
    }

    /// Reads a table whose keys are names, such as `{ balance = 100 }`.
    pub(super) fn by_name<T: Default>(
        &mut self,
        value: &TomlValue<'_>,
        read: fn(&mut Self, &TomlValue<'_>) -> Option<T>,
    ) -> Option<Table<String, T>> {
        let entries = self.entries(value)?.into_iter();
        Some(entries.map(|(name, _, own)| (name, read(self, own).unwrap_or_default())).collect())
    }

    /// Reports a count outside its range, as in `found 5 answers, expected 2 to 4`.
    pub(super) fn within(
        &mut self,
        value: &TomlValue<'_>,
        count: usize,
        what: &str,
        range: RangeInclusive<usize>,
    ) -> Option<()> {
        let expected = match (range.start(), range.end()) {
            _ if range.contains(&count) => return Some(()),
            (0, most) => format!("at most {most}"),
            (least, most) => format!("{least} to {most}"),
        };
        self.wrong(value.span().start, format!("found {count} {what}, expected {expected}"));
        None
    }

    /// One line of text.
    pub(super) fn words(&mut self, value: &TomlValue<'_>) -> Option<String> {
        let DeValue::String(text) = value.get_ref() else {
            self.unexpected(value, "a text in quotes");
            return None;
        };
        if text.chars().count() > MOST_CHARS {
            let message = format!("found a text of more than {MOST_CHARS} characters");
            self.wrong(value.span().start, format!("{message}, expected a shorter one"));
            return None;
        }
        if text.trim().is_empty() {
            self.wrong(value.span().start, "found an empty text, expected words");
            return None;
        }
        Some(text.to_string())
    }

    /// Reads a duration as text. The scenario compiler parses it later.
    pub(super) fn span_text(&mut self, value: &TomlValue<'_>) -> Option<String> {
        if let DeValue::String(_) = value.get_ref() {
            return self.words(value);
        }
        self.unexpected(value, "a duration in quotes, such as \"5s\"");
        None
    }

    /// A line of a program: it may be empty.
    fn code(&mut self, value: &TomlValue<'_>) -> Option<String> {
        match value.get_ref() {
            DeValue::String(text) if text.is_empty() => Some(String::new()),
            _ => self.words(value),
        }
    }

    /// Reads a line of text with its source position.
    pub(super) fn line(&mut self, value: &TomlValue<'_>) -> Option<SourceText> {
        let text = self.words(value)?;
        let place = self.source.place(self.source.inside(self.literal(value), 0));
        Some(SourceText { text, place })
    }

    fn literal(&self, value: &TomlValue<'_>) -> Range<usize> {
        let span = value.span();
        span.start + self.base..span.end + self.base
    }

    pub(super) fn lines(&mut self, value: &TomlValue<'_>) -> Option<Vec<SourceText>> {
        self.list(value, "a list of texts", Self::line)
    }

    pub(super) fn codes(&mut self, value: &TomlValue<'_>) -> Option<Vec<String>> {
        self.list(value, "a list of texts, each a line of the program", Self::code)
    }

    pub(super) fn id(&mut self, value: &TomlValue<'_>) -> Option<String> {
        self.words_if(value, is_id, ID_FORM)
    }

    /// Reads a text that must have a certain form, which `expected` describes.
    pub(super) fn words_if(
        &mut self,
        value: &TomlValue<'_>,
        has_form: fn(&str) -> bool,
        expected: &str,
    ) -> Option<String> {
        let text = self.words(value)?;
        if has_form(&text) {
            return Some(text);
        }
        self.unexpected(value, expected);
        None
    }

    pub(super) fn whole(&mut self, value: &TomlValue<'_>) -> Option<i64> {
        if let DeValue::Integer(n) = value.get_ref()
            && let Ok(n) = i64::from_str_radix(n.as_str(), n.radix())
        {
            return Some(n);
        }
        self.unexpected(value, "a 64-bit whole number");
        None
    }

    pub(super) fn truth(&mut self, value: &TomlValue<'_>) -> Option<bool> {
        let truth = value.get_ref().as_bool();
        if truth.is_none() {
            self.unexpected(value, "`true` or `false`");
        }
        truth
    }

    /// Reads one of several fixed words.
    pub(super) fn choice<T: Copy>(
        &mut self,
        value: &TomlValue<'_>,
        all: &[T],
        word: fn(T) -> &'static str,
    ) -> Option<T> {
        let text = self.words(value)?;
        let chosen = all.iter().copied().find(|one| word(*one) == text);
        if chosen.is_none() {
            self.unexpected(value, &one_of(&Vec::from_iter(all.iter().copied().map(word))));
        }
        chosen
    }

    pub(super) fn class(&mut self, value: &TomlValue<'_>) -> Option<Class> {
        self.choice(value, &Class::ALL, Class::word)
    }
}

/// Whether a value is a table or a list of tables.
fn has_tables(value: &TomlValue<'_>) -> bool {
    value.get_ref().get(0).unwrap_or(value).get_ref().is_table()
}

pub const ID_FORM: &str = "an id of lower-case letters, digits and `-` that starts with a letter";

/// Whether a text has the [`ID_FORM`].
pub fn is_id(text: &str) -> bool {
    let good = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    text.chars().all(good) && text.starts_with(|c: char| c.is_ascii_lowercase())
}

pub(super) fn one_of(words: &[&str]) -> String {
    format!("one of {}", list(words.iter().copied()))
}

/// Truncates a text and replaces its control characters, for use in an error message.
pub fn short(text: &str) -> String {
    let clean = |c: char| if c.is_control() { ' ' } else { c };
    let mut words: String = text.chars().take(40).map(clean).collect();
    if text.chars().nth(40).is_some() {
        words.push('…');
    }
    words
}
