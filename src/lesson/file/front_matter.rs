//! Parses a lesson's TOML front matter. Reads key by key to report every error with its position.

use std::ops::Range;

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::scenario::{SCENARIO, SCENARIO_NAME};
use super::source::Source;
use crate::lesson::debate::{Pin, Point, Ruling};
use crate::lesson::model::{
    BASE, Card, CaseReport, Class, Defence, Evidence, FAULTS, LessonTask, Predict, RealServer,
    Recall, SourceText, Teach, Variant,
};
use crate::run::Scenario;
use crate::sim::{instead, list, meant};

/// The maximum length of a string in a lesson file, such as a title, edit or program line.
pub const MOST_CHARS: usize = 1000;
/// How many entries a list or table may have.
pub const MOST_ITEMS: usize = 500;
pub const MOST_VARIANTS: usize = 40;
pub const MOST_FAULTS: usize = 4;
pub const MOST_MINUTES: u32 = 60;

pub(super) type TomlValue<'t> = Spanned<DeValue<'t>>;

/// The parsed front matter of a lesson.
#[derive(Debug)]
pub struct FrontMatter {
    pub id: String,
    pub title: String,
    pub minutes: u32,
    pub class: Class,
    pub covers: Vec<String>,
    pub faults: Vec<String>,
    pub hook: String,
    pub say: String,
    pub scenario: Scenario,
    pub variants: Vec<Variant>,
    pub defences: Vec<Defence>,
    pub predictions: Vec<Predict>,
    pub recall: Vec<Recall>,
    pub tasks: Vec<LessonTask>,
    pub cards: Vec<Card>,
    pub debate: Vec<Point>,
    pub rulings: Vec<Ruling>,
    pub pin: Option<Pin>,
    pub evidence: Vec<Evidence>,
    pub machines: Vec<RealServer>,
    pub report: Option<CaseReport>,
    pub teach: Teach,
}

/// A table being read: its entries, its position and the keys requested so far.
pub(super) struct Fields<'v, 't> {
    table: &'v DeTable<'t>,
    at: usize,
    name: String,
    known: Vec<&'static str>,
}

impl<'v, 't> Fields<'v, 't> {
    fn get(&mut self, key: &'static str) -> Option<&'v TomlValue<'t>> {
        self.known.push(key);
        self.table.get(key)
    }
}

/// Reads the TOML tree and reports errors to `source`. Offsets in the tree are relative to `base`.
///
/// Missing values that the scenario does not need get defaults. The same pass can then find the
/// scenario's own errors.
pub fn front(
    source: &mut Source<'_>,
    tree: &Spanned<DeTable<'_>>,
    base: usize,
) -> Option<FrontMatter> {
    FrontMatterReader { source, base }.front(tree.get_ref())
}

pub(super) struct FrontMatterReader<'s, 't> {
    source: &'s mut Source<'t>,
    base: usize,
}

impl FrontMatterReader<'_, '_> {
    fn front(&mut self, table: &DeTable<'_>) -> Option<FrontMatter> {
        let mut f = Fields { table, at: 0, name: "the front matter".into(), known: Vec::new() };
        let id = self.owe(&mut f, "id", Self::id);
        let title = self.owe(&mut f, "title", Self::words);
        let minutes = self.owe(&mut f, "minutes", Self::minutes);
        let class = self.owe(&mut f, "class", Self::class);
        let covers = self.want(&mut f, "covers", Self::covers).unwrap_or_default();
        let faults = self.want(&mut f, "faults", Self::faults).unwrap_or_default();
        let hook = self.owe(&mut f, "hook", Self::words);
        let say = self.owe(&mut f, "say", Self::words);
        let scenario = self.need(&mut f, "scenario", Self::scenario);
        let variants = self.owe(&mut f, "variants", Self::variants);
        let defences = self.want(&mut f, "defence", Self::defences).unwrap_or_default();
        let predictions = self.want(&mut f, "predict", Self::predictions).unwrap_or_default();
        let recall = self.want(&mut f, "recall", Self::recalls).unwrap_or_default();
        let tasks = self.want(&mut f, "task", Self::tasks_to_do).unwrap_or_default();
        let cards = self.want(&mut f, "card", Self::cards).unwrap_or_default();
        let debate = self.want(&mut f, "debate", Self::debate).unwrap_or_default();
        let rulings = self.want(&mut f, "verdict", Self::rulings).unwrap_or_default();
        let pin = self.want(&mut f, "pin", Self::pin);
        let evidence = self.want(&mut f, "evidence", Self::evidence).unwrap_or_default();
        let machines = self.want(&mut f, "machine", Self::machines).unwrap_or_default();
        let report = self.want(&mut f, "report", Self::report);
        // A case study is for self-study, so it needs no teacher's notes.
        let teach = match f.table.contains_key("report") {
            true => self.want(&mut f, "teach", Self::teach),
            false => self.owe(&mut f, "teach", Self::teach),
        };
        self.rest(f);
        Some(FrontMatter {
            id: id.unwrap_or_default(),
            title: title.unwrap_or_default(),
            minutes: minutes.unwrap_or_default(),
            class: class.unwrap_or(Class::Correctness),
            covers,
            faults,
            hook: hook.unwrap_or_default(),
            say: say.unwrap_or_default(),
            scenario: scenario?,
            variants: variants.unwrap_or_else(|| vec![Variant::plain(BASE, default_title(BASE))]),
            defences,
            predictions,
            recall,
            tasks,
            cards,
            debate,
            rulings,
            pin,
            evidence,
            machines,
            report,
            teach: teach.unwrap_or_default(),
        })
    }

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

