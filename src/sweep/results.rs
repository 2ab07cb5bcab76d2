//! The points of a sweep, as far as they are measured.

use lockscope_core::sim::Table;

use super::axis::Axis;
use super::figure::Figure;
use super::plan::Plan;
use super::summary::{Point, Summary};

/// A checked plan with its points.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Results {
    /// The plan.
    pub plan: Plan,
    /// The plan's axis.
    pub axis: Axis,
    /// The name of the axis.
    pub label: String,
    /// The highest acceptable mean of some figures, by their keys.
    pub limits: Table<String, u64>,
    /// Each point, once it is measured.
    pub points: Vec<Option<Point>>,
}

impl Results {
    /// Results without any point.
    ///
    /// # Errors
    /// The plan's first mistake.
    pub fn new(plan: Plan, label: &str) -> Result<Results, String> {
        let axis = plan.check()?;
        let points = vec![None; axis.values.len() * plan.lines.len()];
        Ok(Results { plan, axis, label: label.into(), limits: Table::new(), points })
    }

    /// The number of the point with these indices of a value and a line.
    pub fn point(&self, value: usize, line: usize) -> usize {
        value * self.plan.lines.len() + line
    }

    /// How many points are measured.
    pub fn measured(&self) -> usize {
        self.points.iter().flatten().count()
    }

    /// Whether every point is measured.
    pub fn is_complete(&self) -> bool {
        self.measured() == self.points.len()
    }

    /// Each figure that a line measures, once.
    pub fn figures(&self) -> Vec<&'static Figure> {
        let mut figures: Vec<&Figure> = Vec::new();
        for key in self.plan.lines.iter().flat_map(|line| &line.figures) {
            if figures.iter().all(|figure| figure.key != key) {
                figures.extend(Figure::named(key));
            }
        }
        figures
    }

    /// The indices of the lines that measure a figure.
    pub fn lines_of(&self, figure: &Figure) -> Vec<usize> {
        let measures =
            |line: &usize| self.plan.lines[*line].figures.iter().any(|k| k == figure.key);
        (0..self.plan.lines.len()).filter(measures).collect()
    }

    /// A figure at a point, if it is measured and applied to a run.
    pub fn summary(&self, value: usize, line: usize, figure: &Figure) -> Option<Summary> {
        let index = self.plan.lines[line].figures.iter().position(|key| key == figure.key)?;
        let point = self.points[self.point(value, line)].as_ref()?;
        point.summaries.get(index).copied().filter(|summary| summary.runs > 0)
    }

    /// Whether a figure's mean at a point is over its limit.
    pub fn exceeds(&self, value: usize, line: usize, figure: &Figure) -> bool {
        let both = self.summary(value, line, figure).zip(self.limits.get(figure.key));
        both.is_some_and(|(summary, limit)| summary.mean > *limit)
    }

    /// A worker's reply: numbers, or `!` and a message.
    pub fn reply(index: usize, point: &Result<Point, String>) -> String {
        match point {
            Ok(Point { cut_off, summaries }) => {
                let numbers = summaries.iter().flat_map(|summary| summary.numbers());
                numbers
                    .fold(format!("{index} {cut_off}"), |text, number| format!("{text} {number}"))
            }
            Err(message) => format!("!{message}"),
        }
    }

    /// Takes over the point in a worker's reply.
    ///
    /// # Errors
    /// The worker's message.
    pub fn take_reply(&mut self, reply: &str) -> Result<(), String> {
        let numbers: Option<Vec<u64>> = reply.split(' ').map(|word| word.parse().ok()).collect();
        let Some([index, cut_off, numbers @ ..]) = numbers.as_deref() else {
            return Err(reply.trim_start_matches('!').into());
        };
        let summaries = numbers.as_chunks().0.iter().copied().map(Summary::from_numbers).collect();
        if let Some(point) = self.points.get_mut(*index as usize) {
            *point = Some(Point { cut_off: *cut_off, summaries });
        }
        Ok(())
    }
}
