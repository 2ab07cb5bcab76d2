//! The data model of a sweep: a chart that a part shows in place of its run.

use lockscope_core::sim::Table;
use serde::{Deserialize, Serialize};

use super::position::SourceText;

/// Stands in an edit for the distribution that the learner has chosen.
pub const DRAW: &str = "{draw}";

/// A lesson's `[[sweep]]` table. The workbench and the command line make one too.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Sweep {
    /// The name that a part refers to.
    pub id: String,
    /// The name of the axis.
    pub label: String,
    /// What varies: `lease.ttl=1s..60s`.
    pub vary: SourceText,
    /// The runs of each value and line.
    pub runs: u32,
    /// A time limit in place of the scenario's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// The lines of the chart.
    #[serde(default)]
    pub lines: Vec<SweepLine>,
    /// The highest acceptable value of some figures.
    #[serde(default)]
    pub limits: Table<String, String>,
    /// The distributions that the learner can choose from.
    #[serde(default)]
    pub draws: Vec<String>,
    /// What they are distributions of.
    #[serde(default)]
    pub draw_label: String,
    /// The words below the chart, with placeholders for its values.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub says: Option<String>,
}

/// One design or situation of a sweep.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SweepLine {
    /// The line's label.
    pub title: String,
    /// The variant that gives the scenario.
    pub variant: String,
    /// All edits of the line's runs.
    #[serde(default)]
    pub edits: Vec<String>,
    /// The keys of the figures to measure.
    #[serde(default)]
    pub figures: Vec<String>,
}
