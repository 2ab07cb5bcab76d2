//! Parses the front matter that sets how a lesson's diagrams label and format its data.

use std::collections::{BTreeMap, BTreeSet};

use lockscope_core::run::Scenario;
use lockscope_core::sim::{instead, list};
use lockscope_narrate::{MessageTerms, SagaStep, Schedule, StoryTerms, ValueFormat, ValueTerms};
use toml::de::{DeTable, DeValue};

use super::source::Source;
use super::toml_reader::{Fields, FrontMatterReader, TomlValue, short};
use crate::model::Lesson;

/// The keys of the front matter that this file reads.
pub const KEYS: [&str; 5] = ["show", "rule", "saga", "schedule", "messages"];

/// The maximum length of a name or label. A longer one would cover other parts of the pictures.
const LONGEST_LABEL: usize = 80;
const FORMATS: &str = "\"money\", \"countdown\", \"client\", or a list with a name for each value";

/// Parses the tables in [`KEYS`], and checks the names in them against the already parsed `lesson`.
/// `base` is the byte offset of the front matter in the file.
pub fn story_terms(
    source: &mut Source<'_>,
    tree: &DeTable<'_>,
    base: usize,
    lesson: &Lesson,
) -> StoryTerms {
    let scenarios =
        Vec::from_iter(lesson.variants.iter().map(|variant| lesson.scenario_of(variant)));
    let mut reader = FrontMatterReader { source, base };
    let values = tree.get("show").and_then(|value| reader.shown_values(value, &scenarios));
    let rules = tree.get("rule").and_then(|value| reader.rules(value, &scenarios));
    let saga = tree.get("saga").and_then(|value| reader.saga(value, &scenarios));
    let schedule = tree.get("schedule").and_then(|value| reader.schedule(value, lesson));
    let messages = tree.get("messages").and_then(|value| reader.message_terms(value, &scenarios));
    StoryTerms {
        saga: saga.unwrap_or_default(),
        schedule,
        messages: messages.unwrap_or_default(),
        values: values.unwrap_or_default(),
        rules: rules.unwrap_or_default(),
        ..StoryTerms::default()
    }
}

/// The names of a scenario's cells, and of its columns as `TABLE.COLUMN`.
pub fn data_names(scenario: &Scenario) -> Vec<String> {
    let of_resources = scenario.resources.values().flat_map(|resource| resource.cells.keys());
    let cells = scenario.cells.keys().chain(of_resources).cloned();
    let columns = scenario.tables.iter().flat_map(|(table, columns)| {
        let columns = columns.iter().map(String::as_str).chain(["id"]);
        columns.map(move |column| format!("{table}.{column}"))
    });
    cells.chain(columns).collect()
}

impl FrontMatterReader<'_, '_> {
    /// Parses `show`, whose keys must be cells or columns of one of the scenarios.
    fn shown_values(
        &mut self,
        value: &TomlValue<'_>,
        scenarios: &[Scenario],
    ) -> Option<BTreeMap<String, ValueTerms>> {
        let mut known = Vec::from_iter(scenarios.iter().flat_map(data_names));
        known.sort();
        known.dedup();
        let mut values = BTreeMap::new();
        for (name, at, value) in self.entries(value)? {
            if known.contains(&name) {
                let terms = self.value_terms(value).unwrap_or_default();
                self.note_useless_format(at, terms.format.as_ref(), scenarios);
                values.insert(name, terms);
                continue;
            }
            let advice =
                match known.iter().find(|candidate| candidate.starts_with(&format!("{name}."))) {
                    Some(column) => {
                        format!("; put a column's whole name in quotes, as in `\"{column}\"`")
                    }
                    None => instead(&name, "cells and columns", known.iter().map(String::as_str)),
                };
            self.wrong(
                at,
                format!("found `{}`, expected a cell or a column{advice}", short(&name)),
            );
        }
        Some(values)
    }

    /// Parses one entry of `show`: either a format alone, or `{ label, as }`.
    fn value_terms(&mut self, value: &TomlValue<'_>) -> Option<ValueTerms> {
        if !matches!(value.get_ref(), DeValue::Table(_)) {
            let text = short(value.get_ref().as_str().unwrap_or("…"));
            let expected = format!("{FORMATS}; for a label, write `{{ label = \"{text}\" }}`");
            return Some(ValueTerms { label: None, format: Some(self.format(value, &expected)?) });
        }
        let mut fields = self.table(value, "an entry of `show`")?;
        let label = self.optional(&mut fields, "label", Self::short_label);
        let format = self.optional(&mut fields, "as", Self::value_format);
        self.rest(fields);
        Some(ValueTerms { label, format })
    }

    fn value_format(&mut self, value: &TomlValue<'_>) -> Option<ValueFormat> {
        self.format(value, FORMATS)
    }

    fn format(&mut self, value: &TomlValue<'_>, expected: &str) -> Option<ValueFormat> {
        match value.get_ref().as_str() {
            Some("money") => Some(ValueFormat::Money),
            Some("countdown") => Some(ValueFormat::Countdown),
            Some("client") => Some(ValueFormat::Client),
            _ => self.list(value, expected, Self::short_label).map(ValueFormat::Names),
        }
    }

