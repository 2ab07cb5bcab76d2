//! What a sweep simulates.

use lockscope_core::run::Scenario;
use serde::{Deserialize, Serialize};

use super::axis::Axis;
use super::figure::Figure;
use super::summary::{Point, Summary};
use super::trials::Trials;

/// The most runs of one point.
pub const MOST_RUNS: u32 = 100_000;

/// A sweep.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Plan {
    /// The text of the [`Axis`].
    pub vary: String,
    /// The runs of each point. Their seeds count up from the scenario's.
    pub runs: u32,
    /// The designs or situations to compare.
    pub lines: Vec<Line>,
}

/// A scenario that gets every value of the axis.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Line {
    /// The name in charts and tables.
    pub title: String,
    /// The scenario.
    pub scenario: Scenario,
    /// The edits. A time may be a [`Distribution`](super::Distribution).
    pub edits: Vec<String>,
    /// The keys of the figures to measure.
    pub figures: Vec<String>,
}

impl Plan {
    /// Checks the plan without running it, and returns its axis.
    ///
    /// # Errors
    /// The first mistake.
    pub fn check(&self) -> Result<Axis, String> {
        if !(1..=MOST_RUNS).contains(&self.runs) {
            return Err(format!("found {} runs, expected 1 to {MOST_RUNS}", self.runs));
        }
        let axis = Axis::parse(&self.vary)?;
        let last = (axis.values.len() - 1) * self.lines.len();
        for (index, line) in self.lines.iter().enumerate() {
            line.figures.iter().try_for_each(|key| Figure::named(key).map(drop))?;
            self.trials(index).and_then(|_| self.trials(last + index))?;
        }
        Ok(axis)
    }

    /// Points count line by line through the first value, then through the second, and so on.
    fn line(&self, point: usize) -> &Line {
        &self.lines[point % self.lines.len()]
    }

    fn trials(&self, point: usize) -> Result<Trials, String> {
        let (axis, line) = (Axis::parse(&self.vary)?, self.line(point));
        let (mut scenario, mut edits) = (line.scenario.clone(), line.edits.clone());
        axis.apply(axis.values[point / self.lines.len()], &mut scenario, &mut edits);
        Trials::new(&scenario, &edits)
    }

    /// Simulates and judges all runs of a point.
    ///
    /// # Errors
    /// The scenario does not compile with the point's value.
    pub fn measure(&self, point: usize) -> Result<Point, String> {
        let (line, mut trials) = (self.line(point), self.trials(point)?);
        let figures: Vec<&Figure> =
            line.figures.iter().map(|key| Figure::named(key)).collect::<Result<_, _>>()?;
        let (mut values, mut cut_off) = (vec![Vec::new(); figures.len()], 0);
        for run in 0..self.runs {
            let seed = line.scenario.seed.wrapping_add(run.into());
            let (judgement, has_ended) = trials.with_seed(seed).judge();
            cut_off += u64::from(!has_ended);
            for (figure, values) in figures.iter().zip(&mut values) {
                values.extend((figure.of)(&judgement).map(|value| (value, seed)));
            }
        }
        Ok(Point { cut_off, summaries: values.into_iter().map(Summary::of).collect() })
    }

    /// The edits of one run of a point, with the times that its seed draws.
    ///
    /// # Errors
    /// The scenario does not compile with the point's value.
    pub fn edits(&self, point: usize, seed: u64) -> Result<Vec<String>, String> {
        Ok(self.trials(point)?.with_seed(seed).edits.iter().map(ToString::to_string).collect())
    }
}