    pub(super) fn need<'v, 't, T>(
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
    fn owe<'v, 't, T>(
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

    pub(super) fn want<'v, 't, T>(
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
            if !fields.known.contains(&key.get_ref().as_ref()) {
                let word = short(key.get_ref());
                let keys = || fields.known.iter().copied();
                // A setting such as `lock.ttl` appended to a file parses as a table `lock` in the
                // last client.
                let setting = fields.name == SCENARIO_NAME
                    || !whole && matches!(value.get_ref(), DeValue::Table(_));
                let known = match word.as_str() {
                    of if whole && SCENARIO.contains(&of) => {
                        format!(", expected it in the scenario, as `scenario.{word}`")
                    }
                    _ if !meant(&word, keys()).is_empty() => instead(&word, "keys", keys()),
                    "edits" | "expect" => ", expected it below a line `[variants.base]`".into(),
                    of if SCENARIO.contains(&of) => {
                        ", expected it right below the line `[scenario]`".into()
                    }
                    _ if setting => {
                        "; settings such as `link.delay` stand in `[scenario.settings]`".into()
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
                let at = value.span().start;
                Some(Fields { table, at, name: name.into(), known: Vec::new() })
            }
            _ => {
                self.unexpected(value, "a table");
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
        let entry = |(k, v): (&'v Spanned<_>, &'v TomlValue<'t>)| {
            let key: &std::borrow::Cow<'t, str> = k.get_ref();
            (key.to_string(), k.span().start, v)
        };
        let mut entries: Vec<_> = fields.table.iter().map(entry).collect();
        entries.sort_by_key(|e| e.1);
        self.few(value, entries.len())?;
        Some(entries)
    }

    pub(super) fn list<'v, 't, T>(
        &mut self,
        value: &'v TomlValue<'t>,
        expected: &str,
        read: fn(&mut Self, &'v TomlValue<'t>) -> Option<T>,
    ) -> Option<Vec<T>> {
        let DeValue::Array(array) = value.get_ref() else {
            self.unexpected(value, expected);
            return None;
        };
        self.few(value, array.len())?;
        let read: Vec<Option<T>> = array.iter().map(|v| read(self, v)).collect();
        read.into_iter().collect()
    }

    fn few(&mut self, value: &TomlValue<'_>, count: usize) -> Option<()> {
        if count <= MOST_ITEMS {
            return Some(());
        }
        let message = format!("found {count} entries, expected at most {MOST_ITEMS}");
        self.wrong(value.span().start, message);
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
        let text = self.words(value)?;
        if is_id(&text) {
            return Some(text);
        }
        self.unexpected(value, "an id of lower-case letters, digits and `-`");
        None
    }

    pub(super) fn whole(&mut self, value: &TomlValue<'_>) -> Option<i64> {
        if let DeValue::Integer(n) = value.get_ref()
            && let Ok(n) = i64::from_str_radix(n.as_str(), n.radix())
        {
            return Some(n);
        }
        self.unexpected(value, "a whole number of 64 bits");
        None
    }

    pub(super) fn truth(&mut self, value: &TomlValue<'_>) -> Option<bool> {
        match value.get_ref() {
            DeValue::Boolean(truth) => Some(*truth),
            _ => {
                self.unexpected(value, "`true` or `false`");
                None
            }
        }
    }

    fn minutes(&mut self, value: &TomlValue<'_>) -> Option<u32> {
        let number = self.whole(value)?;
        let minutes = u32::try_from(number).ok().filter(|n| (1..=MOST_MINUTES).contains(n));
        if minutes.is_none() {
            let message = format!("found {number} minutes, expected 1 to {MOST_MINUTES}");
            self.wrong(value.span().start, message);
        }
        minutes
    }

    pub(super) fn class(&mut self, value: &TomlValue<'_>) -> Option<Class> {
        let text = self.words(value)?;
        let class = Class::ALL.into_iter().find(|c| c.word() == text);
        if class.is_none() {
            self.unexpected(value, &one_of(&Class::ALL.map(Class::word)));
        }
        class
    }

    fn covers(&mut self, value: &TomlValue<'_>) -> Option<Vec<String>> {
        self.list(value, "a list of atoms such as \"A4\"", |reader, value| {
            let text = reader.words(value)?;
            if is_atom(&text) {
                return Some(text);
            }
            reader.unexpected(value, "an atom such as \"A4\" or \"B15.1\"");
            None
        })
    }

    fn faults(&mut self, value: &TomlValue<'_>) -> Option<Vec<String>> {
        let faults = self.list(value, "a list of kinds of fault", |reader, value| {
            let text = reader.words(value)?;
            if FAULTS.contains(&text.as_str()) {
                return Some(text);
            }
            reader.unexpected(value, &one_of(&FAULTS));
            None
        })?;
        if faults.len() > MOST_FAULTS {
            let message = format!("found {} kinds of fault", faults.len());
            self.wrong(value.span().start, format!("{message}, expected at most {MOST_FAULTS}"));
            return None;
        }
        Some(faults)
    }

    fn variants(&mut self, value: &TomlValue<'_>) -> Option<Vec<Variant>> {
        let entries = self.entries(value)?;
        let mut variants = Vec::new();
        if !entries.iter().any(|e| e.0 == BASE) {
            let message = format!("there is no variant `{BASE}`, expected `[variants.{BASE}]`");
            self.source.lack(self.base + value.span().start, message);
            variants.push(Variant::plain(BASE, default_title(BASE)));
        }
        if entries.len() > MOST_VARIANTS {
            let message = format!("found {} variants", entries.len());
            self.wrong(value.span().start, format!("{message}, expected at most {MOST_VARIANTS}"));
            return None;
        }
        for (name, at, value) in entries {
            if !is_id(&name) {
                let found = short(&name);
                let message = format!("found the variant `{found}`");
                self.wrong(at, format!("{message}, expected lower-case letters, digits and `-`"));
            }
            variants.extend(self.variant(name, value));
        }
        // The default variant comes first, regardless of file order.
        variants.sort_by_key(|v| v.name != BASE);
        Some(variants)
    }

    fn variant(&mut self, name: String, value: &TomlValue<'_>) -> Option<Variant> {
        let mut f = self.table(value, format!("the variant `{name}`"))?;
        let title = self.want(&mut f, "title", Self::words);
        let clients = self.want(&mut f, "clients", Self::clients).unwrap_or_default();
        let settings = self.want(&mut f, "settings", Self::settings).unwrap_or_default();
        let cells = self.want(&mut f, "cells", Self::cells).unwrap_or_default();
        let invariant = self.want(&mut f, "invariant", Self::words);
        let gateway = self.want(&mut f, "gateway", Self::truth).unwrap_or_default();
        let edits = self.want(&mut f, "edits", Self::lines).unwrap_or_default();
        let expect = self.owe(&mut f, "expect", Self::lines).unwrap_or_default();
        let shows = self.want(&mut f, "shows", Self::words);
        let at = self.want(&mut f, "at", Self::line);
        self.rest(f);
        let title = title.unwrap_or_else(|| default_title(&name));
        Some(Variant {
            name,
            title,
            settings,
            clients,
            cells,
            invariant,
            gateway,
            edits,
            expect,
            shows,
            at,
        })
    }
}

/// Lower-case letters, digits and `-`, beginning with a letter.
pub fn is_id(text: &str) -> bool {
    let good = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    text.chars().all(good) && text.starts_with(|c: char| c.is_ascii_lowercase())
}

/// Whether the text is a point id such as `K4`.
pub(super) fn is_short_name(text: &str) -> bool {
    (1..=4).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_alphanumeric())
}

/// Whether the text is a curriculum id such as `A4` or `B15.1`.
fn is_atom(text: &str) -> bool {
    let Some(rest) = text.strip_prefix(['A', 'B']) else {
        return false;
    };
    let number = |n: &str| (1..=2).contains(&n.len()) && n.bytes().all(|b| b.is_ascii_digit());
    rest.split('.').count() <= 2 && rest.split('.').all(number)
}

pub(super) fn one_of(words: &[&str]) -> String {
    format!("one of {}", list(words.iter().copied()))
}

/// `Own check` for `own-check`.
fn default_title(name: &str) -> String {
    let spaced = name.replace('-', " ");
    let mut chars = spaced.chars();
    chars.next().map(|c| c.to_uppercase().chain(chars).collect()).unwrap_or_default()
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