    /// Warns if a format lacks what it needs to have an effect.
    fn note_useless_format(&mut self, at: usize, format: Option<&ValueFormat>, all: &[Scenario]) {
        let mut clients = all.iter().flat_map(|scenario| scenario.clients.values());
        let has_ids = clients.any(|client| client.inputs.contains_key("me"));
        let message = match format {
            Some(ValueFormat::Money) if all.iter().all(|scenario| scenario.currency.is_none()) => {
                "the format `money` needs a currency; write `currency = \"$\"` below `[scenario]`"
            }
            Some(ValueFormat::Client) if !has_ids => {
                "the format `client` needs a number for each client, such as `inputs = { me = 1 }`"
            }
            Some(ValueFormat::Names(names))
                if names.len() < 2 && names.iter().all(|name| name.contains([',', ';', '|'])) =>
            {
                "this list needs each name in its own quotes, as in `[\"free\", \"sold\"]`"
            }
            _ => return,
        };
        self.source.note(self.base + at, message);
    }

    /// Reads a text for the pictures. Shortens a long one, and warns about that.
    fn short_label(&mut self, value: &TomlValue<'_>) -> Option<String> {
        let text = self.words(value)?;
        let Some((end, _)) = text.char_indices().nth(LONGEST_LABEL) else { return Some(text) };
        let message = format!("readers see only the first {LONGEST_LABEL} characters of this");
        self.source.note(self.base + value.span().start, message);
        Some(format!("{}…", text[..end].trim_end()))
    }

    fn saga(&mut self, value: &TomlValue<'_>, scenarios: &[Scenario]) -> Option<Vec<SagaStep>> {
        let mut cells = Vec::from_iter(scenarios.iter().flat_map(data_names));
        cells.retain(|name| !name.contains('.'));
        let expected = "a list of steps, each below `[[saga]]`";
        self.table_list(value, expected, "a step of a saga", |reader, fields| {
            let name = reader.required(fields, "step", Self::short_label);
            let cell = reader.known_name(fields, "writes", ("a cell", "cells"), &cells);
            let undo = reader.optional(fields, "undo", Self::short_label);
            Some(SagaStep { name: name?, cell: cell?, undo })
        })
    }

    fn schedule(&mut self, value: &TomlValue<'_>, lesson: &Lesson) -> Option<Schedule> {
        let compiled =
            lesson.variants.iter().filter_map(|variant| lesson.compile(&variant.name, &[]).ok());
        let jobs = Vec::from_iter(compiled.flat_map(|compiled| compiled.names.jobs.clone()));
        let mut fields = self.table(value, "`schedule`")?;
        let job =
            self.known_name(&mut fields, "job", ("a job that a program names", "jobs"), &jobs);
        let due = self.required(&mut fields, "due", Self::short_label);
        self.rest(fields);
        Some(Schedule { job: job?, due: due? })
    }

    fn message_terms(&mut self, value: &TomlValue<'_>, all: &[Scenario]) -> Option<MessageTerms> {
        let mut fields = self.table(value, "`messages`")?;
        let format = self.optional(&mut fields, "as", Self::value_format);
        self.note_useless_format(value.span().start, format.as_ref(), all);
        let keys = self.optional(&mut fields, "keys", |reader, value| {
            let keys = reader.entries(value)?.into_iter().filter_map(|(key, _, messages)| {
                let expected = "a list of the messages that have this key, such as `[10, 20]`";
                Some((key, reader.list(messages, expected, |reader, one| reader.whole(one))?))
            });
            Some(keys.collect())
        });
        self.rest(fields);
        Some(MessageTerms { format, keys: keys.unwrap_or_default() })
    }

    /// Reads the required field `key`, and reports an error unless its value is in `known`. `one`
    /// and `several` are the nouns for that error, such as `a cell` and `cells`.
    fn known_name(
        &mut self,
        fields: &mut Fields<'_, '_>,
        key: &'static str,
        (one, several): (&str, &str),
        known: &[String],
    ) -> Option<String> {
        let name = self.required(fields, key, Self::words)?;
        if known.contains(&name) {
            return Some(name);
        }
        let known = BTreeSet::from_iter(known.iter().map(String::as_str));
        let advice = instead(&name, several, known.iter().copied());
        self.wrong(
            fields.get(key)?.span().start,
            format!("found `{}`, expected {one}{advice}", short(&name)),
        );
        None
    }

    /// Parses `[[rule]]` into a map from each condition's text to its name.
    fn rules(
        &mut self,
        value: &TomlValue<'_>,
        scenarios: &[Scenario],
    ) -> Option<BTreeMap<String, String>> {
        let stated =
            scenarios.iter().flat_map(|scenario| [&scenario.invariant, &scenario.final_condition]);
        let stated = BTreeSet::from_iter(stated.flatten().map(String::as_str));
        let expected = "a list of rules, each below `[[rule]]`";
        let rules = self.list(value, expected, |reader, value| {
            let mut fields = reader.table(value, "a rule")?;
            let name = reader.required(&mut fields, "name", Self::short_label);
            let at = fields.get("holds").map(|holds| holds.span().start);
            let holds = reader.required(&mut fields, "holds", Self::words);
            reader.rest(fields);
            if !stated.contains(holds.as_deref()?) {
                let expected = "expected the exact text of a scenario's `invariant` or `final`";
                let known = format!("this file has {}", list(stated.iter().copied()));
                reader.wrong(at?, format!("found `{}`, {expected}; {known}", short(&holds?)));
                return None;
            }
            Some((holds?, name?, reader.base + at?))
        })?;
        for (index, (holds, _, byte)) in rules.iter().enumerate() {
            if let Some((.., later)) = rules[index + 1..].iter().find(|rule| rule.0 == *holds) {
                let [first, second] = [byte, later].map(|byte| self.source.place(*byte).line);
                let twice = format!("lines {first} and {second} name the same condition");
                self.source.note(*later, format!("{twice}; remove one, or readers see the last"));
            }
        }
        Some(rules.into_iter().map(|(holds, name, _)| (holds, name)).collect())
    }
}
