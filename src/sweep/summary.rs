//! The statistics of one figure over the runs of one point.

/// The result of one value of one line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Point {
    /// How many runs reached a limit before their programs had ended.
    pub cut_off: u64,
    /// One summary for each figure of the line.
    pub summaries: Vec<Summary>,
}

/// The values of one figure, in millionths of its unit. All are 0 if no run had a value.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Summary {
    /// The number of runs to which the figure applied.
    pub runs: u64,
    /// The mean.
    pub mean: u64,
    /// The standard error of the mean.
    pub error: u64,
    /// The least value, the 5th, 50th and 95th percentile (nearest rank), and the greatest value.
    pub quantiles: [u64; 5],
    /// The first seed that gave the greatest value.
    pub worst_seed: u64,
}

impl Summary {
    /// Summarises pairs of a value and its seed.
    pub(super) fn of(mut values: Vec<(u64, u64)>) -> Summary {
        lockscope_core::sim::sort(&mut values);
        let Some(&(most, _)) = values.last() else { return Summary::default() };
        let (runs, count) = (values.len(), values.len() as f64);
        let mean = values.iter().map(|(value, _)| *value as f64).sum::<f64>() / count;
        let squares: f64 = values.iter().map(|(value, _)| (*value as f64 - mean).powi(2)).sum();
        let rank = |percent: usize| values[(runs * percent).div_ceil(100).max(1) - 1].0;
        Summary {
            runs: runs as u64,
            mean: (mean + 0.5) as u64,
            error: (libm::sqrt(squares / (count - 1.0).max(1.0) / count) + 0.5) as u64,
            quantiles: [0, 5, 50, 95, 100].map(rank),
            worst_seed: values[values.partition_point(|(value, _)| *value < most)].1,
        }
    }

    pub(super) fn numbers(self) -> [u64; 9] {
        let [a, b, c, d, e] = self.quantiles;
        [self.runs, self.mean, self.error, self.worst_seed, a, b, c, d, e]
    }

    pub(super) fn from_numbers(
        [runs, mean, error, worst_seed, quantiles @ ..]: [u64; 9],
    ) -> Summary {
        Summary { runs, mean, error, quantiles, worst_seed }
    }
}
