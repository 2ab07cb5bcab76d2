//! Parses the front matter's scenario into the input of [`lockscope_core::run::compile`].

use lockscope_core::run::{ClientSpec, MOST_NODES, ResourceSpec, Scenario, StepSpec};
use lockscope_core::sim::{Micros, Table};
use toml::de::DeValue;

use super::toml_reader::{Fields, FrontMatterReader, SCENARIO_NAME, TomlValue, short};

/// The maximum number of copies of a client. More would exceed a scenario's node limit.
pub const MOST_COPIES: u32 = 60;

impl FrontMatterReader<'_, '_> {
    pub(super) fn scenario(&mut self, value: &TomlValue<'_>) -> Option<Scenario> {
        self.scenario_with(value, |reader, f| reader.required(f, "clients", Self::clients))
    }

    pub(super) fn scenario_with(
        &mut self,
        value: &TomlValue<'_>,
        clients: fn(&mut Self, &mut Fields<'_, '_>) -> Option<Table<String, ClientSpec>>,
    ) -> Option<Scenario> {
        let mut f = self.table(value, SCENARIO_NAME)?;
        let system = self.required(&mut f, "system", Self::words);
        let optional = Scenario {
            typed: false,
            system: String::new(),
            until: self.optional(&mut f, "until", Self::span_text).unwrap_or_else(|| "60s".into()),
            seed: self.optional(&mut f, "seed", Self::seed).unwrap_or(1),
            settings: self.optional(&mut f, "settings", Self::settings).unwrap_or_default(),
            locks: self
                .optional(&mut f, "locks", Self::names)
                .unwrap_or_else(|| vec!["lock".into()]),
            cells: self.optional(&mut f, "cells", Self::cells).unwrap_or_default(),
            tables: self.optional(&mut f, "tables", Self::tables).unwrap_or_default(),
            resources: self.optional(&mut f, "resources", Self::resources).unwrap_or_default(),
            gateway: self.optional(&mut f, "gateway", Self::truth).unwrap_or_default(),
            rows: self.optional(&mut f, "rows", Self::rows).unwrap_or_default(),
            final_condition: self.optional(&mut f, "final", Self::words),
            invariant: self.optional(&mut f, "invariant", Self::words),
            labels: self.optional(&mut f, "labels", Self::labels).unwrap_or_default(),
            currency: self.optional(&mut f, "currency", Self::words),
            steps: self.optional(&mut f, "steps", Self::given_steps).unwrap_or_default(),
            hidden: self.optional(&mut f, "hidden", Self::names).unwrap_or_default(),
            clients: Table::new(),
        };
        let clients = clients(self, &mut f);
        self.rest(f);
        Some(Scenario { system: system?, clients: clients?, ..optional })
    }

    fn seed(&mut self, value: &TomlValue<'_>) -> Option<u64> {
        let number = self.whole(value)?;
        let seed = u64::try_from(number).ok();
        if seed.is_none() {
            self.wrong(value.span().start, format!("found {number}, expected a seed from 0"));
        }
        seed
    }

    pub(super) fn names(&mut self, value: &TomlValue<'_>) -> Option<Vec<String>> {
        self.list(value, "a list of names", Self::words)
    }

    /// Reads settings by dotted key. Nested tables are another spelling of the same keys.
    pub(super) fn settings(&mut self, value: &TomlValue<'_>) -> Option<Table<String, String>> {
        let mut settings = Table::new();
        self.settings_below(value, "", &mut settings)?;
        Some(settings)
    }

    fn settings_below(
        &mut self,
        value: &TomlValue<'_>,
        prefix: &str,
        settings: &mut Table<String, String>,
    ) -> Option<()> {
        for (key, at, value) in self.entries(value)? {
            let key = format!("{prefix}{key}");
            let text = match value.get_ref() {
                // A key has two parts; deeper tables would only be a way to exhaust the stack.
                DeValue::Table(_) if prefix.is_empty() => {
                    self.settings_below(value, &format!("{key}."), settings);
                    continue;
                }
                DeValue::String(text) => text.to_string(),
                DeValue::Integer(_) => self.whole(value)?.to_string(),
                _ => {
                    self.unexpected(value, "a text or a whole number");
                    continue;
                }
            };
            if settings.insert(key.clone(), text).is_some() {
                self.wrong(at, format!("found the setting `{}` twice", short(&key)));
            }
        }
        Some(())
    }

    pub(super) fn cells(&mut self, value: &TomlValue<'_>) -> Option<Table<String, i64>> {
        self.by_name(value, Self::whole)
    }

    pub(super) fn labels(&mut self, value: &TomlValue<'_>) -> Option<Table<String, String>> {
        self.by_name(value, Self::words)
    }

    pub(super) fn tables(&mut self, value: &TomlValue<'_>) -> Option<Table<String, Vec<String>>> {
        self.by_name(value, Self::names)
    }

