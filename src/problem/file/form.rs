//! The keys of a problem file. `docs/problem-format.md` explains them.

use lockscope_core::sim::Table;
use serde::Deserialize;
use serde::de::IgnoredAny;

use crate::model::{Beyond, Remarks};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Form {
    pub title: String,
    pub story: String,
    pub idea: Option<String>,
    pub work_first: Option<String>,
    pub lesson: Option<String>,
    #[serde(default)]
    pub world: Vec<String>,
    #[serde(default)]
    pub hints: Vec<String>,
    pub words: Vec<String>,
    #[serde(default)]
    pub more_words: Vec<String>,
    #[serde(default)]
    pub inserts: Table<String, String>,
    #[serde(default)]
    pub help: Table<String, String>,
    #[serde(default)]
    pub adversary: AdversaryForm,
    /// The reader of lessons reads it.
    #[serde(rename = "scenario")]
    _scenario: IgnoredAny,
    pub beyond: Option<Beyond>,
    #[serde(default)]
    pub remarks: Remarks,
    pub role: Vec<RoleForm>,
    pub goal: Vec<GoalForm>,
    pub data: Vec<DataForm>,
    pub right: Vec<ExampleForm>,
    #[serde(default)]
    pub wrong: Vec<ExampleForm>,
}

#[derive(Deserialize, Default)]
#[serde(deny_unknown_fields)]
pub(super) struct AdversaryForm {
    pub faults: String,
    pub says: Option<String>,
    pub max_faults: Option<usize>,
    pub longest: Option<String>,
    pub slow_request: Option<String>,
    pub budget: Option<u64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RoleForm {
    pub name: String,
    pub count: Option<u8>,
    pub starter: String,
    #[serde(default)]
    pub endless: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct GoalForm {
    pub says: String,
    pub each: Option<String>,
    pub holds: Option<String>,
    pub serial: Option<SerialForm>,
    pub fails: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SerialForm {
    pub cell: String,
    pub step: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DataForm {
    pub about: String,
    pub until: Option<String>,
    pub any_down: Option<u32>,
    #[serde(default)]
    pub starts: Vec<String>,
    #[serde(default)]
    pub edits: Vec<String>,
    #[serde(default)]
    pub inputs: Table<String, Numbers>,
    #[serde(default)]
    pub numbers: Table<String, Numbers>,
    #[serde(default)]
    pub cells: Table<String, i64>,
    #[serde(default)]
    pub rows: Table<String, Vec<Table<String, i64>>>,
    #[serde(default)]
    pub takes: Table<String, String>,
}

#[derive(Deserialize)]
#[serde(untagged, expecting = "expected a whole number, or a list of whole numbers")]
pub(super) enum Numbers {
    Shared(i64),
    Each(Vec<i64>),
}

/// The value of each name for the client or item with this index.
pub(super) fn numbers_at(all: &Table<String, Numbers>, index: usize) -> Table<String, i64> {
    let own = |numbers: &Numbers| match numbers {
        Numbers::Shared(number) => Some(*number),
        Numbers::Each(list) => list.get(index).copied(),
    };
    all.iter().filter_map(|(name, numbers)| Some((name.clone(), own(numbers)?))).collect()
}

#[derive(Deserialize)]
pub(super) struct ExampleForm {
    pub title: String,
    pub report: Option<String>,
    /// `false` excludes this solution from par, the line count of the shortest solution. It is for
    /// one that passes but skips something that the problem teaches.
    pub par: Option<bool>,
    /// By the name of the role.
    #[serde(flatten)]
    pub programs: Table<String, String>,
}
