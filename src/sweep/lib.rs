//! Sweeps: one value varies over a range, and each value gets many runs with consecutive seeds.
//!
//! A [`Plan`] names the [`Axis`] and the lines of the chart. One value of one line is a *point*.
//! [`Plan::measure`] simulates a point, and [`Results`] collects the points.

mod axis;
mod distribution;
mod figure;
mod plan;
mod results;
mod summary;
mod trials;

pub use axis::{Axis, CLIENTS, MOST_VALUES, round_step};
pub use distribution::Distribution;
pub use figure::{FIGURES, Figure, ONE, Unit};
pub use plan::{Line, MOST_RUNS, Plan};
pub use results::Results;
pub use summary::{Point, Summary};
