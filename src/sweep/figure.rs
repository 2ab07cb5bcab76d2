//! The figures that a sweep can measure in each run.

use lockscope_core::judge::{IntervalKind, Judgement};
use lockscope_core::sim::{Micros, instead};

/// Values are integers in millionths of their unit, so that page, worker and terminal agree exactly.
pub const ONE: u64 = 1_000_000;

/// What a figure's values mean.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// A run counts 1 or 0, so the mean is a share of the runs.
    Share,
    /// Seconds.
    Seconds,
    /// A count, or a count per second.
    Number,
}

/// Something to measure in each run.
#[derive(Debug)]
pub struct Figure {
    /// The name in lessons and on the command line.
    pub key: &'static str,
    /// The heading of its chart.
    pub title: &'static str,
    /// The unit.
    pub unit: Unit,
    /// The value, if it applies to the run.
    pub(super) of: fn(&Judgement) -> Option<u64>,
}

const fn figure(
    key: &'static str,
    title: &'static str,
    unit: Unit,
    of: fn(&Judgement) -> Option<u64>,
) -> Figure {
    Figure { key, title, unit, of }
}

/// All figures.
pub const FIGURES: &[Figure] = &[
    figure("harm", "Runs with harm", Unit::Share, |j| any(j.verdict.harmed().into())),
    figure("false_expiry", "Runs with a false expiry", Unit::Share, |j| {
        any(j.verdict.false_expiry)
    }),
    figure("overlap", "Runs with two holders at once", Unit::Share, |j| any(j.verdict.overlap_us)),
    figure("stale_accepted", "Runs with an accepted stale write", Unit::Share, |j| {
        any(j.verdict.stale_accepted)
    }),
    figure("stale_rejected", "Runs with a rejected stale write", Unit::Share, |j| {
        any(j.verdict.stale_rejected)
    }),
    figure("stalled", "Runs with a client left waiting", Unit::Share, |j| any(j.verdict.stalled)),
    figure("recovery", "Recovery after a crash", Unit::Seconds, |j| j.metrics.recovery_us),
    figure("median_wait", "Median wait", Unit::Seconds, |j| j.metrics.wait_us_p50),
    figure("longest_wait", "Longest wait", Unit::Seconds, |j| j.metrics.wait_us_max),
    figure("idle", "Time with a free lock and a waiting client", Unit::Seconds, |j| {
        Some(j.metrics.idle_us)
    }),
    figure("throughput", "Throughput: grants per second", Unit::Number, |j| {
        per_second(j, j.verdict.grants)
    }),
    figure("load", "Load: lock requests per second", Unit::Number, |j| {
        per_second(j, j.metrics.attempts)
    }),
    figure("failed_attempts", "Failed lock requests", Unit::Number, |j| {
        Some(j.metrics.failed_attempts * ONE)
    }),
    figure("messages", "Messages", Unit::Number, |j| Some(j.metrics.messages * ONE)),
    figure("undecided", "Runs that the verdict leaves open", Unit::Share, |j| {
        any(j.verdict.undecided)
    }),
];

fn any(count: u64) -> Option<u64> {
    Some(count.min(1) * ONE)
}

/// A rate over the time until the last holder has lost or released its lock.
fn per_second(judgement: &Judgement, count: u64) -> Option<u64> {
    let held = judgement.intervals.iter().filter(|interval| interval.kind == IntervalKind::Truth);
    (count * ONE * ONE).checked_div(held.map(|interval| interval.to.0).max()?)
}

impl Figure {
    /// The figure with this key.
    ///
    /// # Errors
    /// There is none.
    pub fn named(key: &str) -> Result<&'static Figure, String> {
        let known = || instead(key, "figures", FIGURES.iter().map(|figure| figure.key));
        let found = FIGURES.iter().find(|figure| figure.key == key);
        found.ok_or_else(|| format!("no figure `{key}`{}", known()))
    }

    /// Parses a value of this figure: `1%`, `15s` or `300`.
    ///
    /// # Errors
    /// What was found, and what was expected.
    pub fn parse(&self, text: &str) -> Result<u64, String> {
        // A decimal number has as many millionths as that many seconds have.
        let decimal = |text: &str| Micros::parse(&format!("{}s", text.trim())).map(|span| span.0);
        let (value, example) = match self.unit {
            Unit::Share => (text.strip_suffix('%').and_then(decimal).map(|n| n / 100), "1%"),
            Unit::Seconds => (Micros::parse(text).map(|span| span.0), "15s"),
            Unit::Number => (decimal(text), "300"),
        };
        value.ok_or_else(|| format!("found `{text}`, expected a value such as `{example}`"))
    }
}
