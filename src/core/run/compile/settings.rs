//! Compiles the settings of a scenario and the edits that change them.

use super::builder::{Builder, place_of};
use super::compiled::Compiled;
use crate::run::edit::{Edit, EditArgument};
use crate::run::names::{Names, NodeKind};
use crate::run::scenario::Scenario;
use crate::sim::{Micros, ProcId, list, sort_by_key};
use crate::systems::mechanism::Mechanism;
use crate::systems::resource::check::Check;
use crate::systems::{KEY_COLUMN, SettingKind, Settings, SettingsError, Stored, System, TableSpec};

/// The default settings of a scenario.
pub(super) fn defaults(system: &dyn System, scenario: &Scenario) -> Settings {
    let mut stored = Stored::default();
    for (name, value) in &scenario.cells {
        stored.cells.push((name.as_str().into(), *value));
    }
    for (name, others) in &scenario.tables {
        let mut columns = vec![KEY_COLUMN.to_string()];
        columns.extend_from_slice(others);
        let mut rows: Vec<Vec<i64>> = Vec::new();
        for given in scenario.rows.get(name).into_iter().flatten() {
            let next = rows.iter().map(|row| row[0]).max().unwrap_or(0).saturating_add(1);
            let value = |(index, column): (usize, &String)| {
                given.get(column).copied().unwrap_or(if index == 0 { next } else { 0 })
            };
            rows.push(columns.iter().enumerate().map(value).collect());
        }
        stored.tables.push(TableSpec { name: name.as_str().into(), columns, rows });
    }
    Settings::defaults(system.settings(), system.presets())
        .with_locks(&scenario.locks)
        .with_stored(stored)
}

impl Compiled {
    /// Whether an edit can give a setting this value in this scenario.
    pub fn allows_setting(&self, key: &str, value: &str) -> bool {
        let builder = Builder { errors: Vec::new(), scenario: &self.scenario };
        (*self.settings).clone().set(key, value).is_ok()
            && builder.unfit(&self.settings, key, value).is_none()
    }
}

/// Chooses the words for a run's tokens, which edits can mix with tokens of another kind.
pub(super) fn choose_wording(
    names: &mut Names,
    system: &dyn System,
    (settings, later): (&Settings, &[(Micros, usize, Settings)]),
    edits: &[Edit],
) {
    names.wording = system.wording(settings);
    let changes_token = matches!(system.mechanism(settings), Mechanism::Queue(_))
        && later.iter().any(|change| system.wording(&change.2).token != names.wording.token);
    if changes_token {
        names.wording.token = "token";
    }
    let sends_small = |edit: &Edit| match edit.argument {
        EditArgument::Token(token) => i32::try_from(token).is_ok(),
        _ => false,
    };
    names.mixes_tokens = names.fences || changes_token || edits.iter().any(sends_small);
}

impl Builder<'_> {
    /// Rejects edits that change the number of nodes.
    pub(super) fn same_nodes(&mut self, system: &dyn System, settings: &Settings, names: &Names) {
        let first = ProcId(self.scenario.clients.len() as u16);
        let servers = system.servers(settings, self.scenario.locks.len(), first).len();
        if servers != names.of_kind(NodeKind::Service).count()
            || system.keeps_cells(settings) != names.database.is_some()
        {
            let message =
                "an edit cannot change the number of nodes; put this setting in the scenario";
            self.wrong(&["edits"], 0, message);
        }
    }

    /// The message for an invalid setting. A key that begins with a node has no near match.
    pub(super) fn explain(&self, key: &str, error: &SettingsError) -> String {
        let (node, scenario) = (key.split('.').next().unwrap_or_default(), self.scenario);
        let is_node = scenario.resources.contains_key(node) || scenario.clients.contains_key(node);
        match error {
            SettingsError::Key(_) if is_node && node != "resource" => format!(
                "no setting `{key}`; a node has no settings of its own; to make `{node}` fail, \
                 use the edit `cut` or `kill`"
            ),
            _ => error.to_string(),
        }
    }

    /// The error for a setting value that is valid in general, but not in this scenario.
    pub(super) fn unfit(&self, settings: &Settings, key: &str, text: &str) -> Option<String> {
        let spec = settings.specs().iter().find(|s| s.key == key)?;
        let clients = &self.scenario.clients;
        if spec.kind == SettingKind::Client && text != "none" && !clients.contains_key(text) {
            let known = list(["none"].into_iter().chain(clients.keys().map(String::as_str)));
            return Some(format!("found `{text}` for {key}, expected one of {known}"));
        }
        let needs = key == "gateway.bypass" || Check::set_by(key, text) == Some(Check::Gateway);
        (needs && text != "none" && !self.scenario.gateway)
            .then(|| "the scenario has no gateway; write `gateway = true` in it".to_string())
    }

    /// Applies the settings that hold from the start; returns those that change later, in order.
    pub(super) fn set_from_start(
        &mut self,
        edits: &[Edit],
        texts: &[String],
        settings: &mut Settings,
    ) -> Vec<(Micros, usize, Settings)> {
        let mut later = Vec::new();
        for (index, edit) in edits.iter().enumerate() {
            let Some((key, value, at)) = edit.setting() else { continue };
            let path = ["edits", &index.to_string()];
            let text = texts.get(index).map_or("", String::as_str);
            let mut scratch = settings.clone();
            let set = if at.is_none() { settings.set(key, value) } else { scratch.set(key, value) };
            if let Err(error) = set {
                let culprit = if matches!(error, SettingsError::Key(_)) { key } else { value };
                self.wrong(&path, place_of(text, culprit), self.explain(key, &error));
            } else if let Some(message) = self.unfit(settings, key, value) {
                self.wrong(&path, place_of(text, value), message);
            }
            if let Some(at) = at {
                if settings.is_fixed(key) {
                    let message =
                        format!("`{key}` is fixed for the whole run; write it without `at`");
                    self.wrong(&path, place_of(text, key), message);
                }
                later.push((at, index, key, value));
            }
        }
        sort_by_key(&mut later, |l| l.0);
        let mut current = settings.clone();
        let mut changes = Vec::new();
        for (at, index, key, value) in later {
            if current.set(key, value).is_ok() {
                changes.push((at, index, current.clone()));
            }
        }
        changes
    }
}