    pub(super) fn rows(
        &mut self,
        value: &TomlValue<'_>,
    ) -> Option<Table<String, Vec<Table<String, i64>>>> {
        self.by_name(value, |reader, rows| {
            reader.list(rows, "a list of rows such as `[{ balance = 100 }]`", Self::cells)
        })
    }

    pub(super) fn resources(
        &mut self,
        value: &TomlValue<'_>,
    ) -> Option<Table<String, ResourceSpec>> {
        let mut resources = Table::new();
        for (id, _, value) in self.entries(value)? {
            let Some(mut f) = self.table(value, format!("the resource `{}`", short(&id))) else {
                continue;
            };
            let label = self.optional(&mut f, "label", Self::words);
            let cells = self.optional(&mut f, "cells", Self::cells).unwrap_or_default();
            let lock = self.optional(&mut f, "lock", Self::words);
            self.rest(f);
            resources.insert(id, ResourceSpec { label, cells, lock });
        }
        Some(resources)
    }

    pub(super) fn given_steps(&mut self, value: &TomlValue<'_>) -> Option<Table<String, StepSpec>> {
        let mut steps = Table::new();
        for (name, _, value) in self.entries(value)? {
            let Some(mut f) = self.table(value, format!("the step `{}`", short(&name))) else {
                continue;
            };
            let parameter = self.optional(&mut f, "parameter", Self::words);
            let program = self.optional(&mut f, "program", Self::codes).unwrap_or_default();
            let result = self.optional(&mut f, "result", Self::words);
            self.rest(f);
            steps.insert(name, StepSpec { parameter, program, result });
        }
        Some(steps)
    }

    pub(super) fn clients(&mut self, value: &TomlValue<'_>) -> Option<Table<String, ClientSpec>> {
        let mut clients = Table::new();
        for (id, _, value) in self.entries(value)? {
            // The compiler refuses this many already, and thousands would keep it busy for seconds.
            if clients.len() > MOST_NODES {
                break;
            }
            let Some(mut f) = self.table(value, format!("the client `{}`", short(&id))) else {
                continue;
            };
            let label = self.optional(&mut f, "label", Self::words);
            let start = self.optional(&mut f, "start", Self::span_text);
            let program = self.required(&mut f, "program", Self::codes).unwrap_or_default();
            let tasks = self.optional(&mut f, "tasks", Self::tasks).unwrap_or_default();
            let on = self.optional(&mut f, "on", Self::tasks).unwrap_or_default();
            let inputs = self.optional(&mut f, "inputs", Self::cells).unwrap_or_default();
            let copies = self.optional(&mut f, "copies", Self::copies);
            let every = self.optional(&mut f, "every", Self::span);
            self.rest(f);
            let one = ClientSpec { label, start, program, tasks, on, inputs };
            match copies {
                None if every.is_some() => {
                    self.unexpected(value, "`copies` together with `every`");
                }
                None => drop(clients.insert(id, one)),
                Some(copies) => {
                    for number in 1..=copies {
                        let every = every.unwrap_or_default();
                        clients.insert(copy_id(&id, number), copy(&one, number, every));
                    }
                }
            }
        }
        Some(clients)
    }

    fn copies(&mut self, value: &TomlValue<'_>) -> Option<u32> {
        // Keep at least one copy, so that references to it cause no follow-up errors.
        let Some(number) = self.whole(value) else { return Some(1) };
        let copies = number.clamp(1, i64::from(MOST_COPIES));
        if copies != number {
            let message = format!("found {number} copies, expected 1 to {MOST_COPIES}");
            self.wrong(value.span().start, message);
        }
        u32::try_from(copies).ok()
    }

    fn span(&mut self, value: &TomlValue<'_>) -> Option<Micros> {
        let text = self.words(value)?;
        Micros::read(&text).map_err(|message| self.wrong(value.span().start, message)).ok()
    }

    fn tasks(&mut self, value: &TomlValue<'_>) -> Option<Table<String, Vec<String>>> {
        self.by_name(value, Self::codes)
    }
}

/// The id of a copy. Lanes are sorted by id, so two digits keep them in numeric order.
fn copy_id(id: &str, number: u32) -> String {
    format!("{id}-{number:02}")
}

/// The id of the original client, given the id of a copy.
pub(super) fn copied(id: &str) -> Option<&str> {
    let (of, number) = id.rsplit_once('-')?;
    (number.len() == 2 && number.bytes().all(|b| b.is_ascii_digit())).then_some(of)
}

/// Builds a copy of a client. Each copy starts `every` later than the previous one.
fn copy(one: &ClientSpec, number: u32, every: Micros) -> ClientSpec {
    let label = one.label.as_ref().map(|label| format!("{label} {number}"));
    let first = one.start.as_deref().and_then(Micros::parse);
    let later = Micros(every.0.saturating_mul(u64::from(number) - 1));
    let start = match first {
        // Keep an invalid duration, so that the scenario compiler reports it.
        None if one.start.is_some() => one.start.clone(),
        first => Some(first.unwrap_or_default().plus(later).to_string()),
    };
    ClientSpec { label, start, ..one.clone() }
}
