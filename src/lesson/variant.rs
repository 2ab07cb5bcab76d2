//! A variant: what it changes in the lesson's scenario.

use lockscope_core::run::{ClientSpec, ResourceSpec, Scenario, StepSpec};
use lockscope_core::sim::Table;
use serde::{Deserialize, Serialize};

use super::position::SourceText;

/// The variant that is run by default; every lesson has it.
pub const BASE: &str = "base";

/// The scenario with some edits, and the expected results.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Variant {
    /// The variant's name: `base`, `fixed`, or one that the author chooses.
    pub name: String,
    /// The title on the variant's tab.
    pub title: String,
    /// See [`Scenario::typed`].
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub typed: bool,
    /// A system in place of the scenario's. It makes the variant a design of its own, which
    /// inherits less: see [`crate::Lesson::scenario_of`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub system: Option<String>,
    /// Locks that replace all of the scenario's locks, unless this is empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub locks: Vec<String>,
    /// Resources that replace all of the scenario's resources, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub resources: Table<String, ResourceSpec>,
    /// Tables that replace all of the scenario's tables, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub tables: Table<String, Vec<String>>,
    /// Overrides of the scenario's settings, for those that no edit can change.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub settings: Table<String, String>,
    /// Clients that replace the scenario's clients of the same ids.
    #[serde(default, skip_serializing_if = "Clients::is_empty")]
    pub clients: Clients,
    /// Cells that replace all of the scenario's cells, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub cells: Table<String, i64>,
    /// A currency in place of the scenario's, or `none`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// Overrides of the scenario's labels.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub labels: Table<String, String>,
    /// An invariant in place of the scenario's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invariant: Option<String>,
    /// A final condition in place of the scenario's.
    #[serde(default, rename = "final", skip_serializing_if = "Option::is_none")]
    pub final_condition: Option<String>,
    /// First rows that replace all of the scenario's, unless this is empty.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub rows: Table<String, Vec<Table<String, i64>>>,
    /// Steps in addition to the scenario's. Only a quiz's variant has them, from its lesson.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub steps: Table<String, StepSpec>,
    /// Whether the variant adds a gateway to a scenario without one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub gateway: bool,
    /// The edits applied to the scenario.
    #[serde(default)]
    pub edits: Vec<SourceText>,
    /// The assertions about the variant's run.
    #[serde(default)]
    pub expect: Vec<SourceText>,
    /// A description of the run, for learners who arrive by a link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shows: Option<String>,
    /// The event that a link to the variant jumps to. The default is the one that decides the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<SourceText>,
}

/// Clients by node id.
pub type Clients = Table<String, ClientSpec>;

impl Variant {
    /// A nameless variant that puts this design and its data in place of the lesson's.
    pub fn of_scenario(scenario: Scenario) -> Variant {
        Variant {
            system: Some(scenario.system),
            locks: scenario.locks,
            resources: scenario.resources,
            tables: scenario.tables,
            settings: scenario.settings,
            clients: scenario.clients,
            cells: scenario.cells,
            currency: scenario.currency,
            labels: scenario.labels,
            invariant: scenario.invariant,
            final_condition: scenario.final_condition,
            rows: scenario.rows,
            steps: scenario.steps,
            gateway: scenario.gateway,
            ..Variant::default()
        }
    }

    /// A variant that leaves the scenario unchanged.
    pub fn plain(name: &str, title: String) -> Variant {
        Variant { name: name.into(), title, ..Variant::default() }
    }

    /// Whether two variants differ in their edits only.
    pub fn same_scene(&self, other: &Variant) -> bool {
        (&self.settings, &self.clients, &self.cells, &self.invariant, self.gateway)
            == (&other.settings, &other.clients, &other.cells, &other.invariant, other.gateway)
            && (&self.labels, &self.currency) == (&other.labels, &other.currency)
            && (&self.rows, &self.final_condition) == (&other.rows, &other.final_condition)
            && (&self.system, &self.locks, &self.resources, &self.tables)
                == (&other.system, &other.locks, &other.resources, &other.tables)
    }

    /// Whether the variant overrides the part of the scenario at this path.
    pub fn has_own(&self, path: &[&str]) -> bool {
        match path.first() {
            Some(&"settings") => path.get(1).is_some_and(|key| self.settings.contains_key(*key)),
            Some(&"system") => self.system.is_some(),
            Some(&"locks") => !self.locks.is_empty(),
            Some(&"resources") => !self.resources.is_empty(),
            Some(&"clients") => path.get(1).is_some_and(|id| self.clients.contains_key(*id)),
            Some(&"tables") => !self.tables.is_empty(),
            Some(&"cells") => !self.cells.is_empty(),
            Some(&"rows") => !self.rows.is_empty(),
            Some(&"final") => self.final_condition.is_some(),
            Some(&"invariant") => self.invariant.is_some(),
            _ => false,
        }
    }

    pub(crate) fn applied_to(&self, mut scenario: Scenario) -> Scenario {
        scenario.typed |= self.typed;
        if let Some(system) = &self.system {
            scenario.system.clone_from(system);
            (scenario.settings, scenario.gateway) = (Table::new(), false);
            (scenario.tables, scenario.rows) = (Table::new(), Table::new());
            if !self.clients.is_empty() {
                scenario.clients = Table::new();
                scenario.hidden.clear();
            }
            if !self.cells.is_empty() || !self.resources.is_empty() {
                (scenario.cells, scenario.resources) = (Table::new(), Table::new());
            }
        }
        if !self.tables.is_empty() {
            scenario.tables = self.tables.clone();
            let rows = std::mem::take(&mut scenario.rows).into_iter();
            scenario.rows = rows.filter(|(table, _)| self.tables.contains_key(table)).collect();
        }
        replace_if_given(&mut scenario.rows, &self.rows);
        replace_if_given(&mut scenario.locks, &self.locks);
        replace_if_given(&mut scenario.resources, &self.resources);
        replace_if_given(&mut scenario.cells, &self.cells);
        replace_if_given(&mut scenario.invariant, &self.invariant);
        replace_if_given(&mut scenario.final_condition, &self.final_condition);
        scenario.settings.extend(self.settings.clone());
        scenario.clients.extend(self.clients.clone());
        scenario.steps.extend(self.steps.clone());
        scenario.labels.extend(self.labels.clone());
        if self.currency.is_some() {
            scenario.currency = self.currency.clone().filter(|sign| sign != "none");
        }
        scenario.gateway |= self.gateway;
        scenario
    }
}

fn replace_if_given<T: Clone + Default + PartialEq>(inherited: &mut T, own: &T) {
    if *own != T::default() {
        inherited.clone_from(own);
    }
}
