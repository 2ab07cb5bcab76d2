//! Sweeps: the chart with its pin, in a lesson's part and in the workbench's dialog.

mod chart;
pub(super) mod dialog;
pub(super) mod stage;
