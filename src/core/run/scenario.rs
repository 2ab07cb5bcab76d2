//! The scenario data model, as stored in lesson files and packed lessons.

use serde::{Deserialize, Serialize};

use crate::sim::Table;

/// A scenario: the system, settings, programs and invariant.
///
/// Fields hold the author's raw text and numbers. [`super::compile()`] parses and validates them.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Scenario {
    /// The name of the lock service's system: `lease`.
    pub system: String,
    /// The time limit of the run, such as `60s`.
    #[serde(default = "until")]
    pub until: String,
    /// The seed of all randomness.
    #[serde(default = "seed")]
    pub seed: u64,
    /// Settings that differ from their defaults.
    #[serde(default)]
    pub settings: Table<String, String>,
    /// The locks' names.
    #[serde(default = "locks")]
    pub locks: Vec<String>,
    /// The cells of the resource `resource`, guarded by the first lock.
    #[serde(default)]
    pub cells: Table<String, i64>,
    /// The tables of a database, each with its columns after the key `id`.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub tables: Table<String, Vec<String>>,
    /// The first rows of those tables, each as values by column. A missing column is 0, and a
    /// missing `id` is the next free one.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub rows: Table<String, Vec<Table<String, i64>>>,
    /// More resources, or resources guarded by other locks.
    #[serde(default)]
    pub resources: Table<String, ResourceSpec>,
    /// Whether a node `gateway` stands in front of the resources.
    #[serde(default)]
    pub gateway: bool,
    /// An expression over the data that must hold whenever every section is settled.
    #[serde(default)]
    pub invariant: Option<String>,
    /// An expression over the data that must hold at the end of the run.
    #[serde(default, rename = "final", skip_serializing_if = "Option::is_none")]
    pub final_condition: Option<String>,
    /// Labels in place of the usual ones, by node id: `Redis 1` for `redis-a`.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub labels: Table<String, String>,
    /// The sign before an amount, such as `$`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The steps that programs can call, by name.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub steps: Table<String, StepSpec>,
    /// The inputs and cells that only those steps can name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hidden: Vec<String>,
    /// The programs come from the editor or from a link, so a run has a small budget.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub typed: bool,
    /// The clients, by node id.
    #[serde(default)]
    pub clients: Table<String, ClientSpec>,
}

impl Scenario {
    /// Whether any resource has a cell with this name.
    pub fn has_cell(&self, name: &str) -> bool {
        self.cells.contains_key(name)
            || self.resources.iter().any(|(_, resource)| resource.cells.contains_key(name))
    }
}

fn until() -> String {
    "60s".into()
}

fn seed() -> u64 {
    1
}

fn locks() -> Vec<String> {
    vec!["lock".into()]
}

/// An additional resource.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ResourceSpec {
    /// The label shown on lanes and in sentences.
    #[serde(default)]
    pub label: Option<String>,
    /// The cells and their initial values. Cell names are unique in a scenario.
    #[serde(default)]
    pub cells: Table<String, i64>,
    /// The lock that guards the cells. Defaults to the first lock.
    #[serde(default)]
    pub lock: Option<String>,
}

/// A client: its programs and how it starts.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ClientSpec {
    /// The label shown on lanes and in sentences. Defaults to `Client A` for `client-a`.
    #[serde(default)]
    pub label: Option<String>,
    /// When the process starts.
    #[serde(default)]
    pub start: Option<String>,
    /// The main program, one instruction per line.
    #[serde(default)]
    pub program: Vec<String>,
    /// More tasks that start with the process, such as `heartbeat`.
    #[serde(default)]
    pub tasks: Table<String, TaskSpec>,
    /// Handlers: tasks that a notice starts, such as `lost`.
    #[serde(default)]
    pub on: Table<String, TaskSpec>,
    /// Numbers that the programs can use but not change, such as `me`.
    #[serde(default, skip_serializing_if = "Table::is_empty")]
    pub inputs: Table<String, i64>,
}

/// A step that the scenario gives to its programs, such as `deposit(x)`.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct StepSpec {
    /// The local that holds the argument.
    #[serde(default)]
    pub parameter: Option<String>,
    /// The step's lines.
    #[serde(default)]
    pub program: Vec<String>,
    /// The expression that the step returns.
    #[serde(default)]
    pub result: Option<String>,
}

/// The lines of a task.
pub type TaskSpec = Vec<String>;
